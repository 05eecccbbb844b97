import Diagnosis
import Facts
import Localization
import Platform
import RuleFormat
import Rules
import UserText

/// The top of the terminal report: what was examined, and the state of the cluster.
package struct TerminalHead {
    let report: Report
    let style: TerminalStyle
    let verbose: Bool

    package init(report: Report, style: TerminalStyle, verbose: Bool) {
        self.report = report
        self.style = style
        self.verbose = verbose
    }

    var text: String {
        let nodes = nodes
        // The table has everything that the summary counts.
        return title + inputs + (capture?.counts ?? "") + (nodes.isEmpty || verbose ? summary : "") + nodes
    }

    /// The verdict, in lines.
    ///
    /// A sentence is wrapped only if it is wider than the terminal, so that scripts can search for it.
    var headline: String {
        var lines: [String] = []
        for sentence in report.headlineSentences(style.language).map(\.printable) {
            let joined = style.language.sentences(lines.suffix(1) + [sentence])
            let continuesLine = TextWidth.of(joined) <= style.width
            if continuesLine { lines = lines.dropLast() }
            lines += TerminalText.wrapped(continuesLine ? joined : sentence, width: style.width)
        }
        return lines.map { style.bold($0) + "\n" }.joined()
    }

    /// `line`, wrapped to the terminal width.
    var title: String { folded(line) }

    /// What was examined, and how completely, without a line break.
    package var line: String {
        if let capture, report.isCapture { return line([report.toolVersion, targets] + capture.header) }
        return line(
            [
                report.toolVersion, targets, scanTime, cluster.version, cluster.service, completeness,
                verbose ? seconds : nil,
            ].compactMap { $0 }
        )
    }

    /// What was examined, and how many nodes responded.
    var subject: String {
        ([targets, scanTime, completeness].compactMap(\.self).joined(separator: "   ")).printable
    }

    /// When a saved scan was made; nil for a new scan.
    private var scanTime: String? {
        report.source.kind == "snapshot" ? style.localized("scanned on \(report.source.startTime)") : nil
    }

    private var completeness: String {
        if let capture, report.isCapture { return capture.header.first ?? "" }
        if report.diagnosis.isFromPastedText || isAboutFiles && files == 0 {
            return style.localized("no server was contacted")
        }
        // One file may serve many servers, and a compose file needs none.
        if isAboutFiles, report.diagnosis.inputs.contains(where: { Self.starters.contains($0.kind) }) {
            return style.language.localized("\(files, "server")")
        }
        if isAboutFiles { return style.language.localized("\(files, "config file")") }
        let some = cluster.reachable + cluster.refusing
        let all = cluster.nodes
        return style.localized("\(some) of \(all, "node") responded") + refusals
    }

    /// A note on the nodes that replied with an error, and so could not be examined.
    private var refusals: String {
        guard let state = cluster.refusals.keys.first else { return "" }
        let codes = [
            "no_password": "NOAUTH", "wrong_password": "WRONGPASS", "no_permission": "NOPERM", "protected": "DENIED",
            "busy": "BUSY", "loading": "LOADING",
        ]
        let code = cluster.refusals.count == 1 ? codes[state] : nil
        return code.map { style.localized(", \(cluster.refusing) with \($0)") }
            ?? style.localized(", \(cluster.refusing) with an error")
    }

    private func folded(_ line: String) -> String { TerminalText.folded(line, indent: 2, width: style.width) }

    private var inputs: String {
        let lines = InputList(report, language: style.language).entries(namesAll: verbose)
        let column = (lines.map { TextWidth.of($0.title) }.max() ?? 0) + 2
        return lines.map { TerminalText.entry($0, text: $1.printable, indent: 2, column: column, width: style.width) }
            .joined()
    }

    private var cluster: ClusterSummary { report.diagnosis.cluster }

    private func line(_ parts: [String]) -> String {
        style.bold("rcdoctor") + " " + parts.joined(separator: "   ").printable
    }

    private var targets: String {
        report.source.targets.prefix(3).map { TerminalText.shortened(report.labels[$0]) }.joined(separator: " ")
            + (report.source.targets.count > 3 ? " \(style.ellipsis)" : "")
    }

    private var capture: CaptureText? {
        report.capture.map { CaptureText(overview: $0, style: style, verbose: verbose) }
    }

    /// The kinds of input that start servers.
    private static let starters = ["compose", "manifest", "script", "unit"]

    private var files: Int {
        report.diagnosis.collection.count { $0.collector == .configFile && $0.status != .notAsked }
    }

    /// No running node was queried, so there is no cluster state to report.
    private var isAboutFiles: Bool { (files > 0 || !report.diagnosis.inputs.isEmpty) && cluster.nodes == 0 }

    private var summary: String {
        if report.isCapture || isAboutFiles || report.diagnosis.isFromPastedText { return "" }
        // Nothing shows whether it is a cluster.
        if cluster.reachable + cluster.masters + cluster.replicas == 0 { return "" }
        let state = style.language.tally(style.localized("state"), parts: [cluster.state])
        if cluster.topology == .replication {
            return folded("  \(servers)   \(state)")
        }
        // A node that reports cluster_state:fail serves none of its slots.
        let isServed = cluster.nodesDown == 0
        let served = isServed ? style.localized("served") : style.localized("covered")
        let note = style.localized("   (the nodes still report cluster_state:ok)")
        let counts = [
            "\(style.localized("masters")) \(cluster.masters)",
            "\(style.localized("replicas")) \(cluster.replicas)",
            "\(style.localized("slots")) \(cluster.slotsServed)/16384 \(served)",
            state + (cluster.isOutageUnnoticed ? note : ""),
        ]
        return folded("  " + counts.joined(separator: "   ")) + slots
    }

    private var servers: String {
        style.language.servers(masters: cluster.masters, replicas: cluster.replicas, sentinels: cluster.sentinels)
    }

    /// The slot bar with its legend, unless all slots are served.
    private var slots: String {
        guard let facts = report.facts,
            let map = withWarningOnFailure("the slot map can't be shown", do: { try SlotMap(facts) })
        else { return "" }
        let bar = SlotBar(map, width: min(64, style.width - 4), style: style)
        return bar.isFullyServed ? "" : "  \(bar.text)\n" + folded("  \(bar.legend)")
    }

    /// The node table of a small cluster, unless problems need the space.
    private var nodes: String {
        let diagnosis = report.diagnosis
        guard cluster.reachable > 0, cluster.nodes <= NodeTable.screenful, !diagnosis.isFromPastedText,
            verbose || report.isQuiet, let table = report.nodeTable()
        else { return "" }
        var style = style
        style.width -= 2
        return (verbose ? "\n" : "") + table.lines(style: style).map { "  \($0)\n" }.joined()
    }

    private var seconds: String {
        let hundredths = Int((report.source.seconds * 100).rounded())
        let tail = hundredths % 100
        return style.language.seconds("\(hundredths / 100).\(tail < 10 ? "0" : "")\(tail)")
    }
}
