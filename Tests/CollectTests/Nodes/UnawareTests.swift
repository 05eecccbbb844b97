import ClusterModel
import Facts
import SampleCluster
import Testing

@testable import Nodes
@testable import Samples

@Suite struct UnawareTests {
    /// The members that are missing from each node's view, by port.
    private func unaware(_ samples: [NodeSample]) -> [String] {
        NodeViewTable(LiveSample(nodes: samples)).unaware.map { "\($0.observer) \($0.subjectID.suffix(4))" }
    }

    @Test("nodes that know each other have no missing members")
    func complete() throws {
        #expect(unaware(try SampleCluster().samples).isEmpty)
    }

    @Test("only the node that has removed another node is reported")
    func forgotten() throws {
        var samples = try SampleCluster().samples
        let id = try SampleCluster.id(9004)
        samples[1].nodes?.nodes.removeAll { $0.id == id }
        #expect(unaware(samples) == ["127.0.0.1:9002 9004"])
    }

    @Test("a node that knows only itself is shown by its node count, and is not listed as missing")
    func orphaned() throws {
        var samples = try SampleCluster().samples
        let id = try SampleCluster.id(9004)
        samples[3].nodes?.nodes.removeAll { $0.id != id }
        #expect(unaware(samples).isEmpty)
        for place in samples.indices where place != 3 { samples[place].nodes?.nodes.removeAll { $0.id == id } }
        #expect(unaware(samples).isEmpty)
    }

    @Test("a node ID that appears only in a handshake is temporary")
    func handshake() throws {
        var samples = try SampleCluster().samples
        var foreignNode = ClusterNode(id: try SampleCluster.id(9999))
        foreignNode.flags = [.handshake]
        samples[0].nodes?.nodes.append(foreignNode)
        #expect(unaware(samples).isEmpty)
    }
}
