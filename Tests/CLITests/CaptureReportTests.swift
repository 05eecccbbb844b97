import CommandSupport
import Foundation
import TestSupport
import Testing

/// What `rcdoctor pcap` prints besides its findings.
@Suite struct CaptureReportTests {
    private func report(_ capture: String, transformation: String? = nil, options: [String] = []) async throws
        -> ProcessRun
    {
        let directory = try TemporaryDirectory("capture")
        defer { directory.remove() }
        let path = try ProjectDirectory.url().appending(path: "fixtures/captures/traffic/\(capture).pcap.gz").path
        var files = [path]
        if let transformation { files = try await CaptureTransformation.apply(transformation, to: path, in: directory) }
        return try await directory.run(["pcap"] + files + options)
    }

    @Test("a reshard is one row, from commands, bus messages or both", arguments: ["port 7001", "port 17001", "tcp"])
    func reshard(filter: String) async throws {
        let output = try await report("reshard", options: ["--filter", filter]).output
        #expect(output.matches(of: /10.77.0.1:7001 \S+ 10.77.0.2:7001  12 slots  0-11/).count == 1, "\(output)")
        #expect(!output.contains("slots gained") && !output.contains("slots lost"))
    }

    @Test("ASK shows a migration, and a failover is not one", arguments: [("ask-stuck", true), ("failover", false)])
    func migration(_ capture: String, isListed: Bool) async throws {
        #expect(try await report(capture, options: ["-v"]).output.contains("slot migrations seen") == isListed)
    }

    @Test("bus messages alone prove no effect on clients", arguments: ["node-failed", "no-candidate"])
    func busOnly(_ capture: String) async throws {
        let output = try await report(capture, options: ["--filter", "port 17001"]).output
        #expect(output.contains("Only this capture was examined"), "\(output)")
        #expect(!output.contains("clients get CLUSTERDOWN"))
    }

    @Test("the slowest requests have a time of day")
    func slowest() async throws {
        #expect(
            try await report("slow-command", options: ["-v"]).output.contains(/slowest\n +\d\d:\d\d:\d\d\.\d{3}  [A-Z]/)
        )
    }

    @Test("rotated files do not count as interfaces")
    func rotated() async throws {
        let output = try await report("reshard", transformation: "ring").output
        #expect(output.contains("2 files") && !output.contains("interfaces"), "\(output)")
    }

    @Test("a truncated capture without findings is incomplete")
    func truncated() async throws {
        let run = try await report("reshard", transformation: "snap-128")
        #expect(run.exit == 2 && run.output.contains("the snap length truncated packets"), "\(run.text)")
        #expect(!run.output.contains("No problems found"))
    }
}
