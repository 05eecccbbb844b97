import RuleFormat
import Rules
import SampleCluster
import Testing

/// The compiler's messages for edits of a valid rule.
enum CompilerText {
    /// The good rule with one piece replaced, and the place where the mistake begins.
    static func problems(replacing piece: String, with other: String) throws -> (
        text: String, problems: [RuleFileError]
    ) {
        let text = SampleRule.text.replacing(piece, with: other, maxReplacements: 1)
        try #require(text != SampleRule.text || piece == other)
        let graph = RuleGraph([
            try rule("a/b", explains: ["b/other"]), try rule("b/other"), try rule("c/circle", explains: ["a/b"]),
        ])
        let checker = try RuleChecker(
            graph: graph,
            dependencies: Dependencies(needs: [:]),
            procedures: ["align-passwords": [[]]]
        )
        do {
            return (text, try checker.problems(in: RuleReader.read(text, id: "a/b", file: "b.yaml")))
        } catch let error as InvalidRulesError {
            return (text, error.problems)
        }
    }

    private static func rule(_ id: String, explains: [String] = []) throws -> Rule {
        var rule = try RuleReader.read(SampleRule.text, id: id, file: "\(id).yaml").rule
        rule.explains = explains
        return rule
    }
}
