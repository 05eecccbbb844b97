import ClusterModel
import Diagnosis
import Facts
import GRDB
import RuleFormat

/// Changes recorded facts to those that a scan collects if some replies of one node are late or lost.
struct MissingReplies {
    /// Replies that are lost together.
    enum Batch: Hashable {
        /// The first batch up to INFO, without which the node is unresponsive.
        case identity
        /// The rest of the first batch: CONFIG GET and TIME.
        case settings
        /// SENTINEL MASTERS and MYID.
        case sentinelMasters
        /// SENTINEL SLAVES, SENTINELS and CKQUORUM.
        case sentinelMembers
        /// The second batch up to the ACL commands.
        case users
        /// The rest of the second batch, from CLIENT LIST on.
        case details
        case keyCounts
        case rates
        case keySamples
        /// A probe, which has its own connection.
        case probe(ProbeKind)

        /// The batches that share one connection, in order; a timeout closes it, so the later ones are lost, too.
        static let pipeline: [Batch] = [
            .identity, .settings, .sentinelMasters, .sentinelMembers, .users, .details, .keyCounts, .rates, .keySamples,
        ]
    }

    let node: String
    /// The first batch without replies.
    let batch: Batch

    /// Returns one loss for each batch and each kind of probe that has yielded facts about a node.
    static func all(of node: String, in db: Database) throws -> [MissingReplies] {
        let batches = try Batch.pipeline.filter { batch in
            try batch.rows.contains { rows in
                try Row.fetchOne(db, sql: "SELECT 1 FROM \(rows)", arguments: ["node": node]) != nil
            }
        }
        let kinds = try String.fetchAll(db, sql: "SELECT DISTINCT kind FROM probe WHERE node = ?", arguments: [node])
        let probes = kinds.compactMap(ProbeKind.init(rawValue:)).map(Batch.probe)
        return (batches + probes).map { MissingReplies(node: node, batch: $0) }
    }

    func apply(to db: Database) throws {
        let later = Batch.pipeline.drop { $0 != batch }.dropFirst()
        for lost in [batch] + later {
            let timeouts = lost.collectors.map {
                """
                UPDATE collection SET status = 'timed_out'
                WHERE node = :node AND collector = '\($0.rawValue)' AND status IN ('ok', 'denied', 'renamed')
                """
            }
            for sql in lost.rows.map({ "DELETE FROM \($0)" }) + lost.updates + timeouts {
                try db.execute(sql: sql, arguments: ["node": node])
            }
        }
    }

    /// Whether a finding only makes the true statement that the node did not reply at all.
    ///
    /// A node that is silent in two scans while its cluster bus responds is reported as paused: CLIENT PAUSE ALL has no
    /// other sign.
    func isReported(by finding: Finding) -> Bool {
        let rules = ["topology/node-unresponsive", "clients/clients-paused"]
        return batch == .identity && rules.contains(finding.rule.id) && finding.nodes.contains(NodeName(node))
    }
}

extension MissingReplies.Batch {
    /// The collectors that are recorded as timed out.
    fileprivate var collectors: [CollectorName] {
        switch self {
        case .identity: [.connect]
        case .settings: [.config]
        case .sentinelMasters, .sentinelMembers: [.sentinel]
        case .users: [.aclUsers, .aclLog]
        case .details: CollectorName.queries.filter { ![.aclUsers, .aclLog, .sentinel].contains($0) }
        case .keyCounts: [.slotKeys]
        case .rates, .keySamples, .probe: []
        }
    }

    /// The rows that come from these replies, each as `TABLE WHERE CONDITION`.
    fileprivate var rows: [String] {
        func own(_ tables: String..., if condition: String = "1") -> [String] {
            tables.map { "\($0) WHERE node = :node AND \(condition)" }
        }
        switch self {
        case .identity:
            let queries = CollectorName.live.filter { $0 != .connect }.map { "'\($0.rawValue)'" }
            return own("info", "cluster_info", "open_half", "sentinel", "probe", "runs_from")
                + own("ping_series", "load_share", "growth", "queue", "user_permission")
                + own("collection", if: "collector IN (\(queries.joined(separator: ", ")))") + [
                    "node_view WHERE IIF(own, subject = :node, observers = 1 AND \(Self.isViewOfNode))"
                ]
        case .settings:
            return own("clock") + own("config", "secret", if: "coalesce(origin, 'live') = 'live'")
                + ["bus_silence WHERE observer = :node"]
        case .sentinelMasters: return own("sentinel_master")
        case .sentinelMembers: return own("sentinel_replica", "sentinel_peer")
        case .users:
            return own("acl_log") + own("acl_user", "acl_password", "sentinel_credential", if: "origin = 'live'")
        case .details:
            return own("client", "slow_entry", "latency_event", "module", "function_library", "missing_command")
                + own("slot_stat", "slot_migration") + own("info", if: "section = 'commandstats'") + [
                    "bus_link WHERE observer = :node",
                    "advertised_endpoint WHERE observer = :node AND observers = 1",
                    "client_route WHERE observer = :node AND source <> 'seed'",
                ]
        case .keyCounts: return own("slot_keys", "key_census")
        case .rates: return own("rate")
        case .keySamples: return own("largest_key", "key_group", "consumer_group")
        case .probe(.busPort), .probe(.announcedAddress), .probe(.replicationLogin): return []
        case .probe(let kind): return own("probe", if: "kind = '\(kind.rawValue)'")
        }
    }

    /// The statements that change the remaining rows, after `rows` are deleted.
    fileprivate var updates: [String] {
        func clear(_ columns: String..., in table: String = "node") -> [String] {
            columns.map { "UPDATE \(table) SET \($0) = NULL WHERE node = :node" }
        }
        func fail(_ kind: ProbeKind, with result: ProbeResult) -> [String] {
            [
                """
                UPDATE probe SET ok = 0, result = '\(result.rawValue)', detail = NULL
                WHERE node = :node AND kind = '\(kind.rawValue)'
                """
            ]
        }
        switch self {
        case .identity:
            return [
                "UPDATE node_view SET observers = observers - 1 WHERE NOT own AND \(Self.isViewOfNode)",
                "DELETE FROM disagreement WHERE observer = :node",
                "DELETE FROM unaware WHERE observer = :node",
                "UPDATE node SET state = 'unresponsive' WHERE node = :node",
                "UPDATE client_route SET result = 'unresponsive' WHERE node = :node",
            ]
                + clear("id", "flavour", "version", "version_num", "rdb_version", "cluster_enabled", "role")
                + clear(
                    "auth_required",
                    "known_nodes",
                    "slots_owned",
                    "keys",
                    "uptime_seconds",
                    "config_file",
                    "bus_port"
                )
        case .settings: return clear("node_timeout_ms", "listening_bus_port", "plain_port", "tls_port")
        case .sentinelMasters: return clear("id", in: "sentinel")
        case .sentinelMembers: return clear("has_quorum", "quorum_word", in: "sentinel_master")
        case .users: return clear("user")
        case .details: return clear("shard_id", "command_count", "forwarded")
        case .probe(.busPort): return fail(.busPort, with: .timedOut)
        case .probe(.announcedAddress): return fail(.announcedAddress, with: .open)
        case .probe(.replicationLogin): return fail(.replicationLogin, with: .error)
        case .keyCounts, .rates, .keySamples, .probe: return []
        }
    }

    /// Whether the node is among the observers of a row of `node_view` about another node.
    private static let isViewOfNode = """
        (node_view IN (SELECT d.node_view FROM disagreement AS d WHERE d.observer = :node)
            OR is_consensus AND subject <> :node AND subject_id NOT IN (
                SELECT d.subject_id FROM disagreement AS d WHERE d.observer = :node
                UNION SELECT u.subject_id FROM unaware AS u WHERE u.observer = :node))
        """
}
