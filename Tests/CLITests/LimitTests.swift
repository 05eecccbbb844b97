import CommandSupport
import Foundation
import TestSupport
import Testing

/// Large input is examined whole, or the result says what was left out; see docs/reference/limits.md.
@Suite struct LimitTests {
    private static let validConfig = "port 7001\nbind 127.0.0.1\nappendonly yes\n"

    @Test("a server after 600 other services of a compose file is examined")
    func manyServices() async throws {
        let applications = (0..<600).map { "  app\($0): {image: example/app}\n" }.joined()
        let server = "  zz: {image: 'redis:7.2', command: redis-server --apendonly yes}\n"
        let run = try await ProjectFiles(texts: ["compose.yaml": "services:\n" + applications + server]).jsonScan()
        #expect(run.exit == 1, "\(run.errors)")
    }

    @Test("all replicas of a StatefulSet are examined")
    func manyReplicas() async throws {
        let manifest = """
            apiVersion: apps/v1
            kind: StatefulSet
            metadata: {name: cache}
            spec:
              replicas: 120
              template: {spec: {containers: [{name: a, image: 'redis:7.2', args: [--cluster-enabled, 'yes']}]}}
            """
        #expect(try await ProjectFiles(texts: ["all.yaml": manifest]).savedScan().servers.count == 120)
    }

    @Test("a file with too many invalid lines, and a text that is too long, are reported as cut")
    func cutInput() async throws {
        for invalid in ["hz often\n", "timeout \"x\n"] {
            let files = ProjectFiles(texts: ["redis.conf": Self.validConfig + String(repeating: invalid, count: 201)])
            #expect(
                try await files.scan().inputs?.compactMap(\.skipped) == ["only its first 200 invalid lines are listed"]
            )
        }

        let line = "9:M 01 May 2026 10:00:00.000 * " + String(repeating: "x", count: 120) + "\n"
        try await ProjectFiles(texts: ["a.log": String(repeating: line, count: 30_000)]).withDirectory { directory in
            let run = try await directory.run(["scan", directory.file("project/a.log")])
            #expect(
                run.output.split(whereSeparator: \.isWhitespace).joined(separator: " ").contains(
                    "the last 4 MB were read"
                ),
                "\(run.text)"
            )
        }
    }

    @Test("a directory that can't be opened makes the scan incomplete")
    func undecodableDirectory() async throws {
        try await ProjectFiles(texts: ["redis.conf": Self.validConfig]).withDirectory { directory in
            let path = directory.file("project/caf").utf8.map(CChar.init(bitPattern:)) + [CChar(bitPattern: 0xE9), 0]
            try #require(mkdir(path, 0o700) == 0)
            defer { rmdir(path) }
            let run = try await directory.jsonScan([directory.file("project")])
            #expect(run.exit == 2)
            #expect(run.output.contains("the name is not valid UTF-8"))
        }
    }

    @Test("query prints the rows of all batches, and refuses a huge value", arguments: ["terminal", "csv", "json"])
    func query(format: String) async throws {
        try await ProjectFiles(texts: ["redis.conf": Self.validConfig]).withDirectory { directory in
            _ = try await directory.jsonScan([directory.file("project")])
            let sql = "WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n LIMIT 2000) SELECT i FROM n"
            let output = try await directory.run(["query", sql, "--format", format]).output
            let numbers =
                format == "json"
                ? try JSON(parsing: Data(output.utf8))["rows"]?.array?.map { $0["i"]?.number.map { Int($0) } }
                : output.split(whereSeparator: \.isNewline).dropFirst().map { Int($0) }
            #expect(numbers == Array(1...2000))

            let huge = try await directory.run(["query", "SELECT hex(zeroblob(100000000))", "--format", format])
            #expect(huge.output.isEmpty)
            #expect(huge.errors.contains("a value is larger than 16 MB"))

            let late = "SELECT x'4142' AS b UNION ALL SELECT zeroblob(100000000)"
            let partial = try await directory.run(["query", late, "--format", format])
            #expect(partial.output.contains("X'4142'") && partial.exit == 64, "\(partial.text)")
        }
    }

    @Test("a full disk is reported with the system's reason")
    func fullDisk() async throws {
        let files = ProjectFiles(texts: ["redis.conf": Self.validConfig])
        let run = try await files.run(["scan", "--save", "/dev/full"])
        #expect(run.errors.hasSuffix("cannot write /dev/full: No space left on device\n"))
    }
}
