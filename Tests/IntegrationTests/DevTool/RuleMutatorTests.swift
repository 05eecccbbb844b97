import RuleFormat
import SampleCluster
import Testing

@testable import DevTool

@Suite struct RuleMutatorTests {
    private func survivors(_ changes: (String, String)...) throws -> (Int, [String]) {
        var text = SampleRule.text
        for (piece, other) in changes { text = text.replacing(piece, with: other) }
        let result = try RuleMutator().survivors(in: RuleReader.read(text, id: "a/b", file: "b.yaml"))
        return (result.conditions, result.survivors.map(\.problem.description))
    }

    @Test("removing an untested condition survives and is reported, and removing a tested one is caught")
    func survive() throws {
        let (conditions, alive) = try survivors()
        #expect(conditions == 2)
        #expect(
            alive == [
                """
                b.yaml:10:9: error: no test fails without the condition 'n.state = 'refused''
                      WHERE n.state = 'refused' AND n.uptime_seconds > :limit
                            ^
                """,
                """
                b.yaml:10:33: error: no test fails without the condition 'n.uptime_seconds > :limit'
                      WHERE n.state = 'refused' AND n.uptime_seconds > :limit
                                                    ^
                """,
            ]
        )
    }

    @Test("no mutant survives if each condition has a test")
    func none() throws {
        let more =
            "node: [{ node: \"h:1\", state: answered, uptime_seconds: 90 }, { node: \"h:2\", state: refused, uptime_seconds: 3 }]"
        #expect(try survivors(("node: [{ node: \"h:1\", state: answered }]", more)).1 == [])
    }
}
