import ClusterModel
import Facts
import SampleCluster
import TestSupport
import Testing

@testable import Nodes
@testable import Samples

@Suite struct SavedSampleTests {
    @Test("replies can be restored from facts, except for passwords")
    func roundTrip() throws {
        var cluster = try SampleCluster()
        cluster[9002].answers = false
        cluster[9001].requirepass = "secret"
        cluster[9003].requirepass = "secret"
        let sample = LiveSample(
            nodes: cluster.samples,
            slotKeys: [SlotKeysFact(node: "127.0.0.1:9001", slot: 7, keys: 3)]
        )
        let store = try FactStore()
        try sample.write(to: store)

        let saved = try SavedSample.read(store)
        #expect(saved.slotKeys.map(\.keys) == [3])
        for node in sample.nodes {
            let copy = try #require(saved.nodes.first { $0.endpoint == node.endpoint })
            #expect(copy.state == node.state && copy.id == node.id && copy.authRequired == node.authRequired)
            #expect(copy.info?["config_file"] == node.info?["config_file"])
            #expect(copy.config?["cluster-node-timeout"] == node.config?["cluster-node-timeout"])
            for line in node.nodes?.nodes ?? [] {
                let advertised = try #require(copy.nodes?[line.id])
                #expect(
                    advertised.flags == line.flags && advertised.slots == line.slots
                        && advertised.masterID == line.masterID
                )
                #expect(advertised.endpoint == line.endpoint && advertised.configEpoch == line.configEpoch)
            }
        }
        let passwords = [9001, 9003, 9004].map { saved.vault["127.0.0.1:\($0)", "requirepass"]?.reveal() }
        #expect(passwords == ["password 1", "password 1", ""])
    }
}
