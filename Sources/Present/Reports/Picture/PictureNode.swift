import ClusterModel
import GRDB

/// One node as it is drawn.
package struct PictureNode: Sendable {
    /// Its health, worst last.
    package enum Health: String, Sendable {
        case up, unknown, suspected, silent, failed
    }

    package let address: String
    package let id: String?
    package let role: String
    package let masterID: String?
    package let isMember: Bool
    package let slotCount: Int
    /// Its slots by consensus, as ranges.
    package let slots: String
    package let state: String
    package let health: Health
    package let machine: String?
    package let version: String?
    /// The status of a replica's link to its master: `up` or `down`.
    package let link: String?

    /// The master whose data would replace its own; for a replaced master, its successor if its files identify one.
    let follows: String?
    /// Whether it continues the replication history of another master.
    let wasPromoted: Bool

    /// The lowest slot that it owns.
    package var firstSlot: Int? { SlotRanges.parse(slots).first?.lowerBound }

    static func all(_ db: Database) throws -> [PictureNode] {
        let sql = """
            SELECT a.*, n.state, n.version, m.master_id, m.fail_votes, m.pfail_votes, m.observers, p.machine,
                l.status AS link, c.master AS follows,
                a.address IN (SELECT node FROM info WHERE field = 'master_replid2' AND ltrim(value, '0') <> '') AS promoted
            FROM (
                SELECT node AS address, id, role, 1 AS member, slot_count, coalesce(slots, '') AS slots FROM member
                UNION ALL
                SELECT node, id, coalesce(role, 'master'), 0, 0, '' FROM node
                WHERE node NOT IN (SELECT node FROM member WHERE node IS NOT NULL)
            ) AS a
            LEFT JOIN member AS m ON m.id = a.id AND a.member = 1
            LEFT JOIN node AS n ON n.node = a.address
            LEFT JOIN placement AS p ON p.node = a.address
            LEFT JOIN replica_link AS l ON l.node = a.address
            LEFT JOIN copy AS c ON c.node = a.address
            ORDER BY a.address, a.id
            """
        return try Row.fetchAll(db, sql: sql).map { row in
            let state: String = row["state"] ?? "not_asked"
            let fail: Int = row["fail_votes"] ?? 0
            let suspicions: Int = row["pfail_votes"] ?? 0
            let observers: Int = row["observers"] ?? 0
            let health: Health =
                if state == "refused" || fail * 2 > observers {
                    .failed
                } else if !["answered", "not_asked"].contains(state) {
                    .silent
                } else if fail + suspicions > 0 {
                    .suspected
                } else {
                    state == "answered" ? .up : .unknown
                }
            return PictureNode(
                address: row["address"],
                id: row["id"],
                role: row["role"],
                masterID: row["master_id"],
                isMember: row["member"],
                slotCount: row["slot_count"] ?? 0,
                slots: row["slots"],
                state: state,
                health: health,
                machine: row["machine"],
                version: row["version"],
                link: row["link"],
                follows: row["follows"],
                wasPromoted: row["promoted"] ?? false
            )
        }
    }
}
