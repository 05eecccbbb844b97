/// A fact as its file declares it.
///
///     /// What the table holds.
///     package struct ResyncFact: Fact {
///         /// What the column holds.
///         package var lagLast: Int?  // lag_last_bytes
///     }
///
/// Table and columns are named after struct and property, `resync` and `lag_last`, unless a trailing comment gives
/// another name. Interpolations in the documentation, `\(…)`, are evaluated at run time.
struct FactDeclaration {
    struct Column {
        let name: String
        let property: String
        let type: Substring
        let value: Substring?
        let meaning: String
    }

    struct ParseError: Error {
        let line: Int
        let text: String
    }

    let type: String
    let table: String
    let meaning: String
    var columns: [Column] = []

    /// The facts that a file declares.
    static func read(_ source: String) throws(ParseError) -> [FactDeclaration] {
        var facts: [FactDeclaration] = []
        var open: FactDeclaration?
        var documentation: [Substring] = []
        for (index, line) in source.split(separator: "\n", omittingEmptySubsequences: false).enumerated() {
            let text = line.drop { $0 == " " }
            if text.hasPrefix("///") {
                documentation.append(text.dropFirst(3).drop { $0 == " " })
                continue
            }
            let meaning = documentation.filter { !$0.isEmpty }.joined(separator: " ")
            documentation = []
            if let declared = text.after("package struct ") {
                let (declaration, name) = declared.dividedAtComment
                let type = String(declaration.prefix { $0 != ":" })
                guard declaration.hasSuffix("Fact: Fact {"), !meaning.isEmpty else {
                    throw ParseError(line: index + 1, text: "expected a documented 'package struct …Fact: Fact {'")
                }
                open = FactDeclaration(type: type, table: name ?? type.dropLast(4).snakeCase, meaning: meaning)
            } else if let declared = text.after("package var ") {
                let (declaration, name) = declared.dividedAtComment
                let property = String(declaration.prefix { $0 != ":" })
                let parts = declaration.dropFirst(property.count + 2).split(separator: " = ", maxSplits: 1)
                guard let type = parts.first, !meaning.isEmpty, open != nil else {
                    throw ParseError(line: index + 1, text: "expected a documented 'package var name: Type' of a fact")
                }
                let value = parts.count > 1 ? parts[1] : type.hasSuffix("?") ? "nil" : nil
                open?.columns.append(
                    Column(
                        name: name ?? property[...].snakeCase,
                        property: property,
                        type: type,
                        value: value,
                        meaning: meaning
                    )
                )
            } else if line == "}", let fact = open {
                facts.append(fact)
                open = nil
            } else if open != nil, !text.isEmpty, !text.hasPrefix("static let ") {
                throw ParseError(line: index + 1, text: "a fact has nothing but columns, 'filledBy' and 'index'")
            }
        }
        return facts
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

            package var cells: [FactValue] {
                [\(columns.map { "self.\($0.property).factValue" }.joined(separator: ", "))]
            }

            package static let table = FactTable(
                \(table.literal),
                meaning: \(meaning.literal),
                filledBy: filledBy,
                index: index,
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
            + (type.hasPrefix("UserText") ? ", sensitivity: .userData" : "")
            + (canBeUnknown ? ", canBeUnknown: true)" : ")")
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

    /// The code before a comment, and the comment.
    fileprivate var dividedAtComment: (Substring, String?) {
        let parts = split(separator: "  // ", maxSplits: 1)
        return (parts.first ?? "", parts.count > 1 ? String(parts[1]) : nil)
    }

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
