import Foundation
import RESP
import Synchronization
import TestSupport
import Testing

extension RealClusters {
    /// Runs the printed plan unchanged.
    @Suite struct UpgradeRunTests {
        struct Case: CustomTestStringConvertible {
            let topology: String
            let old: ServerExecutable
            let new: ServerExecutable

            var testDescription: String { "\(topology), \(old.name) to \(new.name)" }
        }

        private static let all = ["Sentinel", "cluster", "replication"].flatMap { topology in
            [(ServerExecutable.redis72, ServerExecutable.redis88), (.redis62, .redis72), (.redis72, .valkey91)].map {
                Case(topology: topology, old: $0, new: $1)
            }
        }

        private func script(of plan: ProcessRun) throws -> String {
            let lines = plan.output.split(separator: "\n").drop { !$0.hasPrefix("  1 ") }.filter {
                $0.hasPrefix("      ")
            }
            try #require(!lines.isEmpty, "\(plan.text)")
            return lines.joined(separator: "\n")
        }

        private static let rollbacks = ["Sentinel", "cluster", "single server", "replication"].flatMap { topology in
            [ServerExecutable.redis72, .valkey90].map { Case(topology: topology, old: $0, new: .valkey91) }
        }

        @Test(
            "the printed rollback starts the old version with the writes from after the upgrade",
            .tags(.long),
            .requires(.server(.redis72), .server(.valkey90), .server(.valkey91)),
            arguments: Variants.of(Array(rollbacks.prefix(5)), more: Array(rollbacks.dropFirst(5)))
        )
        func rollback(_ upgrade: Case) async throws {
            let isCluster = upgrade.topology == "cluster"
            let nodes = ["cluster": 6, "single server": 1][upgrade.topology] ?? 2
            try await TestCluster.withDaemons(
                nodes: nodes,
                topology: isCluster ? .cluster : .replication(sentinels: upgrade.topology == "Sentinel" ? 3 : 0),
                executables: [upgrade.old.path],
                settings: { _ in ["save 3600 1", "slowlog-max-len 200", "appendonly \(isCluster ? "yes" : "no")"] }
            ) { group in
                let plan = try await group.doctorOnAll(
                    "upgrade",
                    "--to",
                    upgrade.new.name,
                    "--program",
                    upgrade.new.path
                )
                let command = try #require(plan.output.firstMatch(of: /\n +(rcdoctor upgrade .*)/), "\(plan.text)").1
                let writer = AllTypesWriter(group)
                let run = try await writer.writing {
                    let upgraded = try await group.shell("set -e\n" + script(of: plan))
                    try #require(upgraded.exit == 0, "\(upgraded.text)")
                    for server in group.members { _ = try server.askAll([["CONFIG", "REWRITE"], ["SAVE"]]) }
                    let count = writer.acknowledged.withLock(\.count)
                    try await wait(for: "writes to the new version") {
                        writer.acknowledged.withLock(\.count) > count + 9
                    }
                    let rollback = try await group.shell(String(command))
                    return try await group.shell("set -e\n" + script(of: rollback))
                }
                try #require(run.exit == 0, "\(run.text)")
                let left = try await group.shell(String(command))
                #expect(left.output.contains("All nodes already run"), "\(left.text)")
                try await wait(for: "the replicas to catch up") {
                    try writer.copies().allSatisfy { Set($0).count == 1 }
                }
                #expect(try writer.copies().map(\.count) == Array(repeating: min(nodes, 2), count: 3))
                #expect(try writer.lost() == [])
                #expect(try group[0].info("aof_enabled") == (isCluster ? "1" : "0"))
                let backup = try #require(group[0].directory.read("redis.conf.before-valkey-9.1.0"))
                #expect(!backup.contains("alldbs"))
            }
        }

        @Test(
            "a feature that prevents the rollback is reported, and the server is not stopped",
            .requires(.server(.redis72), .server(.valkey91)),
            arguments: [
                ("HSETEX hash EX 9000 FIELDS 1 field value", "upgrade/data-unreadable"),
                ("ACL SETUSER app db=1", "upgrade/setting-unknown"),
                ("CONFIG SET log-format logfmt", "upgrade/setting-unknown"),
            ]
        )
        func impossibleRollback(change: String, rule: String) async throws {
            try await TestCluster.withDaemons(nodes: 1, executables: [ServerExecutable.valkey91.path]) { group in
                let old = ServerExecutable.redis72
                let arguments = ["upgrade", group[0].name, "--to", old.name, "--program", old.path]
                let earlierSteps = try script(of: await group.doctor(arguments))
                _ = try group[0].askAll([change.split(separator: " ").map(String.init), ["CONFIG", "REWRITE"]])
                let plan = try await group.doctor(arguments)
                #expect(plan.exit == 1)
                #expect(plan.output.contains(rule), "\(plan.text)")
                #expect(try await group.shell(earlierSteps).exit == 1)
                #expect(try group[0].info("valkey_version") == "9.1.0")
            }
        }

        /// Plans the move of all servers to another version.
        private func plan(of group: TestCluster, to target: ServerExecutable) async throws -> ProcessRun {
            try await group.doctorOnAll("upgrade", "--to", target.name, "--program", target.path)
        }

        private func move(_ group: TestCluster, to target: ServerExecutable) async throws {
            let run = try await group.shell("set -e\n" + script(of: plan(of: group, to: target)))
            try #require(run.exit == 0, "\(run.text)")
        }

        @Test(
            "an included file does not hide the data from a restart",
            .requires(.server(.redis72), .server(.valkey91))
        )
        func includedFile() async throws {
            try await TestCluster.withDaemons(nodes: 1, executables: [ServerExecutable.redis72.path]) { group in
                let directory = group[0].directory
                _ = try group[0].askAll([["CONFIG", "SET", "save", "3600 1 300 100"], ["CONFIG", "REWRITE"]])
                let config = try #require(directory.read("redis.conf"))
                let include = "include \(directory.file("local.conf"))\n"
                try directory.write("appendonly no\n", to: "local.conf")
                try directory.write(include + "appendonly no\n" + config + include, to: "redis.conf")
                try await move(group, to: .valkey91)
                try group[0].ask("SET", "key", "value")
                try await move(group, to: .redis72)
                #expect(try group[0].ask("GET", "key").string == "value")
                #expect(try group[0].ask("CONFIG", "GET", "save")["save"]?.string == "3600 1 300 100")
            }
        }

        @Test("a cluster node does not load an outdated AOF", .requires(.server(.valkey90), .server(.valkey91)))
        func unsavedPersistence() async throws {
            try await TestCluster.withDaemons(
                nodes: 1,
                executables: [ServerExecutable.valkey91.path],
                settings: { _ in ["cluster-enabled yes", "appendonly yes"] }
            ) { group in
                try group[0].ask("CLUSTER", "ADDSLOTSRANGE", "0", "16383")
                try await wait(for: "the cluster to be up") {
                    try group[0].ask("CLUSTER", "INFO").string?.contains("cluster_state:ok") == true
                }
                _ = try group[0].askAll([["CONFIG", "SET", "appendonly", "no"], ["SET", "key", "value"]])
                let configFile = group[0].directory.file("redis.conf")
                try FileManager.default.setAttributes([.modificationDate: Date.now - 3600], ofItemAtPath: configFile)
                try await move(group, to: .valkey90)
                #expect(try group[0].ask("GET", "key").string == "value")
            }
        }

        @Test(
            "the old version gets no AOF with a newer command",
            .requires(.server(.valkey90), .server(.valkey91)),
            arguments: [1, 2]
        )
        func newerCommand(nodes: Int) async throws {
            try await TestCluster.withDaemons(
                nodes: nodes,
                executables: [ServerExecutable.valkey91.path],
                settings: { _ in ["appendonly yes"] }
            ) { group in
                try group[0].ask("MSETEX", "1", "key", "value", "EX", "9000")
                try await move(group, to: .valkey90)
                for server in group.members { #expect(try server.ask("GET", "key").string == "value") }
            }
        }

        @Test(
            "no write follows the export, and a failed step restores the server",
            .requires(.server(.redis72), .server(.valkey91))
        )
        func failedExport() async throws {
            try await TestCluster.withDaemons(nodes: 1, executables: [ServerExecutable.valkey91.path]) { group in
                let steps = try await script(of: plan(of: group, to: .redis72))
                // The step takes any output for a refusal of the shutdown.
                let run = try await group.shell(steps.replacing("SHUTDOWN SAVE", with: "INFO clients"))
                #expect(run.exit == 1)
                #expect(run.output.contains("paused_actions:write"), "\(run.text)")
                #expect(try group[0].info("paused_actions") == "none")
                #expect(try group[0].info("aof_enabled") == "0")
                #expect(group[0].directory.read("redis.conf")?.contains("aof-use-rdb-preamble no") == false)
            }
        }

        @Test("a step can be continued after its shutdown", .requires(.server(.redis72), .server(.valkey91)))
        func interruption() async throws {
            try await TestCluster.withDaemons(nodes: 1, executables: [ServerExecutable.valkey91.path]) { group in
                try group[0].ask("SET", "key", "value")
                let steps = try await script(of: plan(of: group, to: .redis72))
                let parts = try #require(steps.firstMatch(of: /(?s)(.*)# If this step ends[^\n]*(.*)\[ \$\? = 0/))
                try #require(try await group.shell(parts.1 + ")").exit == 0)
                let run = try await group.shell(String(parts.2))
                #expect(run.exit == 0, "\(run.text)")
                #expect(try group[0].ask("GET", "key").string == "value")
            }
        }

        @Test(
            "a step fails if the server starts without its data",
            .requires(.server(.redis72), .server(.valkey90), .server(.valkey91)),
            arguments: [ServerExecutable.redis72, .valkey90]
        )
        func emptyStart(old: ServerExecutable) async throws {
            try await TestCluster.withDaemons(nodes: 1, executables: [ServerExecutable.valkey91.path]) { group in
                try group[0].ask("SET", "key", "value")
                let steps = try await script(of: plan(of: group, to: old))
                let overrides = "--appendonly no --dbfilename other.rdb --daemonize"
                let run = try await group.shell(steps.replacing("--daemonize", with: overrides))
                #expect(run.exit == 1)
                #expect(run.errors.contains("has not loaded all its data"), "\(run.text)")
            }
        }

        @Test(
            "the plan has no steps while the old version would reject a function or a user",
            .requires(.server(.redis72), .server(.valkey91)),
            arguments: [
                (["FUNCTION", "LOAD", "#!lua name=a\nserver.register_function('f', function() end)"], "no Lua object"),
                (["ACL", "SETUSER", "app", "+msetex"], "would not start"),
            ]
        )
        func withheldSteps(change: [String], reason: String) async throws {
            try await TestCluster.withDaemons(nodes: 1, executables: [ServerExecutable.valkey91.path]) { group in
                _ = try group[0].askAll([change])
                let plan = try await plan(of: group, to: .redis72)
                #expect(plan.exit == 1)
                #expect(plan.output.contains(reason), "\(plan.text)")
                #expect(!plan.output.contains("SHUTDOWN"))
            }
        }

        @Test("whichever command fails, no master is stopped", arguments: ["bash", "dash", "bash -e", "dash -e"])
        func eachCommandFails(shell: String) async throws {
            try await TestCluster.withDaemons(nodes: 3, topology: .replication(sentinels: 2)) { group in
                try group[0].ask("SAVE")
                let directory = group.directory
                let plan = try script(
                    of: await group.doctorOnAll("upgrade", "--to", "redis-99.0", "--program", "server")
                )
                #expect(
                    plan.split(separator: "\n").allSatisfy { $0.count <= 120 || $0.contains(directory.path) },
                    "\(plan)"
                )
                try directory.write(plan, to: "plan")
                let standIn = try ProjectDirectory.url().appending(path: "Tests/Support/upgrade-stand-in").path
                for name in ["rcdoctor", "redis-cli", "server", "mv", "timeout"] {
                    symlink(standIn, directory.file(name))
                }
                let roles = zip(
                    group.ports + group.sentinels.map(\.port),
                    ["master", "slave", "slave", "sentinel", "sentinel"]
                )
                let start = """
                    cd '\(directory.path)' && rm -f replaced && echo 1 >count && echo >failing && : >stopped
                    \(roles.map { "echo \($1) >\($0).role; echo 7.0.0 >\($0).version" }.joined(separator: "\n"))
                    export PATH=$PWD:$PATH SUCCESSOR=\(group.ports[1]) REPLID=\(try #require(try group[0].info("master_replid")))
                    """
                let whole = try await group.shell("\(start)\n\(shell) plan")
                try #require(
                    whole.exit == 0 && directory.read("stopped")?.split(separator: "\n").count == 6,
                    "\(whole.text)"
                )
                let calls = try #require(directory.read("count").flatMap { Int($0.dropLast()) })
                for call in 1..<calls {
                    let run = try await group.shell("\(start)\nFAIL=\(call) \(shell) plan")
                    let context: Comment = "\(directory.read("failing") ?? "")\(run.text)"
                    let versions = roles.map { directory.read("\($0.0).version") }
                    #expect(directory.read("stopped")?.contains("master") == false, context)
                    #expect(versions.count { $0 == "down\n" } <= 1, context)
                    #expect(run.exit != 0 || versions.allSatisfy { $0 == "99.0.0\n" }, context)
                    if shell.hasSuffix("-e") { #expect(run.errors.ranges(of: "stop here").count <= 1, context) }
                }
            }
        }

        @Test(
            "a setting that would stop the upgrade halfway is reported before the first step",
            .requires(.server(.redis72)),
            arguments: [
                ("CONFIG SET min-replicas-to-write 1", "would refuse writes"),
                ("ACL SETUSER app on nopass +get", "--override auth/acl-users-drift"),
            ]
        )
        func blockedDrain(change: String, reason: String) async throws {
            try await TestCluster.withDaemons(nodes: 2, executables: [ServerExecutable.redis72.path]) { group in
                try group[0].writeKeys(count: 10, prefix: "key", replicas: 1)
                _ = try group[0].askAll([change.split(separator: " ").map(String.init), ["CONFIG", "REWRITE"]])
                let plan = try await group.doctorOnAll("upgrade", "--to", "redis-8.8", "--json")
                #expect(plan.exit == 1)
                #expect(plan.output.contains(reason), "\(plan.text)")
            }
        }

        @Test("a drain promotes a newer replica only for an upgrade", .requires(.server(.redis72), .server(.redis88)))
        func newerReplica() async throws {
            let executables = [ServerExecutable.redis72.path, ServerExecutable.redis88.path]
            try await TestCluster.withDaemons(nodes: 2, executables: executables) { group in
                try group[0].writeKeys(count: 10, prefix: "key", replicas: 1)
                let drain = ["fix", group[0].name, "--drain", group[0].name, "--apply", "--yes"]
                let refused = try await group.doctor(drain)
                #expect(refused.errors.contains("can't read the data format"), "\(refused.text)")
                let permitted = try await group.doctor(drain + ["--for-upgrade"])
                #expect(permitted.exit == 0, "\(permitted.text)")
                #expect(try group[1].info("role") == "master")
            }
        }

        @Test(
            "if its Sentinel dies, the plan stops and no acknowledged write is lost",
            .requires(.server(.redis72), .server(.redis88))
        )
        func sentinelDies() async throws {
            let (old, new) = (ServerExecutable.redis72, ServerExecutable.redis88)
            try await TestCluster.withDaemons(
                nodes: 3,
                topology: .replication(sentinels: 3),
                executables: [old.path],
                settings: { _ in ["save 3600 1"] }
            ) {
                group in
                let script = try script(of: await group.doctorOnAll("upgrade", "--to", new.name, "--program", new.path))
                group.sentinels[0].kill()
                let (writer, process) = (AllTypesWriter(group), try group[0].info("run_id"))
                let run = try await writer.writing { try await group.shell(script) }
                #expect(try run.exit != 0 && group[0].info("run_id") == process, "\(run.text)")
                try await wait(for: "the replicas to catch up") {
                    try writer.copies().allSatisfy { Set($0).count == 1 }
                }
                #expect(try writer.lost() == [] && writer.acknowledged.withLock(\.count) > 0)
            }
        }

        @Test(
            "no acknowledged write is lost, and every replica equals its master",
            .tags(.long),
            .requires(.server(.redis72), .server(.redis88)),
            arguments: Variants.of(Array(all.prefix(1)), more: Array(all.dropFirst()))
        )
        func underLoad(_ upgrade: Case) async throws {
            let isCluster = upgrade.topology == "cluster"
            let sentinels = upgrade.topology == "Sentinel" ? 3 : 0
            try await TestCluster.withDaemons(
                nodes: isCluster ? 6 : 3,
                topology: isCluster ? .cluster : .replication(sentinels: sentinels),
                executables: [upgrade.old.path],
                settings: { _ in ["save 3600 1"] }
            ) { group in
                let plan = try await group.doctorOnAll(
                    "upgrade",
                    "--to",
                    upgrade.new.name,
                    "--program",
                    upgrade.new.path
                )
                let script = try script(of: plan)
                try group[0].directory.write("earlier backup", to: "dump.rdb.before-upgrade")
                let writer = AllTypesWriter(group)
                let run = try await writer.writing { try await group.shell("set -ex\n" + script) }
                try #require(run.exit == 0, "\(plan.text)\n\(run.text)")
                #expect(group[0].directory.read("dump.rdb.before-upgrade") == "earlier backup")
                let left = try await group.doctorOnAll("upgrade", "--to", upgrade.new.name)
                #expect(left.output.contains("All nodes already run"), "\(left.text)")
                try await wait(for: "the replicas to catch up") {
                    try writer.copies().allSatisfy { Set($0).count == 1 }
                }
                #expect(try writer.copies().map(\.count) == Array(repeating: isCluster ? 2 : 3, count: 3))
                #expect(try writer.lost() == [], "of \(writer.acknowledged.withLock(\.count))\n\(run.text)")
                #expect(writer.acknowledged.withLock(\.count) > 0)
            }
        }
    }
}
