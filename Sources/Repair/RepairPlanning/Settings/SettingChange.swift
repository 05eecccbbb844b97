import ClusterModel
import Examination
import Localization
import Samples

/// A new value of one setting on one server, with its place in the order and its checks.
///
/// The gate applies these checks to every CONFIG SET, wherever the command comes from.
struct SettingChange {
    let node: NodeName
    /// The canonical name.
    let name: String
    /// Nil for a setting without an order and checks of its own.
    let setting: CheckedSetting?
    /// The running value, as CONFIG GET reports it; nil if it is unknown.
    let old: String?
    /// The new value, as CONFIG GET will report it.
    let new: String
    /// Nil if the server has not been queried.
    let server: ServerState?

    /// - Parameter old: the running value according to a finding; by default, that of the server's state.
    init(of name: String, on node: NodeName, server: ServerState?, from old: String? = nil, to value: String) {
        let name = ConfigName.canonical(name)
        let old = old ?? server?.value(of: name)
        self.node = node
        self.name = name
        self.server = server
        self.old = old
        setting = CheckedSetting(rawValue: name)
        new = CheckedSetting.reportedForm(of: value, for: name, replacing: old ?? "")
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

    var isNeeded: Bool { old.map { !SettingText.areEqual($0, new, of: name) } ?? true }
    var disablesAOF: Bool { isNeeded && setting == .appendonly && new == "no" }
    var relaxation: Relaxation? { Relaxation(ofSetting: name, from: old, to: new) }

    private var isOnMaster: Bool { server?.isMaster == true }
    var number: Int { Int(new) ?? 0 }
    var oldNumber: Int? { old.flatMap { Int($0) } }
    // If the running value is unknown, the checks for both directions apply.
    var mayLower: Bool { oldNumber.map { number < $0 } ?? true }
    private var mayRaise: Bool { oldNumber.map { number > $0 } ?? true }
    var mayTighten: Bool { Self.tightens(oldNumber ?? 0, to: number) }

    func figure(_ field: String) -> Int { server?.info.integer(field) ?? 0 }

    /// Whether a limit becomes stricter, where 0 means no limit.
    static func tightens(_ old: Int, to new: Int) -> Bool { new != 0 && (old == 0 || new < old) }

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
        guard isNeeded else { return nil }
        guard let setting else { return startedFile == nil ? nil : fileObstacle(in: state) }
        if let expectation = SettingRequest.expectation(for: changedPart, of: name) {
            return .invalidValue(name, expectation: expectation)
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
        case .pingPeriod where mayRaise:
            let timeout = server.value(of: "repl-timeout").flatMap { Int($0) } ?? 60
            return number >= timeout ? .aboveReplicationTimeout(node, seconds: timeout) : nil
        case .minReplicas where mayRaise:
            return replicaObstacle(on: server, required: number)
        case .maxLag where oldNumber == 0:
            // A lag of 0 disables min-replicas-to-write.
            let required = server.value(of: CheckedSetting.minReplicas.rawValue).flatMap { Int($0) }
            return replicaObstacle(on: server, required: required ?? 0)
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

    private func replicaObstacle(on server: ServerState, required: Int) -> SettingObstacle? {
        let servesKeys = isOnMaster && (server.id == nil || !server.slots.isEmpty)
        let online = ReplicationInfo(server.info)?.replicas.count { $0.state == "online" } ?? 0
        let good = server.info.integer("min_slaves_good_slaves") ?? online
        return servesKeys && good < required ? .tooFewReplicas(node, count: good) : nil
    }

    /// The new value, without the client classes that keep their output buffer limits.
    private var changedPart: String {
        guard setting == .outputBufferLimit else { return new }
        let kept = oldBufferLimits
        return OutputBufferLimit.list(in: new).filter { !kept.contains($0) }.map(\.reportedForm).joined(separator: " ")
    }

    var oldBufferLimits: [OutputBufferLimit] { old.map(OutputBufferLimit.list) ?? [] }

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
            let isWriting = setting == .appendonly ? other.writesAOF : other.savesRDB
            return otherNode != node && isWriting && state.facts.areOnSameHost(otherNode, node)
                && server.mayShareDirectory(with: other)
                && fileSettings.allSatisfy { other.value(of: $0) == server.value(of: $0) }
        }.keys.min()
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
