/// Reads files of `NAME=value` lines.
///
/// Sources: `dotenv/parser.go` of compose-go 2.18, and `kvfile` of the Docker CLI.
struct EnvironmentFile {
    private static let escapes: [Unicode.Scalar: String] = [
        "a": "\u{7}", "b": "\u{8}", "f": "\u{C}", "n": "\n", "r": "\r", "t": "\t", "v": "\u{B}", "\\": "\\", "$": "$$",
    ]

    private var lines: ArraySlice<SourceText>
    /// What a value may refer to; the file's own variables have a lower priority than the outer ones.
    private var scope: Variables
    private let outer: Variables

    /// Reads `.env` or an `env_file`; nil if Compose rejects the file.
    ///
    /// - Parameters:
    ///   - outer: the variables of the project and of the service.
    ///   - earlier: the variables of the files before this one.
    static func variables(in lines: [SourceText], outer: Variables = Variables(), earlier: Variables = Variables())
        -> Variables?
    {
        var file = EnvironmentFile(lines: lines[...], scope: earlier, outer: outer)
        file.scope.add(outer)
        return file.read()
    }

    /// Reads the format of `docker run --env-file` and of `format: raw`, which has neither quotes nor references.
    static func rawVariables(in lines: [SourceText], outer: Variables = Variables()) -> Variables {
        var variables = Variables()
        for line in lines {
            let text = line.text.map { String($0.drop(while: \.isWhitespace)) }
            guard !text.isEmpty, !text.hasPrefix("#") else { continue }
            let (name, value) = text.halves(at: "=") ?? (text, outer[text.rendered] ?? .unknown)
            variables.values[name.rendered] = SourceText(value, at: line.place)
            if !name.isKnown { variables.isOpen = true }
        }
        return variables
    }

    private mutating func read() -> Variables? {
        var variables = Variables()
        while let line = lines.popFirst() {
            guard var rest = line.text.known?[...] else { return nil }
            // Another assignment may follow a quoted value.
            while case let statement = rest.drop(while: \.isWhitespace), !statement.isEmpty, statement.first != "#" {
                rest = statement.trimmingPrefix(/export\s+/)
                guard let (name, value) = removeAssignment(from: &rest) else { return nil }
                let text = SourceText(value, at: line.place)
                variables.values[name] = text
                if outer[name] == nil { scope.values[name] = text }
            }
        }
        return variables
    }

    private mutating func removeAssignment(from rest: inout Substring) -> (name: String, value: PartialText)? {
        let written = rest.prefix { $0 != "=" && $0 != ":" }
        let name = String(written).trimmed
        guard !name.isEmpty, name.allSatisfy({ $0.isLetter || $0.isNumber || "_.-[]".contains($0) }) else { return nil }
        rest = rest[written.endIndex...]
        // A name without a value is passed on from outside.
        guard rest.popFirst() != nil else { return (name, outer[name] ?? .unknown) }
        rest = rest.drop(while: \.isWhitespace)
        guard let quote = rest.unicodeScalars.first, quote == "\"" || quote == "'" else {
            let value = rest[..<(rest.firstRange(of: " #")?.lowerBound ?? rest.endIndex)]
            rest = ""
            return (name, scope.substituting(in: String(value).trimmed))
        }
        guard let quoted = removeQuotedText(from: &rest, quote: quote) else { return nil }
        guard quote == "\"" else { return (name, PartialText(quoted)) }
        return (name, Self.unescaped(quoted).map { scope.substituting(in: $0) } ?? .unknown)
    }

    /// The text between the quotes, which may be on several lines; nil if the closing quote is missing.
    private mutating func removeQuotedText(from rest: inout Substring, quote: Unicode.Scalar) -> String? {
        var text = String.UnicodeScalarView()
        var scalars = rest.unicodeScalars.dropFirst()
        while true {
            guard let scalar = scalars.popFirst() else {
                guard let next = lines.popFirst()?.text.known else { return nil }
                text.append("\n")
                scalars = next[...].unicodeScalars
                continue
            }
            if scalar == quote {
                rest = Substring(scalars)
                return String(text)
            }
            let escaped = scalar == "\\" ? scalars.popFirst() : nil
            text += escaped == quote ? [quote] : [scalar, escaped].compactMap(\.self)
        }
    }

    /// Nil if the text has an octal escape.
    private static func unescaped(_ text: String) -> String? {
        var result = ""
        var rest = text.unicodeScalars[...]
        while let scalar = rest.popFirst() {
            if scalar == "\\", rest.first == "0" { return nil }
            if scalar == "\\", let replacement = rest.first.flatMap({ escapes[$0] }) {
                result += replacement
                rest.removeFirst()
            } else {
                result.unicodeScalars.append(scalar)
            }
        }
        return result
    }
}
