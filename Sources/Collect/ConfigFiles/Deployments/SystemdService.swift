/// The command, the variables and the working directory of a systemd service.
///
/// Sources: systemd.syntax(7), systemd.service(5) and systemd.exec(5).
struct SystemdService {
    private static let escapes: [Character: Character] = [
        "\\": "\\", "\"": "\"", "'": "'", "s": " ", "t": "\t", "n": "\n", ";": ";",
    ]

    /// The manager sets further variables.
    private(set) var variables = Variables(isOpen: true)
    private(set) var directory: PartialText = "/"
    private var command: SourceText?

    /// - Parameter files: the lines of the unit, and then those of each drop-in.
    init(_ files: [[SourceText]]) {
        var hasEnvironmentFile = false
        for (name, value) in files.flatMap(Self.settings) {
            switch name {
            case "ExecStart": command = value
            case "WorkingDirectory": directory = value.text.map { String($0.trimmingPrefix("-")) }
            case "EnvironmentFile": hasEnvironmentFile = !value.text.isEmpty
            case "Environment":
                if value.text.isEmpty { variables.values = [:] }
                for case let (name, text)? in Self.words(value.text).map({ $0.halves(at: "=") }) {
                    variables.values[name.rendered] = SourceText(text, at: value.place)
                }
            default: break
            }
        }
        if directory == "~" { directory = .unknown }
        if directory.isEmpty { directory = "/" }
        // The file is on the service's host, and overrides `Environment`.
        if hasEnvironmentFile { variables.values = [:] }
    }

    var commandLine: [SourceText] {
        guard let command else { return [] }
        var words = Self.words(command.text)
        guard let first = words.first else { return [] }
        let prefixes = first.knownPrefix.prefix { "-+!@:|".contains($0) }
        words[0] = first.map { String($0.dropFirst(prefixes.count)) }
        // With this prefix, the second word is the name of the process.
        if prefixes.contains("@"), words.count > 1 { words.remove(at: 1) }
        return (prefixes.contains(":") ? words : words.flatMap(expanded)).map { SourceText($0, at: command.place) }
    }

    /// `$NAME` as a word of its own becomes any number of arguments; within a word, only `${NAME}` is replaced.
    private func expanded(_ word: PartialText) -> [PartialText] {
        if let name = word.known?.wholeMatch(of: /\$(\w+)/)?.1 {
            return variables[String(name)].map(Self.words) ?? [.unknown]
        }
        let values = word.rendered.matches(of: /\$\{(\w+)\}/).compactMap { variables[String($0.1)] }
        let standIn = StandIn(for: values + [word, .unknown])
        let text = standIn.encode(word).replacing(/\$(?:\$|\{(\w+)\})/) { match in
            match.1.map { standIn.encode(variables[String($0)] ?? .unknown) } ?? "$"
        }
        return [standIn.decode(text)]
    }

    /// The settings of the section `[Service]`, with continued lines joined and specifiers replaced.
    private static func settings(in lines: [SourceText]) -> [(name: String, value: SourceText)] {
        var settings: [(name: String, value: SourceText)] = []
        var isInService = false
        var rest = lines.map { ($0.text.rendered.trimmed, $0.place) }.filter { !["#", ";"].contains($0.0.first) }[...]
        while let (line, place) = rest.popFirst() {
            var text = line
            while !text.reversed().prefix(while: { $0 == "\\" }).count.isMultiple(of: 2) {
                text = text.dropLast() + " " + (rest.popFirst()?.0 ?? "")
            }
            if text.hasPrefix("[") {
                isInService = text == "[Service]"
            } else if isInService, let (name, value) = text.halves(at: "=") {
                settings.append((name.trimmed, SourceText(withoutSpecifiers(value.trimmed), at: place)))
            }
        }
        return settings
    }

    /// `%%` is a percent sign; the other specifiers, such as `%i` for the instance, are known only on the host.
    private static func withoutSpecifiers(_ text: String) -> PartialText {
        let standIn = StandIn(for: [PartialText(text), .unknown])
        return standIn.decode(text.replacing(/%([%a-zA-Z])/) { $0.1 == "%" ? "%" : standIn.encode(.unknown) })
    }

    /// Splits at blanks outside of quotes.
    ///
    /// Escapes also apply in single quotes; a numeric one leaves a word unknown.
    private static func words(_ text: PartialText) -> [PartialText] {
        let standIn = StandIn(for: [text, .unknown])
        var words: [String] = []
        var word: String?
        var openQuote: Character?
        var rest = standIn.encode(text)[...]
        while let character = rest.popFirst() {
            if character.isWhitespace, openQuote == nil {
                words += word.map { [$0] } ?? []
                word = nil
                continue
            }
            word = word ?? ""
            switch character {
            case openQuote: openQuote = nil
            case "\"" where openQuote == nil, "'" where openQuote == nil: openQuote = character
            case "\\":
                let escaped = rest.popFirst().flatMap { escapes[$0] }
                if escaped == nil { rest = rest.drop(while: \.isHexDigit) }
                word? += escaped.map(String.init) ?? standIn.encode(.unknown)
            default: word?.append(character)
            }
        }
        return (words + (word.map { [$0] } ?? [])).map(standIn.decode)
    }
}
