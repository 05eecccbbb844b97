package import ClusterModel
package import Facts
package import GRDB

/// Which slots or replication groups can't be read, can't be written, or have no working failover.
///
/// The headline, the order of problems, `status` and the outages of `watch` all use this model. It depends only on the
/// state of the nodes, not on any rule.
package struct ClientImpact: Sendable, Hashable {
    /// What a master does with the requests of clients.
    package enum Service: Sendable, Hashable {
        case full
        case readOnly(OutageReason)
        case unavailable(OutageReason)
        /// rcdoctor could not query the master, but other clients may be able to.
        case unknown

        /// Nil unless requests are known to fail.
        package var reason: OutageReason? {
            switch self {
            case .readOnly(let reason), .unavailable(let reason): reason
            case .full, .unknown: nil
            }
        }

        package var isReadable: Bool? {
            switch self {
            case .full, .readOnly: true
            case .unavailable: false
            case .unknown: nil
            }
        }

        package var isWritable: Bool? { self == .unknown ? nil : self == .full }
    }

    /// The slots of one master, all unassigned slots, or a replication group.
    package struct Shard: Sendable, Hashable {
        /// Nil for unassigned slots.
        package var master: NodeName?
        /// The name under which Sentinels monitor the master.
        package var group: String?
        /// Nil outside a cluster.
        package var slots: SlotSet?
        package var service: Service
        /// Whether an automatic failover is known to be impossible; false for replication without Sentinel.
        package var lacksFailover = false
    }

    package let shards: [Shard]

    package init(shards: [Shard] = []) { self.shards = shards }

    package init(nodes: [Server]) {
        let replicas = Dictionary(grouping: nodes.filter { $0.role == .replica }) { $0.master ?? "" }
        if nodes.contains(where: { $0.listedSlots != nil }) {
            shards = Self.clusterShards(of: nodes, replicas: replicas)
        } else if nodes.contains(where: { !$0.sentinelReports.isEmpty }) {
            shards = Self.sentinelGroups(of: nodes, replicas: replicas)
        } else {
            shards = Self.unmonitoredGroups(of: nodes, replicas: replicas)
        }
    }

    /// The shards whose reads or writes are known to fail.
    package var failing: [Shard] { shards.filter { $0.service.reason != nil } }

    /// Whether every shard is known to serve reads and writes.
    package var isFullyServed: Bool { !shards.isEmpty && shards.allSatisfy { $0.service == .full } }

    /// The slots of the shards whose service meets a condition.
    package func slots(where condition: (Service) -> Bool) -> SlotSet {
        shards.filter { condition($0.service) }.compactMap(\.slots).reduce(SlotSet()) { $0.union($1) }
    }

    private static func clusterShards(of nodes: [Server], replicas: [String: [Server]]) -> [Shard] {
        let owners = nodes.filter(\.ownsSlots)
        guard !owners.isEmpty else { return [] }
        let electorate = Electorate(owners)
        let claims = owners.map { owner in
            let hasCandidate = replicas[owner.address, default: []].contains(where: \.mayBePromoted)
            return Shard(
                master: owner.name,
                slots: owner.listedSlots,
                service: owner.service,
                lacksFailover: !hasCandidate || !electorate.votes(replacing: owner.name).areEnough
            )
        }
        let claimed = ClientImpact(shards: claims)
        // Just after a failover, some nodes still list the slots under the old master.
        let served = claimed.slots { $0 == .full }
        var shards = claims.compactMap { shard in
            var shard = shard
            if shard.service != .full { shard.slots = shard.slots?.subtracting(served) }
            return shard.slots?.isEmpty == true ? nil : shard
        }
        // While slots or roles move, the replies are of different moments, and may leave a gap that no node has.
        let counts = nodes.compactMap(\.assignedSlotCount)
        let unassigned = SlotSet.all.subtracting(claimed.slots { _ in true })
        if !unassigned.isEmpty, counts.min() != HashSlot.count {
            shards.append(Shard(slots: unassigned, service: .unavailable(.unassigned)))
        }
        return shards
    }

    private static func unmonitoredGroups(of nodes: [Server], replicas: [String: [Server]]) -> [Shard] {
        // A busy server reveals neither its role nor other servers.
        let masters = nodes.filter { $0.role == .master || nodes.count == 1 && $0.connection == .busy }
        guard masters.isEmpty else {
            return masters.map { master in
                // An address that no replica has ever reached may be a mistake in replicaof, and have no clients.
                let isUnproved = master.info == nil && replicas[master.address]?.allSatisfy(\.hasNeverSynced) == true
                return Shard(master: master.name, service: isUnproved ? .unknown : master.service)
            }
        }
        // If each replica follows another replica, the group has no master. FAILOVER passes through this state.
        let upstream = nodes.filter { replicas[$0.address] != nil && $0.info?.role == .replica }
        guard upstream.count == replicas.count, let first = upstream.min(by: { $0.address < $1.address }),
            !upstream.contains(where: { $0.replication?.isInFailoverHandshake == true })
        else { return [] }
        return [Shard(master: first.name, service: first.service)]
    }

    /// Each group has the master that most of its Sentinels name; in a tie, one that serves clients.
    private static func sentinelGroups(of nodes: [Server], replicas: [String: [Server]]) -> [Shard] {
        let candidates = nodes.flatMap { node in
            Dictionary(grouping: node.sentinelReports, by: \.group).map { group, reports in
                let hasCandidate = replicas[node.address, default: []].contains(where: \.mayBePromoted)
                let shard = Shard(
                    master: node.name,
                    group: group,
                    service: node.service,
                    lacksFailover: !hasCandidate || reports.allSatisfy { $0.canLead == false }
                )
                return (shard: shard, group: group, rank: (reports.count, node.service == .full ? 1 : 0, node.address))
            }
        }
        return Dictionary(grouping: candidates, by: \.group).sorted { $0.key < $1.key }
            .compactMap { $0.value.max { $0.rank < $1.rank }?.shard }
    }
}

extension ClientImpact {
    /// The rows of the table `client_impact`.
    package var facts: [ClientImpactFact] {
        shards.map { shard in
            ClientImpactFact(
                master: shard.master,
                group: shard.group,
                slots: shard.slots?.description,
                readable: shard.service.isReadable,
                writable: shard.service.isWritable,
                reason: shard.service.reason,
                lacksFailover: shard.lacksFailover
            )
        }
    }

    /// Reads the table `client_impact`.
    ///
    /// - Throws: `DatabaseError`.
    package init(_ db: Database) throws {
        let shards = try db.rows("SELECT * FROM client_impact ORDER BY rowid").map { row in
            let isReadable = row.number("readable") == 1
            let reason = row.text("reason").flatMap(OutageReason.init(rawValue:))
            let failure: Service? = reason.map { isReadable ? .readOnly($0) : .unavailable($0) }
            return Shard(
                master: row["master"],
                group: row["group_name"],
                slots: row.text("slots").map(SlotText.set),
                service: failure ?? (isReadable ? .full : .unknown),
                lacksFailover: row["lacks_failover"]
            )
        }
        self.init(shards: shards)
    }
}
