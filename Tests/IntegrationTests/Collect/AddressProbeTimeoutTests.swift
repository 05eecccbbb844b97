import ClusterModel
import Facts
import Platform
import TestSupport
import Testing

@testable import Nodes

@Suite(.scheduled) struct AddressProbeTimeoutTests {
    @Test("an announced address times out only after TCP has had the time to retransmit its SYN")
    func retransmission() async throws {
        let queue = try FullAcceptQueue(port: Ports.claim())
        defer { queue.close() }
        let probe = AddressProbe(
            id: try #require(NodeID(String(repeating: "a", count: 40))),
            node: "127.0.0.1:9001",
            target: Endpoint(host: "127.0.0.1", port: queue.port),
            run: nil
        )
        let fact = await probe.run(ClusterAccess(), until: .now + BusyHost.timeout)
        let milliseconds = try #require(fact.milliseconds)
        #expect(fact.result == .timedOut)
        #expect(milliseconds > 1_200)
    }
}
