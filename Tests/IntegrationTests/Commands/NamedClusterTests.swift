import Foundation
import TestSupport
import Testing

extension RealClusters {
    @Suite struct NamedClusterTests {
        @Test("a name selects nodes and credentials, and is kept in printed commands")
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
                    "clusters: [{ name: shop, nodes: \(group.names), user: ops, password-file: secret }, "
                        + "{ name: blog, nodes: [':1'] }]",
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
                let query = try await run(["query", "shop", "SELECT node FROM node"])
                #expect(query.output.contains(group.names[1]))
                #expect(query.errors.contains(" UTC"), "\(query.text)")
                #expect(plan.output.hasSuffix("    rcdoctor fix shop --apply\n"), "\(plan.text)")
                let repair = try await run(["fix", "shop", "--apply", "--yes"])
                #expect(try group[1].info("master_link_status") == "up", "\(repair.text)")

                let change = try await run(["set", "shop", "maxmemory", "1gb", "--apply", "--yes"])
                let journal = try #require(change.output.firstMatch(of: /rcdoctor fix shop --undo (\S+)\n/)).1
                let other = try await run(["fix", "blog", "--undo", String(journal), "--yes"])
                #expect(other.errors.contains("does not belong to the cluster blog"), "\(other.text)")
                let undo = try await run(["fix", "shop", "--undo", String(journal), "--yes"])
                #expect(try group[0].info("maxmemory") == "0", "\(undo.text)")

                _ = try await group.doctor("scan", group[0].name)
                group[0].kill()
                let status = try await group.doctor("status", group[0].name)
                #expect(status.exit == 0 && status.output.contains("!down"), "\(status.text)")
            }
        }

        @Test("--gone takes a host or a port as drain does, and the printed command is a dry run without --apply")
        func lostHost() async throws {
            try await TestCluster.withDaemons(nodes: 2, settings: { _ in ["bind 127.0.0.1 127.0.0.2"] }) { group in
                let master = "127.0.0.2:\(group.ports[0])"
                try group[1].execute("REPLICAOF", "127.0.0.2", "\(group.ports[0])")
                try await wait(for: "the link") { try group[1].info("master_link_status") == "up" }
                group[0].kill()
                try await wait(for: "the link to break") { try group[1].info("master_link_status") == "down" }

                let running = try await group.doctor("fix", group.names[1], "--gone", ":\(group.ports[1])", "--no-host")
                #expect(running.errors.contains("\(group.names[1]) can't be declared lost"), "\(running.text)")
                // The replica runs on the same host, at another address.
                let plan = try await group.doctor("fix", group.names[1], "--gone", "127.0.0.2")
                let command = String(try #require(plan.output.split(separator: "\n").last))
                #expect(command.contains("--gone \(master) --apply"), "\(plan.text)")

                let dryRun = try await group.shell(command.replacing("--apply", with: "--yes --allow destructive"))
                #expect(dryRun.output.contains("Dry run"), "\(dryRun.text)")
                #expect(try group[1].info("role") == "slave")
                let repair = try await group.shell(command + " --yes")
                #expect(try group[1].info("role") == "master", "\(repair.text)")
            }
        }
    }
}
