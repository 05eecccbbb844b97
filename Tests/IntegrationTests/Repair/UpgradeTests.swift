import Foundation
import TestSupport
import Testing

extension RealClusters {
    @Suite struct UpgradeTests {
        @Test(
            "replicas first, then a failover and the former master of each shard; the logs of all nodes in one timeline"
        )
        func order() async throws {
            try await TestCluster.with(settings: ["logfile node.log", "loglevel notice"], examinesHost: true) {
                cluster in
                let target = try cluster[0].futureRelease()
                let run = try await cluster.doctor(
                    ["upgrade", cluster.names[0], "--to", target, "--program", "/new/server", "--format", "json"]
                )
                #expect(run.exit == 0, "\(run.text)")
                let upgrade = try PrintedUpgrade(run)
                #expect(upgrade.possible)
                #expect(upgrade.to.lowercased() == target.replacing("-", with: " "))
                let actions = upgrade.steps.map(\.action)
                #expect(actions.prefix(3).allSatisfy { $0 == "restart" })
                #expect(
                    Array(actions.dropFirst(3)) == [
                        "failover", "restart", "failover", "restart", "failover", "restart",
                    ]
                )
                #expect(Set(upgrade.steps.filter { $0.action == "restart" }.map(\.node)) == Set(cluster.names))
                for step in upgrade.steps {
                    let command = try #require(step.instructions.first?.commands.first)
                    #expect(command.hasPrefix(step.action == "restart" ? "rcdoctor ok-to-stop " : "rcdoctor drain "))
                }

                let scan = try await cluster.doctor(["scan", cluster.names[0], "-v"])
                #expect(scan.text.contains("log events"), "\(scan.text)")
            }
        }
    }
}
