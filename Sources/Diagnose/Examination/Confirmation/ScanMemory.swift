import ClusterModel
import Diagnosis
import Foundation
import Nodes
import Platform
import Samples
import Synchronization

/// What the scans of the last half minute have established, so that the next scan need not wait for it again.
///
/// It only saves waits: each scan still reads all its facts from the servers. A file that is missing, damaged,
/// newer or can't be written is therefore ignored.
package final class ScanMemory: Sendable {
    private static let format = StoredFormat(version: 1)
    /// Long enough to read a report and type the command that it recommends.
    private static let lifetime: Duration = .seconds(30)

    struct ErrorReading: Codable {
        let time: ContinuousClock.Instant
        let totals: [NodeName: ClientErrorTotals]
    }

    /// All processes of a host share the clock, which counts from the boot.
    struct Record: Codable {
        var time: ContinuousClock.Instant
        var revisions: [NodeName: NodeRevision]
        var knowledge = Confirmation.Knowledge()
        /// Oldest first.
        var errorReadings: [ErrorReading] = []
    }

    private struct State {
        var record: Record?
        var hasUnseenChange = false
    }

    private let state = Mutex(State())
    private let path: String?

    /// A memory for the scans of one caller, which writes no file.
    package init() {
        path = nil
    }

    private init(path: String?) {
        self.path = path
    }

    /// A memory that consecutive commands share through the state directory.
    package static func persistent() -> ScanMemory {
        ScanMemory(path: StateDirectory.url()?.appending(path: "last-scan.json").path)
    }

    /// Records that the servers or their hosts were changed, so known findings may be about to disappear.
    package func recordChange() {
        state.withLock { $0.hasUnseenChange = true }
    }

    /// Compares the nodes with the last scan; a record that has expired, or is about other nodes, is discarded.
    func observe(_ sample: LiveSample, at time: ContinuousClock.Instant) {
        let revisions = Dictionary(sample.nodes.map { ($0.name, NodeRevision(of: $0)) }) { first, _ in first }
        state.withLock { state in
            var record = Record(time: time, revisions: revisions)
            if let last = state.record ?? load() {
                let isRecent = (time - Self.lifetime...time).contains(last.time)
                let sharesNode = last.revisions.keys.contains { node in revisions[node] != nil }
                if isRecent, sharesNode { record = last }
            }
            if state.hasUnseenChange || record.revisions != revisions { record.knowledge.lastChange = time }
            record.time = time
            record.revisions = revisions
            state = State(record: record)
        }
    }

    /// Records the error totals of the observed sample, and returns the latest ones that are old enough for a rate.
    func exchange(_ totals: [NodeName: ClientErrorTotals]) -> [NodeName: ClientErrorTotals] {
        state.withLock { state in
            guard let record = state.record else { return [:] }
            let readings = record.errorReadings
            let baseline = readings.lastIndex { $0.time <= record.time - RateMeasurement.errors.window }
            let reading = ErrorReading(time: record.time, totals: totals)
            state.record?.errorReadings = readings.dropFirst(baseline ?? 0) + [reading]
            return baseline.map { readings[$0].totals } ?? [:]
        }
    }

    /// What is known about the nodes that were observed last.
    var knowledge: Confirmation.Knowledge {
        state.withLock { $0.record?.knowledge } ?? Confirmation.Knowledge()
    }

    /// Records the findings that a scan reports, in place of the earlier ones.
    func remember(_ diagnosis: Diagnosis) {
        let record = state.withLock { state in
            state.record?.knowledge.setConfirmedFindings(to: diagnosis.findings)
            return state.record
        }
        guard let path, let record,
            (try? StateDirectory.create(URL(fileURLWithPath: path).deletingLastPathComponent())) != nil
        else { return }
        try? SafeFile.writeCache(Self.format.encode(record), to: path)
    }

    private func load() -> Record? {
        path.flatMap { try? Self.format.read(Record.self, from: $0) }
    }
}
