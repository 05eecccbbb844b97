import Deployment
package import Facts
package import GRDB

/// Classifies the members that do not respond.
///
/// A server that replies with an error is not absent, and neither is one that only rcdoctor can't reach.
package enum AbsentMemberDerivation: Derivation {
    package static func derive(from db: Database) throws -> [AbsentMemberFact] {
        try db.rows(candidates).compactMap { row in
            guard let reason = absence(row) else { return nil }
            // A replaced pod has terminated, but a server whose address was reused may have moved.
            let mayHaveMoved = reason == .replaced && row.text("state") != "unreachable"
            let mayServe = [.hostUnreachable, .addressLost].contains(reason) || mayHaveMoved || hasFullBacklog(row)
            return AbsentMemberFact(
                node: row["node"],
                id: row["id"],
                host: row["host"],
                reason: reason,
                suspected: row["suspected"],
                mayServe: mayServe,
                lasting: row.number("lasting") == 1
            )
        }
    }

    private static func absence(_ row: Row) -> Absence? {
        if row.text("ghost") != nil { return row.text("new_id") == nil ? .addressLost : .replaced }
        let state = row.text("state")
        if state == "unresponsive" || hasFullBacklog(row) { return .hung }
        let isStopped = state == "refused" || state == "not_redis" || row.number("pid") != nil
        // A port forward closes the connection if it can't reach the server. Pasted nodes have no state.
        let isSilent =
            state.map { ConnectionResult.isUnreachable($0) || $0 == "closed" } ?? (row.number("suspected") == 1)
        guard isStopped || isSilent else { return nil }
        if row.number("never_reached") == 1 { return .neverReached }
        guard isStopped else { return .hostUnreachable }
        return row.number("files_missing") == 1 ? .removed : .stopped
    }

    /// Whether the client port times out although the host responds, and the peers have lost the node too.
    ///
    /// When clients keep reconnecting to a frozen server, its accept queue fills up, and the kernel drops further SYNs.
    private static func hasFullBacklog(_ row: Row) -> Bool {
        row.text("state") == "timed_out" && row.number("bus_port_open") == 1 && row.number("suspected") == 1
    }

    private static let candidates = """
        WITH candidate AS (
            SELECT node, id, (fail_votes + pfail_votes) * 2 > observers AS suspected, observers FROM member
            WHERE NOT answered AND elsewhere IS NOT 1
            UNION ALL
            SELECT node, NULL, 0, 0 FROM node
            WHERE state <> 'answered' AND node NOT IN (SELECT node FROM member)
                AND (node IN (SELECT node FROM stopped_server) OR node IN (SELECT peer FROM sentinel_peer WHERE down)
                    OR node IN (SELECT node FROM recorded_link UNION SELECT master FROM recorded_link)
                    OR NOT EXISTS (SELECT 1 FROM member) AND node IN (SELECT address FROM nodes_conf_member)))
        SELECT c.node, c.id, c.suspected, n.host, n.state, g.id AS ghost, g.new_id, s.pid, s.files_missing,
            c.node IN (SELECT node FROM probe WHERE kind = 'bus-port' AND result = 'open') AS bus_port_open,
            c.suspected AND w.observers * 2 > c.observers AS lasting,
            s.config_file IS NULL AND c.node NOT IN (SELECT master FROM sentinel_master) AND (
                SELECT min(coalesce(l.never_connected = 1 AND r.keys = 0 AND r.cluster_enabled = 0, 0))
                FROM replica_link AS l JOIN node AS r ON r.node = l.node WHERE l.master = c.node) AS never_reached
        FROM candidate AS c
        LEFT JOIN node AS n ON n.node = c.node
        LEFT JOIN ghost_member AS g ON g.id = c.id
        LEFT JOIN stopped_server AS s ON s.node = c.node
        LEFT JOIN (SELECT node, count(*) AS observers FROM bus_silence WHERE lasting GROUP BY node) AS w
            ON w.node = c.node
        ORDER BY n.host, c.node
        """
}
