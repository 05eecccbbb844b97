package import ClusterModel

/// The Kubernetes Secret that holds the password of a node, compared with the running server.
///
/// No row if the Secret was not read, or the server requires no password.
package struct PodSecretFact: Fact {
    static let filledBy: [CollectorName] = [.host]
    /// Address of the node.
    package var node: NodeName
    /// Name of the Secret.
    package var secretName: AddressText
    /// Key of the password in it.
    package var secretKey: String
    /// 1 if the server accepts the value that the Secret has now.
    package var accepted: Bool
    /// Seconds since the data of the Secret was last written; NULL if that was before the pod started.
    package var changedSeconds: Int?
}
