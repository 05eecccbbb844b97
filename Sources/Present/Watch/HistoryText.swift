package import Foundation
package import History
package import Localization
package import Reports

extension History {
    /// The events of a period, day by day, with the times that were not watched between them.
    ///
    /// - Parameter includesUserData: whether to show measurements that may name keys and clients.
    package func text(_ range: Range<Date>, style: TerminalStyle, includesUserData: Bool = true, now: Date = .now)
        throws -> String
    {
        // Without these, a period in which a problem only continued would look quiet.
        let continuing = try seriousProblems(at: range.lowerBound).filter { $0.opened < range.lowerBound }
        let beginnings = continuing.map { Event($0.opened, kind: .opened, episode: $0) }
        var events = Event.collapsed(try beginnings + events(range))
        for index in events.indices where !includesUserData && events[index].includesUserData == true {
            events[index].text = style.localized("Add --include-user-data to see the names of keys and clients.")
        }
        let gaps = try unwatched(range, now: now).map { gap in
            (
                time: gap.lowerBound,
                line: style.dim("\(Event.timeOfDay(gap.lowerBound))  \(Self.describe(gap, at: now, style: style))")
                    + "\n"
            )
        }
        var text = ""
        var day = ""
        for entry in (events.map { (time: $0.time, line: $0.line(style)) } + gaps).sorted(by: { $0.time < $1.time }) {
            if Event.day(entry.time) != day {
                day = Event.day(entry.time)
                text += style.bold(day) + "\n"
            }
            text += entry.line
        }
        if events.isEmpty {
            let wasWatched = try watchedPeriods().contains {
                $0.lowerBound < range.upperBound && $0.upperBound >= range.lowerBound
            }
            text +=
                wasWatched
                ? style.localized("No problems or changes while the cluster was watched.\n")
                : style.localized("The cluster was not watched in this period.\n")
        }
        for entry in try growth(since: range.lowerBound).prefix(20) {
            let sentence = entry.sentence(style.language, last: Event.dayAndTime(entry.last))
            text += TerminalText.entry("", text: sentence, indent: 1, column: 1, width: style.width)
        }
        return text
    }

    /// The parts of a period in which no watch ran; a period without a beginning starts with the first watch.
    ///
    /// The time since the last scan counts as a gap only after a minute, because the next scan may be imminent.
    package func unwatched(_ range: Range<Date>, now: Date = .now) throws -> [Range<Date>] {
        let watches = try watchedPeriods()
        var start = range.lowerBound == .distantPast ? watches.first?.lowerBound ?? now : range.lowerBound
        let end = min(range.upperBound, now)
        var gaps: [Range<Date>] = []
        for watch in watches {
            if start < min(watch.lowerBound, end) { gaps.append(start..<min(watch.lowerBound, end)) }
            start = max(start, watch.upperBound)
        }
        if start < end, now.timeIntervalSince(watches.last?.upperBound ?? .distantPast) > 60 {
            gaps.append(start..<end)
        }
        return gaps
    }

    private static func describe(_ gap: Range<Date>, at now: Date, style: TerminalStyle) -> String {
        if gap.upperBound == now { return style.localized("not watched since then") }
        let isSameDay = Event.day(gap.lowerBound) == Event.day(gap.upperBound)
        let end = (isSameDay ? "" : Event.day(gap.upperBound) + " ") + Event.timeOfDay(gap.upperBound)
        return style.localized("not watched until \(end)")
    }
}

extension CounterGrowth {
    /// As in `10.0.0.12:7000 refused 18 connections, most recently at 03:12:40`.
    ///
    /// - Parameter last: the time of the last increase, as it is to be shown.
    package func sentence(_ language: Language, last: String) -> String {
        let count = Int64(amount)
        let what =
            switch counter {
            case "rejected_connections": language.localized("refused \(count, "connection")")
            case "evicted_keys": language.localized("evicted \(count, "key")")
            case "full_syncs": language.localized("served \(count, "full sync")")
            case "partial_syncs_refused":
                language.localized("refused \(count, "partial resync")")
            case "denied_logins": language.localized("rejected \(count, "authentication attempt")")
            case "output_limit_disconnections":
                language.localized("disconnected \(count, "client") for exceeding the output buffer limit")
            default: "\(counter) +\(amount)"
            }
        let time = amount == 1 ? language.localized(" at \(last)") : language.localized(", most recently at \(last)")
        return "\(pod ?? node) \(what)\(time)"
    }
}
