import ClusterModel
import RepairPlanning
import RuleFormat
import Testing

@testable import Gate

@Suite struct RepairStepTests {
    private func step(_ rule: String, node: String, _ argv: String...) -> RepairStep {
        let run = argv.map { CommandWord.text($0) }
        return RepairStep(
            origin: .rule(id: rule),
            findings: [],
            title: "",
            node: NodeName(node),
            action: Action(run),
            risk: .safe
        )
    }

    @Test("a limit that was raised for a replica is not made equal to the other nodes' again")
    func undoes() {
        let raised = step("a/loop", node: "h:1", "CONFIG", "SET", "repl-backlog-size", "64mb")
        #expect(step("a/drift", node: "h:1", "CONFIG", "SET", "repl-backlog-size", "1mb").undoes(raised))
        #expect(!step("a/drift", node: "h:2", "CONFIG", "SET", "repl-backlog-size", "1mb").undoes(raised))
        #expect(!step("a/drift", node: "h:1", "CONFIG", "SET", "maxmemory", "1mb").undoes(raised))
        #expect(!step("a/loop", node: "h:1", "CONFIG", "SET", "repl-backlog-size", "128mb").undoes(raised))
        #expect(
            !step("a/drift", node: "h:1", "CONFIG", "REWRITE").undoes(step("a/loop", node: "h:1", "CONFIG", "REWRITE"))
        )
    }
}
