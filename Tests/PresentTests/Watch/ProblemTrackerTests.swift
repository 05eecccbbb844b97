import Foundation
import History
import RuleFormat
import Testing

@testable import Watch

/// When a problem begins, what explains it, and when it is over.
struct ProblemTrackerTests {
    private let start = Date(timeIntervalSince1970: 1_800_000_000)

    private func sighting(_ id: String, cause: String? = nil, at time: Date) -> ProblemTracker.Detection {
        .init(
            Episode(
                finding: id,
                rule: "area/\(id)",
                severity: .error,
                title: id,
                message: id,
                impact: id,
                nodes: ["n:1"],
                cause: cause,
                opened: time
            )
        )
    }

    /// Each string is one scan, ten seconds after the one before: letters are problems, `b<a` is one that a explains.
    private func watch(_ scans: [String], from tracker: ProblemTracker = ProblemTracker()) -> [String] {
        var tracker = tracker
        return scans.enumerated().flatMap { index, scan in
            let now = start + Double(index) * 10
            let sightings = scan.split(separator: " ").map { word in
                let parts = word.split(separator: "<").map(String.init)
                return sighting(parts[0], cause: parts.count > 1 ? parts[1] : nil, at: now)
            }
            return tracker.consume(sightings, at: now) { _, _ in .conclusive }.map {
                "\($0.kind) \($0.finding ?? "") \(Int($0.time.timeIntervalSince(start)))"
            }
        }
    }

    @Test("the error of a master is not resolved before its outage ends")
    func outage() {
        var tracker = ProblemTracker()
        tracker.failedMasters = ["n:1"]
        #expect(watch(["", "a", "a", "", "", ""], from: tracker) == ["opened a 10"])
    }

    @Test("a warning that caused an outage becomes a warning again afterwards")
    func raised() {
        var tracker = ProblemTracker()
        for (second, isRaised) in [false, true, false, false, false, false].enumerated() {
            var detection = sighting("a", at: start + Double(second))
            detection.episode.severity = isRaised ? .critical : .warning
            detection.isRaised = isRaised
            _ = tracker.consume([detection], at: start + Double(second)) { _, _ in .conclusive }
            if isRaised { #expect(tracker.open.map(\.severity) == [.critical]) }
        }
        #expect(tracker.open.map(\.severity) == [.warning])
    }

    @Test("a problem is reported at the second scan with the time of the first, and over when two scans miss it")
    func once() {
        #expect(watch(["", "a", "a", "a", "", ""]) == ["opened a 10", "closed a 40"])
    }

    @Test("a warning that becomes an error is reported once more, and is over when it fades to a notice")
    func worse() {
        var tracker = ProblemTracker()
        var seen = sighting("a", at: start)
        let events = [Severity.warning, .warning, .error, .warning, .error, .notice, .notice].flatMap { severity in
            seen.episode.severity = severity
            return tracker.consume([seen], at: start) { _, _ in .conclusive }
        }
        #expect(events.map(\.severity) == [.warning, .error, .error] && events.last?.kind == .closed)
    }

    @Test("what earlier scans have found as well is reported at once, with its true beginning")
    func certain() {
        var tracker = ProblemTracker()
        _ = tracker.consume([], at: start) { _, _ in .conclusive }
        var seen = sighting("a", at: start + 10)
        seen.isCertain = true
        let events = tracker.consume([seen], at: start + 12) { _, _ in .conclusive }
        #expect(events.map(\.kind) == [.opened] && events.map(\.time) == [start + 10])
    }

    @Test("reported problems are returned when they end, including those that only one scan saw")
    func ended() {
        var tracker = ProblemTracker()
        for second in 0...4 {
            let time = start + Double(second)
            _ = tracker.consume(second == 1 ? [sighting("a", at: time)] : [], at: time) { _, _ in .conclusive }
            #expect(tracker.ended.map(\.finding) == (second == 3 ? ["a"] : []))
        }
    }

    @Test("a gap of one scan does not end a problem, and what only one scan saw is reported when it is over")
    func flicker() {
        #expect(watch(["", "b", "b", "", "b"]) == ["opened b 10"])
        #expect(watch(["", "a", "", ""]) == ["opened a 10", "closed a 20"])
    }

    @Test("consequences are not reported, not even while they outlive their cause for some scans")
    func consequences() {
        let scans = ["", "b", "a b<a", "a b<a", "b", "b", "b", "", ""]
        #expect(watch(scans) == ["opened a 20", "closed a 40"])
    }

    @Test("a problem that gets a cause is explained once")
    func explained() {
        #expect(
            watch(["b", "b", "a b<a", "a b<a", "a b<a", "", ""]) == [
                "opened b 0", "opened a 20", "explained b 30", "closed a 50",
            ]
        )
    }

    @Test("a flapping problem is reported once more and then counted")
    func flapping() {
        let once = ["a", "a", "", ""]
        let reported = watch([""] + once + once + once + once + once)
        #expect(reported == ["opened a 10", "closed a 30", "opened a 50", "closed a 70", "flapping a 90"])
    }

    @Test("a new watch continues where the last one ended")
    func resumed() {
        var tracker = ProblemTracker()
        tracker.resume([sighting("a", at: start - 3600).episode, sighting("c", at: start - 3600).episode])
        #expect(watch(["a", "a", "a"], from: tracker) == ["closed c 0"])
    }

    @Test("a problem is not resolved while the watch is blind, and does not end before the watch can look again")
    func blindness() {
        var tracker = ProblemTracker()
        _ = tracker.consume([sighting("a", at: start)], at: start) { _, _ in .conclusive }
        for hour in 1...3 {
            #expect(tracker.consume([], at: start + Double(hour) * 3600) { _, _ in .unobserved }.isEmpty)
        }
        for second in 0...1 { _ = tracker.consume([], at: start + 20_000 + Double(second)) { _, _ in .conclusive } }
        #expect(tracker.ended.map(\.closed) == [start + 20_000])
    }

    @Test("a problem stays open while its node is silent")
    func silence() {
        var tracker = ProblemTracker()
        _ = tracker.consume([sighting("a", at: start)], at: start) { _, _ in .conclusive }
        for second in 1...5 {
            let events = tracker.consume([], at: start + Double(second)) { _, _ in .inconclusive }
            #expect(events.isEmpty)
        }
        #expect(tracker.open.map(\.finding) == ["a"])
    }
}
