import Facts
import Foundation
import TestSupport
import Testing

@testable import Capture

/// The same numbers as Wireshark's dissector gives.
@Suite(.integration) struct TsharkIntegrationTests {
    @Test("requests, errors and connection numbers on port 6379", .requires(.tshark))
    func counts() async throws {
        let tshark = try Requirement.tshark.path
        let directory = try TemporaryDirectory("tshark")
        defer { directory.remove() }
        var capture = CaptureBuilder()
        for port in 0..<5 {
            var script = TCPScript(clientPort: UInt16(50000 + port), serverPort: 6379)
            script.handshake(&capture)
            for turn in 0..<20 {
                script.request(
                    in: &capture,
                    bytes: TCPScript.command("SET", "k\(turn)", "v") + TCPScript.command("GET", "k")
                )
                script.reply(
                    in: &capture,
                    text: turn % 4 == 0 ? "-MOVED 5 10.0.0.1:7000\r\n-OOM x\r\n" : "+OK\r\n$1\r\nv\r\n"
                )
            }
            script.close(&capture)
        }
        let path = directory.file("a.pcap")
        try Data(capture.pcap()).write(to: URL(filePath: path))
        let summary = try CaptureRun(paths: [path]).analyze()
        func fields(_ filter: String, field: String) async throws -> [String] {
            let run = try await ProcessRun.start(
                tshark,
                arguments: [
                    "-r", path, "-Y", filter, "-T", "fields", "-E", "occurrence=a", "-E", "aggregator=|", "-e", field,
                ],
                environment: ["HOME": directory.path, "PATH": "/usr/bin:/bin"]
            ).end()
            return run.output.split(separator: "\n").map(String.init)
        }
        let requests = try await fields("resp.array && tcp.dstport == 6379", field: "resp.array")
            .reduce(0) { $0 + $1.split(separator: "|").count }
        let errors = try await fields("resp.error", field: "resp.error").reduce(0) {
            $0 + $1.split(separator: "|").count
        }
        #expect(summary.quality.commands == requests)
        #expect(summary.commands.reduce(0) { $0 + $1.errors } == errors)
        let streams = Set(try await fields("resp", field: "tcp.stream").compactMap { Int($0) })
        #expect(Set(summary.flows.map(\.stream)) == streams)
    }

    @Test("requests of a real client inside tunnels", .requires(.tshark), arguments: ["vxlan", "nested"])
    func tunnels(_ tunnel: String) async throws {
        let directory = try TemporaryDirectory("tshark")
        defer { directory.remove() }
        let capture = try ProjectDirectory.url().appending(path: "fixtures/captures/traffic/wrongtype.pcap.gz").path
        let paths = try await CaptureTransformation.apply(tunnel, to: capture, in: directory)
        let summary = try CaptureRun(paths: paths).analyze()
        let port = try #require(summary.flows.first?.server.split(separator: ":").last)
        let options = ["-d", "tcp.port==\(port),resp", "-Y", "resp.array && tcp.dstport == \(port)"]
        let run = try await ProcessRun.start(
            try Requirement.tshark.path,
            arguments: ["-r", paths[0]] + options + ["-T", "fields", "-e", "resp.array.length"],
            environment: ["HOME": directory.path, "PATH": "/usr/bin:/bin"]
        ).end()
        #expect(summary.quality.commands > 0)
        #expect(summary.quality.commands == run.output.split { $0 == "\n" || $0 == "," }.count)
    }
}
