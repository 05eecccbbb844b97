import ClusterModel
package import Facts
package import GRDB
package import Samples

/// Stores the `ClientImpact` of the examined nodes, for rules and for the diagnosis.
package enum ClientImpactDerivation {
    package static func derive(from db: Database, samples: [NodeSample] = []) throws -> [ClientImpactFact] {
        ClientImpact(nodes: try nodes(in: db, samples: samples)).facts
    }

    /// Empty for files alone, which don't show how clients are served.
    static func nodes(in db: Database, samples: [NodeSample]) throws -> [NodeStatus] {
        let isPredicted = try Bool.fetchOne(db, sql: "SELECT EXISTS (SELECT 1 FROM node WHERE origin = 'predicted')")
        return isPredicted == true ? [] : try NodeStatus.allWithReplies(in: db, samples: samples)
    }
}

extension ClientImpact {
    var facts: [ClientImpactFact] {
        shards.map { shard in
            ClientImpactFact(
                master: shard.master,
                group: shard.group,
                slots: shard.slots?.description,
                readable: shard.service.isReadable,
                writable: shard.service.isWritable,
                reason: shard.service.reason,
                lacksFailover: shard.lacksFailover
            )
        }
    }

    /// Reads the table `client_impact`.
    ///
    /// - Throws: `DatabaseError`.
    package init(_ db: Database) throws {
        let shards = try db.rows("SELECT * FROM client_impact ORDER BY rowid").map { row in
            let isReadable = row.number("readable") == 1
            let reason = row.text("reason").flatMap(OutageReason.init(rawValue:))
            let failure: Service? = reason.map { isReadable ? .readOnly($0) : .unavailable($0) }
            return Shard(
                master: row["master"],
                group: row["group_name"],
                slots: row.text("slots").map(SlotText.set),
                service: failure ?? (isReadable ? .full : .unknown),
                lacksFailover: row["lacks_failover"]
            )
        }
        self.init(shards: shards)
    }
}
