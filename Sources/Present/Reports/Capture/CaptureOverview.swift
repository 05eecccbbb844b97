import ClusterModel
package import Facts
import Foundation
import GRDB
import Localization

/// A summary of captured traffic, read from the facts so that snapshots can show it too.
package struct CaptureOverview: Sendable {
    /// A row of a query: columns in their order.
    package typealias Line = [(column: String, value: FactValue)]

    package let quality: Line
    package let files: [Line]
    package let peers: [Line]
    /// The requests, bytes and total latency of all clients.
    package let total: Line
    /// The heaviest commands, clients, servers, keys and key patterns, by their largest share of these three.
    package let commands: [Line]
    package let clients: [Line]
    package let servers: [Line]
    package let keys: [Line]
    package let keyPatterns: [Line]
    /// Replication, the cluster bus, pushed messages and unmatched replies, if they have at least 1% of all bytes.
    package let otherTraffic: [Line]
    /// The traffic over time: in up to 300 intervals, and in up to eight periods.
    package let intervals: [Line]
    package let periods: [Line]
    package let slots: [Line]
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

    /// The traffic between each client host and server, with estimates for TLS connections, and its sums.
    ///
    /// `other` has the bytes that belong to no request.
    private static let loadQuery = """
        WITH sent(client, node, bytes, unmatched) AS (
            SELECT client_host, server, server_bytes, iif(unasked = 0, unpaired, 0) FROM flow WHERE kind = 'resp'
            UNION ALL
            SELECT client, node, -reply_bytes, 0 FROM traffic_command
        ), other(client, node, kind, bytes) AS (
            SELECT client, node, iif(total(unmatched) > 0, 'unmatched replies', 'pushed messages'), total(bytes)
            FROM sent GROUP BY client, node HAVING total(bytes) > 0
            UNION ALL
            SELECT client_host, server, kind, client_bytes + server_bytes FROM flow WHERE kind = 'replication'
            UNION ALL
            SELECT NULL, NULL, 'cluster bus', client_bytes + server_bytes FROM flow WHERE kind = 'bus'
        ), load(client, node, requests, bytes, total_us, connections, resets) AS (
            SELECT client, node, calls, request_bytes + reply_bytes, mean_us * timed, 0, 0 FROM traffic_command
            UNION ALL
            SELECT client, node, 0, bytes, 0, 0, 0 FROM other
            UNION ALL
            SELECT client, node, 0, 0, 0, connections, resets FROM traffic_peer
            UNION ALL
            SELECT client_host, server, tls_exchanges, client_bytes + server_bytes, tls_total_us, 1, was_reset
            FROM flow WHERE kind = 'tls'
        ), whole AS (SELECT \(loadSums) FROM load)
        """

    private static let loadSums = """
        CAST(total(requests) AS INTEGER) AS requests, CAST(total(bytes) AS INTEGER) AS bytes, total(total_us) AS total_us
        """

    /// The ten rows of a query with the largest share of all requests, all bytes or the total latency.
    private static func heaviest(_ query: String) -> String {
        """
        \(loadQuery)
        SELECT part.* FROM (\(query)) AS part, whole
        ORDER BY max(1.0 * part.requests / max(whole.requests, 1), 1.0 * coalesce(part.bytes, 0) / max(whole.bytes, 1),
            coalesce(part.total_us, 0) / max(whole.total_us, 1)) DESC, 1
        LIMIT 10
        """
    }

    private static let periodQuery = """
        SELECT min(i.at) AS at, total(i.seconds) AS seconds, CAST(total(i.requests) AS INTEGER) AS requests,
            CAST(total(i.bytes) AS INTEGER) AS bytes, CAST(total(i.errors) AS INTEGER) AS errors,
            CAST(total(i.unanswered) AS INTEGER) AS unanswered, total(i.total_us) / total(i.timed) AS mean_us,
            max(i.max_us) AS max_us
        FROM traffic_interval AS i, capture_quality AS q
        GROUP BY min(7, CAST((i.began_s + i.seconds / 2) * 8 / q.seconds AS INTEGER)) ORDER BY 1
        """

    /// The events, and the first occurrence of each admin command; a replica that is refused repeatedly is listed once.
    private static let eventQuery = """
        SELECT at, frame, stream, file, kind, node, subject, epoch, slots, seconds, NULL AS command
        FROM traffic_event WHERE kind <> 'resync_refused'
            OR rowid IN (SELECT min(rowid) FROM traffic_event WHERE kind = 'resync_refused' GROUP BY node, subject)
        UNION ALL
        SELECT min(at), frame, stream, NULL, 'command', client, node, NULL, NULL, seconds,
            command || coalesce(' ' || name, '') || coalesce(' ' || target, '')
                || iif(count(*) > 1, ' (' || count(*) || ' times)', coalesce(' ' || value, ''))
        FROM traffic_action
        WHERE refusal IS NULL AND command <> 'CLUSTER SETSLOT' AND NOT (by_sentinel AND command = 'CLIENT KILL')
        GROUP BY client, node, command, name, target
        """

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
        total = try lines("\(Self.loadQuery) SELECT * FROM whole").first ?? []
        commands = try lines(
            Self.heaviest(
                """
                SELECT command, calls, replies, errors, request_bytes, reply_bytes, mean_us, p50_us, p99_us, max_us,
                    max_frame, calls AS requests, request_bytes + reply_bytes AS bytes,
                    (SELECT total(c.mean_us * c.timed) FROM traffic_command AS c WHERE c.command = t.command) AS total_us,
                    (SELECT sum(c.misses) FROM traffic_command AS c WHERE c.command = t.command AND NOT c.writes) AS misses
                FROM traffic_total AS t
                """
            )
        )
        clients = try lines(
            Self.heaviest(
                """
                SELECT client, \(Self.loadSums), CAST(total(connections) AS INTEGER) AS connections,
                    CAST(total(resets) AS INTEGER) AS resets
                FROM load WHERE client IS NOT NULL GROUP BY client
                """
            )
        )
        servers = try lines(
            Self.heaviest("SELECT node, \(Self.loadSums) FROM load WHERE node IS NOT NULL GROUP BY node")
        )
        otherTraffic = try lines(
            """
            \(Self.loadQuery)
            SELECT kind, CAST(total(other.bytes) AS INTEGER) AS bytes FROM other, whole
            GROUP BY kind HAVING total(other.bytes) * 100 >= whole.bytes ORDER BY 2 DESC
            """
        )
        keys = try lines(Self.heaviest("SELECT *, reads + writes AS requests FROM traffic_key"))
        keyPatterns = try lines(Self.heaviest("SELECT * FROM traffic_key_pattern"))
        intervals = try lines("SELECT * FROM traffic_interval ORDER BY began_s LIMIT 300")
        periods = try lines(Self.periodQuery)
        slots = try lines(
            """
            SELECT node, slot, reads, writes, reads + writes AS requests FROM traffic_slot
            ORDER BY reads + writes DESC, node, slot LIMIT 5
            """
        )
        elections = try lines("SELECT * FROM bus_election ORDER BY asked_at, asked_frame LIMIT 100")
        collisions = try lines("SELECT * FROM bus_collision ORDER BY since_at, since_frame LIMIT 100")
        slow = try lines("SELECT * FROM slow_request ORDER BY ms DESC LIMIT 5")
        errors = try lines(
            """
            SELECT node, code, reason, coalesce(message, reason) AS message, sum(count) AS count,
                count(DISTINCT client) AS clients, min(first_frame) AS first_frame, max(last_frame) AS last_frame
            FROM traffic_error GROUP BY 1, 2, 3, 4 ORDER BY sum(count) DESC, node, code LIMIT 10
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
        // The steps of a long reshard must not displace later events.
        let kept = "SELECT * FROM (\(Self.eventQuery)) ORDER BY kind LIKE 'slots%', at, frame LIMIT \(Self.eventLimit)"
        events = try lines("SELECT * FROM (\(kept)) ORDER BY at, frame, kind")
        let all = try Int.fetchOne(db, sql: "SELECT count(*) FROM (\(Self.eventQuery))") ?? 0
        omittedEventCount = max(0, all - Self.eventLimit)
    }
}

extension CaptureOverview {
    /// A sentence on the passwords that the capture contains; nil if there are none.
    func passwordNote(_ language: Language) -> String? {
        guard let frame = passwords.map({ $0.number("first_frame") }).min() else { return nil }
        return language.localized("sent in plain text (frame \(String(frame))), so keep the capture private")
    }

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

    /// The time of day of an RFC 3339 text.
    func timeOfDay(_ column: String, withMilliseconds: Bool = false) -> String {
        String(text(column).dropFirst(11).prefix(withMilliseconds ? 12 : 8))
    }

    /// The value of a column for each second of the row's period.
    func rate(of column: String) -> Double { Double(number(column)) / Swift.max(0.01, real("seconds") ?? 0) }

    var eventName: String { text("kind").replacing("_", with: " ") }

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
