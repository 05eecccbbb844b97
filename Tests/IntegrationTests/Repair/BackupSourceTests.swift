import Foundation
import RESP
import TestSupport
import Testing

extension RealClusters {
    /// What a backup does to the server that sends it.
    @Suite struct BackupSourceTests {
        private func backUp(_ group: TestCluster, options: String...) async throws -> ProcessRun {
            try await group.doctor(["backup", group[0].name, group.directory.file(UUID().uuidString)] + options)
        }

        private func expectRefusal(_ run: ProcessRun, naming setting: String, in group: TestCluster) throws {
            #expect(run.exit == 3, "\(run.text)")
            #expect(run.errors.contains(setting), "\(run.text)")
            #expect(run.errors.contains("--allow destructive"), "\(run.text)")
            #expect(try group[0].info("sync_full") == "0")
        }

        @Test("a server without persistence gets no RDB file, unless the operator allows it")
        func newFile() async throws {
            try await TestCluster.withDaemons(nodes: 1, settings: { _ in ["repl-diskless-sync no"] }) { group in
                try group[0].writeKeys(count: 10, prefix: "key")
                try expectRefusal(try await backUp(group), naming: "repl-diskless-sync", in: group)
                // INFO does not tell a save in the first seconds from the start.
                try await wait(for: "an uptime of 3 s") { try Int(group[0].info("uptime_in_seconds") ?? "") ?? 0 >= 3 }
                #expect(try await backUp(group, options: "--allow", "destructive").exit == 0)
                // Now that the server has a file, a newer one does no harm.
                #expect(try await backUp(group).exit == 0)
                try group[0].execute("CONFIG", "SET", "rdb-del-sync-files", "yes")
                #expect(try await backUp(group).errors.contains("would delete"))
            }
        }

        @Test("an RDB file that the server has not loaded is kept, also if it can't be seen", arguments: [true, false])
        func unloadedFile(seesHost: Bool) async throws {
            try await TestCluster.withDaemons(nodes: 1, settings: { _ in ["repl-diskless-sync no"] }) { group in
                try group[0].writeKeys(count: 10, prefix: "key")
                try group[0].save()
                group[0].kill()
                try group[0].appendToConfig("appendonly yes")
                try await group[0].start()
                let run = seesHost ? try await backUp(group) : try await backUp(group, options: "--no-host")
                try expectRefusal(run, naming: "repl-diskless-sync", in: group)
            }
        }

        @Test("a backlog that would evict keys is not created")
        func backlog() async throws {
            let settings = ["maxmemory 12mb", "maxmemory-policy allkeys-lru", "repl-backlog-size 10mb"]
            try await TestCluster.withDaemons(nodes: 1, settings: { _ in settings }) { group in
                try group[0].writeKeys(count: 500, prefix: "key", size: 8000)
                try expectRefusal(try await backUp(group), naming: "repl-backlog-size", in: group)
                try group[0].execute("CONFIG", "SET", "repl-backlog-size", "1mb")
                #expect(try await backUp(group).exit == 0)
            }
        }

        @Test("a backup does not take the snapshot that an earlier client has caused")
        func earlierSnapshot() async throws {
            let settings = ["repl-diskless-sync no", "save 3600 1", "rdb-key-save-delay 50000"]
            try await TestCluster.withDaemons(nodes: 1, settings: { _ in settings }) { group in
                try group[0].writeKeys(count: 300, prefix: "key")
                let first = try group.startDoctor(["backup", group[0].name, group.directory.file("first")])
                try await wait(for: "the fork") { try group[0].info("rdb_bgsave_in_progress") == "1" }
                try group[0].execute("CONFIG", "SET", "rdb-key-save-delay", "0")
                try group[0].writeKeys(count: 100, prefix: "later")
                let run = try await backUp(group, options: "--json")
                #expect(run.output.contains(#""keys" : 400"#), "\(run.text)")
                #expect(try await first.end().exit == 0)
            }
        }
    }
}
