import Foundation
import RESP
import Synchronization
import TestSupport
import Testing

extension RealClusters {
    /// Follows the printed plan on real servers.
    @Suite struct UpgradeRunTests {
        enum Topology: CaseIterable {
            case cluster, sentinel, replication, singleServer

            var copyCount: Int {
                switch self {
                case .singleServer: 1
                case .cluster: 2
                case .sentinel, .replication: 3
                }
            }
        }

        /// The raw value is a line of the config file.
        enum Persistence: String, CaseIterable {
            case disabled = "appendonly no"
            case rdb = "save 3600 1"
            case aof = "appendonly yes"
        }

        struct Case: CustomTestStringConvertible {
            let topology: Topology
            var persistence = Persistence.rdb
            var old = ServerExecutable.redis72
            var new = ServerExecutable.valkey91

            var testDescription: String { "\(topology), \(persistence), \(old.name) to \(new.name)" }
        }

        private static let upgrades = Variants.of(
            [Case(topology: .sentinel, new: .redis88)],
            more: Topology.allCases.map { Case(topology: $0, old: .redis62, new: .redis72) }
                + [.cluster, .replication, .singleServer].map { Case(topology: $0, new: .redis88) }
        )

        private static let rollbacks = Variants.of(
            [Case(topology: .cluster, persistence: .aof), Case(topology: .sentinel)]
                + Persistence.allCases.map { Case(topology: .singleServer, persistence: $0) },
            more: [Case(topology: .replication)] + Topology.allCases.map { Case(topology: $0, old: .valkey90) }
        )

        @Test(
            "no acknowledged write is lost, and every replica equals its master",
            .tags(.long),
            .requires(.server(.redis62), .server(.redis72), .server(.redis88)),
            arguments: upgrades
        )
        func underLoad(_ upgrade: Case) async throws {
            try await expectNoLostWrites(in: upgrade) { group, _ in
                try await move(group, to: upgrade.new)
                try await expectAll(of: group, toRun: upgrade.new)
            }
        }

        @Test(
            "a cluster without TLS starts on Redis 8.12",
            .tags(.long),
            .requires(.server(.redis88)),
            .built(.redis812)
        )
        func protectedBus() async throws {
            try await expectNoLostWrites(in: Case(topology: .cluster, old: .redis88, new: .redis812)) { group, _ in
                try await move(group, to: .redis812)
                try await expectAll(of: group, toRun: .redis812)
            }
        }

        @Test(
            "an upgrade and its printed rollback lose no acknowledged write",
            .tags(.long),
            .requires(.server(.redis72), .server(.valkey90), .server(.valkey91)),
            arguments: rollbacks
        )
        func rollback(_ upgrade: Case) async throws {
            try await expectNoLostWrites(in: upgrade) { group, writer in
                let person = UpgradeOperator(group: group, target: upgrade.new)
                let plan = try await person.plan()
                try await person.follow(plan)
                try await expectAll(of: group, toRun: upgrade.new)
                for server in group.members { try server.askAll([["CONFIG", "REWRITE"], ["SAVE"]]) }
                try await waitForWrites(of: writer)

                let command = try #require(plan.rollbackCommand)
                let rollback = try PrintedUpgrade(await group.shell(command + " --json"))
                try #require(!rollback.blocked, "\(rollback.notes)")
                try await UpgradeOperator(group: group, target: upgrade.old).follow(rollback)
                try await expectAll(of: group, toRun: upgrade.old)
                #expect(try group[0].info("aof_enabled") == (upgrade.persistence == .aof ? "1" : "0"))
            }
        }

        @Test(
            "a rollback to a version that needs more memory evicts no keys",
            .requires(.server(.redis72), .server(.valkey91))
        )
        func eviction() async throws {
            try await TestCluster.withDaemons(nodes: 1, executables: [ServerExecutable.valkey91.path]) { group in
                let fill = "for n = 1, 100000 do redis.call('SET', 'key:' .. n, 'value-' .. n, 'EX', 99999) end"
                try group[0].ask("EVAL", fill, "0")
                try #require(try group[0].keyCount() == 100_000)
                let limit = try #require(try group[0].info("used_memory").flatMap { Int($0) }) + 1_000_000
                try group[0].execute("CONFIG", "SET", "maxmemory", "\(limit)", "maxmemory-policy", "volatile-lru")
                try group[0].execute("CONFIG", "REWRITE")

                try await UpgradeOperator(group: group, target: .redis72).upgrade()
                #expect(try group[0].info("maxmemory") != "\(limit)")
                #expect(try group[0].info("maxmemory_policy") == "volatile-lru")
                #expect(try group[0].keyCount() == 100_000)
            }
        }

        /// Starts the servers of a case, and runs the body beside a writing client.
        private func expectNoLostWrites(
            in upgrade: Case,
            during body: (TestCluster, AllTypesWriter) async throws -> Void
        ) async throws {
            let topology = upgrade.topology
            let sentinelCount = topology == .sentinel ? 3 : 0
            try await TestCluster.withDaemons(
                nodes: topology == .cluster ? 6 : topology.copyCount,
                topology: topology == .cluster ? .cluster : .replication(sentinels: sentinelCount),
                executables: [upgrade.old.path],
                // Valkey renames slowlog-max-len when it rewrites the file.
                settings: { _ in [upgrade.persistence.rawValue, "slowlog-max-len 200"] }
            ) { group in
                let writer = AllTypesWriter(group)
                try await writer.writing {
                    try await waitForWrites(of: writer)
                    try await body(group, writer)
                    try await waitForWrites(of: writer)
                }
                try await wait(for: "the replicas to catch up") {
                    try writer.copies().allSatisfy { copies in
                        copies.count == topology.copyCount && Set(copies).count == 1
                    }
                }
                #expect(try writer.lost() == [])
            }
        }

        private func waitForWrites(of writer: AllTypesWriter) async throws {
            let count = writer.acknowledged.withLock(\.count)
            try await wait(for: "more writes") { writer.acknowledged.withLock(\.count) > count + 9 }
        }

        private func expectAll(of group: TestCluster, toRun target: ServerExecutable) async throws {
            let remaining = try await group.doctorOnAll("upgrade", "--to", target.name)
            #expect(remaining.output.contains("All nodes already run"), "\(remaining.text)")
        }

        private func move(_ group: TestCluster, to target: ServerExecutable) async throws {
            try await UpgradeOperator(group: group, target: target).upgrade()
        }

        @Test("the terminal shows every instruction for six nodes in about 50 lines", .requires(.server(.redis72)))
        func terminal() async throws {
            let executables = [ServerExecutable.redis72.path]
            try await TestCluster.withDaemons(nodes: 6, topology: .cluster, executables: executables) { group in
                let arguments = ["upgrade", group[0].name, "--to", "redis-8.8"]
                let output = try await group.doctor(arguments).output
                let plan = try PrintedUpgrade(await group.doctor(arguments + ["--json"]))
                #expect(plan.steps.count == 9)
                #expect(output.count(where: \.isNewline) <= 55, "\(output)")
                let unwrapped = output.replacing(/\s+/, with: " ")
                for instruction in plan.preparation + plan.steps.flatMap(\.instructions) {
                    if let text = instruction.text { #expect(unwrapped.contains(text)) }
                    for command in instruction.commands { #expect(output.contains(command + "\n")) }
                }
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
                let person = UpgradeOperator(group: group, target: old)
                let earlierPlan = try await person.plan()
                _ = try group[0].askAll([change.split(separator: " ").map(String.init), ["CONFIG", "REWRITE"]])
                let plan = try await group.doctor(arguments)
                #expect(plan.exit == 1)
                #expect(plan.output.contains(rule), "\(plan.text)")
                await #expect(throws: UpgradeOperator.StopError.self) { try await person.follow(earlierPlan) }
                #expect(try group[0].info("valkey_version") == "9.1.0")
            }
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
            "a rollback does not promote a replica that has rejected a write",
            .requires(.server(.valkey90), .server(.valkey91))
        )
        func rejectedWrite() async throws {
            let executables = [ServerExecutable.valkey91.path, ServerExecutable.valkey90.path]
            try await TestCluster.withDaemons(nodes: 2, executables: executables) { group in
                // Both servers have the key, so the key counts do not reveal the rejected write.
                try group[0].askAll([["SET", "key", "old"], ["MSETEX", "1", "key", "new", "EX", "9000"]])
                try await wait(for: "the rejection") { try group[1].info("unexpected_error_replies") == "1" }
                let drain = try await group.doctor("drain", group[0].name, group[0].name, "--for-upgrade")
                #expect(drain.exit == 3)
                #expect(drain.errors.contains(/rejected\s+writes/), "\(drain.text)")
            }
        }

        @Test(
            "Sentinels that are all needed for the quorum can be upgraded",
            .requires(.server(.redis72), .server(.redis88))
        )
        func twoSentinels() async throws {
            let executables = [ServerExecutable.redis88.path, ServerExecutable.redis72.path]
            try await TestCluster.withDaemons(nodes: 1, topology: .replication(sentinels: 2), executables: executables)
            { group in
                try await move(group, to: .redis88)
                for sentinel in group.sentinels { #expect(try sentinel.info("redis_version") == "8.8.0") }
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
                let overrides = "--appendonly no --dbfilename other.rdb"
                let person = UpgradeOperator(group: group, target: old, startOptions: overrides)
                let stop = await #expect(throws: UpgradeOperator.StopError.self) { try await person.upgrade() }
                #expect(stop?.output.hasPrefix("# Keyspace") == true)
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
                let plan = try await group.doctorOnAll("upgrade", "--to", "redis-7.2", "--json")
                #expect(plan.exit == 1)
                #expect(plan.output.contains(reason), "\(plan.text)")
                #expect(try PrintedUpgrade(plan).steps.isEmpty)
            }
        }

        @Test(
            "a setting that would stop the upgrade halfway is reported before the first step",
            .requires(.server(.redis72)),
            arguments: [
                ("CONFIG SET min-replicas-to-write 1", "would refuse writes"),
                ("ACL SETUSER app on nopass +get", "ACL SETUSER app"),
            ]
        )
        func blockedDrain(change: String, reason: String) async throws {
            try await TestCluster.withDaemons(nodes: 2, executables: [ServerExecutable.redis72.path]) { group in
                try group[0].writeKeys(count: 10, prefix: "key", replicas: 1)
                _ = try group[0].askAll([change.split(separator: " ").map(String.init), ["CONFIG", "REWRITE"]])
                let plan = try await group.doctorOnAll("upgrade", "--to", "redis-8.8", "--json")
                #expect(plan.exit == 1)
                let notes = try PrintedUpgrade(plan).notes
                #expect(notes.contains { $0.contains(reason) }, "\(notes)")
            }
        }

        @Test(
            "there is no plan while a server rejects the password",
            .requires(.server(.redis72)),
            arguments: ["redis-8.8", "redis-7.2"]
        )
        func unqueriedServer(target: String) async throws {
            try await TestCluster.withDaemons(nodes: 2, executables: [ServerExecutable.redis72.path]) { group in
                try group[1].execute("CONFIG", "SET", "requirepass", "another-password")
                let plan = try await group.doctor("upgrade", group[0].name, "--to", target)
                #expect(plan.exit == 1)
                #expect(plan.output.contains(/could\s+not\s+query/), "\(plan.text)")
                #expect(!plan.output.contains("Restart"))
                #expect(!plan.output.contains("All nodes already run"))
            }
        }

        @Test("a drain promotes a newer replica only for an upgrade", .requires(.server(.redis72), .server(.redis88)))
        func newerReplica() async throws {
            let executables = [ServerExecutable.redis72.path, ServerExecutable.redis88.path]
            try await TestCluster.withDaemons(nodes: 2, executables: executables) { group in
                try group[0].writeKeys(count: 10, prefix: "key", replicas: 1)
                let drain = ["drain", group[0].name, group[0].name, "--apply", "--yes"]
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
            try await expectNoLostWrites(in: Case(topology: .sentinel)) { group, _ in
                let person = UpgradeOperator(group: group, target: .redis88, waitLimit: "1s")
                let plan = try await person.plan()
                let process = try group[0].info("run_id")
                group.sentinels[0].kill()
                await #expect(throws: UpgradeOperator.StopError.self) { try await person.follow(plan) }
                #expect(try group[0].info("run_id") == process)
            }
        }
    }
}
