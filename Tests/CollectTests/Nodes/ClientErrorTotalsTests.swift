import ClusterModel
import Facts
import Testing

@testable import Nodes
@testable import Samples

@Suite struct ClientErrorTotalsTests {
    private static let handshakes = """
        total_connections_received:205
        errorstat_NOAUTH:count=800
        cmdstat_ping:calls=0,rejected_calls=200
        cmdstat_replconf:calls=0,rejected_calls=400
        cmdstat_psync:calls=0,rejected_calls=200

        """

    private func totals(_ text: String, hasDisconnectedReplica: Bool = false) -> ClientErrorTotals? {
        let info = InfoText(text)
        return ClientErrorTotals(
            info,
            commandStats: info.entries(withPrefix: "cmdstat_"),
            hasDisconnectedReplica: hasDisconnectedReplica
        )
    }

    @Test(
        "errors, evictions and many connections are worth measuring",
        arguments: ["errorstat_OOM:count=10", "evicted_keys:1", "total_connections_received:900"]
    )
    func worthMeasuring(text: String) {
        #expect(totals(text) != nil)
    }

    @Test("the errors of earlier scans are not worth measuring")
    func monitoring() {
        #expect(totals("errorstat_ERR:count=40\ncmdstat_cluster|nodes:rejected_calls=0,failed_calls=40") == nil)
    }

    @Test("a known replica accounts for rejected handshakes, but not for the errors of applications")
    func rejectedReplica() {
        #expect(totals(Self.handshakes, hasDisconnectedReplica: true) == nil)
        #expect(totals(Self.handshakes, hasDisconnectedReplica: false) != nil)
        #expect(totals(Self.handshakes + "errorstat_OOM:count=10", hasDisconnectedReplica: true) != nil)
    }

    @Test(
        "the replies to the handshakes of a rejected replica are not requests",
        arguments: [("down", 23.75, false), ("down", 29.77, true), ("up", 23.75, true)]
    )
    func replicationInput(link: String, input: Double, needsRates: Bool) {
        var replica = NodeSample(endpoint: Endpoint(host: "h", port: 2), seed: true, state: .answered)
        replica.info = InfoText(
            """
            role:slave
            master_link_status:\(link)
            instantaneous_input_kbps:\(input)
            instantaneous_input_repl_kbps:23.75
            errorstat_ERR:count=19
            """
        )
        let sample = LiveSample(nodes: [replica])
        #expect(sample.needsRates(for: sample.clientErrors, since: [:]) == needsRates)
    }

    @Test("attempts between the two replies do not hide the errors of applications")
    func laterCommandStatistics() {
        let text = Self.handshakes.replacing("count=800", with: "count=700")
        let application = "errorstat_OOM:count=10\ncmdstat_set:calls=0,rejected_calls=10"
        #expect(totals(text + application, hasDisconnectedReplica: true) != nil)
    }

    @Test(
        "any new error, eviction, burst of connections, restart or reset requires a new measurement",
        arguments: [
            ("count=50", "count=50", true), ("received:900", "received:910", true),
            ("count=50", "count=51", false), ("count=50", "count=20", false), ("keys:3", "keys:4", false),
            ("received:900", "received:920", false), ("id:a", "id:b", false),
        ]
    )
    func comparison(old: String, new: String, isUnchanged: Bool) throws {
        let text = "run_id:a\nerrorstat_OOM:count=50\nevicted_keys:3\ntotal_connections_received:900"
        let earlier = try #require(totals(text))
        let later = try #require(totals(text.replacing(old, with: new)))
        #expect(later.isUnchanged(since: earlier) == isUnchanged)
    }
}
