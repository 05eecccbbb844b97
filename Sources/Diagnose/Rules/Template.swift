import Facts
package import Localization
import UserText

/// Text with placeholders: `{column}`, `{column:formatter}`, and in commands `{secret:column.name}`.
///
/// Parsed strictly: an unclosed brace, an unknown formatter or an empty name is an error, so that a rule that loads
/// also reads well. `{{` and `}}` stand for braces. Text between `{#cluster}` and `{/cluster}` is for clusters only.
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

    private static let clusterStart = "{#cluster}"
    private static let clusterEnd = "{/cluster}"

    package let parts: [Part]
    package let placeholders: [Placeholder]

    package init(_ text: String, inCluster: Bool = true) throws(TemplateError) {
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
            } else if rest.hasPrefix(Self.clusterStart) {
                beforeSection = (parts, literal)
                rest = rest.dropFirst(Self.clusterStart.count)
            } else if rest.hasPrefix(Self.clusterEnd) {
                if !inCluster, let beforeSection { (parts, literal) = beforeSection }
                rest = rest.dropFirst(Self.clusterEnd.count)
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

    /// Columns that must be in the result of the rule's query.
    package var columns: [String] { placeholders.map(\.column) }

    /// The argument of a command for one row, with its values unchanged; a secret shows as `<name>`.
    package func argument(for row: ResultRow) -> String { texts(for: row).joined() }

    /// The text for one row, in which no value can begin a line; a secret shows as `<name>`.
    ///
    /// - Parameter labels: for prose only; a quotation needs the addresses.
    package func filled(with row: ResultRow, in language: Language = .english, labels: NodeLabels = NodeLabels())
        -> String
    {
        var texts = texts(for: row, in: language, labels: labels)
        for index in parts.indices {
            if case .column = parts[index] { texts[index] = texts[index].printable }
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

    private func texts(for row: ResultRow, in language: Language = .english, labels: NodeLabels = NodeLabels())
        -> [String]
    {
        parts.map { part in
            switch part {
            case .literal(let text): text
            case .column(let name, let formatter): formatter.format(row[name] ?? .null, in: language, labels: labels)
            case .secret(_, let name): "<\(name)>"
            }
        }
    }

    /// The text for one row as the source of a quotation, in which only `{column:address}` keeps its address.
    package func filled(asSourceWith row: ResultRow, in language: Language = .english, labels: NodeLabels) -> String {
        let text = filled(with: row, in: language)
        if labels.isEmpty { return text }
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
