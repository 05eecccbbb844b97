import ClusterModel
package import Deployments
package import Facts
import Platform

extension ConfigSample {
    package var container: Container? { start?.container }

    /// Whether loopback and its ports are those of a container.
    var hasOwnNetwork: Bool { container?.usesHostNetwork == false }

    private var hasOwnLoopback: Bool { hasOwnNetwork && container?.sharesNetworkOf == nil }

    var isSentinel: Bool { start?.isSentinel ?? (last("sentinel") != nil && !isYes("cluster-enabled")) }
    var sentinel: SentinelFile? { isSentinel ? SentinelFile(self) : nil }

    /// Whether it has the port and the role of the file that comes with a server.
    var isStock: Bool { port == (isSentinel ? 26379 : 6379) && master == nil }

    var options: [String] { start?.options.map(\.text) ?? [] }

    /// The examined file that it is started with, if it reads that file as it is.
    var ownFile: String? {
        guard let start, let path = start.config, start.files.written[start.files.location(path)] == nil else {
            return nil
        }
        return start.files.onDisk(path)
    }

    /// The examined files that its settings come from.
    var sources: Set<String> { Set(lines.lines.map(\.file) + [start == nil ? file : ownFile].compactMap(\.self)) }

    /// The address in `replicaof`.
    var master: Endpoint? {
        guard let arguments = last("replicaof")?.directive.values, arguments.count == 2,
            let port = UInt16(arguments[1]), port > 0
        else { return nil }
        return Endpoint(host: arguments[0], port: Int(port))
    }

    func path(of directive: String) -> String? { text(directive).map { FilePath.absolute($0, in: dataFolder) } }

    package var nodesPath: String { FilePath.absolute(nodesFile, in: dataFolder) }

    /// The server that this one reaches at an address; nil if that is not known.
    func server(at address: Endpoint, among servers: [ConfigSample]) -> ConfigSample? {
        let others = servers.filter { !$0.isSentinel && $0.file != file }
        let listening = others.filter { [$0.plainPort, $0.tlsPort].contains(address.port) }
        if address.isOnlyLocal, hasOwnNetwork { return listening.first { $0.host == host } }
        // A pod is reached as pod.service.namespace, a Service as service.namespace.
        let names = [address.host, address.hostIsAddress ? "" : String(address.host.prefix { $0 != "." })]
        if let named = listening.first(where: { names.contains($0.host) }) { return named }
        let aliased = listening.filter { $0.container?.aliases.contains(where: names.contains) == true }
        if !aliased.isEmpty { return aliased.first { $0.master == nil } }
        // Another name of the machine: the port decides.
        let reachable = others.filter { other in
            guard other.hasOwnNetwork else { return other.port == address.port }
            return other.container?.ports.contains { $0.outside == address.port && $0.inside == other.port } == true
        }
        return reachable.count == 1 ? reachable[0] : nil
    }

    /// Arguments that refer to a variable that the pod does not define; the text is its name.
    var variableProblems: [ConfigLines.Problem] {
        (container?.undefinedVariables ?? [:]).sorted { $0.key < $1.key }.map { name, place in
            ConfigLines.Problem(file: place.file, line: place.line, kind: "undefined-variable", text: name)
        }
    }

    /// Whether its `replicaof` names this other container, whatever the port.
    func namesAsMaster(_ other: ConfigSample) -> Bool {
        guard let address = master, container?.networks != nil, let target = other.container, target.networks != nil,
            other.file != file, !other.isSentinel
        else { return false }
        // A name with a domain may also exist outside.
        return (address.hostIsAddress || !address.host.contains("."))
            && ([target.name] + target.aliases).contains(address.host)
    }

    /// Why it can't connect to the container that its `replicaof` names; nil unless that is certain.
    func networkObstacle(to other: ConfigSample) -> (result: ProbeResult, why: String)? {
        guard isComplete, namesAsMaster(other), let address = master, let own = container?.networks,
            let target = other.container, let networks = target.networks
        else { return nil }
        let line = "\(place("replicaof")): replicaof \(address.host) \(address.port)"
        if own.isDisjoint(with: networks), !address.hostIsAddress {
            return (.unresolvable, "\(line), and the two services have no network in common")
        }
        // Another image may run a proxy next to the server.
        guard other.isComplete, target.build == nil, ![.custom, .other].contains(target.image.family),
            let port = other.port, ![other.plainPort, other.tlsPort].contains(address.port)
        else { return nil }
        let isPublished = target.ports.contains { $0.outside == address.port }
        let hint = isPublished ? "; a published port counts only outside the containers' network" : ""
        return (.refused, "\(line), and that container listens on port \(port)\(hint)")
    }

    /// Whether the config file is a writable single-file mount, which the server cannot rewrite.
    ///
    /// Up to 6.0 a server rewrites its file in place; later versions rename a new file over it.
    var isFileMountedAlone: Bool {
        guard let start, let path = start.config, let mount = start.files.mount(of: path) else { return false }
        return mount.target == FilePath.normalized(path) && !mount.isReadOnly
            && release?.version.number ?? .max >= 60_200
    }

    /// Where the port of this Sentinel is published, if it gives clients an address of the containers' network.
    func publication(ofSentinelFor master: ConfigSample, at host: String) -> String? {
        guard isComplete, hasOwnNetwork, master.hasOwnNetwork, master.matches(name: host),
            !lines.lines.contains(where: { $0.directive.value.secret?.reveal().hasPrefix("announce-") == true })
        else { return nil }
        return container?.ports.first { $0.inside == port }?.place.description
    }

    func matches(name: String) -> Bool { ([host] + (container?.aliases ?? [])).contains(name) }

    /// The address that it announces as a replica, if that is its own container and a port on which nothing listens.
    private var closedReplicaAddress: String? {
        guard isComplete, hasOwnNetwork, master != nil, container?.build == nil,
            let announced = text("replica-announce-port").flatMap({ Int($0) }), announced != 0,
            ![plainPort, tlsPort].contains(announced), let name = text("replica-announce-ip"), matches(name: name)
        else { return nil }
        return Endpoint(host: name, port: announced).description
    }

    /// Describes the server's container; nil for a Sentinel, or if no deployment describes the container.
    ///
    /// - Parameter servers: All servers of the same deployment.
    package func containerFact(among servers: [ConfigSample]) -> ContainerFact? {
        guard let start, let container, container.isDescribed, let deployment, !isSentinel else { return nil }
        let isCluster = clusterEnabled == true
        let published = hasOwnNetwork && container.arePortsKnown ? container.ports.first { $0.inside == port } : nil
        func isKept(_ path: String) -> Bool? { isComplete ? start.files.mount(of: path)?.isKept ?? false : nil }
        let saves = text("save").map { !$0.isEmpty } ?? false
        let variable = container.ignoredVariable.flatMap { name -> String? in
            let hasEffect =
                name.hasSuffix("PASSWORD")
                ? ["requirepass", "masterauth", "aclfile", "user"].contains { last($0) != nil }
                : master != nil || !["slave", "replica"].contains(container.variables[name] ?? "slave")
            return hasEffect || !isComplete || name.hasSuffix("HOST") ? nil : name
        }
        return ContainerFact(
            node: node,
            deployment: deployment,
            workload: container.workload,
            platform: container.isPod ? "kubernetes" : "docker",
            source: container.place.description,
            clusterEnabled: clusterEnabled,
            port: port,
            publishedPort: published?.outside,
            publishedAt: published?.place.description,
            busPort: busPort,
            busPublished: published == nil ? nil : container.ports.contains { $0.inside == busPort },
            announces: announcementKind(among: servers),
            persists: isYes("appendonly") || saves,
            dataPath: dataFolder,
            dataKept: isKept(dataFolder),
            nodesPath: isCluster ? nodesPath : nil,
            nodesKept: isCluster ? isKept(nodesPath) : nil,
            memoryLimit: container.memoryLimit?.bytes,
            memoryLimitAt: container.memoryLimit?.place.description,
            maxmemory: text("maxmemory").flatMap { Int(SettingText.normalized($0, of: "maxmemory")) },
            spread: container.isPod ? container.isSpread : nil,
            replicated: isCluster || last("replicaof") != nil || lines.unresolvedSettings.contains("replicaof")
                || servers.contains { $0.master.flatMap { self.isReached(at: $0) } == true },
            ignoredVariable: variable,
            isMainProcess: container.startsServerDirectly && isComplete ? true : nil,
            conflict: container.conflict?.reservation.value,
            conflictKind: container.conflict?.reservation.kind.rawValue,
            conflictAt: container.conflict?.reservation.place.description,
            conflictWith: container.conflict?.service,
            closedAddress: closedReplicaAddress,
            admitsAll: isComplete
                ? text("protected-mode")?.lowercased() == "no"
                    && ["requirepass", "aclfile", "user", "bind", "tls-port"].allSatisfy {
                        last($0) == nil && !lines.unresolvedSettings.contains($0)
                    }
                : nil,
            unusedVolume: unusedVolume,
            unreadConfig: unreadConfig(among: servers)
        )
    }

    private func isReached(at address: Endpoint) -> Bool {
        ([host] + (container?.aliases ?? [])).contains(String(address.host.prefix { $0 != "." }))
    }

    private func announcementKind(among servers: [ConfigSample]) -> String? {
        let names = ["cluster-announce-ip", "cluster-announce-hostname"]
        guard isComplete, lines.unresolvedSettings.isDisjoint(with: names) else { return nil }
        guard let address = text(names[0]) else {
            // Nodes that share a loopback may meet there, and the same address works outside if the ports are the same.
            let mayUseLoopback = servers.filter { $0.clusterEnabled == true }.allSatisfy { node in
                node.host == host
                    && container?.ports.contains { $0.inside == node.port && $0.outside == node.port } == true
            }
            return text(names[1]) == nil && !mayUseLoopback ? "nothing" : nil
        }
        let hasPeerElsewhere = servers.contains { $0.clusterEnabled == true && $0.hasOwnLoopback && $0.host != host }
        if Endpoint(host: address, port: 1).isOnlyLocal, hasOwnLoopback, hasPeerElsewhere { return "loopback" }
        let inside = servers.flatMap { [$0.host] + ($0.container?.aliases ?? []) }
        let short = String(address.prefix { $0 != "." })
        return inside.contains(address) || inside.contains(short) || address.hasPrefix("172.") ? "inside" : "outside"
    }
}
