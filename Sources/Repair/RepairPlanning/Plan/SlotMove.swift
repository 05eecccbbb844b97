package import ClusterModel

/// Slots that move from one master to another with their keys, or keys that move to the owner of their slot.
package struct SlotMove: Sendable, Hashable, Codable {
    package enum Kind: String, Sendable, Hashable, Codable {
        /// The target becomes the owner of the slots.
        case slots
        /// The target owns the slots already; the source only holds keys of them.
        case keys
    }

    /// A master, with the address at which the other master reaches it.
    package struct MigrationPeer: Sendable, Hashable, Codable {
        package var node: NodeName
        package var id: NodeID
        package var host: String
        package var port: Int

        package init(node: NodeName, id: NodeID, host: String, port: Int) {
            self.node = node
            self.id = id
            self.host = host
            self.port = port
        }
    }

    package var kind: Kind
    package var slots: SlotSet
    package var source: MigrationPeer
    package var target: MigrationPeer
    /// Other masters, which are sent the new owner directly so that they need not wait for gossip.
    package var others: [NodeName] = []

    package init(_ kind: Kind, slots: SlotSet, source: MigrationPeer, target: MigrationPeer, others: [NodeName] = []) {
        self.kind = kind
        self.slots = slots
        self.source = source
        self.target = target
        self.others = others
    }

    /// The same slots in the other direction.
    package var reversed: SlotMove { SlotMove(kind, slots: slots, source: target, target: source, others: others) }

    /// The pseudo-command that represents the migration in plans and journals.
    package var argv: [CommandWord] {
        .plain("MOVE", kind == .slots ? "SLOTS" : "KEYS-OF-SLOTS", slots.description, "TO", target.node.text)
    }
}
