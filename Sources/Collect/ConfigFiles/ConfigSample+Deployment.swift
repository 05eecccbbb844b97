package import ClusterModel
package import Facts
import Platform

/// A connection to a master that will fail, according to the files.
struct PredictedFailure {
    let obstacle: ReplicationObstacle
    var why: String

    var result: ProbeResult {
        switch obstacle {
        case .noTLSPort: .tls
        case .noNetwork: .unresolvable
        case .tlsOnly, .publishedPort, .loopback, .wrongPort: .refused
        }
    }
}

extension ConfigSample {
    package var container: Container? { start?.container }

    /// Whether the server runs in a container with its own network namespace.
    var hasOwnNetwork: Bool { container?.usesHostNetwork == false }

    var hasOwnLoopback: Bool { hasOwnNetwork && container?.sharesNetworkOf == nil }

    /// Whether the file configures a Sentinel.
    package var isSentinel: Bool { start?.isSentinel ?? (last("sentinel") != nil && !isYes("cluster-enabled")) }
    var sentinel: SentinelFile? { isSentinel ? SentinelFile(self) : nil }

    /// Whether the port and role are those of the default config file.
    var isStock: Bool { port == (isSentinel ? 26379 : 6379) && master == nil }

    var options: [PartialText] { start?.options.map(\.text) ?? [] }

    /// The examined config file that the server starts with, if the file is used unmodified.
    var ownFile: String? {
        guard let start, let path = start.config, start.files.written[start.files.location(path)] == nil else {
            return nil
        }
        return start.files.onDisk(path)?.rendered
    }

    /// The examined files that its settings come from.
    var sources: Set<String> { Set(lines.lines.map(\.file) + [start == nil ? file : ownFile].compactMap(\.self)) }

    /// The address in `replicaof`.
    package var master: Endpoint? {
        guard let arguments = last("replicaof")?.directive.values, arguments.count == 2,
            let port = UInt16(arguments[1]), port > 0
        else { return nil }
        return Endpoint(host: arguments[0], port: Int(port))
    }

    /// Whether something that could not be read may make the server a replica, or give it replicas.
    var hasUnknownRole: Bool {
        !isComplete || hasUnexaminedDataServers || lines.unresolvedSettings.contains("replicaof")
    }

    func path(of directive: String) -> String? { text(directive).map { FilePath.absolute($0, in: dataDirectory) } }

    package var nodesPath: String { copiedNodesConf ?? FilePath.absolute(nodesFile, in: dataDirectory) }

    /// The addresses of the masters that the server replicates or monitors.
    var masterAddresses: [Endpoint] { sentinel?.monitors.compactMap(\.address) ?? [master].compactMap(\.self) }

    /// The masters, replicas and Sentinels that the file names, at the addresses by which rcdoctor reaches them.
    package var listedPeers: [Endpoint] {
        let known = sentinel?.monitors.flatMap { $0.knownReplicas + $0.knownSentinels } ?? []
        return (masterAddresses + known).map(externalAddress)
    }

    /// The links that a Sentinel has saved for each master, with the config epoch of that master.
    package var monitoredLinks: [(group: String, epoch: Int, links: [RecordedLinkFact])] {
        (sentinel?.monitors ?? []).compactMap { monitor in
            guard let master = monitor.address.map(externalAddress).map(NodeName.init) else { return nil }
            let links = monitor.knownReplicas.map(externalAddress).map {
                RecordedLinkFact(node: NodeName($0), master: master, bySentinel: true, promoted: false)
            }
            return (monitor.name.rendered, monitor.configEpoch, links)
        }
    }

    private func externalAddress(_ address: Endpoint) -> Endpoint {
        node.endpoint.map(address.advertised(by:)) ?? address
    }

    /// Returns the server that this one reaches at an address; nil if none matches, or more than one.
    ///
    /// `isAssumed` is set for a master whose port matches and whose files do not give that address.
    func server(at address: Endpoint, in directory: ServerDirectory) -> (config: ConfigSample, isAssumed: Bool)? {
        let linkedService = container?.links[PartialText(address.host)]
        let address = Endpoint(host: linkedService?.rendered ?? address.host, port: address.port)
        // A pod is reached as pod.service.namespace, a Service as service.namespace.
        let names = [address.host, address.hostIsAddress ? "" : String(address.host.prefix { $0 != "." })]
        let localNames = address.isOnlyLocal ? [host, "127.0.0.1"] : []
        let others = directory.servers(named: names + localNames).filter { $0.file != file }
        // The name of a container with a single server identifies that server, even if the port is wrong.
        if !hasUnexaminedDataServers, let named = others.filter({ addresses($0, by: address) }).only {
            return (named, isDeploymentAssumed)
        }
        let listening = others.filter { $0.listens(on: address.port) }
        let matching = listening.filter { other in
            guard address.isOnlyLocal else { return names.contains(where: other.matches) }
            return other.host == host || !hasOwnNetwork && other.host == "127.0.0.1"
        }
        guard matching.isEmpty, !(address.isOnlyLocal && hasOwnNetwork) else {
            // A Service may lead to several pods.
            let pod = matching.first { $0.container != nil && $0.master == nil }
            return (matching.only ?? pod).map { ($0, isDeploymentAssumed) }
        }
        guard !hasUnexaminedDataServers else { return nil }
        let possible = directory.masters(possiblyAt: address).lazy.filter { other in
            guard other.file != file else { return false }
            // A master with a network address may also listen on loopback, but may be on another host.
            if other.boundHost != nil {
                return boundHost == nil && !other.hasOwnNetwork && address.isOnlyLocal && other.listens(at: address)
            }
            guard other.hasOwnNetwork else { return other.port == address.port }
            return other.container?.ports.contains { $0.outside == address.port && $0.inside == other.port } == true
        }
        return Array(possible.prefix(2)).only.map {
            ($0, isDeploymentAssumed || !(address.isOnlyLocal && $0.hasOwnNetwork))
        }
    }

    /// The name of the server that this one reaches at an address, or else the address.
    func name(ofServerAt address: Endpoint, in directory: ServerDirectory) -> NodeName {
        let name = server(at: address, in: directory)?.config.node
        return NodeName(name?.endpoint ?? externalAddress(address))
    }

    /// Arguments that refer to a variable that the pod does not define; the text is its name.
    var variableProblems: [ConfigProblem] {
        (container?.undefinedVariables ?? [:]).sorted { $0.key < $1.key }.map { name, place in
            ConfigProblem(file: place.file, line: place.line, kind: "undefined-variable", text: name)
        }
    }

    /// Whether an address names this other container, whatever the port.
    private func addresses(_ other: ConfigSample, by address: Endpoint) -> Bool {
        guard container?.networks != nil, let target = other.container, target.networks != nil,
            other.file != file, !other.isSentinel
        else { return false }
        // A name with a domain may also exist outside.
        return (address.hostIsAddress || !address.host.contains("."))
            && ([target.name] + target.aliases.map(\.rendered)).contains(address.host)
    }

    /// Why this server can't connect to another one at an address; nil unless the failure is certain.
    func networkObstacle(to other: ConfigSample, at address: Endpoint) -> PredictedFailure? {
        if address.hostIsAddress, !address.isOnlyLocal, !other.hasOwnNetwork, other.remoteAccess == .loopback {
            return PredictedFailure(obstacle: .loopback, why: "the master listens only on a loopback address")
        }
        guard isComplete, addresses(other, by: address), let own = container?.networks,
            let target = other.container, let networks = target.networks
        else { return nil }
        // Another compose file may refer to the same network by another name.
        if own.isDisjoint(with: networks), !address.hostIsAddress, !isDeploymentAssumed {
            return PredictedFailure(obstacle: .noNetwork, why: "the two services have no network in common")
        }
        // Another image may run a proxy next to the server.
        guard other.isComplete, target.build == nil, ![.custom, .other].contains(target.image.family),
            let port = other.port, !other.listens(on: address.port)
        else { return nil }
        let isPublished = target.ports.contains { $0.outside == address.port }
        let hint = isPublished ? "; a published port applies only outside the container network" : ""
        return PredictedFailure(
            obstacle: isPublished ? .publishedPort : .wrongPort,
            why: "the target container listens on port \(port)\(hint)"
        )
    }

    /// Why the TLS settings keep this replica or Sentinel from connecting to a master; nil if they fit or are unknown.
    func tlsObstacle(to master: ConfigSample) -> PredictedFailure? {
        guard isComplete, master.isComplete else { return nil }
        if isYes("tls-replication") {
            let why = "\(place("tls-replication")): tls-replication yes, and \(master.node) has no tls-port"
            return master.tlsPort == nil ? PredictedFailure(obstacle: .noTLSPort, why: why) : nil
        }
        let why = "\(master.place("port")): port 0, and \(node) does not have tls-replication yes"
        return master.plainPort == 0 ? PredictedFailure(obstacle: .tlsOnly, why: why) : nil
    }

    /// Whether the config file is a writable single-file mount, which the server cannot rewrite.
    ///
    /// Up to 6.0 a server rewrites its file in place; later versions rename a new file over it.
    var isFileMountedAlone: Bool {
        guard let start, let path = start.config, let mount = start.files.mount(of: path) else { return false }
        let versionNumber = release?.version.number ?? .max
        return mount.target == path.normalizedPath && !mount.isReadOnly
            && versionNumber >= 60_200
    }

    /// Identifies the config file that the server is started with, unless the server cannot rewrite that file.
    var rewrittenFile: String? {
        guard let start, let path = start.config, !isFileMountedAlone, start.files.mount(of: path)?.isReadOnly != true
        else { return nil }
        return start.files.location(path).isKnown ? files.identity(path.rendered) : nil
    }

    /// Where the port of this Sentinel is published, if it gives clients an address of the containers' network.
    func publication(of sentinel: SentinelFile, for master: ConfigSample, at host: String) -> String? {
        guard isComplete, hasOwnNetwork, master.hasOwnNetwork, master.matches(name: host),
            sentinel.settings["announce-hostnames"]?.rendered.lowercased() != "yes"
        else { return nil }
        return container?.ports.first { $0.inside == port }?.place.description
    }

    /// Whether the files give the server this host name or IP address.
    func matches(name: String) -> Bool {
        ([host] + (container?.aliases.map(\.rendered) ?? []) + (hasOwnNetwork ? [] : boundAddresses)).contains(name)
    }

    /// The directive with the host that the server announces.
    var announceDirective: String {
        isSentinel ? "sentinel" : clusterEnabled == true ? "cluster-announce-ip" : "replica-announce-ip"
    }

    /// The address that the server announces as a cluster node, replica or Sentinel; nil if none is set or known.
    var announced: Endpoint? {
        if let settings = sentinel?.settings {
            return announcedAddress(host: settings["announce-ip"]?.rendered, port: settings["announce-port"]?.rendered)
        }
        let prefix = clusterEnabled == true ? "cluster-announce-" : "replica-announce-"
        guard !lines.unresolvedSettings.contains(where: { $0.hasPrefix(prefix) }) else { return nil }
        let announcedPort = text(prefix + "port").flatMap { $0 == "0" ? nil : $0 }
        let ownHost = clusterEnabled == true && announcedPort != nil ? host : nil
        return announcedAddress(host: text(prefix + "ip") ?? ownHost, port: announcedPort)
    }

    private func announcedAddress(host: String?, port announcedPort: String?) -> Endpoint? {
        let port = announcedPort == nil || announcedPort == "0" ? port : announcedPort.flatMap { Int($0) }
        guard isComplete, let host = host.flatMap(Endpoint.plainHost), let port else { return nil }
        return Endpoint(host: host, port: port)
    }

    /// Whether other containers can't reach the server at an address: it is another container's, or has another port.
    func isUnreachable(at address: Endpoint, among servers: [ConfigSample]) -> Bool {
        guard hasOwnLoopback, container?.build == nil, container?.isPod == false || address.host == host else {
            return false
        }
        if matches(name: address.host) { return !listens(on: address.port) }
        let others = servers.filter { $0.hasOwnLoopback && $0.host != host }
        return others.contains { address.isOnlyLocal ? isSentinel && $0.isSentinel : $0.matches(name: address.host) }
    }

    /// The address that this replica announces, if the replica is unreachable there.
    private func unreachableReplicaAddress(among servers: [ConfigSample]) -> String? {
        guard master != nil, let address = announced else { return nil }
        return isUnreachable(at: address, among: servers) ? address.description : nil
    }

    /// Describes the server's container; nil if no deployment describes the container.
    ///
    /// - Parameter servers: All servers of the same deployment.
    package func containerFact(among servers: [ConfigSample]) -> ContainerFact? {
        guard let start, let container, container.isDescribed, let deployment else { return nil }
        let isCluster = clusterEnabled == true
        let published = hasOwnNetwork && container.arePortsKnown ? container.ports.first { $0.inside == port } : nil
        func isKept(_ path: String) -> Bool? { isComplete ? start.files.mount(of: path)?.isKept ?? false : nil }
        let saves = text("save").map { !$0.isEmpty } ?? false
        let variable = container.ignoredVariable.flatMap { name -> String? in
            let hasEffect =
                name.hasSuffix("PASSWORD")
                ? ["requirepass", "masterauth", "aclfile", "user"].contains { last($0) != nil }
                : master != nil || container.variables[name].map { Role(reported: $0.rendered) != .replica } == true
            return hasEffect || isSentinel || !isComplete || name.hasSuffix("HOST") ? nil : name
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
            persists: !isSentinel && (isYes("appendonly") || saves),
            dataPath: dataDirectory,
            dataKept: isKept(dataDirectory),
            nodesPath: isCluster ? nodesPath : nil,
            nodesKept: isCluster ? isKept(nodesPath) : nil,
            memoryLimit: container.memoryLimit?.bytes,
            memoryLimitAt: container.memoryLimit?.place.description,
            maxmemory: text("maxmemory").flatMap { Int(SettingText.normalized($0, of: "maxmemory")) },
            spread: container.isPod && !isSentinel ? container.isSpread : nil,
            replicated: isCluster || isSentinel || last("replicaof") != nil
                || lines.unresolvedSettings.contains("replicaof")
                || container.isPod && !isComplete
                || servers.contains { $0.master.map { matches(name: String($0.host.prefix { $0 != "." })) } == true },
            ignoredVariable: variable,
            isMainProcess: container.startsServerDirectly && isComplete ? true : nil,
            conflict: container.conflict?.reservation.value,
            conflictKind: container.conflict?.reservation.kind.rawValue,
            conflictAt: container.conflict?.reservation.place.description,
            conflictWith: container.conflict?.service,
            closedAddress: unreachableReplicaAddress(among: servers),
            unusedVolume: isSentinel ? nil : unusedVolume,
            unreadConfig: isSentinel ? nil : unreadConfig(among: servers)
        )
    }

    /// How the server treats a client on another host; nil if that is unknown.
    var remoteAccess: RemoteAccess? {
        guard isComplete, !lines.unresolvedSettings.contains("bind") else { return nil }
        if isOnlyLocal || port == 0 { return .loopback }
        if hasPassword || tlsPort != nil { return .authenticated }
        if isVersion(atLeast: 30_200) == false { return .open }
        // A Sentinel starts with protected mode off (`initSentinelConfig` in `sentinel.c`).
        guard last("protected-mode") == nil ? !isSentinel : isYes("protected-mode") else { return .open }
        // The start scripts of other images may turn protected mode off.
        if let container, container.image.family != .official { return nil }
        guard last("bind") != nil else { return .protected }
        return isVersion(atLeast: 70_000).map { $0 ? .protected : .open } ?? .protectedSince7
    }

    /// Compares the server's version with a number such as 70000; nil if the files do not decide.
    func isVersion(atLeast number: Int) -> Bool? {
        if let release { return release.version.number >= number }
        guard let oldest = container?.image.oldestVersion, oldest >= number else { return nil }
        return true
    }

    private func announcementKind(among servers: [ConfigSample]) -> String? {
        let names = ["cluster-announce-ip", "cluster-announce-hostname"]
        guard isComplete, lines.unresolvedSettings.isDisjoint(with: names) else { return nil }
        guard let address = text(names[0]) else {
            // Nodes that share a loopback interface can use it; clients can too if the published ports match.
            let mayUseLoopback = servers.filter { $0.clusterEnabled == true }.allSatisfy { node in
                node.host == host
                    && container?.ports.contains { $0.inside == node.port && $0.outside == node.port } == true
            }
            return text(names[1]) == nil && !mayUseLoopback ? "nothing" : nil
        }
        let hasPeerElsewhere = servers.contains { $0.clusterEnabled == true && $0.hasOwnLoopback && $0.host != host }
        if HostKind(address) != .network, hasOwnLoopback, hasPeerElsewhere { return "loopback" }
        if HostKind(address) != .network, hasUnexaminedDataServers { return nil }
        let inside = servers.flatMap { [$0.host] + ($0.container?.aliases.map(\.rendered) ?? []) }
        let short = String(address.prefix { $0 != "." })
        return inside.contains(address) || inside.contains(short) || address.hasPrefix("172.") ? "inside" : "outside"
    }
}
