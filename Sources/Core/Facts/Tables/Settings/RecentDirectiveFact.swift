package import ClusterModel

/// A directive in a config file that not every server version supports.
package struct RecentDirectiveFact: Fact {
    static let filledBy: [CollectorName] = [.configFile]

    /// Address of the node.
    package var node: NodeName
    /// Path of the file that the server is started with.
    package var origin: PathText
    /// File with the line: that one or one that it includes.
    package var file: PathText
    /// Line in it.
    package var line: Int
    /// The directive as written.
    package var name: PublicText
    /// First Redis that accepts it, as a number: 70000 is 7.0.
    ///
    /// NULL if none does.
    package var redisSince: Int?
    /// First Valkey that accepts it.
    ///
    /// NULL if none does.
    package var valkeySince: Int?
}
