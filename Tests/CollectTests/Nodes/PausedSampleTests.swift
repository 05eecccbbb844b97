import ClusterModel
import Facts
import TestSupport
import Testing

@testable import Nodes
@testable import Samples

@Suite struct PausedSampleTests {
    @Test("a silent node is blamed only if rcdoctor ran while it waited", arguments: [(500, true), (3500, false)])
    func silent(pause: Int, isBlamed: Bool) {
        var slow = NodeSample(endpoint: Endpoint(host: "h", port: 1), seed: true, state: .answered)
        slow.replyMilliseconds = Double(pause + 2)
        let silent = NodeSample(endpoint: Endpoint(host: "h", port: 2), seed: false, state: .unresponsive)
        var sample = LiveSample(nodes: [slow, silent], probes: [])
        sample.discount(pause: .milliseconds(pause), timeout: .seconds(3))
        #expect(sample.nodes.first?.replyMilliseconds == 2)
        #expect(sample.nodes.map(\.name) == (isBlamed ? ["h:1", "h:2"] : ["h:1"]))
        #expect(sample.followUpCollections.map(\.node) == (isBlamed ? [] : ["h:2"]))
    }
}
