import ClusterModel
package import Facts
import Samples

/// What a server does with the requests of clients; an unknown setting is assumed to have its default.
extension Server {
    /// What clients get if they send their requests to this node.
    package var service: ClientImpact.Service {
        switch connection {
        case .answered: serviceOfRunningServer
        case .loading: .unavailable(.loading)
        case .busy: .unavailable(.busy)
        case .unresponsive: .unavailable(peerContact == .lost ? .down : .unresponsive)
        // If its peers are connected, the node runs at an address that rcdoctor does not have.
        case .refused: peerContact == .connected ? .unknown : .unavailable(.down)
        case .noPassword, .wrongPassword, .noPermission, .protected, .maxClients: .unknown
        default: peerContact == .lost ? .unavailable(.down) : .unknown
        }
    }

    private var serviceOfRunningServer: ClientImpact.Service {
        switch writeRefusals.first {
        case nil: .full
        case .loading: .unavailable(.loading)
        case .clusterDown where self["cluster-allow-reads-when-down"] != "yes": .unavailable(.clusterDown)
        case let reason?: .readOnly(reason)
        }
    }

    /// Why the running server rejects or blocks writes, in the order of the checks of `processCommand` in `server.c`.
    package var writeRefusals: [OutageReason] {
        if info?["loading"] == "1" { return [.loading] }
        let isPaused = info?["paused_reason"] == "client_pause" || isShuttingDown || hasBlockedProbe
        let own = isReplica ? [.notMaster] : refusalsAsMaster(goodReplicas: goodReplicas) + (isPaused ? [.paused] : [])
        return (isClusterDown ? [.clusterDown] : []) + own
    }

    /// Why the server would reject writes as a master.
    ///
    /// - Parameter goodReplicas: the replicas that keep up with it; nil to ignore min-replicas-to-write.
    package func refusalsAsMaster(goodReplicas: Int?) -> [OutageReason] {
        var reasons: [OutageReason] = []
        if isAtMemoryLimit, evictionPolicyName != nil, !hasEvictableKeys { reasons.append(.outOfMemory) }
        let stopsAfterFailedSave = self["stop-writes-on-bgsave-error"] != "no" && self["save"] != ""
        if stopsAfterFailedSave && hasFailedToSave || writesAOF && info?["aof_last_write_status"] == "err" {
            reasons.append(.saveFailed)
        }
        if let goodReplicas, let requiredReplicas, goodReplicas < requiredReplicas { reasons.append(.tooFewReplicas) }
        return reasons
    }

    /// Whether the server rejects writes now, and another value of this setting may end that.
    package func rejectsWrites(becauseOf setting: String) -> Bool {
        switch setting {
        case "min-replicas-to-write", "min-replicas-max-lag": lacksRequiredReplicas
        case "maxmemory", "maxmemory-policy": writeRefusals.contains(.outOfMemory)
        case "stop-writes-on-bgsave-error", "save", "appendonly": writeRefusals.contains(.saveFailed)
        case "cluster-require-full-coverage": writeRefusals.contains(.clusterDown)
        default: false
        }
    }

    package var lacksRequiredReplicas: Bool { refusalsAsMaster(goodReplicas: goodReplicas).contains(.tooFewReplicas) }

    /// Whether it would reject writes as a master, because it has no memory left or can't write its files.
    package var isUnableToStore: Bool { !refusalsAsMaster(goodReplicas: nil).isEmpty }

    /// The replicas that count for min-replicas-to-write; INFO has the number only while that setting is in effect.
    package var goodReplicas: Int? { figure("min_slaves_good_slaves") }

    /// Nil unless min-replicas-to-write is in effect; 1 if it is, but its value is unknown.
    package var requiredReplicas: Int? {
        guard let count = number(of: "min-replicas-to-write") else { return goodReplicas == nil ? nil : 1 }
        return count > 0 && self["min-replicas-max-lag"] != "0" ? count : nil
    }

    /// Whether it has FAILOVER, CLIENT PAUSE WRITE and CLIENT UNPAUSE, which came with 6.2.
    package var canPauseWrites: Bool { versionNumber >= 60_200 }

    package var isShuttingDown: Bool { info?["shutdown_in_milliseconds"] != nil }

    /// Whether the server is known not to run, or not to respond to anyone.
    var isDown: Bool { !isExamined && service.reason?.isMasterMissing == true }

    // MARK: - Clients

    package var maxClients: Int? { figure("maxclients") }

    /// The number of clients, without rcdoctor and a replica's link to its master, which `connected_clients` includes.
    package var clients: Int? {
        info?.clientCount(ownConnections: ownConnections).map { max(0, $0 - (isLinkUp ? 1 : 0)) }
    }

    /// The connections that count towards `maxclients`.
    package var connectionCount: Int {
        ["connected_clients", "connected_slaves", "cluster_connections"].reduce(0) { $0.plus(figure($1) ?? 0) }
    }

    package var hasSubscribers: Bool { hasCounted("pubsub_channels") || hasCounted("pubsub_patterns") }

    /// Whether a Sentinel is connected to this server, even one that fails to authenticate.
    var hasSentinelClients: Bool {
        guard let details else { return false }
        return details.clients.contains { $0.sentinel != nil } || !details.refusedSentinels.isEmpty
    }

    /// The hosts of the Sentinels that have sent this server a command in the last five seconds.
    var hostsOfActiveSentinels: Set<String> {
        let commandConnections = (details?.clients ?? []).filter { $0.sentinel != nil && $0.kind == "normal" }
        return Set(commandConnections.filter { ($0.idleSeconds ?? 0) < 5 }.map(\.host))
    }

    /// Whether it has clients besides replicas, Sentinels, and tools that only ask about the server.
    ///
    /// Also true if it refused to list its clients.
    package var hasApplicationClients: Bool {
        guard let clients = details?.clients, !clients.isEmpty else { return details != nil }
        return clients.contains { client in
            guard client.own != true, client.sentinel == nil, ["normal", "pubsub"].contains(client.kind) else {
                return false
            }
            let name = client.command?.prefix { $0 != "|" } ?? ""
            return !["info", "cluster", "config", "client", "acl", "memory"].contains(name)
        }
    }

    /// Whether clients and peers reach the server at an address that protected mode does not accept.
    var hasNetworkAddress: Bool { name.endpoint?.isOnlyLocal == false }

    /// Whether protected mode rejects other hosts; before 7.0, any `bind` turns that mode off.
    var isProtected: Bool {
        guard self["protected-mode"] == "yes", let version else { return false }
        let hasPassword = credentials.access.users[AccessControl.defaultUser]?.acceptsAnyPassword != true
        return !hasPassword && (version.number >= 70_000 || self["bind"] == "")
    }

    /// The setting that limits the number of databases.
    var databasesSetting: String { isClusterNode ? "cluster-databases" : "databases" }

    var databaseCount: Int? { number(of: databasesSetting) }

    package var listsModules: Bool { info?.entries(in: "modules").isEmpty != true }

    /// The names of the loaded modules, except Lua, which only Valkey 9.1 and later list as one.
    package var modules: Set<String> {
        Set((info?.entries(in: "modules") ?? []).compactMap { InfoPairs($0.value)["name"] }).subtracting(["lua"])
    }
}
