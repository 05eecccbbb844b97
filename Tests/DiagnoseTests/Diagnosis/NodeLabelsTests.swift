import ClusterModel
import Examination
import Facts
import GRDB
import Keyspace
import Localization
import RuleFormat
import RuleLoading
import Rules
import Testing

@testable import Diagnosis
@testable import Reports

/// Nodes are shown by their pods, and addresses stay where they matter.
struct NodeLabelsTests {
    private let labels = NodeLabels(pods: ["10.0.0.1:6379": "redis-0", "[fd00::2]:6379": "redis-1"])
    private let style = TerminalStyle(color: false, unicode: true, width: 120)

    private func recorded(_ name: String) async throws -> RecordedCase {
        try await RecordedCase.named(name)
    }

    private func report(of examination: Examination) -> Report {
        Report(
            diagnosis: examination.diagnosis,
            source: ReportSource(kind: "live", targets: examination.targets, started: "", seconds: 1),
            toolVersion: "1.0.0",
            fixes: examination.adviceOnly,
            facts: examination.store
        )
    }

    @Test("no two nodes have the same label")
    func unique() {
        let labels = NodeLabels(pods: ["a:6379": "one", "a:26379": "one", "b:6379": "two", "c:6379": "two"])
        #expect(labels[["a:6379", "a:26379", "b:6379", "c:6379"]] == ["one:6379", "one:26379", "b:6379", "c:6379"])
    }

    @Test("prose gets labels, in either language")
    func prose() {
        #expect(labels.applied(to: "10.0.0.1:6379: follow [fd00::2]:6379.") == "redis-0: follow redis-1.")
        #expect(labels.applied(to: "节点（10.0.0.1:6379）。") == "节点（redis-0）。")
        #expect(labels.applied(to: "Run rcdoctor fix. 10.0.0.1:6379 syncs") == "Run rcdoctor fix. redis-0 syncs")
        #expect(
            labels.applied(toError: "10.0.0.1:6379 said: MOVED 1 [fd00::2]:6379")
                == "redis-0 said: MOVED 1 [fd00::2]:6379"
        )
    }

    @Test(
        "commands and other addresses stay",
        arguments: [
            "Run:\n  ping 10.0.0.1:6379", "use redis://10.0.0.1:6379", "add --gone 10.0.0.1:6379,[fd00::2]:6379",
            "run rcdoctor fix 10.0.0.1:6379", "redis-cli --cluster fix 10.0.0.1:6379", "110.0.0.1:6379 10.0.0.1:63790",
        ]
    )
    func unchanged(_ text: String) { #expect(labels.applied(to: text) == text) }

    @Test("an address that is the evidence stays, even if another pod has it now")
    func evidence() throws {
        let row = ResultRow(
            columns: ["node", "claimed", "old", "line"],
            values: ["[fd00::2]:6379", "10.0.0.1:6379", "10.0.0.1:6379", "MASTER 10.0.0.1:6379"].map(FactValue.text)
        )
        let text = try Template("{node:node} {node} {claimed} {old:address} {line}").filled(with: row, labels: labels)
        #expect(text == "redis-1 redis-1 10.0.0.1:6379 10.0.0.1:6379 MASTER 10.0.0.1:6379")
        #expect(
            try Template("connect to {old:address}").filled(asSourceWith: row, labels: labels)
                == "connect to 10.0.0.1:6379"
        )
        #expect(try Template("{node} INFO").filled(asSourceWith: row, labels: labels) == "redis-1 INFO")
    }

    @Test(
        "reports name the pod, and findings keep the address",
        arguments: ["kubernetes-all-addresses-new", "kubernetes-damaged-aof", "docker-damaged-aof"]
    )
    func reports(_ name: String) async throws {
        let examination = try await recorded(name).examination
        let report = report(of: examination)
        let finding = try #require(report.diagnosis.findings.first)
        let node = try #require(finding.nodes.first)
        let pod = try #require(report.labels.pod(of: node.text))
        #expect(node.text.hasSuffix(":6379") && finding.message.contains(pod) && !finding.message.contains(node.text))
        for headline in Language.allCases.map(report.headline) {
            #expect(headline.contains("redis-") && !headline.contains(":6379"), "\(headline)")
        }
        let table = try NodeTable(examination.store, labels: report.labels)
        #expect(table.html(language: .english).contains("<code>\(HTML.name(pod))"))
        #expect(!TerminalReport(report, style: style).text.contains("redis://\(pod)"))
    }

    @Test("an anonymized report has no name of a pod")
    func anonymized() async throws {
        let examination = try await recorded("kubernetes-all-addresses-new").examination
        let copy = try await Examiner(rules: StockRules.all, toolVersion: "test").anonymize(
            examination,
            with: Pseudonyms()
        )
        let text = TerminalReport(report(of: copy.examination), style: style, verbose: true).text
        #expect(text.contains("of a node (host-") && !text.contains(/redis-\d(?!\.\d)/), "\(text)")
    }

    @Test("a watch remembers a deleted pod, unless its name or its address is in use again")
    func deletedPod() async throws {
        let store = try await recorded("kubernetes-scaled-down").examination.store
        let lost = try store.read { try String.fetchAll($0, sql: "SELECT node FROM node WHERE state <> 'answered'") }
        let running = try store.read { try String.fetchAll($0, sql: "SELECT node FROM pod ORDER BY pod") }
        try #require(lost.count > 1 && !running.isEmpty)
        let earlier = NodeLabels(pods: [lost[0]: "redis-5", lost[1]: "redis-1", running[0]: "redis-4"])
        #expect(
            try NodeLabels(store, earlier: earlier)[[lost[0], lost[1], running[0]]] == ["redis-5", lost[1], "redis-0"]
        )
    }

    @Test("each side of a change has the labels of its own scan, and a new address shows both")
    func changes() {
        let later = NodeLabels(pods: ["10.0.0.1:6379": "redis-1", "10.0.0.3:6379": "redis-2"])
        func text(_ kind: Difference.Change.Kind, from before: String, to after: String) -> String {
            Difference.Change(kind: kind, nodes: ["10.0.0.1:6379"], name: nil, before: before, after: after)
                .describe(style, labels: (labels, later))
        }
        #expect(
            text(.address, from: "[fd00::2]:6379", to: "10.0.0.1:6379") == "redis-1: [fd00::2]:6379 → 10.0.0.1:6379"
        )
        #expect(text(.master, from: "10.0.0.1:6379", to: "10.0.0.3:6379") == "redis-1: redis-0 → redis-2")
    }

    @Test("keys names the pod that it has read")
    func keys() {
        var report = KeyReport(isOfFiles: false, top: 1)
        report.sources = [KeyReport.Source(name: "10.0.0.1:6379")]
        report.notes = [("10.0.0.1:6379", .staleReplica)]
        report.pods = ["10.0.0.1:6379": "redis-0"]
        let text = KeysText(report, style: style).text
        #expect(text.contains("redis-0") && !text.contains("10.0.0.1"), "\(text)")
    }
}
