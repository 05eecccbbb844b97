import ClusterModel
import Facts
import SampleCluster
import Testing

@testable import Nodes
@testable import Samples

@Suite struct LostNodesTests {
    private let seed = Endpoint(host: "127.0.0.1", port: 9001)

    /// The ports that are queried when all that are listed have responded, and how many nodes there are in the end.
    private func found(
        _ samples: [NodeSample],
        places: LostNodeLocator = LostNodeLocator(),
        at port: Int,
        answer: NodeSample
    ) -> (asked: Bool, nodes: Int) {
        var discovery = Discovery(seeds: [seed], lostNodes: places)
        var steps: [Discovery.Step] = []
        for sample in samples { steps = discovery.handle(.queried(sample)) }
        let isAsked = steps.contains { if case .query(let endpoint) = $0 { endpoint.port == port } else { false } }
        if isAsked { _ = discovery.handle(.queried(answer)) }
        return (isAsked, discovery.samples().first.nodes.count)
    }

    @Test("a replica that announces a wrong port is queried where its master has it")
    func wrongPort() throws {
        var cluster = try SampleCluster()
        let real = cluster.samples[3]
        var samples = cluster.samples
        cluster[9004].endpoint = Endpoint(host: "127.0.0.1", port: 9999)
        for index in samples.indices { samples[index].nodes = cluster.samples[index].nodes }
        samples[3] = NodeSample(endpoint: cluster[9999].endpoint, seed: false, state: .refused)
        let found = found(samples, at: 9004, answer: real)
        #expect(found.asked && found.nodes == 6)
    }

    @Test(
        "a member without an address is searched at its old address and nearby ports; foreign nodes are ignored"
    )
    func lostAddress() throws {
        var cluster = try SampleCluster()
        let id = try SampleCluster.id(9006)
        cluster[9006].failure = "noaddr"
        let others = Array(cluster.samples.dropLast())
        var alone = try SampleCluster([SampleCluster.member(9015)]).samples[0]
        let ports = LostNodeLocator(listeningPorts: { [9001, 19001, 9015, 19015, 9017, 9050, 19050] })
        let foreignNode = found(others, places: ports, at: 9015, answer: alone)
        #expect(foreignNode.asked && foreignNode.nodes == 5)
        #expect(
            !found(others, places: ports, at: 9017, answer: alone).asked
                && !found(others, places: ports, at: 9050, answer: alone).asked
        )
        let remembered = LostNodeLocator(remembered: {
            $0.contains(id) ? [Endpoint(host: "127.0.0.1", port: 9015)] : []
        })
        let former = found(others, places: remembered, at: 9015, answer: alone)
        #expect(former.asked && former.nodes == 6)

        var masters = others
        masters[0].info = InfoText("master_replid:abc")
        alone.info = InfoText("master_replid:def\r\nmaster_replid2:abc")
        #expect(found(masters, places: ports, at: 9015, answer: alone).nodes == 6)
    }

    @Test("another cluster does not become part of this one by listing the lone node at a member's address")
    func otherCluster() throws {
        var cluster = try SampleCluster()
        cluster[9006].failure = "noaddr"
        let (stray, other) = (try SampleCluster.member(9011), try SampleCluster.member(9012, slots: "0-16383"))
        let places = LostNodeLocator(listeningPorts: { [9012, 19012] }, remembered: { _ in [stray.endpoint] })
        var discovery = Discovery(seeds: [seed], lostNodes: places)
        let answers = [SampleCluster([stray]).samples[0], SampleCluster([other, stray]).samples[0]]
        for sample in cluster.samples.dropLast() + answers { _ = discovery.handle(.queried(sample)) }
        #expect(discovery.samples().first.nodes.map(\.endpoint.port).filter { $0 > 9006 } == [9011])
    }

    @Test(
        "a lone node beside the cluster counts as a lost member only if it was pinged, and is the only one that fits",
        arguments: [([3], [9011]), ([0], []), ([0, 3], [9012]), ([3, 3], [])]
    )
    func loneNeighbours(pings: [Int], admitted: [Int]) throws {
        var cluster = try SampleCluster()
        cluster[9006].failure = "noaddr"
        let heard = try #require(cluster.samples[0].nodes?[SampleCluster.id(9006)]?.pongReceived)
        let ports = LostNodeLocator(listeningPorts: { Set(pings.indices.flatMap { [9011 + $0, 19011 + $0] }) })
        var discovery = Discovery(seeds: [seed], lostNodes: ports)
        for sample in cluster.samples.dropLast() { _ = discovery.handle(.queried(sample)) }
        for (index, count) in pings.enumerated() {
            var lone = try SampleCluster([SampleCluster.member(9011 + index)]).samples[0]
            lone.info = InfoText("uptime_in_seconds:10")
            lone.clockMilliseconds = heard + 15_000
            lone.clusterInfo = ClusterInfo.parse("cluster_stats_messages_received:\(count)")
            _ = discovery.handle(.queried(lone))
        }
        #expect(discovery.samples().first.nodes.map(\.endpoint.port).filter { $0 > 9006 } == admitted)
    }
}
