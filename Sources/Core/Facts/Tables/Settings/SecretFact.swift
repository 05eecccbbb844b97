package import ClusterModel

/// Which passwords a node has.
///
/// The values are never stored.
package struct SecretFact: Fact {
    static let filledBy: [CollectorName] = [.config, .configFile]
    static let columnNames: ColumnNames = [\.valueNumber: "value_no"]

    /// Address of the node.
    package var node: NodeName
    /// requirepass, masterauth, tls-key-file-pass and the like.
    package var name: PublicText
    /// 1 if it has a value.
    package var isSet: Bool
    /// Number of the distinct value within this run: equal numbers are equal passwords.
    ///
    /// NULL if not set.
    package var valueNumber: Int?
    /// Path of the config file that the node starts with, NULL for live.
    package var origin: PathText?
    /// File that sets it; NULL for live and if no file sets it.
    package var file: PathText?
    /// Line in that file; NULL for live and if no file sets it.
    package var line: Int?
}
