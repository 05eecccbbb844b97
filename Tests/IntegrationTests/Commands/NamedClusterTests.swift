import Foundation
import TestSupport
import Testing

extension RealClusters {
    @Suite struct NamedClusterTests {
        @Test("a name selects nodes and credentials, and the printed repair works without the list")
        func name() async throws {
            try await TestCluster.withDaemons(nodes: 2, settings: { _ in ["user ops on >ops-word ~* &* +@all"] }) {
                group in
                let home = group.directory
                try FileManager.default.createDirectory(
                    atPath: home.file("rcdoctor"),
                    withIntermediateDirectories: true
                )
                try home.write("ops-word\n", to: "rcdoctor/secret")
                try home.write(
                    "clusters: [{ name: shop, nodes: \(group.names), user: ops, password-file: secret }]",
                    to: "rcdoctor/clusters.yaml"
                )
                func run(_ arguments: [String]) async throws -> ProcessRun {
                    let environment = ["XDG_CONFIG_HOME": home.path, "REDISCLI_AUTH": "another"]
                    return try await home.doctor(arguments, environment: environment)
                }
                for command in [
                    ["status"], ["scan"], ["keys"], ["why", "READONLY"], ["upgrade", "--to", "valkey-9.1"],
                ] {
                    let result = try await run(command + ["shop", "--json", "-o", home.file(command[0])])
                    #expect(result.exit <= 2 && result.output.isEmpty, "\(command): \(result.text)")
                    let file = try #require(home.read(command[0]))
                    #expect(file.hasPrefix("{") && file.contains("127.0.0.1:") && !file.contains("ops-word"))
                }
                #expect(try await run(["history", "shop"]).errors.contains(group.names[0]))
                #expect(try await run(["scan", "shop", "--user", "default"]).exit == 77)

                try await group[1].lockOut()
                let plan = try await run(["fix", "shop", "--dry-run"])
                #expect(try await run(["diff", "shop"]).exit == 1)
                #expect(try await run(["query", "shop", "SELECT node FROM node"]).output.contains(group.names[1]))
                let command = try #require(plan.output.firstMatch(of: /rcdoctor fix .*--apply.*/), "\(plan.text)")
                let repair = try await group.shell("unset REDISCLI_AUTH; \(command.output) --yes")
                #expect(try group[1].info("master_link_status") == "up", "\(repair.text)")

                group[0].kill()
                let status = try await group.doctor("status", group[0].name)
                #expect(status.exit == 0 && status.output.contains("!down"), "\(status.text)")
            }
        }
    }
}
