import ClusterModel
import Facts
import Platform
package import Samples
import ServerConnection

/// One cluster or replication group that config files describe, with the settings, users and roles that it starts with.
///
/// They fill the same tables as running servers, so that the same rules read them. What only a running server knows,
/// such as the state of a link or the number of its replicas, stays unknown.
package struct OfflineCluster {
    private var nodes: [NodeSample] = []
    /// Predicted results of replication and address probes.
    private var probes: [ProbeFact] = []

    /// What a scan would collect from the servers.
    package var sample: LiveSample { LiveSample(nodes: nodes, probes: probes) }

    /// A server and the contents of its files.
    private struct Server {
        let config: ConfigSample
        let endpoint: Endpoint
        /// Its users, the default one included.
        let users: [ACLRules]
        /// Bytes of its append-only files.
        let aofBytes: Int
        /// Its nodes.conf; empty for a node that was never started.
        var view: [ClusterNode]

        var name: NodeName { NodeName(endpoint) }
        var nodesFile: String { config.files.identity(config.nodesPath) }
        var own: ClusterNode? { view.first(where: \.isMyself) }
        /// Whether all its users and passwords are known.
        var hasKnownCredentials: Bool {
            config.isComplete
                && ["requirepass", "masterauth"].allSatisfy { config.last($0)?.hasUnknownSecret != true }
                && config.path(of: "aclfile").map { (try? config.files.read($0, part: .start(1))) != nil } != false
        }
        package func user(_ name: String) -> ACLRules? { users.first { $0.user == name } }
    }

    /// Models every server that has an address; the largest group of the main deployment comes first.
    package static func all(in files: FileSample) -> [OfflineCluster] {
        let users = Dictionary(files.aclFiles.map { ($0.node, $0.rules) }) { first, _ in first }
        let aofBytes = Dictionary(files.dataFiles.map { ($0.node, $0.aofBytes) }) { first, _ in first }
        return ServerGroup.all(files.configs).map { OfflineCluster($0, users: users, aofBytes: aofBytes) }
    }

    private init(_ group: ServerGroup, users: [NodeName: [ACLRules]], aofBytes: [NodeName: Int]) {
        let isCluster = group.members.contains { $0.clusterEnabled == true }
        let servers = group.members.filter { !$0.isSentinel }.compactMap { config -> Server? in
            let name = config.node
            guard let endpoint = name.endpoint else { return nil }
            return Server(
                config: config,
                endpoint: endpoint,
                users: config.usersAtStartup(defined: users[name] ?? []),
                aofBytes: aofBytes[name] ?? 0,
                view: isCluster ? Self.view(config) : []
            )
        }
        if isCluster {
            let agreement = ConvergedState(Self.assigningNewIDs(to: Self.related(servers)))
            for (server, view) in zip(agreement.servers, agreement.views) {
                add(server, view: view, planned: servers.count)
            }
            probes += agreement.clones
            for (name, address) in agreement.formerAddresses { note(name, isExpectedAt: address, result: .refused) }
            noteAnnouncements(servers)
        } else {
            for server in servers { add(server, view: nil, master: group.masters[server.name]?.endpoint) }
        }
        predictReplication(servers)
        nodes += OfflineSentinels(of: group).nodes
    }

    private static func view(_ config: ConfigSample) -> [ClusterNode] {
        guard let bytes = try? config.files.read(config.nodesPath) else { return [] }
        let conf = NodesConf.parse(String(decoding: bytes, as: UTF8.self))
        return conf.myself == nil ? [] : conf.nodes.filter { !$0.flags.contains(.handshake) }
    }

    /// Ignores the views of nodes from another cluster; a node whose address this cluster lists has the wrong
    /// nodes.conf, so its view is kept.
    private static func related(_ servers: [Server]) -> [Server] {
        var clusters = DisjointSets<NodeID>()
        for server in servers where server.own != nil { clusters.join(server.view.map(\.id)) }
        func cluster(of server: Server) -> Int? { server.own.flatMap { clusters.set(containing: $0.id) } }
        let groups = servers.filter { $0.own != nil }.grouped(by: cluster)
        guard groups.count > 1, let main = groups.max(by: { $0.count < $1.count }) else { return servers }
        let advertised = Set(main.flatMap(\.view).compactMap(\.endpoint))
        return servers.map { server in
            guard cluster(of: server) != cluster(of: main[0]) else { return server }
            var server = server
            guard advertised.contains(server.endpoint) else {
                server.view = []
                return server
            }
            // Ignore the slot claims of its masters.
            for place in server.view.indices { server.view[place].slots = SlotSet() }
            return server
        }
    }

    /// Assigns a new node ID, as startup would, to each node that others list but whose nodes.conf is missing.
    private static func assigningNewIDs(to servers: [Server]) -> [Server] {
        let advertised = Set(servers.flatMap(\.view).compactMap(\.endpoint))
        return servers.map { server in
            guard server.view.isEmpty, advertised.contains(server.endpoint),
                let id = NodeID(String(SHA256.hex(server.config.file.utf8).prefix(40)))
            else { return server }
            var line = ClusterNode(id: id)
            line.flags = [.myself, .master]
            var server = server
            server.view = [line]
            return server
        }
    }
}

// MARK: - Replication

extension OfflineCluster {
    /// Predicts what would keep each node from connecting as a replica to the other nodes in its shard.
    private mutating func predictReplication(_ servers: [Server]) {
        let shards = Dictionary(grouping: nodes) {
            $0.nodes?.myself?.masterID?.text ?? $0.id?.text ?? master(of: $0).text
        }
        let serversByName = Dictionary(grouping: servers, by: \.name)
        for shard in shards.values {
            let group = shard.flatMap { serversByName[$0.name] ?? [] }
            for replica in group {
                for master in group where master.name != replica.name {
                    if let failure = Self.obstacle(replica, master: master) {
                        probes.append(
                            ProbeFact(
                                kind: .replicationStart,
                                origin: replica.name,
                                node: master.name,
                                target: master.name.text,
                                ok: false,
                                result: failure.result,
                                detail: failure.why,
                                obstacle: failure.obstacle
                            )
                        )
                    }
                }
            }
        }
        probes.sort {
            ($0.kind.rawValue, $0.origin?.text ?? "", $0.target) < ($1.kind.rawValue, $1.origin?.text ?? "", $1.target)
        }
    }

    private func master(of node: NodeSample) -> NodeName {
        let link = node.info.flatMap { ReplicationInfo($0) }
        guard let host = link?.masterHost, let port = link?.masterPort else { return node.name }
        return NodeName(Endpoint(host: host, port: port))
    }

    /// What stops a replica before it can authenticate.
    private static func obstacle(_ replica: Server, master: Server) -> PredictedFailure? {
        if let address = replica.config.master,
            var failure = replica.config.networkObstacle(to: master.config, at: address)
        {
            let line = "\(replica.config.place("replicaof")): replicaof \(address.host) \(address.port)"
            failure.why = "\(line), and \(failure.why)"
            return failure
        }
        return replica.config.tlsObstacle(to: master.config)
    }
}

// MARK: - Predicted node samples

extension OfflineCluster {
    private mutating func add(
        _ server: Server,
        view: ClusterNodes?,
        master: Endpoint? = nil,
        planned: Int = 1
    ) {
        var node = NodeSample(endpoint: server.endpoint, seed: false, state: .answered)
        node.config = Self.settings(server)
        node.settingLocation = server.config.location
        node.origin = .predicted
        node.nodes = view
        node.certificate = server.config.tlsFile("tls-cert-file").flatMap { ServerCertificate(pem: $0) }
        // These nodes belong to a cluster that has not been created yet.
        if view == nil { node.clusterInfo = ClusterInfo.parse("cluster_known_nodes:\(planned)") }
        node.details = DetailFacts(users: server.hasKnownCredentials ? server.users : [])
        node.details?.missingCommands = server.config.missingCommands
        node.authRequired = server.hasKnownCredentials ? server.user("default").map { !$0.nopass } : nil
        let master = master ?? view?.myself?.masterID.flatMap { view?[$0]?.endpoint }
        node.info = Self.info(server, node: node, master: master)
        nodes.append(node)
    }

    /// As CONFIG GET would return them; unset ones get their default if it is the same in all versions.
    private static func settings(_ server: Server) -> ConfigReply {
        let config = server.config
        let lines = Dictionary(grouping: config.lines.lines) { $0.name }
        var pairs: [(name: String, value: String)] = []
        if server.hasKnownCredentials {
            pairs = ["requirepass", "masterauth"].map { ($0, config.secret($0)?.reveal() ?? "") }
        }
        // Without the directive a server listens everywhere.
        if config.isComplete, lines["bind"] == nil, !config.lines.unresolvedSettings.contains("bind") {
            pairs.append(("bind", ""))
        }
        let names = Set(lines.keys).union(config.isComplete ? SettingDefaults.names : [])
        for name in names.sorted() where !ConfigReply.isSecret(name) && !config.lines.unresolvedSettings.contains(name)
        {
            let written = lines[name]?.compactMap(\.shownValue)
            guard let values = written ?? SettingDefaults.commonValue(of: name).map({ [$0] }) else { continue }
            pairs.append((name, SettingText.runtimeValue(values, of: name)))
        }
        return ConfigReply(pairs: pairs)
    }

    /// Settings and file sizes under the names that derivations read; never quoted.
    ///
    /// An uptime of 0 tells rules that the server has not been started.
    private static func info(_ server: Server, node: NodeSample, master: Endpoint?) -> InfoText {
        func setting(_ name: String) -> String? { node.config?[name]?.text }
        var fields: [(section: String, field: String, value: String?)] = [
            ("Server", "config_file", server.config.file), ("Server", "uptime_in_seconds", "0"),
            ("Cluster", "cluster_enabled", server.config.clusterEnabled == true ? "1" : "0"),
            ("Memory", "maxmemory", setting("maxmemory")), ("Memory", "maxmemory_policy", setting("maxmemory-policy")),
            ("Persistence", "aof_enabled", setting("appendonly") == "yes" ? "1" : "0"),
            ("Persistence", "aof_base_size", "\(server.aofBytes)"),
            ("Replication", "role", master == nil ? "master" : "slave"),
            ("Replication", "repl_backlog_size", setting("repl-backlog-size")),
        ]
        if let master {
            fields += [
                ("Replication", "master_host", master.host), ("Replication", "master_port", "\(master.port)"),
                ("Replication", "slave_read_only", setting("replica-read-only") == "no" ? "0" : "1"),
            ]
        }
        return InfoText(
            fields.compactMap { entry in
                entry.value.map { InfoText.Entry(section: entry.section, field: entry.field, value: $0) }
            }
        )
    }

    /// Records nodes that announce an address that another node uses or also announces.
    private mutating func noteAnnouncements(_ servers: [Server]) {
        let advertised = Dictionary(servers.map { ($0.name, $0.config.announced ?? $0.endpoint) }) { first, _ in first }
        for server in servers {
            guard let address = advertised[server.name], address != server.endpoint else { continue }
            let other =
                servers.first { $0.endpoint == address }
                ?? servers.first { $0.name != server.name && advertised[$0.name] == address }
            if let other {
                note(server.name, isExpectedAt: address, result: .otherNode, detail: other.own?.id.text)
            } else if address.host != server.endpoint.host,
                servers.contains(where: { $0.endpoint.host == address.host })
            {
                // This is another node's host, so the address was copied from that node's file and is not a NAT.
                note(server.name, isExpectedAt: address, result: .refused)
            }
        }
    }

    private mutating func note(
        _ name: NodeName,
        isExpectedAt address: Endpoint,
        result: ProbeResult,
        detail: String? = nil
    ) {
        guard let place = nodes.firstIndex(where: { $0.name == name }) else { return }
        let advertised = AdvertisedEndpointFact(
            source: "nodes.conf",
            id: nodes[place].id?.text,
            endpoint: address.host,
            port: address.port,
            observers: nodes.count - 1,
            observer: name
        )
        nodes[place].details?.advertisedEndpoints = [advertised]
        probes.append(
            ProbeFact(
                kind: .announcedAddress,
                node: name,
                target: "\(address)",
                ok: false,
                result: result,
                detail: detail
            )
        )
    }
}

// MARK: - Predicted convergence

/// Predicts the state on which the nodes converge through gossip after startup.
///
/// Files that were written at different times differ; most of that resolves itself. Of two claims to a slot the one
/// with the higher epoch wins, an owner without slots becomes a replica of the winner, and nodes soon learn of every
/// node that their peers know.
extension OfflineCluster {
    private struct ConvergedState {
        let servers: [Server]
        private(set) var views: [ClusterNodes?] = []
        private(set) var clones: [ProbeFact] = []
        /// The old address of each node, if all nodes have moved at once.
        private(set) var formerAddresses: [NodeName: Endpoint] = [:]
        /// The majority view of each member.
        private var lines: [NodeID: ClusterNode] = [:]

        init(_ servers: [Server]) {
            self.servers = servers
            var places: [NodeID: Int] = [:]
            for (place, server) in servers.enumerated() {
                guard let id = server.own?.id else { continue }
                if let first = places[id] {
                    // A shared file is a separate finding.
                    guard servers[first].nodesFile != server.nodesFile else { continue }
                    clones.append(Self.clone(of: servers[first], second: server, id: id))
                } else {
                    places[id] = place
                }
            }
            formerAddresses = Self.formerAddresses(servers, places: places)
            collect(places)
            settleSlots()
            let masters = lines.keys.map { ($0, master(of: $0)) }
            for (id, master) in masters { lines[id]?.masterID = master }
            let own = lines
            addUnclaimedSlots(places)
            let lists = places.mapValues { place in Set(servers[place].view.map(\.id)) }
            var closures: [Set<NodeID>: Set<NodeID>] = [:]
            views = servers.enumerated().map { place, server in
                guard let id = server.own?.id, places[id] == place, var myself = own[id], let list = lists[id] else {
                    return nil
                }
                myself.flags.insert(.myself)
                let known = closures[list] ?? Self.closure(of: list, lists: lists)
                closures[list] = known
                let others = known.subtracting([id]).sorted { $0.text < $1.text }.compactMap { lines[$0] }
                return ClusterNodes(nodes: [myself] + others)
            }
        }

        private static func clone(of first: Server, second: Server, id: NodeID) -> ProbeFact {
            ProbeFact(
                kind: .announcedAddress,
                node: first.name,
                target: second.name.text,
                ok: false,
                result: .clone,
                detail: id.text
            )
        }

        /// Returns the old addresses only if all nodes have moved: one reachable node is enough for gossip to recover.
        private static func formerAddresses(_ servers: [Server], places: [NodeID: Int]) -> [NodeName: Endpoint] {
            var left: [NodeName: Endpoint] = [:]
            for line in servers.flatMap(\.view) where !line.isMyself {
                guard let advertised = line.endpoint else { continue }
                // Without its file, a node's current address is unknown.
                guard let place = places[line.id] else { return [:] }
                if servers[place].config.listens(at: advertised) { return [:] }
                left[servers[place].name] = advertised
            }
            return left
        }

        /// Uses a node's own line, or else the newest line that another node has for it.
        private mutating func collect(_ places: [NodeID: Int]) {
            for line in servers.flatMap(\.view) where places[line.id] == nil {
                if let known = lines[line.id], known.configEpoch >= line.configEpoch { continue }
                lines[line.id] = line
            }
            for (id, place) in places {
                guard var line = servers[place].own else { continue }
                line.host = servers[place].endpoint.host
                line.port = servers[place].endpoint.port
                line.busPort = servers[place].config.busPort ?? line.busPort
                lines[id] = line
            }
            for id in lines.keys {
                lines[id]?.flags.subtract([.fail, .pfail, .myself])
                lines[id]?.linkConnected = true
            }
        }

        private mutating func settleSlots() {
            var taken = SlotSet()
            let owners = Dictionary(
                grouping: lines.values.filter { $0.isMaster && !$0.slots.isEmpty },
                by: \.configEpoch
            )
            for (_, group) in owners.sorted(by: { $0.key > $1.key }) {
                for line in group {
                    let left = line.slots.subtracting(taken)
                    guard left != line.slots else { continue }
                    lines[line.id]?.slots = left
                    guard left.isEmpty else { continue }
                    let winner = lines.values.filter { $0.isMaster && !$0.slots.intersection(line.slots).isEmpty }
                        .max { $0.configEpoch < $1.configEpoch }
                    lines[line.id]?.flags.remove(.master)
                    lines[line.id]?.flags.insert(.replica)
                    lines[line.id]?.masterID = winner?.id
                }
                for line in group { taken.formUnion(line.slots) }
            }
        }

        /// The master that a replica ends up replicating from if its own master has become a replica.
        private func master(of id: NodeID) -> NodeID? {
            var master = lines[id]?.masterID
            for _ in 0..<5 {
                guard let line = master.flatMap({ lines[$0] }), line.isReplica, let next = line.masterID, next != id
                else {
                    break
                }
                master = next
            }
            return master
        }

        /// Slots that the others assign to a node and nobody claims stay assigned.
        private mutating func addUnclaimedSlots(_ places: [NodeID: Int]) {
            let claimed = lines.values.reduce(SlotSet()) { $0.union($1.slots) }
            guard claimed != SlotSet.all else { return }
            for line in servers.flatMap(\.view) where !line.isMyself && places[line.id] != nil && line.isMaster {
                lines[line.id]?.slots.formUnion(line.slots.subtracting(claimed))
            }
        }

        private static func closure(of list: Set<NodeID>, lists: [NodeID: Set<NodeID>]) -> Set<NodeID> {
            var known = list
            var open = Array(list)
            while let id = open.popLast() {
                guard let more = lists[id], more != list else { continue }
                let new = more.subtracting(known)
                known.formUnion(new)
                open += new
            }
            return known
        }
    }
}
