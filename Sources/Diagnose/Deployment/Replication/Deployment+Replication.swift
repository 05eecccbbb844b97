package import ClusterModel

/// Which replicas follow their masters, and how closely.
extension Deployment {
    package enum ReplicationLink: Equatable {
        /// The node is not a running replica.
        case none
        case up
        case down(masterIsRunning: Bool)
    }

    /// How far a replica is behind its master.
    package struct Lag {
        package let bytes: Int
        /// The time since the replica's last acknowledgement.
        package let silence: Duration
        /// Whether the two figures are no more than a busy, healthy replica shows.
        package let isNormal: Bool
    }

    /// Why a synced replica may lack keys of its master: its own evictions leave no trace in the replication offset.
    package enum KeyDeficit {
        case missing(Int)
        case evicted(Int)
    }

    package func link(of replica: NodeName) -> ReplicationLink {
        guard let process = copies[replica].process, let master = copies[replica].master else { return .none }
        let isMasterRunning = copies[master].place == .memory
        if process.linkIsUp, isMasterRunning { return .up }
        return process.isMaster || process.linkIsUp ? .none : .down(masterIsRunning: isMasterRunning)
    }

    /// The replicas whose link is down although their master is running.
    package var unsyncedReplicas: [Server] { servers.filter { link(of: $0.name) == .down(masterIsRunning: true) } }

    package func replicas(of master: NodeName) -> [NodeName] { copies.attachedReplicas(of: master).map(\.node) }

    /// The replicas that are running, and that the master lists as online.
    package func onlineReplicas(of master: NodeName) -> [NodeName] {
        replicas(of: master).filter { listings.attachments[$0] != nil && running($0) != nil }
    }

    /// The address under which its master lists a replica as online.
    package func listedAddress(of replica: NodeName) -> Endpoint? { listings.attachments[replica]?.address }

    /// How many of these replicas would count for the min-replicas-to-write of a server.
    package func goodReplicaCount(among replicas: some Sequence<NodeName>, for master: Server) -> Int {
        let limit = Duration.seconds(master.number(of: "min-replicas-max-lag") ?? .max)
        return replicas.count { listings.attachments[$0]?.lag.map { $0 <= limit } == true && running($0) != nil }
    }

    /// Nil unless the replica has synced with its running master.
    package func lag(of replica: NodeName) -> Lag? {
        let copy = copies[replica]
        // CLUSTER FAILOVER promotes a replica that has never synced if the master's offset is 0 (6.2.6 to Valkey
        // 9.1.0), so the link is checked too.
        guard let master = running(copy.master), let attachment = listings.attachments[replica],
            link(of: replica) == .up,
            let own = copy.position, let latest = copies[master.name].position, own.id == latest.id
        else { return nil }
        // The two servers reply at different moments, so one second of the master's output is tolerated.
        let kilobytesPerSecond = master.info?["instantaneous_output_kbps"].flatMap { Double($0) } ?? 0
        let behind = max(0, latest.offset.minus(own.offset))
        // What the replica has received and not applied needs no such tolerance.
        let unapplied = running(replica)?.figure("slave_read_repl_offset")?.minus(own.offset) ?? 0
        let silence = attachment.lag ?? .seconds(Int.max)
        let isNormal =
            silence <= .seconds(2) && unapplied <= 1 << 20 && Double(behind) <= (kilobytesPerSecond + 16) * 1024
        return Lag(bytes: behind, silence: silence, isNormal: isNormal)
    }

    package func keyDeficit(of replica: NodeName) -> KeyDeficit? {
        guard let own = running(replica), let master = running(copies[replica].master) else { return nil }
        let hasSamePolicy = own.evictionPolicyName == master.evictionPolicyName
        // The clients of a full cache expect keys to be evicted.
        if hasSamePolicy, master.evictedKeys > 0 { return nil }
        if copies[replica].position?.offset == copies[master.name].position?.offset, let keys = copies[replica].keys,
            let masterKeys = copies[master.name].keys
        {
            return keys < masterKeys ? .missing(masterKeys.minus(keys)) : nil
        }
        // The counter includes the evictions of a former master, which were replicated.
        let wereReplicated = master.mayHaveBeenPromoted && hasSamePolicy && own["replica-ignore-maxmemory"] != "no"
        return own.evictedKeys > 0 && !wereReplicated ? .evicted(own.evictedKeys) : nil
    }

    /// A master or a Sentinel that would have to elect a replica, and does not list it as a working one.
    package func voter(unawareOf replica: NodeName) -> NodeName? {
        if let ownLine = running(replica)?.view?.myself {
            return scan.shardMasters.first { voter in
                guard let line = running(voter)?.view?[ownLine.id] else { return true }
                return !line.isResponsive || line.masterID != ownLine.masterID
            }
        }
        return copies[replica].master.flatMap { master in
            sentinels(monitoring: master).first { sentinel in
                guard let entry = entry(for: replica, at: sentinel) else {
                    let knowsAll = group(of: sentinel)?.master.replicaCount ?? 0 >= sentinel.members.count - 1
                    return !(running(replica)?.isUnannounced == true && knowsAll)
                }
                // A Sentinel that still lists the replica as a master would demote it right after its promotion.
                return entry.reportedRole == .master
            }?.node
        }
    }

    /// The datasets that survive only because they are disconnected from their master.
    ///
    /// - Parameter node: the node at which a change may reconnect them; a Sentinel may reconnect any of them.
    package func disconnectedDatasets(near node: NodeName, asMaster: Bool = true) -> [DataCopy] {
        let near =
            copies.contains(node) ? [copies[node]] + (asMaster ? copies.attachedReplicas(of: node) : []) : copies.all
        return near.filter { $0.master != nil && $0.process?.linkIsUp != true && $0.process?.isSyncing != true }
    }

    /// The datasets that are replaced if a node gets a new master: its own, and the readable ones of its replicas.
    package func datasets(behind node: NodeName, following master: NodeName) -> [DataCopy] {
        [copies[node]] + copies.descendants(of: node).filter { $0.node != master && $0.place != .unknown }
    }

    /// Whether a replica is expected to sync without a further repair.
    package var awaitsSync: Bool {
        unsyncedReplicas.contains { replica in
            copies[replica.name].master.map { authentication.isRefused(replica.name, by: $0) } != true
        }
    }

    /// The servers that run as masters although the Sentinels have replaced them, and will soon demote them.
    package var replacedMasters: [Server] {
        guard queried.contains(where: \.isSentinel) else { return [] }
        return servers.filter { server in
            let copy = copies[server.name]
            return copy.process?.isMaster == true && copy.master.flatMap { copies[$0].process }?.isMaster == true
        }
    }

    /// The replica to promote: the one that the user has chosen, else the first of `Copies.successors`.
    package func successor(among replicas: [Server], chosen: [NodeName] = []) -> Server? {
        replicas.first { chosen.contains($0.name) }
            ?? running(copies.successors(among: replicas.map(\.name)).first?.node)
    }

    /// Whether a replica is empty because it has never synced.
    package func hasNoCopy(_ replica: Server) -> Bool {
        copies[replica.name].isEmpty && replica.hasNeverSynced
    }

    /// A master's responding replicas.
    package func liveReplicas(of master: NodeID) -> [Server] {
        clusterMembers.filter { $0.masterID == master }
    }
}
