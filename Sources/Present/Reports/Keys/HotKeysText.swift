import ClusterModel
import Localization
import Rules
package import Samples

/// A ``HotKeyReport`` for the terminal.
package struct HotKeysText {
    /// The number of hosts for which a capture is suggested; JSON has a command for each node.
    private static let maxCaptures = 3

    private let report: HotKeyReport
    private let style: TerminalStyle
    private let labels: NodeLabels

    package init(_ report: HotKeyReport, style: TerminalStyle) {
        self.report = report
        self.style = style
        labels = NodeLabels(pods: report.pods)
    }

    package var text: String {
        let layout = KeyLayout(style: style)
        let measured = report.nodes.count { $0.method != nil }
        let headline = style.localized("Hot keys were measured on \(measured) of \(report.nodes.count, "node")")
        var blocks = [layout.wrapped(headline).map(style.bold)]
        blocks += tables.map(layout.lines)
        blocks.append([style.bold(style.localized("Nodes, the busiest first"))] + outcomes.flatMap(layout.item))
        blocks.append(remarks.flatMap(layout.wrapped).map(style.dim))
        let captures = captures
        blocks += captures.prefix(Self.maxCaptures).map { layout.suggestion($0.text, command: $0.command) }
        if captures.count > Self.maxCaptures {
            let hint = style.localized(
                "These hosts have the busiest nodes. On another host, use its ports in the filter."
            )
            blocks.append(layout.wrapped(hint))
        }
        return layout.text(of: blocks)
    }

    private var tables: [KeyTable] { HotKeyReport.Metric.allCases.map(table).filter { !$0.rows.isEmpty } }

    private func table(of metric: HotKeyReport.Metric) -> KeyTable {
        let time = style.language.seconds("\((report.trackedSeconds * 10).rounded() / 10)")
        let share = style.localized("share of node")
        let (title, columns) =
            switch metric {
            case .cpuMicroseconds: (style.localized("Hot keys, by CPU time in \(time)"), ["CPU", share])
            case .networkBytes:
                (style.localized("Hot keys, by traffic in \(time)"), [style.localized("traffic"), share])
            case .lfuCounter:
                (style.localized("Hot keys, by LFU counter (logarithmic)"), [style.localized("counter"), "db"])
            }
        let rows = report.ranking(by: metric).map { key, node in
            let share = KeyTables.percent(key.amount, of: key.nodeTotal ?? 0)
            let cells =
                switch metric {
                case .cpuMicroseconds: [CaptureTables.duration(microseconds: Double(key.amount)), share]
                case .networkBytes: [KeyTables.bytes(key.amount), share]
                case .lfuCounter: ["\(key.amount)", "\(key.database ?? 0)"]
                }
            return KeyTable.Row(
                cells: cells + [labels[node.endpoint.description]],
                label: report.showsNames ? KeyTables.text(key.name) : "\(key.slot)"
            )
        }
        return KeyTable(
            title: title,
            columns: columns + [style.localized("node")],
            labelTitle: report.showsNames ? style.localized("key") : style.localized("slot"),
            rows: rows
        )
    }

    /// One paragraph for all nodes with the same outcome.
    private var outcomes: [String] {
        let outcome = HotKeyMessages(language: style.language).outcome
        let groups = Dictionary(grouping: report.nodes, by: outcome)
        return report.nodes.map(outcome).withoutDuplicates.map { text in
            let names = groups[text, default: []].map { labels[$0.endpoint.description] }
            return style.language.names(names) + style.localized(": ") + text
        }
    }

    private var remarks: [String] {
        var remarks: [String] = []
        if report.wasInterrupted {
            remarks.append(style.localized("Interrupted: the figures cover only the keys read so far."))
        }
        if tables.isEmpty, report.nodes.contains(where: { $0.method != nil }) {
            remarks.append(style.localized("No busy key was found. Try again while the load is high."))
        }
        let listedNodes = HotKeyReport.Metric.allCases.flatMap(report.ranking).map(\.node)
        if listedNodes.contains(where: { $0.isReplica == true }) {
            remarks.append(style.localized("A replica also counts the writes that it receives from its master."))
        }
        return remarks
    }

    /// One for each host with unmeasured nodes, beginning with the host of the busiest node.
    private var captures: [(text: String, command: String)] {
        var hosts: Set<String> = []
        var captures: [(text: String, command: String)] = []
        for node in report.nodes {
            guard let command = report.captureCommand(for: node), hosts.insert(node.endpoint.host).inserted else {
                continue
            }
            let name = labels[node.endpoint.description]
            let text = style.localized("To find the hot keys in the traffic, run this as root on the host of \(name):")
            captures.append((text, command))
        }
        return captures
    }
}
