import Facts
import Foundation
import History
import RuleFormat
import TestSupport
import Testing

@testable import Watch

/// Which snapshot may stand for a time; times are in seconds since the watch began.
struct PastMomentTests {
    private let start = Date(timeIntervalSince1970: 1_800_000_000)

    /// A watch of 1000 s with a critical problem from 100 to 200, and an outage between two scans from 300 to 305.
    private func moment(at seconds: Double, snapshots: [Double] = [0, 101, 201]) throws -> PastMoment {
        let directory = try TemporaryDirectory("history")
        defer { directory.remove() }
        let history = try HistoryDirectory(URL(filePath: directory.path)).open(["a"])
        var problem = Episode(
            finding: "f",
            rule: "a/b",
            severity: .critical,
            title: "",
            message: "",
            impact: "",
            nodes: [],
            opened: start + 100
        )
        problem.closed = start + 200
        var entry = History.Entry(start + 1000, watchingSince: start)
        entry.episodes = [problem]
        entry.events = [Event(start + 300.5, kind: .outage, text: ""), Event(start + 305, kind: .restored, text: "")]
        let outage = Outage(reason: .paused, readable: true, began: Outage.Bounds(earliest: nil, latest: start + 300.5))
        for index in entry.events.indices { entry.events[index].outage = outage }
        entry.snapshots = snapshots.map { History.Snapshot(start + $0, data: Data([0])) }
        try history.record(entry)
        return try #require(try PastMoment(start + seconds, in: history, now: start + 5000))
    }

    private func times(_ moment: PastMoment) -> [Double] { moment.candidates.map { $0.time.timeIntervalSince(start) } }

    @Test(
        "a snapshot stands only for times with the same serious problems",
        arguments: [(50.0, 0.0), (100, 101), (150, 101), (200, 201), (900, 201)]
    )
    func candidates(time: Double, snapshot: Double) throws {
        #expect(times(try moment(at: time)) == [snapshot])
    }

    @Test("after thinning, the snapshot of an incident does not stand for the time after it")
    func thinned() throws {
        #expect(times(try moment(at: 900, snapshots: [0, 101])).isEmpty)
    }

    @Test("no snapshot stands for a time without a watch")
    func unwatched() throws {
        let moment = try moment(at: 2000)
        #expect(!moment.wasWatched)
        #expect(times(moment).isEmpty)
    }

    @Test("an outage covers the seconds that its events show", arguments: [(299.0, 0), (300, 1), (305, 1), (306, 0)])
    func outage(time: Double, count: Int) throws {
        #expect(try moment(at: time).outages.count == count)
    }
}
