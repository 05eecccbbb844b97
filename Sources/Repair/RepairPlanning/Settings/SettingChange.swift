import ClusterModel
import Examination
import Localization
import Samples

/// A new value of one setting on one server, with its place in the order, its checks and its consequences.
///
/// The gate applies these checks to every CONFIG SET, wherever the command comes from.
struct SettingChange {
    let node: NodeName
    /// The canonical name.
    let name: String
    /// Nil for a setting without an order and checks of its own.
    let setting: ChangeableSetting?
    /// The running value, as CONFIG GET reports it; nil if it is unknown.
    let old: String?
    /// The new value, as CONFIG GET will report it.
    let new: String
    /// Nil if the server has not been queried.
    private let server: ServerState?

    /// - Parameter old: the running value according to a finding; by default, that of the server's state.
    init(of name: String, on node: NodeName, server: ServerState?, from old: String? = nil, to value: String) {
        let name = ConfigName.canonical(name)
        let old = old ?? server?.value(of: name)
        self.node = node
        self.name = name
        self.server = server
        self.old = old
        setting = ChangeableSetting(rawValue: name)
        new = setting?.reportedForm(of: value, replacing: old ?? "") ?? value
    }

    /// Creates a change that can be undone; nil if the running value is unknown.
    init?(of name: String, on sample: NodeSample, from old: String? = nil, to value: String) {
        self.init(of: name, on: sample.name, server: ServerState(sample), from: old, to: value)
        if self.old == nil { return nil }
    }

    /// The name under which the server knows the setting.
    var nameOnServer: String {
        let isBefore5 = server?.version.map { $0.major < 5 } ?? false
        return setting == .minReplicas && isBefore5 ? "min-slaves-to-write" : name
    }

    var isNeeded: Bool { old != new }
    var disablesAOF: Bool { isNeeded && setting == .appendonly && new == "no" }
    var relaxation: Relaxation? { Relaxation(ofSetting: name, from: old, to: new) }

    private var isOnMaster: Bool { server?.isMaster == true }
    private var number: Int { Int(new) ?? 0 }
    private var oldNumber: Int? { old.flatMap { Int($0) } }
    // If the running value is unknown, the checks for both directions apply.
    private var mayLower: Bool { oldNumber.map { number < $0 } ?? true }
    private var mayRaise: Bool { oldNumber.map { number > $0 } ?? true }
    private var mayTighten: Bool { Self.tightens(oldNumber ?? 0, to: number) }

    private func figure(_ field: String) -> Int { server?.info.integer(field) ?? 0 }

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
        return setting == .maxmemory && mayTighten ? .beforeReplicas : .afterReplicas
    }

    // MARK: - Checks

    /// Why the server would reject the new value, or stop serving clients or replicas with it.
    func obstacle(in state: ClusterState) -> SettingObstacle? {
        guard isNeeded, let setting else { return nil }
        if let expectation = setting.expectation(for: changedPart) {
            return .invalidValue(setting, expectation: expectation)
        }
        guard let server else { return nil }
        if let shortage = server.memoryShortage(bySetting: name, to: new, name: node) { return .memory(shortage) }
        switch setting {
        case .maxmemory:
            return hostMemoryObstacle ?? (mayTighten ? backlogObstacle(on: server) : nil)
        case .evictionPolicy:
            return policyObstacle(on: server)
        case .appendonly where old == "no":
            return figure("master_sync_in_progress") == 1 ? .unfinishedSync(node) : fileObstacle(in: state)
        case .save where old == "":
            // With save points, a server whose last save has failed rejects writes.
            return server.info["rdb_last_bgsave_status"] == "err" ? .failedSave(node) : fileObstacle(in: state)
        case .backlogSize where mayRaise:
            return backlogObstacle(on: server) ?? hostMemoryObstacle
        case .replicationTimeout where mayLower:
            let period = server.value(of: "repl-ping-replica-period").flatMap { Int($0) } ?? 10
            return number <= period ? .belowPingPeriod(node, seconds: period) : nil
        case .minReplicas where mayRaise:
            let servesKeys = isOnMaster && (server.id == nil || !server.slots.isEmpty)
            let online = ReplicationInfo(server.info)?.replicas.count { $0.state == "online" } ?? 0
            let good = server.info.integer("min_slaves_good_slaves") ?? online
            return servesKeys && good < number ? .tooFewReplicas(node, count: good) : nil
        case .nodeTimeout where mayLower:
            let least = max(1_000, figure("latest_fork_usec") / 1_000 * 2)
            return number < least ? .shortNodeTimeout(leastMilliseconds: least) : nil
        case .maxclients where mayLower:
            let count = figure("connected_clients").plus(figure("connected_slaves")).plus(figure("cluster_connections"))
            // rcdoctor itself needs several connections to finish or undo the change.
            let least = count.plus(10)
            return number < least ? .tooManyConnections(node, leastLimit: least) : nil
        default: return nil
        }
    }

    /// The new value, without the client classes that keep their output buffer limits.
    private var changedPart: String {
        guard setting == .outputBufferLimit else { return new }
        let kept = oldBufferLimits
        return OutputBufferLimit.list(in: new).filter { !kept.contains($0) }.map(\.reportedForm).joined(separator: " ")
    }

    private var oldBufferLimits: [OutputBufferLimit] { old.map(OutputBufferLimit.list) ?? [] }

    private var hostMemoryObstacle: SettingObstacle? {
        let total = figure("total_system_memory")
        return total > 0 && mayRaise && number > total ? .exceedsRAM(node, setting: name, bytes: total) : nil
    }

    /// Whether a higher maxmemory lets the servers of a host together use more than its RAM, so that it limits nothing.
    func overcommitsHost(in state: ClusterState) -> Bool {
        let total = figure("total_system_memory")
        guard setting == .maxmemory, total > 0, let oldNumber, oldNumber > 0, number > oldNumber else { return false }
        let limits = state.nodes.compactMap { otherNode, other -> Int? in
            let isNeighbour =
                otherNode != node && other.info.integer("total_system_memory") == total
                && state.facts.areOnSameHost(otherNode, node)
            return isNeighbour ? other.value(of: name).flatMap { Int($0) } : nil
        }
        return limits.reduce(number) { $0.plus($1) } > total
    }

    private func policyObstacle(on server: ServerState) -> SettingObstacle? {
        let hasLRM = server.version.map { $0.flavour == .redis && $0.number >= 80_600 } ?? false
        if new.hasSuffix("-lrm"), !hasLRM { return .unsupportedPolicy(node, policy: new) }
        let evictedAnyKey = old?.hasPrefix("allkeys") == true
        let evictsLess = new == "noeviction" || evictedAnyKey && new.hasPrefix("volatile")
        if evictsLess { return server.shortageWithoutEviction(name: node).map(SettingObstacle.memory) }
        return evictedAnyKey ? nil : backlogObstacle(on: server)
    }

    /// Why the replication backlog would displace keys; since 7.0, it takes its memory only as it fills.
    private func backlogObstacle(on server: ServerState) -> SettingObstacle? {
        guard setting == .backlogSize || figure("repl_backlog_active") == 1 else { return nil }
        var changed = server
        changed.set(name, to: new)
        let size = setting == .backlogSize ? number : figure("repl_backlog_size")
        let shortage = changed.memoryShortage(for: size.minus(figure("mem_replication_backlog")), name: node)
        return shortage == nil ? nil : .noRoomForBacklog(node, bytes: size)
    }

    /// Why the server must not write its dataset to disk; the disk is known only if the host was examined.
    private func fileObstacle(in state: ClusterState) -> SettingObstacle? {
        if let other = otherWriter(in: state) { return .sharedDataFile(node, with: other) }
        let bytes = figure("used_memory_dataset")
        guard let disk = state.facts.disks[node], !disk.canStore(bytes: bytes) else { return nil }
        return .unusableDirectory(node, path: disk.path, bytes: bytes)
    }

    /// Another server that already writes the AOF or the RDB file that this change would start writing.
    private func otherWriter(in state: ClusterState) -> NodeName? {
        guard let server, !state.facts.isInContainer(node) else { return nil }
        let fileSettings = setting == .appendonly ? ["appenddirname", "appendfilename"] : ["dbfilename"]
        return state.nodes.filter { otherNode, other in
            let isWriting = other.value(of: name).map { $0 != old } == true
            return isWriting && state.facts.areOnSameHost(otherNode, node) && server.mayShareDirectory(with: other)
                && fileSettings.allSatisfy { other.value(of: $0) == server.value(of: $0) }
        }.keys.min()
    }

    // MARK: - Consequences

    /// Whether the server may begin to write an AOF or an RDB file, which replaces any file of that name.
    var startsPersistence: Bool {
        if setting == .appendonly { return isNeeded && new == "yes" }
        return setting == .save && !new.isEmpty && old?.isEmpty != false
    }

    /// Whether a restart after the change may start the server empty, or with data of any age.
    ///
    /// A server hides its command line, so `--appendonly yes` there can't be ruled out.
    var endsPersistence: Bool { disablesAllPersistence || disablesAOF }

    private var writesAOF: Bool { server?.value(of: "appendonly").map { $0 == "yes" } ?? (figure("aof_enabled") == 1) }

    private var disablesAllPersistence: Bool {
        disablesAOF && server?.value(of: "save") == ""
            || isNeeded && setting == .save && new.isEmpty && !writesAOF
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
            return mayLower
                ? language.localized("writes will be accepted with fewer replicas than before")
                : language.localized("a master with too few replicas will reject writes, also after a failover")
        case .nodeTimeout where mayLower:
            return language.localized("a master that stalls will be failed over sooner")
        case .idleTimeout where mayTighten,
            .replicationTimeout where mayLower,
            .outputBufferLimit where tightensBufferLimit:
            return language.localized("connections that exceed the new limit will be closed")
        default: return nil
        }
    }

    private var tightensBufferLimit: Bool {
        zip(oldBufferLimits, OutputBufferLimit.list(in: new)).contains { old, new in
            Self.tightens(old.hardBytes, to: new.hardBytes) || Self.tightens(old.softBytes, to: new.softBytes)
                || new.softBytes > 0 && new.softSeconds < old.softSeconds
        }
    }
}

extension [SettingChange] {
    /// The changes in the order in which they run.
    var ordered: Self { sorted { ($0.phase, $0.node) < ($1.phase, $1.node) } }
}

extension Examination {
    /// See `ConfigEdits.isWritingFirstAOF`.
    func isWritingFirstAOF(_ server: NodeSample) -> Bool {
        guard let info = server.info, info.isRewritingAOF else { return false }
        return ConfigEdits.isWritingFirstAOF(server.name, info: info, files: ConfigEdits(store, language: language))
    }
}
