package import ClusterModel
import Facts
package import GRDB
package import Samples

/// The contents of the table `info`, by node.
///
/// The table has 250,000 rows for 1000 nodes, and no index, so a live scan uses its parsed replies instead.
package struct InfoReplies {
    package struct Reply {
        package let node: NodeName
        package let info: InfoText
        /// The entries of `commandstats`, if that section is not a part of `info`.
        fileprivate let separateCommandStats: [InfoText.Entry]

        package var commandStats: [InfoText.Entry] { info.entries(in: "commandstats") + separateCommandStats }
    }

    /// In the order of the table.
    package let all: [Reply]
    private let indices: [NodeName: Int]

    /// - Parameters:
    ///   - samples: samples that were written to this store. If they account for all rows of the table, their parsed
    ///     replies are used, and the table is not read.
    ///   - condition: an SQL expression that selects the rows that are needed, in case the table is read.
    /// - Throws: `DatabaseError`.
    package init(_ db: Database, samples: [NodeSample] = [], where condition: String = "1") throws {
        all = try Self.replies(of: samples, ifCompleteIn: db) ?? Self.replies(in: db, where: condition)
        indices = Dictionary(zip(all.map(\.node), all.indices)) { first, _ in first }
    }

    package subscript(node: NodeName) -> Reply? { indices[node].map { all[$0] } }

    private static func replies(of samples: [NodeSample], ifCompleteIn db: Database) throws -> [Reply]? {
        var replies: [Reply] = []
        var rowCount = 0
        for sample in samples {
            guard let info = sample.info, info.count > 0 else { continue }
            let commandStats = sample.details?.commandStats ?? []
            replies.append(Reply(node: sample.name, info: info, separateCommandStats: commandStats))
            // Only rules read the section `tls`.
            rowCount += info.count + commandStats.count + (sample.details?.tlsInfo.count ?? 0)
        }
        guard Set(replies.map(\.node)).count == replies.count,
            try Int.fetchOne(db, sql: "SELECT count(*) FROM info") == rowCount
        else { return nil }
        return replies
    }

    private static func replies(in db: Database, where condition: String) throws -> [Reply] {
        let rows = try InfoRows(db, where: condition)
        return try rows.nodes.compactMap { node in
            var entries: [InfoText.Entry] = []
            var commandStats: [InfoText.Entry] = []
            try rows.forEachEntry(of: node) { entry in
                if entry.section == "commandstats" { commandStats.append(entry) } else { entries.append(entry) }
            }
            if entries.isEmpty, commandStats.isEmpty { return nil }
            return Reply(node: node, info: InfoText(entries), separateCommandStats: commandStats)
        }
    }
}
