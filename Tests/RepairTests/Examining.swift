import ClusterModel
import Derivations
import Diagnosis
import Facts
import RuleFormat
import Rules
import SampleCluster

@testable import Examination
@testable import Gate
@testable import Nodes
@testable import RepairPlanning
@testable import Samples

/// Examinations of made-up clusters, with one finding.
struct Examining {
    let examination: Examination
    let finding: Finding

    init(
        _ cluster: SampleCluster,
        row: [(String, FactValue)] = [("node", .text("127.0.0.1:9001"))],
        slotKeys: [SlotKeysFact] = [],
        fixes: [RuleFix] = [],
        kind: FixKind = .repair,
        severity: Severity = .error,
        blocks: [BlockedWork] = [],
        states: [Int: NodeState] = [:],
        scopeOptions: [String] = [],
        adjust: (inout LiveSample) -> Void = { _ in }
    ) throws {
        var sample = LiveSample(nodes: cluster.samples, slotKeys: slotKeys)
        sample.commandLine.scopeOptions = scopeOptions
        for (index, node) in sample.nodes.enumerated() {
            sample.nodes[index].state = states[node.endpoint.port] ?? node.state
        }
        adjust(&sample)
        let store = try FactStore()
        try sample.write(to: store)
        try Derivations.run(on: store)
        var rule = SampleRule.rule("a/b", severity: severity, key: [row[0].0], message: "something")
        (rule.fixes, rule.fixKind) = (fixes, kind)
        rule.blocks = blocks
        let fired = RuleOutcome(
            rule: rule,
            status: .fired([ResultRow(columns: row.map(\.0), values: row.map(\.1))])
        )
        let diagnosis = try Diagnosis(outcomes: [fired], store: store)
        finding = diagnosis.findings[0]
        examination = Examination(
            store: store,
            diagnosis: diagnosis,
            sample: sample,
            started: "2026-03-01T03:04:05Z",
            targets: ["127.0.0.1:9001"],
            seconds: 0.1
        )
    }

    func plan(_ procedure: some Procedure) -> ProcedureResult {
        procedure.plan(finding, in: examination)
    }
}

extension [RepairStep] {
    /// `port: command`, one for each step.
    var lines: [String] { map { "\($0.node.text.suffix(4)): \($0.command.shown)" } }
}

extension Examining {
    /// The same examination with another sample.
    func with(_ sample: LiveSample) -> Examination {
        Examination(
            store: examination.store,
            diagnosis: examination.diagnosis,
            sample: sample,
            started: examination.started,
            targets: examination.targets,
            seconds: examination.seconds
        )
    }
}

/// A cluster whose masters require a password and whose replicas hold an old one.
func passwords() throws -> SampleCluster {
    var cluster = try SampleCluster()
    for port in 9001...9003 { cluster[port].requirepass = "s3cr3t-new" }
    for port in 9004...9006 { cluster[port].masterauth = "s3cr3t-old" }
    return cluster
}
