import Facts
import TestSupport
import Testing

@testable import Capture

@Suite struct TruncatedRequestTests {
    @Test("a request that the snap length has cut still shows how long it waited")
    func wait() throws {
        var capture = CaptureBuilder()
        var script = TCPScript()
        script.handshake(&capture)
        for nanoseconds: UInt64 in [100_000, 4_000_000_000] {
            script.request(in: &capture, bytes: TCPScript.command("SET", "k", String(repeating: "v", count: 200)))
            script.reply(in: &capture, bytes: Array("+OK\r\n".utf8), after: nanoseconds)
        }
        let slow = try Reading.summary(capture.pcap(snapLength: 128)).slow
        #expect(slow.map(\.command) == ["SET"])
    }

    /// Keeps this many bytes of each payload, after the Ethernet, IPv4 and TCP headers.
    private func summary(_ turns: [(request: [String], reply: String)], payload: Int) throws -> TrafficSummary {
        try Reading.summary(Reading.conversation(turns).pcap(snapLength: 54 + payload))
    }

    @Test("a truncated error is paired with its truncated request", arguments: [24, 40, 56, 57])
    func error(payload: Int) throws {
        let request = ["SET", "k", String(repeating: "v", count: 200), "EX", "9"]
        let reply = "-OOM command not allowed when used memory > 'maxmemory'.\r\n"
        let summary = try summary(Array(repeating: (request, reply), count: 5), payload: payload)
        #expect(summary.counts("SET") == [5, 5, 5])
        #expect(summary.errors.map(\.reason) == ["command not allowed when used memory"])
    }

    @Test("a part of an address, a user name or an argument is not used")
    func partialWords() throws {
        let summary = try summary(
            [
                (["GET", "k"], "-MOVED 3999 10.0.0.11:7001\r\n"),
                (["GET", "k"], "-NOPERM User application-one has no permissions to access the 'k' key\r\n"),
                (["REPLICAOF", "10.0.0.11", "7001"], "+OK\r\n"),
            ],
            payload: 24
        )
        #expect(summary.redirects.isEmpty)
        #expect(summary.errors.map { [$0.user, $0.denied] } == [["default", "unknown"]])
        #expect(summary.actions.map { [$0.name, $0.target] } == [[nil, nil]])
    }
}
