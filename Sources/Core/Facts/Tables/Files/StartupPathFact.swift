package import ClusterModel

/// A file, directory or address that a running server needs for its next start, tested as the server's user.
package struct StartupPathFact: Fact {
    static let filledBy: [CollectorName] = [.configFile]

    /// Address of the node.
    package var node: NodeName
    /// The directive that names it, or config-file.
    package var setting: PublicText
    /// The path or the locale, or NULL for bind; for a permission, the path of the file or directory that lacks it.
    package var path: PathText?
    /// For bind, the address.
    package var address: AddressText?
    /// ok, missing, not_readable, not_writable, not_executable, not_searchable, not_local (the host lacks the address),
    /// not_installed (a locale), moved (dir is not the directory in use), or unknown (rcdoctor could not test it).
    package var result: StartupResult
    /// 1 if the server runs with another value than its config file has.
    package var changed: Bool
}

/// The outcome of testing what a server needs at startup; see ``StartupPathFact/result``.
package enum StartupResult: String, Sendable, FactConvertible {
    case ok, missing, moved, unknown
    case notReadable = "not_readable"
    case notWritable = "not_writable"
    case notExecutable = "not_executable"
    case notSearchable = "not_searchable"
    case notLocal = "not_local"
    case notInstalled = "not_installed"
}
