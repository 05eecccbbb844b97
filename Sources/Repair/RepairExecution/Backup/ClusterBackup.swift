import ClusterModel
package import Examination
import Foundation
import Gate
import Keyspace
import Localization
package import Nodes
import Platform
package import RepairPlanning
import Rules
package import SavedData
import Synchronization

/// Carries out a `BackupPlan`: fetches an RDB file for each shard, and checks that the files fit together.
package final class ClusterBackup: Sendable {
    private struct Job: Sendable {
        let file: String
        var shard: BackupPlan.Shard
        let start: MasterState
    }

    /// Each attempt holds a socket, a file and a thread.
    private static let maxHosts = 16
    private static let catchUpTimeout: Duration = .seconds(30)
    private static let attemptsPerSource = 3

    private let connections: RepairConnections
    private let cluster: ClusterIdentity
    private let directory: BackupDirectory
    private let progress: @Sendable (String) -> Void
    /// Why the directory can't be written to; no further server forks then.
    private let localFailure = Mutex<BackupObstacle?>(nil)
    private let transferred = Mutex((bytes: [String: Int](), finishedFiles: 0))

    package init(
        of examination: Examination,
        access: ClusterAccess,
        to directory: BackupDirectory,
        progress: @escaping @Sendable (String) -> Void
    ) {
        connections = RepairConnections(access: access, examination: examination)
        cluster = ClusterIdentity(examination)
        self.directory = directory
        self.progress = progress
    }

    /// Writes the unfinished files, and returns their manifest; a shard that fails is one of its gaps.
    package func run(_ plan: BackupPlan, tool: String) async -> BackupManifest {
        let started = Date.now
        let states = await plan.shards.concurrentMap { [connections] in await MasterState($0.master, connections) }
        var gaps = plan.gaps
        var jobs: [Job] = []
        for (number, (shard, state)) in zip(1..., zip(plan.shards, states)) {
            guard let state else {
                gaps.append(.unqueriedMaster(shard.master))
                continue
            }
            jobs.append(Job(file: "shard-\(number).rdb", shard: shard, start: state))
        }

        let (shards, failures) = await fetchAll(jobs)
        gaps += failures
        var unsettled = SlotSet()
        let ends = await jobs.concurrentMap { [connections] in await MasterState($0.shard.master, connections)?.slots }
        for (job, end) in zip(jobs, ends) {
            guard let start = job.start.slots else { continue }
            if end != start || start.owned != job.shard.slots {
                gaps.append(.changedSlots(job.shard.master))
                unsettled.formUnion(job.shard.slots)
            } else if !start.open.isEmpty {
                gaps.append(.migratingSlots(job.shard.master))
            }
            unsettled.formUnion(start.open)
        }
        await connections.close()
        return BackupManifest(
            tool: tool,
            started: started,
            cluster: cluster,
            shards: jobs.compactMap { shards[$0.file] },
            unsettledSlots: unsettled,
            gaps: gaps.map(\.description)
        )
    }

    /// Tries the first source of each shard, then the second source of those that have failed, and so on.
    private func fetchAll(_ jobs: [Job]) async -> (shards: [String: BackupManifest.Shard], gaps: [BackupObstacle]) {
        var shards: [String: BackupManifest.Shard] = [:]
        var left = jobs
        while !isGivenUp, left.contains(where: { !$0.shard.sources.isEmpty }) {
            let hosts = left.grouped(by: \.shard.sources.first?.host)
            let results = await hosts.limitedMap(Self.maxHosts) { queue in
                var results: [(job: Job, shard: BackupManifest.Shard?)] = []
                for var job in queue {
                    let shard = await self.fetchFromNextSource(&job, total: jobs.count)
                    results.append((job, shard))
                }
                return results
            }.joined()
            for (job, shard) in results { shards[job.file] = shard }
            left = results.filter { $0.shard == nil }.map(\.job)
        }
        let gaps = left.flatMap { [.missingShard(master: $0.shard.master)] + $0.shard.obstacles }
        return (shards, gaps + [localFailure.withLock { $0 }].compactMap(\.self))
    }

    private var isGivenUp: Bool { Task.isCancelled || localFailure.withLock { $0 != nil } }

    private func fetchFromNextSource(_ job: inout Job, total: Int) async -> BackupManifest.Shard? {
        guard !isGivenUp, !job.shard.sources.isEmpty else { return nil }
        let node = job.shard.sources.removeFirst().node
        report(total: total)
        do {
            // Writing and reading the file block the thread.
            let shard = try await withTaskExecutorPreference(DedicatedExecutor()) { [job] in
                try await fetch(job, from: node, total: total)
            }
            if let shard {
                transferred.withLock { $0.finishedFiles += 1 }
                return shard
            }
            job.shard.obstacles.append(node == job.shard.master ? .olderSnapshot(node) : .behindMaster(node))
        } catch let error as SnapshotDownload.LocalFailure {
            localFailure.withLock { $0 = .localFailure(directory: directory.path, reason: error.description) }
        } catch let error as RDBError {
            job.shard.obstacles.append(.failedTransfer(node, reason: "its RDB file is damaged: \(error)."))
        } catch {
            let reason = SystemReason.describing(error)
            job.shard.obstacles.append(.failedTransfer(node, reason: reason.hasSuffix(".") ? reason : reason + "."))
        }
        unlink(directory.unfinishedPath(of: job.file))
        return nil
    }

    /// Nil if the node only sends files that lack writes from before the backup.
    private func fetch(_ job: Job, from node: NodeName, total: Int) async throws -> BackupManifest.Shard? {
        let master = job.shard.master
        let deadline = connections.clock.now + Self.catchUpTimeout
        if node != master, try await !connections.conditions.catchesUp(node, with: master, until: deadline) {
            return nil
        }
        let path = directory.unfinishedPath(of: job.file)
        for _ in 0..<Self.attemptsPerSource {
            unlink(path)
            var download = try SnapshotDownload(to: path)
            try await connections.withOwnConnection(to: node) { connection in
                try await download.run(from: node, version: connections.versions[node], over: connection) {
                    bytes,
                    position in
                    transferred.withLock { $0.bytes[job.file] = bytes }
                    report(total: total)
                    let isOlder = position.map { $0.id == job.start.replicationID && $0.offset < job.start.offset }
                    return isOlder != true
                }
            }
            guard let announced = download.position else { throw BackupError.syncRefused(node, reply: "no offset") }
            guard download.isComplete else {
                // A server that syncs through its disk sends the file that it is writing for an earlier client.
                try await waitForRunningSave(of: node)
                continue
            }
            let check = try download.check()
            if let damage = check.damage { throw damage }
            // Another server with the same directory may have replaced the file, so its own header decides.
            let position = check.header?.position ?? (announced.id, announced.offset)
            let later = await MasterState(master, connections)
            guard job.start.isCovered(by: position, later: later) else {
                if node == master, later?.process != job.start.process { throw BackupError.masterReplaced(master) }
                return nil
            }
            return BackupManifest.Shard(
                file: job.file,
                check: check,
                nodes: (master, node),
                slots: job.shard.slots,
                masterOffset: job.start.offset,
                position: position,
                time: announced.time
            )
        }
        return nil
    }

    private func waitForRunningSave(of node: NodeName) async throws {
        let forks = try await connections.info("stats", of: node)["total_forks"]
        while case let info = try await connections.info("default", of: node),
            info.isPositive("rdb_bgsave_in_progress"),
            info["total_forks"] == forks
        {
            try Task.checkCancellation()
            await connections.clock.wait(for: .milliseconds(200))
        }
    }

    private func report(total: Int) {
        let (bytes, finished) = transferred.withLock { ($0.bytes.values.reduce(0, +), $0.finishedFiles) }
        let language = Language.current
        progress(
            bytes == 0
                ? language.localized("waiting for the servers to fork")
                : language.localized(
                    "\(finished) of \(total, "shard") saved, \(Formatter.bytes(Int64(bytes))) received"
                )
        )
    }
}
