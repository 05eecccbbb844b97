import Foundation
import RESP
import TestSupport
import Testing

extension RealClusters {
    /// Which dataset a restore takes, and what it checks before and after its first write.
    @Suite struct RestoreTests {
        /// Runs the body with a backup of 6,000 keys of the first server, and an empty second server.
        private func withBackup(
            adding commands: [[String]] = [],
            body: (TestCluster, _ restore: [String]) async throws -> Void
        ) async throws {
            try await TestCluster.withDaemons(nodes: 2, topology: .unconnected, settings: { _ in ["databases 64"] }) {
                group in
                try group[0].writeKeys(count: 6000, prefix: "key")
                try group[0].askAll(commands)
                let backup = group.directory.file("backup")
                try #require(try await group.doctor("backup", group[0].name, backup).exit == 0)
                try await body(group, ["fix", group[1].name, "--restore", backup])
            }
        }

        @Test("of an AOF and an RDB file, one is taken only if it has all keys of the other", arguments: [true, false])
        func dataDirectory(hasDeletions: Bool) async throws {
            try await TestCluster.withDaemons(
                nodes: 2,
                topology: .unconnected,
                settings: { _ in ["appendonly yes", "appendfsync always"] }
            ) { group in
                try group[0].writeKeys(count: 10, prefix: "old")
                try group[0].save()
                try group[0].writeKeys(count: 5, prefix: "new")
                if hasDeletions { try group[0].ask("DEL", "old1") }
                var run = try await group.doctor("fix", group[1].name, "--restore", group[0].path, "--yes")
                if hasDeletions {
                    #expect(run.exit == 66, "\(run.text)")
                    #expect(run.errors.contains("--restore \(group[0].path)/dump.rdb"), "\(run.text)")
                    #expect(try group[1].keyCount() == 0)
                    let command = try #require(run.errors.firstMatch(of: /rcdoctor fix .*manifest.*/), "\(run.text)").0
                    run = try await group.shell(command + " --yes")
                }
                #expect(run.exit == 0, "\(run.text)")
                #expect(try group[1].keyCount() == group[0].keyCount())
            }
        }

        @Test("an AOF that is cut off is restored with status 1, and one with a rejected command is refused")
        func faultyAOF() async throws {
            try await TestCluster.withDaemons(nodes: 1) { group in
                func restore(ending: String) async throws -> ProcessRun {
                    let start = "*2\r\n$6\r\nSELECT\r\n$1\r\n0\r\n*3\r\n$3\r\nSET\r\n$1\r\nk\r\n$1\r\nv\r\n"
                    let file = try group.directory.write(bytes: Array((start + ending).utf8), to: "my file.aof")
                    return try await group.doctor("fix", group[0].name, "--restore", file, "--yes")
                }
                let rejected = try await restore(ending: "*4\r\n$3\r\nSET\r\n$1\r\nk\r\n$1\r\nw\r\n$3\r\nNEW\r\n")
                #expect(rejected.exit == 66, "\(rejected.text)")
                #expect(rejected.errors.contains("--server"), "\(rejected.text)")
                let cut = try await restore(
                    ending: "*3\r\n$3\r\nSET\r\n$1\r\nl\r\n$9000000\r\n" + String(repeating: "x", count: 2 << 20)
                )
                #expect(cut.exit == 1, "\(cut.text)")
                #expect(try group[0].keyCount() == 1)
            }
        }

        @Test("values that grow on the target stop the restore before it evicts a key")
        func growth() async throws {
            let fields = (0..<900).flatMap { ["\($0)", "1"] }
            let hashes =
                [["CONFIG", "SET", "hash-max-listpack-entries", "1000"]]
                + (0..<300).map { ["HSET", "hash\($0)"] + fields }
            try await withBackup(adding: hashes) { group, restore in
                try group[1].execute("CONFIG", "SET", "maxmemory", "8mb", "maxmemory-policy", "allkeys-lru")
                let run = try await group.doctor(restore + ["--yes"])
                #expect(run.errors.contains("It had written"), "\(run.text)")
                #expect(try group[1].info("evicted_keys") == "0")
            }
        }

        @Test("a dry run changes nothing, and prints the command for the same keys")
        func dryRun() async throws {
            try await withBackup { group, restore in
                let run = try await group.doctor(
                    restore + ["--match", "key1?", "--match", "key7", "--dry-run", "--yes"]
                )
                #expect(run.exit == 1, "\(run.text)")
                #expect(try group[1].calls(of: "restore") == 0)
                let command = try #require(run.output.firstMatch(of: /rcdoctor fix .*/), "\(run.text)").0
                #expect(try await group.shell(command + " --yes").exit == 0)
                #expect(try group[1].keyCount() == 11)
                #expect(try await group.doctor(restore + ["--match", "typo*", "--yes"]).exit == 1)
            }
        }

        @Test(
            "a value above a limit stops the restore before its first write",
            arguments: ["proto-max-bulk-len", "client-query-buffer-limit"]
        )
        func limit(setting: String) async throws {
            let large = [
                ["CONFIG", "SET", "rdbcompression", "no"], ["SELECT", "1"], ["SETRANGE", "large", "2000000", "x"],
            ]
            try await withBackup(adding: large) { group, restore in
                try group[1].execute("CONFIG", "SET", setting, "1mb")
                let run = try await group.doctor(restore + ["--yes"])
                #expect(run.errors.contains(setting), "\(run.text)")
                #expect(try group[1].keyCount() == 0)
            }
        }

        @Test("a fault in a later file stops the restore before its first write")
        func laterFile() async throws {
            try await withBackup { group, restore in
                let damaged = try group.directory.write(bytes: Array("REDIS0010".utf8), to: "damaged.rdb")
                #expect(try await group.doctor(restore + ["--restore", damaged, "--yes"]).exit == 66)
                #expect(try group[1].keyCount() == 0)
            }
        }

        @Test("a restore that stops says what it wrote, and repeating it finishes the work")
        func stopped() async throws {
            try await withBackup(adding: [["SELECT", "1"], ["RPUSH", "forbidden", "a", "b", "c", "d"]]) {
                group,
                restore in
                try group[1].execute("ACL", "SETUSER", "default", "resetkeys", "%R~*", "~key*", "~rcdoctor*")
                let run = try await group.doctor(restore + ["--yes"])
                #expect(run.exit == 3, "\(run.text)")
                #expect(run.errors.contains("It had written 6,000 keys"), "\(run.text)")
                try group[1].execute("ACL", "SETUSER", "default", "allkeys")
                let again = try await group.doctor(restore + ["--yes"])
                #expect(again.exit == 0, "\(again.text)")
                #expect(again.output.contains("1 key was restored"), "\(again.text)")
            }
        }

        @Test("the databases don't get a connection each")
        func manyDatabases() async throws {
            try await withBackup(adding: (1..<64).flatMap { [["SELECT", "\($0)"], ["SET", "k", "v"]] }) {
                group,
                restore in
                try group[1].execute("CONFIG", "SET", "maxclients", "20")
                let run = try await group.doctor(restore + ["--yes"])
                #expect(run.output.contains("6063 keys were restored"), "\(run.text)")
            }
        }

        @Test("keys keep their idle times, which a comparison does not reset", .requires(.server(.redis72)))
        func idleTimes() async throws {
            try await TestCluster.withDaemons(nodes: 1, executables: [ServerExecutable.redis72.path]) { group in
                let key = [0xF8, 0x7F, 0xFF, 0, 1, UInt8(ascii: "k"), 1, UInt8(ascii: "v")]
                let bytes = Array("REDIS0011".utf8) + key + [0xFF] + [UInt8](repeating: 0, count: 8)
                let file = try group.directory.write(bytes: bytes, to: "idle.rdb")
                for _ in 1...2 {
                    #expect(try await group.doctor("fix", group[0].name, "--restore", file, "--yes").exit == 0)
                }
                #expect(try #require(group[0].ask("OBJECT", "IDLETIME", "k").integer) >= 16_000)
            }
        }
    }
}
