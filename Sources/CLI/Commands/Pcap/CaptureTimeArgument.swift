import ArgumentParser
import Capture
import Foundation

/// The value of `--from` or `--to`: `14:03`, `14:03:20.5+01:00`, `2027-01-04T14:03:20Z`, or `90s` after the first packet.
///
/// A time without a zone is UTC, like the times in the report.
struct CaptureTimeArgument: ExpressibleByArgument {
    let bound: CaptureWindow.Bound

    init?(argument: String) {
        // Without a unit, 1403 could be a time of day or a number of seconds.
        if !argument.contains(":"), argument.last?.isLetter == true, let span = TimeSpan(argument: argument) {
            bound = .afterFirstPacket(span.nanoseconds)
            return
        }
        let pattern = /(?:(\d{4}-\d\d-\d\d)[T ])?(\d?\d):(\d\d)(?::(\d\d)(?:\.(\d{1,9}))?)?(?:Z|([+-]\d\d):?(\d\d)?)?/
        guard let match = argument.wholeMatch(of: pattern.asciiOnlyDigits()) else { return nil }
        let (_, date, hourText, minuteText, secondText, fraction, zoneHours, zoneMinutes) = match.output
        guard let hour = Int(hourText), hour < 24, let minute = Int(minuteText), minute < 60,
            let second = Int(secondText ?? "0"), second < 60,
            let offsetHours = Int(zoneHours ?? "0"), let offsetMinutes = Int(zoneMinutes ?? "0"),
            let nanosecond = UInt64((fraction ?? "").padding(toLength: 9, withPad: "0", startingAt: 0))
        else { return nil }
        let offset = offsetHours * 3600 + offsetMinutes * (zoneHours?.first == "-" ? -60 : 60)
        let secondsAfterMidnight = hour * 3600 + minute * 60 + second - offset
        guard let date else {
            let secondOfDay = (secondsAfterMidnight % 86_400 + 86_400) % 86_400
            bound = .timeOfDay(UInt64(secondOfDay) * 1_000_000_000 + nanosecond)
            return
        }
        // 32 bits of seconds, as in a pcap file, last until 2106.
        guard let midnight = try? Date("\(date)T00:00:00Z", strategy: .iso8601),
            let seconds = UInt32(exactly: Int(midnight.timeIntervalSince1970) + secondsAfterMidnight)
        else { return nil }
        bound = .sinceEpoch(UInt64(seconds) * 1_000_000_000 + nanosecond)
    }
}
