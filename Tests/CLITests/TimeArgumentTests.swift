import Foundation
import History
import Testing
import Watch

@testable import Commands

@Suite struct TimeArgumentTests {
    /// The moment as a watch prints it, in whatever time zone the tests run in.
    private func shown(_ text: String) throws -> String? {
        let now = try #require(TimeArgument("2026-07-17 12:00", now: .now)).date
        return TimeArgument(text, now: now).map { Event.day($0.date) + " " + Event.timeOfDay($0.date) }
    }

    @Test(arguments: [
        ("03:10", "2026-07-17 03:10:00"), ("23:10:05", "2026-07-16 23:10:05"), ("90m", "2026-07-17 10:30:00"),
        ("2026-01-02", "2026-01-02 00:00:00"), ("2026-01-02T03:10", "2026-01-02 03:10:00"),
        ("2024-02-29", "2024-02-29 00:00:00"),
    ])
    func localTime(text: String, moment: String) throws {
        #expect(try shown(text) == moment)
    }

    @Test(arguments: ["1970-01-02T00:00:05Z", "1970-01-02T00:00:05.250Z"])
    func universalTime(text: String) {
        #expect(TimeArgument(argument: text)?.date.timeIntervalSince1970 == 86_405)
    }

    @Test(arguments: [
        "", "noon", "24:00", "03:60", "2026-13-01", "2026-07", "yesterday 03:10", "2026-02-31", "2026-02-29",
        "2026-04-31 03:10", "03:xx:10",
    ])
    func refused(text: String) throws {
        #expect(try shown(text) == nil)
    }
}
