import ClusterModel
import Facts
import SampleCluster
import Samples
import TestSupport
import Testing

@testable import Nodes

@Suite struct NodeBaselineTests {
    /// Compares two replies to INFO that are ten seconds apart; spaces separate their lines.
    private func change(from before: String, to after: String, rates: [RateFact] = []) throws -> ClusterPoller.Change {
        var node = try SampleCluster().samples[0]
        let time = ContinuousClock.now
        (node.info, node.answeredAt) = (InfoText(before.replacing(" ", with: "\r\n")), time)
        var baseline = NodeBaseline(node, rates: rates)
        (node.info, node.answeredAt) = (InfoText(after.replacing(" ", with: "\r\n")), time + .seconds(10))
        return baseline.consume(NodePoll(sample: node, commandStats: baseline.commandStats))
    }

    @Test(
        "states, new errors and jumps in the load are urgent; the passing of time is not",
        arguments: [
            ("uptime_in_seconds:1", "uptime_in_seconds:11", false),
            ("used_memory:900000000", "used_memory:950000000", false),
            ("used_memory:900000000", "used_memory:1200000000", true),
            ("maxmemory:990000000 used_memory:900000000", "maxmemory:990000000 used_memory:950000000", true),
            ("maxmemory:1000 evicted_keys:0 used_memory:999", "maxmemory:1000 evicted_keys:0 used_memory:1001", true),
            ("maxmemory:1000 evicted_keys:9 used_memory:999", "maxmemory:1000 evicted_keys:9 used_memory:1001", false),
            ("connected_clients:10", "connected_clients:20", true),
            ("maxclients:1000 connected_clients:80", "maxclients:1000 connected_clients:85", false),
            ("maxclients:100 connected_clients:80", "maxclients:100 connected_clients:85", true),
            ("rdb_last_bgsave_status:ok", "rdb_last_bgsave_status:err", true),
            ("run_id:1a", "run_id:2b", true),
            ("#Modules module:name=a module:name=b", "#Modules module:name=a module:name=b", false),
            ("#Modules module:name=a", "#Modules module:name=a module:name=b", true),
            ("evicted_keys:0", "evicted_keys:1", true),
            ("#Errorstats errorstat_ERR:count=1", "#Errorstats errorstat_ERR:count=2", false),
            ("#Errorstats", "#Errorstats errorstat_OOM:count=1", true),
        ]
    )
    func info(before: String, after: String, isUrgent: Bool) throws {
        #expect(try (change(from: before, to: after) > .minor) == isUrgent)
    }

    @Test(
        "errors are urgent when they begin, end or change their rate; a few redirections never are",
        arguments: [
            ("OOM", 0, 1, true), ("OOM", 100, 120, false), ("OOM", 100, 300, true), ("OOM", 1, 0, true),
            ("MOVED", 0, 3, false), ("MOVED", 3, 0, false), ("MOVED", 0, 51, true), ("MOVED", 500, 700, false),
            ("MOVED", 500, 100, true),
        ]
    )
    func rates(error: String, examined: Int, polled: Int, isUrgent: Bool) throws {
        let (name, rise) = ("errorstat_\(error)", Double(examined))
        let rate = RateFact(node: "", name: name, difference: rise, perSecond: rise / 10, windowMilliseconds: 10_000)
        let line = "#Errorstats \(name):count="
        #expect(try (change(from: line + "1000", to: line + "\(1000 + polled)", rates: [rate]) > .minor) == isUrgent)
    }

    @Test("another password, a silent node and a changed view are changes of state")
    func cluster() throws {
        func hasChanged(_ cluster: SampleCluster) throws -> Bool {
            try zip(SampleCluster().samples, cluster.samples).contains { before, after in
                var baseline = NodeBaseline(before)
                return baseline.consume(NodePoll(sample: after, commandStats: baseline.commandStats)) == .state
            }
        }
        var changed = try (0..<4).map { _ in try SampleCluster() }
        changed[1][9004].masterauth = "other"
        changed[2][9004].answers = false
        changed[3][9004] = try SampleCluster.member(9004, master: SampleCluster.id(9002))
        #expect(try changed.map(hasChanged) == [false, true, true, true])
    }

    @Test(
        "an unanswered ping is urgent until its node is flagged",
        arguments: [
            ("master", 8000, true), ("master", 10_500, false), ("master", 0, false), ("master,fail", 8000, false),
        ]
    )
    func silentPeer(flags: String, pingSent: Int, isUrgent: Bool) throws {
        func view(pingSent: Int) -> ClusterNodes {
            .parse("\(String(repeating: "a", count: 40)) 127.0.0.1:9002@19002 \(flags) - \(pingSent) 900 2 connected\n")
        }
        var node = try SampleCluster().samples[0]
        let time = ContinuousClock.now
        (node.nodes, node.answeredAt, node.clockMilliseconds) = (view(pingSent: 0), time, 1000)
        var baseline = NodeBaseline(node)
        (node.nodes, node.answeredAt) = (view(pingSent: pingSent), time + .seconds(10))
        #expect((baseline.consume(NodePoll(sample: node, commandStats: baseline.commandStats)) > .minor) == isUrgent)
    }
}
