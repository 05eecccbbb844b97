import ClusterModel
import Facts
import SampleCluster
import TestSupport
import Testing

@testable import Nodes
@testable import Samples

@Suite struct DiscoveryTests {
    private let seed = Endpoint(host: "127.0.0.1", port: 9001)

    private func queries(_ steps: [Discovery.Step]) -> [Int] {
        steps.compactMap { if case .query(let endpoint) = $0 { endpoint.port } else { nil } }.sorted()
    }

    private func probes(_ steps: [Discovery.Step]) -> [String] {
        steps.compactMap { if case .probeBus(let node, let target) = $0 { "\(node.name) \(target.port)" } else { nil } }
    }

    @Test("every known node is queried once, and its bus port is probed")
    func once() throws {
        let samples = try SampleCluster().samples
        var discovery = Discovery(seeds: [seed])
        let first = discovery.handle(.queried(samples[0]))
        #expect(queries(first) == [9002, 9003, 9004, 9005, 9006] && probes(first) == ["127.0.0.1:9001 19001"])
        for sample in samples.dropFirst() {
            let steps = discovery.handle(.queried(sample))
            #expect(queries(steps) == [] && probes(steps) == ["\(sample.name) \(sample.endpoint.port + 10_000)"])
        }
        #expect(!discovery.isFinished)
        for sample in samples {
            let probe = ProbeFact(kind: .busPort, node: sample.name, target: "t", ok: true, result: .open)
            #expect(discovery.handle(.probed(probe)).isEmpty)
        }
        #expect(discovery.isFinished)
        let (scan, second) = (discovery.samples().first, discovery.samples().second)
        #expect(scan.nodes.map(\.endpoint.port) == Array(9001...9006) && scan.probes.count == 6 && second == nil)
    }

    @Test("two seeds that know each other are each queried once")
    func seeds() throws {
        let samples = try SampleCluster().samples
        var discovery = Discovery(seeds: [seed, seed, Endpoint(host: "127.0.0.1", port: 9002)])
        #expect(queries(discovery.handle(.queried(samples[0]))) == [9003, 9004, 9005, 9006])
        #expect(queries(discovery.handle(.queried(samples[1]))) == [])
    }

    @Test("a name is shared only if several nodes respond at its addresses", arguments: [(1, 0), (3, 3)])
    func sharedName(responding: Int, expected: Int) throws {
        let samples = try SampleCluster().samples.prefix(3)
        let name = Endpoint(host: "db.example", port: 9001)
        var discovery = Discovery(seeds: [name])
        _ = discovery.handle(.resolved(name, samples.map(\.endpoint)))
        for sample in samples.prefix(responding) { _ = discovery.handle(.queried(sample)) }
        let shared = discovery.samples().first.probes.filter { $0.kind == .sharedName }
        #expect(shared.map(\.target) == Array(repeating: "db.example:9001", count: expected))
    }

    @Test("one node under two names is one node")
    func twoNames() throws {
        let samples = try SampleCluster().samples
        var alias = samples[0]
        alias.endpoint = Endpoint(host: "localhost", port: 9001)
        var discovery = Discovery(seeds: [alias.endpoint])
        #expect(queries(discovery.handle(.queried(alias))) == [9002, 9003, 9004, 9005, 9006])
        // The others know the node as 127.0.0.1, but its node ID shows that it was already queried.
        #expect(queries(discovery.handle(.queried(samples[1]))) == [])
        #expect(discovery.samples().first.nodes.count == 2)

        var both = Discovery(seeds: [alias.endpoint, seed])
        _ = both.handle(.queried(alias))
        #expect(both.handle(.queried(samples[0])).isEmpty && both.samples().first.nodes.count == 1)
    }

    @Test("entries in handshake and without an address are not queried", arguments: ["handshake", "noaddr"])
    func passedOver(flag: String) throws {
        var cluster = try SampleCluster()
        cluster[9003].failure = flag
        var discovery = Discovery(seeds: [seed])
        #expect(queries(discovery.handle(.queried(cluster.samples[0]))) == [9002, 9004, 9005, 9006])
    }

    @Test("an unresponsive node is kept, adds no nodes, and gets no bus probe")
    func silent() throws {
        var discovery = Discovery(seeds: [seed])
        let steps = discovery.handle(.queried(NodeSample(endpoint: seed, seed: true, state: .refused)))
        #expect(steps.isEmpty && discovery.isFinished && discovery.samples().first.nodes.map(\.state) == [.refused])
    }

    /// The ports in the result, if nothing responds at the seed `silent` and the other nodes reply with `samples`.
    private func ports(silent: Endpoint, isConfigured: Bool, samples: [NodeSample]) -> [Int] {
        var discovery = Discovery(seeds: [samples[0].endpoint, silent])
        if isConfigured { discovery.configuredSeeds = [silent] }
        _ = discovery.handle(.queried(NodeSample(endpoint: silent, seed: true, state: .unreachable)))
        for sample in samples { _ = discovery.handle(.queried(sample)) }
        return discovery.samples().first.nodes.map(\.endpoint.port).sorted()
    }

    @Test(arguments: [true, false])
    func `a silent seed is ignored if its member responds at another address`(isConfigured: Bool) throws {
        var samples = try SampleCluster(replicas: false).samples
        let oldAddress = samples[2].endpoint
        #expect(ports(silent: oldAddress, isConfigured: isConfigured, samples: Array(samples[..<2])).contains(9003))
        samples[2].endpoint = Endpoint(host: "127.0.0.1", port: 9103)
        #expect(ports(silent: oldAddress, isConfigured: isConfigured, samples: samples) == [9001, 9002, 9103])
    }

    @Test func `a silent seed that no node lists is ignored only if it is configured and the cluster is complete`()
        throws
    {
        let silent = Endpoint(host: "db.example", port: 9100)
        var cluster = try SampleCluster(replicas: false)
        #expect(ports(silent: silent, isConfigured: true, samples: cluster.samples) == [9001, 9002, 9003])
        #expect(ports(silent: silent, isConfigured: false, samples: cluster.samples).contains(9100))

        var withMissingMember = cluster
        withMissingMember[9003].answers = false
        #expect(ports(silent: silent, isConfigured: true, samples: withMissingMember.samples).contains(9100))
        cluster[9003].slots = ""
        #expect(ports(silent: silent, isConfigured: true, samples: cluster.samples).contains(9100))
    }

    @Test("a node that is not at its announced port is tried at the port that matches its bus port")
    func announcedElsewhere() throws {
        let samples = try SampleCluster().samples
        var advertised = samples[0]
        let place = try #require(advertised.nodes?.nodes.firstIndex { $0.endpoint?.port == 9002 })
        advertised.nodes?.nodes[place].port = 9500
        var discovery = Discovery(seeds: [seed])
        #expect(queries(discovery.handle(.queried(advertised))) == [9003, 9004, 9005, 9006, 9500])
        for sample in samples.dropFirst() where sample.endpoint.port != 9002 {
            var sample = sample
            sample.nodes = advertised.nodes
            sample.nodes?.nodes.removeAll(where: \.isMyself)
            _ = discovery.handle(.queried(sample))
        }
        let nobody = Endpoint(host: seed.host, port: 9500)
        let steps = discovery.handle(.queried(NodeSample(endpoint: nobody, seed: false, state: .refused)))
        #expect(queries(steps) == [9002])
        _ = discovery.handle(.queried(samples[1]))
        #expect(discovery.samples().first.nodes.allSatisfy { $0.endpoint != nobody })
    }

    @Test("responsive nodes are sampled again only while another node is pending")
    func secondScan() throws {
        var samples = try SampleCluster(replicas: false).samples
        samples[0].connectMilliseconds = 1
        var discovery = Discovery(seeds: [seed])
        _ = discovery.handle(.queried(samples[0]))
        let steps = discovery.handle(.timeForSecondScan)
        let names = steps.compactMap { if case .rescan(let sample) = $0 { sample.name } else { nil } }
        #expect(steps.count == 1 && names == ["127.0.0.1:9001"])
        var again = samples[0]
        again.detail = "second"
        #expect(discovery.handle(.rescanned(again)).isEmpty)
        var late = discovery
        for sample in samples.dropFirst() { _ = late.handle(.queried(sample)) }
        #expect(late.samples().second == nil, "one answer can't confirm itself")

        for sample in samples.dropFirst() {
            _ = discovery.handle(.queried(NodeSample(endpoint: sample.endpoint, seed: false, state: .unresponsive)))
        }
        #expect(!discovery.handle(.timeForSecondScan).contains { if case .rescan = $0 { true } else { false } })
        let (first, second) = (discovery.samples().first, discovery.samples().second)
        #expect(first.nodes.map(\.detail) == [nil, nil, nil] && second?.nodes.map(\.detail) == ["second", nil, nil])
    }

    @Test("when queries are queued, delays are ignored and no node is sampled twice")
    func queue() throws {
        var samples = try SampleCluster().samples
        samples[0].connectMilliseconds = 1
        var discovery = Discovery(seeds: [seed], parallel: 5)
        _ = discovery.handle(.queried(samples[0]))
        #expect(discovery.handle(.timeForSecondScan).isEmpty)
    }
}
