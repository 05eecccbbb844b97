import UserText

/// The state of parsing one file: the positions of its parts, and the problems found so far.
final class YAMLContext {
    private(set) var source: RuleSource
    private(set) var problems: [RuleFileError] = []

    init(file: String, text: String) {
        let lines = text.split(omittingEmptySubsequences: false) { $0.isNewline }
        source = RuleSource(file: file, lines: lines.map(String.init))
    }

    func report(_ message: String, at node: YAMLNode) { report(message, line: node.line, column: node.column) }

    func report(_ message: String, line: Int, column: Int) {
        problems.append(source.problem(line: line, column: column, message: message))
    }

    /// Records the position of a part of the rule.
    func recordPosition(_ path: String, for node: YAMLNode) {
        let style: RuleSource.Style =
            switch node.scalar?.style {
            case .quoted: .quoted
            case .literal: .block
            case .folded, nil: .other
            case .plain: .plain
            }
        source.positions[path] = RuleSource.Position(line: node.line, column: node.column, style: style)
    }

    func string(_ node: YAMLNode, key: String) -> String {
        if let scalar = node.scalar { return scalar.string }
        report("'\(key)' must be a string", at: node)
        return ""
    }
}
