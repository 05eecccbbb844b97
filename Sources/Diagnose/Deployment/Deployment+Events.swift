package import ClusterModel
import Facts

extension Deployment {
    /// Something that happens to a deployment, by a failure or by a step of a plan.
    package enum Event {
        /// The processes end, and their files remain.
        case stop(Set<NodeName>)
        /// A stopped server starts, in the role that its files or its peers give it.
        case start(NodeName)
        /// A replica replaces its master, whose other replicas follow it.
        case failover(to: NodeName, isSynced: Bool = false)
        /// A server becomes a master, and nothing else changes.
        case promotion(NodeName)
        /// A running server becomes a replica; if it `isSynced`, later steps wait for its link.
        case follow(NodeName, master: NodeName?, isSynced: Bool)
        /// The config file of a stopped server gets a `replicaof` line.
        case savedMaster(NodeName, master: NodeName)
        case erasure(NodeName)
        case upgrade(NodeName, to: ServerVersion?)
        case setting(NodeName, name: String, value: String)
        /// Settings or users get values that may be unknown.
        case change(NodeName, entries: [ConfigEntry])
        case slotsGained(NodeName, SlotSet)
        /// A master gives up the slots, and its keys in them.
        case slotsLost(NodeName, SlotSet)
        case migrationOpened(NodeName, SlotSet)
        case libraryCopied(String, from: NodeName, to: NodeName)
    }

    package func after(_ event: Event) -> Deployment {
        var deployment = self
        deployment.apply(event)
        return deployment
    }

    package mutating func apply(_ event: Event) {
        switch event {
        case .stop(let names):
            for name in names { self[name]?.connection = .refused }
            runningMasters.subtract(names)
            electorate = Electorate(nodes)
        case .start(let node):
            if copies.contains(node), copies[node].master == nil { runningMasters.insert(node) }
            if let master = copies[node].master, copies[master].place == .memory { superseded.insert(node) }
        case .failover(let winner, let isSynced):
            changeRoles(to: winner)
            guard isSynced else { break }
            for follower in copies.attachedReplicas(of: winner) { copies[follower.node].process?.linkIsUp = true }
        case .promotion(let node): makeMaster(node)
        case .follow(let node, let master, let isSynced):
            if isSynced, copies[node].master == nil { superseded.insert(node) }
            if isSynced { copies[node].process?.linkIsUp = true }
            copies[node].master = master
            runningMasters.remove(node)
        case .savedMaster(let node, let master):
            let decided = datasets(behind: node, following: master).filter {
                !copies.awaitsDecision(on: $0, against: copies[master])
            }
            superseded.formUnion(decided.map(\.node))
            copies[node].master = master
        case .erasure(let node): copies[node].erase()
        case .upgrade(let node, let version): self[node]?.installedVersion = version
        case .setting(let node, let name, let value): self[node]?.settings[name] = value
        case .change(let node, let entries): changedEntries[node, default: []].formUnion(entries)
        case .slotsGained(let node, let slots): self[node]?.slots.formUnion(slots)
        case .slotsLost(let node, let slots):
            guard var server = self[node] else { break }
            server.slots = server.slots.subtracting(slots)
            for slot in slots { server.counts[slot] = 0 }
            server.hiddenKeys = 0
            put(server)
        case .migrationOpened(let node, let slots): self[node]?.migrating.formUnion(slots)
        case .libraryCopied(let name, let source, let node):
            let code = self[source]?.libraries?[name]
            self[node]?.libraries?[name] = code
        }
    }

    private mutating func makeMaster(_ node: NodeName) {
        copies[node].master = nil
        superseded.remove(node)
        runningMasters.insert(node)
    }

    private mutating func changeRoles(to winner: NodeName) {
        guard let old = copies[winner].master else { return }
        let isDecided = !copies.awaitsDecision(on: copies[old], against: copies[winner])
        // After a failover to a connected replica, the old master is a connected replica too.
        let isLinked = copies[winner].process?.linkIsUp == true
        copies[old].process?.linkIsUp = isLinked
        for node in [old] + copies.attachedReplicas(of: old).map(\.node) { copies[node].master = winner }
        runningMasters.remove(old)
        makeMaster(winner)
        if [.rdb, .aof].contains(copies[old].place), isDecided { superseded.insert(old) }
    }

    // MARK: - New replies

    /// Replaces what is known of a node with its new replies.
    ///
    /// - Parameters:
    ///   - info: its INFO, with the section commandstats; nil if the node no longer responds.
    ///   - now: the seconds since the scan.
    package mutating func observe(_ node: NodeName, info: InfoText?, view: ClusterNodes?, at now: Int) {
        let old = copies[node]
        var copy = old.place == .memory ? DataCopy(node: node) : old
        copy.master = old.master
        if let info {
            var server = self[node] ?? Server(name: node, info: info)
            server.update(info, view: view)
            // INFO shows these settings, whoever has changed them since.
            for name in ["maxmemory", "maxmemory-policy"] { server.settings[name] = nil }
            put(server)
            copy = DataCopy(node: node, info: info, files: old.files, at: now)
            copy.carryOver(from: old)
            copy.master = master(of: server, formerly: old)
        }
        copies[node] = copy
        if copy.process?.isMaster == true { runningMasters.insert(node) } else { runningMasters.remove(node) }
    }

    private func master(of server: Server, formerly old: DataCopy) -> NodeName? {
        // A replaced master may not have learned of its successor yet.
        guard let address = server.masterAddress else { return old.process?.isMaster == false ? nil : old.master }
        let master = copies.node(at: old.node.endpoint.map(address.advertised(by:)) ?? address)
        return copies.contains(master) ? master : old.master ?? master
    }
}

extension Server {
    /// The same server with another value of a setting.
    package func setting(_ name: String, to value: String) -> Server {
        var server = self
        server.settings[name] = value
        return server
    }
}
