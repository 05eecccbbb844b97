import ClusterModel
import Facts
import GRDB

extension Copies {
    /// Reads from the logs of stopped masters which replicas may have writes that are in no file of the master.
    mutating func addReplicasAhead(_ db: Database) throws {
        for row in try db.rows(Self.lastReplicas) {
            let master: NodeName = row["node"]
            let end = ServerEnd(secondsSinceStop: row["stop_age"], hostUptime: row["host_uptime"])
            guard end.mayHaveLostWrites(of: self[master]), let listed = Endpoint(row["peer"] as String) else {
                continue
            }
            let replica = node(at: master.endpoint.map(listed.advertised(by:)) ?? listed)
            if replica != master { copies[master]?.replicasAhead.append(replica) }
        }
    }

    /// The replicas whose latest entry in the last run of a stopped master is a completed sync.
    private static let lastReplicas = """
        WITH run AS (
            SELECT s.node, h.uptime_seconds AS host_uptime, coalesce((SELECT max(rowid) FROM log_entry AS e
                WHERE e.node = s.node AND e.kind = '\(TimelineKind.started.rawValue)'), 0) AS start
            FROM stopped_server AS s LEFT JOIN host AS h USING (machine)
        )
        SELECT e.node, e.peer, r.host_uptime, (SELECT min(age_seconds) FROM log_entry AS stop
            WHERE stop.node = e.node AND stop.rowid > e.rowid AND stop.kind = '\(TimelineKind.stopped.rawValue)'
            ) AS stop_age
        FROM log_entry AS e JOIN run AS r ON r.node = e.node
        WHERE e.kind = '\(TimelineKind.synced.rawValue)' AND e.role = 'master' AND e.rowid > r.start AND e.rowid IN (
            SELECT max(rowid) FROM log_entry WHERE node IN (SELECT node FROM run) AND peer IS NOT NULL
                AND kind IN ('\(TimelineKind.linkLost.rawValue)', '\(TimelineKind.synced.rawValue)')
            GROUP BY node, peer)
        ORDER BY e.peer
        """
}

/// How a stopped server ended.
private struct ServerEnd {
    /// Nil unless the server logged a regular stop.
    let secondsSinceStop: Int?
    let hostUptime: Int?

    func mayHaveLostWrites(of dataset: DataCopy) -> Bool {
        let files = dataset.files
        if files.readsAOF {
            // An AOF survives the crash of its process, but a crash of the host loses what was not synced to disk.
            guard secondsSinceStop == nil, let hostUptime else { return false }
            return files.aofAge.map { $0 > hostUptime } == true
        }
        guard let secondsSinceStop, let secondsSinceSave = files.rdb?.ageSeconds else { return true }
        return secondsSinceSave > secondsSinceStop.plus(DataCopy.timeTolerance)
    }
}
