package import ClusterModel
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

    /// Converts a time of a log, in the host's time zone, to Unix time.
    package func unixTime(of time: LogTime) -> Int {
        if let offset { return time.clock - offset }
        var (seconds, parts) = (time.clock, tm())
        gmtime_r(&seconds, &parts)
        parts.tm_isdst = -1
        return mktime(&parts)
    }
}
