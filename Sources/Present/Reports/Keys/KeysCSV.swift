package import Keyspace
import Localization

/// A ``KeyReport`` as one table (RFC 4180), whose first column names the ranking.
package enum KeysCSV {
    private enum Column: String, CaseIterable {
        case list, name, source, database, slot, type, keys, bytes, elements
        case keysWithTTL = "keys_with_ttl"
        case ttl = "ttl_ms"
        case counter = "lfu_counter"
        case cpu = "cpu_microseconds"
        case accuracy
    }

    private typealias Row = [Column: String]

    package static func text(_ report: KeyReport) -> String {
        let summary = report.summary
        func sums(_ list: String, totals: KeyTotals, label: Row, isLowerBound: Bool = false) -> Row {
            var row = label
            row[.list] = list
            row[.keys] = "\(totals.keys)"
            row[.bytes] = "\(totals.bytes)"
            row[.keysWithTTL] = "\(totals.expiring)"
            row[.accuracy] = isLowerBound ? "lower bound" : report.isSample || report.isOfFiles ? "estimate" : nil
            return row
        }
        func groups<Label>(_ list: String, groups: [KeySummary.Group<Label>], label: (Label) -> Row) -> [Row] {
            groups.map { sums(list, totals: $0.totals, label: label($0.label), isLowerBound: $0.isLowerBound) }
        }
        var rows = [sums("total", totals: summary.totals, label: [:])]
        rows += summary.largest.map { key("largest", key: $0, report: report) }
        rows += summary.longest.map { key("most_elements", key: $0, report: report) }
        rows += summary.hottest.map { key("hottest", key: $0, report: report) }
        rows += groups("prefixes", groups: Array(summary.patterns.prefix(report.top))) { [.name: "\($0)"] }
        rows += groups("types", groups: summary.types) { [.type: "\($0)"] }
        rows += groups("databases", groups: summary.databases) { [.database: "\($0)"] }
        rows += report.sources.map { sums("sources", totals: $0.totals, label: [.source: $0.name]) }
        rows += groups("slots", groups: summary.slots) { [.slot: "\($0)"] }
        rows += groups("hash_tags", groups: summary.tags) { [.name: "\($0.name)", .slot: "\($0.slot)"] }
        rows += groups("expiry_minutes", groups: summary.expiries) { [.name: KeyTables.minute($0) + " UTC"] }
        for slot in report.busySlots {
            rows.append([
                .list: "busy_slots", .source: slot.node, .slot: "\(slot.slot)", .cpu: "\(slot.cpuMicroseconds)",
            ])
        }
        let messages = KeyReportMessages(report: report, language: .english)
        for (subject, note) in report.notes {
            rows.append([.list: note.isGap ? "incomplete" : "notes", .name: messages.sentence(note, about: subject)])
        }
        return CSV.text([Column.allCases.map(\.rawValue)] + rows.map { row in Column.allCases.map { row[$0] ?? "" } })
    }

    private static func key(_ list: String, key: KeySummary.Key, report: KeyReport) -> Row {
        var row: Row = [.list: list, .source: report.sources[key.source].name, .type: "\(key.record.type)"]
        row[.database] = "\(key.record.database)"
        row[.slot] = "\(key.slot)"
        row[.bytes] = "\(key.record.bytes)"
        row[.name] = key.name?.description
        row[.elements] = key.record.elements?.description
        row[.ttl] = key.ttl?.description
        row[.counter] = key.record.frequency?.description
        row[.accuracy] = report.isOfFiles ? "estimate" : nil
        return row
    }
}
