import ArgumentParser

/// A duration as an operator writes it: `250ms`, `30s`, `1m30s`, `2h`, `1d`, or `1.5` for seconds.
struct TimeSpan: ExpressibleByArgument {
    private static let secondsByUnit: [Substring: Double] = ["ms": 0.001, "s": 1, "m": 60, "h": 3600, "d": 86_400]
    /// The longest time for which a command waits or measures.
    private static let maxSeconds = 86_400.0

    let seconds: Double

    var nanoseconds: UInt64 { UInt64((seconds * 1e9).rounded()) }

    var defaultValueDescription: String { "\(seconds)s".replacing(".0s", with: "s") }

    init(seconds: Double) {
        self.seconds = seconds
    }

    init?(argument: String) {
        guard let seconds = Double(argument) ?? Self.seconds(withUnits: argument),
            seconds > 0, seconds <= Self.maxSeconds
        else { return nil }
        self.seconds = seconds
    }

    /// The seconds of a duration of any length; nil unless each number has a unit.
    static func seconds(withUnits text: String) -> Double? {
        var rest = text[...]
        var total = 0.0
        repeat {
            let digits = rest.prefix { $0.isNumber || $0 == "." }
            let unit = rest[digits.endIndex...].prefix(while: \.isLetter)
            guard let number = Double(digits), let factor = secondsByUnit[unit] else { return nil }
            total += number * factor
            rest = rest[unit.endIndex...]
        } while !rest.isEmpty
        return total
    }
}
