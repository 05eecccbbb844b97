import ClusterModel
import Facts
import TestSupport
import Testing

@testable import Nodes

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
                let nodes = await LiveCollector(access: ClusterAccess()).collect(from: [node.endpoint]).first.nodes
                let details = try #require(nodes.first { $0.endpoint == node.endpoint }?.details)
                #expect(!old.commands.isEmpty)
                #expect(details.sentQueries.contains(.commandStats) && details.unansweredQueries.isEmpty)
            }
        }
    }

    @Test("a query without a reply is not blamed on the version of the server")
    func unanswered() async throws {
        let port = try Ports.claim()
        let script = ServerScript(port: port)
        let node = try await ScriptedNode.start(
            port: port,
            behaviour: .answer { $0.first == "SLOWLOG" ? .close : script.answer($0) }
        )
        let nodes = await LiveCollector(access: ClusterAccess()).collect(from: [node.endpoint]).first.nodes
        await node.stop()
        let slowLog = nodes.flatMap(\.detailCollectionFacts).first { $0.collector == DetailQuery.slowlog.collector }
        #expect(slowLog?.detail == "the node stopped responding")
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
