import ClusterModel
import Diagnosis
import Examination
import Facts
import History
import Nodes
import Platform
import Reports
import RuleFormat
import Rules
import Samples
import Synchronization

/// Decides when a watch measures which nodes, and for how long a result holds.
///
/// A measurement runs in the background, and the first round after its end collects the result.
struct LoadMonitor {
    /// What one round has changed.
    struct Update {
        /// Newly found causes; a cause that is merely reconfirmed is not reported again.
        var events: [Event] = []
        /// The measurements to attach to findings, in order; nil removes the measurement of an earlier incident.
        var attachments: [(finding: String, measurement: Event?)] = []
        var notes: [String] = []
    }

    private struct Key: Hashable {
        let node: NodeName
        let subject: LoadProbe.Subject

        init(_ trigger: LoadDetector.Trigger) {
            node = trigger.node
            subject = trigger.subject
        }
    }

    /// An unbroken series of triggers with one cause, as far as the rounds can tell.
    private struct Incident {
        var trigger: LoadDetector.Trigger
        var lastSeen: ContinuousClock.Instant
        var measurement: Event?
        var reportedIdentity: [String?] = []
    }

    private final class Job: Sendable {
        let nodes: Set<NodeName>
        let results = Mutex<[NodeMeasurement]?>(nil)

        init(nodes: Set<NodeName>) { self.nodes = nodes }
    }

    /// The least time between two measurements, and after a node was overloaded.
    private static let interval: Duration = .seconds(60)
    /// An incident ends after this long without a trigger: more than the detector's window, less than a usual round.
    private static let quietPeriod: Duration = .seconds(8)
    private static let maxNodes = 8
    /// The wait after a failed measurement doubles at most this often.
    private static let maxDoublings = 4
    /// The entries of `rules/dependencies.yaml` that relate a finding to each subject.
    private static let dependencies: [LoadProbe.Subject: Set<String>] = [
        .load: ["speed", "balance"], .memory: ["memory"], .connections: ["sessions"],
    ]

    private let plan: Watch.Plan
    private var detector = LoadDetector()
    private var incidents: [Key: Incident] = [:]
    private var job: Job?
    private var nextStart: ContinuousClock.Instant
    /// By node: when it may be measured again, and how many measurements in a row have failed.
    private var backoffs: [NodeName: (until: ContinuousClock.Instant, failures: Int)] = [:]

    init(_ plan: Watch.Plan) {
        self.plan = plan
        nextStart = plan.clock.now
    }

    /// The addresses of the nodes whose measurement has not been collected yet.
    var measuredNodes: Set<NodeName> { job?.nodes ?? [] }

    /// Whether a round may skip the full examination, which is needed to find the commands that cause a load.
    var allowsPolling: Bool {
        job == nil && !detector.needsDetails && incidents.keys.allSatisfy { $0.subject != .load }
    }

    /// The last measurement of each ongoing incident.
    var measurements: [Event] { incidents.values.compactMap(\.measurement).sorted { $0.text < $1.text } }

    /// Records a poll, unless an incident begins or is due to be measured again, which takes an examination.
    ///
    /// - Returns: whether the poll was recorded.
    mutating func consumeIfQuiet(_ sample: LiveSample) -> Bool {
        var updated = detector
        let keys = updated.consume(sample).map(Key.init)
        let now = plan.clock.now
        guard !updated.needsDetails, keys.allSatisfy({ incidents[$0] != nil && now < nextStart }) else { return false }
        detector = updated
        for key in keys { incidents[key]?.lastSeen = now }
        incidents = incidents.filter { now - $0.value.lastSeen < Self.quietPeriod }
        return true
    }

    /// Collects a measurement that has ended, and starts one if it is needed and allowed.
    ///
    /// - Parameter examination: nil if no node responded.
    mutating func consume(_ examination: Examination?, access: ClusterAccess) -> Update {
        var update = Update()
        let now = plan.clock.now
        let findings = examination?.diagnosis.findings ?? []
        if let results = job?.results.withLock({ $0 }) {
            job = nil
            for result in results { collect(result, for: findings, into: &update) }
        }
        let triggers = detector.consume(examination?.sample ?? LiveSample())
        for trigger in triggers {
            let key = Key(trigger)
            if let known = incidents[key], !trigger.hasOtherCause(than: known.trigger) {
                incidents[key]?.lastSeen = now
            } else {
                incidents[key] = Incident(trigger: trigger, lastSeen: now)
                update.attachments += Self.findings(findings, about: key).map { ($0.id, nil) }
            }
        }
        // An incident outlasts its measurement; otherwise the next trigger would discard the result.
        incidents = incidents.filter {
            now - $0.value.lastSeen < Self.quietPeriod || measuredNodes.contains($0.key.node)
        }
        guard let examination else { return update }
        backoffs = backoffs.filter { now - $0.value.until < .seconds(3600) }
        for node in examination.sample.nodes where node.isOverloaded {
            let known = backoffs[node.name] ?? (until: now, failures: 0)
            backoffs[node.name] = (max(known.until, now + Self.interval), known.failures)
        }
        let allowed = triggers.filter {
            let allowedFrom = backoffs[$0.node]?.until ?? now
            return allowedFrom <= now
        }
        if job == nil, now >= nextStart, !allowed.isEmpty { start(for: allowed, in: examination, access: access) }
        return update
    }

    private mutating func start(
        for triggers: [LoadDetector.Trigger],
        in examination: Examination,
        access: ClusterAccess
    ) {
        let byNode = Dictionary(grouping: triggers, by: \.node)
        func share(_ node: NodeSample) -> Double { byNode[node.name]?.first?.busyShare ?? 0 }
        // Each node takes two connections.
        let nodes = examination.sample.nodes.filter { byNode[$0.name] != nil }.sorted { share($0) > share($1) }
            .prefix(min(Self.maxNodes, max(1, access.maxConnections / 2)))
        let job = Job(nodes: Set(nodes.map(\.name)))
        self.job = job
        nextStart = plan.clock.now + Self.interval
        for trigger in triggers where job.nodes.contains(trigger.node) { incidents[Key(trigger)]?.trigger = trigger }
        var access = access
        access.includesUserData = plan.includesUserData
        Task { [plan, access] in
            let measured = await Array(nodes).limitedMap(nodes.count) {
                await NodeMeasurement(of: $0, triggers: byNode[$0.name] ?? [], access: access)
            }
            let results = measured.sorted { $0.node.name < $1.node.name }.compactMap { measurement in
                withWarningOnFailure("the measurement of \(measurement.node.name) can't be evaluated") {
                    () throws -> NodeMeasurement? in
                    var result = measurement
                    try result.evaluate(with: examination, plan: plan)
                    return result
                }
            }
            job.results.withLock { $0 = results }
        }
    }

    private mutating func collect(_ result: NodeMeasurement, for findings: [Finding], into update: inout Update) {
        let node = result.node.name
        if result.isComplete {
            backoffs[node]?.failures = 0
        } else {
            let failures = min(Self.maxDoublings, (backoffs[node]?.failures ?? 0) + 1)
            let minutes = 1 << failures
            backoffs[node] = (plan.clock.now + .seconds(60 * minutes), failures)
            update.notes.append("the load measurement of \(node) timed out and is suspended for \(minutes) min")
        }
        for trigger in result.triggers {
            let key = Key(trigger)
            let cause = result.causes[trigger.subject]
            if let cause, incidents[key]?.reportedIdentity != cause.identity { update.events.append(cause.event) }
            // Another incident may have begun during the measurement.
            if incidents[key]?.trigger.hasOtherCause(than: trigger) == true { continue }
            incidents[key]?.measurement = cause?.event
            guard let cause else { continue }
            incidents[key]?.reportedIdentity = cause.identity
            let explained = Self.findings(findings, about: key).filter { finding in
                guard let own = finding.row["command"]?.text, let measured = cause.command else { return true }
                return own.uppercased().replacing("|", with: " ") == measured
            }
            update.attachments += explained.map { ($0.id, cause.event) }
        }
    }

    private static func findings(_ findings: [Finding], about key: Key) -> [Finding] {
        findings.filter { finding in
            finding.nodes.first == key.node
                && dependencies[key.subject]?.isDisjoint(with: finding.rule.breaks + finding.rule.symptomOf) == false
        }
    }
}
