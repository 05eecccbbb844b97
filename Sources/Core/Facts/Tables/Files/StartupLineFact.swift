package import ClusterModel

/// A line in the files of a running server, or an option, that is not known to work at the server's next start.
package struct StartupLineFact: Fact {
    static let filledBy: [CollectorName] = [.configFile]

    /// Address of the node.
    package var node: NodeName
    /// The config or ACL file; for module_not_in_file, the module.
    package var file: PathText
    /// Line in that file, counted from 1; NULL if the file lacks the line.
    package var line: Int?
    /// The directive; NULL if it is unknown, because the line may be a password.
    package var setting: PublicText?
    /// rejected_rule (the server does not know an ACL rule), unknown_effect, unknown_value (this version may reject
    /// it), untested_change, changed_file (the line names a file that is newer than the process), or
    /// module_not_in_file.
    package var doubt: StartupDoubt
    /// 1 if the running process has started with this line.
    package var loaded: Bool
}

/// Why a line is not known to work; see ``StartupLineFact/doubt``.
package enum StartupDoubt: String, Sendable, FactConvertible {
    case rejectedRule = "rejected_rule"
    case unknownEffect = "unknown_effect"
    case unknownValue = "unknown_value"
    case untestedChange = "untested_change"
    case changedFile = "changed_file"
    case moduleNotInFile = "module_not_in_file"
}
