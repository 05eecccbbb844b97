import ClusterModel
import Facts
import Samples

/// The checks that every state of a deployment has to pass, whichever event has led to it.
extension Deployment {
    /// Whether the clients of `old` could connect to `new`, authenticate, and write.
    ///
    /// - Parameter replicaCount: how many replicas would follow `new`.
    func service(after old: Server, by new: Server, replicaCount: Int) -> [Concern] {
        let concerns = admission(after: old, by: new)
        return new.isSentinel ? concerns : concerns + writes(after: old, by: new, replicaCount: replicaCount)
    }

    /// Whether the clients of `old` could connect to `new`, authenticate, and find their databases and commands.
    func admission(after old: Server, by new: Server) -> [Concern] {
        var concerns = [userConcern(from: old, to: new)].compactMap(\.self)
        guard !new.isSentinel else { return concerns }

        let hasNetworkClients = old.hasNetworkAddress || network.serversWithNetworkClients.contains(old.name)
        if new.isProtected, !old.isProtected, hasNetworkClients {
            concerns.append(Concern(obstacle: .protectedMode, node: new.name, setting: "protected-mode", value: "yes"))
        }
        if let limit = new["maxclients"].flatMap({ Int($0) }) ?? new.maxClients, limit < old.clients ?? 0 {
            concerns.append(
                Concern(obstacle: .tooManyClients, node: new.name, setting: "maxclients", value: "\(limit)")
            )
        }
        let requiresCertificate = new["tls-auth-clients"] == "yes" && (new["tls-port"] ?? "0") != "0"
        if requiresCertificate, old["tls-auth-clients"] != "yes" {
            concerns.append(Concern(gap: .untestedSetting, node: new.name, setting: "tls-auth-clients"))
        }

        if let count = new.databaseCount, count < old.databaseCount ?? 0 {
            concerns.append(Concern(gap: .untestedSetting, node: new.name, setting: new.databasesSetting))
        }
        if new.version == old.version, let count = new.commandCount, count < old.commandCount ?? 0 {
            concerns.append(Concern(gap: .untestedSetting, node: new.name, setting: "rename-command"))
        }
        return concerns
    }

    private func writes(after old: Server, by new: Server, replicaCount: Int) -> [Concern] {
        var concerns: [Concern] = []
        func add(_ obstacle: OutlookObstacle, by setting: String) {
            concerns.append(Concern(obstacle: obstacle, node: new.name, setting: setting, value: new[setting]))
        }

        let memoryLimit = "\(new.maxMemory ?? .max)"
        switch new.refusalsAsMaster(goodReplicas: replicaCount).first {
        case .tooFewReplicas:
            add(.rejectsWrites, by: "min-replicas-to-write")
        case .outOfMemory:
            concerns.append(Concern(obstacle: .rejectsWrites, node: new.name, setting: "maxmemory", value: memoryLimit))
        case .saveFailed:
            add(.rejectsWrites, by: "stop-writes-on-bgsave-error")
        default:
            guard new.isAtMemoryLimit, new.maxMemory ?? .max < old.maxMemory ?? .max else { break }
            concerns.append(Concern(obstacle: .evictsKeys, node: new.name, setting: "maxmemory", value: memoryLimit))
        }

        if !new.hasAllSettings { concerns.append(Concern(gap: .settingsDenied, node: new.name)) }
        return concerns
    }

    func userConcern(from old: Server, to new: Server) -> Concern? {
        guard old.credentials.access.hasAllUsers else {
            // A Sentinel has no clients that write, and saves each change by itself.
            return old.isSentinel ? nil : Concern(gap: .usersDenied, node: old.name)
        }
        guard new.credentials.access.hasAllUsers else {
            return Concern(gap: new.variant == .saved ? .credentialsUnknown : .usersDenied, node: new.name)
        }
        // Before 7.2, a server lists command rules in its own words.
        let keepsRules = [old, new].allSatisfy { $0.version?.number ?? 0 >= 70_200 }
        let isSameNotation = keepsRules || old.version == new.version && old.variant == new.variant
        guard
            let change = new.credentials.access.change(
                from: old.credentials.access,
                comparesAllCommands: isSameNotation
            )
        else { return nil }
        return change.kind == .unclear
            ? Concern(gap: .differentUser, node: new.name, value: change.user)
            : Concern(obstacle: .lockedOut, node: new.name, value: change.user, detail: change.kind.rawValue)
    }

    /// Whether a new connection from one server to another would be opened and accepted, and could carry a full sync.
    func link(_ link: AuthenticationModel.Link, from origin: Server, to target: Server) -> [Concern] {
        var concerns = [connection(from: origin, to: target)].compactMap(\.self)
        let restarted = Set([origin, target].filter { $0.variant == .saved }.map(\.name))
        let answer = authentication.check(link, restarted: restarted)
        // Sentinels that may not PING each other still vote.
        let isHarmless = link.purpose == .sentinelPeer && answer.missing == "+ping"
        if answer.result.isRefusal, !isHarmless {
            concerns.append(
                Concern(
                    obstacle: .linkRefused,
                    node: origin.name,
                    peer: target.name,
                    setting: link.purpose == .replication ? "masterauth" : nil,
                    value: answer.user,
                    detail: answer.result.rawValue
                )
            )
        } else if answer.result == .unknown {
            concerns.append(Concern(gap: .credentialsUnknown, node: origin.name, peer: target.name))
        }
        if link.purpose == .replication, let writer = target.version, !writer.isDevelopment,
            let reader = origin.version, !reader.isDevelopment, reader.reads(dataOf: writer) == nil
        {
            concerns.append(Concern(gap: .newerFormat, node: target.name, peer: origin.name))
        }
        guard link.purpose == .replication, let (detail, setting) = syncObstacle(from: origin, to: target) else {
            return concerns
        }
        let value = setting.flatMap { origin[$0] }
        return concerns + [
            Concern(
                obstacle: .cannotSync,
                node: origin.name,
                peer: target.name,
                setting: setting,
                value: value,
                detail: detail
            )
        ]
    }

    private func syncObstacle(from replica: Server, to master: Server) -> (
        detail: String, setting: String?
    )? {
        if !master.missingCommands.isDisjoint(with: ["psync", "replconf"]) { return ("command", nil) }
        if let usesTLS = replica["tls-replication"], master.hasAllSettings {
            let lacksPort = master[usesTLS == "yes" ? "tls-port" : "port"] ?? "0" == "0"
            // Sentinels pass on the port that the server has announced as a replica.
            let getsOtherPort =
                listings.hasSentinels && master.role == .replica
                && master["tls-replication"] != usesTLS
            if lacksPort || getsOtherPort { return ("tls", "tls-replication") }
        }
        guard let writer = master.version, let reader = replica.version, let format = writer.rdbVersion else {
            return nil
        }
        return reader.reads(rdb: format) == false && !writer.adaptsRDB(for: reader) ? ("version", nil) : nil
    }

    /// Whether anything shows what becomes of a new connection between two servers.
    func isConnectionTested(from origin: NodeName, to target: NodeName) -> Bool {
        let shareAddress = origin.endpoint.map { $0.host == target.endpoint?.host } == true && !network.isTranslated
        // The connections of this scan are the test for the host that runs rcdoctor.
        return shareAddress || network.shareHost(origin, target) || startup.launches[origin]?.isLocal == true
            || network.probe(from: origin, to: target) != nil
    }

    /// Nil if the port is open, or if no attempt was made from that host.
    private func connection(from origin: Server, to target: Server) -> Concern? {
        guard let probe = network.probe(from: origin.name, to: target.name), !probe.isOpen else { return nil }
        return concern(about: probe)
    }

    func concern(about probe: NetworkEvidence.PeerProbe) -> Concern {
        guard probe.isConclusive else {
            return Concern(gap: .connectionUntested, node: probe.origin, peer: probe.target)
        }
        return Concern(
            obstacle: .noConnection,
            node: probe.origin,
            peer: probe.target,
            value: probe.address,
            detail: probe.isBus ? "bus" : "client"
        )
    }
}
