import ClusterModel
package import Facts

extension NodeFact {
    /// A node that responded, by default.
    package static func sample(_ node: String, state: String = "answered", version: Int = 70_206) -> NodeFact {
        NodeFact(node: NodeName(node), host: "127.0.0.1", port: 9001, state: state, seed: false, versionNumber: version)
    }
}

extension MemberFact {
    /// A member that all nodes consider healthy.
    package static func sample(_ node: String, isReplica: Bool = false) -> MemberFact {
        MemberFact(
            id: "id-\(node)",
            node: NodeName(node),
            role: isReplica ? .replica : .master,
            slotCount: isReplica ? 0 : 5461,
            slots: "",
            configEpoch: 1,
            observers: 5,
            failVotes: 0,
            pfailVotes: 0,
            disconnectedVotes: 0,
            answered: true
        )
    }
}

extension ClientImpactFact {
    /// Masters that serve consecutive slots, beginning with slot 0; the remaining slots are unassigned.
    package static func samples(_ shards: [ShardFact]) -> [ClientImpactFact] {
        var first = 0
        let served = shards.map { shard in
            defer { first += shard.slotCount }
            let slots = "\(first)-\(first + shard.slotCount - 1)"
            return ClientImpactFact(master: shard.master, slots: slots, readable: true, lacksFailover: false)
        }
        guard first < HashSlot.count else { return served }
        return served + [ClientImpactFact(slots: "\(first)-16383", reason: .unassigned, lacksFailover: false)]
    }
}

extension ShardFact {
    /// A live master with one replica.
    package static func sample(_ master: String, slots: Int) -> ShardFact {
        ShardFact(
            master: NodeName(master),
            masterID: "id-\(master)",
            slots: "",
            slotCount: slots,
            replicas: 1,
            liveReplicas: 1,
            masterAlive: true
        )
    }
}

extension ClusterInfoFact {
    /// A node that reports a healthy cluster.
    package static func sample(_ node: String) -> ClusterInfoFact {
        ClusterInfoFact(
            node: NodeName(node),
            state: "ok",
            slotsAssigned: 16384,
            slotsOk: 16384,
            slotsPfail: 0,
            slotsFail: 0,
            knownNodes: 6,
            size: 3,
            currentEpoch: 6,
            myEpoch: 1
        )
    }
}
