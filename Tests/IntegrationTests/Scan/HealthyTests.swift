import ClusterModel
import RESP
import TestSupport
import Testing

extension RealClusters {
    /// Healthy clusters produce no findings.
    @Suite struct HealthyTests {
        @Test("right after creation and first sync, and during a failover of every shard, nothing is called broken")
        func creationAndFailover() async throws {
            // The servers' own delay before a first sync, so that the scans fall into it.
            let settings = ["repl-diskless-sync-delay 5"]
            try await TestCluster.with(settings: settings, formed: false) { cluster in
                // redis-cli is back as soon as the commands are out, long before every node knows every role.
                let created = try await ProcessRun.start(
                    "redis-cli",
                    arguments: ["--cluster", "create"] + cluster.names + ["--cluster-replicas", "1", "--cluster-yes"]
                ).end()
                #expect(created.exit == 0, "\(created.text)")
                let end = ContinuousClock.now + .seconds(10)
                repeat { try await expectSilence(cluster, phase: "after creation") } while ContinuousClock.now < end
                try await cluster.waitUntilSettled()

                for shard in try cluster.shards() {
                    try shard.replicas[0].execute("CLUSTER", "FAILOVER")
                    var scans = 0
                    repeat {
                        try await expectSilence(cluster, phase: "during failover")
                        scans += 1
                    } while try scans < 2 || !(cluster.masters().contains(shard.replicas[0]))
                }
                let after = try await cluster.scan()
                #expect(after.run.exit == 0)
                #expect(after.report.verdict == "healthy", "\(after.report.findings)")
            }
        }

        private func expectSilence(_ cluster: TestCluster, phase: Comment) async throws {
            let scan = try await cluster.scan()
            #expect(scan.report.serious.isEmpty, phase)
            #expect(scan.run.exit == 0, phase)
        }
    }
}
