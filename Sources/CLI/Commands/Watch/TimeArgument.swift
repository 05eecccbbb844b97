import ArgumentParser
import Foundation

/// A moment as people name it: `03:10`, `2026-12-17 03:10`, or how long ago: `2h`, `3d`.
///
/// Times are local, except in the form that JSON has: `2026-12-17T03:10:00.250Z`.
struct TimeArgument: ExpressibleByArgument {
    let date: Date

    init?(argument: String) { self.init(argument, now: .now) }

    init?(_ text: String, now: Date) {
        if let seconds = TimeSpan.seconds(withUnits: text), seconds < 1e9 {
            date = now - seconds
            return
        }
        let utc = text.wholeMatch(of: /(.+T[\d:]+)(?:\.\d+)?Z/)?.1
        let parts = (utc ?? text[...]).replacing("T", with: " ").split(separator: " ")
        guard (1...2).contains(parts.count) else { return nil }
        // The C library also prints the local times, so both agree on the time zone.
        var seconds = time_t(now.timeIntervalSince1970)
        var local = tm()
        localtime_r(&seconds, &local)
        local.tm_hour = 0
        local.tm_min = 0
        local.tm_sec = 0
        local.tm_isdst = -1
        if let day = parts.first, day.contains("-") {
            let numbers = Self.numbers(in: day, separator: "-")
            guard numbers.count == 3, 1...12 ~= numbers[1], 1...31 ~= numbers[2] else { return nil }
            local.tm_year = numbers[0] - 1900
            local.tm_mon = numbers[1] - 1
            local.tm_mday = numbers[2]
        } else if parts.count == 2 {
            return nil
        }
        if let clock = parts.last, clock.contains(":") {
            let numbers = Self.numbers(in: clock, separator: ":")
            guard (2...3).contains(numbers.count), (0..<24).contains(numbers[0]), numbers.allSatisfy({ 0..<60 ~= $0 })
            else { return nil }
            local.tm_hour = numbers[0]
            local.tm_min = numbers[1]
            local.tm_sec = numbers.count == 3 ? numbers[2] : 0
        } else if parts.count == 2 || !text.contains("-") {
            return nil
        }
        let dayOfMonth = local.tm_mday
        let date = Date(timeIntervalSince1970: Double(utc == nil ? mktime(&local) : timegm(&local)))
        // mktime and timegm normalize 31 February to a day in March.
        guard local.tm_mday == dayOfMonth else { return nil }
        // A time of day in the future means yesterday.
        self.date = date > now && parts.count == 1 && !text.contains("-") ? date - 86_400 : date
    }

    /// Empty unless every part is a number.
    private static func numbers(in text: Substring, separator: Character) -> [Int32] {
        let parts = text.split(separator: separator, omittingEmptySubsequences: false)
        let numbers = parts.compactMap { Int32($0) }
        return numbers.count == parts.count ? numbers : []
    }
}
