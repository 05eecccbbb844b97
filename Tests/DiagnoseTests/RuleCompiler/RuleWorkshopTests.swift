import Facts
import RuleFormat
import Rules
import SampleCluster
import Testing

@Suite struct RuleWorkshopTests {
    @Test("the skeleton of a new rule passes every check")
    func skeleton() throws {
        let text = try #require(RuleSkeleton.text(for: "clients/too-slow"))
        let rule = try RuleReader.read(text, id: "clients/too-slow", file: "too-slow.yaml")
        let file = try RuleReader.readTests(RuleSkeleton.tests, of: rule, file: "too-slow.tests.yaml")
        let checker = try RuleChecker(
            graph: RuleGraph([file.rule]),
            dependencies: Dependencies(needs: [:]),
            procedures: [:]
        )
        #expect(try checker.problems(in: file).map(\.description) == [])
    }

    @Test("a rule must return the columns that its procedure reads")
    func columns() throws {
        let text = try #require(RuleSkeleton.text(for: "clients/too-slow"))
        var file = try RuleReader.read(text, id: "clients/too-slow", file: "too-slow.yaml")
        file.rule.fixes = [.procedure(name: "move", title: "move it", risk: .safe)]
        let procedures = ["move": [["node", "peer"], ["owner", "slots", "observer"]]]
        let checker = try RuleChecker(
            graph: RuleGraph([file.rule]),
            dependencies: Dependencies(needs: [:]),
            procedures: procedures
        )
        #expect(try checker.problems(in: file).contains { $0.description.contains("does not return: peer") })
    }

    @Test(
        "an id is area/name in lower case",
        arguments: ["clients", "a/b/c", "A/b", "a/b_c", "../a/b", "a/", "/b", "a/-b"]
    )
    func ids(id: String) {
        #expect(RuleSkeleton.text(for: id) == nil)
    }

    @Test("a rule lists the tables and columns that it reads, and the queries that they need")
    func sheet() throws {
        var rule = try RuleReader.read(SampleRule.text, id: "a/b", file: "b.yaml").rule
        rule.sql = """
            SELECT n.node, l.master FROM node AS n JOIN replica_link AS l ON l.node = n.node
            LEFT JOIN secret AS s ON s.node = n.node WHERE l.status = 'down' AND s.is_set IS NOT 1
            """
        let sheet = try RuleSignature(rule)
        #expect(sheet.reads.map(\.table) == ["node", "replica_link", "secret"])
        #expect(sheet.reads[1].columns == ["master", "node", "status"])
        #expect(sheet.needs.map(\.table) == ["node", "replica_link"])
        #expect(sheet.needs.first { $0.table == "node" }?.queries == ["connect"])
        #expect(sheet.columns.map(\.name) == ["node", "master"] && sheet.columns.map(\.type) == ["text", "text"])
    }

    @Test("the reference names every rule, with its links, and is the same every time")
    func reference() throws {
        let rule = try RuleReader.read(SampleRule.text, id: "a/b", file: "b.yaml").rule
        var other = rule
        other.id = "c/d-e"
        other.title = "One | other"
        let text = RuleReference.text([other, rule])
        #expect(text == RuleReference.text([rule, other]) && text.hasPrefix(RuleReference.marker))
        #expect(text.contains("2 rules in 2 areas"))
        #expect(text.contains("| [d-e](#cd-e) | error | 3.0 | One \\| other |"))
        #expect(text.contains("### a/b") && text.contains("- `limit`: 30 seconds. Longest silence that is fine."))
        #expect(text.contains("Explains: [b/other](#bother)"))
    }
}
