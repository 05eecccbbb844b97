import ClusterModel
package import Facts
package import GRDB

/// Ids that no server has: without an address, or at an address now used by another id.
///
/// A member that is only down does not count: its address is its own.
package enum GhostMemberDerivation: Derivation {
    package static func derive(from db: Database) throws -> [GhostMemberFact] {
        let sql = """
            WITH marked AS MATERIALIZED (
                SELECT subject_id AS id, group_concat(health) AS flags FROM (
                    SELECT DISTINCT subject_id, health FROM node_view WHERE health <> 'ok' ORDER BY 1, 2)
                GROUP BY subject_id)
            SELECT m.id, m.node, m.role, m.slot_count, max(m.observers, 1) AS observers, o.id AS new_id, f.flags
            FROM member AS m LEFT JOIN node AS o ON o.node = m.node AND o.state = 'answered' AND o.id <> m.id
            LEFT JOIN marked AS f ON f.id = m.id
            WHERE m.id NOT IN (SELECT id FROM node WHERE state = 'answered' AND id IS NOT NULL)
                AND (o.id IS NOT NULL OR m.id IN (SELECT subject_id FROM node_view WHERE health = 'noaddr'))
            ORDER BY m.id
            """
        return try db.rows(sql).map { row in
            let name: String = row["node"]
            return GhostMemberFact(
                id: row["id"],
                // An id whose address nobody knows goes by its first digits.
                address: Endpoint(name) == nil ? nil : name,
                observers: row["observers"],
                flags: row["flags"] ?? "",
                newID: row["new_id"],
                role: row["role"],
                slotCount: row["slot_count"]
            )
        }
    }
}
