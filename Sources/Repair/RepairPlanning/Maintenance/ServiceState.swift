import ClusterModel
import Derivations
import Diagnosis
import Examination
import Facts
import GRDB
import Localization
import Nodes
import RuleFormat
import Rules

/// Which masters serve clients, and which replicas keep up with them.
///
/// An obstacle is a sentence for the operator. Whatever could not be examined is an obstacle, too.
struct ServiceState {
    /// A replica that its master lists as online.
    struct Link {
        /// The address that the replica has announced.
        let address: Endpoint
        /// The time since the replica's last acknowledgement.
        let lagSeconds: Int
    }

    let examination: Examination
    let copies: Copies
    let authentication: AuthenticationModel
    /// The masters that own slots, or all masters outside of a cluster.
    let masters: [NodeName]
    /// By the address of the replica.
    let links: [NodeName: Link]
    /// For each replica, an enabled ACL user of its master that is missing or different on the replica, if any.
    let differingUsers: [NodeName: String]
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
        links = try rows("SELECT * FROM attached_replica WHERE state = 'online'").reduce(into: [:]) {
            let address = Endpoint(host: $1["host"], port: $1["port"])
            $0[$1["replica"] as NodeName] = Link(address: address, lagSeconds: $1["lag_seconds"] ?? .max)
        }
        differingUsers = try rows(Self.userDifferences).reduce(into: [:]) {
            $0[$1["node"] as NodeName] = $1["user"] as String
        }
        migratingNodes = try examination.migratingNodes()
    }

    /// Versions phrase the same permissions differently, so between versions only passwords and databases are compared.
    private static let userDifferences = """
        SELECT r.node, u.user FROM member AS r
        JOIN node AS own ON own.node = r.node JOIN node AS master ON master.node = r.master
        JOIN acl_user AS u ON u.node = r.master AND u.origin = 'live' AND u.is_on
        LEFT JOIN acl_user AS copy ON copy.node = r.node AND copy.origin = 'live' AND copy.user = u.user
        WHERE r.node IN (SELECT node FROM acl_user WHERE origin = 'live')
          AND (copy.is_on IS NOT 1 OR copy.password_no IS NOT u.password_no OR copy.databases IS NOT u.databases
            OR own.version = master.version AND copy.rules_no <> u.rules_no)
        """

    /// Why no node should be stopped or change its role now.
    var obstacles: [String] {
        let silent = masters.compactMap(failure)
        guard silent.isEmpty else { return silent }
        guard !masters.isEmpty else { return [language.localized("rcdoctor found no master that is serving clients.")] }
        let dangers = examination.diagnosis.unmutedFindings.filter { $0.rule.harm == .loss || $0.rule.stopsRepairs }
        return dangers.map(\.sentence) + masters.compactMap(departure)
            + (isCluster ? clusterObstacles : sentinelObstacles)
    }

    /// Why a master that still responds is about to depend on its replicas.
    private func departure(of master: NodeName) -> String? {
        let info = examination.member(master)?.info
        if info?["shutdown_in_milliseconds"] != nil {
            return language.localized("The master \(master) is shutting down, and is waiting for its replicas.")
        }
        guard let failover = info?["master_failover_state"], failover != "no-failover" else { return nil }
        return language.localized("A FAILOVER command on \(master) has not finished.")
    }

    private var clusterObstacles: [String] {
        let uncovered = HashSlot.count - min(slotCount, examination.claimedSlots.count)
        if uncovered > 0 { return [language.localized("The cluster has \(uncovered, "slot") without a master.")] }
        if let node = examination.clusterMembers.first(where: { $0.clusterInfo?.state != "ok" }) {
            return [language.localized("\(node.name) does not report cluster_state:ok.")]
        }
        if let node = migratingNodes.first {
            return [language.localized("A slot migration on \(node) has not finished.")]
        }
        return suspectedMasters.map { language.localized("Some nodes flag the master \($0) as failing.") }
    }

    private var sentinelObstacles: [String] {
        if copies.sentinels.isEmpty { return examination.obstacles(fromUnqueriedSentinelsOf: examination.servers) }
        let unsettled = copies.sentinels.first {
            examination.entry(of: $0)?.isUnflaggedMaster != true || !masters.contains($0.master)
        }
        guard let unsettled else { return [] }
        return [
            language.localized(
                """
                Sentinel \(unsettled.node) does not report the master \"\(unsettled.group)\" as healthy. A failover \
                may be in progress.
                """
            )
        ]
    }

    /// Whether the node's host has confirmed that the server is not running.
    func isStopped(_ node: NodeName) -> Bool {
        examination.absentMembers.contains {
            $0.node == node && [.stopped, .removed].contains(Absence(rawValue: $0.reason))
        } && examination.member(node) == nil
    }

    /// Whether a running server is known to have neither save points nor an AOF.
    func isVolatile(_ node: NodeName) -> Bool {
        examination.member(node)?.config?["save"]?.text == "" && copies[node].process?.writesAOF == false
    }

    /// Why a node could not be examined; nil if the node has responded.
    func failure(of node: NodeName) -> String? {
        guard examination.member(node) == nil else { return nil }
        if isStopped(node) { return language.localized("\(node) is not running.") }
        let state = examination.sample.nodes.first { $0.name == node }?.state ?? .unreachable
        return language.localized("rcdoctor could not examine \(node) (\(state.rawValue.replacing("_", with: " "))).")
    }

    /// Why a replica is not fully synced with its master; nil if it is.
    func syncObstacle(of replica: NodeName) -> String? {
        if let failure = failure(of: replica) { return failure }
        let copy = copies[replica]
        guard let master = examination.member(copy.master), let link = links[replica], copy.process?.linkIsUp == true,
            let own = copy.position, let latest = copies[master.name].position, own.id == latest.id
        else { return language.localized("The replica \(replica) has not synced with its master.") }
        // The two servers reply at different moments, so one second of the master's output is tolerated.
        let kilobytesPerSecond = master.info?["instantaneous_output_kbps"].flatMap { Double($0) } ?? 0
        let behind = max(0, latest.offset.minus(own.offset))
        // What the replica has received and not applied needs no such tolerance.
        let unapplied = examination.member(replica)?.info?.integer("slave_read_repl_offset")?.minus(own.offset) ?? 0
        if link.lagSeconds <= 2, unapplied <= 1 << 20, Double(behind) <= (kilobytesPerSecond + 16) * 1024 { return nil }
        return language.localized(
            "The replica \(replica) is \(Formatter.bytes(Int64(behind))) behind its master, and last acknowledged \(link.lagSeconds) s ago."
        )
    }

    /// Why a synced replica may lack keys of its master: its own evictions leave no trace in the replication offset.
    func contentObstacle(of replica: NodeName) -> String? {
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
            return language.localized(
                "The replica \(replica) lacks \(masterKeys.minus(keys), "key") of its master. Restart the replica without its RDB and AOF files to force a full sync."
            )
        }
        guard let evicted = own.info?.integer("evicted_keys"), evicted > 0 else { return nil }
        // The counter includes the evictions of a former master, which were replicated.
        let mayHaveBeenMaster = master.info?["second_repl_offset"] != "-1"
        if mayHaveBeenMaster, hasSamePolicy, own.config?["replica-ignore-maxmemory"]?.text != "no" { return nil }
        return language.localized(
            "The replica \(replica) has evicted \(evicted, "key") that its master may still have. Restart the replica without its RDB and AOF files to force a full sync."
        )
    }

    /// Why `master` would refuse writes if it had only these replicas.
    func writeObstacle(of master: NodeSample, replicas: some Sequence<NodeName>) -> String? {
        func setting(_ name: String) -> Int? { master.config?[name]?.text.flatMap { Int($0) } }
        // INFO has this field only while both settings are in effect.
        guard master.info?["min_slaves_good_slaves"] != nil else { return nil }
        guard let required = setting("min-replicas-to-write"), let limit = setting("min-replicas-max-lag") else {
            return language.localized("\(master.name) uses min-replicas-to-write, and rcdoctor can't read its value.")
        }
        let good = replicas.count {
            let lagSeconds = links[$0]?.lagSeconds ?? .max
            return lagSeconds <= limit && examination.member($0) != nil
        }
        guard good < required else { return nil }
        return language.localized(
            "\(master.name) would refuse writes: min-replicas-to-write is \(required), and the shard would have \(good, "replica"). Add a replica, or lower that setting."
        )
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
    /// The message as an obstacle, with the rule that `rcdoctor explain` and `--ignore` take.
    var sentence: String { "\(rule.id): \(message)" }
}
