import Facts
package import Localization
import RuleFormat

/// Text with placeholders: `{column}`, `{column:formatter}`, and in commands `{secret:column.name}`.
///
/// Parsed strictly: an unclosed brace, an unknown formatter or an empty name is an error, so that a rule that loads
/// also reads well. `{{` and `}}` stand for braces. `{#name}` and `{/name}` enclose a ``Section``.
package struct Template: Sendable, Hashable {
    package enum Part: Sendable, Hashable {
        case literal(String)
        case column(String, Formatter)
        /// The password called `name` of the node in `column`.
        case secret(column: String, name: String)
    }

    /// A placeholder and the position of its name.
    package struct Placeholder: Sendable, Hashable {
        package let column: String
        /// nil for a password, which needs none.
        package let formatter: Formatter?
        /// Characters from the beginning of the text.
        package let offset: Int
    }

    /// A part of a text that holds only for some servers.
    package enum Section: String, Sendable, CaseIterable {
        case cluster
        /// For a server that is not known to run in a container.
        case machine
        /// For a server that was found with `--kubernetes` or `--docker`.
        case container

        fileprivate var start: String { "{#\(rawValue)}" }
        fileprivate var end: String { "{/\(rawValue)}" }
    }

    /// Marks the place in advice for the sentences on a container's data volume; otherwise it prints nothing.
    package static let volumeMark = "{>volume}"
    private static let marks = Section.allCases.flatMap { [$0.start, $0.end] } + [volumeMark]

    package let parts: [Part]
    package let placeholders: [Placeholder]

    /// Parses a text; its sections for containers are checked, and print nothing.
    package init(_ text: String) throws(TemplateError) {
        var parts: [Part] = []
        var placeholders: [Placeholder] = []
        var literal = ""
        var beforeSection: (parts: [Part], literal: String)?
        var rest = Substring(text)
        while !rest.isEmpty {
            let brace = rest.utf8.firstIndex { $0 == UInt8(ascii: "{") || $0 == UInt8(ascii: "}") } ?? rest.endIndex
            literal += rest[..<brace]
            rest = rest[brace...]
            guard let byte = rest.utf8.first else { break }
            let character: Character = byte == UInt8(ascii: "{") ? "{" : "}"
            if rest.utf8.dropFirst().first == byte {
                literal.append(character)
                rest = Substring(rest.utf8.dropFirst(2))
            } else if let mark = Self.marks.first(where: rest.hasPrefix) {
                if mark == Section.container.start { beforeSection = (parts, literal) }
                if mark == Section.container.end, let beforeSection { (parts, literal) = beforeSection }
                rest = rest.dropFirst(mark.count)
            } else if character == "{" {
                let offset = text.distance(from: text.startIndex, to: rest.startIndex)
                guard let end = rest.utf8.firstIndex(of: UInt8(ascii: "}")) else {
                    throw TemplateError("'{' without '}' in: \(text)", offset: offset)
                }
                if !literal.isEmpty { parts.append(.literal(literal)) }
                literal = ""
                let part = try Self.placeholder(rest[rest.utf8.index(after: rest.startIndex)..<end], offset: offset)
                parts.append(part)
                switch part {
                case .literal: break
                case .column(let name, let formatter):
                    placeholders.append(Placeholder(column: name, formatter: formatter, offset: offset + 1))
                case .secret(let name, _):
                    placeholders.append(Placeholder(column: name, formatter: nil, offset: offset + 8))
                }
                rest = rest[rest.utf8.index(after: end)...]
            } else {
                literal.append(character)
                rest = Substring(rest.utf8.dropFirst())
            }
        }
        if !literal.isEmpty { parts.append(.literal(literal)) }
        self.parts = parts
        self.placeholders = placeholders
    }

    /// Keeps the contents of the given sections of a template, and removes the other sections.
    package static func text(_ source: String, keeping sections: Set<Section>) -> String {
        guard source.utf8.contains(UInt8(ascii: "#")) else { return source }
        // Reports keep the break after a short line, so a line that gets shorter must not end within a sentence.
        let lines = source.split(separator: "\n", omittingEmptySubsequences: false)
        let joined = zip(lines, lines.dropFirst()).map { line, next in
            let hasMark = [Section.machine, .container].contains { line.contains($0.start) || line.contains($0.end) }
            let isOpen = hasMark && !next.isEmpty && !next.hasPrefix("  ") && !".:。：}".contains(line.last ?? ".")
            return String(line) + (isOpen ? " " : "\n")
        }
        return Section.allCases.reduce(joined.joined() + (lines.last ?? "")) {
            resolving($1, in: $0, isKept: sections.contains($1))
        }
    }

    private static func resolving(_ section: Section, in source: String, isKept: Bool) -> String {
        var text = source
        while let start = text.firstRange(of: section.start),
            let end = text[start.upperBound...].firstRange(of: section.end)
        {
            let part = isKept ? text[start.upperBound..<end.lowerBound] : ""
            // When a whole sentence is removed, remove the space after it too.
            let isSentence = !isKept && text[..<start.lowerBound].last?.isWhitespace != false
            let rest = text[end.upperBound...]
            text =
                String(text[..<start.lowerBound]) + part
                + rest.dropFirst(isSentence && rest.first?.isWhitespace == true ? 1 : 0)
        }
        return text
    }

    /// Columns that must be in the result of the rule's query.
    package var columns: [String] { placeholders.map(\.column) }

    /// The text for one row; a secret shows as `<name>`.
    ///
    /// - Parameter labels: for prose only; a command or a quotation needs the addresses.
    package func filled(with row: ResultRow, in language: Language = .english, labels: NodeLabels = NodeLabels())
        -> String
    {
        var texts = parts.map { part in
            switch part {
            case .literal(let text): text
            case .column(let name, let formatter): formatter.format(row[name] ?? .null, in: language, labels: labels)
            case .secret(_, let name): "<\(name)>"
            }
        }
        for index in parts.indices.dropLast() {
            guard case .column(let name, let formatter) = parts[index], case .literal = parts[index + 1],
                let number = row[name]?.integer, number <= 1,
                let agreed = formatter.inflected(number, before: texts[index + 1])
            else { continue }
            (texts[index], texts[index + 1]) = agreed
        }
        return texts.joined()
    }

    /// The text for one row as the source of a quotation; a connection attempt keeps the address that was tried.
    package func filled(asSourceWith row: ResultRow, labels: NodeLabels) -> String {
        let text = filled(with: row)
        if labels.isEmpty || text.hasPrefix("connect") { return text }
        return labels.excludingAddresses(in: addresses(in: row)).applied(to: text)
    }

    /// The values that the text gives as addresses, not as nodes.
    package func addresses(in row: ResultRow) -> [String] {
        placeholders.filter { $0.formatter == .address }.compactMap { row[$0.column]?.text }
    }

    /// The text without a row: each placeholder appears as its column name in capitals.
    package var generic: String {
        parts.map { part in
            switch part {
            case .literal(let text): text
            case .column(let name, _), .secret(let name, _): name.uppercased()
            }
        }.joined()
    }

    private static func placeholder(_ text: Substring, offset: Int) throws(TemplateError) -> Part {
        let halves = text.split(separator: ":", maxSplits: 1, omittingEmptySubsequences: false)
        guard let name = halves.first, !name.isEmpty else {
            throw TemplateError("a placeholder without a name: {\(text)}", offset: offset)
        }
        guard halves.count == 2 else { return .column(String(name), Formatter(defaultFor: String(name))) }
        if name == "secret" {
            let path = halves[1].split(separator: ".", maxSplits: 1)
            guard path.count == 2 else {
                throw TemplateError("write {secret:column.name}, not {\(text)}", offset: offset)
            }
            return .secret(column: String(path[0]), name: String(path[1]))
        }
        guard let formatter = Formatter(String(halves[1])) else {
            throw TemplateError("unknown formatter in {\(text)}; expected one of \(Formatter.names)", offset: offset)
        }
        return .column(String(name), formatter)
    }
}

/// Why a template can't be read.
package struct TemplateError: Error, CustomStringConvertible {
    package let description: String
    /// Where the placeholder begins, in characters.
    package let offset: Int

    init(_ description: String, offset: Int) {
        self.description = description
        self.offset = offset
    }
}
