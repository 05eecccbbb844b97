import ClusterModel

/// Quotes the arguments of advice, except for the variables that the operator sets.
enum ShellLine {
    /// A shell refuses to run a command with this expansion until the variable is set (POSIX, 2.6.2).
    static func variable(_ name: String) -> String { "${\(name):?}" }

    static func variables(in argument: String) -> [String] {
        argument.contains("$") ? argument.matches(of: /\$\{([A-Z][A-Z0-9_]*):\?\}/).map { String($0.1) } : []
    }

    static func joining(_ arguments: [String]) -> String { arguments.map(quoted).joined(separator: " ") }

    private static func quoted(_ argument: String) -> String {
        guard let variable = variables(in: argument).first.map(variable) else { return ShellWord.quoted(argument) }
        return argument.split(separator: variable, omittingEmptySubsequences: false)
            .map { $0.isEmpty ? "" : quoted(String($0)) }.joined(separator: "\"\(variable)\"")
    }
}
