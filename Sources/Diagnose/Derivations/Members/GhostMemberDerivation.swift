import ClusterModel
package import Facts
package import GRDB

/// Ids that no server has: without an address, at an address now used by another id, or replaced in its pod.
///
/// A member that is only down does not count: its address is its own.
package enum GhostMemberDerivation: Derivation {
    package static func derive(from db: Database) throws -> [GhostMemberFact] {
        let sql = """
            WITH marked AS MATERIALIZED (
                SELECT subject_id AS id, group_concat(health) AS flags FROM (
                    SELECT DISTINCT subject_id, health FROM node_view WHERE health <> 'ok' ORDER BY 1, 2)
                GROUP BY subject_id),
            -- Each member has a running pod of its own, but for one; and one pod has started empty.
            replaced AS (
                SELECT min(m.id) AS id, min(e.id) AS new_id
                FROM member AS m, node AS e
                WHERE m.node NOT IN (SELECT node FROM pod) AND m.answered = 0 AND m.fail_votes + m.pfail_votes > 0
                    AND e.node IN (SELECT node FROM pod) AND e.known_nodes = 1 AND e.slots_owned = 0 AND e.keys = 0
                    AND (SELECT max(known_nodes) FROM node) = (
                        SELECT count(*) FROM pod HAVING min(state IS 'running' AND coalesce(spare_claims, 0) = 0))
                HAVING count(*) = 1)
            SELECT m.id, m.node, m.role, m.slot_count, max(m.observers, 1) AS observers, coalesce(o.id, r.new_id) AS new_id, f.flags
            FROM member AS m LEFT JOIN node AS o ON o.node = m.node AND o.state = 'answered' AND o.id <> m.id
            LEFT JOIN marked AS f ON f.id = m.id
            LEFT JOIN replaced AS r ON r.id = m.id
            WHERE m.id NOT IN (SELECT id FROM node WHERE state = 'answered' AND id IS NOT NULL)
                AND (coalesce(o.id, r.new_id) IS NOT NULL OR m.id IN (SELECT subject_id FROM node_view WHERE health = 'noaddr'))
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
