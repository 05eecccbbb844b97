package import Foundation
package import History
import Localization
package import Reports
import Rules
import UserText

extension Event {
    /// The events to show: findings of one rule are one problem, as in reports, and only three identical changes are
    /// listed.
    package static func collapsed(_ events: [Event]) -> [Event] {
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
        case .explained: language.localized("consequence")
        case .closed: language.localized("resolved")
        case .outage: language.localized("OUTAGE")
        case .restored: language.localized("restored")
        case .packets: language.localized("packets")
        case .measured: language.localized("measured")
        case .opened, .flapping, .changed:
            severity.map { language.name(of: $0).uppercased() }
                ?? subjectName(language)
        }
    }

    private func subjectName(_ language: Language) -> String {
        switch subject {
        case "failover": language.localized("failover")
        case "member": language.localized("member")
        case "address": language.localized("address")
        case "role": language.localized("role")
        case "master": language.localized("master")
        case "slots": language.localized("slots")
        case "restart": language.localized("restart")
        case "version": language.localized("version")
        case "password": language.localized("password")
        case "setting": language.localized("setting")
        default: subject ?? ""
        }
    }

    /// What happened, without time, label and rule.
    func sentence(_ language: Language) -> String {
        var notes = more.map { [language.moreLikeIt($0)] } ?? []
        var text = self.text
        switch kind {
        case .opened:
            if let count { notes.append(language.consequences(count)) }
        case .flapping:
            notes.append(language.localized("flapping: \(count ?? 0) times in 10 min"))
        case .closed:
            // The details were shown when the problem began.
            let lasted = Rules.Formatter.duration(Int64(seconds ?? 0), in: language)
            let place = (pod ?? nodes.first).map { language.localized("on \($0), ") } ?? ""
            text = place + language.localized("after \(lasted)")
            if let count, count > 1 { notes.append(language.localized("occurred \(count) times")) }
        case .explained, .changed, .packets, .measured, .outage, .restored: break
        }
        guard !notes.isEmpty else { return text }
        return text + language.localized(" (\(notes.joined(separator: language.localized("; "))))")
    }

    /// The event as a line or two for a person.
    ///
    /// - Parameter cluster: its name, where there are several.
    package func line(_ style: TerminalStyle, cluster: String? = nil) -> String {
        let time = Self.timeOfDay(self.time)
        let label = label(style.language)
        let text = [cluster, rule, sentence(style.language)].compactMap { $0 }.joined(separator: "  ").printable
        let entry = TerminalText.entry(label, text: text, indent: time.count + 2, column: 12, width: style.width)
        let painted =
            switch kind {
            case .closed, .restored: style.green(label)
            case .explained: style.dim(label)
            default: severity.map { style.painted(label, as: $0) } ?? style.bold(label)
            }
        return style.dim(time) + "  " + painted + entry.dropFirst(time.count + 2 + label.count)
    }

    /// Local hours, minutes and seconds.
    package static func timeOfDay(_ time: Date) -> String { local(time, format: "%H:%M:%S") }

    /// The local date, as in 2026-12-17.
    package static func day(_ time: Date) -> String { local(time, format: "%Y-%m-%d") }

    /// The local date and time, as in 2026-12-17 03:10:00.
    package static func dayAndTime(_ time: Date) -> String { "\(day(time)) \(timeOfDay(time))" }

    private static func local(_ time: Date, format: String) -> String {
        var seconds = time_t(time.timeIntervalSince1970)
        var parts = tm()
        localtime_r(&seconds, &parts)
        var text = [CChar](repeating: 0, count: 32)
        let count = strftime(&text, text.count, format, &parts)
        return String(decoding: text.prefix(count).map { UInt8(truncatingIfNeeded: $0) }, as: UTF8.self)
    }
}
