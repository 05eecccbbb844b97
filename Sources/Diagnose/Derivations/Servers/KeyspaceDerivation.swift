import ClusterModel
import Deployment
import Facts

/// `db0:keys=5,expires=0,avg_ttl=0` in INFO keyspace, one row for each database.
enum KeyspaceDerivation {
    static func derive(from replies: InfoReplies) -> [KeyspaceFact] {
        replies.all.flatMap(databases)
    }

    private static func databases(in reply: InfoReplies.Reply) -> [KeyspaceFact] {
        reply.info.entries(in: "keyspace").compactMap { entry in
            let pairs = InfoPairs(entry.value)
            guard entry.field.hasPrefix("db"), let database = Int(entry.field.dropFirst(2)),
                let keys = pairs.integer("keys")
            else { return nil }
            return KeyspaceFact(
                node: reply.node,
                database: database,
                keys: keys,
                expires: pairs.integer("expires"),
                averageTtlMilliseconds: pairs.integer("avg_ttl"),
                fieldExpires: pairs.integer("subexpiry") ?? pairs.integer("keys_with_volatile_items")
            )
        }
    }
}
