import ClusterModel
import UserText

/// Quotes the arguments of advice, except for the variables that the operator sets.
package enum ShellLine {
    /// A shell refuses to run a command with this expansion until the variable is set (POSIX, 2.6.2).
    package static func variable(_ name: String) -> String { "${\(name):?}" }

    package static func variables(in argument: String) -> [String] {
        argument.contains("$") ? argument.matches(of: /\$\{([A-Z][A-Z0-9_]*):\?\}/).map { String($0.1) } : []
    }

    /// Whether a value from a server may be part of a command: it must not end a comment, hide, or pose as a variable.
    package static func accepts(_ value: String) -> Bool {
        !value.unicodeScalars.contains(where: \.isUnprintable) && variables(in: value).isEmpty
    }

    package static func joining(_ arguments: [String]) -> String { arguments.map(quoted).joined(separator: " ") }

    /// Uses double quotes where the shell must expand a variable, and where single quotes would have to be nested.
    private static func quoted(_ argument: String) -> String {
        let variables = variables(in: argument).map(variable)
        let hasQuote = argument.utf8.contains(UInt8(ascii: "'"))
        guard !variables.isEmpty || hasQuote && accepts(argument) else { return ShellWord.quoted(argument) }
        var text = argument.escaping { scalar in
            // An interactive shell expands "!" within double quotes, and would keep a backslash before it.
            scalar == "!" ? #""'!'""# : #"\$`""#.unicodeScalars.contains(scalar) ? "\\\(scalar)" : nil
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
