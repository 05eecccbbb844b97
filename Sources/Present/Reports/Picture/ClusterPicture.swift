package import Facts
import GRDB

/// The data for a cluster's diagrams: shards and their links, slot ownership, and each node's view of the others.
package struct ClusterPicture: Sendable {
    package let shards: [PictureShard]
    /// Members of no shard, and nodes that are not members.
    package let otherNodes: [PictureNode]
    package let slots: [SlotSegment]
    package let openSlots: [PictureOpenSlot]
    package let views: ViewMatrix?

    /// Whether any master owns slots; false outside a cluster.
    package var hasSlots: Bool { shards.contains { !$0.master.slots.isEmpty } }

    /// Nil where no node is known, as when config files were examined.
    package init?(_ store: FactStore) throws {
        let picture = try store.read { db -> ClusterPicture? in
            let nodes = try PictureNode.all(db)
            return nodes.isEmpty ? nil : try ClusterPicture(nodes, db: db)
        }
        guard let picture else { return nil }
        self = picture
    }

    private init(_ nodes: [PictureNode], db: Database) throws {
        shards = PictureShard.all(nodes.filter(\.isMember))
        let drawn = Set(shards.flatMap { $0.nodes.map(\.address) })
        otherNodes = nodes.filter { !drawn.contains($0.address) }
        slots = try SlotSegment.all(shards.map(\.master), in: db)
        openSlots = try PictureOpenSlot.all(db)
        views = try ViewMatrix(nodes.filter(\.isMember), db: db)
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
