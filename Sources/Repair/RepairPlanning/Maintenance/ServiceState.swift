import ClusterModel
import Derivations
import Diagnosis
import Examination
import Facts
import GRDB
import Localization
import RuleFormat
import Samples

/// Which masters serve clients, and which replicas keep up with them.
///
/// Whatever could not be examined is an obstacle, too.
struct ServiceState {
    /// A replica that its master lists as online.
    struct Link {
        /// The address that the replica has announced; nil if NAT hides which of the listed replicas it is.
        let address: Endpoint?
        /// The time since the replica's last acknowledgement.
        let lag: Duration
    }

    let examination: Examination
    let copies: Copies
    let authentication: AuthenticationModel
    /// The masters that own slots, or all masters outside of a cluster.
    let masters: [NodeName]
    /// By the address of the replica.
    let links: [NodeName: Link]
    /// The availability zone of each member, or else its host, which may have several addresses.
    let zones: [NodeName: String]
    private let slotCount: Int
    private let suspectedMasters: [NodeName]
    private let migratingNodes: [NodeName]

    var language: Language { examination.language }
    var isCluster: Bool { examination.sample.nodes.contains { $0.nodes != nil } }

    /// - Throws: a database error if the facts can't be read.
    init(_ examination: Examination) throws {
        func rows(_ sql: String) throws -> [Row] { try examination.store.read { try Row.fetchAll($0, sql: sql) } }
        self.examination = examination
        copies = examination.copies
        authentication = try examination.store.read { try AuthenticationModel($0) }
        let owners = try rows(
            "SELECT node, slot_count, fail_votes + pfail_votes AS votes FROM member WHERE slot_count > 0 ORDER BY node"
        )
        masters = owners.map { $0["node"] }
        slotCount = owners.reduce(0) { $0 + ($1["slot_count"] as Int) }
        suspectedMasters = owners.filter { $0["votes"] as Int > 0 }.map { $0["node"] }
        links = try rows(Self.onlineReplicas).reduce(into: [:]) { links, row in
            let address = (row["host"] as String?).map { Endpoint(host: $0, port: row["port"]) }
            links[row["replica"] as NodeName] = Link(
                address: address,
                lag: .seconds(row["lag_seconds"] as Int? ?? .max)
            )
        }
        zones = try rows("SELECT node, coalesce(zone, machine) AS zone FROM placement").reduce(into: [:]) {
            $0[$1["node"] as NodeName] = $1["zone"] as String?
        }
        migratingNodes = try examination.migratingNodes()
    }

    /// Replicas that can't be told apart are all online if the master lists enough of them as online.
    private static let onlineReplicas = """
        SELECT replica, host, port, lag_seconds FROM attached_replica WHERE state = 'online'
        UNION ALL
        SELECT l.node, NULL, NULL, max(a.lag_seconds) FROM replica_link AS l
        JOIN attached_replica AS a ON a.node = l.master AND a.member IS NULL AND a.state = 'online'
        WHERE l.attached IS NULL AND l.status = 'up'
        GROUP BY l.node
        HAVING count(*) >= (SELECT count(*) FROM replica_link AS o WHERE o.master = l.master AND o.attached IS NULL)
        """

    /// Why no node should be stopped or change its role now.
    var obstacles: [ServiceObstacle] {
        let silent = masters.compactMap(failure)
        guard silent.isEmpty else { return silent }
        guard !masters.isEmpty else { return [.noMaster] }
        let dangers = examination.diagnosis.blockers.filter { $0.blocks(.maintenance) || $0.blocks(.repairs) }
        return dangers.map(\.obstacle) + masters.compactMap(departure)
            + (isCluster ? clusterObstacles : sentinelObstacles)
    }

    /// Why a master that still responds is about to depend on its replicas.
    private func departure(of master: NodeName) -> ServiceObstacle? {
        let info = examination.member(master)?.info
        if info?["shutdown_in_milliseconds"] != nil {
            return .shuttingDown(master)
        }
        guard let failover = info?["master_failover_state"], failover != "no-failover" else { return nil }
        return .unfinishedFailover(master)
    }

    private var clusterObstacles: [ServiceObstacle] {
        let uncovered = HashSlot.count - min(slotCount, examination.claimedSlots.count)
        if uncovered > 0 { return [.uncoveredSlots(count: uncovered)] }
        if let node = examination.clusterMembers.first(where: { $0.clusterInfo?.state != "ok" }) {
            return [.clusterDown(node.name)]
        }
        if let node = migratingNodes.first {
            return [.unfinishedMigration(node)]
        }
        return suspectedMasters.map { .suspectedMaster($0) }
    }

    private var sentinelObstacles: [ServiceObstacle] {
        if copies.sentinels.isEmpty { return examination.obstacles(fromUnqueriedSentinelsOf: examination.servers) }
        let unsettled = copies.sentinels.first {
            examination.entry(of: $0)?.isUnflaggedMaster != true || !masters.contains($0.master)
        }
        guard let unsettled else { return [] }
        return [.unsettledSentinel(unsettled.node, group: unsettled.group)]
    }

    /// Whether the node's host has confirmed that the server is not running.
    func isStopped(_ node: NodeName) -> Bool {
        examination.absentMembers.contains {
            $0.node == node && [.stopped, .removed].contains($0.reason)
        } && examination.member(node) == nil
    }

    /// Whether a running server is known to have neither save points nor an AOF.
    func isVolatile(_ node: NodeName) -> Bool {
        examination.member(node)?.config?["save"]?.text == "" && copies[node].process?.writesAOF == false
    }

    /// Why a node could not be examined; nil if the node has responded.
    func failure(of node: NodeName) -> ServiceObstacle? {
        guard examination.member(node) == nil else { return nil }
        if isStopped(node) { return .stopped(node) }
        let state = examination.sample.nodes.first { $0.name == node }?.state ?? .unreachable
        return .unexamined(node, state: state)
    }

    /// Why a replica is not fully synced with its master; nil if it is.
    func syncObstacle(of replica: NodeName) -> ServiceObstacle? {
        if let failure = failure(of: replica) { return failure }
        let copy = copies[replica]
        // CLUSTER FAILOVER promotes a replica that has never synced if the master's offset is 0 (6.2.6 to Valkey
        // 9.1.0), so the link is checked too.
        guard let master = examination.member(copy.master), let link = links[replica], copy.process?.linkIsUp == true,
            let own = copy.position, let latest = copies[master.name].position, own.id == latest.id
        else { return .notSynced(replica) }
        // The two servers reply at different moments, so one second of the master's output is tolerated.
        let kilobytesPerSecond = master.info?["instantaneous_output_kbps"].flatMap { Double($0) } ?? 0
        let behind = max(0, latest.offset.minus(own.offset))
        // What the replica has received and not applied needs no such tolerance.
        let unapplied = examination.member(replica)?.info?.integer("slave_read_repl_offset")?.minus(own.offset) ?? 0
        if link.lag <= .seconds(2), unapplied <= 1 << 20, Double(behind) <= (kilobytesPerSecond + 16) * 1024 {
            return nil
        }
        return .lagging(replica, bytes: behind, lag: link.lag)
    }

    /// What a restarted replica is still waiting for: its sync, or discovery by the nodes that would elect it.
    func delay(of replica: NodeName) -> ServiceObstacle? {
        if let obstacle = syncObstacle(of: replica) { return obstacle }
        let unawareVoter: NodeName?
        if let ownLine = examination.member(replica)?.nodes?.myself {
            unawareVoter = masters.first { voter in
                guard let line = examination.member(voter)?.nodes?[ownLine.id] else { return true }
                return !line.isResponsive || line.masterID != ownLine.masterID
            }
        } else {
            unawareVoter = sentinel(unawareOf: replica)?.node
        }
        guard let unawareVoter else { return nil }
        return .unlistedReplica(replica, voter: unawareVoter)
    }

    private func sentinel(unawareOf replica: NodeName) -> Copies.Sentinel? {
        guard let master = copies[replica].master else { return nil }
        return sentinels(monitoring: master).first { sentinel in
            guard let entry = entry(for: replica, at: sentinel) else {
                let knowsAll = examination.entry(of: sentinel)?.integer("num-slaves") ?? 0 >= sentinel.members.count - 1
                return !(isUnannounced(replica) && knowsAll)
            }
            // A Sentinel that still lists the replica as a master would demote it right after its promotion.
            return Role(reported: entry.text("role-reported")) == .master
        }
    }

    /// Whether Sentinels omit the replica from SENTINEL REPLICAS; they still count it, and may promote it.
    func isUnannounced(_ replica: NodeName) -> Bool { examination.member(replica)?.info?["replica_announced"] == "0" }

    func sentinels(monitoring master: NodeName) -> [Copies.Sentinel] { copies.sentinels.filter { $0.master == master } }

    /// The replica's entry in SENTINEL REPLICAS; nil unless the Sentinel considers the replica to be up.
    func entry(for replica: NodeName, at sentinel: Copies.Sentinel) -> SentinelEntry? {
        guard let observer = examination.member(sentinel.node), let groups = observer.sentinel?.masters else {
            return nil
        }
        return groups.flatMap(\.replicas).first { entry in
            guard let address = entry.endpoint?.advertised(by: observer.endpoint) else { return false }
            return copies.node(at: address) == replica && !entry.hasFlag("s_down")
        }
    }

    func replicas(of master: NodeSample) -> [NodeName] { copies.attachedReplicas(of: master.name).map(\.node) }

    /// The replicas that the master lists as online.
    func onlineReplicas(of master: NodeSample) -> [NodeName] { replicas(of: master).filter { links[$0] != nil } }

    /// Why a synced replica may lack keys of its master: its own evictions leave no trace in the replication offset.
    func contentObstacle(of replica: NodeName) -> ServiceObstacle? {
        guard let own = examination.member(replica), let master = examination.member(copies[replica].master) else {
            return nil
        }
        let hasSamePolicy = own.info?["maxmemory_policy"] == master.info?["maxmemory_policy"]
        // The clients of a full cache expect keys to be evicted.
        if hasSamePolicy, (master.info?.integer("evicted_keys") ?? 0) > 0 { return nil }
        if copies[replica].position?.offset == copies[master.name].position?.offset,
            let keys = copies[replica].keys, let masterKeys = copies[master.name].keys
        {
            guard keys < masterKeys else { return nil }
            return .missingKeys(replica, count: masterKeys.minus(keys))
        }
        guard let evicted = own.info?.integer("evicted_keys"), evicted > 0 else { return nil }
        // The counter includes the evictions of a former master, which were replicated.
        let mayHaveBeenMaster = master.info?["second_repl_offset"] != "-1"
        if mayHaveBeenMaster, hasSamePolicy, own.config?["replica-ignore-maxmemory"]?.text != "no" { return nil }
        return .evictedKeys(replica, count: evicted)
    }

    /// Why `master` would refuse writes if it had only these replicas.
    func writeObstacle(of master: NodeSample, replicas: some Sequence<NodeName>) -> ServiceObstacle? {
        func setting(_ name: String) -> Int? { master.config?[name]?.text.flatMap { Int($0) } }
        // INFO has this field only while both settings are in effect.
        guard master.info?["min_slaves_good_slaves"] != nil else { return nil }
        guard let required = setting("min-replicas-to-write"), let limit = setting("min-replicas-max-lag") else {
            return .unknownMinReplicas(master.name)
        }
        let good = replicas.count {
            guard let link = links[$0] else { return false }
            return link.lag <= .seconds(limit) && examination.member($0) != nil
        }
        guard good < required else { return nil }
        return .tooFewReplicas(master.name, required: required, remaining: good)
    }
}

extension Examination {
    /// The nodes with an open slot or a running migration; between two slots, only the client list shows a reshard.
    func migratingNodes() throws -> [NodeName] {
        let sql = """
            SELECT node FROM open_half UNION SELECT node FROM slot_migration WHERE result = 'running'
            UNION SELECT node FROM client WHERE command = 'cluster|setslot' AND kind = 'normal' AND idle_seconds < 5
            """
        return try store.read { try NodeName.fetchAll($0, sql: sql) }
    }
}

extension Finding {
    /// The finding as a reason to refuse planned work.
    var obstacle: ServiceObstacle { .finding(refusal) }
}
