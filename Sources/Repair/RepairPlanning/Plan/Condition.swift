package import ClusterModel
package import Gate
import Localization

/// Something that must hold at a node: before a step (guard) or after it (check).
///
/// Conditions are plain data, so that a plan can be shown and saved.
package struct Condition: Sendable, Hashable, Codable {
    package enum Kind: Sendable, Hashable, Codable {
        /// CONFIG GET name gives one of these values.
        case config(name: String, oneOf: [CommandWord])
        /// master_link_status is up.
        case linkUp
        /// The link is up, and the replica reaches the current offset of this master within a second.
        case caughtUp(with: NodeName)
        /// The master no longer lists the replica at this address as syncing; the replica's link may be up earlier.
        ///
        /// The journals of 1.3 have no host.
        case syncEnded(host: String?, port: Int)
        /// The node reports role:master.
        case isMaster
        /// The node reports role:slave, whether or not its link is up.
        case isDemoted
        /// The node is a replica and still has this replication ID, so no sync has replaced its data.
        case isReplica(replicationID: String)
        /// The Sentinel gives clients one of these addresses, as `host:port`, for the master of this group.
        case announces(group: String, oneOf: [Endpoint])
        /// The Sentinel runs no failover of this group, and needs at least this long to mark its master as down.
        case postponesFailover(group: String, margin: EncodedAsMilliseconds?)
        /// The Sentinel is connected to the master of this group, and does not consider it down.
        case reachesMaster(group: String)
        /// The Sentinel has reconfigured the replicas, and no longer monitors the master at this address.
        case failoverEnded(group: String, master: Endpoint)
        /// Number of keys the node holds in these slots, in all databases.
        case keysInSlot(SlotSet, Int)
        /// The node holds no key in any database.
        case noKeys
        /// The node's own line no longer shows any of these slots as open.
        case slotClosed(SlotSet)
        /// The node's own line has all these slots open.
        case slotOpen(SlotSet)
        /// In this node's view, the node with this ID owns the slots; nil means that they are unassigned.
        case slotsBelong(SlotSet, to: NodeID?)
        /// The node knows all these IDs and is connected to them.
        case knows([NodeID])
        /// In this node's view `replica` replicates from `master`.
        case listsAsReplica(replica: NodeID, master: NodeID)
        /// The node's own config epoch.
        case ownEpoch(Int)
        /// The node does not list this ID.
        case forgotten(NodeID)
        /// In this node's view the node with this ID is a master.
        case listsAsMaster(NodeID)
        /// The node's own line in CLUSTER NODES has the master flag.
        ///
        /// A replica that starts while its master has no address reports role:master in INFO (Redis 7.2.11).
        case isClusterMaster
        /// The node responds to PING.
        case answers
        /// The node accepts this user with this password.
        case acceptsLogin(user: String, password: CommandWord)
        /// The node reports cluster_state:ok and has all slots assigned.
        case stateOK
        /// The AOF is enabled, its last rewrite has succeeded, and no other one is running or scheduled.
        case aofWritten

        /// The names in saved plans and journals.
        private enum CodingKeys: String, CodingKey {
            case config, linkUp, caughtUp, syncEnded, isReplica, announces, failoverEnded, keysInSlot, noKeys
            case slotClosed, slotOpen, slotsBelong, knows, ownEpoch, forgotten, answers, stateOK
            case postponesFailover, reachesMaster, isDemoted, aofWritten
            case isMaster = "leads"
            case listsAsReplica = "follows"
            case listsAsMaster = "isMaster"
            case isClusterMaster
            case acceptsLogin = "admits"
        }
    }

    package var node: NodeName
    package var kind: Kind

    package init(_ node: NodeName, kind: Kind) {
        self.node = node
        self.kind = kind
    }
}

extension Condition: CustomStringConvertible {
    package var description: String {
        switch kind {
        case .config(let name, let values):
            "\(node) has \(name) set to \(values.map { $0.shown }.joined(separator: " or "))"
        case .linkUp: "the replication link of \(node) is up"
        case .caughtUp(let master): "\(node) has caught up with \(master)"
        case .syncEnded(let host, let port):
            "\(node) has finished syncing its replica \(Endpoint(host: host ?? "", port: port))"
        case .isMaster: "\(node) is a master"
        case .isDemoted: "\(node) is a replica"
        case .isReplica: "\(node) is still a replica, and has not synced since the scan"
        case .announces(let group, let addresses):
            "Sentinel \(node) reports the master \"\(group)\" at \(addresses.map(\.description).joined(separator: " or "))"
        case .postponesFailover(let group, _): "Sentinel \(node) is not about to replace the master \"\(group)\""
        case .reachesMaster(let group): "Sentinel \(node) is connected to the master \"\(group)\""
        case .failoverEnded(let group, _): "Sentinel \(node) has completed the failover of the master \"\(group)\""
        case .keysInSlot(let slot, let count): "\(node) holds \(count.plural("key")) in \(slot.named)"
        case .noKeys: "\(node) holds no keys"
        case .slotClosed(let slot): "\(slot.named) \(slot.count == 1 ? "is" : "are") closed on \(node)"
        case .slotOpen(let slot): "\(slot.named) \(slot.count == 1 ? "is" : "are") still open on \(node)"
        case .slotsBelong(let slots, nil): "\(node) lists \(slots.named) as unassigned"
        case .slotsBelong(let slots, let id?): "\(node) lists node \(id.short) as the owner of \(slots.named)"
        case .knows(let ids) where ids.count == 1: "\(node) is connected to node \(ids[0].short)"
        case .knows(let ids): "\(node) is connected to all \(ids.count) nodes"
        case .listsAsReplica(let replica, let master):
            "\(node) lists node \(replica.short) as a replica of node \(master.short)"
        case .ownEpoch(let epoch): "\(node) has config epoch \(epoch)"
        case .forgotten(let id): "\(node) no longer lists node \(id.short)"
        case .listsAsMaster(let id): "\(node) lists node \(id.short) as a master"
        case .isClusterMaster: "\(node) lists itself as a master"
        case .answers: "\(node) responds to PING"
        case .acceptsLogin(let user, let password): "\(node) accepts \(password.shown) for the user \"\(user)\""
        case .aofWritten: "\(node) has finished writing its AOF"
        case .stateOK: "\(node) reports cluster_state:ok"
        }
    }
}

extension Action {
    /// What must hold before the action's effect is persisted; nil if the action is complete once the server replies.
    ///
    /// A server that starts with `appendonly yes` before its first AOF is complete ignores its RDB file, and is empty
    /// (Redis 6.2.6 to 8.8.0, Valkey 9.1.0).
    package func completion(on node: NodeName) -> Condition? { enablesAOF ? Condition(node, kind: .aofWritten) : nil }

}
