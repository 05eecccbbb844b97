import Foundation
import Lab
import Synchronization
import TestSupport

/// One fault, injected and looked for.
struct FaultTrial: Codable, Sendable {
    enum Outcome: String, Codable {
        case found
        /// Its rule fired, but named other nodes or another slot.
        case misplaced
        case missed
    }

    let name: String
    let summary: String
    let rule: String
    let conditions: TrialConditions
    /// This rcdoctor has the rule.
    var isKnown = true
    var outcome = Outcome.missed
    /// The rule of the finding's cause.
    var cause: String?
    /// The other root causes, most severe first.
    var others: [String] = []
    var consequences: [String] = []
    var check: CheckResult?
    var failure: String?
    var seconds = 0.0

    var isFound: Bool { outcome == .found }

    static func run(_ fault: LabFault, _ settings: StageSettings) async -> FaultTrial {
        let started = ContinuousClock.now
        let empty = FaultTrial(
            name: fault.name,
            summary: fault.summary,
            rule: fault.rule,
            conditions: settings.conditions
        )
        var trial = empty
        do {
            var settings = settings
            if let wanted = fault.server {
                guard let server = settings.server(wanted) else {
                    throw TestError("needs a server \(wanted)…, see --servers")
                }
                settings.server = server
            }
            let stage = try Stage(settings)
            defer { stage.remove() }
            trial = try await within(.seconds(180 + fault.settleSeconds)) {
                try await stage.withLab { try await empty.tried(fault, on: $0, stage) }
            }
        } catch {
            trial.failure = "\(error)"
        }
        trial.seconds = (ContinuousClock.now - started) / .seconds(1)
        return trial
    }

    private func tried(_ fault: LabFault, on lab: Lab, _ stage: Stage) async throws -> FaultTrial {
        var trial = self
        let places = Places()
        let cluster = await LabCluster.read(lab) { places.note($0) }
        let subject = fault.subject(in: cluster)
        try await fault.inject(into: cluster)
        // Evidence takes two or three node timeouts to appear. The scan itself rechecks transient findings.
        try await Task.sleep(for: .seconds(fault.settleSeconds))
        let extras = subject.allowsExtraServers ? lab.extraPorts.map { "\(lab.endpoint($0))" } : []
        let expected = Set(subject.nodes + extras)
        let view = View(lab: lab, cluster: cluster, query: fault.query, avoid: expected.union(places.nodes))
        trial.evaluate(try await stage.scan(view), places: expected, slot: subject.slot)
        trial.check = try await stage.check(view)
        return trial
    }

    private mutating func evaluate(_ scan: ScanResult, places: Set<String>, slot: Int?) {
        isKnown = scan.knows(rule)
        let own = scan.findings.filter { $0.rule == rule }
        let right = own.first {
            $0.names(places, matchingPorts: !conditions.contains(.onePort)) && (slot.map($0.names(slot:)) ?? true)
        }
        outcome = right != nil ? .found : own.isEmpty ? .missed : .misplaced
        let cause = (right ?? own.first)?.causedBy.flatMap { id in scan.findings.first { $0.id == id }?.rule }
        self.cause = cause == rule ? nil : cause
        let roots = scan.findings.filter { $0.causedBy == nil && $0.rule != rule }
        others = Set(roots.map { "\($0.severity) \($0.rule)" }).sorted()
        consequences = Set(scan.findings.filter { $0.causedBy != nil && $0.rule != rule }.map(\.rule)).sorted()
    }

    /// A progress line for the terminal.
    var line: String {
        let verdict = failure.map { "NOT TRIED: \($0)" } ?? (isKnown ? outcome.rawValue.uppercased() : "no such rule")
        let under = cause.map { " below \($0)" } ?? ""
        let also = others.isEmpty ? "" : "; also: \(others.joined(separator: ", "))"
        return "\(name) (\(conditions.text)): \(verdict) \(rule)\(under)\(also); redis-cli \(checkText)"
    }
}

/// Nodes that a fault was injected into, read off what it reports: "127.0.0.1:9001  CLUSTER DELSLOTS …".
private final class Places: Sendable {
    private let seen = Mutex<Set<String>>([])

    func note(_ line: String) {
        guard let node = line.split(separator: " ").first else { return }
        seen.withLock { _ = $0.insert(String(node)) }
    }

    var nodes: Set<String> { seen.withLock { $0 } }
}
