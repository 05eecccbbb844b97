import Foundation
import TestSupport
import Testing

/// Whatever is given to `scan` is recognized by its content, and proves no more than it shows.
@Suite(.scheduled) struct PastedInputTests {
    /// Runs a shell command in a new directory; `rcdoctor` is the built binary, and `$F` the directory of fixtures.
    private func shell(_ command: String) async throws -> ProcessRun {
        let directory = try TemporaryDirectory("pastes")
        defer { directory.remove() }
        let more = ["R": try BuiltBinary.path(), "F": try ProjectDirectory.url().appending(path: "fixtures").path]
        let script = "cd \"$HOME\"; mkdir tmp; export TMPDIR=$HOME/tmp; rcdoctor() { \"$R\" \"$@\"; }; \(command)"
        return try await ProcessRun.start(
            "sh",
            arguments: ["-c", script],
            environment: directory.environment.merging(more) { $1 }
        )
        .end()
    }

    @Test(
        "each paste gives its cause first",
        arguments: [
            ("check-open-slot-as-quote", "slots/slot-migration-interrupted", "812"),
            ("fatal-config-with-colour-codes", "host/server-ends-at-start", "line 4 with sentinel monitor"),
            ("info-cluster-never-created", "topology/cluster-not-formed", "has not joined a cluster"),
            ("info-replication-two-servers", "replication/replication-link-down", "10.77.0.21:6379"),
            ("log-compose-prefix-noauth", "replication/masterauth-missing", "store_1"),
            ("log-kubectl-aof-damaged", "persistence/aof-corrupt", "cache-0"),
            ("log-viewer-timestamps-rdb-too-new", "host/server-ends-at-start", "version 12"),
            ("nodes-and-info-shell-prompts", "topology/shard-down", "0-5460"),
            ("nodes-every-peer-pfail", "topology/minority-side", "new addresses"),
        ]
    )
    func cause(_ name: String, rule: String, expectedText: String) async throws {
        let report = try ScanReport(try await shell("rcdoctor scan - --format json < \"$F/pastes/\(name).txt\""))
        let first = try #require(report.findings.first)
        #expect(first.rule == rule && first.message.contains(expectedText), "\(first)")
        #expect(first.fix?.available == false && first.fix?.advice != nil)
        #expect(report.source.kind == "pasted" && report.rules.clean == 0)
        #expect((1...2).contains(report.missing?.count ?? 0))
    }

    @Test("replies of healthy servers give no error, and no all-clear", arguments: ["redis-3.0.7", "redis-7.2.6"])
    func healthy(_ server: String) async throws {
        let files = "cluster-nodes.txt cluster-info.txt info-all.txt server-log.txt"
        let run = try await shell("cd \"$F/samples/\(server)\"; rcdoctor scan \(files) --format json")
        let report = try ScanReport(run)
        #expect(run.exit == 2 && report.verdict == "incomplete" && report.serious.isEmpty, "\(report.findings)")
        #expect(report.inputs?.map(\.kind) == ["paste", "paste", "paste", "log"])
    }

    @Test(
        "unrecognized input exits with 66 and a hint",
        arguments: [
            ("echo my cluster is broken | rcdoctor scan -", "contains no Redis or Valkey command output"),
            ("rcdoctor scan - < /dev/null", "is empty"),
            ("rcdoctor scan /dev/zero", "contains no Redis"), ("rcdoctor scan /bin/sh", "binary"),
            ("rcdoctor scan gone.txt", "No such file"),
            ("seq 1000 | gzip | head -c 100 > a.gz; rcdoctor scan a.gz", "damaged"),
        ]
    )
    func notUnderstood(_ command: String, reason: String) async throws {
        let run = try await shell(command)
        #expect(run.exit == 66 && run.output.isEmpty, "\(run.text)")
        #expect(run.errors.contains(reason) && run.errors.contains("| rcdoctor scan -"), "\(run.text)")
    }

    @Test("an archive is read under its own name, with its logs, and leaves nothing behind")
    func archive() async throws {
        let run = try await shell(
            """
            mkdir -p b/1; printf 'port 9001\\nmaxmemory lots\\n' > b/1/redis.conf; ln -s /etc/passwd b/1/link.txt
            cp "$F/pastes/log-compose-prefix-noauth.txt" b/replica; tar czf bundle b
            rcdoctor scan bundle --format json; ls tmp >&2
            """
        )
        let report = try ScanReport(run)
        #expect(report.serious.contains("replication/masterauth-missing"), "\(run.text)")
        #expect(report.findings.contains { $0.message.contains("bundle/b/1/redis.conf") }, "\(run.text)")
        #expect(report.findings.allSatisfy { $0.fix?.available != true })
        #expect(!run.output.contains("/tmp/rcdoctor-") || !run.output.contains("/files/"), "\(run.text)")
        #expect(run.errors.isEmpty)
    }

    @Test("passwords in a paste reach neither the report nor the snapshot")
    func secrets() async throws {
        let run = try await shell(
            """
            cat > p <<'END'
            $ redis-cli -a S3cretOne -h 10.0.0.1 config get '*'
            1) "requirepass"
            2) "S3cretTwo"
            master_password:S3cretThree
            1:S 03 Mar 2025 09:12:40.214 # Unable to AUTH to MASTER: -ERR unknown command 'AUTH', with args beginning with: 'S3cretFour'
            *** FATAL CONFIG FILE ERROR (Redis 7.0.15) ***
            >>> 'requirepass S3cretFive x'
            wrong number of arguments
            END
            rcdoctor scan p -v --save s.rcd; rcdoctor scan p --format json; cat s.rcd | tr -cd 'A-Za-z0-9'
            """
        )
        #expect(
            run.output.contains("CONFIG GET of 10.0.0.1:6379") && run.output.contains("requirepass"),
            "\(run.errors)"
        )
        #expect(!run.text.contains("S3cret"))
    }

    @Test("config files between fences are servers of their own")
    func fenced() async throws {
        let text =
            "master:\\n~~~\\nport 9001\\nrequirepass a\\ndir /d\\n~~~\\n~~~\\nport 9001\\nreplicaof m 9001\\ndir /d\\n~~~\\n"
        let report = try ScanReport(try await shell("printf '\(text)' | rcdoctor scan - --format json"))
        #expect(report.findings.first?.rule == "replication/masterauth-missing", "\(report.findings)")
        #expect(report.findings.first?.message.hasPrefix("Assumption: m:9001 is the server configured in") == true)
        #expect(report.findings.first?.nodes == ["block-2:9001", "block-1:9001"])
    }

    @Test("a password in the malformed value of another setting is not stored")
    func malformed() async throws {
        let run = try await shell(
            """
            printf 'port 9001 requirepass S3cretOne\\nreplicaof redis://:S3cretTwo@a:1\\ndir /d -a S3cretThree\\n' |
                rcdoctor scan - -v --save s.rcd; cat s.rcd | tr -cd 'A-Za-z0-9'
            """
        )
        #expect(run.output.contains("config/refused-by-server") && !run.text.contains("S3cret"), "\(run.errors)")
    }

    @Test("the addresses of a paste are not those of the last scan")
    func lastScan() async throws {
        let run = try await shell("rcdoctor scan \"$F/pastes/nodes-every-peer-pfail.txt\" >/dev/null; rcdoctor fix")
        #expect(run.exit == 64 && run.errors.contains("pasted text"), "\(run.text)")
    }

    @Test("a capture is recognized without --pcap, also compressed and from a pipe")
    func capture() async throws {
        let report = try ScanReport(
            try await shell("cat \"$F/captures/traffic/acl-denied.pcap.gz\" | rcdoctor scan - --format json")
        )
        #expect(report.source.kind == "capture" && !report.findings(of: "clients/rights-missing").isEmpty)
    }
}
