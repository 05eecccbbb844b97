package import ClusterModel

/// Vulnerabilities that the distribution has fixed in a running server, according to the changelog of its package.
package struct PackageFixFact: Fact {
    static let filledBy: [CollectorName] = [.host]

    /// Address of the node.
    package var node: NodeName
    /// The vulnerability, for example CVE-2026-21863.
    package var cve: PublicText
}
