package import ClusterModel

/// A file permission that the user of a stopped server lacks.
package struct MissingPermissionFact: Fact {
    static let filledBy: [CollectorName] = [.host]

    /// Address of the node.
    package var node: NodeName
    /// User that the server runs as.
    package var user: UserNameText
    /// Path of the file or directory.
    package var path: PathText
    /// read or write.
    package var permission: PublicText
    /// Its owner.
    package var owner: UserNameText
}
