package import ClusterModel

/// The passwords that faults set; they are documented so that users can authenticate to a broken lab.
package enum LabPassword {
    package static let usual = Secret("tutorial")
    /// A second password, for a node that differs from the rest and for replicas with a wrong `masterauth`.
    package static let other = Secret("not-the-tutorial")

    /// What to try on a node, the likeliest first; nil means no password.
    static func candidates(configured: Secret?) -> [Secret?] {
        let known: [Secret?] = [usual, other]
        return [configured] + known.filter { $0 != configured }
    }
}
