import Foundation
import Keyspace
import Localization
import Rules

/// One ranking, worded for the terminal and the page.
struct KeyTable {
    struct Row {
        /// One for each column.
        var cells: [String]
        /// What the row is about; escaped, and of any length.
        var label: String
        /// The row's share of the total, from 0 to 1, for a bar.
        var share: Double?
    }

    let title: String
    var columns: [String]
    let labelTitle: String
    var rows: [Row]
}

/// The non-empty rankings of a ``KeyReport``.
struct KeyTables {
    let report: KeyReport
    let language: Language

    var all: [KeyTable] {
        let isSplit = report.sources.count > 1
        let tables = [
            groups(
                localized("Prefixes"),
                labelTitle: localized("prefix"),
                groups: summary.patterns.prefix(report.top),
                text: Self.text
            ),
            keys(ranking(localized("Largest keys")), keys: summary.largest),
            keys(longestTitle, keys: summary.longest),
            keys(ranking(localized("Hot keys, by LFU counter (logarithmic)")), keys: summary.hottest, isHot: true),
            groups(localized("Types"), labelTitle: localized("type"), groups: summary.types[...]) { "\($0)" },
            summary.databases.count > 1
                ? groups(localized("Databases"), labelTitle: localized("database"), groups: summary.databases[...]) {
                    "\($0)"
                }
                : nil,
            isSplit ? sources : nil,
            report.isCluster || report.isOfFiles && isSplit
                ? groups(localized("Largest slots"), labelTitle: localized("slot"), groups: summary.slots[...]) {
                    "\($0)"
                } : nil,
            groups(localized("Largest hash tags"), labelTitle: localized("tag (slot)"), groups: summary.tags[...]) {
                "{\($0.name)} (\($0.slot))"
            },
            busySlots, expiries,
        ]
        return tables.compactMap(\.self).filter { !$0.rows.isEmpty }
    }

    static func text(_ name: KeyName) -> String { name.bytes.isEmpty ? "\"\"" : name.description }
    static func bytes(_ count: Int) -> String { Rules.Formatter.bytes(Int64(count)) }
    static func number(_ count: Int) -> String { count.grouped }

    /// Formats a percentage without ever rounding to 0% or 100%.
    static func percent(_ part: Int, of whole: Int) -> String {
        guard part > 0, whole > 0 else { return "0%" }
        guard part < whole else { return "100%" }
        let percent = Int((Double(part) / Double(whole) * 100).rounded())
        return percent == 0 ? "<1%" : percent == 100 ? ">99%" : "\(percent)%"
    }

    /// `2026-12-24 18:00`, in UTC.
    static func minute(_ unixSeconds: Int) -> String {
        let date = Date(timeIntervalSince1970: Double(min(max(0, unixSeconds), 253_402_300_799)))
        return date.formatted(.iso8601).prefix(16).replacing("T", with: " ").description
    }

    private var summary: KeySummary { report.summary }

    private func localized(_ message: Message) -> String { language.localized(message) }

    private var longestTitle: String {
        report.notes.contains { [.elementsOfLargestOnly, .elementsNotCounted].contains($0.note) }
            ? localized("Keys with the most elements (not all keys were measured)")
            : ranking(localized("Keys with the most elements"))
    }

    private func ranking(_ title: String) -> String {
        report.isSample ? localized("\(title) in the sample") : title
    }

    private func groups<Label>(
        _ title: String,
        labelTitle: String,
        groups: ArraySlice<KeySummary.Group<Label>>,
        text: (Label) -> String
    ) -> KeyTable {
        table(
            title,
            labelTitle: labelTitle,
            rows: groups.map { row($0.totals, label: text($0.label), isLowerBound: $0.isLowerBound) }
        )
    }

    private func table(_ title: String, labelTitle: String, rows: [KeyTable.Row]) -> KeyTable {
        let columns = [
            localized("memory"), localized("share"), localized("keys"), localized("with TTL"),
        ]
        return KeyTable(title: title, columns: columns, labelTitle: labelTitle, rows: rows)
    }

    private func row(_ totals: KeyTotals, label: String, isLowerBound: Bool = false) -> KeyTable.Row {
        let mark = isLowerBound ? ">=" : report.isSample ? "~" : ""
        let all = summary.totals
        let (part, whole) = all.bytes > 0 ? (totals.bytes, all.bytes) : (totals.keys, all.keys)
        let cells = [
            all.bytes > 0 ? mark + Self.bytes(totals.bytes) : "?", Self.percent(part, of: whole),
            mark + Self.number(totals.keys), report.hasTTLs ? Self.percent(totals.expiring, of: totals.keys) : "?",
        ]
        return KeyTable.Row(cells: cells, label: label, share: Double(part) / Double(max(1, whole)))
    }

    private var sources: KeyTable {
        let heaviest = report.sources.sorted { $0.totals.bytes > $1.totals.bytes }.prefix(max(report.top, 16))
        return table(
            report.isOfFiles ? localized("Files") : localized("Shards"),
            labelTitle: report.isOfFiles ? localized("file") : localized("master"),
            rows: heaviest.map { row($0.totals, label: $0.name) }
        )
    }

    private func keys(_ title: String, keys: [KeySummary.Key], isHot: Bool = false) -> KeyTable {
        var columns: [(title: String, cell: (KeySummary.Key) -> String)] = [
            (localized("memory"), { $0.record.bytes > 0 ? Self.bytes($0.record.bytes) : "?" }),
            isHot
                ? (localized("counter"), { "\($0.record.frequency ?? 0)" })
                : (localized("elements"), { $0.record.elements.map(Self.number) ?? "-" }),
            (localized("type"), { "\($0.record.type)" }),
            ("TTL", ttl),
        ]
        if summary.databases.contains(where: { $0.label != 0 }) { columns.append(("db", { "\($0.record.database)" })) }
        if report.sources.count > 1 {
            let title = report.isOfFiles ? localized("file") : localized("master")
            columns.append((title, { String(report.sources[$0.source].name.suffix(28)) }))
        }
        return KeyTable(
            title: title,
            columns: columns.map(\.title),
            labelTitle: report.hasNames ? localized("key") : localized("slot"),
            rows: keys.map { key in
                KeyTable.Row(cells: columns.map { $0.cell(key) }, label: key.name.map(Self.text) ?? "\(key.slot)")
            }
        )
    }

    private func ttl(_ key: KeySummary.Key) -> String {
        guard key.record.expiry != nil else { return report.hasTTLs ? "-" : "?" }
        return key.ttl.map { Rules.Formatter.duration(Int64($0 / 1000), in: language) } ?? localized("yes")
    }

    private var busySlots: KeyTable {
        KeyTable(
            title: localized("Busiest slots, since their counters were reset"),
            columns: ["CPU", localized("traffic"), localized("slot")],
            labelTitle: localized("master"),
            rows: report.busySlots.map { slot in
                let time = Self.number(slot.cpuMicroseconds / 1000) + " ms"
                let traffic = slot.networkBytes.map(Self.bytes) ?? "?"
                return KeyTable.Row(cells: [time, traffic, "\(slot.slot)"], label: slot.node)
            }
        )
    }

    private var expiries: KeyTable {
        let expiring = summary.totals.expiring
        return KeyTable(
            title: localized("Keys that expire in the same minute"),
            columns: [localized("memory"), localized("keys"), localized("of all TTLs")],
            labelTitle: localized("minute (UTC)"),
            rows: summary.expiries.map { group in
                var row = row(group.totals, label: Self.minute(group.label), isLowerBound: group.isLowerBound)
                row.cells = [row.cells[0], row.cells[2], Self.percent(group.totals.keys, of: expiring)]
                row.share = Double(group.totals.keys) / Double(max(1, expiring))
                return row
            }
        )
    }
}

extension KeyReport {
    /// False if a server refused to report TTLs.
    var hasTTLs: Bool {
        !notes.contains { if case .commandRefused(.ttl, _) = $0.note { true } else { false } }
    }
}
