import Foundation
import RESP
import TestSupport
import Testing

extension RealClusters {
    /// What a start of a master, or the claim that it is lost, is checked against.
    @Suite struct MasterStartTests {
        /// Leaves a stopped master with an old RDB file, and no trace of its replica.
        private func crashWithUnlistedReplica(_ group: TestCluster) async throws {
            _ = try await group.doctor("scan", group.names[0])
            let earlyLog = group[0].log
            try group[1].execute("REPLICAOF", "127.0.0.1", "\(group.ports[0])")
            try await wait(for: "the sync") { try group.linkStatus(of: group[1]) == "up" }
            try group[0].writeKeys(count: 10, prefix: "saved", replicas: 1)
            try await wait(for: "the fork of the sync to end") { try group[0].info("rdb_bgsave_in_progress") == "0" }
            try group[0].save()
            try group[0].writeKeys(count: 20, prefix: "later", replicas: 1)
            group[0].kill()
            try group[0].directory.write(earlyLog, to: "redis.log")
        }

        @Test("a replica that nothing lists is found before its master starts", arguments: ServerExecutable.sample)
        func unlistedReplica(server: ServerExecutable) async throws {
            try await TestCluster.withDaemons(nodes: 2, topology: .unconnected, executables: [server.realPath]) {
                group in
                try await crashWithUnlistedReplica(group)
                let writer = RetryingWriter(to: group[0])
                let fix = try await group.doctor("fix", group.names[0], "--apply", "--yes")
                writer.stop()
                #expect(fix.exit == 0, "\(fix.text)")
                #expect(try group[0].info("role") == "master")
                #expect(try group[0].ask("EXISTS", "later19").integer == 1, "\(fix.text)")
                #expect(try writer.keysMissing(on: group[0]) == [])
                let threshold = "slowlog-log-slower-than"
                #expect(try group[0].ask("CONFIG", "GET", threshold)[threshold]?.string == "60000000")
            }
        }

        @Test(
            "a start waits for the replica that the log names, until it returns or is lost",
            arguments: [false, true]
        )
        func lateReplica(isLost: Bool) async throws {
            try await TestCluster.withDaemons(nodes: 2, settings: { _ in ["save 3600 1"] }) { group in
                try group[0].writeKeys(count: 10, prefix: "saved", replicas: 1)
                try await wait(for: "the fork of the sync to end") {
                    try group[0].info("rdb_bgsave_in_progress") == "0"
                }
                try group[0].save()
                try group[0].writeKeys(count: 20, prefix: "later", replicas: 1)
                try group[1].save()
                for server in group.members { server.kill() }
                let away = group.directory.file("away")
                try FileManager.default.moveItem(atPath: group[1].path, toPath: away)
                let fix = ["fix", group.names[0], "--server-config", "\(group.names[0])=\(group[0].configFile)"]
                let held = try await group.doctor(fix + ["--apply", "--yes"])
                #expect(!group[0].isRunning, "\(held.text)")
                let commands = held.output.matches(of: /(?m)^ +(rcdoctor fix .*)$/).map { "\($0.1) --yes" }
                try #require(commands.count == 2, "\(held.text)")

                if !isLost {
                    try FileManager.default.moveItem(atPath: away, toPath: group[1].path)
                    try await group[1].start()
                }
                let run = try await group.shell(commands[isLost ? 1 : 0])
                #expect(try group[0].keyCount() == (isLost ? 10 : 30), "\(run.text)")
            }
        }

        @Test("if rcdoctor is killed while it listens for replicas, nothing is left at the address")
        func killedWhileListening() async throws {
            try await TestCluster.withDaemons(nodes: 2, topology: .unconnected) { group in
                try await crashWithUnlistedReplica(group)
                let run = try group.startDoctor(["fix", group.names[0], "--apply", "--yes"])
                try await wait(for: "the stand-in") { (try? group[0].ask("GET", "saved0"))?.error?.code == "LOADING" }
                run.process.signal(SIGKILL)
                _ = try await run.end()
                try await wait(for: "the stand-in to exit") { !group[0].isRunning }
                #expect(try group[1].keyCount() == 30)
            }
        }

        @Test(
            "a master that should have data files and has none starts only with consent",
            arguments: [("appendonly yes", false), ("save 3600 1", false), ("appendonly no", true)]
        )
        func missingFiles(setting: String, starts: Bool) async throws {
            try await TestCluster.withDaemons(nodes: 1, settings: { _ in [setting] }) { group in
                try group[0].writeKeys(count: 10, prefix: "key")
                if !starts { try group[0].save() }
                _ = try await group.doctor("scan", group.names[0])
                group[0].kill()
                _ = try await group.shell("cd \(group[0].path) && rm -rf appendonly* dump.rdb")

                let fix = try await group.doctor("fix", group.names[0], "--apply", "--yes")
                #expect(group[0].isRunning == starts, "\(fix.text)")
                #expect(fix.output.contains(/has\s+no\s+data\s+files/) == !starts, "\(fix.text)")
            }
        }

        @Test("a master that crashed before its first save starts with a plain yes")
        func neverSaved() async throws {
            try await TestCluster.withDaemons(nodes: 1, settings: { _ in ["save 3600 1"] }) { group in
                _ = try await group.doctor("scan", group.names[0])
                group[0].kill()
                let fix = try await group.doctor("fix", group.names[0], "--apply", "--yes")
                #expect(group[0].isRunning, "\(fix.text)")
            }
        }

        @Test("a scan reports a lost master that has returned, and is not affected while it stays away")
        func lostMasterReturns() async throws {
            try await TestCluster.withDaemons(nodes: 2) { group in
                try group[0].writeKeys(count: 10, prefix: "key", replicas: 1)
                try group[0].save()
                group[0].kill()
                let fix = try await group.doctor("fix", group.names[1], "--gone", group.names[0], "--apply", "--yes")
                try #require(try group[1].info("role") == "master", "\(fix.text)")
                let quiet = try await group.doctor("scan", group.names[1], "--no-host")
                #expect(quiet.output.contains("1 of 1 node responded"), "\(quiet.text)")

                try await group[0].start()
                let scan = try await group.doctor("scan", group.names[1], "--no-host")
                #expect(scan.exit == 1, "\(scan.text)")
                #expect(scan.output.contains("replication/two-masters"), "\(scan.text)")
            }
        }
    }
}
