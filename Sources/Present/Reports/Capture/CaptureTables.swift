import ClusterModel
import Foundation
import Localization
import Rules

/// A table about a capture, as both the terminal and the page show it.
struct CaptureTable {
    struct Column {
        let title: String
        var isNumeric = false

        static func text(_ title: String) -> Column { Column(title: title) }
        static func number(_ title: String) -> Column { Column(title: title, isNumeric: true) }
    }

    /// The title of the first column names the table.
    let columns: [Column]
    let rows: [[String]]
    /// Sentences below the table.
    let notes: [String]

    /// Omits the columns in which no row has any text; nil without rows.
    init?(columns: [Column], rows: [[String]], notes: [String] = []) {
        guard !rows.isEmpty else { return nil }
        let used = columns.indices.filter { column in rows.contains { !$0[column].isEmpty } }
        self.columns = used.map { columns[$0] }
        self.rows = rows.map { row in used.map { row[$0] } }
        self.notes = notes
    }
}

/// The profile of the captured traffic: who sent what, when, and what failed.
struct CaptureTables {
    private typealias Line = CaptureOverview.Line

    let overview: CaptureOverview
    let language: Language
    /// Whether the tables have all rows of the overview, rather than the first few.
    let isComplete: Bool

    private static let shortRowCount = 5

    var all: [CaptureTable] {
        let events = CaptureEvents(overview: overview, language: language, isComplete: isComplete).table
        return [commands, clients, servers, keyPatterns, keys, slots, periods, slowest, failures, migrations, events]
            .compactMap { $0 }
    }

    /// A duration with three significant digits; empty for nil.
    static func duration(microseconds: Double?) -> String {
        guard let value = microseconds else { return "" }
        if value < 999.5 { return String(format: "%.0f us", value) }
        let (amount, unit) = value < 999_500 ? (value / 1000, "ms") : (value / 1_000_000, "s")
        return String(format: amount < 10 ? "%.2f" : amount < 100 ? "%.1f" : "%.0f", amount) + " " + unit
    }

    // MARK: Load

    private var commands: CaptureTable? {
        let commands = shown(overview.commands).map { command in
            let percentiles = ["p50_us", "p99_us"].map { Self.duration(microseconds: command.real($0)) }
            return [command.text("command")] + load(command) + percentiles
        }
        let others = overview.otherTraffic.map { ["(\($0.text("kind")))", "", bytes($0), "", "", ""] }
        return CaptureTable(
            columns: [.text(language.localized("command"))] + loadColumns + [.number("p50"), .number("p99")],
            rows: commands + others,
            notes: missShares.map { [language.localized("Misses: \($0).")] } ?? []
        )
    }

    /// The share of null replies of each read command in the table; nil if there are none.
    private var missShares: String? {
        let shares = shown(overview.commands).compactMap { command -> String? in
            let (misses, replies) = (command.number("misses"), command.number("replies"))
            guard misses > 0, replies > 0 else { return nil }
            return "\(command.text("command")) \(max(1, misses * 100 / replies))%"
        }
        return shares.isEmpty ? nil : shares.joined(separator: ", ")
    }

    private var clients: CaptureTable? {
        let estimate = language.localized(
            """
            Under TLS, requests and latencies are estimated from the times of the packets. A pipeline counts as one \
            request, and a blocking command looks like a slow one.
            """
        )
        return CaptureTable(
            columns: [.text(language.localized("client"))] + loadColumns
                + [.number(language.localized("connections")), .number(language.localized("reset"))],
            rows: shown(overview.clients).map { client in
                [client.text("client")] + load(client)
                    + [client.number("connections").grouped, count(client.number("resets"))]
            },
            notes: overview.quality.number("tls_connections") > 0 ? [estimate] : []
        )
    }

    private var servers: CaptureTable? {
        guard isComplete || overview.servers.count > 1 else { return nil }
        return CaptureTable(
            columns: [.text(language.localized("server"))] + loadColumns,
            rows: shown(overview.servers).map { [$0.text("node")] + load($0) }
        )
    }

    private var keyPatterns: CaptureTable? {
        CaptureTable(
            columns: [.text(language.localized("key pattern"))] + loadColumns,
            rows: shown(overview.keyPatterns).map { [$0.text("pattern")] + load($0) }
        )
    }

    private var keys: CaptureTable? {
        CaptureTable(
            columns: [.text(language.localized("key"))] + loadColumns,
            rows: shown(overview.keys).map { [$0.text("key")] + load($0) }
        )
    }

    private var slots: CaptureTable? {
        let total = overview.total.number("requests")
        // Too few requests to call a slot hot.
        guard isComplete, total >= 1000 else { return nil }
        return CaptureTable(
            columns: [
                .text(language.localized("slot")), .text(language.localized("server")),
                .number(language.localized("requests")),
            ],
            rows: overview.slots.filter { $0.number("requests") * 100 >= total }.map { slot in
                let requests = withShare(slot.number("requests").grouped, of: slot, column: "requests")
                return ["\(slot.number("slot"))", slot.text("node"), requests]
            }
        )
    }

    private var loadColumns: [CaptureTable.Column] {
        [
            .number(language.localized("requests")), .number(language.localized("bytes")),
            .number(language.localized("total latency")),
        ]
    }

    /// The cells for `loadColumns`.
    private func load(_ line: Line) -> [String] {
        let latency = line.real("total_us").flatMap { $0 > 0 ? $0 : nil }
        return [
            withShare(line.number("requests").grouped, of: line, column: "requests"),
            bytes(line),
            latency == nil ? "" : withShare(Self.duration(microseconds: latency), of: line, column: "total_us"),
        ]
    }

    private func bytes(_ line: Line) -> String {
        withShare(Rules.Formatter.bytes(line.number("bytes")), of: line, column: "bytes")
    }

    /// Appends the line's percentage of all traffic, in a fixed width so that both numbers align.
    private func withShare(_ text: String, of line: Line, column: String) -> String {
        guard let part = line.real(column), let all = overview.total.real(column), all > 0 else { return text }
        return text + String(format: " %3.0f%%", min(100, max(0, part / all * 100)))
    }

    // MARK: Time

    private var periods: CaptureTable? {
        guard overview.periods.count > 1, overview.total.number("requests") > 0 else { return nil }
        return CaptureTable(
            columns: [
                .text(language.localized("from (UTC)")), .number(language.localized("requests/s")),
                .number(language.localized("bytes/s")), .number(language.localized("mean latency")),
                .number(language.localized("max")), .number(language.localized("errors")),
                .number(language.localized("no reply")),
            ],
            rows: overview.periods.map { period in
                let isShort = (period.real("seconds") ?? 0) < 5
                return [
                    period.timeOfDay("at", withMilliseconds: isShort),
                    Rules.Formatter.rate(period.rate(of: "requests")),
                    Rules.Formatter.bytes(Int64(period.rate(of: "bytes"))),
                    Self.duration(microseconds: period.real("mean_us")),
                    Self.duration(microseconds: period.real("max_us")),
                    count(period.number("errors")), count(period.number("unanswered")),
                ]
            }
        )
    }

    private var slowest: CaptureTable? {
        CaptureTable(
            columns: [
                .text(language.localized("slowest")), .text(language.localized("command")),
                .number(language.localized("latency")), .text(language.localized("client")),
                .text(language.localized("server")), .number(language.localized("frame")),
                .text(language.localized("key")),
            ],
            rows: overview.slow.prefix(isComplete ? .max : 3).map { request in
                let wait = Self.duration(microseconds: request.real("ms").map { $0 * 1000 })
                return [
                    request.timeOfDay("began_at", withMilliseconds: true), request.text("command"),
                    request.number("unanswered") > 0 ? "> \(wait)" : wait, request.text("client"), request.text("node"),
                    "\(request.number("request_frame"))", request.text("key"),
                ]
            }
        )
    }

    // MARK: Failures and migrations

    private var failures: CaptureTable? {
        func row(_ kind: String, line: Line, server: String, detail: String) -> [String] {
            [kind, line.number("count").grouped, line.text(server), "\(line.number("first_frame"))", detail]
        }
        let errors = shown(overview.errors).map { error in
            guard error.text("code") != "(null)" else {
                return row("EXEC", line: error, server: "node", detail: language.localized("a watched key had changed"))
            }
            return row(error.text("code"), line: error, server: "node", detail: error.text("message"))
        }
        let redirects = overview.redirects.map { redirect in
            let detail = language.localized("to \(redirect.text("target")), for \(redirect.text("client"))")
            return row(redirect.text("kind").uppercased(), line: redirect, server: "node", detail: detail)
        }
        let connections = overview.failures.map { failure in
            let detail = language.localized("connections from \(failure.text("client"))")
            return row(failure.text("outcome"), line: failure, server: "server", detail: detail)
        }
        return CaptureTable(
            columns: [
                .text(language.localized("error")), .number(language.localized("count")),
                .text(language.localized("server")), .number(language.localized("first frame")), .text(""),
            ],
            rows: errors + redirects + connections
        )
    }

    private var migrations: CaptureTable? {
        CaptureTable(
            columns: [
                .text(language.localized("slot migration")), .text(language.localized("slots")),
                .text(language.localized("from")), .text(language.localized("to")),
                .number(language.localized("first frame")),
            ],
            rows: overview.migrations.map { migration in
                [
                    "\(migration.text("source")) -> \(migration.text("target"))",
                    "\(migration.slots.count.grouped) (\(migration.slotSummary))",
                    migration.timeOfDay("first_at"), migration.timeOfDay("last_at"),
                    "\(migration.number("first_frame"))",
                ]
            }
        )
    }

    private func shown(_ lines: [Line]) -> ArraySlice<Line> { lines.prefix(isComplete ? .max : Self.shortRowCount) }

    /// Empty for 0.
    private func count(_ number: Int64) -> String { number > 0 ? number.grouped : "" }
}
