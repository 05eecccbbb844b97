import Capture
import ClusterModel
import Diagnosis
import Facts
import Foundation
import History
import Localization
import Platform
import Reports
import RuleFormat
import Samples

/// Saves the rounds of a watch in the history of the cluster.
///
/// No failure stops the watch. Methods return an error message instead, unless that error was also the previous one.
struct HistoryRecorder {
    /// The last scan before anything new was seen.
    private struct Baseline {
        let time: Date
        let facts: FactStore
    }

    /// The snapshot interval when nothing changes.
    private static let snapshotInterval: TimeInterval = 6 * 3600
    private static let downsamplingInterval: TimeInterval = 3600
    private static let maxUnwrittenEvents = 1000

    private(set) var history: History?
    private let plan: Watch.Plan
    /// The addresses of the members, by node ID.
    private var members: [String: String] = [:]
    private var baseline: Baseline?
    /// What happened before there was a history, or while it could not be written.
    private var unwrittenEvents: [Event] = []
    /// The counters that the history has, by node.
    private var writtenCounters: [String: [String: Int]] = [:]
    private var lastFailure: String?
    private var lastSnapshot = Date.distantPast
    private var lastDownsampling = Date.distantPast
    private var lastCaptureFile = Date.distantPast

    init(_ plan: Watch.Plan) {
        self.plan = plan
    }

    /// Records the members, by which the history of the cluster is recognized.
    mutating func updateMembers(of cluster: ComparedCluster, from sample: LiveSample) {
        var workingAddresses: [String: String] = [:]
        for node in sample.nodes {
            if let id = node.id { workingAddresses[id.text] = node.name.text }
        }
        let earlierAddresses = members
        members = [:]
        for (id, member) in cluster.members {
            // The cluster may list a lost member without an address.
            let listedAddress = ClusterChanges.isAddress(member.node) ? member.node : nil
            // Scans look for a lost member at its last working address, so that address is preferred.
            members[id] = workingAddresses[id] ?? earlierAddresses[id] ?? listedAddress
        }
        if members.isEmpty {
            // A server outside a cluster has no ID that survives a restart, so its address serves as its ID.
            for address in cluster.nodes.keys { members[address] = address }
        }
    }

    /// Opens the history of the members, and passes the problems that the last watch left open to the tracker.
    ///
    /// - Returns: an error message, if there is a new one.
    mutating func openHistoryIfNeeded(resuming tracker: inout ProblemTracker) -> String? {
        guard history == nil, let histories = plan.histories else { return nil }
        do {
            let history = try histories.open(members.keys)
            tracker.resume(try history.openEpisodes())
            self.history = history
            return nil
        } catch {
            return reportOnce("the history can't be opened: \(error)")
        }
    }

    /// Sets the facts that are saved as the preceding state when a critical problem begins.
    mutating func setBaseline(_ facts: FactStore, at time: Date) { baseline = Baseline(time: time, facts: facts) }

    /// Saves a round, together with the events that could not be saved earlier.
    ///
    /// - Parameter changedEpisodes: the episodes to save; emptied once they are written, or if the watch has no history.
    mutating func save(
        _ round: Watch.Round,
        changedEpisodes: inout [Episode],
        watchingSince: Date,
        membersMayHaveChanged: Bool
    ) -> String? {
        guard plan.histories != nil else {
            changedEpisodes = []
            return nil
        }
        unwrittenEvents = (unwrittenEvents + round.events + round.repetitions).suffix(Self.maxUnwrittenEvents)
        guard let history else { return nil }

        var entry = History.Entry(round.time, watchingSince: watchingSince)
        if membersMayHaveChanged || lastFailure != nil { entry.members = members }
        entry.events = unwrittenEvents
        entry.episodes = changedEpisodes
        entry.metrics = round.metrics.map(omittingUnchangedCounters)
        entry.measurements = unwrittenEvents.filter { $0.kind == .measured } + round.measurements
        do {
            entry.snapshots = try snapshots(for: round, in: history.file.deletingLastPathComponent())
            try history.record(entry)
            changedEpisodes = []
            markAsWritten(round, withSnapshot: !entry.snapshots.isEmpty)
            try downsampleIfDue(history, at: round.time)
            lastFailure = nil
            return nil
        } catch {
            return reportOnce("the history can't be written, but the watch continues: \(error)")
        }
    }

    /// Saves the packets that led to a critical problem, and adds an event or an error message to the round.
    mutating func savePackets(for round: inout Watch.Round) {
        guard let packets = plan.packets, let history, round.opensCriticalProblem else { return }
        let overlapsLastFile = round.time.timeIntervalSince(lastCaptureFile) < Double(packets.seconds)
        if overlapsLastFile { return }
        let path = history.prepareCaptureFile(at: round.time).path
        do {
            // No file is written if no packets were captured.
            guard let seconds = try packets.write(to: path) else { return }
            lastCaptureFile = round.time
            let message = plan.style.localized("saved the last \(seconds) s of traffic")
            round.events.append(Event(round.time, kind: .packets, text: "\(message): rcdoctor pcap \(path)"))
        } catch {
            if let failure = reportOnce("the captured packets can't be saved: \(error)") { round.notes.append(failure) }
        }
    }

    /// Removes the counters if the history has the same values already, which saves a query for the node.
    private func omittingUnchangedCounters(_ metrics: NodeMetrics) -> NodeMetrics {
        var metrics = metrics
        if metrics.counters == writtenCounters[metrics.node] { metrics.counters = [:] }
        return metrics
    }

    /// The snapshots to save, if the round has events or a snapshot is due.
    ///
    /// When a critical problem begins, the baseline is saved too, which shows the state before the problem.
    private func snapshots(for round: Watch.Round, in directory: URL) throws -> [History.Snapshot] {
        let isDue = round.time.timeIntervalSince(lastSnapshot) >= Self.snapshotInterval
        guard isDue || !round.events.isEmpty else { return [] }
        guard let report = round.report, let facts = report.facts else { return [] }

        // The fixes are stored as facts, so that the snapshot includes them.
        let sortedFixes = report.fixes.sorted { $0.key < $1.key }
        try facts.add(sortedFixes.flatMap { findingID, fix in try fix.facts(of: findingID) })
        let isCritical = round.opensCriticalProblem
        let current = History.Snapshot(
            round.time,
            isCritical: isCritical,
            data: try facts.compactSnapshot(in: directory)
        )
        guard isCritical, let baseline, baseline.time < round.time else { return [current] }

        let baselineData = try baseline.facts.compactSnapshot(in: directory)
        return [current, History.Snapshot(baseline.time, isCritical: true, data: baselineData)]
    }

    private mutating func markAsWritten(_ round: Watch.Round, withSnapshot: Bool) {
        unwrittenEvents = []
        writtenCounters = [:]
        for metrics in round.metrics { writtenCounters[metrics.node] = metrics.counters }
        if withSnapshot { lastSnapshot = round.time }
    }

    private mutating func downsampleIfDue(_ history: History, at time: Date) throws {
        guard time.timeIntervalSince(lastDownsampling) >= Self.downsamplingInterval else { return }
        try history.downsample(at: time)
        lastDownsampling = time
    }

    /// Returns the message, unless it repeats the previous one.
    private mutating func reportOnce(_ failure: String) -> String? {
        guard failure != lastFailure else { return nil }
        lastFailure = failure
        return failure
    }
}

extension Watch.Round {
    fileprivate var opensCriticalProblem: Bool { events.contains { $0.kind == .opened && $0.severity == .critical } }
}
