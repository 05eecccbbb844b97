import ClusterModel
import Facts
import Foundation
import Localization
import Rules

/// Cluster events seen on the wire, with Wireshark filters for their packets.
struct CaptureTimeline {
    let overview: CaptureOverview
    let style: TerminalStyle
    let verbose: Bool

    private static let maxRows = 20

    var text: String {
        let migrated = overview.migrations.reduce(SlotSet()) { $0.union($1.slots) }
        let all = overview.events.filter { isShown($0, migrated: migrated) }.map(line)
        let rows = verbose ? all : Array(all.prefix(Self.maxRows))
        guard !rows.isEmpty else { return "" }
        let width = min(60, rows.map { $0.summary.count }.max() ?? 0)
        var text = rows.map { row($0, width: width) }.joined()
        let rest = all.count - rows.count + overview.omittedEventCount
        if rest > 0 {
            text += "  \(rest.plural("more event")): rcdoctor query \"SELECT * FROM traffic_event\"\n"
        }
        var frames: [Int64] = []
        for row in rows where !frames.contains(row.frame) { frames.append(row.frame) }
        let filter = "frame.number in {\(frames.map { "\($0)" }.joined(separator: ", "))}"
        return text + "  Wireshark    \(filter)\n"
    }

    private struct Row {
        let time: String
        let kind: String
        let summary: String
        let frame: Int64
    }

    private func row(_ row: Row, width: Int) -> String {
        let start = "  \(TerminalText.clean(row.time))  " + Self.pad(TerminalText.clean(row.kind) + " ", to: 16)
        let summary = TerminalText.clean(row.summary)
        let frame = "frame \(row.frame.grouped)"
        let line = start + " " + Self.pad(summary, to: width) + "  " + frame
        guard line.count > style.width else { return line + "\n" }
        return TerminalText.folded("\(start) \(summary)  \(frame)", indent: start.count + 1, width: style.width)
    }

    /// Votes and migrated slots are summarized elsewhere, and links that were up before the capture are not events.
    private func isShown(_ event: CaptureOverview.Line, migrated: SlotSet) -> Bool {
        if verbose { return true }
        switch event.text("kind") {
        case "vote": return !overview.elections.contains { $0.number("epoch") == event.number("epoch") }
        case "slots_gained", "slots_lost": return !event.slots.subtracting(migrated).isEmpty
        case "resync_unknown": return false
        default: return true
        }
    }

    private func line(_ event: CaptureOverview.Line) -> Row {
        var summary = event.text("node")
        let kind = event.text("kind")
        if !event.text("subject").isEmpty {
            // Gained slots come from the subject; all other events are directed to the subject.
            let arrow = kind == "slots_gained" ? "from" : style.arrow
            summary += " \(arrow) \(event.text("subject"))"
        }
        if !event.text("slots").isEmpty { summary += "  slots \(event.slotSummary)" }
        if event.number("epoch") > 0 { summary += "  epoch \(event.number("epoch"))" }
        if let election = election(of: event) { summary += "  \(votes(election))" }
        return Row(
            time: Self.timeOfDay(event.text("at"), length: 12),
            kind: kind.replacingOccurrences(of: "_", with: " "),
            summary: summary,
            frame: event.number("frame")
        )
    }

    private func election(of event: CaptureOverview.Line) -> CaptureOverview.Line? {
        guard ["election", "manual_failover"].contains(event.text("kind")) else { return nil }
        return overview.elections.first {
            $0.number("epoch") == event.number("epoch") && $0.text("node") == event.text("node")
        }
    }

    /// A vote is sent only to the candidate, so a capture on another host shows some of the votes or none.
    private func votes(_ election: CaptureOverview.Line) -> String {
        let count = election.number("votes")
        let votes = count > 0 ? "\(count.plural("vote")) captured" : "no votes captured"
        let outcome = election.text("outcome")
        return "\(outcome == "open" ? "outcome unknown" : outcome), \(votes)"
    }

    /// The time of day of an RFC 3339 text.
    static func timeOfDay(_ text: String, length: Int) -> String { String(text.dropFirst(11).prefix(length)) }

    static func pad(_ text: String, to width: Int) -> String {
        text.count >= width ? text : text + String(repeating: " ", count: width - text.count)
    }
}
