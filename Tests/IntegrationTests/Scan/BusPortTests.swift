import ClusterModel
import RESP
import TestSupport
import Testing

extension RealClusters {
    @Suite struct BusPortTests {
        @Test("an unresponsive bus port is found while every node still reports cluster_state:ok")
        func announced() async throws {
            try await TestCluster.with(nodeTimeout: 2_000) { cluster in
                let deaf = try cluster.masters()[1]
                // The other nodes connect to a port that never responds, as if a firewall dropped the packets.
                let queue = try FullAcceptQueue(port: Ports.claim())
                defer { queue.close() }
                try deaf.execute("CONFIG", "SET", "cluster-announce-bus-port", "\(queue.port)")
                try await wait(for: "the others to learn of the port") {
                    try cluster.members.allSatisfy { member in
                        try cluster.view(of: member).nodes.contains { $0.busPort == queue.port }
                    }
                }
                try await cluster.waitUntilUnheard(deaf)
                let scan = try await cluster.scan()
                #expect(scan.run.exit == 1)
                #expect(scan.report.problems.first?.rule == "network/bus-port-blocked")
                // The port was set in memory only, which is true, and a notice.
                #expect(scan.report.problems.dropFirst().allSatisfy { $0.rule == "config/running-differs-from-file" })
                #expect(scan.report.subjects(of: "network/bus-port-blocked") == [deaf.name])
                let advice = scan.report.findings(of: "network/bus-port-blocked")[0].fix?.advice
                #expect(advice?.contains("\(queue.port)") == true)
            }
        }
    }
}
