import Glibc

/// Formats packet times for facts.
package enum CaptureTime {
    /// RFC 3339 in UTC with microseconds: `2026-11-25T19:04:11.123456Z`.
    package static func text(_ nanoseconds: UInt64) -> String {
        var seconds = time_t(nanoseconds / 1_000_000_000)
        var parts = tm()
        gmtime_r(&seconds, &parts)
        let micro = Int(nanoseconds % 1_000_000_000 / 1000)
        return
            "\(parts.tm_year + 1900)-\(twoDigits(parts.tm_mon + 1))-\(twoDigits(parts.tm_mday))T\(twoDigits(parts.tm_hour)):"
            + "\(twoDigits(parts.tm_min)):\(twoDigits(parts.tm_sec)).\(String(1_000_000 + micro).dropFirst())Z"
    }

    /// Like `text`, but nil for 0 and `.max`, which stand for an unknown time.
    static func textIfKnown(_ nanoseconds: UInt64) -> String? {
        nanoseconds == 0 || nanoseconds == .max ? nil : text(nanoseconds)
    }

    /// The seconds between two packet times; 0 if `end` is not later, since capture clocks can jump.
    static func seconds(from start: UInt64, to end: UInt64) -> Double { end > start ? Double(end - start) / 1e9 : 0 }

    private static func twoDigits(_ number: Int32) -> String { number < 10 ? "0\(number)" : "\(number)" }
}
