package import ClusterModel
package import Deployment

/// Slots that move from one master to another with their keys, or keys that move to the owner of their slot.
package struct SlotMove: Sendable, Hashable, Codable {
    package enum Kind: String, Sendable, Hashable, Codable {
        /// The target becomes the owner of the slots.
        case slots
        /// The target owns the slots already; the source only holds keys of them.
        case keys
    }

    /// A master, with the address at which the other master reaches it.
    package struct MigrationPeer: Sendable, Hashable {
        package let node: NodeName
        package let id: NodeID
        package let address: PeerAddress

        package init(node: NodeName, id: NodeID, address: PeerAddress) {
            self.node = node
            self.id = id
            self.address = address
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

/// Plans and journals store the host and the port as separate values.
extension SlotMove.MigrationPeer: Codable {
    private struct Record: Codable {
        let node: NodeName
        let id: NodeID
        let host: String
        let port: Int
    }

    package init(from decoder: any Decoder) throws {
        let record = try Record(from: decoder)
        let address = PeerAddress(parsedFromCommand: Endpoint(host: record.host, port: record.port))
        self.init(node: record.node, id: record.id, address: address)
    }

    package func encode(to encoder: any Encoder) throws {
        try Record(node: node, id: id, host: address.host, port: address.port).encode(to: encoder)
    }
}
