import ClusterModel
import RESP
import TestSupport
import Testing

extension RealClusters {
    @Suite struct LostNodeTests {
        @Test("a lost replica orphans its master, and losing that master takes the shard down; one problem each")
        func shard() async throws {
            try await TestCluster.with(nodeTimeout: 2_000, settings: ["save 3600 1"]) { cluster in
                let shard = try cluster.shards()[1]
                let witness = [try cluster.masters()[0].name]
                shard.replicas[0].kill()
                let first = try await cluster.scan(from: witness)
                #expect(first.run.exit == 1)
                #expect(first.report.problems.map(\.rule) == ["topology/replica-node-down"])
                #expect(first.report.subjects(of: "topology/replica-node-down") == [shard.replicas[0].name])
                let orphan = try #require(first.report.finding("topology/orphaned-master", on: shard.master.name))
                #expect(orphan.causedBy == first.report.findings(of: "topology/replica-node-down")[0].id)
                #expect(first.report.cluster.state == "ok")

                shard.master.kill()
                try await wait(for: "cluster_state:fail") {
                    try cluster.masters()[0].ask("CLUSTER", "INFO").string?.contains("cluster_state:fail") == true
                }
                let second = try await cluster.scan(from: witness)
                #expect(second.run.exit == 1)
                #expect(second.report.problems.map(\.rule) == ["topology/shard-down"])
                #expect(second.report.subjects(of: "topology/shard-down") == [shard.master.name])
                #expect(second.report.cluster.state == "fail")
                #expect(second.report.cluster.reachable == 4)
                let others = second.report.findings.filter { $0.rule != "topology/shard-down" }
                #expect(others.allSatisfy { $0.causedBy != nil })

                let fix = try await cluster.doctor(["fix", witness[0], "--apply", "--yes"])
                #expect(fix.exit == 1, "advice only")
                #expect(fix.output.contains(/back\s+up\s+the\s+replicas'\s+data\s+files/))
            }
        }

        @Test("a failed master is replaced by its replica, and the rest of the shard is reported separately")
        func failover() async throws {
            try await TestCluster.with(nodeTimeout: 2_000) { cluster in
                let shard = try cluster.shards()[2]
                let witness = [try cluster.masters()[0].name]
                shard.master.kill()
                let first = try await cluster.scan(from: witness)
                #expect(first.run.exit == 1)
                #expect(first.report.subjects(of: "topology/node-down") == [shard.master.name])
                #expect(first.report.findings(of: "topology/shard-down").isEmpty)
                try await wait(for: "the failover") {
                    try cluster.view(of: shard.replicas[0]).myself?.slots.isEmpty == false
                }
                try await wait(for: "cluster_state:ok") {
                    try cluster.members[0].ask("CLUSTER", "INFO").string?.contains("cluster_state:ok") == true
                }
                let second = try await cluster.scan(from: witness)
                #expect(second.run.exit == 1)
                #expect(second.report.subjects(of: "topology/node-down") == [shard.master.name])
                #expect(second.report.subjects(of: "topology/orphaned-master") == [shard.replicas[0].name])
                #expect(second.report.cluster.slots_served == 16384)
            }
        }
    }
}
