import Foundation
import Keyspace
import Localization
import RuleFormat
import Rules

/// One ranking, worded for the terminal and the page.
struct KeyTable {
    struct Row {
        /// One for each column.
        var cells: [String]
        /// What the row is about; escaped, and of any length.
        var label: String
        /// Its part of the whole, 0 to 1, for a bar.
        var share: Double?
    }

    let title: String
    var columns: [String]
    let labelTitle: String
    var rows: [Row]
}

/// The rankings of a ``KeyReport`` that have something to say.
struct KeyTables {
    let report: KeyReport
    let language: Language

    var all: [KeyTable] {
        let isSplit = report.sources.count > 1
        let tables = [
            groups(either("Prefixes", "前缀"), either("prefix", "前缀"), summary.patterns.prefix(report.top), Self.text),
            keys(ranking("Largest keys", "最大的键"), summary.largest),
            keys(longestTitle, summary.longest),
            keys(ranking("Hot keys, by LFU counter (logarithmic)", "热键，按 LFU 计数器（对数）"), summary.hottest, isHot: true),
            groups(either("Types", "类型"), either("type", "类型"), summary.types[...]) { "\($0)" },
            summary.databases.count > 1
                ? groups(either("Databases", "数据库"), either("database", "数据库"), summary.databases[...]) { "\($0)" }
                : nil,
            isSplit ? sources : nil,
            report.isCluster || report.isOfFiles && isSplit
                ? groups(either("Heaviest slots", "最大的槽"), either("slot", "槽"), summary.slots[...]) { "\($0)" } : nil,
            groups(either("Heaviest hash tags", "最大的哈希标签"), either("tag (slot)", "标签（槽）"), summary.tags[...]) {
                "{\($0.name)} (\($0.slot))"
            },
            busySlots, expiries,
        ]
        return tables.compactMap(\.self).filter { !$0.rows.isEmpty }
    }

    static func text(_ name: KeyName) -> String { name.bytes.isEmpty ? "\"\"" : name.description }
    static func bytes(_ count: Int) -> String { Rules.Formatter.bytes(Int64(count)) }
    static func number(_ count: Int) -> String { Rules.Formatter.grouped(Int64(count)) }

    /// Never rounded to none or all.
    static func percent(_ part: Int, of whole: Int) -> String {
        guard part > 0, whole > 0 else { return "0 %" }
        guard part < whole else { return "100 %" }
        let percent = Int((Double(part) / Double(whole) * 100).rounded())
        return percent == 0 ? "<1 %" : percent == 100 ? ">99 %" : "\(percent) %"
    }

    /// `2026-12-24 18:00`, in UTC.
    static func minute(_ unixSeconds: Int) -> String {
        let date = Date(timeIntervalSince1970: Double(min(max(0, unixSeconds), 253_402_300_799)))
        return date.formatted(.iso8601).prefix(16).replacing("T", with: " ").description
    }

    private var summary: KeySummary { report.summary }

    private func either(_ english: String, _ chinese: String) -> String { language.either(english, chinese) }

    private var longestTitle: String {
        report.notes.contains { [.elementsOfLargestOnly, .elementsNotCounted].contains($0.note) }
            ? either("Elements, of the keys where they were counted", "已统计元素的键")
            : ranking("Keys with the most elements", "元素最多的键")
    }

    private func ranking(_ english: String, _ chinese: String) -> String {
        report.isSample ? either("\(english) in the sample", "样本中\(chinese)") : either(english, chinese)
    }

    private func groups<Label>(
        _ title: String,
        _ labelTitle: String,
        _ groups: ArraySlice<KeySummary.Group<Label>>,
        _ text: (Label) -> String
    ) -> KeyTable {
        table(title, labelTitle, groups.map { row($0.totals, text($0.label), isLowerBound: $0.isLowerBound) })
    }

    private func table(_ title: String, _ labelTitle: String, _ rows: [KeyTable.Row]) -> KeyTable {
        let columns = [
            either("memory", "内存"), either("share", "占比"), either("keys", "键数"), either("with TTL", "有 TTL"),
        ]
        return KeyTable(title: title, columns: columns, labelTitle: labelTitle, rows: rows)
    }

    private func row(_ totals: KeyTotals, _ label: String, isLowerBound: Bool = false) -> KeyTable.Row {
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
            report.isOfFiles ? either("Files", "文件") : either("Shards", "分片"),
            report.isOfFiles ? either("file", "文件") : either("master", "主节点"),
            heaviest.map { row($0.totals, $0.name) }
        )
    }

    private func keys(_ title: String, _ keys: [KeySummary.Key], isHot: Bool = false) -> KeyTable {
        var columns: [(title: String, cell: (KeySummary.Key) -> String)] = [
            (either("memory", "内存"), { $0.record.bytes > 0 ? Self.bytes($0.record.bytes) : "?" }),
            isHot
                ? (either("counter", "计数器"), { "\($0.record.frequency ?? 0)" })
                : (either("elements", "元素数"), { $0.record.elements.map(Self.number) ?? "-" }),
            (either("type", "类型"), { "\($0.record.type)" }),
            ("TTL", ttl),
        ]
        if summary.databases.contains(where: { $0.label != 0 }) { columns.append(("db", { "\($0.record.database)" })) }
        if report.sources.count > 1 {
            let title = report.isOfFiles ? either("file", "文件") : either("master", "主节点")
            columns.append((title, { String(report.sources[$0.source].name.suffix(28)) }))
        }
        return KeyTable(
            title: title,
            columns: columns.map(\.title),
            labelTitle: report.hasNames ? either("key", "键") : either("slot", "槽"),
            rows: keys.map { key in
                KeyTable.Row(cells: columns.map { $0.cell(key) }, label: key.name.map(Self.text) ?? "\(key.slot)")
            }
        )
    }

    private func ttl(_ key: KeySummary.Key) -> String {
        guard key.record.expiry != nil else { return report.hasTTLs ? "-" : "?" }
        return key.ttl.map { Rules.Formatter.duration(Int64($0 / 1000), in: language) } ?? either("yes", "有")
    }

    private var busySlots: KeyTable {
        KeyTable(
            title: either("Busiest slots, since their counters were reset", "最繁忙的槽，自计数器重置以来"),
            columns: ["CPU", either("traffic", "流量"), either("slot", "槽")],
            labelTitle: either("master", "主节点"),
            rows: report.busySlots.map { slot in
                let time = Self.number(slot.cpuMicroseconds / 1000) + " ms"
                return KeyTable.Row(cells: [time, Self.bytes(slot.networkBytes), "\(slot.slot)"], label: slot.node)
            }
        )
    }

    private var expiries: KeyTable {
        let expiring = summary.totals.expiring
        return KeyTable(
            title: either("Keys that expire in the same minute", "在同一分钟过期的键"),
            columns: [either("memory", "内存"), either("keys", "键数"), either("of all TTLs", "占所有 TTL")],
            labelTitle: either("minute (UTC)", "分钟（UTC）"),
            rows: summary.expiries.map { group in
                var row = row(group.totals, Self.minute(group.label), isLowerBound: group.isLowerBound)
                row.cells = [row.cells[0], row.cells[2], Self.percent(group.totals.keys, of: expiring)]
                row.share = Double(group.totals.keys) / Double(max(1, expiring))
                return row
            }
        )
    }
}

extension KeyReport {
    /// False if a server refused to tell them.
    var hasTTLs: Bool {
        !notes.contains { if case .commandRefused(.ttl, _) = $0.note { true } else { false } }
    }
}
