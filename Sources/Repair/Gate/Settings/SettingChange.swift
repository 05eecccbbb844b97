package import ClusterModel
package import Deployment
import Facts

/// A new value of one setting on one server, with its place in the order and its checks.
///
/// The gate applies these checks to every CONFIG SET, wherever the command comes from.
package struct SettingChange {
    package let node: NodeName
    /// The canonical name.
    package let name: String
    /// Nil for a setting without an order and checks of its own.
    package let setting: CheckedSetting?
    /// The running value, as CONFIG GET reports it; nil if it is unknown.
    package let old: String?
    /// The new value, as CONFIG GET will report it.
    package let new: String
    /// Nil if the server has not been queried.
    let server: Server?

    /// - Parameter old: the running value according to a finding; by default, that of the server's state.
    package init(of name: String, on node: NodeName, server: Server?, from old: String? = nil, to value: String) {
        let name = ConfigName.canonical(name)
        let old = old ?? server?[name]
        self.node = node
        self.name = name
        self.server = server
        self.old = old
        setting = CheckedSetting(rawValue: name)
        new = CheckedSetting.reportedForm(of: value, for: name, replacing: old ?? "")
    }

    /// Creates a change that can be undone; nil if the running value is unknown.
    package init?(of name: String, on server: Server, from old: String? = nil, to value: String) {
        self.init(of: name, on: server.name, server: server, from: old, to: value)
        if self.old == nil { return nil }
    }

    /// The name under which the server knows the setting.
    package var nameOnServer: String {
        let isBefore5 = server?.version.map { $0.major < 5 } ?? false
        return setting == .minReplicas && isBefore5 ? "min-slaves-to-write" : name
    }

    package var isNeeded: Bool { old.map { !SettingText.areEqual($0, new, of: name) } ?? true }
    package var disablesAOF: Bool { isNeeded && setting == .appendonly && new == "no" }
    var relaxation: Relaxation? { Relaxation(ofSetting: name, from: old, to: new) }

    private var isOnMaster: Bool { server?.isMaster == true }
    var number: Int { Int(new) ?? 0 }
    var oldNumber: Int? { old.flatMap { Int($0) } }
    // If the running value is unknown, the checks for both directions apply.
    var mayLower: Bool { oldNumber.map { number < $0 } ?? true }
    private var mayRaise: Bool { oldNumber.map { number > $0 } ?? true }
    var mayTighten: Bool { Self.tightens(oldNumber ?? 0, to: number) }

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
    func obstacle(in deployment: Deployment) -> SettingObstacle? {
        guard isNeeded else { return nil }
        guard let setting else { return startedFile == nil ? nil : fileObstacle(in: deployment) }
        if let expectation = Self.expectation(for: changedPart, of: name) {
            return .invalidValue(name, expectation: expectation)
        }
        guard let server else { return nil }
        if let shortage = server.memoryShortage(bySetting: name, to: new) { return .memory(shortage) }
        switch setting {
        case .maxmemory:
            return hostMemoryObstacle ?? (mayTighten ? backlogObstacle(on: server) : nil)
        case .evictionPolicy:
            return policyObstacle(on: server)
        case .appendonly where old == "no":
            return server.isSyncing ? .unfinishedSync(node) : fileObstacle(in: deployment)
        case .save where old == "":
            // With save points, a server whose last save has failed rejects writes.
            return server.hasFailedToSave ? .failedSave(node) : fileObstacle(in: deployment)
        case .backlogSize where mayRaise:
            return backlogObstacle(on: server) ?? hostMemoryObstacle
        case .replicationTimeout where mayLower:
            let period = server.number(of: "repl-ping-replica-period") ?? 10
            return number <= period ? .belowPingPeriod(node, seconds: period) : nil
        case .pingPeriod where mayRaise:
            let timeout = server.number(of: "repl-timeout") ?? 60
            return number >= timeout ? .aboveReplicationTimeout(node, seconds: timeout) : nil
        // A lag of 0 disables min-replicas-to-write.
        case .minReplicas where mayRaise, .maxLag where oldNumber == 0: return replicaObstacle(on: server)
        case .nodeTimeout where mayLower:
            let least = max(1_000, server.lastForkMilliseconds * 2)
            return number < least ? .shortNodeTimeout(leastMilliseconds: least) : nil
        case .maxclients where mayLower:
            // rcdoctor itself needs several connections to finish or undo the change.
            let least = server.connectionCount.plus(10)
            return number < least ? .tooManyConnections(node, leastLimit: least) : nil
        default: return nil
        }
    }

    private func replicaObstacle(on server: Server) -> SettingObstacle? {
        let servesKeys = isOnMaster && (server.clusterID == nil || !server.slots.isEmpty)
        let good = server.goodReplicas ?? server.listedReplicas.count { $0.state == "online" }
        let refusals = server.setting(name, to: new).refusalsAsMaster(goodReplicas: good)
        return servesKeys && refusals.contains(.tooFewReplicas) ? .tooFewReplicas(node, count: good) : nil
    }

    /// The new value, without the client classes that keep their output buffer limits.
    private var changedPart: String {
        guard setting == .outputBufferLimit else { return new }
        let kept = oldBufferLimits
        return OutputBufferLimit.list(in: new).filter { !kept.contains($0) }.map(\.reportedForm).joined(separator: " ")
    }

    var oldBufferLimits: [OutputBufferLimit] { old.map(OutputBufferLimit.list) ?? [] }

    private var hostMemoryObstacle: SettingObstacle? {
        let total = server?.systemMemory ?? 0
        return total > 0 && mayRaise && number > total ? .exceedsRAM(node, setting: name, bytes: total) : nil
    }

    /// Whether a higher maxmemory lets the servers of a host together use more than its RAM, so that it limits nothing.
    func overcommitsHost(in deployment: Deployment) -> Bool {
        let total = server?.systemMemory ?? 0
        guard setting == .maxmemory, total > 0, let oldNumber, oldNumber > 0, number > oldNumber else { return false }
        let limits = deployment.responders.compactMap { other in
            let isNeighbour =
                other.name != node && other.systemMemory == total && deployment.hosts.areOnSameHost(other.name, node)
            return isNeighbour ? other.number(of: name) : nil
        }
        return limits.reduce(number) { $0.plus($1) } > total
    }

    private func policyObstacle(on server: Server) -> SettingObstacle? {
        let hasLRM = server.version.map { $0.flavour == .redis && $0.number >= 80_600 } ?? false
        if new.hasSuffix("-lrm"), !hasLRM { return .unsupportedPolicy(node, policy: new) }
        let evictedAnyKey = old?.hasPrefix("allkeys") == true
        let evictsLess = new == "noeviction" || evictedAnyKey && new.hasPrefix("volatile")
        if evictsLess { return server.shortageWithoutEviction.map(SettingObstacle.memory) }
        return evictedAnyKey ? nil : backlogObstacle(on: server)
    }

    /// Why the replication backlog would displace keys; since 7.0, it takes its memory only as it fills.
    private func backlogObstacle(on server: Server) -> SettingObstacle? {
        guard setting == .backlogSize || server.hasBacklog else { return nil }
        let size = setting == .backlogSize ? number : server.backlogSize
        let shortage = server.setting(name, to: new).memoryShortage(for: size.minus(server.backlogMemory))
        return shortage == nil ? nil : .noRoomForBacklog(node, bytes: size)
    }

    /// Why the server must not write its dataset to disk; the disk is known only if the host was examined.
    private func fileObstacle(in deployment: Deployment) -> SettingObstacle? {
        if deployment.hosts.containers[node] == nil,
            let other = deployment.server(sharingAOF: setting == .appendonly, with: node)
        {
            return .sharedDataFile(node, with: other)
        }
        let bytes = server?.datasetMemory ?? 0
        guard let disk = deployment.hosts.disks[node], !disk.canStore(bytes: bytes) else { return nil }
        return .unusableDirectory(node, path: disk.path, bytes: bytes)
    }

}

extension [SettingChange] {
    /// The changes in the order in which they run.
    package var ordered: Self { sorted { ($0.phase, $0.node) < ($1.phase, $1.node) } }
}

extension SettingChange {
    /// A description of the valid values; nil if `value` is one of them.
    package static func expectation(for value: String, of name: String) -> String? {
        SettingTable.expectation(forValue: value, of: name) ?? CheckedSetting(rawValue: name)?.expectation(for: value)
    }
}
