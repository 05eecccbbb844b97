package import ClusterModel
package import Facts
import Foundation

/// One node's parsed replies at one moment.
package struct NodeSample: Sendable {
    /// The address that identifies the node; for a seed, its cluster address may replace the requested one.
    package var endpoint: Endpoint {
        didSet { name = NodeName(endpoint) }
    }
    /// The node's name in facts and reports, which is its endpoint as text.
    package private(set) var name: NodeName
    /// The address that was requested: a user-supplied name, or one reported by another node.
    package let requestedEndpoint: Endpoint
    /// Whether the user named this node, as opposed to it being discovered.
    package var isSeed: Bool
    /// Whether its address was only guessed, which is possible where no passwords are in use.
    package var isGuessed = false
    package var state: NodeState
    /// The error message that explains a state other than `answered`.
    package var detail: String?
    package var origin = Origin.observed
    /// Set if the state is `tls`.
    package var tlsFailure: ConnectionResult?
    package var obstacle: ScanObstacle?
    package var connectMilliseconds: Double?
    /// The certificate that it presented, or the one in its files.
    package var certificate: ServerCertificate?
    /// With --sni, the certificate is checked against that name, whatever the host.
    package var usesServerName = false
    /// The round-trip time of the whole first batch.
    package var replyMilliseconds: Double?
    package var info: InfoText?
    /// The reply to CLUSTER NODES; nil outside a cluster, or if the query failed.
    package var nodes: ClusterNodes?
    package var clusterInfo: ClusterInfo?
    /// Settings, passwords included; these stay in memory.
    package var config: ConfigReply?
    /// The node's clock, Unix time in milliseconds.
    package var clockMilliseconds: Int64?
    /// This host's clock half-way between request and reply, Unix time in milliseconds.
    package var localMilliseconds: Int64?
    /// When the replies to the first batch arrived.
    package var answeredAt: ContinuousClock.Instant?
    /// Whether the default user requires a password; nil if unknown.
    package var authRequired: Bool?
    /// For a stopped server, returns the file and line of a setting; the line is nil for a default value.
    package var settingLocation: (@Sendable (_ name: String) -> (file: String, line: Int?))?
    /// Its view as a Sentinel.
    package var sentinel: SentinelView?
    /// Its replies to the second batch; nil if not sent.
    package var details: DetailFacts?
    /// Whether it is a Sentinel to which rcdoctor could not authenticate; `isSentinel` is then false.
    package var isLockedSentinel = false
    /// Rejected queries, with the server's error.
    package var refusals: [CollectorName: String] = [:]
    /// The queries of the first batch that were left when the connection failed or timed out.
    package var unansweredQueries: Set<NodeQuery> = []

    package init(endpoint: Endpoint, seed: Bool, state: NodeState, detail: String? = nil) {
        self.endpoint = endpoint
        name = NodeName(endpoint)
        requestedEndpoint = endpoint
        self.isSeed = seed
        self.state = state
        self.detail = detail
    }

    /// The cluster node ID, or the run ID outside a cluster.
    package var id: NodeID? {
        if let nodes { return nodes.myself?.id }
        return state == .answered ? info?["run_id"].flatMap { NodeID($0) } : nil
    }

    /// Whether the node responded, or failed in a way that shows why it can't serve clients.
    package var isExamined: Bool { [.answered, .unresponsive, .busy, .loading, .maxClients].contains(state) }

    /// Whether the connection failed or timed out before the node had replied to all queries.
    package var hasMissingReplies: Bool {
        !unansweredQueries.isEmpty || sentinel?.hasMissingReplies == true || details?.unansweredQueries.isEmpty == false
    }

    /// Why it could not be examined, with its address.
    package var failure: String {
        let detail = detail ?? state.rawValue
        return detail.contains(name.text) ? detail : "\(name): \(detail)"
    }

    /// Renames a node given by its external address or socket to the address that other nodes use.
    package mutating func adoptInternalName(_ routes: Routes) {
        if endpoint.port == 0 {
            let advertised = nodes?.myself?.endpoint
            let port = info?.integer("tcp_port").flatMap { $0 > 0 ? $0 : nil }
            if let own = advertised ?? port.map({ Endpoint(host: "127.0.0.1", port: $0) }) { endpoint = own }
        } else if !routes.isEmpty, let own = nodes?.myself?.endpoint, routes.address(of: own) == .tcp(endpoint) {
            endpoint = own
        }
    }

    /// Whether it may hide the keys of slots that it neither owns nor imports, as Redis does since atomic slot migration
    /// (8.4; measured on 8.6.2 and 8.8.0).
    package var hidesForeignKeys: Bool {
        info.flatMap { ServerVersion(info: $0) }.map { $0.flavour != .valkey && $0.number >= 80_400 } ?? false
    }

    /// The permissions of an ACL user on this node.
    package func rules(of user: String) -> ACLRules? { details?.users.first { $0.user == user } }

    package var hasTooManyClientsToList: Bool {
        guard let clients = info?.integer("connected_clients") else { return false }
        return clients > DetailQuery.clientLimit
    }

    /// The version as a number, such as 70211 for 7.2.11; 0 if unknown.
    package var versionNumber: Int { info.flatMap { ServerVersion(info: $0) }?.number ?? 0 }

    /// Whether an ACL user of this node has a password; nil if the users could not be listed.
    package func hasUser(withPassword password: Secret) -> Bool? {
        guard let users = details?.users, !users.isEmpty else { return nil }
        return users.contains { !$0.nopass && $0.accepts(password) }
    }

    /// Whether an ACL user exists on this node; nil if the users could not be listed.
    package func hasUser(_ name: String) -> Bool? {
        guard let users = details?.users, !users.isEmpty else { return nil }
        return users.contains { $0.user == name }
    }
}

// MARK: - Discovery

extension NodeSample {
    /// Whether the replies identify a Sentinel, or a server without cluster mode.
    package var isOutsideCluster: Bool {
        guard nodes == nil, let info, let refusal = refusals[.clusterNodes] else { return false }
        // A server that is loading data or running a long script reports nothing else.
        return info["cluster_enabled"] != "1"
            && (info["cluster_enabled"] == "0" || CollectionStatus(refusal: refusal) != .denied)
            && !["LOADING", "BUSY"].contains { refusal.hasPrefix($0) }
    }

    /// Whether the node requires or holds a password, which a probe or a repair could pass to another node.
    package var hasPasswords: Bool {
        authRequired == true || config?["masterauth"]?.isEmpty == false
            || details?.users.contains { $0.passwordCount > 0 } == true
    }

    /// The port that may have been meant: the client port where a bus port was named, or a Sentinel's where no server listens.
    package var alternateEndpoint: Endpoint? {
        let isBus = [.closed, .notRedis].contains(state) && endpoint.port > NodePorts.busOffset
        if isBus { return Endpoint(host: endpoint.host, port: endpoint.port - NodePorts.busOffset) }
        return state == .refused && endpoint.port == 6379 ? Endpoint(host: endpoint.host, port: 26_379) : nil
    }

    package var isSentinel: Bool { (info?["server_mode"] ?? info?["redis_mode"]) == "sentinel" }

    /// The node's master and replicas, and the servers that it monitors as a Sentinel; empty for a cluster node.
    package var neighbours: [Endpoint] {
        guard nodes == nil else { return [] }
        var advertised = sentinel?.endpoints ?? []
        // An unresolvable master name also blocks the replicas, so they may be unable to report it themselves.
        if info?["sentinel_tilt"] == "1" { advertised += sentinel?.mastersOfOrphans ?? [] }
        if let replication = info.flatMap({ ReplicationInfo($0) }) {
            if let host = replication.masterHost, let port = replication.masterPort {
                advertised.append(Endpoint(host: host, port: port))
            }
            advertised += replication.replicas.map { Endpoint(host: $0.ip, port: $0.port) }
        }
        // Tools that only read the replication stream announce no port.
        return advertised.filter { !$0.host.isEmpty && Endpoint.validPorts.contains($0.port) }.map {
            $0.advertised(by: endpoint)
        }
    }

    /// The master's address, if an attacker may have set it.
    ///
    /// The server has no password, a client has sent REPLICAOF, and the address is on the public internet.
    package var suspectedMaster: Endpoint? {
        guard authRequired == false, let link = brokenLink, let host = link.masterHost, let port = link.masterPort,
            AddressRange.isPublic(host), let details, details.calls(of: ["replicaof", "slaveof"]) > 0
        else { return nil }
        let mayHaveLostOwnMaster = !link.neverConnected && AddressRange.isPublic(endpoint.host)
        return mayHaveLostOwnMaster ? nil : Endpoint(host: host, port: port)
    }

    /// Where this replica looks for its master, if the cluster has lost the master's address.
    package var masterWithoutAddress: Endpoint? {
        guard let nodes, let master = nodes.myself?.masterID, nodes[master]?.endpoint == nil,
            let link = info.flatMap({ ReplicationInfo($0) }), let host = link.masterHost, let port = link.masterPort,
            !host.isEmpty, port > 0
        else { return nil }
        return Endpoint(host: host, port: port)
    }

    /// Addresses of this master's connected replicas, if they outnumber its replicas that were reached as members.
    package func unlistedReplicas(_ reached: Set<NodeID>) -> [Endpoint] {
        guard nodes != nil, let id, let replicas = info.flatMap({ ReplicationInfo($0) })?.replicas, !replicas.isEmpty,
            replicas.count > nodes?.attachedReplicas(of: id).count(where: { reached.contains($0.id) }) ?? 0
        else { return [] }
        return replicas.filter { !$0.ip.isEmpty && $0.port > 0 }.map { Endpoint(host: $0.ip, port: $0.port) }
    }
}

// MARK: - Addresses

extension NodeSample {
    /// Whether `endpoint` is the local end of a tunnel or a published port, which other servers cannot use.
    package var isBehindTunnel: Bool {
        details?.isForwarded == true && endpoint.isOnlyLocal && nodes?.myself?.endpoint != endpoint
    }

    /// The server's own end of the connection from rcdoctor, which is behind any NAT; nil without CLIENT LIST.
    package var localAddress: Endpoint? { details?.ownConnection?.server }

    /// Addresses under which other servers may reach it, the likeliest first.
    package var internalEndpoints: [Endpoint] {
        let advertised = nodes?.myself?.endpoint
        return (isBehindTunnel ? [advertised, localAddress] : [endpoint, advertised]).compactMap(
            \.self
        )
    }

    /// The host that it announces: reaching a node at another address doesn't put it on another host.
    package var announcedHost: String {
        guard let host = nodes?.myself?.host, !host.isEmpty else { return endpoint.host }
        return host
    }

    /// The hosts at which it was reached, and those that it announces.
    package var ownHosts: [String] {
        [requestedEndpoint.host, endpoint.host, nodes?.myself?.host, nodes?.myself?.hostname].compactMap(\.self)
    }

    /// Whether the server replied, even if with an authentication or permission error.
    package var isResponsive: Bool {
        switch state {
        case .answered, .noPassword, .wrongPassword, .noPermission: true
        default: false
        }
    }

    /// Its replication state, if it is a replica whose link is down.
    package var brokenLink: ReplicationInfo? {
        guard let info, info.role == .replica, info["master_link_status"] == "down" else { return nil }
        return ReplicationInfo(info)
    }

    package func listens(at link: ReplicationInfo) -> Bool {
        clientEndpoints.contains { $0.host == link.masterHost && $0.port == link.masterPort }
    }
}

// MARK: - Ports

extension NodeSample {
    /// Its ports according to its settings, or without CONFIG GET according to the listeners in INFO (7.2+).
    package var ports: NodePorts {
        NodePorts(version: info.flatMap { ServerVersion(info: $0) }) { name in
            guard config == nil, let type = ["port": "tcp", "tls-port": "tls"][name] else { return config?[name]?.text }
            let listener = info?.entries(withPrefix: "listener").first { $0.value.hasPrefix("name=\(type),") }
            return listener.flatMap { InfoPairs($0.value).integer("port") }.map { String($0) }
        }
    }

    /// Whether rcdoctor is connected to it over TLS.
    package var usesTLS: Bool { certificate != nil && origin == .observed }

    /// `endpoint`, and the same host with its other client port if it has two.
    package var clientEndpoints: Set<Endpoint> {
        let ports = ports
        return Set([nil, false, true].map { ports.address(endpoint, usingTLS: $0) })
    }

    /// Its client ports and its bus port, which is assumed to be the default if it is unknown.
    package var allPorts: [Int] {
        clientEndpoints.map(\.port) + [busEndpoint?.port ?? endpoint.port + NodePorts.busOffset]
    }

    /// The cluster bus address that it announces to the other nodes.
    ///
    /// CONFIG SET tls-cluster changes the announced port, but neither the listening socket nor the node's own line in
    /// CLUSTER NODES (Redis 6.2.6 to 8.8.0, Valkey 9.1.0).
    package var busEndpoint: Endpoint? {
        guard let own = nodes?.myself else { return nil }
        let ports = ports
        let announced = ports.hasPlainAndTLS && config != nil ? ports.announcedBus : own.busPort
        return Endpoint(host: announcedHost, port: announced ?? own.port + NodePorts.busOffset)
    }

    /// The port on which its cluster bus listens; nil if its settings are unknown.
    ///
    /// cluster-announce-bus-port hides the real port, so then this is the port that a restart would open.
    package var listeningBusPort: Int? {
        guard let own = nodes?.myself, config != nil else { return nil }
        let ports = ports
        return ports.announcedBus == ports.bus ? own.busPort ?? ports.bus : ports.bus
    }

    /// Gives an address of this node the port, TLS or plain, to which `sender` connects for a purpose.
    ///
    /// - Parameter sender: if its settings are unknown, they are assumed to be those of this node.
    package func address(_ address: Endpoint, for purpose: NodePorts.Purpose, from sender: NodeSample?) -> Endpoint {
        let ports = ports
        return ports.address(address, usingTLS: sender?.ports.usesTLS[purpose] ?? ports.usesTLS[purpose])
    }

    /// The address under which its master is likely to list it.
    package var addressAsReplica: Endpoint {
        address(internalEndpoints.first ?? endpoint, for: .replication, from: nil)
    }

    /// The offset from the port type (TLS or plain) that the node lists for peers to the type that this scan uses.
    ///
    /// Nil if the two are the same kind.
    package var listedPortOffset: Int? {
        let ports = ports
        guard let plain = ports.plain, let tls = ports.tls else { return nil }
        let listsTLS = nodes == nil ? ports.usesTLS[.replication] ?? usesTLS : usesTLS && !ports.listsOnlyPlainPorts
        if listsTLS == usesTLS { return nil }
        return usesTLS ? tls - plain : plain - tls
    }
}

// MARK: - Replication IDs

extension NodeSample {
    /// Whether either node was a replica of the other before its promotion, according to `master_replid2`.
    package func sharesReplicationID(with other: NodeSample) -> Bool {
        wasReplica(of: other) || other.wasReplica(of: self)
    }

    /// Whether `master_replid2` is set, as it is after a promotion.
    package var hasFormerReplicationID: Bool { info?["master_replid2"]?.contains { $0 != "0" } ?? false }

    private func wasReplica(of other: NodeSample) -> Bool {
        hasFormerReplicationID && other.info?["master_replid"] == info?["master_replid2"]
    }
}

extension NodeSample {
    /// Whether the server has rejected the handshake of a replica since its start (6.2 and later).
    package var hasRejectedReplica: Bool {
        let stats = details?.commandStats.first { $0.field == "cmdstat_replconf" }
        let rejectedCalls = stats.flatMap { InfoPairs($0.value).integer("rejected_calls") } ?? 0
        return rejectedCalls > 0
    }

}
