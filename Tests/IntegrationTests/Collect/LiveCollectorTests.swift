import ClusterModel
import Facts
import TestSupport
import Testing

@testable import Nodes
@testable import Samples

@Suite(.scheduled) struct LiveCollectorTests {
    @Test("a node that is found after the timeout is still given time to respond")
    func foundLate() {
        let now = ContinuousClock.now
        #expect(LiveCollector(access: ClusterAccess()).deadline(from: now - .seconds(60)) > now + .seconds(1))
    }

    @Test("a node whose own old address is silent still gets all queries")
    func oldAddress() async throws {
        try await ScriptedNode.with(.neverAnswer) { old in
            try await ScriptedNode.with(ServerScript(port: old.endpoint.port).behaviour) { node in
                let nodes = await LiveCollector(access: ClusterAccess(timeout: BusyHost.currentTimeout)).collect(from: [
                    node.endpoint
                ]).first.nodes
                let details = try #require(nodes.first { $0.endpoint == node.endpoint }?.details)
                #expect(!old.commands.isEmpty)
                #expect(details.sentQueries.contains(.commandStats))
                #expect(details.unansweredQueries.isEmpty)
            }
        }
    }

    @Test("a query without a reply is recorded as timed out", arguments: [CollectorName.config, .slowlog])
    func unanswered(_ collector: CollectorName) async throws {
        let port = try Ports.claim()
        let script = ServerScript(port: port)
        let node = try await ScriptedNode.start(
            port: port,
            behaviour: .answer { $0.joined(separator: " ").hasPrefix(collector.rawValue) ? .close : script.answer($0) }
        )
        let nodes = await LiveCollector(access: ClusterAccess(timeout: BusyHost.currentTimeout)).collect(from: [
            node.endpoint
        ]).first.nodes
        await node.stop()
        let facts = nodes.flatMap { $0.collectionFacts + $0.detailCollectionFacts }
        #expect(facts.first { $0.collector == collector }?.status == .timedOut)
    }

    @Test("a Sentinel that stops replying has an incomplete view", arguments: ["MASTERS", "SENTINELS"])
    func unansweredSentinel(_ subcommand: String) async throws {
        let script = ServerScript(
            port: 0,
            [
                "CLUSTER NODES": "-ERR unknown command 'CLUSTER'\r\n",
                "INFO": ServerScript.bulk("# Server\r\nredis_version:7.0.15\r\nredis_mode:sentinel\r\n"),
                "SENTINEL MASTERS": ServerScript.array([ServerScript.array(["name", "app"].map(ServerScript.bulk))]),
            ]
        )
        try await ScriptedNode.with(.answer { $0.contains(subcommand) ? .close : script.answer($0) }) { node in
            let sample = try await #require(Self.survey(node.endpoint))
            #expect(sample.sentinel?.isComplete == false)
            #expect(sample.collectionFacts.first { $0.collector == .sentinel }?.status == .timedOut)
        }
    }

    @Test(
        "a tunnel is recognized if the scan's connection is listed as idle, and by its port without CLIENT LIST",
        arguments: [
            [
                "CLIENT LIST": ServerScript.bulk(
                    "id=7 addr=10.0.0.9:4000 laddr=10.0.0.1:6379 idle=1 flags=N cmd=client|list\n"
                )
            ],
            [
                "CLIENT LIST": "-NOPERM no permissions\r\n",
                "CONFIG GET *": ServerScript.array(["port", "6379"].map(ServerScript.bulk)),
            ],
        ]
    )
    func tunnel(_ replies: [String: String]) async throws {
        try await ScriptedNode.with(ServerScript(port: Ports.claim(), replies).behaviour) { node in
            let sample = try await #require(Self.survey(node.endpoint))
            #expect(sample.fact.forwarded == true)
        }
    }

    private static func survey(_ seed: Endpoint) async -> NodeSample? {
        var access = ClusterAccess()
        access.timeout = .seconds(30)
        return await LiveCollector(access: access).survey([seed], withDetails: true).nodes.first(where: \.isSeed)
    }

    @Test("a second scan does not wait the whole timeout again for a frozen node")
    func frozenNode() async throws {
        try await ScriptedNode.with(.neverAnswer) { node in
            var access = ClusterAccess()
            access.timeout = .seconds(3600)
            var collector = LiveCollector(access: access)
            collector.timedOutNodes = [
                NodeSample(endpoint: node.endpoint, seed: true, state: .unresponsive, detail: "first")
            ]
            let nodes = await collector.collect(from: [node.endpoint]).first.nodes
            #expect(nodes.map(\.state) == [.unresponsive] && nodes.map(\.detail) == ["first"])
        }
    }
}
