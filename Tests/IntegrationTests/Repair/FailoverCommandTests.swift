import Foundation
import RESP
import Synchronization
import TestSupport
import Testing

extension RealClusters {
    @Suite struct FailoverCommandTests {
        private static let applying = ["--wait", "1m", "--apply", "--yes"]

        @Test("a failover and its undo lose no acknowledged write", arguments: [nil, 0, 3])
        func underLoad(sentinels: Int?) async throws {
            try await TestCluster.withDaemons(
                nodes: sentinels == nil ? 6 : 3,
                topology: sentinels.map { .replication(sentinels: $0) } ?? .cluster,
                settings: { $0 == 1 ? ["replica-priority 200"] : [] }
            ) { group in
                let replica = try #require(try group.members.last { try $0.info("master_port") == "\(group[0].port)" })
                let writer = AllTypesWriter(group)
                let undo = try await writer.writing {
                    let plan = try await group.doctor("failover", group[0].name, replica.name, "--wait", "1m")
                    try #require(plan.exit == 1, "\(plan.text)")
                    #expect(try replica.info("role") == "slave")
                    let command = try #require(plan.output.split(separator: "\n").last)
                    let run = try await group.shell("\(command) --yes --wait 1m")
                    try #require(run.exit == 0, "\(run.text)")
                    #expect(try replica.info("role") == "master")
                    #expect(run.output.contains("rcdoctor fix --undo"))
                    #expect(!(plan.text + run.text).contains("repair"))
                    return try await group.doctor("fix", "--undo", "--yes", "--wait", "1m")
                }
                try #require(undo.exit == 0, "\(undo.text)")
                #expect(!undo.text.contains("repair"))
                #expect(try group[0].info("role") == "master")
                #expect(try replica.info("role") == "slave")
                #expect(writer.acknowledged.withLock(\.count) > 0)
                try await wait(for: "all writes on all nodes") { try writer.lost().isEmpty }
                let again = try await group.doctor("fix", "--undo", "--yes")
                #expect(again.output.hasPrefix("Nothing to undo"), "\(again.text)")
            }
        }

        @Test("a failover is refused while Sentinel could choose another replica, and the printed command permits it")
        func rival() async throws {
            try await TestCluster.withDaemons(nodes: 3, topology: .replication(sentinels: 3)) { group in
                let failover = ["failover", group.sentinels[0].name, group[2].name]
                let writer = AllTypesWriter(group)
                let run = try await writer.writing {
                    let refused = try await group.doctor(failover + ["--apply", "--yes"])
                    #expect(refused.exit == 3)
                    #expect(refused.errors.contains("Sentinel could promote \(group[1].name)"))
                    #expect(try group[0].info("role") == "master")
                    let remedy = try #require(refused.errors.split(separator: "\n").first { $0.contains("CONFIG SET") })
                    #expect(try await group.shell(String(remedy)).exit == 0)
                    return try await group.doctor(failover + Self.applying)
                }
                try #require(run.exit == 0, "\(run.text)")
                #expect(try group[2].info("role") == "master")
                try await wait(for: "all writes on all nodes") { try writer.lost().isEmpty }
            }
        }

        @Test("a resumed failover passes the checks of a new one")
        func lateRival() async throws {
            try await TestCluster.withDaemons(
                nodes: 3,
                topology: .replication(sentinels: 3),
                settings: { $0 == 1 ? ["replica-priority 0"] : [] }
            ) { group in
                // The third line of the journal precedes the command.
                _ = try await group.doctor(
                    ["failover", group[0].name, group[2].name] + Self.applying,
                    environment: ["RCDOCTOR_TEST_DIE_AFTER": "3"]
                )
                try group[1].execute("CONFIG", "SET", "replica-priority", "1")
                let run = try await group.doctor("fix", "--resume", "--yes", "--wait", "1s")
                #expect(run.exit == 3)
                #expect(run.errors.contains("could promote \(group[1].name)"), "\(run.text)")
                try group[0].execute("SET", "key", "value")
            }
        }

        @Test("after a kill, the old master rejects writes, and fix removes the fence that Sentinel has saved")
        func fence() async throws {
            try await TestCluster.withDaemons(nodes: 2, topology: .replication(sentinels: 3)) { group in
                let failover = try group.startDoctor(["failover", group[0].name, group[1].name] + Self.applying)
                try await wait(for: "the fence") { try group[0].info("min_slaves_good_slaves") != nil }
                failover.process.signal(SIGKILL)
                _ = try await failover.end()
                // The kill may have come before this command; otherwise the Sentinel rejects it.
                try await wait(for: "the promotion") {
                    if try group[1].info("role") == "master" { return true }
                    try group.sentinels[0].ask("SENTINEL", "FAILOVER", "main")
                    return false
                }
                try await wait(for: "the replica to leave") { try group[0].info("connected_slaves") == "0" }
                try group[0].execute("CLIENT", "UNPAUSE")
                #expect(try group[0].ask("SET", "key", "value").error?.code == "NOREPLICAS")
                try await wait(for: "the demotion") {
                    group[0].directory.read("redis.conf")?.contains("cluster-migration-barrier 1770000010") == true
                }

                group.dropJournals()
                let scan = try await group.doctor("scan", group.sentinels[0].name)
                #expect(scan.output.contains("sentinel/fence-left-behind"), "\(scan.text)")
                let fix = try await group.doctor("fix", group.sentinels[0].name, "--apply", "--yes")
                #expect(group[0].directory.read("redis.conf")?.contains("1770000010") == false, "\(fix.text)")
                let back = try await group.doctor(["failover", group.sentinels[0].name, group[0].name] + Self.applying)
                try #require(back.exit == 0, "\(back.text)")
                group[1].kill()
                try await wait(for: "the replica to be gone") { try group[0].info("connected_slaves") == "0" }
                try group[0].execute("SET", "key", "value")
            }
        }

        @Test("a failover waits until no Sentinel remembers the replica as a master")
        func outdatedRole() async throws {
            try await TestCluster.withDaemons(nodes: 2, topology: .replication(sentinels: 3)) { group in
                let sentinel = group.sentinels[2]
                try sentinel.execute("SENTINEL", "DEBUG", "INFO-PERIOD", "100")
                try group[1].execute("REPLICAOF", "NO", "ONE")
                try await wait(for: "the Sentinel to see a second master") {
                    try sentinel.ask("SENTINEL", "REPLICAS", "main").array?.first?["role-reported"]?.string == "master"
                }
                try sentinel.execute("SENTINEL", "DEBUG", "INFO-PERIOD", "600000")
                try group[1].execute("REPLICAOF", "127.0.0.1", "\(group[0].port)")
                try await wait(for: "the refusal") {
                    let plan = try await group.doctor("failover", group.sentinels[0].name, group[1].name)
                    return plan.text.contains("\(sentinel.name) does not list")
                }

                try sentinel.execute("SENTINEL", "DEBUG", "INFO-PERIOD", "100")
                let run = try await group.doctor(["failover", group.sentinels[0].name, group[1].name] + Self.applying)
                #expect(run.exit == 0, "\(run.text)")
            }
        }

        @Test("a fence stays in place if the scan finds only the paused master")
        func hiddenSuccessor() async throws {
            try await TestCluster.withDaemons(nodes: 1) { group in
                try group[0].execute("CONFIG", "SET", "cluster-migration-barrier", "1770000010")
                try group[0].execute("CONFIG", "SET", "min-replicas-to-write", "1")
                let fix = try await group.doctor("fix", group[0].name, "--apply", "--yes")
                #expect(fix.exit != 0, "\(fix.text)")
                let set = try await group.doctor("set", group[0].name, "min-replicas-to-write", "0", "--apply", "--yes")
                #expect(set.exit == 3, "\(set.text)")
                #expect(try group[0].ask("SET", "key", "value").error?.code == "NOREPLICAS")
            }
        }

        @Test("a failover is neither resumed nor undone after the old master has restarted as a second master")
        func restartedOldMaster() async throws {
            try await TestCluster.withDaemons(nodes: 3) { group in
                let drain = ["drain", group[0].name, group[0].name] + Self.applying
                _ = try await group.doctor(drain, environment: ["RCDOCTOR_TEST_DIE_AFTER": "4"])
                try await wait(for: "the demotion") { try group[0].info("master_link_status") == "up" }
                group[0].kill()
                try await group[0].start()
                for mode in ["--resume", "--undo"] {
                    let run = try await group.doctor("fix", mode, "--yes", "--wait", "1s", "--no-host")
                    #expect(run.exit == 3)
                    #expect(run.errors.contains("are masters now"), "\(run.text)")
                }
            }
        }

        @Test("a master needs no failover, and a host with several servers is ambiguous")
        func names() async throws {
            try await TestCluster.withDaemons(nodes: 3) { group in
                let master = try await group.doctor("failover", group[0].name, group[0].name)
                #expect(master.exit == 0, "\(master.text)")
                #expect(master.output.contains("already a master"))
                let host = try await group.doctor("failover", group[0].name, "127.0.0.1")
                #expect(host.errors.contains("matches 3 servers"))
                let both = try await group.doctor("failover", group[0].name, "\(group[1].name),\(group[2].name)")
                #expect(both.errors.contains("same shard"))
            }
        }

        @Test("repeating an interrupted failover without its journal saves the roles, and moves the other replica")
        func repeated() async throws {
            try await TestCluster.withDaemons(nodes: 3) { group in
                let failover = ["failover", group[0].name, group[1].name] + Self.applying
                // The fourth line of the journal records that the failover was sent.
                _ = try await group.doctor(failover, environment: ["RCDOCTOR_TEST_DIE_AFTER": "4"])
                try await wait(for: "the promotion") { try group[1].info("role") == "master" }
                group.dropJournals()
                let run = try await group.doctor(failover)
                #expect(run.exit == 0, "\(run.text)")
                let files = group.members.map(\.unquotedConfig)
                #expect(files.map { $0.contains("replicaof 127.0.0.1 \(group[1].port)") } == [true, false, true])
                #expect(!files[1].contains("replicaof"))
                #expect(try await group.doctor("failover", group[0].name, group[1].name).exit == 0)
            }
        }

        @Test("a failover is refused while the master lists another replica under the successor's address")
        func confusedReplicas() async throws {
            try await TestCluster.withDaemons(nodes: 3) { group in
                func announce(_ replica: TestServer, as other: TestServer) async throws {
                    try replica.execute("CONFIG", "SET", "replica-announce-port", "\(other.port)")
                    try replica.ask("CLIENT", "KILL", "TYPE", "master")
                    try await wait(for: "both replicas") { try group[0].ask("WAIT", "2", "100").integer == 2 }
                }
                func expectRefusal() async throws {
                    let run = try await group.doctor(["failover", group[0].name, group[1].name] + Self.applying)
                    #expect(run.text.contains("lists another replica"), "\(run.text)")
                    #expect(try group[0].info("role") == "master")
                }
                try await announce(group[2], as: group[1])
                try await expectRefusal()
                // With exchanged addresses, no address is listed twice.
                try await announce(group[1], as: group[2])
                try await expectRefusal()
            }
        }

        @Test("the plan considers the replica's config file, memory limit and unfinished AOF")
        func unfitReplica() async throws {
            try await TestCluster.withDaemons(nodes: 2, settings: { _ in ["appendonly no"] }) { group in
                func plan() async throws -> ProcessRun {
                    try await group.doctor("failover", group[0].name, group[1].name)
                }
                try group[0].ask("SETRANGE", "large", "16000000", "x")
                try group[0].writeKeys(count: 500, prefix: "key", replicas: 1)
                let config = try #require(group[1].directory.read("redis.conf"))
                try group[1].directory.write(config.replacing("replicaof", with: "# replicaof"), to: "redis.conf")
                #expect(try await plan().output.contains("--replicaof"))

                try group[1].execute("CONFIG", "SET", "maxmemory", "12mb")
                #expect(try await plan().errors.contains("would reject writes"))
                try group[1].execute("CONFIG", "SET", "maxmemory", "0")

                try group[1].execute("CONFIG", "SET", "rdb-key-save-delay", "500000")
                try group[1].execute("CONFIG", "SET", "appendonly", "yes")
                #expect(try await plan().errors.contains("AOF"))
                try group[1].execute("CONFIG", "SET", "appendonly", "no")
            }
        }

        @Test("drain and spread are commands, and a drain can be undone outside of a cluster")
        func drain() async throws {
            try await TestCluster.withDaemons(nodes: 2) { group in
                let drain = try await group.doctor(["drain", group[0].name, group[0].name] + Self.applying)
                #expect(try group[0].info("role") == "slave", "\(drain.text)")
                let spread = try await group.doctor("spread", group[0].name, "--wait", "1m")
                #expect(spread.exit == 0, "\(spread.text)")
                let undo = try await group.doctor("fix", "--undo", "--confirm", group[0].name)
                #expect(try group[0].info("role") == "master", "\(undo.text)")
            }
        }
    }
}
