package import ClusterModel

/// Each port that a node is configured to listen on.
package struct ConfigPortFact: Fact {
    static let filledBy: [CollectorName] = [.configFile]

    /// Address that the node would have.
    package var node: NodeName
    /// Path of the file that the server is started with.
    package var file: PathText
    /// Host, see config_file.
    package var host: AddressText
    /// Port; may be above 65535 for a bus port.
    package var port: Int
    /// client, tls or bus.
    package var use: PublicText
    /// File:line of the directive that leads to it, else the file alone.
    package var source: PathText
    /// File:line of an earlier port in another file, which that one replaces; NULL if there is none.
    package var overrides: PathText?
    /// The deployment, see config_file.
    package var deployment: PathText?
}
