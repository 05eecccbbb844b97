package import Foundation
package import History
import Localization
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

    /// One or two words for the kind of event: a severity, `resolved`, `failover`.
    func label(_ language: Language) -> String {
        switch kind {
        case .explained: language.either("consequence", "连带后果")
        case .closed: language.either("resolved", "已恢复")
        case .packets: language.either("packets", "数据包")
        case .opened, .flapping, .changed:
            severity.map { language.name(of: $0).uppercased() }
                ?? language.either(subject ?? "", Self.chineseSubjects[subject ?? ""] ?? subject ?? "")
        }
    }

    private static let chineseSubjects = [
        "failover": "故障转移", "member": "成员", "address": "地址", "role": "角色", "master": "主节点", "slots": "槽",
        "restart": "重启", "version": "版本", "password": "密码", "setting": "配置",
    ]

    /// What happened, without time, label and rule.
    func sentence(_ language: Language) -> String {
        var notes = more.map { [language.moreLikeIt($0)] } ?? []
        var text = self.text
        switch kind {
        case .opened:
            if let count { notes.append(language.consequences(count)) }
        case .flapping:
            notes.append(language.either("flapping: \(count ?? 0) times in 10 min", "反复出现：十分钟内 \(count ?? 0) 次"))
        case .closed:
            // The details were shown when it began.
            let lasted = Rules.Formatter.duration(Int64(seconds ?? 0), in: language)
            let place = nodes.first.map { language.either("on \($0), ", "\($0)，") } ?? ""
            text = place + language.either("after \(lasted)", "持续了 \(lasted)")
            if let count, count > 1 { notes.append(language.either("it occurred \(count) times", "共出现 \(count) 次")) }
        case .explained, .changed, .packets: break
        }
        guard !notes.isEmpty else { return text }
        return text + language.either(" (\(notes.joined(separator: "; ")))", "（\(notes.joined(separator: "；"))）")
    }

    /// The event as a line or two for a person.
    ///
    /// - Parameter cluster: its name, where there are several.
    package func line(_ style: TerminalStyle, _ cluster: String? = nil) -> String {
        let time = Self.clock(self.time)
        let label = label(style.language)
        let text = [cluster, rule, sentence(style.language)].compactMap { $0 }.joined(separator: "  ")
        let entry = TerminalText.entry(label, text, indent: time.count + 2, column: 12, width: style.width)
        let painted =
            switch kind {
            case .closed: style.green(label)
            case .explained: style.dim(label)
            default: severity.map { style.painted(label, $0) } ?? style.bold(label)
            }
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
