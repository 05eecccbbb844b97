import Diagnosis
import Foundation
import History
import Localization
import Platform
import Reports
import UserText
import Watch

/// What a watch shows: a line for each event, and on a terminal the node table and a status line.
struct WatchScreen {
    let style: TerminalStyle
    let isJSON: Bool
    /// Whether only one cluster is watched.
    let isSingleCluster: Bool

    func show(_ events: [Event], of cluster: String) {
        Output.footer([])
        if isJSON {
            for event in events {
                withWarningOnFailure("an event can't be written as JSON") {
                    Output.result(try JSONText.line(Line(cluster: cluster, event: event)))
                }
            }
            return
        }
        for event in Event.collapsed(events) {
            Output.result(event.line(style, cluster: isSingleCluster ? nil : cluster))
        }
    }

    /// A JSON line: the keys of an event, plus the name of its cluster.
    private struct Line: Encodable {
        let cluster: String
        let event: Event

        func encode(to encoder: any Encoder) throws {
            try event.encode(to: encoder)
            var container = encoder.container(keyedBy: Key.self)
            try container.encode(cluster, forKey: .cluster)
        }

        private enum Key: CodingKey { case cluster }
    }

    func end() {
        Output.footer([])
    }

    func showStatus(after round: Watch.Round, of cluster: String) {
        for note in round.notes { Output.error("rcdoctor: \(note)") }
        guard !isJSON, isatty(Output.streams.errors) == 1 else { return }
        let summary = round.report?.diagnosis.cluster
        let table = isSingleCluster ? round.nodes.map(lines) ?? [] : []
        var style = style
        style.color = false
        let verdict = round.report.map { style.language.name(of: $0.diagnosis.verdict) }
        let parts = [
            Event.timeOfDay(round.time), cluster,
            round.isBlind ? style.localized("blind") : verdict ?? style.localized("no response"),
            summary.map { style.localized("\($0.reachable) of \($0.nodes) nodes") }
                ?? "",
            round.report?.counts(style) ?? "",
        ]
        let line = parts.filter { !$0.isEmpty }.joined(separator: "   ")
        Output.footer(table + [line.printable])
    }

    /// The beginning of the node table; a third of the window is left to the events.
    private func lines(of table: NodeTable) -> [String] {
        var window = winsize()
        let isKnown = ioctl(Output.streams.errors, UInt(TIOCGWINSZ), &window) == 0 && window.ws_row > 0
        let limit = (isKnown ? Int(window.ws_row) : 24) * 2 / 3 - 2
        let lines = table.lines(style: style)
        guard lines.count > limit else { return lines }
        return limit < 2 ? [] : lines.prefix(limit) + [style.localized("and \(lines.count - limit, "more node")")]
    }
}
