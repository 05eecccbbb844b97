import ClusterModel
import Deployment
import Facts
import GRDB

/// Fills the typed views of INFO.
struct InfoReports {
    private let replies: InfoReplies
    /// From Redis 8.4 on, `connected_slaves` includes the connections of a slot migration; the list of replicas does not.
    private let nodesCountingMigrations: Set<NodeName>

    private static let wanted = InfoView.tables.flatMap(\.columns).flatMap(\.fields)

    init(_ db: Database, replies: InfoReplies) throws {
        self.replies = replies
        let sql = """
            SELECT node FROM node
            WHERE flavour = 'redis' AND version_num >= 80400 AND cluster_enabled AND uptime_seconds IS NOT NULL
            """
        nodesCountingMigrations = Set(try db.nodeNames(sql))
    }

    func writeViews(to writer: borrowing FactWriter) throws {
        let replies = replies.all.filter { reply in Self.wanted.contains { reply.info[$0] != nil } }
        for table in InfoView.tables {
            try writer.add(to: table, count: replies.count) { index in
                let reply = replies[index]
                return InfoView.cells(of: table, node: reply.node.text) { value(of: $0, in: reply) }
            }
        }
    }

    private func value(of field: String, in reply: InfoReplies.Reply) -> String? {
        guard field == "connected_slaves", nodesCountingMigrations.contains(reply.node) else {
            return reply.info[field]
        }
        return String(ReplicationInfo(reply.info)?.replicas.count ?? 0)
    }
}
