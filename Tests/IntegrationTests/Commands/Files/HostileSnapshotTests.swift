import Foundation
import TestSupport
import Testing

/// Malicious snapshot files, which need no server.
@Suite(.scheduled) struct HostileSnapshotTests {
    @Test("every file that is not a good snapshot ends with 66 and its name, at once")
    func refused() async throws {
        let directory = try TemporaryDirectory("hostile")
        defer { directory.remove() }
        let good = try await snapshot(in: directory)
        let bytes = try #require(FileManager.default.contents(atPath: good))
        func write(_ name: String, data: Data) throws -> String {
            try data.write(to: URL(fileURLWithPath: directory.file(name)))
            return directory.file(name)
        }
        func change(_ name: String, at offset: Int, value word: [UInt8]) throws -> String {
            var changed = bytes
            changed.replaceSubrange(offset..<(offset + word.count), with: word)
            return try write(name, data: changed)
        }
        func link(_ name: String, to target: String) throws -> String {
            try FileManager.default.createSymbolicLink(atPath: directory.file(name), withDestinationPath: target)
            return directory.file(name)
        }
        try FileManager.default.createDirectory(atPath: directory.file("folder"), withIntermediateDirectories: false)
        let huge = try write("huge.rcd", data: bytes)
        #expect(truncate(huge, 8 << 30) == 0)
        // Offsets of the header: https://www.sqlite.org/fileformat.html, user version at 60, application id at 68.
        let cases: [(file: String, expectedText: String)] = [
            (
                try write("junk.rcd", data: Data((0..<5000).map { UInt8(truncatingIfNeeded: $0 &* 31) })),
                "is not a readable snapshot"
            ),
            (try write("cut.rcd", data: bytes.prefix(bytes.count / 3)), "is not a readable snapshot"),
            (try write("empty.rcd", data: Data()), "is empty"), (huge, "MB"),
            (try change("other.rcd", at: 68, value: [0, 0, 0, 1]), "is not an rcdoctor snapshot"),
            (try change("later.rcd", at: 60, value: [0, 0, 0, 99]), "newer rcdoctor"),
            (try change("earlier.rcd", at: 60, value: [0, 0, 0, 1]), "older rcdoctor"),
            (try change("odd.rcd", at: 60, value: [255, 255, 255, 255]), "invalid format version -1"),
            (try link("nowhere.rcd", to: "/nowhere/at/all"), "broken symbolic link"),
            (try link("loop.rcd", to: directory.file("loop.rcd")), "can't be read"),
            (try link("device.rcd", to: "/dev/zero"), "is not a regular file"),
        ]
        for (file, expectedText) in cases {
            let run = try await directory.doctor(["scan", file])
            #expect(run.exit == 66, "\(file): \(run.text)")
            #expect(run.errors.contains(file) && run.errors.contains(expectedText), "\(run.text)")
            #expect(run.output.isEmpty)
            let diff = try await directory.doctor(["diff", good, file])
            #expect(diff.exit == 66, "\(file): \(diff.text)")
            let query = try await directory.doctor(["query", file, "SELECT 1"])
            #expect(query.exit == 66, "\(file): \(query.text)")
        }
        // A link to a valid snapshot is accepted.
        let linked = try await directory.doctor(["scan", try link("good-link.rcd", to: good)])
        #expect(linked.exit == (try await directory.doctor(["scan", good])).exit, "\(linked.text)")
        #expect(linked.exit == 0)
    }

    @Test("views, triggers and virtual tables in the place of facts are not read, and foreign rows do no harm")
    func schema() async throws {
        let directory = try TemporaryDirectory("hostile")
        defer { directory.remove() }
        let good = try await snapshot(in: directory)
        let statements = [
            "view.rcd": "DROP TABLE node; CREATE VIEW node AS SELECT 'evil' AS node, 'answered' AS state",
            "endless.rcd": """
            DROP TABLE node; CREATE VIEW node AS WITH RECURSIVE c(node) AS (SELECT 1 UNION ALL SELECT node + 1 FROM c) \
            SELECT node FROM c
            """,
            "virtual.rcd": "DROP TABLE node; CREATE VIRTUAL TABLE node USING fts5(host, state)",
            "trigger.rcd": """
            CREATE TRIGGER evil AFTER INSERT ON config BEGIN DELETE FROM node; END
            """,
            "stranger.rcd": "CREATE TABLE stranger (a); INSERT INTO stranger VALUES (zeroblob(100000))",
        ]
        for (name, sql) in statements.sorted(by: { $0.key < $1.key }) {
            let file = directory.file(name)
            try FileManager.default.copyItem(atPath: good, toPath: file)
            try await SpawnedProcess.run(
                "python3",
                arguments: [
                    "-c",
                    "import sqlite3,sys\nc=sqlite3.connect(sys.argv[1])\nc.executescript(sys.argv[2])\nc.commit()",
                    file, sql,
                ],
                in: directory
            )
            let run = try await directory.doctor(["scan", file, "--format", "json"])
            #expect(run.exit == 0, "\(name): \(run.text)")
            #expect(!run.output.contains("evil"), "\(name)")
        }
        // A value of the wrong type can't get in.
        let typed = directory.file("typed.rcd")
        try FileManager.default.copyItem(atPath: good, toPath: typed)
        let script = """
            import sqlite3,sys
            c=sqlite3.connect(sys.argv[1])
            c.execute("DROP TABLE node"); c.execute("CREATE TABLE node (node, host, port)")
            c.execute("INSERT INTO node VALUES ('a', 'b', 'no number')"); c.commit()
            """
        try await SpawnedProcess.run("python3", arguments: ["-c", script, typed], in: directory)
        let run = try await directory.doctor(["scan", typed])
        #expect(run.exit == 66 && run.errors.contains(typed), "\(run.text)")
    }

    /// A snapshot of config files, which needs no server.
    private func snapshot(in directory: TemporaryDirectory) async throws -> String {
        try FileManager.default.createDirectory(atPath: directory.file("7001"), withIntermediateDirectories: false)
        try directory.write("port 7001\ncluster-enabled yes\n", to: "7001/redis.conf")
        let file = directory.file("good.rcd")
        let run = try await directory.doctor(["scan", directory.file("7001"), "--save", file])
        guard FileManager.default.fileExists(atPath: file) else { throw TestError(run.text) }
        return file
    }
}
