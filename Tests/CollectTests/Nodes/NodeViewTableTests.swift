import ClusterModel
import Facts
import SampleCluster
import TestSupport
import Testing

@testable import Nodes
@testable import Samples

@Suite struct NodeViewTableTests {
    /// A sample of nodes with these views; the observer is the view's own node.
    private func ledger(_ views: [String]) -> (nodeViews: [NodeViewFact], disagreements: [DisagreementFact]) {
        let nodes = views.map { text in
            let view = ClusterNodes.parse(text)
            let endpoint = view.myself?.endpoint ?? Endpoint(host: "127.0.0.1", port: 1)
            var sample = NodeSample(endpoint: endpoint, seed: false, state: .answered)
            sample.nodes = view
            return sample
        }
        return NodeViewTable(LiveSample(nodes: nodes)).facts()
    }

    @Test("nodes that agree produce one shared view per node, plus the node's own view")
    func agreement() throws {
        let (nodeViews, disagreements) = NodeViewTable(LiveSample(nodes: try SampleCluster().samples)).facts()
        #expect(nodeViews.count == 12 && disagreements.isEmpty)
        #expect(nodeViews.filter(\.own).map(\.observers) == [1, 1, 1, 1, 1, 1])
        #expect(nodeViews.filter { !$0.own }.allSatisfy { $0.observers == 5 && $0.isConsensus && $0.health == "ok" })
        #expect(nodeViews.map(\.nodeView) == Array(1...12))
        #expect(nodeViews.first { $0.subject == "127.0.0.1:9004" }?.masterID == (try SampleCluster.id(9001).text))
    }

    private static let versions = [
        "redis-3.0.7", "redis-4.0.14", "redis-6.2.16", "redis-7.2.6", "redis-8.2.3", "valkey-9.1.2",
    ]

    @Test("a node that fails: the view of one observer", arguments: versions)
    func failing(version: String) throws {
        let view = try ProjectDirectory.text("fixtures/samples/\(version)/node-states/3-pfail.txt")
        let (nodeViews, disagreements) = ledger([view])
        #expect(nodeViews.filter { $0.health == "pfail" }.map(\.subject) == ["127.0.0.1:17202"])
        #expect(nodeViews.count == 4 && nodeViews.count(where: \.own) == 1 && disagreements.isEmpty)
        #expect(nodeViews.first(where: \.own)?.slots == "0-5460")
    }

    @Test("three observers in the middle of a reshard agree on all but a handshake", arguments: versions)
    func reshard(version: String) throws {
        let text = try ProjectDirectory.text(
            "fixtures/samples/\(version)/node-states/2-handshake-migrating-nofailover.txt"
        )
        let (nodeViews, disagreements) = ledger(text.split(separator: "-- seen").map(String.init))
        let handshake = nodeViews.filter { $0.health == "handshake" }
        #expect(handshake.map(\.subject) == ["127.0.0.1:17299"] && handshake.map(\.observers) == [1])
        let unasked = nodeViews.filter { $0.subject == "127.0.0.1:17203" }
        #expect(unasked.map(\.observers) == [3] && unasked.map(\.slots) == ["10923-16383"])
        #expect(disagreements.isEmpty)
    }

    @Test("a dissenting node is reported with its view, and a node's view of itself is not a disagreement")
    func disagreement() throws {
        var odd = try SampleCluster()
        odd[9002].failure = "fail"
        odd[9003].slots = "10923-16000"
        var nodes = try SampleCluster().samples
        nodes[0].nodes = odd.samples[0].nodes
        let (nodeViews, disagreements) = NodeViewTable(LiveSample(nodes: nodes)).facts()
        #expect(disagreements.map(\.observer) == ["127.0.0.1:9001", "127.0.0.1:9001"])
        let doubted = disagreements.compactMap { disagreement in
            nodeViews.first { $0.nodeView == disagreement.nodeView }
        }
        #expect(doubted.map(\.subject) == ["127.0.0.1:9002", "127.0.0.1:9003"])
        #expect(doubted.map(\.health) == ["fail", "ok"] && doubted[1].slots == "10923-16000")
        #expect(doubted.allSatisfy { !$0.isConsensus && $0.observers == 1 })
        #expect(zip(disagreements, doubted).allSatisfy { $0.subjectID == $1.subjectID })
    }

    @Test("a thousand views that agree cost a row for each node, not for each pair")
    func thousand() throws {
        let members = try (0..<60).map { try SampleCluster.member(9000 + $0, slots: "\($0)") }
        let (nodeViews, disagreements) = NodeViewTable(LiveSample(nodes: SampleCluster(members).samples)).facts()
        #expect(nodeViews.count == 120 && disagreements.isEmpty)
    }

    @Test("a node whose address nobody knows is called by its node ID")
    func noAddress() throws {
        let id = try SampleCluster.id(9009)
        let (nodeViews, _) = ledger(["\(id.text) :0@0 master,noaddr - 0 0 0 disconnected"])
        #expect(nodeViews.map(\.subject) == ["node aaaaaaaa"] && nodeViews.map(\.health) == ["noaddr"])
    }
}
