import ClusterModel
import Diagnosis
import Examination
import Facts
import Platform
import Samples

/// Examines the cluster between the steps of a repair.
struct Rescanner: Sendable {
    private static let maxAttempts = 3
    private static let pollInterval: Duration = .milliseconds(300)

    let clock: any MonotonicClock
    let reexamine: RepairRun.Reexamine

    /// Scans, and scans again if a busy node did not count its keys in time, because its stray keys would be missed.
    ///
    /// - Returns: nil if interrupted.
    func scan(_ settling: Settling) async throws -> Examination? {
        var latest: Examination?
        for _ in 0..<Self.maxAttempts where !Task.isCancelled {
            let examination = try await reexamine(settling)
            latest = examination
            let hasTimedOutCount = examination.sample.uncounted.contains { $0.status == .timedOut }
            if !hasTimedOutCount { break }
        }
        return Task.isCancelled ? nil : latest
    }

    /// Scans until the findings with these IDs are resolved, the time is up, or one of the nodes has exited.
    ///
    /// - Returns: the last scan; nil if interrupted.
    func scan(untilResolved findings: Set<String>, within timeout: Duration, needing nodes: [NodeName]) async throws
        -> Examination?
    {
        let deadline = clock.now + timeout
        while let examination = try await scan(.skipped) {
            let findingRemains = examination.diagnosis.findings.contains { findings.contains($0.id) }
            if !findingRemains || examination.exitedNode(among: nodes) != nil { return examination }
            // Before a finding counts as unresolved, the last change gets its full time to take effect.
            if clock.now > deadline { return try await scan(.awaited) }
            await clock.wait(for: Self.pollInterval)
        }
        return nil
    }
}

extension Examination {
    /// The first of these nodes that refuses connections.
    func exitedNode(among nodes: [NodeName]) -> NodeName? {
        sample.nodes.first { $0.state == .refused && nodes.contains($0.name) }?.name
    }
}
