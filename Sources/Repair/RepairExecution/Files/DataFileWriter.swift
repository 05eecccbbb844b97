import ClusterModel
import Deployment
import Gate
import Platform
import RESP

/// Makes a server write its dataset to disk, and waits until INFO shows that it has.
struct DataFileWriter {
    private static let pollInterval: Duration = .milliseconds(50)
    /// A server postpones a write to its AOF by up to two seconds while the disk is busy.
    private static let appendTimeout: Duration = .seconds(10)

    let node: NodeName
    let connections: RepairConnections

    /// Writes a file anew; a child that is running already has forked too early, so it has to end first.
    func write(_ file: DataFile) async throws(RepairError) {
        while true {
            _ = try await persistenceWhenIdle()
            guard let error = try await connections.send(RESPCommand(file.command), to: node, lane: .backup).error
            else { break }
            // A save point or a replica may have come first.
            let hasMetOtherChild = ["in progress", "child process"].contains(where: error.description.contains)
            guard hasMetOtherChild else { throw .node(.rejected(node, command: file.command, reply: error)) }
            guard await connections.clock.wait(for: Self.pollInterval) else { throw .interrupted }
        }
        let status = try await persistenceWhenIdle()[
            file == .rdb ? "rdb_last_bgsave_status" : "aof_last_bgrewrite_status"
        ]
        guard status == "ok" else { throw .backup(.writeFailed(node, file: file)) }
    }

    /// Writes the RDB file, unless the server has saved all changes by itself.
    func saveChanges() async throws(RepairError) {
        let info = try await persistenceWhenIdle()
        // An atomic migration loads its keys without counting them as changes.
        let mayHaveUncountedKeys = connections.versions[node]?.hasSoundAtomicMigration == true
        if info["rdb_changes_since_last_save"] != "0" || mayHaveUncountedKeys { try await write(.rdb) }
    }

    /// Waits until the AOF has the writes so far; returns at once if the server has no AOF.
    func awaitAppends() async throws(RepairError) {
        var info = try await persistence()
        guard info["aof_enabled"] == "1" else { return }
        // Until its first rewrite has ended, an AOF can't be loaded.
        if ConfigEdits().isWritingFirstAOF(Server(name: node, info: info)) { info = try await persistenceWhenIdle() }
        let goal = (info.integer("aof_current_size") ?? 0).plus(info.integer("aof_buffer_length") ?? 0)
        let deadline = connections.clock.now + Self.appendTimeout
        while info.isPositive("aof_buffer_length"), info.integer("aof_current_size") ?? 0 < goal {
            guard connections.clock.now < deadline else { throw .backup(.writeFailed(node, file: .aof)) }
            guard await connections.clock.wait(for: .milliseconds(5)) else { throw .interrupted }
            info = try await persistence()
        }
        guard info["aof_last_write_status"] == "ok", !info.hasFailedFirstAOF else {
            throw .backup(.writeFailed(node, file: .aof))
        }
    }

    private func persistence() async throws(RepairError) -> InfoText {
        try await connections.info("persistence", of: node, lane: .backup)
    }

    /// The time of a child depends on the size of the dataset, so this wait has no limit.
    private func persistenceWhenIdle() async throws(RepairError) -> InfoText {
        while true {
            let info = try await persistence()
            // A server retries a failed first rewrite forever.
            let isRewriting = info.isRewritingAOF && !info.hasFailedFirstAOF
            guard info["rdb_bgsave_in_progress"] == "1" || isRewriting else { return info }
            guard await connections.clock.wait(for: Self.pollInterval) else { throw .interrupted }
        }
    }
}

extension InfoText {
    fileprivate var hasFailedFirstAOF: Bool {
        self["aof_rewrite_scheduled"] == "1" && self["aof_last_bgrewrite_status"] == "err"
    }
}
