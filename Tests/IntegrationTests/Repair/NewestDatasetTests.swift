import Foundation
import RESP
import TestSupport
import Testing

extension RealClusters {
    /// Which of two datasets survives, if no replication ID relates them.
    @Suite struct NewestDatasetTests {
        private func sets(_ count: Int, prefix: String) -> [[String]] {
            (0..<count).map { ["SET", "{b}\(prefix)\($0)", "value"] }
        }

        private func deletes(_ count: Int, prefix: String) -> [[String]] {
            (0..<count).map { ["DEL", "{b}\(prefix)\($0)"] }
        }

        /// Keys of each type, in encodings that a rewrite or a sync changes.
        private var allTypes: [[String]] {
            let members = (0..<600).map(String.init)
            return [
                ["RPUSH", "{b}list"] + members, ["LTRIM", "{b}list", "3", "500"], ["SADD", "{b}set", "x"] + members,
                ["HSET", "{b}hash"] + members, ["HDEL", "{b}hash"] + members.dropFirst(20),
                ["ZADD", "{b}zset"] + members, ["ZREMRANGEBYRANK", "{b}zset", "5", "-1"],
                ["ZADD", "{b}zset", "0.1", "x"],
                ["XADD", "{b}stream", "*", "field", "value"], ["SET", "{b}session", "value", "EX", "9000"],
            ]
        }

        private func withPair(
            on executable: String = "redis-server",
            sentinels: Int = 0,
            replicaHasAOF: Bool = true,
            body: (TestCluster) async throws -> Void
        ) async throws {
            try await TestCluster.withDaemons(
                nodes: 2,
                topology: .replication(sentinels: sentinels),
                executables: [executable],
                settings: { $0 == 0 || replicaHasAOF ? ["appendonly yes"] : [] }
            ) { group in
                try await group[1].waitForAOF()
                try await body(group)
            }
        }

        private func cutLink(of group: TestCluster) async throws {
            try group[1].execute("CONFIG", "SET", "masterauth", "wrong")
            try group[0].ask("CLIENT", "KILL", "TYPE", "replica")
            try await wait(for: "the link to break") { try group.linkStatus(of: group[1]) == "down" }
        }

        // MARK: - A master that has crashed

        @Test(
            "after a power loss, the longer AOF wins with a plain yes, although the other is newer and has more keys",
            arguments: ServerExecutable.sample,
            [5, 1300]
        )
        func powerLoss(server: ServerExecutable, earlierWrites: Int) async throws {
            try await withPair(on: server.realPath) { group in
                try group[0].write(allTypes.suffix(2) + sets(earlierWrites, prefix: "old"))
                let syncedBytes = try group[0].aofBytes()
                try group[0].write(deletes(4, prefix: "old") + sets(1, prefix: "new"))
                group[0].kill()
                try group[0].truncateAOF(to: syncedBytes)

                let scan = try await group.doctorOnAll("scan")
                #expect(scan.nextStep.contains("--apply"), "\(scan.text)")
                #expect(!scan.nextStep.contains("--allow destructive"), "\(scan.text)")
                let fix = try await group.doctorOnAll("fix", "--apply", "--yes")
                #expect(fix.exit == 0, "\(fix.text)")
                #expect(try group[0].info("role") == "master")
                #expect(try group[0].keyCount() == earlierWrites - 1, "\(fix.text)")
            }
        }

        @Test("the AOF of a master wins against a replica that has missed its last writes")
        func stalledReplica() async throws {
            try await withPair { group in
                try group[0].write(sets(300, prefix: "old"))
                try await cutLink(of: group)
                try group[0].askAll(deletes(100, prefix: "old"))
                group[0].kill()
                try group[1].execute("CONFIG", "SET", "masterauth", TestCluster.daemonPassword)
                let fix = try await group.doctorOnAll("fix", "--apply", "--yes")
                #expect(fix.exit == 0, "\(fix.text)")
                #expect(try group[1].keyCount() == 200, "\(fix.text)")
            }
        }

        @Test("equal keys prove that nothing is lost, without a second AOF", arguments: ServerExecutable.sample)
        func equalKeys(server: ServerExecutable) async throws {
            try await withPair(on: server.realPath, replicaHasAOF: false) { group in
                try group[0].write(allTypes)
                // Only newer servers have fields with a TTL.
                let fields = (0..<600).map(String.init)
                try group[0].write([
                    ["HSET", "{b}fields"] + fields + fields.map { "x" + $0 }, ["HSET", "{b}few", "2", "x"],
                ])
                try group[0].askAll(["{b}fields", "{b}few"].map { ["HEXPIRE", $0, "9000", "FIELDS", "1", "2"] })
                try group[0].write([["DEL", "nothing"]])
                try group[0].ask("BGREWRITEAOF")
                try await group[0].waitForAOF()
                group[0].kill()
                let fix = try await group.doctorOnAll("fix", "--apply", "--yes")
                #expect(fix.exit == 0, "\(fix.text)")
                #expect(try group[0].keyCount() == 8)
            }
        }

        @Test("different keys don't show which dataset is newer, so neither is overwritten", arguments: [false, true])
        func differentKeys(hasDeleted: Bool) async throws {
            try await withPair(replicaHasAOF: false) { group in
                try group[0].write(sets(50, prefix: "old"))
                let syncedBytes = try group[0].aofBytes()
                try group[0].write(hasDeleted ? deletes(7, prefix: "old") : sets(7, prefix: "new"))
                group[0].kill()
                try group[0].truncateAOF(to: syncedBytes)

                let fix = try await group.doctorOnAll("fix", "--apply", "--yes")
                #expect(fix.exit == 3, "\(fix.text)")
                #expect(fix.output.contains(/\d:\s+7;/), "\(fix.text)")
                #expect(fix.nextStep.contains("--allow destructive"), "\(fix.text)")
                #expect(!group[0].isRunning)
                #expect(try group[1].keyCount() == (hasDeleted ? 43 : 57))

                let consent = ["--allow", "destructive", "--confirm", group.names[0]]
                let forced = try await group.doctor(["fix", "--apply"] + consent + group.names)
                #expect(try group[0].info("role") == "master", "\(forced.text)")
                #expect(try group[0].keyCount() == (hasDeleted ? 50 : 57), "\(forced.text)")
            }
        }

        @Test(
            "a repeated write, or a queue that was drained, does not make the older AOF win",
            arguments: [false, true]
        )
        func lookalikes(isDrained: Bool) async throws {
            try await withPair { group in
                let page = ["SET", "page", String(repeating: "x", count: 5000)]
                try group[0].write([["RPUSH", "jobs", "first"], page])
                let syncedBytes = try group[0].aofBytes()
                try group[0].write([["DEL", "jobs"]])
                if !isDrained {
                    try group[1].ask("BGREWRITEAOF")
                    try await group[1].waitForAOF()
                }
                try group[0].write([isDrained ? ["DEL", "page"] : page])
                group[0].kill()
                try group[0].truncateAOF(to: syncedBytes)
                let fix = try await group.doctorOnAll("fix", "--apply", "--yes")
                #expect(try group[1].ask("EXISTS", "jobs").integer == 0, "\(fix.text)")
            }
        }

        @Test("a replica wins against an RDB file from before its first sync, and the result names the backup")
        func snapshotBeforeSync() async throws {
            try await TestCluster.withDaemons(nodes: 2, topology: .unconnected) { group in
                try group[0].askAll(sets(10, prefix: "old") + [["SAVE"]])
                let savedAt = ContinuousClock.now
                try group[1].execute("REPLICAOF", "127.0.0.1", "\(group.ports[0])")
                try await wait(for: "the file to be clearly older") { ContinuousClock.now > savedAt + .seconds(5) }
                try group[0].write(sets(10, prefix: "new"))
                group[0].kill()
                let fix = try await group.doctorOnAll("fix", "--apply", "--yes")
                #expect((try? group[0].keyCount()) == 20, "\(fix.text)")
                #expect(fix.output.contains(/Backups:\s+\S+rcdoctor-copy-/), "\(fix.text)")
            }
        }

        // MARK: - A master that has restarted

        @Test(
            "a new password does not let a master with an outdated AOF overwrite its replica",
            arguments: [false, true]
        )
        func rollback(examinesHost: Bool) async throws {
            try await withPair { group in
                try group[0].write(sets(300, prefix: "old"))
                let syncedBytes = try group[0].aofBytes()
                try group[0].write(sets(40, prefix: "lost"))
                try await cutLink(of: group)
                group[0].kill()
                try group[0].truncateAOF(to: syncedBytes)
                try await group[0].start()
                try group[0].askAll(sets(90, prefix: "new"))

                let fix = try await group.doctor(
                    ["fix", "--apply", "--yes"] + group.names + (examinesHost ? [] : ["--no-host"])
                )
                #expect(fix.exit == 3, "\(fix.text)")
                #expect(try group[1].ask("EXISTS", "{b}lost39").integer == 1, "\(fix.text)")
                #expect(try group[1].ask("CONFIG", "GET", "masterauth")["masterauth"]?.string == "wrong")
            }
        }

        @Test(
            "a master that has restarted with all its data syncs its replica with a plain yes",
            arguments: [false, true]
        )
        func cleanRestart(examinesHost: Bool) async throws {
            try await withPair { group in
                try group[0].write(allTypes + sets(300, prefix: "old"))
                try await cutLink(of: group)
                group[0].kill()
                try await group[0].start()
                // Only the AOFs show that later writes are the newer ones.
                if examinesHost { try group[0].askAll(deletes(100, prefix: "old")) }

                let fix = try await group.doctor(
                    ["fix", "--apply", "--yes"] + group.names + (examinesHost ? [] : ["--no-host"])
                )
                #expect(try group.linkStatus(of: group[1]) == "up", "\(fix.text)")
                #expect(!fix.output.contains("can't prove"), "\(fix.text)")
            }
        }

        // MARK: - A master that was replaced

        private func failOver(_ group: TestCluster) async throws {
            group[0].kill()
            try await wait(for: "the failover") {
                _ = try group.sentinels[0].ask("SENTINEL", "FAILOVER", "main")
                return try group.sentinels[0].ask("SENTINEL", "MASTER", "main")["port"]?.string == "\(group.ports[1])"
            }
        }

        @Test("what a successor has updated, deleted or expired is not a divergence", arguments: [false, true])
        func rejoin(isRewritten: Bool) async throws {
            try await withPair(sentinels: 1) { group in
                try group[0].write(sets(300, prefix: "old") + [["SET", "brief", "value", "PX", "1500"]])
                try await failOver(group)
                let changes = [["SET", "{b}old200", "changed"], ["PEXPIRE", "{b}old201", "1"]]
                try group[1].askAll(deletes(100, prefix: "old") + changes)
                try await wait(for: "the keys to expire") { try group[1].keyCount() == 199 }
                if isRewritten {
                    try group[1].ask("BGREWRITEAOF")
                    try await group[1].waitForAOF()
                }

                let fix = try await group.doctor("fix", group.sentinels[0].name, "--apply", "--yes")
                try #require(group[0].isRunning, "\(fix.text)")
                try await wait(for: "the sync") { try group[0].keyCount() == 199 }
                #expect(fix.output.contains("backup saved"), "\(fix.text)")
                let namesBackup = fix.output.contains(/can't\s+prove[^$]*Backups:\s+\S+rcdoctor-copy-/)
                #expect(namesBackup == isRewritten, "\(fix.text)")
            }
        }

        @Test("an old master with writes that its successor never received stays stopped", arguments: [false, true])
        func lostWrites(replicaHasAOF: Bool) async throws {
            try await withPair(sentinels: 1, replicaHasAOF: replicaHasAOF) { group in
                try group[0].write(sets(300, prefix: "old"))
                try await cutLink(of: group)
                try group[0].askAll(sets(25, prefix: "lost"))
                try await failOver(group)
                try group[1].askAll(sets(60, prefix: "new") + (replicaHasAOF ? deletes(5, prefix: "old") : []))

                let fix = try await group.doctor("fix", group.sentinels[0].name, "--apply", "--yes")
                #expect(fix.exit == 3, "\(fix.text)")
                try #require(!group[0].isRunning, "\(fix.text)")

                let consent = ["--allow", "destructive", "--confirm", group.names[0]]
                let forced = try await group.doctor(["fix", group.sentinels[0].name, "--apply"] + consent)
                #expect(forced.exit == 1, "\(forced.text)")
                #expect(forced.nextStep.contains("--restore"), "\(forced.text)")
            }
        }

        @Test("a cluster serves clients again before anyone decides, and a later run still asks for the decision")
        func serviceFirst() async throws {
            try await TestCluster.withDaemons(
                nodes: 6,
                topology: .cluster,
                settings: { $0 == 0 ? ["appendonly yes"] : ["cluster-node-timeout 600000"] }
            ) { group in
                let replica = try #require(try group.shards().first { $0.master == group[0] }?.replicas.first)
                try group[0].write(sets(50, prefix: "old"))
                let syncedBytes = try group[0].aofBytes()
                try group[0].write(deletes(7, prefix: "old"))
                group[0].kill()
                try group[0].truncateAOF(to: syncedBytes)

                for _ in 0..<2 {
                    let fix = try await group.doctor("fix", group.names[1], "--apply", "--yes")
                    #expect(fix.exit == 3, "\(fix.text)")
                    #expect(try replica.ask("SET", "{b}new", "value").isOK, "\(fix.text)")
                    #expect(!group[0].isRunning, "\(fix.text)")
                }
            }
        }
    }
}
