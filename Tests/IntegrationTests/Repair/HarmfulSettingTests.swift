import Foundation
import RESP
import TestSupport
import Testing

extension RealClusters {
    /// Changes of settings, users and files that look harmless to the rule or the command that proposes them.
    @Suite struct HarmfulSettingTests {
        private func repair(_ rule: String, in group: TestCluster) async throws -> ProcessRun {
            try await group.doctorOnAll("fix", "--only", rule, "--apply", "--yes")
        }

        @Test("the offset from before a restart does not inflate the backlog")
        func backlogAfterRestart() async throws {
            let settings = ["repl-backlog-size 16kb", "maxmemory 200mb"]
            try await TestCluster.withDaemons(nodes: 2, settings: { _ in settings }) { group in
                for _ in 1...20 { try group[0].writeKeys(count: 10, prefix: "key", size: 100_000, replicas: 1) }
                try group[0].save()
                group[0].kill()
                try await group[0].start()
                try await wait(for: "the replica") { try group[0].info("slave0")?.contains("online") == true }

                let fix = try await repair("repl-backlog-too-small", in: group)
                #expect(try group.settings("repl-backlog-size") == ["1048576", "1048576"], "\(fix.text)")
            }
        }

        @Test("the only server that persists keeps doing so, and the others can follow it")
        func persistenceDrift() async throws {
            let persistent = ["appendonly yes", "save 900 1"]
            try await TestCluster.withDaemons(nodes: 3, settings: { $0 == 2 ? persistent : [] }) { group in
                let fix = try await repair("critical-config-drift", in: group)
                #expect(try group.settings("appendonly") == ["no", "no", "yes"], "\(fix.text)")
                #expect(try group.settings("save") == ["", "", "900 1"])
                #expect(fix.text.contains("=appendonly:no"))
                #expect(fix.text.contains("=appendonly:yes"))

                let unconfirmed = try await repair("critical-config-drift=appendonly:no", in: group)
                #expect(try group[2].info("aof_enabled") == "1", "\(unconfirmed.text)")
                let chosen = try await repair("critical-config-drift=appendonly:yes", in: group)
                #expect(try group.settings("appendonly") == ["yes", "yes", "yes"], "\(chosen.text)")

                // After the undo, a config file with appendonly yes would load an outdated AOF.
                #expect(try await group.doctor("fix", "--undo", "--yes").exit == 3)
                let nodes = "\(group[0].name),\(group[1].name)"
                let undo = try await group.doctor("fix", "--undo", "--allow", "destructive", "--confirm", nodes)
                #expect(try group.settings("appendonly") == ["no", "no", "yes"], "\(undo.text)")
                #expect(group[0].directory.read("redis.conf")?.contains("appendonly yes") == false)
            }
        }

        @Test("a node timeout is not lowered to the dangerous value of the majority")
        func timeoutDrift() async throws {
            try await TestCluster.withDaemons(nodes: 3, topology: .cluster) { cluster in
                for (server, timeout) in zip(cluster.members, ["15000", "900", "900"]) {
                    try server.execute("CONFIG", "SET", "cluster-node-timeout", timeout)
                }
                let fix = try await repair("critical-config-drift", in: cluster)
                #expect(try cluster.settings("cluster-node-timeout") == ["15000", "900", "900"], "\(fix.text)")
                #expect(fix.text.contains("=cluster-node-timeout:15000"))
            }
        }

        @Test("a user that was deleted from the ACL file is saved only by choice", arguments: ["running", "file"])
        func revokedUser(side: String) async throws {
            try await TestCluster.withDaemons(nodes: 1) { group in
                let server = group[0]
                let remaining = "user default on >\(TestCluster.daemonPassword) ~* &* +@all\n"
                try server.directory.write(remaining + "user former on >old-pass ~* +@all\n", to: "users.acl")
                try server.appendToConfig("aclfile \(server.directory.file("users.acl"))")
                server.kill()
                try await server.start()
                try server.directory.write(remaining, to: "users.acl")

                let fix = try await repair("acl-not-persisted", in: group)
                #expect(server.directory.read("users.acl") == remaining, "\(fix.text)")
                let chosen = try await repair("acl-not-persisted=\(side)", in: group)
                let isKept = side == "running"
                #expect(server.directory.read("users.acl")?.contains("former") == isKept, "\(chosen.text)")
                #expect(try server.ask("ACL", "USERS").array?.count == (isKept ? 2 : 1))
            }
        }

        @Test("an AOF that was turned off at runtime stays on in the config file")
        func runtimePersistence() async throws {
            try await TestCluster.withDaemons(nodes: 1, settings: { _ in ["appendonly yes"] }) { group in
                // An old file can't have pending edits, so the running value is known to be the newer one.
                _ = try await group.shell("touch -d yesterday \(group[0].configFile)")
                try group[0].execute("CONFIG", "SET", "appendonly", "no")
                let original = group[0].directory.read("redis.conf")
                let fix = try await repair("running-differs-from-file", in: group)
                #expect(group[0].directory.read("redis.conf") == original, "\(fix.text)")
                let chosen = try await repair("running-differs-from-file=file", in: group)
                #expect(try group[0].info("aof_enabled") == "1", "\(chosen.text)")
            }
        }

        @Test("a private config file stays private through a change and its undo")
        func fileMode() async throws {
            try await TestCluster.withDaemons(nodes: 1) { group in
                let path = group[0].configFile
                try #require(chmod(path, 0o600) == 0)
                let blind = try await group.doctor("set", group.names[0], "maxmemory", "100mb", "--no-host")
                #expect(blind.text.contains("may become readable"), "\(blind.text)")
                for command in ["set \(group.names[0]) maxmemory 100mb --apply", "fix --undo"] {
                    let run = try await group.shell("rcdoctor \(command) --yes")
                    #expect(run.exit == 0, "\(run.text)")
                    #expect(try await group.shell("stat -c %a \(path)").output == "600\n", "\(run.text)")
                }
            }
        }

        @Test(
            "the repair of a sync loop leaves all nodes with the same buffer limit",
            .server(before: 80_000, because: "with an RDB channel, the replica buffers the writes of a sync")
        )
        func syncLoop() async throws {
            try await TestCluster.withLab { lab in
                _ = try await lab.inject("full-sync-loop")
                _ = try await lab.scan { !$0.findings(of: "replication/full-sync-loop").isEmpty }
                let fix = try await repair("full-sync-loop", in: lab)
                let limits = try lab.settings("client-output-buffer-limit")
                #expect(Set(limits).count == 1, "\(fix.text)")
                #expect(limits.first?.contains("slave 1073741824") == true)
                #expect(try !lab.settings("repl-backlog-size").contains("16384"), "\(fix.text)")
            }
        }

        @Test("only --override makes ok-to-stop accept a typo in a config file")
        func mutedTypo() async throws {
            try await TestCluster.withDaemons(nodes: 2) { group in
                let rule = "config/refused-by-server"
                try group[1].appendToConfig("maxmemroy 1gb")
                try group.directory.write("mute: [{ rule: \(rule), reason: known }]", to: "mute.yaml")
                try group.directory.write("severity: { \(rule): notice }", to: "severity.yaml")
                let baseline = group.directory.file("baseline.rcd")
                _ = try await group.doctorOnAll("scan", "--save", baseline)
                let options = [
                    ("--ignore", rule), ("--baseline", baseline), ("--config", group.directory.file("mute.yaml")),
                    ("--config", group.directory.file("severity.yaml")),
                ]
                for (option, value) in options {
                    let check = try await group.doctorOnAll("ok-to-stop", option, value)
                    #expect(check.exit == 1, "\(value): \(check.text)")
                    #expect(check.text.contains(rule))
                }
                let overridden = try await group.doctorOnAll("ok-to-stop", "--override", rule)
                #expect(overridden.exit == 0, "\(overridden.text)")
            }
        }
    }
}
