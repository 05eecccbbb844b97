package import ClusterModel
import Samples

/// What the gate knows of a running node besides its dataset: settings, memory, slots, and keys by slot.
package struct ServerState: Sendable {
    package private(set) var id: NodeID?
    private(set) var masterID: NodeID?
    var version: ServerVersion?
    package private(set) var isMaster = false
    private var removals = KeyRemovalCounters()
    package var slots = SlotSet()
    /// The number of keys by slot, for the slots that were counted.
    package var counts: [Int: Int] = [:]
    /// The number of keys that DBSIZE counts but CLUSTER COUNTKEYSINSLOT does not.
    package var hiddenKeys = 0
    /// Whether the node has been in a cluster with its current ID: it has an epoch and has received bus messages.
    ///
    /// A soft reset keeps the node ID and the epoch; a hard reset or the loss of nodes.conf discards both.
    private(set) var hasBeenMember = false
    private var view: ClusterNodes?
    private(set) var importing = SlotSet()
    var migrating = SlotSet()
    private(set) var keys = 0
    private(set) var hasKeysOutsideDatabase0 = false
    /// Bytes that count towards `maxmemory`, and bytes of keys.
    private var used = 0
    private var dataset = 0
    private var limit = 0
    private(set) var showsLimit = false
    private(set) var evictionPolicy = EvictionPolicy(name: nil)
    private var evicts: Bool { evictionPolicy.scope != .none }
    /// The latest reply to INFO.
    private(set) var info: InfoText
    /// The settings at the time of the scan, and the values that actions have set since.
    private var config: ConfigReply?
    private var changedSettings: [String: String] = [:]
    /// Whether the node reported `cluster_state:fail` in the scan, and so rejects all writes.
    private(set) var seesClusterDown = false
    /// Whether a connection without AUTH is refused; nil if unknown.
    private(set) var requiresPassword: Bool?
    /// The code of each function library, by its name; nil if the libraries could not be listed.
    var libraries: [String: Secret]? = [:]

    /// Nil unless the node has replied to INFO.
    init?(_ node: NodeSample) {
        guard let info = node.info else { return nil }
        self.init(info, view: node.nodes, cluster: node.clusterInfo)
        config = node.config
        requiresPassword = node.authRequired
        guard let details = node.details else { return }
        removals = KeyRemovalCounters(info, commandStats: details.commandStats)
        let listed = Dictionary(details.libraries.map { ($0.name, $0.code) }) { first, _ in first }
        libraries = listed.count < info.integer("number_of_libraries") ?? 0 ? nil : listed
    }

    package init(_ info: InfoText, view: ClusterNodes?, cluster: ClusterInfo? = nil) {
        self.info = info
        seesClusterDown = cluster?.state == "fail"
        let epoch = cluster?.currentEpoch ?? 0
        let messages = cluster?.messagesReceived ?? 0
        hasBeenMember = epoch > 0 && messages > 0
        update(info, view: view)
    }

    package mutating func update(_ info: InfoText, view: ClusterNodes?) {
        self.info = info
        version = ServerVersion(info: info)
        isMaster = info.role == .master
        removals = KeyRemovalCounters(info)
        keys = info.databases.values.reduce(0) { $0.plus($1) }
        hasKeysOutsideDatabase0 = info.databases.keys.contains { $0 != 0 }
        used = (info.integer("used_memory") ?? 0).minus(info.integer("mem_not_counted_for_evict") ?? 0)
        dataset = info.integer("used_memory_dataset") ?? used
        limit = info.integer("maxmemory") ?? 0
        showsLimit = info["maxmemory"] != nil
        evictionPolicy = EvictionPolicy(name: info["maxmemory_policy"])
        guard let view, let own = view.myself else { return }
        id = own.id
        masterID = own.masterID
        slots = own.isMaster ? own.slots : SlotSet()
        self.view = view
        importing = SlotSet(own.openSlots.filter { $0.direction == .importing }.map { $0.slot...$0.slot })
        migrating = SlotSet(own.openSlots.filter { $0.direction != .importing }.map { $0.slot...$0.slot })
    }

    /// Whether clients may have deleted keys on this node of which `holder` has copies in these slots.
    func mayHaveDeletedKeys(in moved: SlotSet, heldBy holder: ServerState) -> Bool {
        // While a slot is migrating, clients are redirected to the keys that the node lacks.
        if moved.subtracting(migrating).isEmpty { return false }
        let startTolerance = 10
        let hasRestarted = uptime.plus(startTolerance) < holder.uptime
        return removals.hasRemovals || removals.hasFlushes || removals.expired > 0 || hasRestarted
    }

    /// The slots that are not known to be empty.
    func occupiedSlots(among candidates: SlotSet) -> SlotSet {
        hiddenKeys > 0 ? candidates : SlotSet(slots: candidates.filter { counts[$0] != 0 })
    }

    private var uptime: Int { info.integer("uptime_in_seconds") ?? 0 }

    /// A cluster replica serves only the slots of its master; for all others it returns MOVED, even for DUMP.
    var servesNoKeys: Bool {
        guard let masterID, let view else { return false }
        return !view.nodes.contains { $0.id == masterID && !$0.slots.isEmpty }
    }

    var hasSettings: Bool { config?["save"] != nil }

    /// The running value of a setting, by its canonical name; nil if the value is unknown or secret.
    func value(of name: String) -> String? {
        // INFO shows the memory settings even where CONFIG GET is denied.
        if name == "maxmemory-policy", config?[name] == nil { return changedSettings[name] ?? info["maxmemory_policy"] }
        return changedSettings[name] ?? config?[name]?.text
    }

    /// Whether the two servers are known to want different passwords for the default user.
    func hasOtherPassword(than other: ServerState) -> Bool {
        if let own = requiresPassword, let others = other.requiresPassword, own != others { return true }
        guard let own = config?["requirepass"]?.secret, let others = other.config?["requirepass"]?.secret else {
            return false
        }
        return own != others
    }

    /// The names of the loaded modules, except Lua, which only Valkey 9.1 and later list as one.
    var modules: Set<String> {
        Set(info.entries(in: "modules").compactMap { InfoPairs($0.value)["name"] }).subtracting(["lua"])
    }

    /// Whether two servers have the same `dir`, and nothing shows that they run on different hosts or in containers.
    func mayShareDirectory(with other: ServerState) -> Bool {
        guard let directory = value(of: "dir"), directory == other.value(of: "dir") else { return false }
        // On one host, two servers have different ports and process IDs, and can't lock the same nodes.conf.
        let hasSameNodesConf = id != nil && value(of: "cluster-config-file") == other.value(of: "cluster-config-file")
        return !hasSameNodesConf && ["tcp_port", "process_id"].allSatisfy { info[$0] != other.info[$0] }
    }

    mutating func set(_ name: String, to value: String) {
        changedSettings[name] = value
        if name == "maxmemory" { limit = SettingText.bytes(value) ?? limit }
        if name == "maxmemory-policy" { evictionPolicy = EvictionPolicy(name: value) }
    }

    mutating func giveUp(_ moved: SlotSet) {
        slots = slots.subtracting(moved)
        for slot in moved { counts[slot] = 0 }
        hiddenKeys = 0
    }

    func knows(_ other: NodeID) -> Bool { view?[other] != nil }
    var knowsOthers: Bool {
        let nodeCount = view?.nodes.count ?? 0
        return nodeCount > 1
    }

    // MARK: - Writes

    /// Whether min-replicas-to-write makes the node reject all writes.
    var lacksRequiredReplicas: Bool {
        // INFO has this field only while the limit is in effect, so at least one replica is required.
        guard let good = info.integer("min_slaves_good_slaves"), value(of: "min-replicas-max-lag") != "0" else {
            return false
        }
        let required = value(of: "min-replicas-to-write").flatMap { Int($0) } ?? 1
        return good < required
    }

    /// Whether the node rejects writes now, and another value of this setting may end that.
    func rejectsWrites(becauseOf setting: String) -> Bool {
        switch setting {
        case "min-replicas-to-write", "min-replicas-max-lag": lacksRequiredReplicas
        case "maxmemory", "maxmemory-policy": !evicts && limit > 0 && used > limit
        case "stop-writes-on-bgsave-error", "save": info["rdb_last_bgsave_status"] == "err"
        case "appendonly": info["aof_last_write_status"] == "err"
        case "cluster-require-full-coverage": seesClusterDown
        default: false
        }
    }

    /// Whether the node rejects writes, because it has no memory left or can't write its files.
    var isUnableToStore: Bool {
        let stopsAfterFailedSave = hasSavePoints && value(of: "stop-writes-on-bgsave-error") == "yes"
        return rejectsWrites(becauseOf: "maxmemory") || rejectsWrites(becauseOf: "appendonly")
            || stopsAfterFailedSave && rejectsWrites(becauseOf: "save")
    }

    /// Whether this process has received a replication stream, or a command that changed its role.
    var hasBeenReplica: Bool {
        info.isPositive("total_net_repl_input_bytes") || info["cmdstat_replicaof"] != nil
            || info["cmdstat_slaveof"] != nil
    }

    // MARK: - Keys

    /// Whether a Valkey server has hash fields with a TTL, which older RDB formats can't hold.
    var hasHashFieldTTLs: Bool {
        info.entries(in: "keyspace").contains { database in
            InfoPairs(database.value).integer("keys_with_volatile_items").map { $0 > 0 } == true
        }
    }

    /// Whether hidden keys may be in one of these slots.
    func mayHideKeys(in some: SlotSet) -> Bool {
        hiddenKeys > 0 && !some.subtracting(slots).subtracting(importing).isEmpty
    }

    /// Whether the node holds keys that would become visible if it were assigned these slots of another master.
    func hasStrayKeys(in some: SlotSet) -> Bool {
        slots.isEmpty ? keys > 0 : mayHideKeys(in: some) || some.contains { counts[$0, default: 0] > 0 }
    }

    /// The number of keys in these slots; nil if some slots were not counted or may have hidden keys.
    func keys(in some: SlotSet) -> Int? {
        if keys == 0 { return 0 }
        let known = some.compactMap { counts[$0] }
        return known.count < some.count || mayHideKeys(in: some) ? nil : known.reduce(0) { $0.plus($1) }
    }

    func estimatedKeys(in some: SlotSet) -> Int {
        let share = keys.times(some.intersection(slots).count) / max(1, slots.count)
        return some.reduce(share) { slots.contains($1) ? $0 : $0.plus(counts[$1] ?? 0) }
            .plus(mayHideKeys(in: some) ? hiddenKeys : 0)
    }

    /// The average size of a key in these slots.
    func bytesPerKey(in some: SlotSet, measured sizes: SlotSizes?) -> Int {
        guard let sizes, case let measuredKeys = sizes.keys(in: some), measuredKeys > 0 else {
            return dataset / max(1, keys)
        }
        return sizes.bytes(in: some) / measuredKeys
    }

    /// Whether the node gets slots by an atomic migration, instead of by MIGRATE.
    ///
    /// With a maxmemory it gets them by MIGRATE, since only then can the keys be measured in advance.
    package func migratesAtomically(from source: ServerState) -> Bool {
        limit == 0 && [version, source.version].allSatisfy { $0?.hasSoundAtomicMigration == true }
    }

    // MARK: - Memory

    var hasMemoryLimit: Bool { limit > 0 }

    /// Why `bytes` more don't fit below maxmemory, leaving 5% for client buffers; nil if they fit.
    package func memoryShortage(for bytes: Int, name: NodeName) -> MemoryShortage? {
        guard limit > 0, bytes > 0, used.plus(bytes) > limit / 20 * 19 else { return nil }
        return .noRoom(name, needed: bytes, used: used, limit: limit, evicts: evicts)
    }

    /// Why the node might evict keys if it imports slots; one slot may hold nearly all of the source's data.
    func eviction(byKeysOf other: ServerState, name: NodeName) -> MemoryShortage? {
        evicts && other.keys > 0 ? memoryShortage(for: other.dataset, name: name) : nil
    }

    /// Why a new value would make the node evict keys or reject writes; nil if the value is harmless.
    func memoryShortage(bySetting setting: String, to value: String, name: NodeName) -> MemoryShortage? {
        // Nothing is evicted during an import, so the data may have grown beyond the limit.
        if setting == "import-mode" { return value == "no" ? eviction(name, above: nearlyFull) : nil }
        var changed = self
        changed.set(setting, to: value)
        let exposesMoreKeys = changed.evictionPolicy.scope > evictionPolicy.scope
        let isTighter = changed.evicts != evicts || exposesMoreKeys || limit == 0 || changed.limit < limit
        if isTighter, setting == "maxmemory", !evicts || keys == 0, changed.limit > 0, used > changed.limit {
            return .wouldRejectWrites(name, used: used, limit: changed.limit)
        }
        return isTighter && ["maxmemory", "maxmemory-policy"].contains(setting)
            ? changed.eviction(name, above: changed.nearlyFull) : nil
    }

    /// Why the node would soon reject writes if it stopped evicting keys.
    func shortageWithoutEviction(name: NodeName) -> MemoryShortage? {
        limit > 0 && used > nearlyFull ? .wouldRejectWrites(name, used: used, limit: limit) : nil
    }

    /// Whether the first sync would make a server evict keys that does not do so already.
    ///
    /// That sync creates the replication backlog, which counts against maxmemory until `repl-backlog-ttl` has passed.
    var evictsForBacklog: Bool {
        let hasEvictableKeys = evictableKeys == .all || evictableKeys == .keysWithTTL && expiringKeys > 0
        let isEvicting = info.isPositive("evicted_keys") && used > nearlyFull
        let size = info.isPositive("repl_backlog_active") ? 0 : info.integer("repl_backlog_size") ?? 0
        // The allocator rounds up by as much as a quarter.
        let backlog = size.plus(size / 4)
        return isMaster && hasEvictableKeys && !isEvicting && backlog > 0 && used.plus(backlog) > limit
    }

    private var nearlyFull: Int { limit / 10 * 9 }

    /// Why the node would evict keys once promoted; a replica ignores maxmemory until then.
    ///
    /// The replica of a full cache is slightly above its limit, because of its buffers. That is tolerated unless the
    /// master is known to have more room.
    func evictionAsMaster(_ name: NodeName, replacing master: ServerState?) -> MemoryShortage? {
        let masterHasMoreRoom = master.map { !$0.evicts || $0.limit == 0 || $0.limit > limit } ?? false
        return eviction(name, above: masterHasMoreRoom ? limit : limit.plus(limit / 10))
    }

    /// Why the node would reject writes once promoted; nil if its master has no more room.
    func rejectionAsMaster(_ name: NodeName, replacing master: ServerState) -> MemoryShortage? {
        guard !evicts, limit > 0, used > limit, master.evicts || master.limit == 0 || master.limit > limit else {
            return nil
        }
        return .wouldRejectWrites(name, used: used, limit: limit)
    }

    /// Whether the node has keys, and evicts some once it reaches maxmemory.
    var mayEvictKeys: Bool { evicts && limit > 0 && keys > 0 }

    private func eviction(_ name: NodeName, above mark: Int) -> MemoryShortage? {
        guard mayEvictKeys, used > mark else { return nil }
        return .wouldEvict(name, used: used, limit: limit)
    }
}
