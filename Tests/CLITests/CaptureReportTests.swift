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
        #expect(output.matches(of: /10.77.0.1:7001 \S+ 10.77.0.2:7001  12 \(0-11\)/).count == 1, "\(output)")
        #expect(!output.contains("slots gained") && !output.contains("slots lost"))
    }

    @Test("the advice for a server with TLS connections uses TLS")
    func adviceWithTLS() async throws {
        let output = try await report("../networks/tls-server-stalls-three-times").output
        #expect(output.contains("redis-cli --tls -h 10.81.0.11 -p 6380 SLOWLOG GET 10"), "\(output)")
    }

    @Test("a node that keeps sending bus messages is not down, although the port that it announces refuses connections")
    func wrongBusPort() async throws {
        let output = try await report("../networks/new-node-announces-wrong-bus-port").output
        #expect(output.contains("traffic/bus-port-refused"), "\(output)")
        #expect(!output.contains("server down"), "\(output)")
    }

    @Test("requests alone are decoded if the server's port is higher than the client's")
    func highServerPort() async throws {
        let output = try await report("../networks/requests-only-to-a-high-port").output
        #expect(output.contains("130 commands"), "\(output)")
    }

    @Test("ASK shows a migration, and a failover is not one", arguments: [("ask-stuck", true), ("failover", false)])
    func migration(_ capture: String, isListed: Bool) async throws {
        #expect(try await report(capture, options: ["-v"]).output.contains("slot migration  ") == isListed)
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
            try await report("slow-command", options: ["-v"]).output.contains(
                /slowest .*\n +\d\d:\d\d:\d\d\.\d{3}  [A-Z]/
            )
        )
    }

    @Test("a report with findings has the profile, and one line about a password")
    func profile() async throws {
        let output = try await report("wrong-password").output
        #expect(output.contains("ERROR auth/logins-refused"), "\(output)")
        #expect(output.contains(/\n  command +requests +bytes +total latency/))
        #expect(output.contains(/\n  client +requests +bytes +total latency/))
        #expect(output.matches(of: /plain text/).count == 1)
    }

    @Test(
        "bytes that belong to no request have a row of their own",
        arguments: [("output-buffer-limit", "(pushed messages)"), ("full-resync-loop", "(replication)")]
    )
    func otherTraffic(_ capture: String, row: String) async throws {
        let output = try await report(capture).output
        #expect(output.contains(row), "\(output)")
    }

    @Test("key patterns appear only on request", arguments: [false, true])
    func keyPatterns(isRequested: Bool) async throws {
        let output = try await report("key-deleted", options: isRequested ? ["--include-user-data"] : []).output
        #expect(output.contains("session:*") == isRequested, "\(output)")
    }

    @Test("the JSON listing has one object for each selected request")
    func requestObjects() async throws {
        struct Request: Decodable, Equatable { let command, key, result: String }
        let run = try await report(
            "key-deleted",
            options: ["--key", "session:42", "--command", "get,unlink", "--json"]
        )
        let requests = try run.output.split(separator: "\n").map {
            try JSONDecoder().decode(Request.self, from: Data($0.utf8))
        }
        #expect(requests.map(\.command) == ["GET", "UNLINK", "GET"], "\(run.text)")
        #expect(requests.last == Request(command: "GET", key: "session:42", result: "nil"))
    }

    @Test("the forms of a time select the same requests")
    func window() async throws {
        let listing = try await report("key-deleted", options: ["--command", "UNLINK", "--json"]).output
        let time = try #require(listing.firstMatch(of: /"time":"([^"]+T(\d\d)([^"]+))Z"/)).output
        let hourInParis = (try #require(Int(time.2)) + 1) % 24
        for from in ["\(time.1)Z", "\(time.2)\(time.3)", "\(hourInParis)\(time.3)+01:00", "100ms"] {
            let requests = try await report("key-deleted", options: ["--requests", "--from", from]).output
            #expect(requests.matches(of: /UNLINK|GET|SET/).map(\.output) == ["UNLINK", "GET"], "\(from)")
            let output = try await report("key-deleted", options: ["--from", from]).output
            #expect(output.contains("2 connections, 2 commands"), "\(from): \(output)")
        }
    }

    @Test(
        "a selection that can't match is explained",
        arguments: [
            (["--from", "1h"], 64, "It begins at"), (["--from", "1403"], 64, "invalid"),
            (["--command", "DELETE"], 64, "not a command"), (["--key", "nothing"], 0, "no request matches"),
            (["--requests", "--format", "html"], 64, "--json"),
        ]
    )
    func emptySelection(_ options: [String], status: Int32, message: String) async throws {
        let run = try await report("key-deleted", options: options)
        #expect(run.exit == status)
        #expect(run.errors.contains(message), "\(run.text)")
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
