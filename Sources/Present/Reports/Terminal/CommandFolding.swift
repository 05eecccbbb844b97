/// Continues long shell commands with backslashes, because a terminal would break them within a word.
package enum CommandFolding {
    /// Only lines that begin with these are known to be shell commands, as opposed to config lines or quoted replies.
    private static let programs: Set<Substring> = [
        "rcdoctor", "redis-cli", "valkey-cli", "kubectl", "docker", "helm", "ssh", "sudo", "systemctl",
    ]

    /// The text with each indented command that exceeds `width` broken between its arguments.
    package static func applied(to text: String, width: Int) -> String {
        text.split(separator: "\n", omittingEmptySubsequences: false).map { line in
            let command = line.drop { $0 == " " }
            let indent = line.count - command.count
            let isCommand = indent > 0 && programs.contains(command.prefix { $0 != " " })
            guard isCommand, TextWidth.of(line) > width, !line.contains("\u{1B}") else { return String(line) }
            return folded(command, indent: indent, width: width)
        }.joined(separator: "\n")
    }

    private static func folded(_ command: Substring, indent: Int, width: Int) -> String {
        let continuation = " \\"
        var lines: [String] = []
        var line = String(repeating: " ", count: indent)
        for (index, piece) in pieces(of: command).enumerated() {
            if index == 0 {
                line += piece
            } else if TextWidth.of(line) + 1 + TextWidth.of(piece) + continuation.count <= width {
                line += " " + piece
            } else {
                lines.append(line + continuation)
                line = String(repeating: " ", count: indent + 2) + piece
            }
        }
        return (lines + [line]).joined(separator: "\n")
    }

    /// Splits at single spaces that a shell reads as separators; a comment or a final backslash stays with its word.
    private static func pieces(of command: Substring) -> [Substring] {
        var pieces: [Substring] = []
        var start = command.startIndex
        var quote: Character?
        var isEscaped = false
        for index in command.indices {
            let character = command[index]
            if isEscaped {
                isEscaped = false
            } else if character == "\\", quote != "'" {
                isEscaped = true
            } else if character == quote {
                quote = nil
            } else if quote == nil, character == "'" || character == "\"" {
                quote = character
            } else if quote == nil, character == " " {
                let rest = command[command.index(after: index)...]
                if rest.isEmpty || rest == "\\" || rest.hasPrefix("#") || rest.hasPrefix(" ") { break }
                pieces.append(command[start..<index])
                start = rest.startIndex
            }
        }
        return pieces + [command[start...]]
    }
}
