import ClusterModel
import Facts
import TestSupport
import Testing

@testable import Nodes

@Suite struct CountersTests {
    private let start = ContinuousClock.now

    private func counters(_ text: String, after time: Duration = .zero) -> Counters {
        let info = InfoText(text)
        return Counters(
            info,
            commandStats: info.entries.filter { $0.field.hasPrefix("cmd") },
            at: start + time
        )
    }

    @Test("the largest share is that of the window, not of the time since startup")
    func largestShare() {
        let earlier = counters("cmdstat_keys:calls=9,usec=90000000\ncmdstat_sort:calls=1,usec=0")
        func share(_ microseconds: Int) -> LoadShareFact? {
            let text = "cmdstat_keys:calls=10,usec=90050000\ncmdstat_sort:calls=5,usec=\(microseconds)"
            return counters(text, after: .seconds(2)).largestShare(since: earlier, node: "a:1")
        }
        let found = share(450_000)
        #expect(found?.command == "SORT" && found?.amount == 450 && found?.percent == 90 && found?.count == 4)
        #expect(share(60_000) == nil)
    }

    private func rates(from earlier: String, to later: String, window: Duration = .milliseconds(500))
        -> [String]
    {
        counters(later, after: window).rates(since: counters(earlier), node: "h:1")
            .map { "\($0.name) +\(Int($0.difference)) \(Int($0.perSecond))/s" }
    }

    @Test("counters and errors by their difference")
    func differences() {
        #expect(
            rates(
                from: "run_id:a\nevicted_keys:10\nused_memory:5\nerrorstat_MOVED:count=7\n",
                to: "run_id:a\nevicted_keys:30\nused_memory:9\nerrorstat_MOVED:count=8\nerrorstat_ASK:count=2\n"
            ) == ["errorstat_ASK +2 4/s", "errorstat_MOVED +1 2/s", "evicted_keys +20 40/s"]
        )
    }

    @Test(
        "the commands of scans and monitors are not load, unlike a flood of the same commands",
        arguments: [
            ("cluster|countkeysinslot:calls=5461,usec=900", 0), ("cluster:calls=5461,usec=900", 0),
            ("memory|usage:calls=2000,usec=900\ncmdstat_pttl:calls=2003,usec=900", 3), ("info:calls=9,usec=900", 0),
            ("ping:calls=100,usec=9", 0), ("ping:calls=5000,usec=900", 5000), ("cluster:calls=500,usec=200000", 500),
            ("pfcount:calls=1,usec=2", 0), ("pfcount:calls=20,usec=40", 20),
        ]
    )
    func ownCommands(statistics: String, load: Int) {
        let earlier = counters("total_commands_processed:1\ncmdstat_get:calls=1,usec=1")
        let later = "total_commands_processed:9000\ncmdstat_get:calls=11,usec=9\ncmdstat_\(statistics)"
        #expect(counters(later, after: .seconds(1)).commandsPerSecond(since: earlier) == Double(10 + load))
    }

    @Test("the CPU time has no rate if the server was loading its data", arguments: [(1, 1), (1, 0), (0, 1), (0, 0)])
    func loading(before: Int, after: Int) {
        let found = rates(from: "loading:\(before)\nused_cpu_user:1\n", to: "loading:\(after)\nused_cpu_user:2\n")
        #expect(found == (before + after == 0 ? ["used_cpu_user +1 2/s"] : []))
    }

    @Test("failures of a command count only against earlier command statistics")
    func failures() {
        let later = "cmdstat_get:calls=9,rejected_calls=2,failed_calls=3\n"
        #expect(
            rates(from: "cmdstat_set:calls=1,rejected_calls=0,failed_calls=0\n", to: later) == [
                "cmdfailed_get +3 6/s", "cmdrejected_get +2 4/s",
            ]
        )
        #expect(rates(from: "evicted_keys:0\n", to: later).isEmpty)
    }

    @Test("a counter that fell ends the window for all but the CPU time; the end of a save does not")
    func fallenCounter() {
        func rates(afterFallOf field: String) -> [String] {
            self.rates(
                from: "\(field):9\nevicted_keys:5\nused_cpu_sys:1",
                to: "\(field):0\nevicted_keys:6\nused_cpu_sys:2"
            )
        }
        #expect(rates(afterFallOf: "total_commands_processed") == ["used_cpu_sys +1 2/s"])
        #expect(rates(afterFallOf: "current_save_keys_processed") == ["evicted_keys +1 2/s", "used_cpu_sys +1 2/s"])
    }

    @Test("an extract without the run id is of the same run")
    func extract() {
        #expect(rates(from: "run_id:a\nevicted_keys:1\n", to: "evicted_keys:2\n") == ["evicted_keys +1 2/s"])
    }

    @Test("nothing after a restart, a reset or within a moment")
    func unknown() {
        #expect(rates(from: "run_id:a\nevicted_keys:1\n", to: "run_id:b\nevicted_keys:2\n").isEmpty)
        #expect(rates(from: "evicted_keys:5\n", to: "evicted_keys:2\n").isEmpty)
        #expect(rates(from: "evicted_keys:1\n", to: "evicted_keys:2\n", window: .milliseconds(1)).isEmpty)
        #expect(rates(from: "used_memory:1\n", to: "evicted_keys:2\n").isEmpty)
    }
}
