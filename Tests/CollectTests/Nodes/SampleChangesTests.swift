import ClusterModel
import Nodes
import SampleCluster
import Testing

@Suite struct SampleChangesTests {
    private func sample(info: String) throws -> LiveSample {
        var nodes = try SampleCluster().samples
        nodes[0].info = InfoText(info)
        return LiveSample(nodes: nodes)
    }

    @Test(
        "states, errors and jumps in the load are changes; the passing of time is not",
        arguments: [
            ("uptime_in_seconds:1", "uptime_in_seconds:11", true),
            ("used_memory:900000000", "used_memory:901000000", true),
            ("used_memory:900000000", "used_memory:950000000", false),
            ("connected_clients:10", "connected_clients:20", false),
            ("rdb_last_bgsave_status:ok", "rdb_last_bgsave_status:err", false),
            ("run_id:1a", "run_id:2b", false),
            ("evicted_keys:0", "evicted_keys:1", false),
            ("# Errorstats\r\nerrorstat_ERR:count=1", "# Errorstats\r\nerrorstat_ERR:count=2", true),
            ("# Errorstats", "# Errorstats\r\nerrorstat_OOM:count=1", false),
        ]
    )
    func info(before: String, after: String, isUnchanged: Bool) throws {
        #expect(try sample(info: after).isUnchanged(since: sample(info: before)) == isUnchanged)
    }

    @Test("another password, a silent node and a changed view are changes")
    func cluster() throws {
        let before = LiveSample(nodes: try SampleCluster().samples)
        var changed = try (0..<3).map { _ in try SampleCluster() }
        #expect(LiveSample(nodes: changed[0].samples).isUnchanged(since: before))
        changed[0][9004].masterauth = "other"
        changed[1][9004].answers = false
        changed[2][9004] = try SampleCluster.member(9004, master: SampleCluster.id(9002))
        #expect(changed.allSatisfy { !LiveSample(nodes: $0.samples).isUnchanged(since: before) })
    }
}
