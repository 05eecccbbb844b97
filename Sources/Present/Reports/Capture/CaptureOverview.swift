import ClusterModel
package import Facts
import Foundation
import GRDB
import Localization
import RuleFormat

/// A summary of captured traffic, read from the facts so that snapshots can show it too.
package struct CaptureOverview: Sendable {
    /// A row of a query: columns in their order.
    package typealias Line = [(column: String, value: FactValue)]

    package let quality: Line
    package let files: [Line]
    package let peers: [Line]
    package let commands: [Line]
    package let slots: [Line]
    package let keys: [Line]
    package let slow: [Line]
    package let errors: [Line]
    package let redirects: [Line]
    package let failures: [Line]
    package let passwords: [Line]
    package let bus: [Line]
    package let members: [Line]
    package let elections: [Line]
    package let collisions: [Line]
    /// One row for each source and target of slot migrations, with slot ranges, times and frames.
    package let migrations: [Line]
    package let events: [Line]
    /// The number of events omitted from `events`.
    package let omittedEventCount: Int

    private static let eventLimit = 1000

    /// CLUSTER SETSLOT and the cluster bus show migrations; a capture on a client has only the ASK redirections.
    private static let migrationQuery = """
        WITH command AS (
            SELECT a.*, coalesce(b.node, substr(a.subject_id, 1, 8)) AS peer,
                row_number() OVER (PARTITION BY a.value, a.name ORDER BY a.frame) AS turn
            FROM traffic_action AS a LEFT JOIN bus_node AS b ON b.id = a.subject_id
            WHERE a.command = 'CLUSTER SETSLOT' AND a.name IN ('migrating', 'importing') AND a.refusal IS NULL
        ), step(source, target, slots, at, frame) AS (
            SELECT coalesce(max(node) FILTER (WHERE name = 'migrating'), max(peer), '?'),
                coalesce(max(node) FILTER (WHERE name = 'importing'), max(peer), '?'), value, min(at), min(frame)
            FROM command GROUP BY value, turn
            UNION ALL
            SELECT subject, node, slots, at, frame FROM traffic_event WHERE kind = 'slots_gained' AND subject <> node
                AND frame NOT IN (SELECT frame FROM traffic_event WHERE kind = 'promoted')
        )
        SELECT source, target, group_concat(slots) AS slots, min(at) AS first_at, max(at) AS last_at,
            min(frame) AS first_frame, max(frame) AS last_frame
        FROM step GROUP BY source, target
        UNION ALL
        SELECT node, target, group_concat(slot), min(first_at), max(last_at), min(first_frame), max(last_frame)
        FROM redirect WHERE kind = 'ask' AND NOT EXISTS (SELECT 1 FROM step) GROUP BY node, target
        ORDER BY first_frame LIMIT 100
        """

    /// Nil if the facts contain no capture.
    package init?(_ store: FactStore) throws {
        let overview = try store.read { db in try CaptureOverview(db) }
        guard let overview else { return nil }
        self = overview
    }

    private init?(_ db: Database) throws {
        func lines(_ sql: String) throws -> [Line] {
            try Row.fetchAll(db, sql: sql).map { row in
                row.map { ($0.0, FactValue.fromDatabaseValue($0.1) ?? .null) }
            }
        }
        guard let quality = try lines("SELECT * FROM capture_quality").first else { return nil }
        self.quality = quality
        files = try lines("SELECT * FROM capture_file")
        peers = try lines("SELECT * FROM traffic_peer ORDER BY commands DESC, client, node LIMIT 10")
        commands = try lines(
            """
            SELECT command, calls, replies, errors, request_bytes, reply_bytes, mean_us, p50_us, p99_us, max_us, max_frame
            FROM traffic_total ORDER BY calls DESC, command LIMIT 10
            """
        )
        slots = try lines(
            """
            SELECT node, slot, reads, writes, reads + writes AS requests FROM traffic_slot
            ORDER BY reads + writes DESC, node, slot LIMIT 5
            """
        )
        keys = try lines("SELECT * FROM traffic_key ORDER BY reads + writes DESC, key LIMIT 10")
        elections = try lines("SELECT * FROM bus_election ORDER BY asked_at, asked_frame LIMIT 100")
        collisions = try lines("SELECT * FROM bus_collision ORDER BY since_at, since_frame LIMIT 100")
        slow = try lines("SELECT * FROM slow_request ORDER BY ms DESC LIMIT 5")
        errors = try lines(
            """
            SELECT node, code, reason, sum(count) AS count, count(DISTINCT client) AS clients,
                min(first_frame) AS first_frame, max(last_frame) AS last_frame
            FROM traffic_error GROUP BY node, code, reason ORDER BY sum(count) DESC, node, code LIMIT 10
            """
        )
        redirects = try lines(
            """
            SELECT client, node, kind, target, sum(count) AS count, count(slot) AS slots,
                min(first_frame) AS first_frame, max(last_frame) AS last_frame
            FROM redirect GROUP BY client, node, kind, target ORDER BY sum(count) DESC, client, node LIMIT 5
            """
        )
        failures = try lines("SELECT * FROM connect_failure ORDER BY count DESC, client, server LIMIT 5")
        passwords = try lines(
            """
            SELECT command, sum(count) AS count, count(DISTINCT client) AS clients, min(first_frame) AS first_frame
            FROM clear_password GROUP BY command ORDER BY sum(count) DESC, command
            """
        )
        bus = try lines(
            "SELECT type, sum(count) AS count, sum(bytes) AS bytes FROM bus_message GROUP BY type ORDER BY 2 DESC, 1"
        )
        members = try lines(
            "SELECT node, id, role, config_epoch, slot_count, failed, cluster_down, messages FROM bus_node ORDER BY node"
        )
        migrations = try lines(Self.migrationQuery).map { line in
            line.map { $0.column == "slots" ? ($0.column, .text(line.slots.description)) : $0 }
        }
        // A replica that is refused again and again is reported once.
        let reported = """
            FROM traffic_event WHERE kind <> 'resync_refused'
                OR rowid IN (SELECT min(rowid) FROM traffic_event WHERE kind = 'resync_refused' GROUP BY node, subject)
            """
        // The steps of a long reshard must not displace later events.
        let kept = "SELECT * \(reported) ORDER BY kind LIKE 'slots%', at, frame, kind LIMIT \(Self.eventLimit)"
        events = try lines("SELECT * FROM (\(kept)) ORDER BY at, frame, kind")
        let all = try Int.fetchOne(db, sql: "SELECT count(*) \(reported)") ?? 0
        omittedEventCount = max(0, all - Self.eventLimit)
    }
}

extension CaptureOverview {
    /// The percentage of frames that were decoded, encrypted and so on; empty if the snapshot lacks these counts.
    func frameShares(_ language: Language) -> [(kind: String, share: String)] {
        guard quality.real("decoded_frames") != nil else { return [] }
        let kinds = [
            ("decoded_frames", language.localized("decoded")),
            ("encrypted_frames", language.localized("encrypted")),
            ("other_frames", language.localized("other protocols")),
            ("duplicates", language.localized("duplicates")),
            ("unknown_frames", language.localized("unrecognized")),
        ]
        let all = max(1, quality.number("frames"))
        return kinds.filter { quality.number($0.0) > 0 }.map { column, kind in
            let count = quality.number(column)
            let percent = (count * 100 + all / 2) / all
            // Never round a partial share to 0% or 100%.
            return (kind, percent == 0 ? "<1%" : percent == 100 && count < all ? ">99%" : "\(percent)%")
        }
    }
}

extension [(column: String, value: FactValue)] {
    /// The Wireshark or tshark filter for its packets; nil if it refers to none.
    var displayFilter: String? {
        func has(_ column: String) -> Bool { number(column) > 0 }
        if has("frame") { return "frame.number == \(number("frame"))" }
        if has("request_frame") { return "frame.number in {\(number("request_frame")), \(number("reply_frame"))}" }
        let pairs = [("first_frame", "last_frame"), ("asked_frame", "ended_frame"), ("since_frame", "until_frame")]
        for (first, last) in pairs where has(first) {
            var filter = "frame.number >= \(number(first))"
            if has(last) { filter += " && frame.number <= \(number(last))" }
            return contains { $0.column == "stream" }
                ? "tcp.stream == \(number("stream")) && \(filter)" : filter
        }
        return has("max_frame") ? "frame.number == \(number("max_frame"))" : peerFilter
    }

    /// A filter for one host's traffic with a server.
    private var peerFilter: String? {
        let client = text("client")
        let node = text("node")
        guard !client.isEmpty, let colon = node.lastIndex(of: ":") else { return nil }
        let family = client.contains(":") ? "ipv6" : "ip"
        let host = node[..<colon].trimmingCharacters(in: ["[", "]"])
        return "\(family).addr == \(client) && \(family).addr == \(host) && tcp.port == \(node[colon...].dropFirst())"
    }

    /// 0 for non-numbers; capped so that sums can't overflow, as snapshots are untrusted.
    func number(_ column: String) -> Int64 {
        Swift.min(Swift.max(first { $0.column == column }?.value.integer ?? 0, 0), 1 << 52)
    }

    func text(_ column: String) -> String { first { $0.column == column }?.value.text ?? "" }

    var slots: SlotSet { SlotSet(text: text("slots")) ?? SlotSet() }

    /// The slot ranges, or only the first if there are many.
    var slotSummary: String {
        let ranges = text("slots").split(separator: ",")
        return ranges.count > 2 ? "\(ranges[0]) and \(ranges.count - 1) more ranges" : text("slots")
    }

    func real(_ column: String) -> Double? {
        switch first(where: { $0.column == column })?.value {
        case .real(let value): value
        case .integer(let value): Double(value)
        default: nil
        }
    }
}
