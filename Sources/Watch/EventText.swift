package import Foundation
package import History
package import Reports
import RuleFormat
import Rules

extension Event {
    /// The events to show: findings of one rule are one problem, as in reports, and only three identical changes are
    /// listed.
    package static func reported(_ events: [Event]) -> [Event] {
        var reported: [Event] = []
        var places: [String: [Int]] = [:]
        for event in events {
            let subject = event.rule ?? "\(event.subject ?? "") \(event.name ?? "")"
            let key = "\(event.time.timeIntervalSince1970) \(event.kind) \(subject)"
            if let known = places[key], let last = known.last, known.count >= (event.rule == nil ? 3 : 1) {
                reported[last].more = (reported[last].more ?? 0) + 1
            } else {
                places[key, default: []].append(reported.count)
                reported.append(event)
            }
        }
        return reported
    }

    /// The event as a line or two for a person.
    ///
    /// - Parameter cluster: its name, where there are several.
    package func line(_ style: TerminalStyle, _ cluster: String? = nil) -> String {
        let time = Self.clock(self.time)
        var label = severity?.rawValue.uppercased() ?? ""
        var text = [cluster, rule, self.text].compactMap { $0 }.joined(separator: "  ")
        switch kind {
        case .opened:
            if let count {
                text += style.either(" (\(count) consequence\(count == 1 ? "" : "s"))", "（\(count) 个连带后果）")
            }
        case .explained:
            label = style.either("explained", "已有原因")
        case .flapping:
            let times = style.either("\(count ?? 0) times in ten minutes", "十分钟内 \(count ?? 0) 次")
            text += style.either(" (flapping: \(times))", "（反复出现：\(times)）")
            if severity == nil { label = subject ?? "" }
        case .closed:
            label = style.either("closed", "已结束")
            // The details were shown when it began.
            let lasted = Rules.Formatter.duration(Int64(seconds ?? 0), in: style.language)
            text = [cluster, rule, nodes.first].compactMap { $0 }.joined(separator: "  ")
            text += style.either(", after \(lasted)", "，持续 \(lasted)")
            if let count { text += style.either(" (came \(count) times)", "（共出现 \(count) 次）") }
        case .changed:
            label = subject ?? ""
        case .packets: label = kind.rawValue
        }
        if let more { text += style.either(" (and \(more) more like it)", "（另有 \(more) 处相同）") }
        let entry = TerminalText.entry(label, text, indent: time.count + 2, column: 11, width: style.width)
        let painted =
            kind == .closed
            ? style.green(label)
            : severity.map { style.painted(label, $0) } ?? style.bold(label)
        return style.dim(time) + "  " + painted + entry.dropFirst(time.count + 2 + label.count)
    }

    /// Local hours, minutes and seconds.
    package static func clock(_ time: Date) -> String { local(time, "%H:%M:%S") }

    /// The local date, as in 2026-12-17.
    package static func day(_ time: Date) -> String { local(time, "%Y-%m-%d") }

    private static func local(_ time: Date, _ format: String) -> String {
        var seconds = time_t(time.timeIntervalSince1970)
        var parts = tm()
        localtime_r(&seconds, &parts)
        var text = [CChar](repeating: 0, count: 32)
        let count = strftime(&text, text.count, format, &parts)
        return String(decoding: text.prefix(count).map { UInt8(bitPattern: $0) }, as: UTF8.self)
    }
}
