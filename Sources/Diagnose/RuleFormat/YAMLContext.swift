import Yams

/// The state of parsing one file: the positions of its parts, and the problems found so far.
final class YAMLContext {
    private(set) var source: RuleSource
    private(set) var problems: [RuleFileError] = []

    init(file: String, text: String) {
        let lines = text.split(omittingEmptySubsequences: false) { $0.isNewline }
        source = RuleSource(file: file, lines: lines.map(String.init))
    }

    func report(_ message: String, at node: Node) {
        report(message, line: node.mark?.line ?? 0, column: node.mark?.column ?? 0)
    }

    func report(_ message: String, line: Int, column: Int) {
        problems.append(source.problem(line: line, column: column, message: message))
    }

    /// Reports a key that appears twice in the mapping that begins here, at its second line if known.
    func report(duplicateKey key: String, line: Int, column: Int) {
        let places = source.lines.indices.filter {
            $0 >= line - 1 && source.lines[$0].dropFirst(column - 1).hasPrefix("\(key):")
        }
        report("the key '\(key)' appears twice", line: (places.dropFirst().first ?? line - 1) + 1, column: column)
    }

    /// Records the position of a part of the rule.
    func recordPosition(_ path: String, for node: Node) {
        guard let mark = node.mark else { return }
        let style: RuleSource.Style =
            switch node.scalar?.style {
            case .doubleQuoted, .singleQuoted: .quoted
            case .literal: .block
            case .folded, nil: .other
            default: .plain
            }
        source.positions[path] = RuleSource.Position(line: mark.line, column: mark.column, style: style)
    }

    func string(_ node: Node, key: String) -> String {
        if let scalar = node.scalar { return scalar.string }
        report("'\(key)' must be a string", at: node)
        return ""
    }
}
