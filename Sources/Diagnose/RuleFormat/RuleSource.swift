/// The text of a rule file and the position of each part, so that an error found later, by preparing the query or
/// running a test, is reported with its line and a caret, too.
///
/// Parts are named by their path: `sql`, `key.0`, `fix.1.run.2`, `tests.0.given.node.1.state`.
package struct RuleSource: Sendable, Hashable {
    struct Position: Sendable, Hashable {
        /// 1-based, where the scalar or its block indicator begins.
        var line: Int
        var column: Int
        var style: Style
    }

    enum Style: Sendable, Hashable {
        case plain, quoted
        /// `|`: the text begins on the next line.
        case block
        /// Folded scalars (`>`) and collections, in which an offset can't be mapped to a position.
        case other
    }

    package let file: String
    let lines: [String]
    var positions: [String: Position] = [:]
    /// Cases whose parts override those of the rule; the first that has a part wins.
    var cases: [String] = []

    init(file: String, lines: [String]) {
        self.file = file
        self.lines = lines
    }

    /// A problem at a part, or at its parent if the part has no position.
    ///
    /// - Parameters:
    ///   - offset: characters into the part's text, where the problem is inside of it.
    ///   - text: the part's text, needed with `offset`.
    package func problem(_ path: String, offset: Int = 0, in text: String = "", message: String) -> RuleFileError {
        let part = path.prefix { $0 != "." }
        let path = cases.first { has("cases.\($0).\(part)") }.map { "cases.\($0).\(path)" } ?? path
        var steps = path.split(separator: ".")
        while !steps.isEmpty {
            if let place = positions[steps.joined(separator: ".")] {
                let isComplete = steps.count == path.split(separator: ".").count
                let (line, column) =
                    isComplete ? position(place, offset: offset, text: text) : (place.line, place.column)
                return problem(line: line, column: column, message: message)
            }
            steps.removeLast()
        }
        return problem(line: 1, column: 1, message: message)
    }

    /// Whether the file has this part.
    package func has(_ path: String) -> Bool { positions[path] != nil }

    func problem(line: Int, column: Int, message: String) -> RuleFileError {
        let source = lines.indices.contains(line - 1) ? lines[line - 1] : nil
        return RuleFileError(file: file, line: line, column: column, message: message, source: source)
    }

    private func position(_ place: Position, offset: Int, text: String) -> (line: Int, column: Int) {
        switch place.style {
        case .plain: return onOneLine(place.line, column: place.column + offset)
        case .quoted: return onOneLine(place.line, column: place.column + (offset > 0 ? offset + 1 : 0))
        case .other: return (place.line, place.column)
        case .block:
            let before = text.prefix(offset)
            let down = before.count { $0 == "\n" }
            let across = before.reversed().prefix { $0 != "\n" }.count
            let content = lines.dropFirst(place.line).first { !$0.allSatisfy(\.isWhitespace) } ?? ""
            let indent = content.prefix { $0 == " " }.count
            return (place.line + 1 + down, indent + across + 1)
        }
    }

    /// For a multi-line text, point to its start.
    private func onOneLine(_ line: Int, column: Int) -> (line: Int, column: Int) {
        let width = lines.indices.contains(line - 1) ? lines[line - 1].count : 0
        return (line, column <= width + 1 ? column : 1)
    }
}
