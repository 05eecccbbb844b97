import ClusterModel
import Deployment
package import Facts
package import GRDB

/// IDs that no server has: without an address, at an address now used by another ID, or replaced in its pod.
///
/// A member that is only down does not count: no other node has its address. Neither does one that its peers reach.
package enum GhostMemberDerivation: Derivation {
    package static func derive(from db: Database) throws -> [GhostMemberFact] {
        let withoutAddress = NodeName(kind: .memberWithoutAddress(shortID: "%"))
        let sql = """
            WITH marked AS MATERIALIZED (
                SELECT subject_id AS id, group_concat(health) AS flags FROM (
                    SELECT DISTINCT subject_id, health FROM node_view WHERE health <> 'ok' ORDER BY 1, 2)
                GROUP BY subject_id),
            -- There are as many running pods as members, and as many empty ones as members without a pod.
            homeless AS (
                SELECT id, row_number() OVER (ORDER BY id) AS place FROM member
                WHERE node NOT IN (SELECT node FROM pod) AND answered = 0 AND fail_votes + pfail_votes > 0
                    -- A member outside the pods' network may be a host that is only down.
                    AND EXISTS (
                        SELECT 1 FROM node AS n JOIN pod AS p ON p.node = n.node
                        WHERE member.node LIKE rtrim(rtrim(rtrim(n.host, '0123456789'), '.'), '0123456789') || '%')),
            empty AS (
                SELECT id, row_number() OVER (ORDER BY id) AS place FROM node
                WHERE node IN (SELECT node FROM pod) AND known_nodes = 1 AND slots_owned = 0 AND keys = 0),
            replaced AS (
                SELECT h.id AS id, e.id AS new_id FROM homeless AS h JOIN empty AS e ON e.place = h.place
                WHERE (SELECT count(*) FROM homeless) = (SELECT count(*) FROM empty)
                    AND (SELECT max(known_nodes) FROM node) = (
                        SELECT count(*) FROM pod HAVING min(state IS 'running' AND coalesce(spare_claims, 0) = 0)))
            SELECT m.id, m.node, m.role, m.slot_count, max(m.observers, 1) AS observers, coalesce(o.id, r.new_id) AS new_id, f.flags
            FROM member AS m LEFT JOIN node AS o ON o.node = m.node AND o.state = 'answered' AND o.id <> m.id
            LEFT JOIN marked AS f ON f.id = m.id
            LEFT JOIN replaced AS r ON r.id = m.id
            WHERE m.id NOT IN (SELECT id FROM node WHERE state = 'answered' AND id IS NOT NULL)
                AND m.elsewhere IS NOT 1
                AND (coalesce(o.id, r.new_id) IS NOT NULL OR m.id IN (SELECT subject_id FROM node_view WHERE health = 'noaddr')
                    -- Redis 7.0.15 lists an ID that nodes.conf only refers to as ":0@0", without the noaddr flag.
                    OR m.node LIKE '\(withoutAddress)' AND m.config_epoch = 0 AND m.slot_count = 0 AND m.fail_votes > 0)
            ORDER BY m.id
            """
        return try db.rows(sql).map { row in
            let name: String = row["node"]
            return GhostMemberFact(
                id: row["id"],
                // A member without a known address is named by a prefix of its ID.
                address: Endpoint(name) == nil ? nil : name,
                observers: row["observers"],
                flags: row["flags"] ?? "",
                newID: row["new_id"],
                role: row.role ?? .master,
                slotCount: row["slot_count"]
            )
        }
    }
}
