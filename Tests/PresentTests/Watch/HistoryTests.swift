import Foundation
import Platform
import RuleFormat
import Synchronization
import TestSupport
import Testing

@testable import History

/// The history file.
struct HistoryTests {
    private let now = Date(timeIntervalSince1970: 1_800_000_000)

    private func with(_ body: (HistoryDirectory) throws -> Void) throws {
        let directory = try TemporaryDirectory("history")
        defer { directory.remove() }
        try body(HistoryDirectory(URL(filePath: directory.path)))
    }

    private func moment(_ time: Date, ids: [String] = ["a", "b", "c"]) -> History.Entry {
        var moment = History.Entry(time, watchingSince: now)
        moment.members = Dictionary(uniqueKeysWithValues: ids.map { ($0, "\($0):1") })
        return moment
    }

    @Test("a cluster is recognized by its node IDs, and a different cluster is not")
    func identity() throws {
        try with { directory in
            var first: History? = try directory.open(["a", "b", "c"])
            try first?.record(moment(now))
            let file = first?.file
            #expect(throws: HistoryError.self, "another watch has it") { try directory.open(["a", "b", "c"]) }
            first = nil
            let second = try directory.open(["x", "y", "z"])
            try second.record(moment(now, ids: ["x", "y", "z"]))
            #expect(file != second.file)
            #expect(try directory.open(["b", "c", "d"]).file == file)
            #expect(try directory.history(of: ["a", "p", "q", "r"]) == nil)
        }
    }

    @Test("of the further changes of a flapping setting, only the last one is kept")
    func repetitions() throws {
        try with { directory in
            let history = try directory.open(["a"])
            let changes = [("hz", "1", false), ("hz", "2", true), ("save", "3", true), ("hz", "4", true)]
            for (index, (name, value, isRepetition)) in changes.enumerated() {
                var event = Event(now + Double(index), kind: .flapping, text: value)
                (event.subject, event.name, event.nodes) = ("setting", name, ["/run/a.sock"])
                event.isRepetition = isRepetition
                var moment = moment(event.time)
                moment.events = [event]
                try history.record(moment)
            }
            #expect(try history.events().map(\.text) == ["1", "3", "4"])
        }
    }

    @Test("metrics and counters keep the pod that had the address at their time")
    func pods() throws {
        try with { directory in
            let history = try directory.open(["a"])
            for (seconds, pod, evicted) in [(0.0, "redis-0", 0), (10, "redis-0", 5), (20, "redis-1", 0)] {
                var moment = moment(now + seconds)
                moment.metrics = [NodeMetrics(node: "a:1", pod: pod, counters: ["evicted_keys": evicted])]
                try history.record(moment)
            }
            try history.downsample(at: now + 30)
            #expect(try history.metrics(in: now..<now + 30).map(\.numbers.pod) == ["redis-0", "redis-0", "redis-1"])
            #expect(try history.growth(since: now).map(\.pod) == ["redis-0"])
        }
    }

    @Test("a measurement is shown for as long as its load lasted, and is kept for two weeks")
    func measurements() throws {
        try with { directory in
            let history = try directory.open(["a"])
            func texts(at seconds: Double) throws -> [String] {
                try history.measurements(at: now + seconds).map(\.text)
            }
            #expect(try texts(at: 0) == [])
            for (text, start, scan) in [("one", 10.0, 20.0), ("one", 10, 30), ("two", 100, 165), ("three", 160, 170)] {
                var moment = moment(now + scan)
                moment.measurements = [Event(now + start, kind: .measured, text: text)]
                try history.record(moment)
            }
            let found = try [-60, 0, 25, 35, 90, 150, 162, 175, 300].map { try texts(at: $0).joined() }
            #expect(found == ["", "one", "one", "", "two", "two", "three", "three", ""])
            try history.downsample(at: now + 15 * 86_400)
            #expect(try texts(at: 25) == [])
        }
    }

    @Test("events, episodes and growth come back as they were written")
    func reading() throws {
        try with { directory in
            let history = try directory.open(["a"])
            var episode = Episode(
                finding: "f",
                rule: "a/b",
                severity: .critical,
                title: "t",
                message: "m",
                impact: "i",
                nodes: ["a:1"],
                opened: now
            )
            var first = moment(now)
            first.episodes = [episode]
            first.events = [Event(now, kind: .opened, episode: episode)]
            first.metrics = [NodeMetrics(node: "a:1", memory: 5, counters: ["rejected_connections": 100])]
            try history.record(first)
            episode.closed = now + 60
            var second = moment(now + 60)
            second.episodes = [episode]
            second.metrics = [NodeMetrics(node: "a:1", memory: 7, counters: ["rejected_connections": 118])]
            try history.record(second)

            let read = try #require(try directory.history(of: ["a"]))
            #expect(try read.events() == first.events)
            #expect(try read.episodes((now + 30)..<(now + 31)) == [episode])
            #expect(try read.episodes((now + 61)..<(now + 62)).isEmpty && read.openEpisodes().isEmpty)
            let growth = try read.growth(since: now)
            #expect(growth.map(\.amount) == [18] && growth.map(\.last) == [now + 60])
        }
    }

    @Test("after a kill during a write, the history opens and lacks at most one scan")
    func kill() throws {
        try with { directory in
            let history = try directory.open(["a"])
            let log = history.file.path + "-wal"
            func size() throws -> Int { try Data(contentsOf: URL(filePath: log)).count }
            var sizes = [try size()]
            for step in 0..<3 {
                var scan = moment(now + Double(step))
                scan.events = [Event(scan.time, kind: .changed, text: "look \(step)")]
                scan.snapshots = [History.Snapshot(scan.time, data: Data(repeating: 7, count: 9000))]
                try history.record(scan)
                sizes.append(try size())
            }
            let (file, written) = (try Data(contentsOf: history.file), try Data(contentsOf: URL(filePath: log)))
            for cut in Array(stride(from: 0, to: written.count, by: 2048)) + [written.count] {
                try with { copy in
                    let name = copy.url.appending(path: history.file.lastPathComponent)
                    try file.write(to: name)
                    try written.prefix(cut).write(to: URL(filePath: name.path + "-wal"))
                    let left = try copy.open(["a"])
                    #expect(left.file == name, "cut at \(cut)")
                    #expect(try left.events().count == sizes.dropFirst().count { $0 <= cut }, "cut at \(cut)")
                    try left.record(moment(now + 9))
                }
            }
        }
    }

    @Test("a damaged history does not hide the others")
    func damage() throws {
        try with { directory in
            try directory.open(["a"]).record(moment(now, ids: ["a"]))
            try Data("no history".utf8).write(to: directory.url.appending(path: "zzz.history"))
            #expect(try directory.histories().map { try $0.nodes() } == [["a:1"]])
            #expect(try directory.open(["zzz"]).file.lastPathComponent == "zzz-2.history")
        }
    }

    @Test("old scans are thinned to curves that keep their shape")
    func thinning() throws {
        try with { directory in
            let history = try directory.open(["a"])
            for age in [30.0, 3, 0.5] {
                for step in 0..<240 {
                    var scan = moment(now - age * 86_400 + Double(step) * 30)
                    scan.metrics = [NodeMetrics(node: "a:1", memory: 1000)]
                    try history.record(scan)
                }
            }
            try history.downsample(at: now)
            try history.downsample(at: now)
            let points = { (days: Double) in
                try history.metrics(in: now - (days + 0.1) * 86_400..<now - (days - 0.2) * 86_400, points: 100_000)
            }
            #expect(try (2...3).contains(points(30).count) && (24...25).contains(points(3).count))
            #expect(try points(0.5).count == 240)
            #expect(try points(30).allSatisfy { $0.numbers.memory == 1000 })
        }
    }

    @Test("a damaged history is reported once, one that is being created is not")
    func damageWarning() throws {
        let messages = Mutex<[String]>([])
        let warnings = Warnings { message in messages.withLock { $0.append(message) } }
        try with { directory in
            try Data("no history".utf8).write(to: directory.url.appending(path: "damaged.history"))
            try Data().write(to: directory.url.appending(path: "new.history"))
            for _ in 1...2 { _ = try Warnings.$current.withValue(warnings) { try directory.history(of: ["a"]) } }
        }
        let reported = messages.withLock { $0 }
        #expect(reported.map { $0.contains("damaged.history is ignored") } == [true], "\(reported)")
    }
}
