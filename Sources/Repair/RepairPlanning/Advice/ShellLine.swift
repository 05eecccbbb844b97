import ClusterModel

/// Quotes the arguments of advice, except for the variables that the operator sets.
enum ShellLine {
    /// A shell refuses to run a command with this expansion until the variable is set (POSIX, 2.6.2).
    static func variable(_ name: String) -> String { "${\(name):?}" }

    static func variables(in argument: String) -> [String] {
        argument.contains("$") ? argument.matches(of: /\$\{([A-Z][A-Z0-9_]*):\?\}/).map { String($0.1) } : []
    }

    /// Whether a value from a server may be part of a command: it must not end a comment, or pose as a variable.
    static func accepts(_ value: String) -> Bool { !value.contains(where: \.isNewline) && variables(in: value).isEmpty }

    static func joining(_ arguments: [String]) -> String { arguments.map(quoted).joined(separator: " ") }

    /// Uses double quotes where the shell must expand a variable, and where single quotes would have to be nested.
    private static func quoted(_ argument: String) -> String {
        let variables = variables(in: argument).map(variable)
        guard !variables.isEmpty || argument.contains("'") else { return ShellWord.quoted(argument) }
        var text = ""
        for character in argument.unicodeScalars {
            // An interactive shell expands "!" within double quotes, and would keep a backslash before it.
            text +=
                character == "!"
                ? #""'!'""# : (#"\$`""#.unicodeScalars.contains(character) ? "\\" : "") + String(character)
        }
        for variable in variables {
            // If the argument is a command line, the second shell must not expand the value again.
            text = text.replacing(#"\"\\#(variable)\""#, with: "'\(variable)'").replacing(
                "\\" + variable,
                with: variable
            )
        }
        return "\"\(text)\""
    }
}
