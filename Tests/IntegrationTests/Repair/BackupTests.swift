import ClusterModel
import Foundation
import RESP
import TestSupport
import Testing

extension RealClusters {
    /// How later commands find a backup, and what a restore can read.
    @Suite struct BackupTests {
        private func executable(_ name: String) throws -> String {
            try #require(ServerExecutable.here.first { $0.name == name }?.path)
        }

        private func restoreCommand(in run: ProcessRun) throws -> String {
            String(try #require(run.nextStep.firstMatch(of: /rcdoctor fix .*--restore.*/), "\(run.text)").0)
        }

        /// Restarts the master empty, writes to it, and kills a repair after its backup of the replica's 20 keys.
        ///
        /// - Returns: the path of the backup.
        private func backUpDivergedReplica(in group: TestCluster) async throws -> String {
            try group[0].writeKeys(count: 20, prefix: "old", replicas: 1)
            try await group[1].lockOut()
            group[0].kill()
            try await group[0].start()
            try group[0].execute("SET", "new", "value")
            // The third line of the journal records the backup.
            _ = try await group.doctor(
                ["fix", "--apply", "--allow", "destructive", "--confirm", group.names[1]] + group.names,
                environment: ["RCDOCTOR_TEST_DIE_AFTER": "3"]
            )
            let directory = group.stateDirectory + "/rcdoctor/copies/"
            let names = try FileManager.default.contentsOfDirectory(atPath: directory)
            return directory + (try #require(names.first { $0.hasSuffix(".aof") }))
        }

        private func sync(_ replica: TestServer) async throws {
            try replica.execute("CONFIG", "SET", "masterauth", TestCluster.daemonPassword)
            try await wait(for: "the sync") { try replica.info("master_link_status") == "up" }
        }

        @Test("the backup of an overwritten replica is the next step until it is restored", arguments: [false, true])
        func found(isDeleted: Bool) async throws {
            try await TestCluster.withDaemons(nodes: 2) { group in
                let backup = try await backUpDivergedReplica(in: group)
                let early = try await group.doctorOnAll("scan")
                #expect(!early.nextStep.contains(backup), "\(early.text)")

                try await sync(group[1])
                let scan = try await group.doctorOnAll("scan")
                #expect(scan.nextStep.contains("--restore \(backup)"), "\(scan.text)")
                let fix = try await group.doctorOnAll("fix", "--apply", "--yes")
                #expect(fix.exit == 1, "\(fix.text)")
                let command = try restoreCommand(in: fix)
                if isDeleted {
                    try FileManager.default.removeItem(atPath: backup)
                } else {
                    let restore = try await group.shell(command + " --yes")
                    #expect(restore.exit == 0, "\(restore.text)")
                    #expect(try group[0].keyCount() == 21)
                }
                let later = try await group.doctorOnAll("scan")
                #expect(!later.nextStep.contains(backup), "\(later.text)")
            }
        }

        @Test("a restore into another deployment leaves the backup as the next step of its own")
        func otherDeployment() async throws {
            try await TestCluster.withDaemons(nodes: 2) { group in
                let backup = try await backUpDivergedReplica(in: group)
                try await sync(group[1])
                try await TestServer.with(settings: ["requirepass \(TestCluster.daemonPassword)"]) { other in
                    let scan = try await group.doctor("scan", other.name)
                    #expect(!scan.nextStep.contains(backup), "\(scan.text)")
                    let restore = try await group.doctor("fix", other.name, "--restore", backup, "--yes")
                    #expect(restore.exit == 0, "\(restore.text)")
                }
                let scan = try await group.doctorOnAll("scan")
                #expect(scan.nextStep.contains("--restore \(backup)"), "\(scan.text)")
            }
        }

        @Test("the backup of a replica that was promoted afterwards is not the next step")
        func promoted() async throws {
            try await TestCluster.withDaemons(nodes: 2) { group in
                let backup = try await backUpDivergedReplica(in: group)
                try group[1].execute("REPLICAOF", "NO", "ONE")
                try group[1].ask("DEL", "old0")
                try group[0].execute("REPLICAOF", "127.0.0.1", "\(group.ports[1])")
                try await sync(group[0])
                let scan = try await group.doctorOnAll("scan")
                #expect(!scan.nextStep.contains(backup), "\(scan.text)")
            }
        }

        @Test("a restore reads large keys, high databases, TTLs and functions", arguments: ["dump.rdb", "aof"])
        func dataFiles(file: String) async throws {
            let isAOF = file == "aof"
            let settings = ["databases 2001", "rdbcompression no", "appenddirname aof"]
            let persistence = isAOF ? ["appendonly yes"] : []
            try await TestCluster.withDaemons(nodes: 1, settings: { _ in settings + persistence }) { group in
                let server = group[0]
                let size = 70 << 20
                let library = "#!lua name=kept\nredis.register_function('kept', function() return 1 end)"
                try server.askAll([
                    ["FUNCTION", "LOAD", library], ["SETRANGE", "large", "\(size - 1)", "x"],
                    ["SELECT", "2000"], ["HSET", "hash", "field", "value"], ["EXPIRE", "hash", "3600"], ["SAVE"],
                ])
                let backup = group.directory.file("backup")
                let copy = try await group.shell("mkdir -m 700 \(backup) && cp -R \(server.path)/\(file) \(backup)")
                try #require(copy.exit == 0, "\(copy.text)")
                let config =
                    isAOF
                    ? "appendonly yes\nappenddirname aof\nappendfilename \"appendonly.aof\"\n"
                    : "dbfilename \"dump.rdb\"\n"
                try group.directory.write(config, to: "backup/redis.conf")
                try server.askAll([["FLUSHALL"], ["FUNCTION", "FLUSH"]])

                let restore = try await group.doctorOnAll("fix", "--restore", backup, "--yes")
                #expect(restore.exit == 0, "\(restore.text)")
                #expect(try server.ask("STRLEN", "large").integer == Int64(size))
                #expect(try server.ask("FCALL", "kept", "0").integer == 1)
                let replies = try server.askAll([["SELECT", "2000"], ["HGET", "hash", "field"], ["TTL", "hash"]])
                #expect(replies[1].string == "value")
                #expect((1...3600).contains(try #require(replies[2].integer)))
            }
        }

        @Test("a restore says why its temporary server has not started")
        func corruptAOF() async throws {
            try await TestCluster.withDaemons(nodes: 1) { group in
                let backup = group.directory.file("backup")
                mkdir(backup, 0o700)
                try group.directory.write("appendonly yes\nappendfilename \"a.aof\"\n", to: "backup/redis.conf")
                try group.directory.write("not an AOF\n", to: "backup/a.aof")
                let restore = try await group.doctorOnAll("fix", "--restore", backup, "--yes")
                #expect(restore.exit == 66, "\(restore.text)")
                #expect(restore.text.contains(/Bad\s+file\s+format/), "\(restore.text)")
            }
        }

        /// Migrates one of 20 keys in slot 100 from the first to the second master, and leaves the slot open.
        private func beginMigration(in group: TestCluster) throws {
            let tag = TestCluster.key(inSlot: 100)
            try group[1].execute("CLUSTER", "SETSLOT", "100", "IMPORTING", try group.id(of: group[0]))
            try group[0].execute("CLUSTER", "SETSLOT", "100", "MIGRATING", try group.id(of: group[1]))
            let move = ["MIGRATE", "127.0.0.1", "\(group.ports[1])", "\(tag)0", "0", "5000"]
            try group[0].askAll([move + ["AUTH", TestCluster.daemonPassword]])
        }

        @Test(
            "migrated keys that remain only in the source's RDB file are restored, without its other deleted keys",
            .requires(.server(.redis88))
        )
        func rolledBackMigration() async throws {
            let server = try executable("redis-8.8.0")
            try await TestCluster.withDaemons(nodes: 3, topology: .cluster, executables: [server]) { group in
                let deleted = TestCluster.key(inSlot: 200)
                try group[0].writeKeys(count: 20, prefix: TestCluster.key(inSlot: 100))
                try group[0].execute("SET", deleted, "value")
                try group[1].writeKeys(count: 1, prefix: TestCluster.key(inSlot: 6_000))
                for index in [0, 1] { try group[index].save() }
                try group[0].ask("DEL", deleted)
                try beginMigration(in: group)
                group[1].kill()
                try await group[1].start()
                try await group.waitUntilSettled()

                // Without the file, the open slot has to stay as the evidence.
                let blind = try await group.doctorOnAll("fix", "--apply", "--yes", "--no-host")
                #expect(blind.exit == 1 && blind.nextStep.contains("--ssh"), "\(blind.text)")
                let fix = try await group.doctorOnAll("fix", "--apply", "--yes")
                #expect(fix.exit == 1, "\(fix.text)")
                let restore = try await group.shell(try restoreCommand(in: fix) + " --yes")
                #expect(restore.output.contains("1 key was restored"), "\(restore.text)")
                #expect(try group[0].ask("EXISTS", deleted).integer == 0)
                let again = try await group.doctorOnAll("fix", "--apply", "--yes")
                #expect(again.exit == 0, "\(again.text)")
            }
        }

        @Test(
            "the backup of a replica has the keys of a slot that its master was importing",
            .requires(.server(.redis72)),
            .requires(.server(.redis88)),
            .requires(.server(.valkey91)),
            arguments: ["redis-7.2.11", "redis-8.8.0", "valkey-9.1.0"]
        )
        func importingReplica(server: String) async throws {
            let path = try executable(server)
            try await TestCluster.withDaemons(nodes: 6, topology: .cluster, executables: [path]) { group in
                try group[0].writeKeys(count: 20, prefix: TestCluster.key(inSlot: 100))
                try beginMigration(in: group)
                let replica = try #require(
                    try group.members.first { try $0.info("master_port") == "\(group.ports[1])" }
                )
                try await wait(for: "the migrated key") { try replica.info("db0") != nil }
                try await replica.lockOut()
                try group[1].execute("FLUSHALL")

                let fix = try await group.doctorOnAll(
                    "fix",
                    "--apply",
                    "--allow",
                    "destructive",
                    "--confirm",
                    replica.name
                )
                let backup = try #require(fix.output.firstMatch(of: /--restore (\S+)/), "\(fix.text)").1
                let restore = try await group.doctorOnAll("fix", "--restore", String(backup), "--yes")
                #expect(restore.output.contains("1 key was restored"), "\(fix.text)\(restore.text)")
            }
        }
    }
}
