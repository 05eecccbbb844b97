import ClusterModel
import Foundation
import RESP
import TestSupport
import Testing

extension RealClusters {
    @Suite struct ContractTests {
        @Test("a node that crashes while it is queried is down, not unknown")
        func diesMeanwhile() async throws {
            try await TestCluster.with(nodes: 3) { cluster in
                let victim = cluster.members[2]
                victim.freeze()
                let scan = try cluster.startDoctor(["scan", cluster.names[0], "--format", "json", "--timeout", "20"])
                try await wait(for: "the scan to connect") { try Ports.connectionCount(to: victim.port) > 0 }
                victim.kill()
                let run = try await scan.end()
                let report = try ScanReport(run)
                #expect(run.exit == 1, "\(run.text)")
                #expect(report.findings.contains { $0.nodes.first == victim.name }, "\(run.text)")
            }
        }

        @Test("fix without a target rescans what was scanned last, and its plan changes nothing")
        func lastScan() async throws {
            try await TestCluster.with(nodes: 3) { cluster in
                let slot = "77"
                try cluster.members[0].execute(
                    "CLUSTER",
                    "SETSLOT",
                    slot,
                    "MIGRATING",
                    try cluster.id(of: cluster.members[1])
                )
                #expect(try await cluster.scan(from: [cluster.names[2]]).run.exit == 1)
                let plan = try await cluster.doctor("fix")
                #expect(plan.exit == 1)
                #expect(plan.output.hasPrefix("Plan for \(cluster.names[2])."))
                #expect(plan.output.contains("CLUSTER SETSLOT \(slot) STABLE"))
                #expect(try cluster.view(of: cluster.members[0]).myself?.openSlots.count == 1)
                #expect(try await cluster.doctor("fix", "--only", "auth/password-differs-between-nodes").exit == 0)
            }
        }

        @Test("an unwritable state directory is a warning and does not change the result")
        func state() async throws {
            try await TestCluster.withShared { cluster in
                let scan = try await cluster.doctor(
                    ["scan", cluster.names[0], "--format", "json"],
                    environment: ["XDG_STATE_HOME": cluster.members[0].configFile]
                )
                #expect(scan.exit == 0)
                #expect(scan.errors.contains("this scan was not saved"))
                #expect(try ScanReport(scan).verdict == "healthy")
            }
        }
    }
}
