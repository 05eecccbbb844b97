import CommandSupport
import Foundation
import TestSupport
import Testing

/// What rcdoctor does not know is an error only if the server that will read it is known to reject it.
@Suite struct NewerServerTests {
    private static let rules = ["config/refused-by-server", "config/bad-acl-file", "config/possible-typo"]

    private func project(image: String, config: String, acl: String? = nil) -> ProjectFiles {
        let service = "{image: '\(image)', command: [/c/server.conf], volumes: ['./c:/c']}"
        var texts = ["compose.yaml": "services:\n  a: \(service)\n", "c/server.conf": config + "\n"]
        texts["c/users.acl"] = acl
        return ProjectFiles(texts: texts)
    }

    /// The highest severity for each of a known release, an unknown version and a newer release.
    private func severities(config: String, acl: String? = nil, known: String = "redis:7.2") async throws -> String {
        var results: [String] = []
        for image in [known, "redis:latest", "valkey/valkey:12.0"] {
            let report = try await project(image: image, config: config, acl: acl).scan()
            let found = report.findings.filter { Self.rules.contains($0.rule) }.map(\.severity)
            results.append(found.min() ?? "none")
        }
        return results.joined(separator: " ")
    }

    @Test(
        "the severity of a line depends on what is known about the server",
        arguments: [
            ("That is all you need to know.", "error error error"), ("requirepass \"open", "error error error"),
            ("apendonly yes", "error error warning"), ("cluster_enabled yes", "error error warning"),
            ("appendonly true", "error error warning"), ("maxmemory 2gigs", "error error warning"),
            ("maxmemory-policy allkeys-sieve", "error warning none"), ("snapshotdir /data", "error warning none"),
            ("cluster-node-time 5000", "error warning none"), ("requirepass \"abc\"def", "error warning none"),
            ("activedefrag adaptive", "error error none"), ("user app on quota=5", "error warning none"),
            ("primaryauth secret", "error none none"),
            ("tiering-enabled yes", "none none none"), ("ts-compaction-policy \"\"", "none none none"),
        ]
    )
    func lines(config: String, expected: String) async throws {
        #expect(try await severities(config: config) == expected)
    }

    @Test(
        "so does the severity of a line in an ACL file",
        arguments: [
            ("role reader ~* +@read\nuser app on >pw role=reader", "error none none"),
            ("# a comment", "error warning none"), ("group admins app other", "error warning none"),
            ("app on >pw ~*", "error error error"), ("\u{FEFF}user app on >pw", "error error error"),
        ]
    )
    func aclLines(acl: String, expected: String) async throws {
        #expect(try await severities(config: "aclfile /c/users.acl", acl: acl + "\n") == expected)
    }

    @Test(
        "the directives of recent releases are valid",
        arguments: [
            ("redis:8.10", "backupdirname backups\nhash-max-template-entries 5\nrepl-compression 3"),
            ("redis:8.2", "prefetch-batch-max-size 8"),
            ("valkey/valkey:9.2", "rdbcompression lz4\nrepl-compression lz4\nrole reader +@read"),
            ("valkey/valkey:9.0", "requirepass 'abc'\"def\""),
        ]
    )
    func recent(image: String, config: String) async throws {
        let report = try await project(image: image, config: config).scan()
        #expect(!report.findings.contains { Self.rules.contains($0.rule) }, "\(report.overview)")
    }

    @Test("fix corrects a possible typo only on request")
    func onRequest() async throws {
        try await project(image: "redis:12.0", config: "apendonly yes").withDirectory { directory in
            let fix = ["fix", directory.file("project"), "--no-host", "--apply", "--yes"]
            _ = try await directory.run(fix)
            #expect(directory.read("project/c/server.conf") == "apendonly yes\n")
            let run = try await directory.run(fix + ["--only", "config/possible-typo"])
            #expect(directory.read("project/c/server.conf") == "appendonly yes\n", "\(run.text)")
        }
    }

    @Test("a line that rcdoctor derives from an image is never rejected")
    func assumedLines() async throws {
        let compose = """
            services:
              main: { image: "bitnami/redis:4.0" }
              copy: { image: "bitnami/redis:4.0", environment: { REDIS_REPLICATION_MODE: slave, REDIS_MASTER_HOST: main } }
              watcher: { image: "bitnami/redis-sentinel:5.0", environment: { REDIS_MASTER_HOST: main } }
            """
        let scan = try await ProjectFiles(texts: ["compose.yaml": compose]).savedScan()
        #expect(scan.servers.count == 3)
        #expect(!scan.report.findings.contains { Self.rules.contains($0.rule) }, "\(scan.report.overview)")
    }

    private func dump(_ name: String) throws -> Data {
        try Data(contentsOf: ProjectDirectory.url().appending(path: "fixtures/dumps/\(name).rdb"))
    }

    @Test(
        "the dumps of recent releases are read, and their damage is found",
        arguments: [("redis-8.10-templates", 5), ("valkey-9.2-lz4", 6), ("valkey-9.2-zstd", 6)]
    )
    func dumps(name: String, keys: Int) async throws {
        let whole = try dump(name)
        #expect(try await ["dump.rdb": whole].scan().verdict == "healthy")
        let listing = try await ["dump.rdb": whole].run(["keys"])
        #expect(listing.output.hasPrefix("\(keys) keys"), "\(listing.text)")
        #expect(listing.output.contains(/\b3 +hash +- +big/), "\(listing.text)")
        #expect(try await ["dump.rdb": whole.dropLast(30)].scan().verdict != "healthy")
    }

    @Test("an unknown RDB version is neither corrupt nor healthy", arguments: [0, 30])
    func newerDump(missingBytes: Int) async throws {
        let files = [
            "dump.rdb": try Data("REDIS0042".utf8) + dump("redis-8.10-templates").dropFirst(9).dropLast(missingBytes)
        ]
        let report = try await files.scan()
        #expect(report.verdict == "incomplete")
        #expect(report.inputs?.first?.skipped?.contains("RDB version 42 is newer than this rcdoctor") == true)
    }
}
