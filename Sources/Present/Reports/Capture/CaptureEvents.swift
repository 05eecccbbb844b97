import ClusterModel
import Localization

/// The events of a capture as a table: failovers, outages, syncs and admin commands.
struct CaptureEvents {
    let overview: CaptureOverview
    let language: Language
    /// Whether the table has every event of the overview.
    let isComplete: Bool

    private static let shortRowCount = 20

    var table: CaptureTable? {
        let migrated = overview.migrations.reduce(SlotSet()) { $0.union($1.slots) }
        let all = overview.events.filter { isComplete || !isSummarized($0, migrated: migrated) }
        let shown = all.prefix(isComplete ? .max : Self.shortRowCount)
        let omittedCount = all.count - shown.count + overview.omittedEventCount
        let more = language.localized("Events that are not shown: \(omittedCount). Select a time with --from and --to.")
        return CaptureTable(
            columns: [
                .text(language.localized("time")), .number(language.localized("frame")),
                .text(language.localized("event")), .text(""),
            ],
            rows: shown.map { event in
                [
                    event.timeOfDay("at", withMilliseconds: true), "\(event.number("frame"))", event.eventName,
                    details(event),
                ]
            },
            notes: omittedCount > 0 ? [more] : []
        )
    }

    /// Votes are shown with their election, and migrated slots have their own table.
    private func isSummarized(_ event: CaptureOverview.Line, migrated: SlotSet) -> Bool {
        switch event.text("kind") {
        case "vote": overview.elections.contains { $0.number("epoch") == event.number("epoch") }
        case "slots_gained", "slots_lost": event.slots.subtracting(migrated).isEmpty
        default: false
        }
    }

    private func details(_ event: CaptureOverview.Line) -> String {
        var parts = [event.text("node")]
        if !event.text("subject").isEmpty {
            let relation =
                switch event.text("kind") {
                case "slots_gained": "from"
                case "sentinel_promoted": "replaces"
                default: "->"
                }
            parts[0] += " \(relation) \(event.text("subject"))"
        }
        if !event.text("command").isEmpty { parts.append(event.text("command")) }
        if !event.text("slots").isEmpty { parts.append("slots \(event.slotSummary)") }
        if event.number("epoch") > 0 { parts.append("epoch \(event.number("epoch"))") }
        if let election = election(of: event) { parts.append(votes(election)) }
        return parts.joined(separator: "  ")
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
}
