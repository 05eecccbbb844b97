package import Foundation
package import History
package import Localization
package import Reports
import RuleFormat
import Rules

extension History {
    /// The events of a period, day by day, with the times that were not watched between them.
    package func text(_ range: Range<Date>, _ style: TerminalStyle, now: Date = .now) throws -> String {
        let events = Event.reported(try events(range))
        let gaps = try unwatched(range, now: now).map { gap in
            (
                time: gap.lowerBound,
                line: style.dim("\(Event.clock(gap.lowerBound))  \(Self.words(gap, now, style))") + "\n"
            )
        }
        var (text, day) = ("", "")
        for entry in (events.map { (time: $0.time, line: $0.line(style)) } + gaps).sorted(by: { $0.time < $1.time }) {
            if Event.day(entry.time) != day {
                day = Event.day(entry.time)
                text += style.bold(day) + "\n"
            }
            text += entry.line
        }
        if events.isEmpty {
            let wasWatched = try watches().contains {
                $0.lowerBound < range.upperBound && $0.upperBound >= range.lowerBound
            }
            text +=
                wasWatched
                ? style.either("No problems or changes while the cluster was watched.\n", "监视期间没有问题，也没有变更。\n")
                : style.either("The cluster was not watched in this period.\n", "这段时间没有监视该集群。\n")
        }
        for entry in try growth(since: range.lowerBound).prefix(20) {
            let words = entry.sentence(style.language, last: "\(Event.day(entry.last)) \(Event.clock(entry.last))")
            text += TerminalText.entry("", words, indent: 1, column: 1, width: style.width)
        }
        return text
    }

    /// The parts of a period in which no watch ran; a period without a beginning starts with the first watch.
    ///
    /// The time since the last scan counts from a minute on, as the next one may be about to come.
    package func unwatched(_ range: Range<Date>, now: Date = .now) throws -> [Range<Date>] {
        let watches = try watches()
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

    private static func words(_ gap: Range<Date>, _ now: Date, _ style: TerminalStyle) -> String {
        if gap.upperBound == now { return style.either("not watched since then", "此后没有监视") }
        let isSameDay = Event.day(gap.lowerBound) == Event.day(gap.upperBound)
        let end = (isSameDay ? "" : Event.day(gap.upperBound) + " ") + Event.clock(gap.upperBound)
        return style.either("not watched until \(end)", "没有监视，直到 \(end)")
    }
}

extension Growth {
    /// As in `10.0.0.12:7000 refused 18 connections, most recently at 03:12:40`.
    ///
    /// - Parameter last: the time of the last increase, as it is to be shown.
    package func sentence(_ language: Language, last: String) -> String {
        func some(_ noun: String) -> String { Rules.Formatter.plural(Int64(amount), noun) }
        let what =
            switch counter {
            case "rejected_connections": language.either("refused \(some("connection"))", "拒绝了 \(amount) 个连接")
            case "evicted_keys": language.either("evicted \(some("key"))", "淘汰了 \(amount) 个键")
            case "full_syncs": language.either("served \(some("full sync"))", "执行了 \(amount) 次全量同步")
            case "partial_syncs_refused":
                language.either("refused \(some("partial sync"))", "拒绝了 \(amount) 次部分同步")
            case "denied_logins": language.either("refused \(some("login"))", "拒绝了 \(amount) 次登录")
            case "output_limit_disconnections":
                language.either("dropped \(some("client")) at the output buffer limit", "因输出缓冲区超限断开了 \(amount) 个客户端")
            default: "\(counter) +\(amount)"
            }
        let time = language.either(amount == 1 ? " at \(last)" : ", most recently at \(last)", "，最近一次在 \(last)")
        return "\(node) \(what)\(time)"
    }
}
