import ClusterModel
import TestSupport
import Testing

@testable import Nodes

@Suite(.scheduled) struct LiveCollectorTests {
    @Test("a node that is found after the timeout is still given time to answer")
    func foundLate() {
        let now = ContinuousClock.now
        #expect(LiveCollector(access: ClusterAccess()).deadline(from: now - .seconds(60)) > now + .seconds(1))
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
