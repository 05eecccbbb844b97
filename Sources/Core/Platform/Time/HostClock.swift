import Glibc

/// The clock of a host, by which its files and logs are dated.
package struct HostClock: Sendable {
    /// Unix time in seconds.
    package let now: Int
    /// The host's UTC offset in seconds; nil for the local host, whose time zone is known.
    var offset: Int?

    package init(now: Int, offset: Int? = nil) {
        self.now = now
        self.offset = offset
    }

    package static var current: HostClock { HostClock(now: time(nil)) }

    /// Seconds since a Unix time; zero if it lies in the future.
    package func age(_ moment: Int) -> Int { max(0, now - moment) }

    /// Converts the host's local time to Unix time; `month` and `day` start at 1.
    package func unixTime(year: Int, month: Int, day: Int, hour: Int, minute: Int, second: Int) -> Int {
        var parts = tm()
        parts.tm_year = Int32(year - 1900)
        parts.tm_mon = Int32(month - 1)
        parts.tm_mday = Int32(day)
        parts.tm_hour = Int32(hour)
        parts.tm_min = Int32(minute)
        parts.tm_sec = Int32(second)
        parts.tm_isdst = -1
        return offset.map { timegm(&parts) - $0 } ?? mktime(&parts)
    }
}
