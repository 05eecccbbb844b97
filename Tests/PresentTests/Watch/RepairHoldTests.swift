import Foundation
import History
import RuleFormat
import Testing

@testable import Watch

/// Which problems are postponed while rcdoctor changes the cluster; times are in seconds.
struct RepairHoldTests {
    private var hold = RepairHold()
    private var tracker = ProblemTracker()

    private func detection(_ id: String, _ severity: Severity, cause: String? = nil) -> ProblemTracker.Detection {
        ProblemTracker.Detection(
            Episode(
                finding: id,
                rule: id,
                severity: severity,
                title: "",
                message: "",
                impact: "",
                nodes: [],
                cause: cause,
                opened: .distantPast
            )
        )
    }

    private mutating func scan(_ found: [ProblemTracker.Detection], at seconds: Double, isRepairRunning: Bool = true)
        -> [Episode]
    {
        let time = Date(timeIntervalSince1970: seconds)
        var found = found
        for index in found.indices { found[index].episode.opened = time }
        let passed = hold.filter(found, isRepairRunning: isRepairRunning, knownTo: tracker, at: time)
        _ = tracker.consume(passed, at: time) { _, _ in .conclusive }
        return passed.map(\.episode)
    }

    @Test("a problem is passed on with its beginning once it outlasts its limit or the change")
    mutating func limits() {
        let found = [detection("critical", .critical), detection("warning", .warning)]
        #expect(scan(found, at: 0).isEmpty)
        #expect(scan(found, at: 20).map(\.finding) == ["critical"])
        #expect(scan(found, at: 21, isRepairRunning: false).last?.opened == Date(timeIntervalSince1970: 0))
    }

    @Test("a node that does not respond is never postponed")
    mutating func nodeDown() {
        var down = detection("down", .critical)
        down.hasAnswer = false
        #expect(scan([down], at: 0).count == 1)
    }

    @Test("a known problem is neither raised nor explained by what the change causes")
    mutating func knownProblem() {
        _ = scan([detection("old", .warning)], at: 0, isRepairRunning: false)
        let passed = scan([detection("new", .critical), detection("old", .critical, cause: "new")], at: 1)
        #expect(passed.map(\.severity) == [.warning])
        #expect(passed.map(\.cause) == [nil])
    }
}
