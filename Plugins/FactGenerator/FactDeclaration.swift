/// A fact as its file declares it.
///
///     /// What the table holds.
///     package struct ResyncFact: Fact {
///         static let columnNames: ColumnNames = [\.lagLast: "lag_last_bytes"]
///
///         /// What the column holds.
///         package var lagLast: Int?
///     }
///
/// The table and its columns are named after the struct and its properties, unless `tableName` or `columnNames` gives
/// another name. Interpolations in the documentation, `\(…)`, are evaluated at run time.
struct FactDeclaration {
    struct Column {
        var name: String
        let property: String
        let type: Substring
        let value: Substring?
        let meaning: String
    }

    struct ParseError: Error {
        let line: Int
        let text: String
    }

    /// An entry of `columnNames`.
    private struct Renaming {
        let property: Substring
        let name: String
        let line: Int
    }

    let type: String
    var table: String
    let meaning: String
    var columns: [Column] = []

    /// The facts that a file declares.
    static func read(_ source: String) throws(ParseError) -> [FactDeclaration] {
        var facts: [FactDeclaration] = []
        var open: FactDeclaration?
        var documentation: [Substring] = []
        var renamings: [Renaming] = []
        var isInColumnNames = false
        for (index, line) in source.split(separator: "\n", omittingEmptySubsequences: false).enumerated() {
            let text = line.drop { $0 == " " }
            if text.hasPrefix("///") {
                documentation.append(text.dropFirst(3).drop { $0 == " " })
                continue
            }
            let meaning = documentation.filter { !$0.isEmpty }.joined(separator: " ")
            documentation = []
            if text.hasPrefix("package "), text.contains("//") {
                throw ParseError(line: index + 1, text: "unexpected comment; declare an SQL name in 'columnNames'")
            }
            if let entries = isInColumnNames ? text : text.after("static let columnNames: ColumnNames = [") {
                isInColumnNames = !entries.hasSuffix("]")
                renamings += try Self.renamings(in: isInColumnNames ? entries : entries.dropLast(), line: index + 1)
            } else if let literal = text.after("static let tableName = ") {
                open?.table = try sqlName(in: literal, line: index + 1)
            } else if let declaration = text.after("package struct ") {
                let type = String(declaration.prefix { $0 != ":" })
                guard declaration.hasSuffix("Fact: Fact {"), !meaning.isEmpty else {
                    throw ParseError(line: index + 1, text: "expected a documented 'package struct …Fact: Fact {'")
                }
                open = FactDeclaration(type: type, table: type.dropLast(4).snakeCase, meaning: meaning)
            } else if let declaration = text.after("package var ") {
                let property = String(declaration.prefix { $0 != ":" })
                let parts = declaration.dropFirst(property.count + 2).split(separator: " = ", maxSplits: 1)
                guard let type = parts.first, !meaning.isEmpty, open != nil else {
                    throw ParseError(line: index + 1, text: "expected a documented 'package var name: Type' of a fact")
                }
                let value = parts.count > 1 ? parts[1] : type.hasSuffix("?") ? "nil" : nil
                open?.columns.append(
                    Column(
                        name: property[...].snakeCase,
                        property: property,
                        type: type,
                        value: value,
                        meaning: meaning
                    )
                )
            } else if line == "}", var fact = open {
                try fact.renameColumns(renamings)
                facts.append(fact)
                renamings = []
                open = nil
            } else if open != nil, !text.isEmpty,
                !["static let filledBy:", "static let indexes ="].contains(where: text.hasPrefix)
            {
                throw ParseError(
                    line: index + 1,
                    text: "expected a column, 'filledBy', 'indexes', 'tableName' or 'columnNames'"
                )
            }
        }
        return facts
    }

    /// Parses entries of the form `\.property: "name"`, which are separated by commas.
    private static func renamings(in entries: Substring, line: Int) throws(ParseError) -> [Renaming] {
        try entries.split(separator: ",").map { entry throws(ParseError) in
            let parts = entry.drop { $0 == " " }.split(separator: ": ")
            guard parts.count == 2, let property = parts[0].after("\\.") else {
                throw ParseError(line: line, text: #"expected '\.property: "name"'"#)
            }
            return Renaming(property: property, name: try sqlName(in: parts[1], line: line), line: line)
        }
    }

    private static func sqlName(in literal: Substring, line: Int) throws(ParseError) -> String {
        guard let match = literal.wholeMatch(of: #/"([a-z][a-z0-9_]*)"/#) else {
            throw ParseError(line: line, text: "expected a quoted name of lowercase letters, digits and underscores")
        }
        return String(match.1)
    }

    private mutating func renameColumns(_ renamings: [Renaming]) throws(ParseError) {
        var renamed: Set<Int> = []
        for renaming in renamings {
            guard let index = columns.firstIndex(where: { $0.property == renaming.property }) else {
                throw ParseError(line: renaming.line, text: "\(type) has no property '\(renaming.property)'")
            }
            guard renamed.insert(index).inserted else {
                throw ParseError(line: renaming.line, text: "'\(renaming.property)' is listed twice")
            }
            columns[index].name = renaming.name
        }
        for renaming in renamings where columns.count(where: { $0.name == renaming.name }) > 1 {
            throw ParseError(line: renaming.line, text: "\(type) has two columns named '\(renaming.name)'")
        }
    }

    /// The source code of the fact's initializer, cells and table.
    ///
    /// Swift's memberwise initializer is internal to the module; the last parameter distinguishes the two.
    var generated: String {
        """
        extension \(type) {
            package init(
                \(columns.map(\.parameter).joined(separator: ",\n        ")),
                _: Void = ()
            ) {
                \(columns.map { "self.\($0.property) = \($0.property)" }.joined(separator: "\n        "))
            }

            package func forEachCell(_ body: (FactValue) -> Void) {
                \(columns.map { "body(self.\($0.property).factValue)" }.joined(separator: "\n        "))
            }

            package static let table = FactTable(
                \(table.literal),
                meaning: \(meaning.literal),
                filledBy: filledBy,
                indexes: indexes,
                columns: [
                    \(columns.map(\.description).joined(separator: ",\n            "))
                ]
            )
        }

        """
    }
}

extension FactDeclaration.Column {
    fileprivate var parameter: String { "\(property): \(type)" + (value.map { " = \($0)" } ?? "") }

    fileprivate var description: String {
        // A number that is not finite is stored as NULL.
        let canBeUnknown = type.hasSuffix("?") || type == "Double"
        return "FactColumn(name: \(name.literal), type: .\(kind), meaning: \(meaning.literal)"
            + contentArgument
            + (type.hasPrefix("UserText") ? ", sensitivity: .userData" : "")
            + (canBeUnknown ? ", canBeUnknown: true)" : ")")
    }

    /// The aliases of `String` that declare a `TextContent`.
    private static let contents: [Substring: String] = [
        "PublicText": "public", "AddressText": "address", "PathText": "path", "UserNameText": "userName",
        "PatternText": "pattern", "ValueText": "value", "MessageText": "message",
    ]

    private var contentArgument: String {
        let name = type.prefix { $0 != "?" }
        guard kind == "text", name != "String", name != "UserText" else { return "" }
        let content = Self.contents[name] ?? "of(\(name).self)"
        return ", content: .\(content)"
    }

    private var kind: String {
        switch type.prefix(while: { $0 != "?" }) {
        case "Int", "Int64", "Bool": "integer"
        case "Double": "real"
        default: "text"
        }
    }
}

extension StringProtocol where SubSequence == Substring {
    fileprivate func after(_ start: String) -> Substring? { hasPrefix(start) ? dropFirst(start.count) : nil }

    /// `masterID` is `master_id`, `isTCPOnly` is `is_tcp_only`.
    fileprivate var snakeCase: String {
        var name = ""
        var previous: Character = "_"
        for index in indices {
            let letter = self[index]
            let next = self[self.index(after: index)...].first
            let startsWord = letter.isUppercase && (!previous.isUppercase || next?.isLowercase == true)
            if startsWord, previous != "_" { name += "_" }
            name += letter.lowercased()
            previous = letter
        }
        return name
    }

    fileprivate var literal: String {
        "\"" + reduce(into: "") { $0 += $1 == "\"" ? "\\\"" : String($1) } + "\""
    }
}
