import Deployment
package import Facts
package import GRDB

/// Addresses that are announced for each node, with the server that responds there.
package enum AddressClaimDerivation: Derivation {
    package static func derive(from db: Database) throws -> [AddressClaimFact] {
        // A node's announced address appears in other nodes' views; advertised_endpoint has the address for clients.
        let sql = """
            WITH claim AS (
                SELECT subject_id AS id, subject AS address, sum(observers) AS observers, max(own) AS own
                FROM node_view WHERE health NOT IN ('handshake', 'noaddr') GROUP BY subject_id, subject
                UNION
                SELECT t.id, CASE WHEN instr(t.endpoint, ':') THEN '[' || t.endpoint || ']' ELSE t.endpoint END
                    || ':' || t.port, sum(t.observers), 0
                FROM advertised_endpoint AS t
                WHERE t.id IS NOT NULL AND t.endpoint NOT IN ('', '?') AND t.port > 0
                GROUP BY t.id, t.endpoint, t.port, t.source
            ),
            -- The reply that would have revealed a tunnel may be among those that timed out.
            maybe_forwarded AS (
                SELECT node FROM node
                WHERE coalesce(forwarded, node IN (SELECT node FROM collection WHERE status = 'timed_out'))
            )
            SELECT c.id AS id, n.node AS node, c.address AS address, max(c.observers) AS observers, max(c.own) AS own,
                n.bus_port AS bus_port, p.result AS result,
                CASE WHEN p.result IN ('same_node', 'other_node') THEN p.detail
                    WHEN p.result IS NULL AND c.address = n.node THEN n.id END AS answers_id
            FROM claim AS c
            JOIN node AS n ON n.id = c.id AND n.state = 'answered'
            LEFT JOIN probe AS p ON p.kind = 'announced-address' AND p.node = n.node AND p.target = c.address
                -- From outside of the cluster's network a failed try means nothing, unless most peers fail there, too.
                AND (n.node NOT IN maybe_forwarded OR p.result IN ('same_node', 'clone') OR (
                    SELECT 2 * total(v.observers * (v.health <> 'ok' OR NOT v.connected)) > total(v.observers)
                    FROM node_view AS v WHERE v.subject_id = c.id AND NOT v.own
                ))
            GROUP BY c.id, c.address ORDER BY n.node, c.address
            """
        return try db.rows(sql).map { row in
            AddressClaimFact(
                id: row["id"],
                node: row["node"],
                address: row["address"],
                busPort: row["bus_port"],
                observers: row["observers"],
                own: row["own"],
                answersID: row["answers_id"],
                result: row["result"]
            )
        }
    }
}
