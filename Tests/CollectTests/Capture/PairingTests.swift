import Facts
import TestSupport
import Testing

@testable import Capture

/// Which reply belongs to which request, where they do not simply alternate.
@Suite struct PairingTests {
    private func play(_ body: (inout TCPScript, inout CaptureBuilder) -> Void) throws -> TrafficSummary {
        var capture = CaptureBuilder()
        var script = TCPScript()
        script.handshake(&capture)
        body(&script, &capture)
        return try Reading.summary(capture.pcap())
    }

    @Test("a pipeline in one segment")
    func pipeline() throws {
        let summary = try play { script, capture in
            script.request(in: &capture, bytes: (1...20).flatMap { TCPScript.command("SET", "k\($0)", "v") })
            script.reply(in: &capture, text: String(repeating: "+OK\r\n", count: 20))
        }
        #expect(summary.counts("SET") == [20, 20, 0])
        #expect(summary.flows.first?.deepestPipeline == 20)
    }

    @Test("values cut anywhere", arguments: [1, 2, 3, 7])
    func pieces(_ size: Int) throws {
        let requests = (1...30).flatMap { TCPScript.command("SET", "key\($0)", String(repeating: "x", count: $0 * 3)) }
        let replies = Array((1...30).map { "$\($0)\r\n\(String(repeating: "y", count: $0))\r\n" }.joined().utf8)
        let summary = try play { script, capture in
            for start in stride(from: 0, to: requests.count, by: size) {
                script.request(in: &capture, bytes: Array(requests[start..<min(start + size, requests.count)]))
            }
            for start in stride(from: 0, to: replies.count, by: size) {
                script.reply(in: &capture, bytes: Array(replies[start..<min(start + size, replies.count)]))
            }
        }
        #expect(summary.counts("SET") == [30, 30, 0])
    }

    @Test("values longer than what is kept")
    func long() throws {
        let value = String(repeating: "v", count: 100_000)
        let request = TCPScript.command("SET", "{tag}key", value) + TCPScript.command("GET", "k")
        let reply = Array("+OK\r\n*2\r\n$100000\r\n\(value)\r\n*2\r\n:1\r\n-ERR x\r\n".utf8)
        let summary = try play { script, capture in
            for start in stride(from: 0, to: request.count, by: 1460) {
                script.request(in: &capture, bytes: Array(request[start..<min(start + 1460, request.count)]))
            }
            for start in stride(from: 0, to: reply.count, by: 1460) {
                script.reply(in: &capture, bytes: Array(reply[start..<min(start + 1460, reply.count)]))
            }
            script.request(in: &capture, bytes: TCPScript.command("INCR", "n"))
            script.reply(in: &capture, text: ":6\r\n")
        }
        #expect(summary.counts("SET") == [1, 1, 0])
        #expect(summary.counts("GET") == [1, 1, 1])
        #expect(summary.counts("INCR") == [1, 1, 0])
        #expect(summary.commands.first { $0.command == "SET" }?.largestRequest == request.count - 20)
    }

    @Test("transactions")
    func transactions() throws {
        let summary = try play { script, capture in
            for argv in [["MULTI"], ["SET", "a", "1"], ["INCR", "a"], ["EXEC"]] {
                script.request(in: &capture, bytes: TCPScript.command(argv))
            }
            script.reply(in: &capture, text: "+OK\r\n+QUEUED\r\n+QUEUED\r\n*2\r\n+OK\r\n:2\r\n")
        }
        #expect(summary.counts("EXEC") == [1, 1, 0])
        #expect(summary.counts("INCR") == [1, 1, 0])
    }

    @Test("subscriptions: each channel has one confirmation, and messages are not replies")
    func subscriptions() throws {
        func confirm(_ kind: String, channel: String, count: Int) -> String {
            "*3\r\n$\(kind.utf8.count)\r\n\(kind)\r\n$\(channel.utf8.count)\r\n\(channel)\r\n:\(count)\r\n"
        }
        let message = "*3\r\n$7\r\nmessage\r\n$1\r\na\r\n$2\r\nhi\r\n"
        let summary = try play { script, capture in
            script.request(in: &capture, bytes: TCPScript.command("SUBSCRIBE", "a", "b"))
            script.reply(
                in: &capture,
                text: confirm("subscribe", channel: "a", count: 1) + message
                    + confirm("subscribe", channel: "b", count: 2) + message
            )
            script.request(in: &capture, bytes: TCPScript.command("PING"))
            script.reply(in: &capture, text: message + "*2\r\n$4\r\npong\r\n$0\r\n\r\n")
            script.request(in: &capture, bytes: TCPScript.command("UNSUBSCRIBE"))
            script.reply(
                in: &capture,
                text: confirm("unsubscribe", channel: "a", count: 1) + confirm("unsubscribe", channel: "b", count: 0)
            )
            script.request(in: &capture, bytes: TCPScript.command("GET", "x"))
            script.reply(in: &capture, text: "$-1\r\n")
        }
        #expect(summary.counts("SUBSCRIBE") == [1, 1, 0])
        #expect(summary.counts("PING") == [1, 1, 0])
        #expect(summary.counts("UNSUBSCRIBE") == [1, 1, 0])
        #expect(summary.counts("GET") == [1, 1, 0])
        #expect(summary.flows.first?.unasked == 3)
    }

    @Test("an oversized message is not a reply, whether or not a request is pending")
    func longMessages() throws {
        let value = String(repeating: "x", count: 20_000)
        let message = "*3\r\n$7\r\nmessage\r\n$1\r\na\r\n$20000\r\n\(value)\r\n"
        let (head, tail) = (String(message.prefix(9_000)), String(message.dropFirst(9_000)))
        let summary = try play { script, capture in
            script.request(in: &capture, bytes: TCPScript.command("SUBSCRIBE", "a"))
            script.reply(in: &capture, text: "*3\r\n$9\r\nsubscribe\r\n$1\r\na\r\n:1\r\n" + head)
            script.reply(in: &capture, text: tail + head)
            script.request(in: &capture, bytes: TCPScript.command("PING"))
            script.reply(in: &capture, text: tail + head)
            script.reply(in: &capture, text: tail + "*2\r\n$4\r\npong\r\n$0\r\n\r\n")
            script.request(in: &capture, bytes: TCPScript.command("QUIT"))
            script.reply(in: &capture, text: "+OK\r\n")
        }
        #expect(summary.counts("PING") == [1, 1, 0])
        #expect(summary.counts("QUIT") == [1, 1, 0])
        #expect(summary.flows.first?.unasked == 3)
        #expect(summary.flows.first?.desyncs == 0)
        #expect(summary.flows.first?.saidQuit == true)
    }

    @Test("RESP3: pushes arrive between replies, and the reply to HELLO is already RESP3")
    func pushes() throws {
        let summary = try play { script, capture in
            script.request(in: &capture, bytes: TCPScript.command("HELLO", "3"))
            script.reply(in: &capture, text: "%1\r\n$5\r\nproto\r\n:3\r\n")
            script.request(in: &capture, bytes: TCPScript.command("GET", "a") + TCPScript.command("SUBSCRIBE", "c"))
            script.reply(in: &capture, text: ">2\r\n$10\r\ninvalidate\r\n*1\r\n$1\r\na\r\n|1\r\n+ttl\r\n:1\r\n_\r\n")
            script.reply(in: &capture, text: ">3\r\n$9\r\nsubscribe\r\n$1\r\nc\r\n:1\r\n#t\r\n")
            script.request(in: &capture, bytes: TCPScript.command("PING"))
            script.reply(in: &capture, text: ">3\r\n$7\r\nmessage\r\n$1\r\nc\r\n$1\r\nx\r\n+PONG\r\n")
        }
        #expect(summary.counts("GET") == [1, 1, 0])
        #expect(summary.counts("SUBSCRIBE") == [1, 1, 0])
        #expect(summary.flows.first?.protocolVersion == 3)
        #expect(summary.flows.first?.desyncs == 1, "the stray boolean answers nothing")
    }

    @Test("CLIENT REPLY OFF, SKIP and ON")
    func muted() throws {
        let summary = try play { script, capture in
            script.request(
                in: &capture,
                bytes: TCPScript.command("CLIENT", "REPLY", "SKIP") + TCPScript.command("SET", "a", "1")
            )
            script.request(in: &capture, bytes: TCPScript.command("GET", "a"))
            script.reply(in: &capture, text: "$1\r\n1\r\n")
            script.request(
                in: &capture,
                bytes: TCPScript.command("CLIENT", "REPLY", "OFF") + TCPScript.command("SET", "a", "2")
            )
            script.request(
                in: &capture,
                bytes: TCPScript.command("CLIENT", "REPLY", "SKIP") + TCPScript.command("SET", "a", "3")
            )
            script.request(
                in: &capture,
                bytes: TCPScript.command("CLIENT", "REPLY", "ON") + TCPScript.command("GET", "a")
            )
            script.reply(in: &capture, text: "+OK\r\n$1\r\n3\r\n")
        }
        #expect(summary.counts("SET") == [3, 0, 0])
        #expect(summary.counts("GET") == [2, 2, 0])
        #expect(summary.counts("CLIENT REPLY") == [4, 1, 0])
    }

    @Test("MONITOR, and what ends it")
    func monitor() throws {
        let summary = try play { script, capture in
            script.request(in: &capture, bytes: TCPScript.command("MONITOR"))
            script.reply(in: &capture, text: "+OK\r\n+1700000000.123456 [0 10.0.0.1:5] \"GET\" \"a\"\r\n")
            script.request(in: &capture, bytes: TCPScript.command("RESET"))
            script.reply(in: &capture, text: "+1700000000.2 [0 10.0.0.1:5] \"GET\" \"b\"\r\n+RESET\r\n")
            script.request(in: &capture, bytes: TCPScript.command("PING"))
            script.reply(in: &capture, text: "+PONG\r\n")
        }
        #expect(summary.counts("MONITOR") == [1, 1, 0])
        #expect(summary.counts("RESET") == [1, 1, 0])
        #expect(summary.counts("PING") == [1, 1, 0])
        #expect(summary.flows.first?.unasked == 2)
    }

    @Test("a blocking command and what waits behind it have no latency")
    func blocking() throws {
        let summary = try play { script, capture in
            script.request(in: &capture, bytes: TCPScript.command("BLPOP", "q", "1") + TCPScript.command("PING"))
            script.reply(in: &capture, bytes: Array("*-1\r\n+PONG\r\n".utf8), after: 1_040_000_000)
            script.request(in: &capture, bytes: TCPScript.command("PING"))
            script.reply(in: &capture, text: "+PONG\r\n")
        }
        #expect(summary.counts("BLPOP") == [1, 1, 0])
        #expect(summary.commands.first { $0.command == "BLPOP" }?.timed == 0)
        let ping = try #require(summary.commands.first { $0.command == "PING" })
        #expect(ping.replies == 2)
        #expect(ping.timed == 1)
        #expect(ping.maximum == 100)
        let total = try #require(summary.totals.first { $0.command == "PING" })
        #expect(total.p50 == ping.p50 && total.p50 != nil && total.maximum == 100)
        #expect(summary.slow.isEmpty)
    }

    @Test("inline commands; empty lines and arrays get no reply")
    func inline() throws {
        let summary = try play { script, capture in
            script.request(in: &capture, text: "\r\nSET a \"x y\"\r\n")
            script.request(in: &capture, text: "*0\r\nget a\nPING\r\n")
            script.reply(in: &capture, text: "+OK\r\n$3\r\nx y\r\n+PONG\r\n")
        }
        #expect(summary.counts("SET") == [1, 1, 0])
        #expect(summary.counts("GET") == [1, 1, 0])
        #expect(summary.counts("PING") == [1, 1, 0])
    }

    @Test("a pipeline of inline commands that is too long to wait for the first reply")
    func inlinePipeline() throws {
        let summary = try play { script, capture in
            script.request(in: &capture, text: String(repeating: "SET key value\n", count: 500))
            script.reply(in: &capture, text: String(repeating: "+OK\r\n", count: 500))
        }
        #expect(summary.counts("SET") == [500, 500, 0])
    }

    @Test("errors by code; redirections apart; bulk errors count")
    func errors() throws {
        let summary = try play { script, capture in
            script.request(in: &capture, bytes: TCPScript.command("GET", "a"))
            script.reply(in: &capture, text: "-MOVED 15495 10.0.0.12:7000\r\n")
            script.request(in: &capture, bytes: TCPScript.command("GET", "a"))
            script.reply(in: &capture, text: "-ASK 15495 fe80::1:7000\r\n")
            script.request(in: &capture, bytes: TCPScript.command("GET", "a"))
            script.reply(in: &capture, text: "-CLUSTERDOWN Hash slot not served\r\n")
            script.request(in: &capture, bytes: TCPScript.command("FOO", "hunter2"))
            script.reply(in: &capture, text: "!37\r\nERR unknown command 'FOO', with args \r\n")
        }
        #expect(summary.redirects.map(\.target) == ["10.0.0.12:7000", "[fe80::1]:7000"])
        #expect(summary.redirects.map(\.kind) == ["moved", "ask"])
        #expect(summary.redirects.first?.slot == 15495)
        #expect(summary.errors.map(\.code) == ["CLUSTERDOWN", "ERR"])
        #expect(summary.errors.map(\.reason) == ["Hash slot not served", "unknown command"])
        #expect(summary.counts("(unknown)") == [1, 1, 1])
        #expect(summary.slots.contains { $0.slot == 15495 && $0.reads == 3 })
    }

    @Test("an unsolicited reply to a new connection")
    func unasked() throws {
        let summary = try play { script, capture in
            script.reply(in: &capture, text: "-ERR max number of clients reached\r\n")
        }
        #expect(summary.errors.first?.command == "(connect)")
        #expect(summary.errors.first?.reason == "max number of clients reached")
    }

    @Test("other protocols on the same port are left alone")
    func others() throws {
        var capture = CaptureBuilder()
        for (port, text) in [(1, "GET / HTTP/1.1\r\nHost: x\r\n\r\n"), (2, "\u{16}\u{03}\u{01}\u{00}\u{05}hello")] {
            var script = TCPScript(clientPort: UInt16(40000 + port))
            script.handshake(&capture)
            script.request(in: &capture, text: text)
            script.reply(in: &capture, text: "HTTP/1.1 200 OK\r\n\r\n")
        }
        let quality = try Reading.summary(capture.pcap()).quality
        #expect(quality.otherConnections == 1)
        #expect(quality.tlsConnections == 1)
        #expect(quality.commands == 0)
    }
}
