import ClusterModel
import Derivations
import Examination
import Facts
import GRDB
import Localization
import Nodes
import Platform

/// A new value of one setting on one server, with its place in the order, its checks and its consequences.
///
/// `rcdoctor set`, its undo and the procedures share this definition. The gate checks for evictions besides.
struct SettingChange {
    let server: NodeSample
    /// The name under which the server knows the setting.
    let name: String
    /// Nil for a setting without an order and checks of its own.
    let setting: ChangeableSetting?
    /// The running value, as CONFIG GET reports it.
    let old: String
    /// The new value, as CONFIG GET will report it.
    let new: String

    /// Creates a change; nil if the running value is unknown.
    ///
    /// - Parameter old: the running value according to a finding; by default, that of the server's sample.
    init?(of name: String, on server: NodeSample, from old: String? = nil, to value: String) {
        guard let old = old ?? server.config?[name]?.text else { return nil }
        self.server = server
        self.old = old
        setting = ChangeableSetting(named: name)
        new = setting?.reportedForm(of: value, replacing: old) ?? value
        let isBefore5 = server.info.flatMap(ServerVersion.init(info:)).map { $0.major < 5 } ?? false
        self.name = setting == .minReplicas && isBefore5 ? "min-slaves-to-write" : name
    }

    var isNeeded: Bool { old != new }
    var disablesAOF: Bool { isNeeded && setting == .appendonly && new == "no" }

    private var node: NodeName { server.name }
    private var isOnMaster: Bool { server.info?.role == .master }
    private var number: Int { Int(new) ?? 0 }
    private var oldNumber: Int { Int(old) ?? 0 }

    private func figure(_ field: String) -> Int { server.info?.integer(field) ?? 0 }

    /// Whether a limit becomes stricter, where 0 means no limit.
    private static func tightens(_ old: Int, to new: Int) -> Bool { new != 0 && (old == 0 || new < old) }

    // MARK: - Order

    enum Phase: Comparable {
        case beforeReplicas, replicas, afterReplicas
    }

    /// When the server changes.
    ///
    /// Replicas come first, so that a failure affects no master. A lower maxmemory begins on the masters, because a
    /// replica with less memory than its master would evict keys after a failover.
    var phase: Phase {
        guard isOnMaster else { return .replicas }
        return setting == .maxmemory && Self.tightens(oldNumber, to: number) ? .beforeReplicas : .afterReplicas
    }

    // MARK: - Checks

    /// Why the server would reject the new value, or stop serving clients or replicas with it.
    func obstacle(in examination: Examination) -> (any Refusal)? {
        guard isNeeded, let info = server.info else { return nil }
        let limits = NodeLimits(info, view: server.nodes)
        switch setting {
        case .maxmemory:
            let total = figure("total_system_memory")
            if total > 0, number > max(total, oldNumber) { return SettingObstacle.exceedsRAM(node, bytes: total) }
            return Self.tightens(oldNumber, to: number) ? backlogObstacle(within: limits) : nil
        case .evictionPolicy:
            let hasLRM = limits.version.map { $0.flavour == .redis && $0.number >= 80_600 } ?? false
            if new.hasSuffix("-lrm"), !hasLRM { return SettingObstacle.unsupportedPolicy(node, policy: new) }
            let evictsLess = new == "noeviction" || old.hasPrefix("allkeys") && new.hasPrefix("volatile")
            if evictsLess { return limits.shortageWithoutEviction(name: node) }
            return old.hasPrefix("allkeys") ? nil : backlogObstacle(within: limits)
        case .appendonly where new == "yes":
            return figure("master_sync_in_progress") == 1
                ? ServiceObstacle.notSynced(node) : diskObstacle(in: examination)
        case .save where old.isEmpty:
            // With save points, a server whose last save has failed rejects writes.
            return info["rdb_last_bgsave_status"] == "err"
                ? SettingObstacle.failedSave(node) : diskObstacle(in: examination)
        case .backlogSize where number > oldNumber:
            return backlogObstacle(within: limits)
        case .replicationTimeout:
            let period = server.config?["repl-ping-replica-period"]?.text.flatMap { Int($0) } ?? 10
            return number < oldNumber && number <= period ? SettingObstacle.belowPingPeriod(node, seconds: period) : nil
        case .minReplicas where isOnMaster && number > oldNumber && server.nodes?.myself?.slots.isEmpty != true:
            let online = ReplicationInfo(info)?.replicas.count { $0.state == "online" } ?? 0
            let good = info.integer("min_slaves_good_slaves") ?? online
            return good < number ? SettingObstacle.tooFewReplicas(node, count: good) : nil
        case .nodeTimeout where number < oldNumber:
            let least = max(1_000, figure("latest_fork_usec") / 1_000 * 2)
            return number < least ? SettingObstacle.shortNodeTimeout(leastMilliseconds: least) : nil
        case .maxclients where number < oldNumber:
            let count = figure("connected_clients").plus(figure("connected_slaves")).plus(figure("cluster_connections"))
            // rcdoctor itself needs several connections to finish or undo the change.
            let least = count.plus(10)
            return number < least ? SettingObstacle.tooManyConnections(node, leastLimit: least) : nil
        default: return nil
        }
    }

    /// Why the replication backlog would displace keys; since 7.0, it takes its memory only as it fills.
    private func backlogObstacle(within limits: NodeLimits) -> SettingObstacle? {
        guard setting == .backlogSize || figure("repl_backlog_active") == 1 else { return nil }
        var limits = limits
        limits.set(name, to: new)
        let size = setting == .backlogSize ? number : figure("repl_backlog_size")
        let shortage = limits.memoryShortage(for: size.minus(figure("mem_replication_backlog")), name: node)
        return shortage == nil ? nil : .noRoomForBacklog(node, bytes: size)
    }

    /// Why the server could not write its dataset; nil if it can, or if its host was not examined.
    private func diskObstacle(in examination: Examination) -> SettingObstacle? {
        let sql = "SELECT path FROM disk WHERE node = ? AND (read_only OR NOT writable OR free_bytes < ?)"
        let bytes = figure("used_memory_dataset")
        let paths = withWarningOnFailure("the disk of \(node) can't be checked") {
            try examination.store.read { try String.fetchAll($0, sql: sql, arguments: [node, bytes]) }
        }
        return paths?.first.map { .unusableDirectory(node, path: $0, bytes: bytes) }
    }

    // MARK: - Consequences

    /// Whether a restart after the change may start the server empty, or with data of any age.
    ///
    /// A server hides its command line, so `--appendonly yes` there can't be ruled out.
    var endsPersistence: Bool { disablesAllPersistence || disablesAOF }

    private var disablesAllPersistence: Bool {
        disablesAOF && server.config?["save"]?.text == ""
            || isNeeded && setting == .save && new.isEmpty && figure("aof_enabled") == 0
    }

    /// What clients or the data may suffer from the change; nil if the change is harmless.
    func warning(in language: Language) -> String? {
        guard isNeeded else { return nil }
        if disablesAllPersistence {
            return language.localized(
                "persistence will be off: a master that restarts loses its data, as do its replicas"
            )
        }
        switch setting {
        case .appendonly where disablesAOF:
            return language.localized(
                """
                with the AOF disabled, a restart will load the last RDB file, so run BGSAVE. Also remove --appendonly \
                yes from any server's command line, because that option would load the outdated AOF
                """
            )
        case .appendfsync where new == "always":
            return language.localized("each write will wait for the disk")
        case .appendfsync where old != "no":
            return language.localized("a power failure will lose more of the recent writes")
        case .maxmemory where number == 0:
            return language.localized("without a limit, the server may use up the memory of its host")
        case .evictionPolicy where new == "noeviction":
            return language.localized("writes will be rejected when the memory is full")
        case .evictionPolicy:
            return language.localized("keys will be evicted when the memory is full")
        case .minReplicas:
            return number < oldNumber
                ? language.localized("writes will be accepted with fewer replicas than before")
                : language.localized("a master with too few replicas will reject writes, also after a failover")
        case .nodeTimeout where number < oldNumber:
            return language.localized("a master that stalls will be failed over sooner")
        case .idleTimeout where Self.tightens(oldNumber, to: number),
            .replicationTimeout where number < oldNumber,
            .outputBufferLimit where tightensBufferLimit:
            return language.localized("connections that exceed the new limit will be closed")
        default: return nil
        }
    }

    private var tightensBufferLimit: Bool {
        zip(OutputBufferLimit.list(in: old), OutputBufferLimit.list(in: new)).contains { old, new in
            Self.tightens(old.hardBytes, to: new.hardBytes) || Self.tightens(old.softBytes, to: new.softBytes)
                || new.softBytes > 0 && new.softSeconds < old.softSeconds
        }
    }
}

extension [SettingChange] {
    /// The changes in the order in which they run.
    var ordered: Self { sorted { ($0.phase, $0.server.name) < ($1.phase, $1.server.name) } }
}

extension Examination {
    /// See `ConfigEdits.isWritingFirstAOF`.
    func isWritingFirstAOF(_ server: NodeSample) -> Bool {
        guard let info = server.info, info.isRewritingAOF else { return false }
        return ConfigEdits.isWritingFirstAOF(server.name, info: info, files: ConfigEdits(store, language: language))
    }
}
