import Foundation
import TestSupport
import Testing

/// The options, inputs and errors of `rcdoctor pcap`.
@Suite(.scheduled) struct PcapOptionTests {
    @Test("the page of a capture has its tables, and a chart with the findings and events")
    func page() async throws {
        let directory = try TemporaryDirectory("pcap")
        defer { directory.remove() }
        let fixture = try ProjectDirectory.url().appending(path: "fixtures/captures/failover.pcap.gz").path
        let run = try await directory.doctor(["pcap", fixture, "--format", "html"])
        #expect(run.exit == 1, "\(run.errors)")
        let page = run.output
        for expectedText in [
            "<section id=\"capture\"", "href=\"#capture\"", "total latency", "<svg class=\"timeline\"",
            "class=\"mark error\"", "class=\"mark event\"",
        ] {
            #expect(page.contains(expectedText), "\(expectedText)")
        }
        #expect(!page.contains("nodes responded") && page.utf8.count < 600_000)
    }

    @Test("a saved capture is judged again with the same advice")
    func advice() async throws {
        let directory = try TemporaryDirectory("pcap")
        defer { directory.remove() }
        let file = try ProjectDirectory.url().appending(path: "fixtures/captures/traffic/acl-denied.pcap.gz").path
        let saved = directory.file("a.rcd")
        let now = try ScanReport(await directory.doctor(["pcap", file, "--save", saved, "--format", "json"]))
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
        let run = try await directory.doctor(["pcap", "--interface", "nosuch0", "--duration", "1s"])
        #expect(run.exit == 66 && run.errors.contains("nosuch0"), "\(run.text)")
        let file = try directory.write(bytes: CaptureBuilder.sessionWithSecrets().pcap(), to: "a.pcap")
        for arguments in [["--duration", "1s", file], ["--interface", "lo", file], []] {
            let run = try await directory.doctor(["pcap"] + arguments)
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
        let run = try await directory.doctor(["pcap", file.path])
        #expect(run.exit == 2 && !run.output.contains("No problems found."), "\(run.text)")
        for expectedText in ["% encrypted", "readable", "--tls"] {
            #expect(run.output.contains(expectedText), "\(run.text)")
        }
    }

    @Test("key names are shown only on request, and as pseudonyms in anonymous output")
    func keys() async throws {
        let directory = try TemporaryDirectory("pcap")
        defer { directory.remove() }
        let file = try directory.write(bytes: CaptureBuilder.sessionWithSecrets().pcap(), to: "a.pcap")
        let saved = directory.file("a.rcd")
        let terminal = try await directory.doctor(["pcap", file, "--include-user-data", "--save", saved])
        #expect(terminal.output.contains(/private:key +1\s/), "\(terminal.output)")
        let keys = try CaptureReport(
            json: await directory.doctor(["pcap", file, "--include-user-data", "--format", "json"]).output
        )
        .keys
        #expect(keys.map(\.key) == ["k", "private:key"], "\(keys)")
        #expect(keys.last?.slot == 14035 && keys.last?.reads == 1)
        #expect(
            try CaptureReport(json: await directory.doctor(["pcap", file, "--format", "json"]).output).keys.isEmpty
        )
        let shared = directory.file("shared.rcd")
        let scan = try await directory.doctor(["scan", saved, "--save", shared, "--anonymize"])
        #expect(scan.output.contains("private:key"), "the overview stands in scans of snapshots, too: \(scan.text)")
        let snapshot = String(decoding: try #require(FileManager.default.contents(atPath: shared)), as: UTF8.self)
        for text in ["private:key", "10.0.4.20", "10.0.0.15"] { #expect(!snapshot.contains(text), "\(text)") }
    }

    @Test(
        "the filters, frames and streams that rcdoctor prints select the same packets in Wireshark",
        .requires(.tshark)
    )
    func filters() async throws {
        let directory = try TemporaryDirectory("pcap")
        defer { directory.remove() }
        let file = try ProjectDirectory.url().appending(path: "fixtures/captures/failover.pcap.gz").path
        let json = try CaptureReport(json: await directory.doctor(["pcap", file, "--format", "json"]).output)
        let peerFilter = try #require(json.peers.first).filter
        let listing = try await directory.doctor(["pcap", file, "--command", "CLUSTER", "--json"]).output
        let (_, frame, stream) = try #require(listing.firstMatch(of: /"frame":(\d+),"stream":(\d+)/)).output
        for filter in [peerFilter, "frame.number == \(frame) && tcp.stream == \(stream) && tcp contains \"cluster\""] {
            let run = try await ProcessRun.start(
                try Requirement.tshark.path,
                arguments: ["-r", file, "-Y", filter, "-T", "fields", "-e", "frame.number"],
                environment: directory.environment
            ).end()
            #expect(run.exit == 0 && !run.output.isEmpty, "\(filter): \(run.text)")
        }
    }

    @Test("compressed files, several files, and standard input", .requires(.zstd))
    func inputs() async throws {
        let directory = try TemporaryDirectory("pcap")
        defer { directory.remove() }
        let file = try directory.write(bytes: CaptureBuilder.sessionWithSecrets().pcap(), to: "a.pcap")
        for executable in ["gzip", "zstd"] {
            _ = try await ProcessRun.start(executable, arguments: ["-k", "-q", file]).end()
            let packed = file + (executable == "gzip" ? ".gz" : ".zst")
            let run = try await directory.doctor(["pcap", packed])
            #expect(run.output.contains("6 commands"), "\(run.text)")
            let bytes = try #require(FileManager.default.contents(atPath: packed))
            let cut = try directory.write(bytes: Array(bytes.dropLast(12)), to: "cut\(packed.suffix(4))")
            #expect(try await directory.doctor(["pcap", cut]).exit == 66)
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
        let good = try directory.write(bytes: CaptureBuilder.sessionWithSecrets().pcap(), to: "a.pcap")
        let cases: [(file: String, expectedText: String)] = [
            (try directory.write(bytes: [], to: "empty.pcap"), "is empty"),
            (try directory.write(bytes: Array("#!/bin/sh\n# no capture".utf8), to: "text.pcap"), "not a capture"),
            (directory.file("absent.pcap"), "can't be opened"),
            (try directory.write(bytes: CaptureBuilder().pcap(), to: "none.pcap"), "no packets"),
            (
                try directory.write(
                    bytes: Array(CaptureBuilder.sessionWithSecrets().pcap().dropLast(3)),
                    to: "cut.pcap"
                ), "is truncated"
            ),
        ]
        for (file, expectedText) in cases {
            let run = try await directory.doctor(["pcap", file])
            #expect(run.exit == 66, "\(file): \(run.text)")
            #expect(run.errors.contains(expectedText), "\(run.errors)")
        }
        #expect(try await directory.doctor(["pcap", cases[4].file]).output.contains("6 commands"))
        #expect(try await directory.doctor(["pcap", good, "--filter", "prt 7"]).exit == 64)
        #expect(try await directory.doctor(["pcap"]).exit == 64)
    }
}
