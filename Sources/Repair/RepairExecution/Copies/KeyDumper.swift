import ClusterModel
import Keyspace
import Nodes
import Platform
import RESP

/// Reads all keys and functions of a running node.
///
/// A replica without a link refuses SYNC, and BGSAVE writes the very file that a full sync replaces; so the keys are
/// read with SCAN and DUMP.
struct KeyDumper {
    private static let scanCount = 100

    let connections: RepairConnections
    let node: NodeName
    /// Renewed while the keys are read.
    var pause: WritePause?
    /// The only settings that may be changed; nil for a backup, which must go on even if an outage begins meanwhile.
    var permittedSettings: [String]?

    private var outlastsOutage: Bool { permittedSettings == nil }

    /// - Throws: `RepairError`, and what the closures throw.
    func read(libraries receiveLibraries: ([[UInt8]]) throws -> Void, keys receive: ([DumpedKey]) throws -> Void)
        async throws
    {
        let clusterInfo = try await connections.send(RESPCommand("CLUSTER", "INFO"), to: node, lane: .backup)
        let isInCluster = clusterInfo.error == nil
        let (before, after) = try await readAccessCommands(isInCluster: isInCluster)
        // A node serves the keys of a slot that it imports only after ASKING.
        let asking = isInCluster ? [RESPCommand("ASKING")] : []
        let list = RESPCommand("FUNCTION", "LIST", "WITHCODE")
        let libraries = try await connections.sendAll(before + [list] + after, to: node, lane: .backup)[before.count]
        // Servers before 7.0 have no functions.
        if let error = libraries.error, error.kind != .unknownCommand {
            throw RepairError.backup(.unreadableFunctions(node, errorCode: error.code))
        }
        try receiveLibraries((libraries.array ?? []).compactMap { $0["library_code"]?.bytes })
        let serverClock = try await connections.serverClock(of: node)
        for database in try await connections.databases(of: node, lane: .backup) {
            // Settings are changed and restored in one write, so that they are restored even if rcdoctor is killed.
            func ask(_ commands: [RESPCommand]) async throws(RepairError) -> [RESPValue] {
                try await pause?.renew()
                let all = try await connections.sendAll(
                    before + commands.flatMap { asking + [$0] } + after,
                    to: node,
                    lane: .backup,
                    database: database,
                    within: .seconds(120)
                )
                let replies = commands.indices.map { all[before.count + $0 * (asking.count + 1) + asking.count] }
                // ASK means that the key has expired or was migrated since the SCAN.
                guard let error = replies.compactMap(\.error).first(where: { $0.kind != .ask }) else { return replies }
                if case .moved = error.kind { throw .backup(.keysInForeignSlot(node)) }
                throw .backup(.unreadableKeys(node, errorCode: error.code))
            }
            if isInCluster, !HiddenKeys.areExpected(clusterInfo: clusterInfo) {
                // A replica of Redis 8.8 leaves the slots that its master imports out of SCAN and DBSIZE, but not INFO.
                let size = RESPCommand("DBSIZE")
                let replies = try await ask([size, RESPCommand("INFO", "keyspace"), size])
                let held = InfoText(replies[1].string ?? "").databases[database] ?? 0
                if let visible = replies.compactMap(\.integer).max(), visible < held {
                    throw RepairError.backup(.keysInForeignSlot(node))
                }
            }
            var cursor = "0"
            repeat {
                if Task.isCancelled { throw RepairError.interrupted }
                let page = try await ask([RESPCommand("SCAN", .text(cursor), "COUNT", .number(Self.scanCount))])[0]
                    .array
                guard let page, page.count == 2, let next = page[0].string,
                    let keys = page[1].array?.compactMap(\.bytes)
                else { throw RepairError.backup(.keysNotListed(node)) }
                cursor = next
                // Big keys are dumped one at a time, because the size of a batch's replies is limited.
                let sizes = try await ask(keys.map { RESPCommand("MEMORY", "USAGE", .bytes($0)) })
                for part in KeyBatch.split(keys, sizes: sizes.map { $0.integer.map(Int.init) }) {
                    let queries = part.keys.flatMap {
                        [RESPCommand("PTTL", .bytes($0)), RESPCommand("DUMP", .bytes($0))]
                    }
                    let queryTime = serverClock.now
                    try receive(Self.keys(part.keys, in: database, replies: try await ask(queries), at: queryTime))
                }
            } while cursor != "0"
        }
    }

    private static func keys(_ names: [[UInt8]], in database: Int, replies: [RESPValue], at now: Int)
        -> [DumpedKey]
    {
        names.enumerated().compactMap { index, name in
            guard let left = replies[2 * index].integer, left != -2, let value = replies[2 * index + 1].bytes else {
                return nil
            }
            return DumpedKey(
                database: database,
                name: name,
                expiry: left < 0 ? 0 : now.plus(Int(left)),
                payload: value
            )
        }
    }

    /// The settings that make the node refuse reads now; they are switched on for each batch.
    func blockingSettings() async throws(RepairError) -> [String] {
        let clusterInfo = try await connections.send(RESPCommand("CLUSTER", "INFO"), to: node, lane: .backup)
        var names: [String] = []
        let link = try await connections.info("replication", of: node, lane: .backup)["master_link_status"]
        if outlastsOutage || link == "down" { names.append("replica-serve-stale-data") }
        if clusterInfo.error == nil, outlastsOutage || InfoText(clusterInfo.string ?? "")["cluster_state"] != "ok" {
            names.append("cluster-allow-reads-when-down")
        }
        var blocking: [String] = []
        for name in names {
            let reply = try await connections.send(RESPCommand("CONFIG", "GET", .text(name)), to: node, lane: .backup)
            if reply[name]?.string == "no" { blocking.append(name) }
        }
        return blocking
    }

    /// Commands that make a node serve reads while its link or its cluster is down, and commands that revert them.
    private func readAccessCommands(isInCluster: Bool) async throws(RepairError) -> (
        before: [RESPCommand], after: [RESPCommand]
    ) {
        var before: [RESPCommand] = []
        var after: [RESPCommand] = []
        if isInCluster {
            before.append(RESPCommand("READONLY"))
            var hidden = 0
            do {
                hidden = try await connections.hiddenKeyCount(at: node, lane: .backup)
            } catch {
                Warnings.report("keys of \(node) in slots that it does not own may be overlooked", error: error)
            }
            if hidden > 0 {
                throw .backup(.hiddenKeys(node, count: hidden))
            }
        }
        for name in try await blockingSettings() where permittedSettings?.contains(name) != false {
            before.append(RESPCommand("CONFIG", "SET", .text(name), "yes"))
            after.append(RESPCommand("CONFIG", "SET", .text(name), "no"))
        }
        return (before, after)
    }
}
