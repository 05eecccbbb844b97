extension Unicode.Scalar {
    /// Whether the scalar can end a line, control a terminal, or change the order in which a text is read.
    package var isUnprintable: Bool {
        guard !isASCII else { return value < 0x20 || value == 0x7F }
        switch properties.generalCategory {
        // Bidirectional overrides are format characters.
        case .control, .format, .surrogate, .lineSeparator, .paragraphSeparator: return true
        default: return false
        }
    }
}

extension String {
    /// The text as one line for people to read, with `\n` or `\u{1b}` in place of each unprintable scalar.
    ///
    /// A value from a server, a file or a capture takes this form where it becomes part of a sentence.
    package var printable: String { escaping { $0.isUnprintable ? Self.escape(of: $0) : nil } }

    /// Like `printable`, for a text whose line breaks are rcdoctor's own.
    package var printableLines: String { escaping { $0.isUnprintable && $0 != "\n" ? Self.escape(of: $0) : nil } }

    /// Replaces each scalar for which `escape` returns a text.
    ///
    /// Every escaper must work like this: a quote with a combining mark is another `Character`, but still a quote.
    package func escaping(_ escape: (Unicode.Scalar) -> String?) -> String {
        guard unicodeScalars.contains(where: { escape($0) != nil }) else { return self }
        var result = ""
        for scalar in unicodeScalars {
            if let escaped = escape(scalar) { result += escaped } else { result.unicodeScalars.append(scalar) }
        }
        return result
    }

    private static func escape(of scalar: Unicode.Scalar) -> String {
        scalar == "\n" ? "\\n" : "\\u{\(String(scalar.value, radix: 16))}"
    }
}
