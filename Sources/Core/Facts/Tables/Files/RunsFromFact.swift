package import ClusterModel

/// Which running node was started from which config file.
package struct RunsFromFact: Fact {
    static let filledBy: [CollectorName] = [.configFile]

    /// Address of the running node.
    package var node: NodeName
    /// Path of the file as the node reports it; NULL if it runs without one.
    package var file: PathText?
    /// Path under which config, secret and config_file list its contents: that one, or that of the copy that was given;
    /// NULL if it was not read.
    package var origin: PathText?
    /// 1 if that file was read.
    package var read: Bool
    /// Why the file was not read.
    package var reason: MessageText?
    /// 1 if the file was not read because it does not exist.
    package var missing: Bool?
}
