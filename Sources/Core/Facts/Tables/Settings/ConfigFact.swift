package import ClusterModel

/// Settings of each node.
///
/// Passwords are not here: see secret.
package struct ConfigFact: Fact {
    static let filledBy: [CollectorName] = [.config, .configFile]
    static let indexes = [["name", "node"]]

    /// Address of the node.
    package var node: NodeName
    /// Directive, under its modern name (replica-*, not slave-*).
    package var name: PublicText
    /// Value as CONFIG GET gives it.
    package var value: ValueText
    /// live, or the path of the config file that the node starts with.
    package var origin: PathText
    /// File that sets it: that one or one that it includes; NULL for live.
    package var file: PathText?
    /// Line in that file, NULL for live.
    package var line: Int?
    /// 1 for a config file line of a running node: the runtime value takes precedence.
    ///
    /// NULL for a value that is in effect, or will be when the node is started.
    package var shadowed: Bool?
}
