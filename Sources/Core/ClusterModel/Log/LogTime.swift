import Glibc

/// The time of a log line, as far as the line gives it.
package struct LogTime: Sendable, Hashable {
    /// Nil in logs of Redis 3.0 to 4.0, which leave the year out.
    package var year: Int?
    package var month: Int
    package var day: Int
    package var hour: Int
    package var minute: Int
    package var second: Int
    package var millisecond: Int
    /// UTC offset as written, `+01:00` or `Z`; nil where the log gives the server's local time.
    package var zone: String?

    /// Seconds on the log's own clock: differences are valid in any time zone.
    ///
    /// Without a year they count within one leap year, so that 29 February is valid.
    package var clock: Int {
        var parts = tm()
        (parts.tm_year, parts.tm_mon, parts.tm_mday) = (Int32((year ?? 2000) - 1900), Int32(month - 1), Int32(day))
        (parts.tm_hour, parts.tm_min, parts.tm_sec) = (Int32(hour), Int32(minute), Int32(second))
        return timegm(&parts)
    }

    /// Unix time; nil without a year or without a zone.
    package var unix: Int? {
        guard year != nil, let zone else { return nil }
        if zone == "Z" { return clock }
        let digits = zone.utf8.dropFirst().compactMap { byte in
            (UInt8(ascii: "0")...UInt8(ascii: "9")).contains(byte) ? Int(byte - UInt8(ascii: "0")) : nil
        }
        guard digits.count == 4 else { return nil }
        let distance = (digits[0] * 10 + digits[1]) * 3600 + (digits[2] * 10 + digits[3]) * 60
        return zone.hasPrefix("-") ? clock + distance : clock - distance
    }

    /// RFC 3339; without a year `--11-22T21:24:50.972`, and without a zone where the log gives none.
    package var text: String {
        func padded(_ number: Int, to width: Int) -> String {
            let digits = String(number)
            return String(repeating: "0", count: Swift.max(0, width - digits.count)) + digits
        }
        let date = (year.map { padded($0, to: 4) } ?? "-") + "-\(padded(month, to: 2))-\(padded(day, to: 2))"
        let time =
            "\(padded(hour, to: 2)):\(padded(minute, to: 2)):\(padded(second, to: 2)).\(padded(millisecond, to: 3))"
        return "\(date)T\(time)\(zone ?? "")"
    }
}

extension LogTime {
    private static let months = ["Jan", "Feb", "Mar", "Apr", "May", "Jun", "Jul", "Aug", "Sep", "Oct", "Nov", "Dec"]

    /// `22 Nov 2026 21:28:36.404`, `22 Nov 21:24:50.972`, `2026-11-25T18:44:51.052+00:00` or milliseconds since 1970.
    init?(_ text: RawBytes) {
        let fields = text.split(separator: UInt8(ascii: " "))
        switch fields.count {
        case 4: self.init(day: fields[0], month: fields[1], year: fields[2], time: fields[3])
        case 3: self.init(day: fields[0], month: fields[1], year: nil, time: fields[2])
        case 1: self.init(word: fields[0])
        default: return nil
        }
    }

    init?(day: RawBytes, month: RawBytes, year: RawBytes?, time: RawBytes) {
        guard let day: Int = day.integer(), (1...31).contains(day),
            let month = LogTime.months.firstIndex(of: month.text)
        else { return nil }
        var number: Int?
        if let year {
            guard let value: Int = year.integer(), (1970...9999).contains(value) else { return nil }
            number = value
        }
        self.init(year: number, month: month + 1, day: day, hour: 0, minute: 0, second: 0, millisecond: 0)
        guard read(time) == nil else { return nil }
    }

    /// Parses an ISO 8601 time or Unix time in milliseconds.
    init?(word: RawBytes) {
        if let (date, time) = word.cut(atFirst: UInt8(ascii: "T")) {
            let parts = date.split(separator: UInt8(ascii: "-"))
            guard parts.count == 3, let year: Int = parts[0].integer(), (1970...9999).contains(year),
                let month: Int = parts[1].integer(), (1...12).contains(month),
                let day: Int = parts[2].integer(), (1...31).contains(day)
            else { return nil }
            self.init(year: year, month: month, day: day, hour: 0, minute: 0, second: 0, millisecond: 0)
            guard let rest = read(time) else { return nil }
            zone = rest
        } else {
            guard word.count >= 12, let milliseconds: Int = word.integer(),
                (0..<253_402_300_800_000).contains(milliseconds)
            else { return nil }
            self.init(unixMilliseconds: milliseconds)
        }
    }

    /// Parses `HH:MM:SS.mmm` into the time fields.
    ///
    /// - Returns: The zone that follows, nil if there is no suffix, or `?` for an invalid time.
    private mutating func read(_ time: RawBytes) -> String? {
        let digits = UnsafeBufferPointer(rebasing: time.prefix(12))
        let rest = time.dropFirst(12)
        func number(_ range: Range<Int>) -> Int? {
            guard range.upperBound <= digits.count else { return nil }
            return digits[range].reduce(0 as Int?) { sum, byte in
                guard let sum, (UInt8(ascii: "0")...UInt8(ascii: "9")).contains(byte) else { return nil }
                return sum * 10 + Int(byte - UInt8(ascii: "0"))
            }
        }
        guard digits.count == 12, let hour = number(0..<2), let minute = number(3..<5), let second = number(6..<8),
            let millisecond = number(9..<12), hour < 24, minute < 60, second < 61
        else { return "?" }
        self.hour = hour
        self.minute = minute
        self.second = second
        self.millisecond = millisecond
        return rest.isEmpty ? nil : rest.text
    }

    private init(unixMilliseconds: Int) {
        var seconds = unixMilliseconds / 1000
        var parts = tm()
        gmtime_r(&seconds, &parts)
        self.init(
            year: Int(parts.tm_year) + 1900,
            month: Int(parts.tm_mon) + 1,
            day: Int(parts.tm_mday),
            hour: Int(parts.tm_hour),
            minute: Int(parts.tm_min),
            second: Int(parts.tm_sec),
            millisecond: unixMilliseconds % 1000,
            zone: "Z"
        )
    }
}
