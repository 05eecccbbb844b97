import RuleFormat
import Rules
import SampleCluster
import Testing

@Suite struct RuleCheckerTests {
    @Test("a good rule has no problems")
    func good() throws {
        #expect(try CompilerText.problems(replacing: "title", with: "title").problems.isEmpty)
    }

    @Test(
        "a mistake is reported with its message, position, source line and caret",
        arguments: CompilerMistake.all
    )
    func mistake(_ mistake: CompilerMistake) throws {
        let (text, problems) = try CompilerText.problems(replacing: mistake.piece, with: mistake.other)
        let reported = problems.map { "\($0.line):\($0.column) \($0.message)" }
        try #require(reported.contains("\(mistake.place) \(mistake.message)"), "\(reported)")
        let problem = try #require(problems.first { $0.message == mistake.message })
        let line = text.split(separator: "\n", omittingEmptySubsequences: false)[problem.line - 1]
        let caret = String(repeating: " ", count: problem.column - 1) + "^"
        #expect(
            problem.description
                == "b.yaml:\(mistake.place): error: \(mistake.message)\n    \(line)\n    \(caret)"
        )
    }

    @Test("several mistakes of one file are reported together, in the order of their lines")
    func several() throws {
        let other = "on: nodes, run: [PIN] }"
        let (_, problems) = try CompilerText.problems(
            replacing: "on: node, run: [CONFIG, SET, timeout, \"0\"] }",
            with: other
        )
        #expect(problems.map(\.line) == [16, 16])
        #expect(Set(problems.map(\.column)).count == 2)
    }

    @Test("a cycle of explains is reported with its path")
    func circle() throws {
        var rule = try RuleReader.read(SampleRule.text, id: "a/b", file: "b.yaml")
        rule.rule.explains = ["c/circle"]
        let second = try RuleReader.read(SampleRule.text, id: "c/circle", file: "c.yaml").rule
        var cause = second
        cause.explains = ["a/b"]
        let checker = try RuleChecker(
            graph: RuleGraph([rule.rule, cause]),
            dependencies: Dependencies(needs: [:]),
            procedures: [:]
        )
        #expect(
            try checker.problems(in: rule).first?.description
                == """
                b.yaml:14:12: error: the rule explains itself through other rules: a/b → c/circle → a/b
                    explains: [b/other]
                               ^
                """
        )
    }

    @Test("the commands, settings and columns in advice must exist")
    func advice() throws {
        let checker = try RuleChecker(
            graph: RuleGraph([]),
            dependencies: Dependencies(needs: [:]),
            procedures: [:]
        )
        func problems(_ advice: String) throws -> [String] {
            let text =
                SampleRule.text.replacing("explains: [b/other]\n", with: "")
                .replacing(/\nfix:\n( .*\n)+/, with: "\n") + "\nfix:\n  - advice: [{ text: A, \(advice) }]\n"
            return try checker.problems(in: RuleReader.read(text, id: "a/b", file: "b.yaml")).map(\.message)
        }
        #expect(try problems("run: FLUSHAL").first?.contains("did you mean 'FLUSHALL'") == true)
        #expect(try problems("set: maxmemroy 1").first?.contains("did you mean 'maxmemory'") == true)
        #expect(try problems("if: nod, on: node.brother, run: PING").count == 2)
        #expect(try problems("on: all.servers, run: 'CLUSTER MEET {node.peer.host} {NEW_PORT}'").isEmpty)
    }

    @Test("expected rows are matched in any order")
    func matching() throws {
        let two = """
            [{ node: "h:1", state: refused, uptime_seconds: 40 }, { node: "h:2", state: refused, uptime_seconds: 50 }]
            """
        let text = SampleRule.text.replacing("[{ node: \"h:1\", state: refused, uptime_seconds: 40 }]", with: two)
            .replacing(
                "expect: [{ node: \"h:1\", seconds: 40 }]",
                with: "expect: [{ state: refused }, { node: \"h:1\" }]"
            )
        let checker = try RuleChecker(
            graph: RuleGraph([try RuleReader.read(SampleRule.text, id: "b/other", file: "o.yaml").rule]),
            dependencies: Dependencies(needs: [:]),
            procedures: [:]
        )
        #expect(try checker.problems(in: RuleReader.read(text, id: "a/b", file: "b.yaml")) == [])
    }
}
