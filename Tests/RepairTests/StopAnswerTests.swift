import ClusterModel
import SampleCluster
import TestSupport
import Testing

@testable import RepairPlanning

@Suite struct StopAnswerTests {
    /// The notes on stopping the replica 9006, while the replicas 9004 and 9005 are down on this host.
    private func notes(hostOfStoppedNodes host: String) throws -> [String] {
        var cluster = try SampleCluster()
        for port in [9004, 9005] {
            cluster[port].endpoint = Endpoint(host: host, port: port)
            cluster[port].answers = false
            cluster[port].failure = "fail"
        }
        let examination = try Examining(cluster).examination
        return StopAnswer(NodeSelection(nodes: ["127.0.0.1:9006"]), willRestart: false, in: examination).notes
    }

    @Test("another host that is down is mentioned")
    func hostDown() throws {
        let note = "All nodes on the host 10.0.0.2 are already down: 10.0.0.2:9004, 10.0.0.2:9005."
        #expect(try notes(hostOfStoppedNodes: "10.0.0.2").contains(note))
    }

    @Test("a host on which other nodes respond is not called down")
    func nodesDown() throws {
        let note = "2 other nodes are already down: 127.0.0.1:9004, 127.0.0.1:9005."
        #expect(try notes(hostOfStoppedNodes: "127.0.0.1").contains(note))
    }
}
