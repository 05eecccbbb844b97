import Facts
import TestSupport
import Testing

@testable import Capture

/// Traffic over time, stalls, and the connections that belong to Redis.
@Suite struct TrafficProfileTests {
    private static let second: UInt64 = 1_000_000_000

    /// A TLS record with application data.
    private static let record: [UInt8] = [0x17, 3, 3, 0, 40] + [UInt8](repeating: 7, count: 40)

    @Test("intervals get longer with the capture, and lose no request", arguments: [1, 1000, 100_000] as [UInt64])
    func intervals(milliseconds: UInt64) throws {
        var capture = CaptureBuilder()
        var script = TCPScript()
        script.handshake(&capture)
        for _ in 0..<500 {
            script.request(in: &capture, bytes: TCPScript.command("PING"), after: milliseconds * 1_000_000)
            script.reply(in: &capture, text: "+PONG\r\n")
        }
        let summary = try Reading.summary(capture.pcap())
        #expect((50...300).contains(summary.intervals.count))
        #expect(summary.intervals.reduce(0) { $0 + $1.requests } == 500)
        #expect(summary.intervals.reduce(0) { $0 + $1.bytes } == 500 * 21)
        #expect(abs(summary.intervals.reduce(0) { $0 + $1.seconds } - summary.quality.seconds) < 0.001)
    }

    @Test("one pipeline is one of the slowest requests, represented by its expensive command")
    func slowPipeline() throws {
        var capture = CaptureBuilder()
        var script = TCPScript()
        script.handshake(&capture)
        let reads = (0..<30).flatMap { TCPScript.command("GET", "key:\($0)") }
        script.request(in: &capture, bytes: reads + TCPScript.command("KEYS", "*") + reads)
        let replies = String(repeating: "$-1\r\n", count: 61)
        script.reply(in: &capture, bytes: Array(replies.utf8), after: Self.second)
        #expect(try Reading.summary(capture.pcap()).slow.map(\.command) == ["KEYS"])
    }

    @Test("waits are a stall only if the server answers nobody meanwhile", arguments: [false, true], [false, true])
    func stall(usesTLS: Bool, answersOthers: Bool) throws {
        let request = usesTLS ? Self.record : TCPScript.command("GET", "a")
        let reply = usesTLS ? Self.record : Array("$-1\r\n".utf8)
        var capture = CaptureBuilder()
        var scripts = (0..<3).map { TCPScript(clientPort: 40000 + $0) }
        func exchange(_ index: Int, after pause: UInt64 = 100_000) {
            scripts[index].request(in: &capture, bytes: request, after: pause)
            scripts[index].reply(in: &capture, bytes: reply)
        }
        for index in scripts.indices {
            scripts[index].handshake(&capture)
            for _ in 0..<3 { exchange(index) }
        }
        for index in 0..<2 { scripts[index].request(in: &capture, bytes: request) }
        for _ in 0..<10 {
            if answersOthers { exchange(2, after: Self.second / 10) } else { capture.clock += Self.second / 10 }
        }
        for index in 0..<2 { scripts[index].reply(in: &capture, bytes: reply) }
        let stalls = try Reading.summary(capture.pcap()).stalls
        #expect(stalls.map(\.connections) == (answersOthers ? [] : [2]))
        #expect(stalls.allSatisfy { $0.milliseconds.rounded() == 1000 && ($0.command == nil) == usesTLS })
    }

    @Test("a time range in the middle of a stall is extended to that stall, and no further")
    func rangeInsideStall() throws {
        var capture = CaptureBuilder()
        var script = TCPScript()
        script.handshake(&capture)
        for index in 0..<100 {
            script.request(in: &capture, bytes: TCPScript.command("PING"), after: Self.second / 10)
            script.reply(in: &capture, bytes: Array("+PONG\r\n".utf8), after: index == 50 ? 4 * Self.second : 1000)
        }
        let directory = try TemporaryDirectory("range")
        defer { directory.remove() }
        var run = CaptureRun(paths: [try directory.write(bytes: capture.pcap(), to: "a.pcap")])
        run.window = CaptureWindow(from: .afterFirstPacket(6 * Self.second), to: .afterFirstPacket(7 * Self.second))
        try run.includeOverlappingStalls { _ in true }
        let summary = try run.analyze()
        #expect(summary.stalls.map { $0.milliseconds.rounded() } == [4000])
        #expect((4...5.1).contains(summary.quality.seconds))
    }

    @Test("the acknowledgements of replicas under TLS are not slow requests")
    func tlsReplicas() throws {
        var capture = CaptureBuilder()
        var replica = TCPScript()
        replica.handshake(&capture)
        for _ in 0..<9 { replica.request(in: &capture, bytes: Self.record, after: Self.second) }
        replica.reply(in: &capture, bytes: Self.record)
        let summary = try Reading.summary(capture.pcap())
        #expect(summary.flows.map(\.tlsExchanges) == [nil])
        #expect(summary.intervals.allSatisfy { $0.timed == 0 })
    }

    @Test(
        "a refused connection counts only if its port may belong to Redis",
        arguments: [(7002, true), (17000, true), (6379, true), (5432, false), (50051, false)] as [(UInt16, Bool)]
    )
    func otherServices(port: UInt16, belongsToRedis: Bool) throws {
        var capture = Reading.conversation([(["PING"], "+PONG\r\n")])
        var script = TCPScript(clientPort: 60000, serverPort: port)
        script.packet(in: &capture, fromClient: true, flags: TCPScript.syn, payload: [])
        script.reset(&capture, fromClient: false)
        let summary = try Reading.summary(capture.pcap())
        #expect(summary.attempts.count == (belongsToRedis ? 1 : 0))
        #expect(summary.quality.otherPorts == (belongsToRedis ? nil : "\(port)"))
    }

    @Test("a filter does not change the numbers of the connections")
    func streamNumbers() throws {
        var capture = CaptureBuilder()
        for port in [40000, 40001, 40002] as [UInt16] {
            var script = TCPScript(clientPort: port)
            script.handshake(&capture)
            script.request(in: &capture, bytes: TCPScript.command("PING"))
        }
        #expect(try Reading.summary(capture.pcap(), filter: "port 40002").flows.map(\.stream) == [2])
    }

    @Test("key patterns count the requests and replies of keys that were evicted")
    func keyPatterns() {
        var table = KeyTable()
        for number in 0..<40_000 {
            let name = Array("user:\(number):cart".utf8)
            let key = name.withUnsafeBytes { table.note($0, slot: 1, isWrite: false, frame: 1) }
            table.finish(key, bytes: 10, latency: 1000)
        }
        #expect(table.patternFacts.map(\.pattern) == ["user:*:cart"])
        #expect(table.patternFacts.map(\.requests) == [40_000])
        #expect(table.patternFacts.map(\.bytes) == [400_000])
    }
}
