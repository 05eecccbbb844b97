import CommandSupport
import Foundation
import TestSupport
import Testing

/// Each block of a pasted text is read, or listed as skipped.
@Suite struct PastedBlockTests {
    private static let info = "# Replication\nrole:master\nconnected_slaves:0\n"

    private func scan(_ text: String) async throws -> ScanReport {
        let directory = try TemporaryDirectory("pastes")
        defer { directory.remove() }
        try directory.write(text, to: "post.txt")
        return try ScanReport(try await directory.jsonScan([directory.file("post.txt")]))
    }

    @Test(
        "a file is checked before and after a reply, with or without fences",
        arguments: [
            "port 6379\nmaxmemory lots\n" + String(repeating: "save 60 1\n", count: 20),
            "> port 6379\n> apendonly yes\n> dir /data\n",
            "services:\n  kv:\n    image: redis:7\n    command: redis-server --maxmemory lots\n",
        ],
        ["", "```\n"]
    )
    func fileBesideReply(file: String, fence: String) async throws {
        let block = fence + file + fence
        for text in [Self.info + block, block + Self.info] {
            let report = try await scan(text)
            #expect(report.findings(of: "config/refused-by-server").count == 1)
            #expect(report.inputs?.contains { $0.detail == "INFO of unnamed-server" } == true)
        }
    }

    @Test("skipped lines are listed with their numbers and the reason")
    func skippedLines() async throws {
        let rest = """
            maxmemory is not set, and
            port 6379 is open.
            10.0.0.1:6379> lrange jobs 0 1
            1) "first"
            2) "second"
            10.0.0.1:6379> set a b
            (error) NOAUTH Authentication required.
            """
        let skipped = try #require(try await scan(Self.info + rest).inputs).filter { $0.kind == "text" }
        #expect(skipped.map { $0.path.drop { $0 != "(" } } == ["(lines 4-5)", "(lines 7-8)", "(line 10)"])
        #expect(skipped.map { $0.skipped != nil } == [false, true, true])
        #expect(skipped.last?.skipped?.contains("rcdoctor why") == true)
    }

    @Test("a masked hash is unknown, but a short one is wrong")
    func maskedHash() async throws {
        let text = try ProjectDirectory.text("fixtures/pastes/acl-file-hashes-masked.txt")
        for mask in ["#...", "#<the hash>", "#5e88***", "[REDACTED]"] {
            #expect(try await scan(text.replacing("#...", with: mask)).serious == [])
        }
        #expect(try await scan(text.replacing("#...", with: "#5e88")).serious == ["config/bad-acl-file"])
    }

    @Test("an excerpt or a masked address proves nothing about resolve-hostnames")
    func excerpt() async throws {
        let file = "port 26379\ndir /tmp\nsentinel monitor main kv-0 6379 2\n"
        let rule = "config/refused-by-server"
        #expect(try await scan("$ cat s.conf\n" + file).findings(of: rule).count == 1)
        for text in ["$ head s.conf\n" + file, "Mine:\n" + file + "...\n", file.replacing("kv-0", with: "10.0.x.x")] {
            #expect(try await scan(text).findings(of: rule).isEmpty, "\(text)")
        }
    }

    @Test("two Sentinels may disagree about a master, but one Sentinel may report a failover")
    func masterAddresses() async throws {
        func reply(pod: Int, host: String) -> String {
            "I have no name!@kv-\(pod):/$ redis-cli -p 26379 sentinel get-master-addr-by-name main\n\(host)\n6379\n"
        }
        let first = reply(pod: 0, host: "10.0.0.1")
        #expect(try await scan(first + reply(pod: 1, host: "10.0.0.2")).serious == ["sentinel/masters-differ"])
        #expect(try await scan(first + reply(pod: 0, host: "10.0.0.2")).serious == [])
        #expect(try await scan(first + reply(pod: 1, host: "kv-0.kv")).serious == [])
    }

    @Test("monitor lines are compared beside a reply, and a shell command is not a setting")
    func monitorLines() async throws {
        let lines = try ProjectDirectory.text("fixtures/pastes/sentinel-monitor-lines-differ.txt")
        let report = try await scan(Self.info + lines + "```\ntimeout 5 redis-cli ping\n```\n")
        #expect(report.findings.map(\.rule) == ["sentinel/masters-differ"])
    }

    @Test("config files under headings are separate files")
    func headings() async throws {
        let files = [26379, 26380].map {
            "Sentinel on \($0):\nport \($0)\ndir /tmp\nsentinel monitor main 10.0.0.1 6379 2\n"
        }
        #expect(try await scan(files.joined()).inputs?.count { $0.kind == "sentinel_config" } == 2)
    }

    @Test(
        "a file that can't be opened at startup ends the server",
        arguments: [
            "# Sentinel config file /etc/s.conf is not writable: Permission denied. Exiting...",
            """
            [kv] | 1:C 04 Mar 2025 08:00:00.000 # oO0OoO0OoO0Oo Redis is starting oO0OoO0OoO0Oo
            [kv] | 1:M 04 Mar 2025 08:00:00.001 # Can't open the append-only file: Permission denied
            """,
        ]
    )
    func unopenedFile(log: String) async throws {
        #expect(try await scan(log).serious == ["host/server-ends-at-start"])
    }

    @Test(
        "a manifest starts unrelated masters only if its pods are certainly standalone",
        arguments: [
            ("[]", 1), ("[--cluster-enabled, 'yes']", 0), ("[--replicaof, main, '6379']", 0), ("[/etc/kv.conf]", 0),
        ]
    )
    func manifest(arguments: String, count: Int) async throws {
        let manifest = """
            apiVersion: apps/v1
            kind: Deployment
            metadata: { name: kv }
            spec:
              replicas: 3
              template:
                spec:
                  containers: [{ name: kv, image: "redis:7", args: \(arguments) }]

            """
        #expect(try await scan(manifest + Self.info).findings(of: "replication/unrelated-masters").count == count)
    }

    @Test("replicas share an address only if that address is not masked")
    func sharedAddress() async throws {
        let text = try ProjectDirectory.text("fixtures/pastes/info-two-replicas-at-one-address.txt")
        #expect(try await scan(text).findings.map(\.rule) == ["sentinel/replica-address-wrong"])
        #expect(try await scan(text.replacing("10.74.0.9", with: "10.74.x.x")).findings.isEmpty)
    }

    @Test("a log shows that the data directory is the root directory, in the plain format and in JSON")
    func rootDirectory() async throws {
        let plain = try ProjectDirectory.text("fixtures/pastes/log-save-denied-in-root-directory.txt")
        let json = plain.replacing(/(\d+):(\w) (.{24}) (.) (.*)/) { line in
            let role = line.2 == "C" ? "RDB/AOF" : "primary"
            let level = line.4 == "#" ? "warning" : "notice"
            return
                #"{"pid":\#(line.1),"role":"\#(role)","timestamp":"\#(line.3)","level":"\#(level)","message":"\#(line.5)"}"#
        }
        for text in [plain, json, json.replacing("{", with: "cache-1  | {")] {
            #expect(try await scan(text).findings.first?.message.contains("its data directory is /.") == true)
        }
    }

    @Test("masters are unrelated only within one set of pods")
    func independentMasters() async throws {
        let text = try ProjectDirectory.text("fixtures/pastes/info-every-pod-its-own-master.txt")
        #expect(try await scan(text).findings.map(\.severity) == ["warning"])
        #expect(try await scan(text.replacing("kubectl", with: "docker")).findings.isEmpty)
        let separate = text.replacing("store-1", with: "queue-0").replacing("store-2", with: "cache-0")
        #expect(try await scan(separate).findings.isEmpty)
    }
}
