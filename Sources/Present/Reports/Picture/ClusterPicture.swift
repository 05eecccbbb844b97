import Deployment
import Facts
import GRDB
import Rules

/// The data for a cluster's diagrams: its nodes, slot ownership, and each node's view of the others.
struct ClusterPicture: Sendable {
    let table: NodeTable
    /// The masters that own slots, in the order of their slots; empty outside a cluster.
    let owners: [Server]
    let slots: [SlotSegment]
    let openSlots: [PictureOpenSlot]
    let views: ViewMatrix?

    /// Nil where no node is known.
    init?(_ store: FactStore, labels: NodeLabels = NodeLabels()) throws {
        table = try NodeTable(store, labels: labels)
        guard !table.nodes.isEmpty else { return nil }
        let members = table.nodes.filter { $0.listedID != nil }
        let owners = members.filter(\.ownsSlots)
        self.owners = owners
        slots = try store.read { try SlotSegment.all(owners, in: $0) }
        openSlots = try store.read { try PictureOpenSlot.all($0) }
        views = try store.read { db in try ViewMatrix(members.sorted { $0.address < $1.address }, db: db) }
    }
}

/// A slot that a node marks as migrating or importing.
package struct PictureOpenSlot: Sendable {
    package let slot: Int
    package let node: String
    package let direction: String
    package let peer: String

    static func all(_ db: Database) throws -> [PictureOpenSlot] {
        try Row.fetchAll(
            db,
            sql: "SELECT slot, node, direction, coalesce(peer, peer_id) AS peer FROM open_slot ORDER BY slot, node"
        ).map { PictureOpenSlot(slot: $0["slot"], node: $0["node"], direction: $0["direction"], peer: $0["peer"]) }
    }
}
