import ClusterModel
import Deployment
import Facts
import GRDB

/// The replication connections of a capture, as events of the timeline.
///
/// A sync that the replica has acknowledged has succeeded, however its link ends: only the others get `linkLost`.
enum CapturedSyncs {
    /// The size in bytes up to which an RDB file is considered empty.
    private static let maxEmptyRDBBytes = 400

    private static let sql = """
        WITH link AS (
            -- Where the file has a connection of its own, the main connection has the ACKs.
            SELECT *, acks > 0 OR coalesce(lag(answer = 'second_channel' AND acks > 0) OVER own, 0) AS succeeded
            FROM resync
            -- A truncated handshake hides which replica it is, and whether a second connection has the ACKs.
            WHERE replica_port IS NOT NULL OR stream NOT IN (SELECT stream FROM flow WHERE cut_packets > 0)
            WINDOW own AS (PARTITION BY replica, replica_port, master ORDER BY frame)
        ), sync AS (
            SELECT *, replica || coalesce(':' || replica_port, '') AS node,
                lag(iif(succeeded, frame, NULL)) OVER own AS after_success
            -- SYNC without a port is a backup, as by redis-cli --rdb.
            FROM link WHERE answer IN ('full', 'partial') OR answer = 'sync' AND replica_port IS NOT NULL
            WINDOW own AS (PARTITION BY replica, replica_port ORDER BY frame)
        ), request AS MATERIALIZED (
            SELECT node, frame FROM traffic_action
            WHERE command IN ('REPLICAOF', 'SLAVEOF', 'CLUSTER REPLICATE', 'FAILOVER', 'SHUTDOWN') AND refusal IS NULL
        )
        SELECT s.*, EXISTS (
            SELECT 1 FROM request AS r WHERE r.node = s.node AND r.frame BETWEEN s.after_success AND s.frame
        ) AS requested
        FROM sync AS s
        -- One that is still running after a success shows nothing yet.
        WHERE s.after_success IS NULL OR s.closed_by_master IS NOT NULL OR s.transfer_finished OR s.answer = 'partial'
        ORDER BY s.frame
        """

    static func events(in db: Database) throws -> [TimelineFact] { try db.rows(sql).flatMap(events(of:)) }

    /// The events of one connection, all at the time of its start.
    private static func events(of row: Row) -> [TimelineFact] {
        func event(_ kind: TimelineKind, reason: String? = nil, amount: Int? = nil) -> TimelineFact {
            TimelineFact(
                node: row["node"],
                role: .replica,
                kind: kind.rawValue,
                peer: row.text("master"),
                reason: reason,
                amount: amount,
                at: row["at"],
                frame: row.number("frame")
            )
        }
        var events = row.number("requested") == 1 ? [event(.demoted)] : []
        let isFinished = row.number("transfer_finished") == 1
        if row.text("answer") == "partial" {
            events.append(event(.synced))
        } else {
            let hadHistory = row.text("asked_replid").map { $0 != "?" && $0 != row.text("replid") } ?? false
            events.append(event(.fullSync, amount: hadHistory ? row.number("asked_offset") : nil))
            let transferredBytes = row.number("transfer_seen") ?? .max
            let isEmpty = transferredBytes <= maxEmptyRDBBytes
            if isFinished { events.append(event(.synced, amount: isEmpty ? 0 : nil)) }
        }
        guard row.number("succeeded") != 1, let byMaster = row.number("closed_by_master") else { return events }
        return events + [event(.linkLost, reason: byMaster == 0 && isFinished ? "dropped" : nil)]
    }
}
