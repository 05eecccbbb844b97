import UserText

/// Escapes text for XML 1.0, and for HTML.
enum XML {
    static func text(_ text: String) -> String {
        text.printableLines.escaping { scalar in
            switch scalar {
            case "&": "&amp;"
            case "<": "&lt;"
            case ">": "&gt;"
            case "\"": "&quot;"
            case "'": "&#39;"
            // Allowed nowhere in XML 1.0 (production Char), not even as a reference.
            case "\u{FFFE}", "\u{FFFF}": "?"
            default: nil
            }
        }
    }

    static func attribute(_ name: String, value: String) -> String {
        "\(name)=\"\(text(value).escaping { $0 == "\n" ? "&#10;" : nil })\""
    }
}
