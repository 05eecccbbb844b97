import Foundation
import TestSupport
import Testing

extension RealClusters {
    @Suite struct UpgradeTests {
        private struct Answer: Decodable {
            struct Upgrade: Decodable {
                struct Step: Decodable {
                    let node: String
                    let action: String
                    let run: [String]
                    let wait: String
                }
                let to: String
                let possible: Bool
                let steps: [Step]
            }
            let upgrade: Upgrade
        }

        @Test(
            "replicas first, then a failover and the former master of each shard; the logs of all nodes in one timeline"
        )
        func order() async throws {
            try await TestCluster.with(settings: ["logfile node.log", "loglevel notice"], examinesHost: true) {
                cluster in
                let run = try await cluster.doctor(
                    ["upgrade", cluster.names[0], "--to", "redis-99.0", "--program", "/new/server", "--format", "json"]
                )
                #expect(run.exit == 0, "\(run.text)")
                let upgrade = try JSONDecoder().decode(Answer.self, from: Data(run.output.utf8)).upgrade
                #expect(upgrade.possible && upgrade.to == "Redis 99.0")
                let actions = upgrade.steps.map(\.action)
                #expect(actions.prefix(3).allSatisfy { $0 == "restart" })
                #expect(
                    Array(actions.dropFirst(3)) == [
                        "failover", "restart", "failover", "restart", "failover", "restart",
                    ]
                )
                #expect(Set(upgrade.steps.filter { $0.action == "restart" }.map(\.node)) == Set(cluster.names))
                for step in upgrade.steps {
                    #expect(step.wait.hasPrefix(step.action == "restart" ? "timeout " : "rcdoctor ok-to-stop "))
                }

                let scan = try await cluster.doctor(["scan", cluster.names[0], "-v"])
                #expect(scan.text.contains("log events"), "\(scan.text)")
            }
        }
    }
}
