import ClusterModel
import Facts
package import GRDB
package import Samples

extension Copies {
    /// Reads the datasets from a store whose `member` and `shard` tables are already derived.
    ///
    /// - Parameter samples: see `InfoReplies`.
    package init(_ db: Database, samples: [NodeSample] = []) throws {
        self.init()
        // In a scan of files, the runtime state of servers is only predicted.
        let isFileScan = try db.strings("SELECT kind FROM run") == ["files"]
        let replies = isFileScan ? nil : try InfoReplies(db, samples: samples, where: Self.infoCondition)
        var links: [(node: NodeName, isMaster: Bool, host: String?, port: Int?)] = []
        let settings = try db.rows(
            """
            SELECT node, name, value FROM config
            WHERE name IN ('appendonly', 'aof-use-rdb-preamble', 'repl-backlog-ttl', 'replicaof',
                'save', 'cluster-enabled', 'cluster-replica-no-failover')
            ORDER BY origin = 'live'
            """
        ).reduce(into: [NodeName: [String: String]]()) { $0[$1["node"], default: [:]][$1["name"]] = $1.text("value") }
        let files = try Self.files(db)
        let stopped = Set(try db.nodeNames(Self.stoppedNodes))
        let comparisons = Dictionary(grouping: try Self.comparisons(db), by: \.node)
        let withRDB = Set(try db.nodeNames(Self.nodesWithRDBInLog))
        let withLoggedStart = Set(try db.nodeNames(Self.nodesWithStartInLog))
        for node in try db.nodeNames(Self.servers) {
            let reply = replies?[node]
            let info = reply?.info
            if let info {
                links.append((node, info.role == .master, info["master_host"], info.integer("master_port")))
            }
            let own = DataFiles(
                facts: info != nil || isFileScan || stopped.contains(node) ? files[node] ?? [] : [],
                readsAOF: settings[node]?["appendonly"]?.lowercased() == "yes",
                hasPreamble: settings[node]?["aof-use-rdb-preamble"] != "no"
            )
            var copy =
                reply.map { DataCopy(node: node, info: $0.info, commandStats: $0.commandStats, files: own) }
                ?? DataCopy(node: node, files: own)
            copy.backlogTTL = settings[node]?["repl-backlog-ttl"].flatMap { Int($0) } ?? copy.backlogTTL
            copy.comparisons = comparisons[node] ?? []
            if copy.place == .none, !isFileScan {
                // A server may stop before its first save. A nodes.conf shows that the directory is the right one.
                let mayNeverHaveSaved = withLoggedStart.contains(node) || settings[node]?["cluster-enabled"] == "yes"
                let savesByDefault = settings[node]?["save"] != ""
                let hadRDB = savesByDefault && (withRDB.contains(node) || !mayNeverHaveSaved)
                copy.lacksDataFiles = own.readsAOF ? own.aof.isEmpty : own.rdb == nil && hadRDB
            }
            copy.hasSavePoints = settings[node]?["save"]?.isEmpty == false
            if ["cluster-enabled", "cluster-replica-no-failover"].allSatisfy({ settings[node]?[$0] == "yes" }) {
                copy.noFailoverSetting = "cluster-replica-no-failover yes"
            }
            copies[node] = copy
        }
        for row in try db.rows("SELECT address, node FROM alias") { aliases[row["address"]] = row.nodeName("node") }
        let running = Set(links.map(\.node))
        for (node, settings) in settings where !running.contains(node) {
            let arguments = settings["replicaof"]?.split(separator: " ") ?? []
            if arguments.count == 2 { follow(node, address: String(arguments[0]), port: Int(arguments[1])) }
        }
        // Only the files of a stopped server show the role that it had, because the others list it by its next one.
        let formerMasters = stopped.filter { self[$0].master == nil && settings[$0]?["cluster-enabled"] != "yes" }
        for row in try db.rows(Self.masters) {
            copies[row["node"]]?.master = row.nodeName("master")
        }
        for link in links {
            if link.isMaster { copies[link.node]?.master = nil }
            if let host = link.host { follow(link.node, address: host, port: link.port) }
        }
        for row in try db.rows(Self.disconnections) {
            let replica = node(at: row["peer"])
            copies[row["node"]]?.disconnections[replica] = 0.minus(row["age_seconds"])
        }
        if !stopped.isEmpty { try addReplicasAhead(db) }
        if !isFileScan, try db.rows("SELECT 1 FROM node WHERE cluster_enabled = 1 LIMIT 1").isEmpty {
            try resolveRolesOfStoppedServers(db)
        }
        try addFormerMasters(db, outsideCluster: formerMasters)
        sentinels = try db.rows(Self.candidates).map { row in
            let replicas = (row.text("replicas") ?? "").split(separator: " ").map { NodeName(String($0)) }
            return Sentinel(
                node: row["node"],
                group: row["name"],
                master: node(at: row["master"]),
                candidate: row.nodeName("candidate").map(node(at:)),
                members: ([row["master"] as NodeName] + replicas).map(
                    node(at:)
                ),
                downAfterMilliseconds: row["down_after_ms"] ?? 30_000
            )
        }
    }

    private static let servers = """
        SELECT node FROM node WHERE role IS NOT 'sentinel'
            AND node NOT IN (SELECT node FROM stopped_server WHERE is_sentinel)
            AND (role IS NOT NULL OR node NOT IN (SELECT peer FROM sentinel_peer))
        """

    private static let nodesWithRDBInLog = """
        SELECT node FROM log_event WHERE node IS NOT NULL
            AND kind IN ('\(LogEventKind.saved.rawValue)', '\(LogEventKind.keysLoaded.rawValue)')
        """

    private static let nodesWithStartInLog = """
        SELECT node FROM log_event WHERE node IS NOT NULL AND kind = '\(LogEventKind.started.rawValue)'
        """

    /// The replicas whose latest entry in the log of a stopped master is a lost connection.
    private static let disconnections = """
        SELECT node, peer, age_seconds FROM log_entry
        WHERE kind = '\(TimelineKind.linkLost.rawValue)' AND role = 'master' AND age_seconds IS NOT NULL AND rowid IN (
            SELECT max(rowid) FROM log_entry WHERE node IN (SELECT node FROM stopped_server) AND peer IS NOT NULL
                AND kind IN ('\(TimelineKind.linkLost.rawValue)', '\(TimelineKind.synced.rawValue)')
            GROUP BY node, peer)
        """

    /// The master of each replica; if no node is running, by the replica's nodes.conf, or else by that of another node.
    private static let masters = """
        SELECT node, master FROM member WHERE master IS NOT NULL AND master <> node
        UNION ALL
        SELECT iif(r.is_self, r.node, r.address) AS replica, iif(m.is_self, m.node, m.address) FROM stopped_server AS s
        CROSS JOIN nodes_conf_member AS r ON r.node = s.node
        CROSS JOIN nodes_conf_member AS m ON m.node = r.node AND m.id = r.master_id
        WHERE NOT EXISTS (SELECT 1 FROM member) AND replica IS NOT NULL
            AND (r.is_self OR r.address NOT IN (SELECT node FROM nodes_conf_member))
        """

    /// Source: `sentinelSelectSlave` in `sentinel.c`.
    ///
    /// SENTINEL REPLICAS omits a replica with `replica-announced no` (6.2 and later), but the Sentinel promotes it.
    private static let candidates = """
        WITH known AS (
            SELECT node, name, replica, down, priority, offset, link_down_ms FROM sentinel_replica
            UNION ALL
            SELECT m.node, m.name, l.node, 0, CAST(p.value AS INTEGER), CAST(o.value AS INTEGER), 0
            FROM sentinel_master AS m JOIN replica_link AS l ON l.master = m.master
            JOIN info AS a ON a.node = l.node AND a.field = 'replica_announced' AND a.value = '0'
            JOIN info AS p ON p.node = l.node AND p.field = 'slave_priority'
            LEFT JOIN info AS o ON o.node = l.node AND o.field = 'slave_repl_offset'
            WHERE (m.node, m.name, l.node) NOT IN (SELECT node, name, replica FROM sentinel_replica)
        )
        SELECT m.node, m.name, m.master, m.down_after_ms, (
            SELECT r.replica FROM known AS r LEFT JOIN node AS n ON n.node = r.replica
            WHERE r.node = m.node AND r.name = m.name AND NOT r.down AND r.priority > 0
                AND coalesce(r.link_down_ms, 0) <= m.down_after_ms * 10 + coalesce(m.down_ms, 0)
            ORDER BY r.priority, r.offset DESC, n.id LIMIT 1) AS candidate,
            (SELECT group_concat(r.replica, ' ') FROM known AS r WHERE r.node = m.node AND r.name = m.name) AS replicas
        FROM sentinel_master AS m ORDER BY m.node
        """

    /// Stopped servers whose last known data directory still contains their nodes.conf.
    private static let stoppedNodes = """
        SELECT s.node FROM stopped_server AS s
        JOIN data_file AS d ON d.node = s.node AND d.kind = 'rdb' AND substr(d.path, 1, length(s.folder)) = s.folder
        WHERE s.files_missing IS NOT 1
            AND NOT EXISTS (SELECT 1 FROM nodes_conf AS c WHERE c.node = s.node AND c.state = 'missing')
        """

    /// A replica syncs from any server at its master's address, even one with a different node ID.
    private mutating func follow(_ node: NodeName, address host: String, port: Int?) {
        guard let port else { return }
        let advertised = Endpoint(host: host, port: port)
        let address = node.endpoint.map(advertised.advertised(by:)) ?? advertised
        let master = self.node(at: address)
        if copies[master] == nil, let known = copies[node]?.master {
            aliases[NodeName(address)] = known
        } else if master != node {
            copies[node]?.master = master
        }
    }

    /// Corrects the roles in the config files of stopped servers outside a cluster, because REPLICAOF is not saved.
    private mutating func resolveRolesOfStoppedServers(_ db: Database) throws {
        func isStopped(_ node: NodeName) -> Bool { contains(node) && self[node].process == nil }
        // A recovery that was interrupted before the promotion leaves a master whose file names its own replica.
        for copy in all where isStopped(copy.node) {
            guard let master = copy.master, !isStopped(master), chain(from: master).contains(copy.node) else {
                continue
            }
            copies[copy.node]?.master = nil
        }
        for row in try db.rows("SELECT * FROM recorded_link ORDER BY by_sentinel DESC") {
            let replica = self[node(at: row["node"])]
            let master = self[node(at: row["master"])]
            recordedLinks.append([replica.node, master.node])
            guard isStopped(replica.node), replica.master == nil, row.number("promoted") == 0,
                !chain(from: master.node).contains(replica.node)
            else { continue }
            // A server that has outlived its master, or has replicas, may have been promoted since the last scan.
            let mayBePromoted =
                isStopped(master.node) && replica.hasChanged(after: master)
                || !attachedReplicas(of: replica.node).isEmpty
            if row.number("by_sentinel") == 1 || !mayBePromoted { copies[replica.node]?.master = master.node }
        }
        for old in all where isStopped(old.node) && old.master == nil && old.place != .unknown {
            // A master that continues from where the remaining replicas stopped was promoted after the failure.
            let orphans = attachedReplicas(of: old.node).filter { $0.place == .memory }
            let successors = all.filter { $0.wasPromoted && orphans.allSatisfy($0.covers) }
            if !orphans.isEmpty, successors.count == 1 { replace(old.node, by: successors[0].node) }
        }
    }

    /// A master that was replaced becomes a replica as soon as it learns of the failover.
    private mutating func addFormerMasters(_ db: Database, outsideCluster formerMasters: Set<NodeName>) throws {
        let sql = """
            SELECT m.node, c.slots FROM member AS m JOIN nodes_conf AS c ON c.node = m.node
            WHERE m.role = 'master' AND m.slot_count = 0 AND NOT m.answered AND c.slots <> ''
            """
        for row in try db.rows(sql) {
            let slots = SlotText.set(row["slots"])
            let successor = try db.rows("SELECT master, slots FROM shard").first {
                !SlotText.set($0["slots"]).intersection(slots).isEmpty
            }
            replace(row["node"], by: successor?.nodeName("master"))
        }
        // Outside of a cluster, a promoted replica is the successor of its master.
        let promoted = """
            SELECT a.node, b.node AS successor FROM replication AS a JOIN replication AS b ON b.replid2 = a.replid
            JOIN node AS n ON n.node = a.node AND n.cluster_enabled = 0
            WHERE a.role = 'master' AND b.role = 'master' AND a.node <> b.node
            """
        for row in try db.rows(promoted) { copies[row["node"]]?.master = row.nodeName("successor") }
        // If Sentinels disagree, the highest config epoch wins.
        let watched = """
            SELECT m.master, o.node FROM sentinel_master AS m
            JOIN (SELECT name, replica AS node FROM sentinel_replica UNION SELECT name, master FROM sentinel_master) AS o
                ON o.name = m.name
            ORDER BY m.config_epoch
            """
        let masters = try db.rows(watched).reduce(into: [NodeName: NodeName]()) {
            $0[node(at: $1["node"])] = node(at: $1["master"])
        }
        for (node, master) in masters where copies[node]?.process?.isMaster != false {
            copies[node]?.master = node == master ? nil : master
            copies[node]?.wasReplaced = node != master && formerMasters.contains(node)
        }
    }

    private mutating func replace(_ node: NodeName, by successor: NodeName?) {
        copies[node]?.wasReplaced = successor != nil
        copies[node]?.master = successor
    }

    private static let infoCondition = """
        section IN ('replication', 'keyspace', 'commandstats', 'persistence') OR field IN ('uptime_in_seconds',
            'used_memory', 'used_memory_dataset', 'sync_full', 'sync_partial_ok', 'total_net_repl_input_bytes',
            'number_of_libraries', 'run_id')
        """

    private static func comparisons(_ db: Database) throws -> [DatasetComparisonFact] {
        try db.rows("SELECT * FROM dataset_comparison").map { row in
            DatasetComparisonFact(
                node: row["node"],
                version: row["version"],
                source: row["source"],
                sourceVersion: row["source_version"],
                containment: row["containment"],
                missingWrites: row["missing_writes"],
                missingKeys: row["missing_keys"],
                extraKeys: row["extra_keys"],
                differentKeys: row["different_keys"],
                problem: row["problem"]
            )
        }
    }

    private static func files(_ db: Database) throws -> [NodeName: [DataFileFact]] {
        let facts = try db.rows("SELECT * FROM data_file").map { row in
            DataFileFact(
                node: row["node"],
                kind: row["kind"],
                path: row["path"],
                bytes: row["bytes"],
                ageSeconds: row["age_seconds"],
                rdbVersion: row["rdb_version"],
                state: row["state"],
                createdSeconds: row["created_seconds"],
                replid: row["replid"],
                offset: row["offset"],
                hasKeys: row["has_keys"]
            )
        }
        return Dictionary(grouping: facts, by: \.node)
    }
}
