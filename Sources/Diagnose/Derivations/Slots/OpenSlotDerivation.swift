import ClusterModel
import Deployment
package import Facts
package import GRDB

/// Open slots, with both sides paired up.
package enum OpenSlotDerivation: Derivation {
    package static func derive(from db: Database) throws -> [OpenSlotFact] {
        let sql = """
            SELECT h.node, h.slot, h.direction, h.peer_id, p.node AS peer, self.id AS own_id,
                CASE WHEN pn.state = 'answered' THEN o.slot IS NOT NULL END AS partner_open,
                kh.keys AS keys_here, kt.keys AS keys_there,
                -- Either side can return TRYAGAIN; before Redis 7.0, only the target does.
                (SELECT MAX(r.difference) > 0 FROM rate AS r
                    WHERE r.node IN (h.node, p.node) AND r.name = 'errorstat_TRYAGAIN') AS fails_requests
            FROM open_half AS h
            LEFT JOIN member AS p ON p.id = h.peer_id
            LEFT JOIN node AS pn ON pn.node = p.node
            LEFT JOIN node AS self ON self.node = h.node
            LEFT JOIN open_half AS o
                ON o.node = p.node AND o.slot = h.slot AND o.direction <> h.direction AND o.peer_id = self.id
            LEFT JOIN slot_keys AS kh ON kh.node = h.node AND kh.slot = h.slot
            LEFT JOIN slot_keys AS kt ON kt.node = p.node AND kt.slot = h.slot
            ORDER BY h.slot, h.node
            """
        let rows = try db.rows(sql)
        guard !rows.isEmpty else { return [] }
        let claims = try db.rows("SELECT subject, slots FROM node_view WHERE own AND slots <> ''")
            .map { (node: $0["subject"] as NodeName, slots: SlotText.set($0["slots"])) }
        let views = try Views(db)
        /// Whether the other side assigns the slot to this node.
        func isHandedOver(_ row: Row) -> Bool {
            guard row.text("direction") == "importing", let peer = row.nodeName("peer"), let id = row.text("own_id")
            else { return false }
            let disagreement = views.disagreements[id]?.first { $0.observer == peer }?.nodeView
            return SlotText.set((disagreement ?? views.consensus[id])?.slots ?? "").contains(row["slot"])
        }
        return rows.map { row in
            let slot: Int = row["slot"]
            return OpenSlotFact(
                node: row["node"],
                slot: slot,
                direction: row["direction"],
                peerID: row["peer_id"],
                peer: row["peer"],
                partnerOpen: row["partner_open"],
                handedOver: isHandedOver(row),
                keysHere: row["keys_here"],
                keysThere: row["keys_there"],
                failsRequests: row["fails_requests"],
                owner: claims.first { $0.slots.contains(slot) }?.node
            )
        }
    }
}
