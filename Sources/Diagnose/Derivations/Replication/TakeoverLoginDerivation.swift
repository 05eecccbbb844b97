package import Facts
package import GRDB

/// Whether the nodes of a shard could authenticate to each other, based on their settings and on real attempts.
///
/// Only pairs within a shard: there a failover makes one the master of the other.
package enum TakeoverLoginDerivation: Derivation {
    package static func derive(from db: Database) throws -> [TakeoverLoginFact] {
        let logins = try ReplicationLogins(db)
        let members = try db.rows(
            """
            SELECT m.node, m.master, coalesce(m.master_id, m.id) AS shard FROM member AS m
            WHERE m.role = 'replica' OR m.slot_count > 0 ORDER BY m.node
            """
        )
        let shards = Dictionary(grouping: members) { $0["shard"] as String }
        return shards.sorted { $0.key < $1.key }.flatMap { _, shard in
            let nodes = shard.map { $0["node"] as String }
            return zip(nodes, shard).flatMap { node, row in
                let master = row.text("master")
                return nodes.filter { $0 != node }.compactMap {
                    logins.login(of: node, at: $0, isCurrent: $0 == master)
                }
            }
        }
    }
}
