package import ClusterModel
import Deployment
import Facts
import GRDB
import Platform

/// Facts that only one command or one piece of advice needs, and that the model therefore does not hold.
extension Examination {
    /// Empty, with a warning, if the store can't be read.
    package var nodeDetails: NodeDetails {
        withWarningOnFailure("node details could not be added to the advice") {
            try store.read { try NodeDetails($0, kind: kind) }
        } ?? NodeDetails()
    }

    /// The failover options of a master as arguments of SENTINEL SET, from this Sentinel or else from another one.
    package func sentinelOptions(of group: String, preferring sentinel: NodeName?) -> [String] {
        let sql = """
            SELECT down_after_ms AS "down-after-milliseconds", failover_timeout_ms AS "failover-timeout",
                parallel_syncs AS "parallel-syncs"
            FROM sentinel_master WHERE name = ? ORDER BY node IS ? DESC, node LIMIT 1
            """
        let rows = withWarningOnFailure("the options of the Sentinel could not be added to the advice") {
            try store.read { try Row.fetchAll($0, sql: sql, arguments: [group, sentinel]) }
        }
        guard let row = rows?.first else { return [] }
        return row.flatMap { name, value in Int.fromDatabaseValue(value).map { [name, String($0)] } ?? [] }
    }

    /// The addresses, hosts and pods by which the operator may name each member.
    package func knownNames() throws -> [(node: NodeName, name: String)] {
        try store.read { try $0.rows(Self.nameQuery).map { ($0["node"], $0["name"]) } }
    }

    /// The value that a server's files give a setting with one of these names; an included file comes first.
    package func savedValue(of names: [String], on node: NodeName) throws -> (value: String?, includedFile: String?) {
        let sql = """
            SELECT c.value, nullif(c.file, c.origin) AS included FROM config AS c
            JOIN runs_from AS r ON r.node = c.node AND r.origin = c.origin
            WHERE c.node = ? AND c.name IN (?, ?) ORDER BY included IS NULL
            """
        let row = try store.read { try Row.fetchOne($0, sql: sql, arguments: [node, names.first, names.last]) }
        return (row?["value"], row?["included"])
    }

    /// A target that neither responds nor is known to another node is left out, as it may be mistyped.
    private static let nameQuery = """
        SELECT node, name FROM (
          SELECT node, node AS name FROM node UNION SELECT node, address FROM alias
          UNION SELECT node, machine FROM placement UNION SELECT node, machine FROM host_process
          UNION SELECT node, pod FROM pod UNION SELECT node, machine FROM pod)
        WHERE name IS NOT NULL AND node IN (
          SELECT node FROM member UNION SELECT peer FROM sentinel_peer UNION SELECT node FROM pod
          UNION SELECT node FROM node WHERE state <> 'refused')
        """
}
