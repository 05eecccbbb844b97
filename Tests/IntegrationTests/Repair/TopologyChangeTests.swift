import ClusterModel
import RESP
import TestSupport
import Testing

extension RealClusters {
    /// What the commands say after a master was added or replaced, and about the placement of masters.
    @Suite struct TopologyChangeTests {
        @Test("both rules plan a rebalance for a master that was just added, and a plain fix names them")
        func newMaster() async throws {
            try await TestCluster.with(nodes: 3) { cluster in
                try await TestServer.with(settings: ["cluster-enabled yes"]) { added in
                    try added.execute("CLUSTER", "MEET", "127.0.0.1", "\(cluster[0].port)")
                    try await wait(for: "all nodes to know each other") {
                        try (cluster.members + [added]).allSatisfy { member in
                            try cluster.view(of: member).nodes.count { !$0.flags.contains(.handshake) } == 4
                        }
                    }
                    for rule in ["topology/empty-master", "slots/slots-unbalanced"] {
                        let plan = try await cluster.doctor("fix", cluster.names[0], "--only", rule)
                        #expect(plan.output.contains("to \(added.name)"), "\(plan.text)")
                        #expect(plan.output.contains("--only \(rule) --apply"), "\(plan.text)")
                    }
                    let plain = try await cluster.doctor("fix", cluster.names[0], "--ignore", "no-config-file")
                    #expect(plain.output.contains("topology/empty-master"), "\(plain.text)")
                }
            }
        }

        @Test("the verdict names the promoted replica, and ok-to-stop the node that is down", arguments: [false, true])
        func replacedMaster(hasSentinels: Bool) async throws {
            try await TestCluster.withDaemons(
                nodes: hasSentinels ? 3 : 6,
                topology: hasSentinels ? .replication(sentinels: 3) : .cluster,
                settings: { _ in ["cluster-node-timeout 5000"] }
            ) { group in
                let replicas = hasSentinels ? Array(group.members[1...]) : try group.shards()[0].replicas
                let target = hasSentinels ? group.sentinels[0] : group[1]
                group[0].kill()
                try await wait(for: "the failover") { try replicas.contains { try $0.info("role") == "master" } }
                let successor = try #require(try replicas.first { try $0.info("role") == "master" })
                let bystander = try #require(group.members.last { $0 != successor })
                try await wait(for: "the verdict", every: .milliseconds(500)) {
                    let scan = try await group.doctor("scan", target.name, "--no-host")
                    guard scan.output.contains("A failover has probably promoted \(successor.name).") else {
                        throw NotYetError(scan.text)
                    }
                    return true
                }
                if !hasSentinels {
                    let fix = try await group.doctor(
                        "fix",
                        target.name,
                        "--no-host",
                        "--only",
                        "topology/orphaned-master"
                    )
                    #expect(fix.output.contains("is a consequence of topology/node-down"), "\(fix.text)")
                }
                let check = try await group.doctor("ok-to-stop", target.name, bystander.name, "--wait", "1m")
                #expect(check.output.contains("already down: \(group[0].name)"), "\(check.text)")
            }
        }

        @Test(
            "spread resolves a crowded zone, or says why it can't",
            .requires(.server(.valkey91)),
            arguments: ["aabbca", "aabbba"]
        )
        func zones(zones: String) async throws {
            try await TestCluster.withDaemons(
                nodes: 6,
                topology: .cluster,
                executables: [ServerExecutable.valkey91.path],
                settings: { ["availability-zone \(Array(zones)[$0])"] }
            ) { group in
                let rule = "topology/one-zone-decides"
                try #require(try await group.doctor("scan", group[0].name).output.contains(rule))
                let spread = try await group.applyMaintenance("spread", "--wait", "1m")
                #expect(spread.exit == 0, "\(spread.text)")
                let remains = !zones.contains("c")
                #expect(try await group.doctor("scan", group[0].name).output.contains(rule) == remains)
                #expect(spread.output.contains("WARNING \(rule)") == remains, "\(spread.text)")
                #expect(spread.output.contains("as evenly as possible") == !remains, "\(spread.text)")
            }
        }
    }
}
