import Foundation
import RESP
import TestSupport
import Testing

extension RealClusters {
    /// Recoveries outside a cluster, where a server accepts writes as soon as it runs as a master.
    @Suite struct BusyRecoveryTests {
        private func config(of server: TestServer) throws -> String {
            try #require(server.directory.read("redis.conf"))
        }

        private func restoreCommand(in run: ProcessRun) throws -> String {
            String(try #require(run.nextStep.firstMatch(of: /rcdoctor fix .*--restore.*/), "\(run.text)").0)
        }

        @Test("after a rotation with ACL SETUSER, a recovery does not use the retired password in requirepass")
        func retiredPassword() async throws {
            try await TestCluster.withDaemons(nodes: 3) { group in
                try group[0].writeKeys(count: 20, prefix: "key", replicas: 2)
                for server in group.members {
                    try server.execute("ACL", "SETUSER", "default", ">rotated-pass", "<\(TestCluster.daemonPassword)")
                }
                group[0].kill()
                let fix = try await group.shell(
                    "REDISCLI_AUTH=rotated-pass rcdoctor fix \(group.names[1]) \(group.names[2]) "
                        + "--gone \(group.names[0]) --promote \(group.names[1]) --apply --yes"
                )
                #expect(try group[1].info("role", password: "rotated-pass") == "master", "\(fix.text)")
                #expect(try group.linkStatus(of: group[2], password: "rotated-pass") == "up", "\(fix.text)")
                #expect(try !group.journals().contains("rotated-pass"))
            }
        }

        @Test("after a kill before the hand-back, repeating the repair gives the master its role back")
        func interrupted() async throws {
            try await TestCluster.withDaemons(nodes: 2) { group in
                try group[0].writeKeys(count: 20, prefix: "key", replicas: 1)
                group[0].kill()
                // Two lines open the journal, and the edit, the start and the promotion have three lines each.
                _ = try await group.shell("RCDOCTOR_TEST_DIE_AFTER=11 rcdoctor fix \(group.names[1]) --apply --yes")
                try await wait(for: "the sync") { try group[0].info("master_link_status") == "up" }
                let again = try await group.doctorOnAll("fix", "--apply", "--yes")
                #expect(again.exit == 0, "\(again.text)")
                #expect(try group[0].info("role") == "master")
                #expect(try group[0].keyCount() == 20)
            }
        }

        @Test("without a quorum, the former master starts as a replica, also after another restart")
        func sentinelWithoutQuorum() async throws {
            try await TestCluster.withDaemons(nodes: 2, topology: .replication(sentinels: 3)) { group in
                try group[0].writeKeys(count: 20, prefix: "key", replicas: 1)
                for server in [group.sentinels[0], group.sentinels[1], group[0]] { server.kill() }
                let writer = RetryingWriter(to: group[0])
                defer { writer.stop() }

                let fix = try await group.doctor("fix", group.sentinels[2].name, "--apply", "--yes")
                try #require(group[0].isRunning, "\(fix.text)")
                group[0].kill()
                try await group[0].start()
                try await wait(for: "the sync: \(fix.text)") { try group[0].keyCount() == 20 }
                #expect(writer.acknowledged == [])
            }
        }

        @Test("Sentinels that reject the password block the recovery, and the next step asks for their password")
        func lockedSentinel() async throws {
            try await TestCluster.withDaemons(nodes: 2, topology: .replication(sentinels: 1)) { group in
                try group[0].writeKeys(count: 20, prefix: "key", replicas: 1)
                try await wait(for: "the Sentinel to connect") {
                    try group[1].ask("CLIENT", "LIST").string?.contains("name=sentinel-") == true
                }
                try group.sentinels[0].execute("ACL", "SETUSER", "default", ">another-password")
                group[0].kill()
                let fix = try await group.doctorOnAll("fix", "--apply", "--yes")
                #expect(!group[0].isRunning, "\(fix.text)")
                #expect(try group[1].info("role") == "slave")
                #expect(fix.nextStep.contains("--sentinel-password-file=FILE"), "\(fix.text)")
                let anonymous = try await group.shell("env -u REDISCLI_AUTH rcdoctor scan \(group.sentinels[0].name)")
                #expect(anonymous.errors.contains("requires a password"), "\(anonymous.text)")
            }
        }

        @Test("a replica that only the last scan lists blocks the recovery until it is declared lost")
        func rememberedReplica() async throws {
            try await TestCluster.withDaemons(nodes: 3) { group in
                try group[0].writeKeys(count: 20, prefix: "key", replicas: 2)
                _ = try await group.doctor("scan", group.names[0])
                group[0].kill()
                group[2].freeze()
                let blocked = try await group.doctor("fix", group.names[1], "--apply", "--yes")
                #expect(!group[0].isRunning, "\(blocked.text)")
                #expect(blocked.nextStep.contains(group.names[2]), "\(blocked.text)")

                let gone = ["fix", group.names[1], "--gone", group.names[2], "--apply", "--yes"]
                let refused = try await group.doctor(gone)
                #expect(refused.errors.contains(/host\s+shows\s+that\s+the\s+server/), "\(refused.text)")
                group[2].kill()
                let fix = try await group.doctor(gone)
                #expect((try? group[0].keyCount()) == 20, "\(fix.text)")
            }
        }

        @Test("if everything is down, one Sentinel's address leads to the newest data and to all other members")
        func everythingDown() async throws {
            try await TestCluster.withDaemons(nodes: 3, topology: .replication(sentinels: 3)) { group in
                _ = try await group.doctor("scan", group.sentinels[0].name)
                try group[0].writeKeys(count: 20, prefix: "key", replicas: 2)
                try group[2].save()
                for server in group.sentinels + group.members { server.kill() }
                let fix = try await group.doctor("fix", group.sentinels[0].name, "--apply", "--yes")
                #expect((try? group[0].keyCount()) == 20, "\(fix.text)")
                #expect((group.members + group.sentinels).allSatisfy { $0.isRunning }, "\(fix.text)")
            }
        }

        @Test("a running Sentinel that has missed a failover does not decide the roles")
        func staleSentinel() async throws {
            try await TestCluster.withDaemons(nodes: 2, topology: .replication(sentinels: 3)) { group in
                try group[0].writeKeys(count: 20, prefix: "old", replicas: 1)
                try group[0].save()
                _ = try await group.doctor("scan", group.sentinels[0].name)
                for server in [group.sentinels[0], group[0]] { server.kill() }
                try await wait(for: "the failover to begin") {
                    try group.sentinels[1].ask("SENTINEL", "FAILOVER", "main").isOK || group[1].info("role") == "master"
                }
                try await wait(for: "the failover") {
                    try group.sentinels[1].ask("SENTINEL", "MASTER", "main")["port"]?.string == "\(group.ports[1])"
                }
                try group[1].writeKeys(count: 20, prefix: "new")
                try group[1].save()
                for server in [group.sentinels[1], group.sentinels[2], group[1]] { server.kill() }
                try await group.sentinels[0].start()
                let plan = try await group.doctor("fix", group.sentinels[0].name)
                #expect(plan.output.contains("--sentinel"), "\(plan.text)")
                #expect(!plan.output.contains(/replicaof\s+127\.0\.0\.1\s+\d+/), "\(plan.text)")
            }
        }

        @Test("a master whose replica was promoted manually does not return as a second master")
        func promotedManually() async throws {
            try await TestCluster.withDaemons(nodes: 3) { group in
                try group[0].writeKeys(count: 20, prefix: "key", replicas: 2)
                try group[0].save()
                group[0].kill()
                try group[1].execute("REPLICAOF", "NO", "ONE")
                let fix = try await group.doctorOnAll("fix", "--apply", "--yes")
                #expect((try? group[0].info("master_port")) == "\(group.ports[1])", "\(fix.text)")
            }
        }

        @Test("a replica is backed up before a restarted master overwrites it, and the next step restores its keys")
        func pendingSync() async throws {
            try await TestCluster.withDaemons(nodes: 2) { group in
                try group[0].writeKeys(count: 20, prefix: "key", replicas: 1)
                group[0].kill()
                let delay = "\nrepl-diskless-sync yes\nrepl-diskless-sync-delay 600\n"
                try group[0].directory.write(try config(of: group[0]) + delay, to: "redis.conf")
                try await group[0].start()
                try group[0].execute("SET", "key0", "newer")
                try await wait(for: "the replica to connect") { try group[0].info("connected_slaves") == "1" }
                #expect(try await group.doctorOnAll("scan").nextStep.contains("--apply"))

                let fix = try await group.doctorOnAll("fix", "--apply", "--yes")
                #expect(fix.exit == 1, "\(fix.text)")
                let restore = try await group.shell(try restoreCommand(in: fix) + " --yes")
                #expect(try group[0].keyCount() == 20, "\(restore.text)")
                #expect(try group[0].ask("GET", "key0").string == "newer")
            }
        }

        @Test("the advice to resume a hung replica warns if its master has restarted without data")
        func hungReplica() async throws {
            try await TestCluster.withDaemons(nodes: 3) { group in
                try group[0].writeKeys(count: 20, prefix: "key", replicas: 2)
                _ = try await group.doctorOnAll("scan")
                group[2].freeze()
                group[0].kill()
                try await group[0].start()
                try await wait(for: "the sync") {
                    try group[1].keyCount() == 0 && group[1].info("master_link_status") == "up"
                }
                let scan = try await group.doctorOnAll("scan")
                #expect(scan.nextStep.contains("\(group.names[2]) may still hold data"), "\(scan.text)")
            }
        }

        @Test("one command restores several backups of data files, also through a shell on their host")
        func severalBackups() async throws {
            try await TestCluster.withDaemons(nodes: 1) { group in
                let server = group[0]
                let library = "#!lua name=lib\nredis.register_function('one', function() return 1 end)"
                let hasFunctions = try server.ask("FUNCTION", "LOAD", library).error == nil
                for name in ["first", "second"] {
                    try server.writeKeys(count: 30, prefix: name)
                    try server.askAll([["SELECT", "3"], ["SET", name, "a\r\n\0b", "EX", "9000"], ["SAVE"]])
                    let directory = group.directory.file(name)
                    _ = try await group.shell(
                        "mkdir -m 700 \(directory) && cp \(server.path)/dump.rdb \(directory) && : >\(directory)/redis.conf"
                    )
                    try server.askAll([["FLUSHALL"], ["FUNCTION", "FLUSH"]])
                }
                let restore = try await group.shell(
                    "rcdoctor fix \(server.name) --via 'env HOST={host}' --yes --restore \(group.directory.file("first")) "
                        + "--restore \(server.name)=\(group.directory.file("second"))"
                )
                #expect(try server.keyCount() == 60, "\(restore.text)")
                let replies = try server.askAll([["SELECT", "3"], ["GET", "second"], ["TTL", "first"]])
                #expect(replies[1].string == "a\r\n\0b")
                #expect((8000...9000).contains(replies[2].integer ?? 0))
                #expect(try server.ask("FCALL", "one", "0").integer == (hasFunctions ? 1 : nil))
            }
        }
    }
}
