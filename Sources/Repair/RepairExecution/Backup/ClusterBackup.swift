import ClusterModel
package import Examination
import Foundation
import Keyspace
import Localization
package import Nodes
import Platform
import RESP
package import RepairPlanning
import Rules
import Samples
import ServerConnection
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

    private let connections: RepairConnections
    private let cluster: ClusterIdentity
    private let directory: BackupDirectory
    private let progress: @Sendable (String) -> Void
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
            started: started.formatted(.iso8601),
            finished: Date.now.formatted(.iso8601),
            cluster: cluster,
            shards: jobs.compactMap { shards[$0.file] },
            unsettledSlots: unsettled.isEmpty ? nil : unsettled,
            gaps: gaps.map(\.description)
        )
    }

    /// Tries the first source of each shard, then the second source of those that have failed, and so on.
    private func fetchAll(_ jobs: [Job]) async -> (shards: [String: BackupManifest.Shard], gaps: [BackupObstacle]) {
        var shards: [String: BackupManifest.Shard] = [:]
        var left = jobs
        while !Task.isCancelled, left.contains(where: { !$0.shard.sources.isEmpty }) {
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
        return (shards, left.flatMap { [.missingShard(master: $0.shard.master)] + $0.shard.obstacles })
    }

    private func fetchFromNextSource(_ job: inout Job, total: Int) async -> BackupManifest.Shard? {
        guard !Task.isCancelled, !job.shard.sources.isEmpty else { return nil }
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
            job.shard.obstacles.append(.behindMaster(node))
        } catch let error as RDBError {
            let reason = "its RDB file can't be read at byte \(error.offset)."
            job.shard.obstacles.append(.failedTransfer(node, reason: reason))
        } catch {
            let reason = SystemReason.describing(error)
            job.shard.obstacles.append(.failedTransfer(node, reason: reason.hasSuffix(".") ? reason : reason + "."))
        }
        unlink(directory.unfinishedPath(of: job.file))
        return nil
    }

    /// Nil if the node is a replica that lacks writes from before the backup.
    private func fetch(_ job: Job, from node: NodeName, total: Int) async throws -> BackupManifest.Shard? {
        let master = job.shard.master
        let deadline = connections.clock.now + Self.catchUpTimeout
        if node != master, try await !connections.conditions.catchesUp(node, with: master, until: deadline) {
            return nil
        }
        var download = try SnapshotDownload(to: directory.unfinishedPath(of: job.file))
        try await connections.withOwnConnection(to: node) { connection in
            try await download.run(from: node, version: connections.versions[node], over: connection) { bytes in
                transferred.withLock { $0.bytes[job.file] = bytes }
                report(total: total)
            }
        }
        guard let position = download.position else { throw BackupError.syncRefused(node, reply: "no offset") }
        if node == master {
            // The first sync changes the replication ID of a master, so only its process identifies the dataset.
            guard await MasterState(master, connections)?.process == job.start.process else {
                throw BackupError.masterReplaced(master)
            }
        } else if position.id != job.start.replicationID || position.offset < job.start.offset {
            return nil
        }
        let (header, keys) = try download.verify()
        return BackupManifest.Shard(
            file: job.file,
            master: master,
            source: node,
            slots: job.shard.slots,
            replicationID: position.id,
            masterOffset: job.start.offset,
            offset: position.offset,
            time: position.time.formatted(.iso8601),
            keys: keys,
            bytes: download.bytes,
            rdbVersion: header.version,
            server: header.serverVersion
        )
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

/// What a master reports before and after a backup.
private struct MasterState: Sendable {
    /// Any migration changes one of these values, even if the slot returns to its master.
    struct Slots: Equatable {
        let owned: SlotSet
        let open: SlotSet
        let configEpoch: Int64?
        let migrateCalls: Int?
    }

    let process: String?
    let replicationID: String?
    let offset: Int
    /// Nil outside a cluster.
    let slots: Slots?

    /// Nil if the node does not respond, or is not a master.
    init?(_ node: NodeName, _ connections: RepairConnections) async {
        let queries = [RESPCommand("INFO"), RESPCommand("INFO", "commandstats"), RESPCommand("CLUSTER", "NODES")]
        guard let replies = try? await connections.sendAll(queries, to: node),
            case let info = InfoText(replies[0].string ?? ""), info.role == .master
        else { return nil }
        process = info["run_id"]
        replicationID = info["master_replid"]
        offset = info.integer("master_repl_offset") ?? 0
        let migrations = InfoText(replies[1].string ?? "")["cmdstat_migrate"]
        slots = replies[2].string.flatMap { ClusterNodes.parse($0).myself }.map {
            Slots(
                owned: $0.slots,
                open: SlotSet(slots: $0.openSlots.map(\.slot)),
                configEpoch: $0.configEpoch,
                migrateCalls: migrations.flatMap { InfoPairs($0).integer("calls") }
            )
        }
    }
}
