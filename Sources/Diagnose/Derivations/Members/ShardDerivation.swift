import Deployment
package import Facts
package import GRDB

/// Masters that own slots, with the number of their replicas.
package enum ShardDerivation: Derivation {
    package static func derive(from db: Database) throws -> [ShardFact] {
        // A master is down if nothing listens on its port, or if most nodes flag it FAIL and rcdoctor gets no reply. A
        // master that runs at an address other than the announced one is alive.
        let sql = """
            WITH life AS (
                SELECT m.*, (NOT coalesce(n.state = 'refused', 0) OR coalesce(m.elsewhere, 0))
                    AND (m.answered OR m.fail_votes * 2 <= m.observers) AS alive
                FROM member AS m LEFT JOIN node AS n ON n.node = m.node
            )
            SELECT m.node, m.id, m.slots, m.slot_count, m.alive, count(r.id) AS replicas, coalesce(sum(r.alive), 0) AS live
            FROM life AS m LEFT JOIN life AS r ON r.master_id = m.id AND r.role = 'replica'
            WHERE m.role = 'master' AND m.slot_count > 0
            GROUP BY m.id ORDER BY m.node
            """
        return try db.rows(sql).map { row in
            ShardFact(
                master: row["node"],
                masterID: row["id"],
                slots: row["slots"],
                slotCount: row["slot_count"],
                replicas: row["replicas"],
                liveReplicas: row["live"],
                masterAlive: row["alive"]
            )
        }
    }
}
