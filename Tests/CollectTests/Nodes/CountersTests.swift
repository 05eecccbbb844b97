import ClusterModel
import Facts
import Testing

@testable import Nodes

@Suite struct CountersTests {
    private let start = ContinuousClock.now

    private func counters(_ text: String, after time: Duration = .zero, own: Int = 0) -> Counters {
        let info = InfoText(text)
        return Counters(
            info,
            commandStats: info.entries.filter { $0.field.hasPrefix("cmd") },
            at: start + time,
            own: own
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

    private func rates(from earlier: String, to later: String, window: Duration = .milliseconds(500), own: Int = 0)
        -> [String]
    {
        counters(later, after: window).rates(since: counters(earlier, own: own), node: "h:1")
            .map { "\($0.name) +\(Int($0.difference)) \(Int($0.perSecond))/s" }
    }

    @Test("the key counts of another scan are not requests")
    func otherScan() {
        func info(all: Int, counts: Int) -> String {
            "total_commands_processed:\(all)\ncmdstat_cluster|countkeysinslot:calls=\(counts),usec=1"
        }
        #expect(
            rates(from: info(all: 10, counts: 0), to: info(all: 5481, counts: 5461)) == [
                "total_commands_processed +10 20/s"
            ]
        )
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

    @Test("the scan's own commands are not counted as load")
    func own() {
        let name = "total_commands_processed"
        #expect(rates(from: "\(name):0\n", to: "\(name):5500\n", own: 5461) == ["\(name) +39 78/s"])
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

    @Test("errors, evictions and many connections are worth measuring, unlike the errors of earlier scans")
    func failure() {
        for text in ["errorstat_OOM:count=10", "evicted_keys:1", "total_connections_received:900"] {
            #expect(counters(text).showsClientErrors, "\(text)")
        }
        #expect(
            !counters("errorstat_ERR:count=40\ncmdstat_cluster|nodes:rejected_calls=0,failed_calls=40")
                .showsClientErrors
        )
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
