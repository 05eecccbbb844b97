package import ClusterModel
package import GRDB

extension ClientFact {
    /// Returns how many connections rcdoctor had to each node that it queried; 1 if the clients were not listed.
    package static func ownConnectionCounts(in db: Database) throws -> [NodeName: Int] {
        let sql = """
            SELECT n.node, coalesce(c.count, 1) FROM node AS n
            LEFT JOIN (SELECT node, count(*) AS count FROM client WHERE own GROUP BY node) AS c ON c.node = n.node
            WHERE coalesce(n.origin, 'observed') = 'observed'
            """
        return try Row.fetchAll(db, sql: sql).reduce(into: [:]) { $0[$1[0]] = $1[1] as Int }
    }
}
