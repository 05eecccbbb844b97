import Facts
import RuleFormat
import Rules
import Testing

@testable import Diagnosis

@Suite struct AdviceTextTests {
    private func advice(_ text: String, cells: [String: String?] = [:], in topology: Topology = .cluster) throws
        -> String
    {
        let cells = cells.sorted { $0.key < $1.key }
        let values = cells.map { cell in cell.value.map { FactValue.text($0) } ?? FactValue.null }
        let row = ResultRow(columns: cells.map(\.key), values: values)
        var rule = Rule(id: "a/b")
        rule.severity = .error
        rule.fixes = [.advice(text)]
        let outcome = RuleOutcome(rule: rule, status: .fired([row]))
        let finding = try #require(try Diagnosis(outcomes: [outcome], store: try FactStore()).findings.first)
        return finding.advice(in: topology).joined(separator: "\n")
    }

    @Test("a command about something unknown is left out, and with the last one the sentence that leads to it")
    func unknown() throws {
        let text =
            "Start it. If it is gone, promote one:\n  cli {replica} REPLICAOF NO ONE\nThen look at {master}. Be careful.\n"
        #expect(try advice(text, cells: ["replica": nil, "master": nil]) == "Start it.\nBe careful.")
        let whole = "Start it. If it is gone, promote one:\n  cli h:2 REPLICAOF NO ONE\nThen look at h:1. Be careful."
        #expect(try advice(text, cells: ["replica": "h:2", "master": "h:1"]) == whole)
    }

    @Test("what is for clusters is said in clusters only")
    func clusters() throws {
        let text =
            "Make room. {#cluster}If that takes long, fail over.{/cluster} Then:\n  cli BGSAVE\n  cli CLUSTER SAVECONFIG"
        #expect(try advice(text) == text.replacing(/\{.cluster\}/, with: ""))
        #expect(try advice(text, in: .replication) == "Make room. Then:\n  cli BGSAVE")
    }
}
