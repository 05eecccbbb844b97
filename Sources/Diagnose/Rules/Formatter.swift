import ClusterModel
package import Facts
package import Localization
import RuleFormat

/// Formats a cell of a finding as text.
package enum Formatter: Sendable, Hashable {
    case plain
    /// An address.
    case node
    /// Slot ranges, long lists truncated.
    case slots
    /// Seconds, in the largest unit that reads well.
    case duration
    case bytes
    /// Bytes of a setting for which 0 means unlimited.
    case limit
    /// A number with thousands separated.
    case number
    /// The time of day of an RFC 3339 text, to the millisecond.
    case time
    /// `1 slot`, `3 slots`; with a verb, both forms are given: `plural(node runs|nodes run)`.
    case plural(String)

    static let names = "node, slots, duration, bytes, limit, number, time, plural(word)"

    package init?(_ text: String) {
        switch text {
        case "node": self = .node
        case "slots": self = .slots
        case "duration": self = .duration
        case "bytes": self = .bytes
        case "limit": self = .limit
        case "number": self = .number
        case "time": self = .time
        default:
            guard text.hasPrefix("plural("), text.hasSuffix(")") else { return nil }
            self = .plural(String(text.dropFirst(7).dropLast()))
        }
    }

    package func format(_ value: FactValue, in language: Language = .english) -> String {
        switch (self, value) {
        case (.slots, .text(let text)): Self.slots(text, language)
        case (.duration, .integer(let seconds)): Self.duration(seconds, in: language)
        case (.limit, .integer(0)): language.either("unlimited", "不限")
        case (.bytes, .integer(let count)), (.limit, .integer(let count)): Self.bytes(count)
        case (.number, .integer(let number)): Self.grouped(number)
        case (.time, .text(let text)) where text.utf8.count > 23: String(text.dropFirst(11).prefix(12))
        case (.plural(let word), .integer(let number)): Self.plural(number, word)
        default: value.description
        }
    }

    /// Nouns that take the singular after the number 1, in a template that does not ask for it with `plural`.
    private static let counted: Set<Substring> = [
        "attempts", "bytes", "calls", "clients", "commands", "connections", "elections", "files", "keys", "lines",
        "links", "masters", "messages", "nodes", "owners", "ports", "ranges", "replicas", "requests", "rules",
        "servers", "shards", "slots", "times", "versions",
    ]

    /// A number and the words after it, where they would not read well as they are: `1 keys`, `0 s ago`.
    func agreed(_ number: Int64, before words: String) -> (number: String, words: String)? {
        switch (self, number) {
        case (.duration, 0) where words.hasPrefix(" ago"): return ("just now", String(words.dropFirst(4)))
        case (.duration, 0) where words.hasPrefix("前"): return ("刚才", String(words.dropFirst()))
        case (.plural("time"), 1) where words.hasPrefix(", first in frame"):
            return ("once", "," + words.dropFirst(", first".count))
        case (.plain, 1), (.number, 1):
            let noun = words.dropFirst().prefix(while: \.isLetter)
            guard words.hasPrefix(" "), Self.counted.contains(noun) else { return nil }
            return (Self.plural(1, String(noun.dropLast())), String(words.dropFirst(noun.count + 1)))
        default: return nil
        }
    }

    private static func slots(_ text: String, _ language: Language) -> String {
        let text = SlotSet(text: text)?.description ?? text
        let ranges = text.split(separator: ",")
        guard ranges.count > 8 else { return text }
        let rest = ranges.count - 8
        let shown = ranges.prefix(8).joined(separator: ",")
        return language.either(
            "\(shown) and \(rest) more range" + (rest == 1 ? "" : "s"),
            "\(shown) 等 \(ranges.count) 段"
        )
    }

    package static func duration(_ seconds: Int64, in language: Language = .english) -> String {
        switch seconds {
        case ..<120: "\(seconds) " + language.either("s", "秒")
        case ..<7200: "\(seconds / 60) " + language.either("min", "分钟")
        case ..<172_800: "\(seconds / 3600) " + language.either("h", "小时")
        default: "\(seconds / 86_400) " + language.either("days", "天")
        }
    }

    package static func bytes(_ count: Int64) -> String {
        var amount = Double(count)
        for unit in ["B", "kB", "MB", "GB", "TB"] {
            if amount < 1024 || unit == "TB" {
                if unit == "B" { return "\(count) B" }
                let tenths = Int64((amount * 10).rounded())
                return "\(tenths / 10).\(tenths % 10) \(unit)"
            }
            amount /= 1024
        }
        return "\(count) B"
    }

    package static func grouped(_ number: Int64) -> String {
        var digits = String(number.magnitude)
        var groups: [String] = []
        while digits.count > 3 {
            groups.insert(String(digits.suffix(3)), at: 0)
            digits.removeLast(3)
        }
        return (number < 0 ? "-" : "") + ([digits] + groups).joined(separator: ",")
    }

    /// `1 slot`, `2 slots`, `once`, `2 times`; handles words ending in -y, -s or -ch.
    package static func plural(_ number: Int64, _ word: String) -> String {
        let forms = word.split(separator: "|")
        if forms.count == 2 { return "\(grouped(number)) \(forms[number == 1 ? 0 : 1])" }
        if number == 1 { return word == "time" ? "once" : "1 \(word)" }
        if word.hasSuffix("ch") || word.hasSuffix("s") { return "\(grouped(number)) \(word)es" }
        let vowelBefore = word.dropLast().last.map { "aeiou".contains($0) } ?? false
        if word.hasSuffix("y"), !vowelBefore { return "\(grouped(number)) \(word.dropLast())ies" }
        return "\(grouped(number)) \(word)s"
    }
}
