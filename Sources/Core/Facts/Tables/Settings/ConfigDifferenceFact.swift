package import ClusterModel

/// A setting whose runtime value differs from the config file.
package struct ConfigDifferenceFact: Fact {
    static let filledBy: [CollectorName] = [.configFile]

    /// Address of the node.
    package var node: NodeName
    /// Directive.
    package var name: String
    /// Runtime value; NULL for a password.
    package var running: String?
    /// Value in the file, or the default if not set there; NULL for a password.
    package var written: String?
    /// File with the line.
    package var file: String?
    /// Line.
    package var line: Int?
    /// 1 if it is a password: the values are not shown.
    package var secret: Bool
    /// 1 if it was set at runtime and never written; NULL if the file may have been edited since the start.
    package var lostOnRestart: Bool?
    /// 1 if the running value comes from the command line, so that a restart keeps it; 0 if a restart applies the
    /// file's value; NULL if that is unknown.
    package var overridden: Bool?
}
