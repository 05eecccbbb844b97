import Facts
import TestSupport
import Testing

@testable import Capture

/// For connections that are older than the capture, the client and server sides must be inferred.
@Suite struct OlderConnectionTests {
    private static let write = TCPScript.command("SET", "key", "value")

    private func play(_ body: (inout TCPScript, inout CaptureBuilder) -> Void) throws -> TrafficSummary {
        var capture = CaptureBuilder()
        var script = TCPScript()
        body(&script, &capture)
        return try Reading.summary(capture.pcap())
    }

    @Test("what a master sends its replica is not a client's command, and the replica's port is not a server")
    func replication() throws {
        let summary = try play { script, capture in
            for _ in 0..<300 { script.reply(in: &capture, bytes: Self.write) }
            script.request(in: &capture, bytes: TCPScript.command("REPLCONF", "ACK", "12345"))
            for _ in 0..<3 { script.reply(in: &capture, bytes: Self.write) }
        }
        #expect(summary.quality.commands == 0 && summary.slow.isEmpty && summary.slots.isEmpty)
        #expect(summary.quality.replicationConnections == 1)
        #expect(summary.resyncs.map(\.master) == ["10.0.0.15:7000"])
    }

    @Test("what a client sends is counted once the server responds")
    func client() throws {
        let summary = try play { script, capture in
            for _ in 0..<5 {
                script.request(in: &capture, bytes: Self.write)
                script.reply(in: &capture, text: "+OK\r\n")
            }
        }
        #expect(summary.quality.commands == 5)
        #expect(summary.commands.map(\.node) == ["10.0.0.15:7000"])
    }

    @Test("a request without a reply has waited until the end of the capture")
    func unanswered() throws {
        let summary = try play { script, capture in
            script.reply(in: &capture, text: ":1\r\n")
            script.request(in: &capture, bytes: Self.write)
            script.reply(in: &capture, text: "+OK\r\n")
            script.request(in: &capture, bytes: Array(Self.write), after: 100_000_000)
            for _ in 0..<3 {
                script.clientNext &-= UInt32(Self.write.count)
                script.request(in: &capture, bytes: Self.write, after: 2_000_000_000)
            }
        }
        let waiting = try #require(summary.slow.first)
        #expect(waiting.unanswered && waiting.milliseconds >= 4000)
        let flow = try #require(summary.flows.first)
        #expect(flow.unanswered == 1)
        #expect(flow.clientUnheard == 4 && flow.serverUnheard == 0)
    }

    @Test("errors are reported even if only replies were captured")
    func replies() throws {
        let summary = try play { script, capture in
            for _ in 0..<3 {
                script.reply(in: &capture, text: "-OOM command not allowed when used memory > 'maxmemory'.\r\n")
            }
        }
        #expect(summary.errors.map(\.code) == ["OOM"] && summary.errors.first?.count == 3)
    }

    @Test("replies alone are decoded if the server's port is higher than the client's")
    func repliesFromHighPort() throws {
        var capture = CaptureBuilder()
        var script = TCPScript(clientPort: 36442, serverPort: 56379)
        for _ in 0..<3 { script.reply(in: &capture, text: "-LOADING Redis is loading the dataset in memory\r\n") }
        #expect(try Reading.summary(capture.pcap()).errors.map(\.code) == ["LOADING"])
    }

    @Test("an outage begins when the connections break off and ends with the next that is accepted")
    func outage() throws {
        var records = OutageRecords()
        let server = NodeKey(address: IPAddress(high: 0, low: 1), port: 7000)
        let second: UInt64 = 1_000_000_000
        func attempt(_ time: UInt64) -> Moment { Moment(time: time, frame: 9, stream: 1, file: 0) }
        records.noteAccept(server, at: 1 * second, frame: 1)
        for _ in 0..<3 { records.noteServerClose(server, at: 5 * second, requests: 2) }
        for time in 5...7 {
            records.noteRefusal(server, attempt: attempt(UInt64(time) * second + 10), at: UInt64(time) * second + 20)
        }
        records.noteAccept(server, at: 8 * second, frame: 20)
        let origin = CaptureOrigin(start: 0, files: ["a"])
        let outage = try #require(records.facts(origin, until: 9 * second, members: [:]).first)
        #expect(outage.began == 5 && outage.ended == 8 && outage.wasUp)
        #expect(outage.connections == 3 && outage.requests == 6 && outage.attempts == 3)
        #expect(records.events(origin, members: [:]).map(\.0.kind) == ["server_down", "server_up"])
    }
}
