import TestSupport
import Testing

extension RealClusters {
    /// The background processes of faults, and what heal undoes.
    @Suite struct LabHealTests {
        @Test("a setting, a persistent client and an extra server are each found, and heal removes them")
        func healing() async throws {
            try await TestCluster.withLab { lab in
                let faults = [
                    ("node-timeout-drift", "config/critical-config-drift"),
                    ("monitor-attached", "clients/monitor-attached"),
                    ("coverage-drift", "config/critical-config-drift"),
                ]
                for (fault, rule) in faults {
                    let node = try await lab.inject(fault).first
                    try await lab.scan(until: { $0.hasFinding(rule, on: node) })
                }
                let spare = try await lab.inject("isolated-node")
                #expect(spare.isEmpty, "it does not belong to the six")
                let heal = try await lab.runDevelopmentLab("heal")
                #expect(heal.output.contains("background processes to stop: 1"), "\(heal.text)")
                #expect(heal.output.contains("removed"), "\(heal.text)")
                try await lab.scan(until: \.findings.isEmpty)
                #expect(try await lab.runLab("heal").output.contains("all six servers are running"))
            }
        }

        @Test(
            "a proxy before a bus port: the node is cut off in one direction, and heal opens it again",
            .variant(of: "BusPortTests")
        )
        func proxies() async throws {
            try await TestCluster.withLab { lab in
                let node = try await lab.inject("bus-port-refused").first
                let rule = "network/announce-bus-port-wrong"
                try await lab.scan(until: { $0.hasFinding(rule, on: node) })
                try await lab.runDevelopmentLab("heal")
                try await lab.scan(until: \.findings.isEmpty)
            }
        }
    }
}
