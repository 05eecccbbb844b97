import ClusterModel
import Facts
import GRDB
import RESP
import SampleCluster
import TestSupport
import Testing

@testable import Nodes
@testable import Samples

@Suite struct SampleFactsTests {
    private func count(_ store: FactStore, sql: String) throws -> Int? {
        try store.read { try Int.fetchOne($0, sql: "SELECT count(*) FROM \(sql)") }
    }

    @Test("replies become rows, and each query is recorded")
    func rows() throws {
        var cluster = try SampleCluster()
        cluster[9001].keys = 12
        cluster[9006].answers = false
        let store = try FactStore()
        try LiveSample(nodes: cluster.samples).write(to: store)
        let master = try #require(try store.read { try Row.fetchOne($0, sql: "SELECT * FROM node WHERE port = 9001") })
        #expect(
            master["role"] as String == "master" && master["keys"] as Int == 12 && master["slots_owned"] as Int == 5461
        )
        #expect(master["version_num"] as Int == 70_206 && master["flavour"] as String == "redis")
        #expect(
            master["bus_port"] as Int == 19001 && master["auth_required"] as Int == 0
                && master["known_nodes"] as Int == 6
        )
        #expect(try count(store, sql: "collection WHERE node = '127.0.0.1:9001' AND status = 'ok'") == 5)
        #expect(try count(store, sql: "collection WHERE node = '127.0.0.1:9006'") == 1)
        #expect(
            try count(store, sql: "node WHERE port = 9006 AND state = 'refused' AND role IS NULL AND keys IS NULL") == 1
        )
        #expect(try count(store, sql: "cluster_info") == 5)
    }

    @Test("a rejected query is recorded with its error")
    func refused() throws {
        var sample = try SampleCluster().samples[0]
        let before = sample.config
        NodeQuery.config.store(.error(RESPServerError(line: "NOPERM no permission")), into: &sample)
        NodeQuery.clusterInfo.store(.error(RESPServerError(line: "ERR unknown subcommand")), into: &sample)
        #expect(sample.config == before)
        let booked = Dictionary(sample.collectionFacts.map { ($0.collector, $0) }) { first, _ in first }
        #expect(booked[.config]?.status == .denied && booked[.config]?.detail == "NOPERM no permission")
        #expect(booked[.clusterInfo]?.status == .unsupported && booked[.info]?.status == .ok)
    }

    @Test("a ping that is pending for a second or longer counts as silence, in real replies")
    func silence() throws {
        let view = ClusterNodes.parse(try ProjectDirectory.text("fixtures/samples/redis-7.2.6/node-states/3-pfail.txt"))
        var sample = NodeSample(endpoint: Endpoint(host: "127.0.0.1", port: 17201), seed: true, state: .answered)
        sample.nodes = view
        sample.clockMilliseconds = 1_795_384_060_032
        let silences = sample.silences([:])
        #expect(silences.map(\.node) == ["127.0.0.1:17202"] && silences.map(\.pingAgeMilliseconds) == [2000])
        #expect(silences.map(\.pongAgeMilliseconds) == [3007])
        sample.clockMilliseconds = 1_795_384_059_031
        #expect(sample.silences([:]).isEmpty)
        sample.clockMilliseconds = nil
        #expect(sample.silences([:]).isEmpty)
    }

    @Test("open and unowned slots are suspect, unless no slot has an owner")
    func suspectSlots() throws {
        var cluster = try SampleCluster()
        #expect(LiveSample(nodes: cluster.samples).suspectSlots.isEmpty)
        cluster[9001].slots = "0-41 43-5460"
        cluster[9002].openSlots = ["[6000->-\(try SampleCluster.id(9003).text)]"]
        #expect(LiveSample(nodes: cluster.samples).suspectSlots.map { $0 } == [42, 6000])
        for port in 9001...9003 { cluster[port].slots = "" }
        cluster[9002].openSlots = []
        #expect(LiveSample(nodes: cluster.samples).suspectSlots.isEmpty)
    }

    @Test("authentication is probed if a link is down and the master responds")
    func probes() throws {
        var cluster = try SampleCluster()
        #expect(AuthenticationProbe.needed(in: LiveSample(nodes: cluster.samples)).isEmpty)
        cluster[9004].linkStatus = "down"
        cluster[9004].masterauth = "x"
        cluster[9005].linkStatus = "down"
        cluster[9002].answers = false
        let needed = AuthenticationProbe.needed(in: LiveSample(nodes: cluster.samples))
        #expect(needed.map(\.replica) == ["127.0.0.1:9004"] && needed.map(\.master.name) == ["127.0.0.1:9001"])
        #expect(needed[0].password == Secret("x") && needed[0].username == nil)
    }
}
