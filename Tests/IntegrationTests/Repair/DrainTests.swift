import Foundation
import RESP
import Synchronization
import TestSupport
import Testing

extension RealClusters {
    @Suite struct DrainTests {
        @Test("a drain loses no acknowledged write, and the new role survives a restart", arguments: [nil, 0, 3])
        func underLoad(sentinels: Int?) async throws {
            try await TestCluster.withDaemons(
                nodes: sentinels == nil ? 6 : 3,
                topology: sentinels.map { .replication(sentinels: $0) } ?? .cluster
            ) { group in
                let writer = AllTypesWriter(group)
                let run = try await writer.writing {
                    try await group.applyMaintenance("drain", group[0].name, "--wait", "1m")
                }
                try #require(run.exit == 0, "\(run.text)")
                let check = try await group.shell(String(try #require(run.output.split(separator: "\n").last)))
                #expect(check.exit == 0 && check.output.hasPrefix("Yes"), "\(check.text)")
                group[0].kill()
                try await group[0].start()
                #expect(try group[0].info("role") == "slave")
                let spread = try await group.applyMaintenance("spread", "--wait", "1m")
                try #require(spread.exit == 0, "\(spread.text)")
                #expect(try writer.lost() == [] && writer.acknowledged.withLock(\.count) > 0)
                let again = try await group.applyMaintenance("drain", group[0].name)
                #expect(again.exit == 0 && !again.output.contains("Plan for"), "\(again.text)")
            }
        }

        @Test(
            "a replica that could not replace the master is passed over",
            .requires(.server(.redis72), .server(.redis88))
        )
        func unsuitableReplicas() async throws {
            let executables = [ServerExecutable.redis72, .redis88, .redis72].map(\.path)
            try await TestCluster.withDaemons(nodes: 5, executables: executables) { group in
                try group[2].askAll([["CONFIG", "SET", "replica-read-only", "no"], ["SET", "own", "1"]])
                for node in group.members.prefix(3) { try node.execute("ACL", "SETUSER", "app", "on", ">secret") }
                let refused = try await group.applyMaintenance("drain", group[0].name)
                for phrase in ["RDB version", "is writable", #"ACL user "app""#] {
                    #expect(refused.errors.contains(phrase))
                }
                try group[4].execute("ACL", "SETUSER", "app", "on", ">secret")
                let plan = try await group.doctor("drain", group[0].name, group[0].name)
                #expect(plan.output.contains("promote \(group[4].name)"), "\(plan.text)")
            }
        }

        @Test("a drain keeps pending edits, and the restart waits until the file has the new role and the old address")
        func pendingEdits() async throws {
            try await TestCluster.withDaemons(nodes: 2) { group in
                func check(appending line: String) async throws -> ProcessRun {
                    let config = try #require(group[0].directory.read("redis.conf"))
                    try group[0].directory.write(config + "\n\(line)\n", to: "redis.conf")
                    return try await group.doctor("ok-to-stop", group[0].name, group[0].name)
                }
                #expect(try await check(appending: "maxmemory 1gb").exit == 1)
                // The pending edit keeps the new role from being saved.
                #expect(try await group.applyMaintenance("drain", group[0].name, "--wait", "1m").exit == 3)
                let line = "replicaof 127.0.0.1 \(group[1].port)"
                let refused = try await check(appending: "")
                #expect(refused.exit == 1 && refused.output.contains(line), "\(refused.text)")
                let accepted = try await check(appending: line)
                #expect(accepted.exit == 0 && accepted.output.contains("maxmemory"), "\(accepted.text)")
                #expect(try await check(appending: "bind 127.0.0.9").exit == 1)
            }
        }

        @Test("pending edits survive a Sentinel failover, even if rcdoctor is killed", arguments: [false, true])
        func editsUnderSentinel(isKilled: Bool) async throws {
            try await TestCluster.withDaemons(nodes: 3, topology: .replication(sentinels: 3)) { group in
                for node in group.members {
                    let config = try #require(node.directory.read("redis.conf"))
                    try node.directory.write(config + "\nhz 25\n", to: "redis.conf")
                }
                let drain = ["drain", group[0].name, group[0].name, "--wait", "1m", "--apply", "--yes"]
                // The fourth line of the journal records that the failover was sent.
                var run = try await group.doctor(drain, environment: isKilled ? ["RCDOCTOR_TEST_DIE_AFTER": "4"] : [:])
                if isKilled { run = try await group.doctor("fix", "--resume", "--yes") }
                try #require(run.exit == 0, "\(run.text)")
                let master = try #require(try group.members.first { try $0.info("role") == "master" })
                for node in group.members {
                    let lines = try #require(node.directory.read("redis.conf")).split(separator: "\n").map(String.init)
                    let role = node.port == master.port ? [] : ["replicaof 127.0.0.1 \(master.port)"]
                    #expect(lines.contains("hz 25"))
                    #expect(lines.filter { $0.hasPrefix("replicaof") } == role)
                }
                let check = try await group.doctor("ok-to-stop", master.name, group[0].name, "--wait", "1m")
                #expect(check.exit == 0, "\(check.text)")
            }
        }

        @Test("a second signal does not end a Sentinel handover while there could be two masters")
        func repeatedSignal() async throws {
            try await TestCluster.withDaemons(nodes: 2, topology: .replication(sentinels: 3)) { group in
                // The Sentinels' promotion has no effect, so the handover waits until the test promotes the replica.
                for sentinel in group.sentinels {
                    for command in ["SLAVEOF", "REPLICAOF"] {
                        try sentinel.execute("SENTINEL", "SET", "main", "rename-command", command, "EXISTS")
                    }
                }
                let drain = try group.startDoctor([
                    "drain", group[0].name, group[0].name, "--wait", "1m", "--apply", "--yes", "--no-host",
                ])
                try await wait(for: "the Sentinel's promotion") { try group[1].calls(of: "exists") > 0 }
                drain.process.signal(SIGINT)
                drain.process.signal(SIGTERM)
                try await wait(for: "a reaction to the second signal") {
                    drain.errors.contains("can't be interrupted safely") || !drain.process.isRunning
                }
                try group[1].execute("REPLICAOF", "NO", "ONE")
                let run = try await drain.end()
                #expect(run.exit == 130, "\(run.text)")
                #expect(try group[0].info("role") == "slave", "\(run.text)")
            }
        }

        @Test("a replica that has evicted a few keys on its own is not promoted")
        func evictedKeys() async throws {
            try await TestCluster.withDaemons(nodes: 2) { group in
                try group[0].execute("SET", "session", "1", "EX", "9000")
                try group[0].writeKeys(count: 50, prefix: "key", replicas: 1)
                try group[1].execute("CONFIG", "SET", "replica-ignore-maxmemory", "no")
                try group[1].execute("CONFIG", "SET", "maxmemory-policy", "volatile-lru")
                try group[1].execute("CONFIG", "SET", "maxmemory", "1")
                try await wait(for: "the eviction") { try group[1].info("evicted_keys") == "1" }
                try group[1].execute("CONFIG", "SET", "maxmemory", "0")
                let run = try await group.applyMaintenance("drain", group[0].name)
                #expect(run.exit == 3)
                #expect(run.errors.contains("1 key"), "\(run.text)")
            }
        }

        @Test("a handover is repeated if the replica has stood for election a moment ago", .tags(.long))
        func backAndForth() async throws {
            try await TestCluster.with(nodeTimeout: 7000) { cluster in
                let (master, replicas) = try cluster.shards()[0]
                for node in [master, replicas[0], master] {
                    let run = try await cluster.applyMaintenance("drain", node.name, "--wait", "1m")
                    #expect(try run.exit == 0 && node.info("role") == "slave", "\(run.text)")
                    _ = try await cluster.applyMaintenance("drain", node.name, "--release")
                }
            }
        }

        @Test("a replica that has not synced is not promoted, and --wait waits for its sync")
        func waitsForSync() async throws {
            try await TestCluster.withDaemons(nodes: 6, topology: .cluster) { cluster in
                let (master, replicas) = try cluster.shards()[0]
                try await replicas[0].lockOut()
                let refused = try await cluster.applyMaintenance("drain", master.name)
                #expect(refused.exit == 3 && refused.errors.contains("has not synced"), "\(refused.text)")
                #expect(try master.info("role") == "master")
                let check = try cluster.startDoctor(["ok-to-stop", master.name, master.name, "--wait", "2m"])
                let drain = try cluster.startDoctor([
                    "drain", master.name, master.name, "--wait", "2m", "--apply", "--yes",
                ])
                #expect(try await cluster.doctor("ok-to-stop", master.name, master.name, "--wait", "2s").exit == 1)
                try replicas[0].execute("CONFIG", "SET", "masterauth", TestCluster.daemonPassword)
                for run in [try await drain.end(), try await check.end()] { #expect(run.exit == 0, "\(run.text)") }
                #expect(try master.info("role") == "slave")
            }
        }

        @Test("a Sentinel handover is refused while it could fail halfway, but not for a dead replica")
        func sentinelRefusals() async throws {
            try await TestCluster.withDaemons(nodes: 3, topology: .replication(sentinels: 3)) { group in
                func expectRefusal(of names: String, because phrase: String) async throws {
                    let run = try await group.applyMaintenance("drain", names)
                    #expect(run.exit == 3 && run.text.contains(phrase), "\(run.text)")
                    try group[0].execute("SET", "key", "value")
                }
                try await expectRefusal(of: "\(group[0].name),\(group[1].name)", because: "replica-priority is 0")
                for node in group.members { try node.execute("ACL", "SETUSER", "default", "-replicaof") }
                try await expectRefusal(of: group[0].name, because: "NOPERM")
                for node in group.members { try node.execute("ACL", "SETUSER", "default", "+@all") }
                group[2].kill()
                let run = try await group.applyMaintenance("drain", group[0].name, "--wait", "1m")
                #expect(try run.exit == 0 && group[1].info("role") == "master", "\(run.text)")
            }
        }
    }
}
