import Foundation
import TestSupport
import Testing

/// The reports of `rcdoctor pcap`.
@Suite(.scheduled) struct PcapTests {
    @Test("reports, snapshots and query results contain no password and no key")
    func secrecy() async throws {
        let directory = try TemporaryDirectory("pcap")
        defer { directory.remove() }
        let file = try directory.write(bytes: CaptureBuilder.sessionWithSecrets().pcap(), to: "a.pcap")
        let saved = directory.file("a.rcd")
        let terminal = try await directory.doctor(["pcap", file, "--save", saved, "-v"])
        let json = try await directory.doctor(["pcap", file, "--format", "json"])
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

    @Test("JSON has the keys of the contract and the capture's own")
    func json() async throws {
        let directory = try TemporaryDirectory("pcap")
        defer { directory.remove() }
        let file = try directory.write(bytes: CaptureBuilder.sessionWithSecrets().pcapng(), to: "a.pcapng")
        let run = try await directory.doctor(["pcap", file, "--format", "json"])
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

    @Test("the life of a cluster, with the frames of its events")
    func timeline() async throws {
        let directory = try TemporaryDirectory("pcap")
        defer { directory.remove() }
        let file = try ProjectDirectory.url().appending(path: "fixtures/captures/failover.pcap.gz").path
        let terminal = try await directory.doctor(["pcap", file, "-v"]).output
        for line in [
            "manual failover", "won, 3 votes captured", "won, 2 votes captured", "from 127.0.0.1:9703",
            "slots 10923-16383",
        ] {
            #expect(terminal.contains(line), "\(line) in \(terminal)")
        }
        // The stopped node is the cause. Running nodes on the same host do not make it partly reachable.
        let brief = try await directory.doctor(["pcap", file, "--brief"]).output.split(separator: "\n")
        #expect(brief.first?.contains("   983 frames   1 error  1 notice") == true, "\(brief)")
        #expect(brief.dropFirst().first?.hasPrefix("ERROR traffic/server-gone") == true, "\(brief)")
        let json = try CaptureReport(json: await directory.doctor(["pcap", file, "--format", "json"]).output)
        #expect(json.elections.map(\.outcome) == ["won", "won"] && json.elections.map(\.votes) == [3, 2])
        let fail = try #require(json.events.first { $0.kind == "fail" })
        #expect(fail.filter == "frame.number == \(fail.frame)")
        #expect(terminal.contains(" \(fail.frame)  fail "))
    }
}
