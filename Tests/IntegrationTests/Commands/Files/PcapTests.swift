import Foundation
import TestSupport
import Testing

/// The command line of `rcdoctor pcap`.
@Suite(.scheduled) struct PcapTests {
    private func pcap(_ arguments: [String], in directory: TemporaryDirectory) async throws -> ProcessRun {
        try await directory.doctor(["pcap"] + arguments)
    }

    private func capture() -> CaptureBuilder {
        var capture = CaptureBuilder()
        var script = TCPScript()
        script.handshake(&capture)
        script.request(in: &capture, bytes: TCPScript.command("AUTH", "hunter2secret"))
        script.reply(in: &capture, text: "+OK\r\n")
        script.request(in: &capture, bytes: TCPScript.command("CONFIG", "SET", "requirepass", "hunter3secret"))
        script.reply(in: &capture, text: "+OK\r\n")
        script.request(
            in: &capture,
            bytes: TCPScript.command("MIGRATE", "10.0.0.9", "7000", "k", "0", "1", "AUTH", "hunter4secret")
        )
        script.reply(in: &capture, text: "-ERR wrong number of arguments, hunter4secret\r\n")
        script.request(in: &capture, text: "AUTH hunter5secret\r\nhunter6secret\r\n")
        script.reply(in: &capture, text: "+OK\r\n-ERR unknown command 'hunter6secret'\r\n")
        script.request(in: &capture, bytes: TCPScript.command("GET", "private:key"))
        script.reply(in: &capture, text: "-MOVED 3999 10.0.0.12:7000\r\n")
        script.close(&capture)
        return capture
    }

    private func write(_ bytes: [UInt8], name: String, in directory: TemporaryDirectory) throws -> String {
        let path = directory.file(name)
        try Data(bytes).write(to: URL(filePath: path))
        return path
    }

    @Test("the page of a capture has its quality, a plot of latencies, the timeline and the events")
    func page() async throws {
        let directory = try TemporaryDirectory("pcap")
        defer { directory.remove() }
        let fixture = try ProjectDirectory.url().appending(path: "fixtures/captures/failover.pcap.gz").path
        let run = try await pcap([fixture, "--format", "html"], in: directory)
        #expect(run.exit == 1, "\(run.errors)")
        let page = run.output
        for expectedText in [
            "<section id=\"capture\"", "<svg class=\"latency\"", "<svg class=\"timeline\"", "<table class=\"events\"",
            "href=\"#capture\"", "class=\"moment\"",
        ] {
            #expect(page.contains(expectedText), "\(expectedText)")
        }
        #expect(!page.contains("nodes responded") && page.utf8.count < 600_000)
    }

    @Test("reports, snapshots and query results contain no password and no key", .tags(.quick))
    func secrecy() async throws {
        let directory = try TemporaryDirectory("pcap")
        defer { directory.remove() }
        let file = try write(capture().pcap(), name: "a.pcap", in: directory)
        let saved = directory.file("a.rcd")
        let terminal = try await pcap([file, "--save", saved, "-v"], in: directory)
        let json = try await pcap([file, "--format", "json"], in: directory)
        #expect(terminal.exit == 1, "\(terminal.errors)")
        #expect(terminal.output.contains("1 connection, 6 commands"), "\(terminal.output)")
        #expect(terminal.output.contains("MOVED"))
        #expect(terminal.output.contains("no gaps in the captured connections"))
        let snapshot = String(decoding: try #require(FileManager.default.contents(atPath: saved)), as: UTF8.self)
        for text in [terminal.text, json.text, snapshot] {
            for secret in 2...6 { #expect(!text.contains("hunter\(secret)secret")) }
            #expect(!text.contains("private:key"))
        }
        let query = try await directory.doctor([
            "query", saved, "SELECT client, node, count FROM clear_password WHERE command = 'AUTH'",
        ])
        #expect(query.output.contains("10.0.4.20  10.0.0.15:7000  2"), "\(query.text)")
    }

    @Test("a saved capture is judged again with the same advice")
    func advice() async throws {
        let directory = try TemporaryDirectory("pcap")
        defer { directory.remove() }
        let file = try ProjectDirectory.url().appending(path: "fixtures/captures/traffic/acl-denied.pcap.gz").path
        let saved = directory.file("a.rcd")
        let now = try ScanReport(await pcap([file, "--save", saved, "--format", "json"], in: directory))
        let later = try ScanReport(
            await ProcessRun.start(
                BuiltBinary.path(),
                arguments: ["scan", saved, "--format", "json"],
                environment: ["XDG_STATE_HOME": directory.path, "PATH": "/usr/bin:/bin"]
            ).end()
        )
        #expect(now.findings.first?.fix?.advice?.isEmpty == false)
        #expect(later.findings.map(\.id) == now.findings.map(\.id))
        #expect(later.findings.map(\.fix?.advice) == now.findings.map(\.fix?.advice))
    }

    @Test("an unusable interface is reported, and live capture options require an interface")
    func interface() async throws {
        let directory = try TemporaryDirectory("pcap")
        defer { directory.remove() }
        let run = try await pcap(["--interface", "nosuch0", "--duration", "1s"], in: directory)
        #expect(run.exit == 66 && run.errors.contains("nosuch0"), "\(run.text)")
        let file = try write(capture().pcap(), name: "a.pcap", in: directory)
        for arguments in [["--duration", "1s", file], ["--interface", "lo", file], []] {
            let run = try await pcap(arguments, in: directory)
            #expect(run.exit == 64, "\(arguments): \(run.text)")
        }
    }

    @Test("a capture without readable Redis traffic is exit 2, with the reason and what to do")
    func unreadable() async throws {
        let directory = try TemporaryDirectory("pcap")
        defer { directory.remove() }
        let file = try ProjectDirectory.url().appending(
            path: "fixtures/captures/networks/tls-only-wrong-password.pcapng.gz"
        )
        let run = try await pcap([file.path], in: directory)
        #expect(run.exit == 2 && !run.output.contains("No problems found."), "\(run.text)")
        for expectedText in ["% encrypted", "readable", "tcpdump"] {
            #expect(run.output.contains(expectedText), "\(run.text)")
        }
    }

    @Test("JSON has the keys of the contract and the capture's own", .tags(.quick))
    func json() async throws {
        let directory = try TemporaryDirectory("pcap")
        defer { directory.remove() }
        let file = try write(capture().pcapng(), name: "a.pcapng", in: directory)
        let run = try await pcap([file, "--format", "json"], in: directory)
        let report = try JSONDecoder().decode(ScanReport.self, from: Data(run.output.utf8))
        #expect(report.source.kind == "capture")
        #expect(report.source.targets == [file])
        let all = try #require(try JSONSerialization.jsonObject(with: Data(run.output.utf8)) as? [String: Any])
        let capture = try #require(all["capture"] as? [String: Any])
        let quality = try #require(capture["quality"] as? [String: Any])
        #expect(quality["commands"] as? Int == 6)
        #expect(quality["replies"] as? Int == 6)
        #expect((capture["redirects"] as? [[String: Any]])?.first?["target"] as? String == "10.0.0.12:7000")
    }

    private struct Capture: Decodable {
        struct Key: Decodable {
            let key: String
            let slot: Int
            let reads: Int
        }
        struct Event: Decodable {
            let kind: String
            let node: String
            let frame: Int
            let filter: String
        }
        struct Election: Decodable {
            let node: String
            let epoch: Int
            let votes: Int
            let outcome: String
        }
        struct Peer: Decodable { let filter: String }

        let keys: [Key]
        let events: [Event]
        let elections: [Election]
        let peers: [Peer]
    }

    private func overview(_ json: String) throws -> Capture {
        struct All: Decodable { let capture: Capture }
        return try JSONDecoder().decode(All.self, from: Data(json.utf8)).capture
    }

    @Test("key names are shown only on request, and as pseudonyms in anonymous output")
    func keys() async throws {
        let directory = try TemporaryDirectory("pcap")
        defer { directory.remove() }
        let file = try write(capture().pcap(), name: "a.pcap", in: directory)
        let saved = directory.file("a.rcd")
        let terminal = try await pcap([file, "--include-user-data", "--save", saved], in: directory)
        #expect(terminal.output.contains("private:key  slot 14035  1 request"), "\(terminal.output)")
        let keys = try overview(await pcap([file, "--include-user-data", "--format", "json"], in: directory).output)
            .keys
        #expect(keys.map(\.key) == ["k", "private:key"], "\(keys)")
        #expect(keys.last?.slot == 14035 && keys.last?.reads == 1)
        #expect(try overview(await pcap([file, "--format", "json"], in: directory).output).keys.isEmpty)
        let shared = directory.file("shared.rcd")
        let scan = try await directory.doctor(["scan", saved, "--save", shared, "--anonymize"])
        #expect(scan.output.contains("private:key"), "the overview stands in scans of snapshots, too: \(scan.text)")
        let snapshot = String(decoding: try #require(FileManager.default.contents(atPath: shared)), as: UTF8.self)
        for text in ["private:key", "10.0.4.20", "10.0.0.15"] { #expect(!snapshot.contains(text), "\(text)") }
    }

    @Test("the life of a cluster, with the frames of its events", .tags(.quick))
    func timeline() async throws {
        let directory = try TemporaryDirectory("pcap")
        defer { directory.remove() }
        let file = try ProjectDirectory.url().appending(path: "fixtures/captures/failover.pcap.gz").path
        let terminal = try await pcap([file, "-v"], in: directory).output
        for line in [
            "manual failover", "won, 3 votes captured", "won, 2 votes captured", "from 127.0.0.1:9703",
            "slots 10923-16383",
        ] {
            #expect(terminal.contains(line), "\(line) in \(terminal)")
        }
        // The stopped node is the cause. Running nodes on the same host do not make it partly reachable.
        let brief = try await pcap([file, "--brief"], in: directory).output.split(separator: "\n")
        #expect(brief.first?.contains("   983 frames   1 error  1 notice") == true, "\(brief)")
        #expect(brief.dropFirst().first?.hasPrefix("ERROR traffic/server-gone") == true, "\(brief)")
        let look = try #require(terminal.split(separator: "\n").first { $0.hasPrefix("  Wireshark") })
        let json = try overview(await pcap([file, "--format", "json"], in: directory).output)
        #expect(json.elections.map(\.outcome) == ["won", "won"] && json.elections.map(\.votes) == [3, 2])
        let fail = try #require(json.events.first { $0.kind == "fail" })
        #expect(fail.filter == "frame.number == \(fail.frame)" && look.contains("\(fail.frame),"))
    }

    @Test("the filters of a report show its frames in Wireshark", .requires(.tshark))
    func filters() async throws {
        let directory = try TemporaryDirectory("pcap")
        defer { directory.remove() }
        let file = try ProjectDirectory.url().appending(path: "fixtures/captures/failover.pcap.gz").path
        let terminal = try await pcap([file, "-v"], in: directory).output
        let look = try #require(terminal.split(separator: "\n").first { $0.hasPrefix("  Wireshark") })
        let json = try overview(await pcap([file, "--format", "json"], in: directory).output)
        let peer = try #require(json.peers.first)
        let listed = Set(look.matches(of: /\d+/).map(\.output))
        for (filter, frames) in [(look.drop { $0 != "f" }, listed), (peer.filter[...], nil)] {
            let run = try await ProcessRun.start(
                try Requirement.tshark.path,
                arguments: ["-r", file, "-Y", String(filter), "-T", "fields", "-e", "frame.number"],
                environment: directory.environment
            ).end()
            let shown = Set(run.output.split(separator: "\n"))
            #expect(run.exit == 0 && !shown.isEmpty && (frames == nil || frames == shown), "\(filter): \(run.text)")
        }
    }

    @Test("compressed files, several files, and standard input", .requires(.zstd))
    func inputs() async throws {
        let directory = try TemporaryDirectory("pcap")
        defer { directory.remove() }
        let file = try write(capture().pcap(), name: "a.pcap", in: directory)
        for executable in ["gzip", "zstd"] {
            _ = try await ProcessRun.start(executable, arguments: ["-k", "-q", file]).end()
            let packed = file + (executable == "gzip" ? ".gz" : ".zst")
            let run = try await pcap([packed], in: directory)
            #expect(run.output.contains("6 commands"), "\(run.text)")
            let bytes = try #require(FileManager.default.contents(atPath: packed))
            let cut = try write(Array(bytes.dropLast(12)), name: "cut\(packed.suffix(4))", in: directory)
            #expect(try await pcap([cut], in: directory).exit == 66)
        }
        let piped = try await ProcessRun.start(
            "/bin/sh",
            arguments: ["-c", "exec \"$0\" pcap - --format json < \"$1\"", BuiltBinary.path(), file],
            environment: directory.environment
        ).end()
        #expect(piped.output.contains("\"commands\" : 6"), "\(piped.text)")
    }

    @Test("unreadable input exits with 66 and a clear error, and an invalid filter with 64")
    func refusals() async throws {
        let directory = try TemporaryDirectory("pcap")
        defer { directory.remove() }
        let good = try write(capture().pcap(), name: "a.pcap", in: directory)
        let cases: [(file: String, expectedText: String)] = [
            (try write([], name: "empty.pcap", in: directory), "is empty"),
            (try write(Array("#!/bin/sh\n# no capture".utf8), name: "text.pcap", in: directory), "not a capture"),
            (directory.file("absent.pcap"), "can't be opened"),
            (try write(CaptureBuilder().pcap(), name: "none.pcap", in: directory), "no packets"),
            (try write(Array(capture().pcap().dropLast(3)), name: "cut.pcap", in: directory), "is truncated"),
        ]
        for (file, expectedText) in cases {
            let run = try await pcap([file], in: directory)
            #expect(run.exit == 66, "\(file): \(run.text)")
            #expect(run.errors.contains(expectedText), "\(run.errors)")
        }
        #expect(try await pcap([cases[4].file], in: directory).output.contains("6 commands"))
        #expect(try await pcap([good, "--filter", "prt 7"], in: directory).exit == 64)
        #expect(try await pcap([], in: directory).exit == 64)
    }
}
