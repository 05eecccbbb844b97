import ClusterModel
package import Facts
import Foundation
package import Localization

/// Formats a cell of a finding as text.
package enum Formatter: Sendable, Hashable {
    case plain
    /// A node, or a list of nodes, shown with ``NodeLabels``.
    case node
    /// An address that is itself the evidence, and so is never replaced by the name of a pod.
    case address
    /// Slot ranges, long lists truncated.
    case slots
    /// Seconds, in the largest unit that reads well.
    case duration
    case bytes
    /// Bytes of a setting for which 0 means unlimited.
    case limit
    /// A number with thousands separated; a fraction below 10 has two significant digits.
    case number
    /// The time of day of an RFC 3339 text, to the millisecond.
    case time
    /// `1 slot`, `3 slots`; with a verb, both forms are given: `plural(node runs|nodes run)`.
    case plural(String)
    /// A list, whose items become separate arguments in advice.
    case words

    static let names = "node, address, slots, duration, bytes, limit, number, time, words, plural(word)"

    package init?(_ text: String) {
        switch text {
        case "node": self = .node
        case "address": self = .address
        case "slots": self = .slots
        case "duration": self = .duration
        case "bytes": self = .bytes
        case "limit": self = .limit
        case "number": self = .number
        case "time": self = .time
        case "words": self = .words
        default:
            guard text.hasPrefix("plural("), text.hasSuffix(")") else { return nil }
            self = .plural(String(text.dropFirst(7).dropLast()))
        }
    }

    /// The formatter of a placeholder that names none.
    init(defaultFor column: String) {
        self =
            ["address", "addresses", "endpoint", "announced", "claimed"].contains(where: column.hasSuffix)
            ? .address : .plain
    }

    package func format(_ value: FactValue, in language: Language = .english, labels: NodeLabels = NodeLabels())
        -> String
    {
        switch (self, value) {
        case (.node, .text(let text)): labels.applied(to: text)
        case (.plain, .text(let text)): labels.applied(toList: text)
        case (.slots, .text(let text)): Self.slots(text, in: language)
        case (.duration, .integer(let seconds)): Self.duration(seconds, in: language)
        case (.limit, .integer(0)): language.localized("unlimited")
        case (.bytes, .integer(let count)), (.limit, .integer(let count)): Self.bytes(count)
        case (.number, .integer(let number)): number.grouped
        case (.time, .text(let text)) where text.utf8.count > 23: String(text.dropFirst(11).prefix(12))
        // The time of a log line keeps its date: a log spans days.
        case (.time, .text(let text)) where text.utf8.count == 23: text.prefix(19).replacing("T", with: " ").description
        case (.plural(let word), .integer(let number)): number.plural(word)
        case (.number, .real(let number)): Self.rate(number)
        case (.plural(let word), .real(let number)):
            // A fraction takes the plural, whose form is the same as for 0.
            Self.rate(number) == "1" ? 1.plural(word) : Self.rate(number) + 0.plural(word).dropFirst()
        default: value.description
        }
    }

    /// Nouns that take the singular after the number 1, in a template that does not ask for it with `plural`.
    private static let countableNouns: Set<Substring> = [
        "attempts", "bytes", "calls", "clients", "commands", "connections", "elections", "files", "keys", "lines",
        "links", "masters", "messages", "nodes", "owners", "ports", "ranges", "replicas", "requests", "rules",
        "servers", "shards", "slots", "times", "versions",
    ]

    /// Adjusts a number and the text after it to avoid phrases such as `1 keys` or `0 s ago`; nil if none is needed.
    func inflected(_ number: Int64, before following: String) -> (number: String, following: String)? {
        switch (self, number) {
        case (.duration, 0) where following.hasPrefix(" ago"): return ("just now", String(following.dropFirst(4)))
        case (.duration, 0) where following.hasPrefix("前"): return ("刚才", String(following.dropFirst()))
        case (.plural("time"), 1) where following.hasPrefix(", first in frame"):
            return ("once", "," + following.dropFirst(", first".count))
        case (.plain, 1), (.number, 1):
            let noun = following.dropFirst().prefix(while: \.isLetter)
            guard following.hasPrefix(" "), Self.countableNouns.contains(noun) else { return nil }
            return (1.plural(String(noun.dropLast())), String(following.dropFirst(noun.count + 1)))
        default: return nil
        }
    }

    private static func slots(_ text: String, in language: Language) -> String {
        let text = SlotSet(text: text)?.description ?? text
        let ranges = text.split(separator: ",")
        guard ranges.count > 8 else { return text }
        let rest = ranges.count - 8
        let shown = ranges.prefix(8).joined(separator: ",")
        return language.localized("\(shown) and \(rest, "more range")")
    }

    package static func duration(_ seconds: Int64, in language: Language = .english) -> String {
        switch seconds {
        case ..<120: "\(seconds) " + language.localized("s")
        case ..<7200: "\(seconds / 60) " + language.localized("min")
        case ..<172_800: "\(seconds / 3600) " + language.localized("h")
        default: "\(seconds / 86_400) " + language.localized("days")
        }
    }

    /// A number that may be a fraction, such as `0.033`, `2.5` or `1,200`; only zero is shown as 0.
    package static func rate(_ number: Double) -> String {
        guard number.magnitude < 9.95 else { return Int64(exactly: number.rounded())?.grouped ?? "\(number)" }
        return number > 0 && number < 0.001 ? "<0.001" : String(format: "%.2g", number)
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
}
