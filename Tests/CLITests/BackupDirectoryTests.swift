import CommandSupport
import Foundation
import TestSupport
import Testing

/// `scan`, `keys` and `fix --restore` judge a backup directory alike.
@Suite struct BackupDirectoryTests {
    /// Runs a shell command in a copy of a backup from 3.0.0, and then each command on that copy.
    private func runs(after change: String) async throws -> (scan: ProcessRun, keys: ProcessRun, restore: ProcessRun) {
        let directory = try TemporaryDirectory("backup")
        defer { directory.remove() }
        let backup = directory.file("backup")
        let stored = try ProjectDirectory.url().appending(path: "fixtures/stored/3.0.0/backup").path
        try FileManager.default.copyItem(atPath: stored, toPath: backup)
        let changed = try await ProcessRun.start("sh", arguments: ["-c", "cd \(backup) && " + change]).end()
        try #require(changed.exit == 0, "\(changed.text)")
        return (
            try await directory.jsonScan([backup]), try await directory.run(["keys", backup]),
            try await directory.run(["fix", "--restore", backup, "--dry-run"])
        )
    }

    /// Turns the backup into one of `redis-cli --cluster backup`, which has no origin to connect to.
    private static let toNodesJSON = """
        slots() { grep '"slots"' manifest.json | sed -n "$1"'{s/.*: "//;s/".*//;s/,/],[/g;s/-/,/g;p}'; }
        node() { echo '{"name":"'$1'","host":"h","port":1,"replicate":null,"slots":[['$(slots $1)']]}'; }
        echo "[$(node 1),$(node 2)]" >nodes.json && rm manifest.json
        mv shard-1.rdb redis-node-h-1-1.rdb && mv shard-2.rdb redis-node-h-1-2.rdb

        """

    @Test("a whole backup is verified and read")
    func whole() async throws {
        let (scan, keys, restore) = try await runs(after: Self.toNodesJSON)
        #expect(scan.exit == 0, "\(scan.text)")
        #expect(scan.output.contains("2 files with 27 keys, verified"), "\(scan.text)")
        #expect(keys.exit == 0, "\(keys.text)")
        #expect(restore.errors.contains("Specify the target"), "\(restore.text)")
    }

    @Test(
        "a directory that differs from its listing is reported and refused",
        arguments: [
            ("rm shard-2.rdb", "the file is missing"), ("cp shard-1.rdb shard-2.rdb", "the manifest lists"),
            ("cp shard-1.rdb shard-3.rdb", "does not list this file"), ("echo '{' >manifest.json", "can't be read"),
            ("sed -i s/paid/lost/ shard-?.rdb", "checksum is wrong"),
            ("mv manifest.json manifest.json.unfinished", "was interrupted"),
            (#"sed -i 's/"replicationID" : "./&0/' manifest.json"#, "another backup"),
            (#"sed -i 's/"bytes" : 416/"sha256" : "0", &/' manifest.json"#, "SHA-256"),
            (#"sed -i 's/"slots" : "0-/"slots" : "1-/' manifest.json"#, "no file for the slots 0"),
            (toNodesJSON + "rm *-2.rdb", "the file is missing"), (toNodesJSON + "cp *-1.rdb *-2.rdb", "another backup"),
        ]
    )
    func mismatch(change: String, reason: String) async throws {
        let (scan, _, restore) = try await runs(after: change)
        #expect(try ScanReport(scan).serious.contains("persistence/backup-incomplete"), "\(scan.text)")
        #expect(scan.output.contains(reason), "\(scan.text)")
        #expect(restore.exit == 66, "\(restore.text)")
        #expect(restore.errors.contains(reason), "\(restore.text)")
    }

    @Test("keys says that a shard is missing")
    func keysWithoutShard() async throws {
        let keys = try await runs(after: "rm shard-2.rdb").keys
        #expect(keys.exit == 2, "\(keys.text)")
        #expect(keys.text.contains(/file\s+is\s+missing/), "\(keys.text)")
    }

    @Test("a scan shows that 3.0.0 has accepted an older snapshot")
    func olderSnapshot() async throws {
        let scan = try await runs(after: #"sed -i 's/"masterOffset" : /&9/' manifest.json && rm shard-2.rdb"#).scan
        #expect(scan.output.contains("shard-1.rdb lacks writes from before the backup began"), "\(scan.text)")
    }
}
