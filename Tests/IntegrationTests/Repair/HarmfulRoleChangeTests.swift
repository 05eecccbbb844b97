import Foundation
import RESP
import TestSupport
import Testing

extension RealClusters {
    /// Changes of roles and members whose preconditions concern other servers than the one that runs the command.
    @Suite struct HarmfulRoleChangeTests {
        @Test("no advice lifts the limit that fences a former master", arguments: ["appendonly no", "appendonly yes"])
        func fencedMaster(persistence: String) async throws {
            try await TestCluster.withDaemons(nodes: 3, settings: { _ in [persistence] }) { group in
                try group[0].writeKeys(count: 20, prefix: "key", replicas: 2)
                try group[0].save()
                group[0].kill()
                try group[1].execute("REPLICAOF", "NO", "ONE")
                try group[2].execute("REPLICAOF", "127.0.0.1", "\(group[1].port)")
                try group[0].appendToConfig("min-replicas-to-write 1")
                try await group[0].start()

                let rule = "replication/min-replicas-blocks-writes"
                let report = try await group.scan(from: group.names) { !$0.findings(of: rule).isEmpty }
                let advice = try #require(report.findings(of: rule).first?.fix?.adviceSteps)
                let command = try #require(advice.flatMap(\.commands).first { $0.contains("min-replicas-to-write 0") })
                #expect(command.hasPrefix("#"))
                let set = try await group.doctor(
                    ["set"] + group.names + ["min-replicas-to-write", "0", "--apply", "--yes"]
                )
                #expect(set.exit == 3, "\(set.text)")
                #expect(try group[0].ask("SET", "key", "stale").error != nil)
            }
        }

        @Test("a paused master stays paused after its replica was promoted")
        func pausedMaster() async throws {
            try await TestCluster.withDaemons(nodes: 2) { group in
                try group[0].execute("CLIENT", "PAUSE", "600000", "WRITE")
                try group[1].execute("REPLICAOF", "NO", "ONE")
                let fix = try await group.doctorOnAll("fix", "--only", "clients-paused", "--apply", "--yes")
                #expect(fix.text.contains("will not run CLIENT UNPAUSE"), "\(fix.text)")
            }
        }

        @Test("no role changes while a master has no room for its nodes.conf", .requires(.root))
        func fullDisk() async throws {
            try await TestCluster.withDaemons(nodes: 6, topology: .cluster) { cluster in
                let master = cluster[0]
                let replica = try #require(try cluster.shards().first { $0.master != master }?.replicas.first)
                master.kill()
                let mount =
                    "cd \(master.path) && mount -t tmpfs -o size=1m none \(master.path) && cp *.conf \(master.path)"
                try #require(try await cluster.shell(mount).exit == 0)
                defer {
                    // After the unmount, the server could not be found by its directory.
                    master.kill()
                    _ = try? Process.run(URL(filePath: "/bin/umount"), arguments: ["-l", master.path]).waitUntilExit()
                }
                try await master.start()
                _ = try await cluster.scan { $0.serious.isEmpty }
                _ = try await cluster.shell("cat /dev/zero >\(master.path)/filler")

                let failover = ["failover", master.name, replica.name, "--apply", "--yes"]
                let refused = try await cluster.doctor(failover)
                #expect(refused.text.contains("topology/nodes-conf-unwritable"), "\(refused.text)")
                #expect(try replica.info("role") == "slave")
                #expect(try await cluster.doctor("ok-to-stop", master.name, replica.name).exit == 1)

                try FileManager.default.removeItem(atPath: master.directory.file("filler"))
                let permitted = try await cluster.doctor(failover + ["--wait", "1m"])
                #expect(permitted.exit == 0, "\(permitted.text)")
                #expect(try master.info("role") == "master")
            }
        }

        @Test(
            "a crashed master does not become a replica of a newer server",
            .requires(.server(.redis72), .server(.redis88))
        )
        func newerReplica() async throws {
            let executables = [ServerExecutable.redis72.path, ServerExecutable.redis88.path]
            try await TestCluster.withDaemons(nodes: 2, executables: executables, settings: { _ in ["appendonly yes"] })
            {
                group in
                try group[0].writeKeys(count: 20, prefix: "key", replicas: 1)
                _ = try await group.doctorOnAll("scan")
                group[0].kill()
                let plan = try await group.doctorOnAll("fix")
                #expect(plan.text.contains("start the server"), "\(plan.text)")
                #expect(!plan.text.contains("REPLICAOF NO ONE"))

                try group[1].execute("REPLICAOF", "NO", "ONE")
                try group[0].appendToConfig("replicaof 127.0.0.1 \(group[1].port)")
                let fix = try await group.doctorOnAll("fix", "--apply", "--yes")
                #expect(fix.text.contains("upgrade"), "\(fix.text)")
                #expect(group[0].processID == nil)
            }
        }

        @Test(
            "a promotion ends an outage although an older replica can't follow",
            .requires(.server(.redis72), .server(.redis88))
        )
        func olderSibling() async throws {
            let executables = [ServerExecutable.redis72, .redis88, .redis72].map(\.path)
            try await TestCluster.withDaemons(nodes: 3, executables: executables) { group in
                try group[0].writeKeys(count: 20, prefix: "key", replicas: 2)
                group[0].kill()
                let names = group.names
                let fix = try await group.doctorOnAll(
                    "fix",
                    "--gone",
                    names[0],
                    "--promote",
                    names[1],
                    "--apply",
                    "--yes"
                )
                #expect(try group[1].info("role") == "master", "\(fix.text)")
                #expect(try group[2].info("master_port") == "\(group[0].port)")
            }
        }

        @Test(
            "there is no failover while a Sentinel lists a server by name and by address",
            .requires(.server(.redis72))
        )
        func listedTwice() async throws {
            let executables = [ServerExecutable.redis72.path]
            try await TestCluster.withDaemons(nodes: 2, topology: .replication(sentinels: 1), executables: executables)
            {
                group in
                let sentinel = group.sentinels[0]
                try sentinel.execute("SENTINEL", "REMOVE", "main")
                try sentinel.execute("SENTINEL", "CONFIG", "SET", "resolve-hostnames", "yes")
                try sentinel.execute("SENTINEL", "CONFIG", "SET", "announce-hostnames", "yes")
                try sentinel.execute("SENTINEL", "MONITOR", "main", "localhost", "\(group[0].port)", "1")
                try sentinel.execute("SENTINEL", "SET", "main", "auth-pass", TestCluster.daemonPassword)
                let first = try await group.doctor(
                    "drain",
                    sentinel.name,
                    group.names[0],
                    "--apply",
                    "--yes",
                    "--wait",
                    "1m"
                )
                try #require(first.exit == 0, "\(first.text)")
                try await wait(for: "the second entry") {
                    try sentinel.ask("SENTINEL", "REPLICAS", "main").array?.count == 2
                }

                _ = try await group.doctor("drain", sentinel.name, group.names[0], "--release", "--apply")
                let second = try await group.doctor("drain", sentinel.name, group.names[1], "--apply", "--yes")
                #expect(second.exit == 3, "\(second.text)")
                #expect(second.text.contains("replica-announce-ip"))
                #expect(try group[1].info("role") == "master")
            }
        }

        @Test("a replica that has missed a restart of its master does not replace the master's newer file")
        func missedRestart() async throws {
            try await TestCluster.withDaemons(nodes: 2) { group in
                try group[0].writeKeys(count: 20, prefix: "key", size: 10, replicas: 1)
                try await group[1].lockOut()
                try group[0].save()
                group[0].kill()
                try await group[0].start()
                try group[0].writeKeys(count: 20, prefix: "key", size: 20)
                try group[0].save()
                group[0].kill()

                let fix = try await group.doctorOnAll(
                    "fix",
                    "--apply",
                    "--allow",
                    "destructive",
                    "--confirm",
                    group.names[0]
                )
                try #require(group[0].processID != nil, "\(fix.text)")
                #expect(try group[0].ask("STRLEN", "key19").integer == 20, "\(fix.text)")
            }
        }

        @Test("a new RDB file with old data does not replace the data of a replica")
        func resavedSnapshot() async throws {
            try await TestCluster.withDaemons(nodes: 2) { group in
                try group[0].writeKeys(count: 200, prefix: "key", size: 10, replicas: 1)
                try group[0].save()
                try group[0].writeKeys(count: 200, prefix: "key", size: 20, replicas: 1)
                try await group[1].lockOut()
                group[0].kill()
                try await group[0].start()
                try group[0].save()
                group[0].kill()
                try group[1].execute("CONFIG", "SET", "masterauth", TestCluster.daemonPassword)

                let fix = try await group.doctorOnAll(
                    "fix",
                    "--apply",
                    "--allow",
                    "destructive",
                    "--confirm",
                    group.names[0]
                )
                #expect(try group[1].ask("STRLEN", "key199").integer == 20, "\(fix.text)")
                try #require(group[0].processID != nil, "\(fix.text)")
                #expect(try group[0].ask("STRLEN", "key199").integer == 20, "\(fix.text)")
                #expect(try group[0].info("role") == "master")
            }
        }
    }
}
