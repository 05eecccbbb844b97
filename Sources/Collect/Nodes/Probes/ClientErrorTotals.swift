package import ClusterModel
import Facts
import Samples

/// What has gone wrong for the clients of one node since its start; only a rate shows whether it still does.
package struct ClientErrorTotals: Sendable, Codable {
    /// The fewest new connections or requests that a rule reports.
    private static let minReportedIncrease = 20

    private let runID: String?
    private let errors: Int
    /// Evicted keys, clients that the server has rejected or disconnected, and writes that waited for the disk.
    private let evictions: Int
    /// The number of accepted connections; nil if that number is ordinary.
    private let connections: Int?
    /// The number of slot map requests and PUBLISH calls; nil if that number is small.
    private let costlyRequests: Int?

    /// Nil if the totals are too small to be worth measuring.
    ///
    /// - Parameter hasDisconnectedReplica: whether a known replica accounts for rejected replication handshakes.
    init?(_ info: InfoText, commandStats: [InfoText.Entry], hasDisconnectedReplica: Bool) {
        var failures: [String: Int] = [:]
        for entry in commandStats {
            let pairs = InfoPairs(entry.value)
            let count = (pairs.integer("rejected_calls") ?? 0).plus(pairs.integer("failed_calls") ?? 0)
            if count > 0 { failures[entry.command] = count }
        }
        var explained = failures.filter { Self.isSentByMonitors($0.key) }.map(\.value)
        var accepted = info.integer("total_connections_received") ?? 0
        if hasDisconnectedReplica {
            // Each attempt is a new connection that begins with PING, and sends AUTH at most once.
            let attempts = failures["ping", default: 0]
            explained += ["ping", "replconf", "psync", "sync"].compactMap { failures[$0] }
            explained.append(min(attempts, failures["auth", default: 0]))
            accepted = accepted.minus(attempts)
        }
        let errorCounts = info.entries(withPrefix: "errorstat_").compactMap { InfoPairs($0.value).integer("count") }
        let evictionFields = [
            "evicted_keys", "evicted_clients", "client_output_buffer_limit_disconnections",
            "client_query_buffer_limit_disconnections", "rejected_connections", "aof_delayed_fsync",
        ]
        let totals = EventCounters.totals(in: info, commandStats: commandStats)
        let costly = Self.sum(of: [EventCounters.slotMapField, EventCounters.publishField].compactMap { totals[$0] })
        // Sentinels publish a message every two seconds.
        let hasManyCostlyRequests = costly >= 1_000 && info["cluster_enabled"] == "1"
        let commands = info.integer("total_commands_processed") ?? 0
        let hasManyConnections = accepted >= 100_000 || accepted >= 100 && accepted.times(10) > commands

        runID = info["run_id"]
        // The command statistics are read later, so they include attempts that the error counts lack.
        let failedCommands = hasDisconnectedReplica ? Self.sum(of: Array(failures.values)) : 0
        errors = max(Self.sum(of: errorCounts), failedCommands).minus(Self.sum(of: explained))
        evictions = Self.sum(of: evictionFields.compactMap { info.integer($0) })
        connections = hasManyConnections ? accepted : nil
        costlyRequests = hasManyCostlyRequests ? costly : nil
        guard errors >= 10 || evictions > 0 || hasManyConnections || hasManyCostlyRequests else { return nil }
    }

    /// Whether nothing has gone wrong since an earlier reading of the same process.
    func isUnchanged(since earlier: ClientErrorTotals) -> Bool {
        let newConnections = connections?.minus(earlier.connections ?? 0) ?? 0
        let newRequests = costlyRequests?.minus(earlier.costlyRequests ?? 0) ?? 0
        return runID == earlier.runID && errors == earlier.errors && evictions == earlier.evictions
            && [newConnections, newRequests].allSatisfy((0..<Self.minReportedIncrease).contains)
    }

    /// Scans and exporters cause errors, too: CLUSTER INFO on a plain server, or ACL LOG without permission.
    private static func isSentByMonitors(_ command: String) -> Bool {
        let clientHandshake = ["|setinfo", "|slots", "|shards"]
        return (command.contains("|") || command == "cluster") && !clientHandshake.contains(where: command.hasSuffix)
    }

    private static func sum(of counts: [Int]) -> Int { counts.reduce(0) { $0.plus($1) } }
}

extension LiveSample {
    /// The totals of the nodes whose clients have had errors.
    package var clientErrors: [NodeName: ClientErrorTotals] {
        let brokenLinks = nodes.compactMap(\.info).filter { $0["master_link_status"] == "down" }
            .compactMap { ReplicationInfo($0) }
        return nodes.reduce(into: [:]) { totals, node in
            guard let info = node.info else { return }
            totals[node.name] = ClientErrorTotals(
                info,
                commandStats: node.details?.commandStats ?? [],
                hasDisconnectedReplica: brokenLinks.contains { node.listens(at: $0) }
            )
        }
    }

    /// Whether a node whose clients may still get errors is receiving requests now.
    ///
    /// - Parameters:
    ///   - errors: the `clientErrors` of this sample.
    ///   - earlier: those of a sample that is older than the window of ``RateMeasurement/errors``; empty if unknown.
    package func needsRates(
        for errors: [NodeName: ClientErrorTotals],
        since earlier: [NodeName: ClientErrorTotals]
    ) -> Bool {
        nodes.contains { node in
            // A rejected replica is listed nowhere, and is connected only for a moment each second.
            if !newPasswords.isEmpty, node.hasRejectedReplica { return true }
            guard let totals = errors[node.name], node.isReceivingRequests else { return false }
            return earlier[node.name].map(totals.isUnchanged(since:)) != true
        }
    }
}

extension NodeSample {
    fileprivate var isReceivingRequests: Bool {
        var inputRate = info?["instantaneous_input_kbps"].flatMap(Double.init) ?? 0
        // The input of a rejected replica includes the replies to its handshakes (Redis 7.0.15).
        if brokenLink != nil { inputRate -= info?["instantaneous_input_repl_kbps"].flatMap(Double.init) ?? 0 }
        // The acknowledgements of two replicas stay below this.
        let hasInput = inputRate > 0.1
        let hasClient = details?.clients.contains {
            let idleSeconds = $0.idleSeconds ?? 0
            return $0.kind == "normal" && $0.own != true && idleSeconds < 3
        }
        return hasInput || hasClient == true
    }
}
