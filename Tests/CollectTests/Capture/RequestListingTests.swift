import Facts
import Foundation
import TestSupport
import Testing

@testable import Capture

/// The requests of `pcap --requests`, and their outcomes.
@Suite struct RequestListingTests {
    private static let second: UInt64 = 1_000_000_000

    private func list(_ capture: CaptureBuilder, select: (inout RequestSelection) -> Void = { _ in }) throws
        -> [ListedRequest]
    {
        let directory = try TemporaryDirectory("requests")
        defer { directory.remove() }
        var selection = RequestSelection()
        select(&selection)
        var requests: [ListedRequest] = []
        let listing = RequestListing(selection) { requests += $0 }
        _ = try CaptureRun(paths: [directory.write(bytes: capture.pcap(), to: "a.pcap")]).analyze(listing: listing)
        return requests
    }

    private func connection(_ body: (inout TCPScript, inout CaptureBuilder) -> Void) -> CaptureBuilder {
        var capture = CaptureBuilder()
        var script = TCPScript()
        script.handshake(&capture)
        body(&script, &capture)
        return capture
    }

    @Test("a pipeline with a transaction and a push has one entry for each request")
    func pipeline() throws {
        let commands = [["GET", "a"], ["MULTI"], ["INCR", "a"], ["EXEC"], ["DEL", "b"], ["LPUSH", "a", "secret"]]
        let replies = [
            "_\r\n", "+OK\r\n", "+QUEUED\r\n", "*1\r\n:1\r\n", ":0\r\n",
            "-WRONGTYPE Operation against a key holding the wrong kind of value\r\n",
        ]
        let push = ">2\r\n$10\r\ninvalidate\r\n*1\r\n$1\r\na\r\n"
        let requests = try list(
            connection { script, capture in
                script.request(in: &capture, bytes: commands.flatMap { TCPScript.command($0) })
                let text = replies[..<3].joined() + push + replies[3...].joined()
                script.reply(in: &capture, bytes: Array(text.utf8), after: 2_000_000)
            }
        )
        #expect(requests.map(\.command) == commands.map { $0[0] })
        #expect(requests.map(\.requestBytes) == commands.map { TCPScript.command($0).count })
        #expect(requests.map(\.replyBytes) == replies.map(\.utf8.count))
        let error = ListedRequest.Outcome.error("WRONGTYPE Operation against a key holding the wrong kind of value")
        #expect(requests.map(\.outcome) == [.null, .ok, .queued, .ok, .noSuchKey, error])
        #expect(requests.allSatisfy { $0.wait == 2_000_000 && $0.frame == 4 && $0.key == nil })
    }

    @Test(
        "a queued request says whether its transaction was executed",
        arguments: [
            ("EXEC", "*1\r\n:1\r\n", ListedRequest.Outcome.queued), ("EXEC", "*-1\r\n", .discarded),
            ("EXEC", "-EXECABORT Transaction discarded because of previous errors.\r\n", .discarded),
            ("DISCARD", "+OK\r\n", .discarded),
        ]
    )
    func transaction(ending: String, reply: String, outcome: ListedRequest.Outcome) throws {
        let capture = Reading.conversation([
            (["SELECT", "3"], "+OK\r\n"), (["MULTI"], "+OK\r\n"), (["DEL", "a"], "+QUEUED\r\n"), ([ending], reply),
        ])
        let requests = try list(capture) { $0.keyPatterns = ["a"] }
        #expect(requests.map(\.outcome) == [outcome])
        #expect(requests.map(\.database) == [3])
    }

    @Test("the invalidation that Redis 6.2.6 puts inside the reply of EXEC is not one of its elements")
    func pushInsideReply() throws {
        let executed = "*2\r\n>2\r\n$10\r\ninvalidate\r\n*1\r\n$1\r\na\r\n+OK\r\n:1\r\n"
        let requests = try list(Reading.conversation([(["EXEC"], executed), (["GET", "a"], "_\r\n")]))
        #expect(requests.map(\.replyBytes) == [executed.utf8.count, 3])
    }

    @Test("neither passwords nor values appear, even with key names")
    func secrecy() throws {
        let requests = try list(.sessionWithSecrets()) { $0.includesKeys = true }
        #expect(requests.compactMap(\.key) == ["k", "private:key"])
        #expect(!String(describing: requests).contains("hunter"))
        #expect(requests.last?.outcome == .error("MOVED 3999 10.0.0.12:7000"))
    }

    @Test(
        "a pattern matches every key of a request, and no other argument",
        arguments: [
            (["DEL", "a", "b", "user:1"], true), (["SET", "a", "user:1"], false), (["MSET", "a", "user:1"], false),
            (["MSET", "a", "1", "user:1", "2"], true), (["RENAME", "a", "user:1"], true),
            (["SMOVE", "a", "b", "user:1"], false), (["EVAL", "user:1", "1", "a", "user:1"], false),
            (["EVAL", "script", "2", "a", "user:1"], true), (["ZUNIONSTORE", "a", "2", "b", "user:1"], true),
            (["XREAD", "STREAMS", "a", "user:1"], false), (["AUTH", "user:1"], false), (["FLUSHDB"], true),
            (["MIGRATE", "h", "1", "", "0", "9", "AUTH2", "keys", "user:1", "KEYS", "a"], false),
            (["MIGRATE", "keys", "1", "", "0", "9", "AUTH", "keys", "KEYS", "a", "user:1"], true),
            (["XREADGROUP", "GROUP", "streams", "user:1", "STREAMS", "a", ">"], false),
            (["EVAL", "script", "+0", "user:1"], false),
        ]
    )
    func keys(_ command: [String], matches: Bool) throws {
        let requests = try list(Reading.conversation([(command, "+OK\r\n")])) { $0.keyPatterns = ["other", "user:*"] }
        #expect(requests.count == (matches ? 1 : 0))
    }

    @Test("a key is found at the end of a request that spans many segments")
    func longRequest() throws {
        let bytes = TCPScript.command(["UNLINK"] + (1...2000).map { "session:\($0)" })
        let capture = connection { script, capture in
            for start in stride(from: 0, to: bytes.count, by: 1400) {
                script.request(in: &capture, bytes: Array(bytes[start...].prefix(1400)))
            }
            script.reply(in: &capture, text: ":2000\r\n")
        }
        let request = try #require(try list(capture) { $0.keyPatterns = ["session:1999"] }.first)
        #expect(request.key == "session:1999" && request.keyCount == 2000)
        #expect(try list(capture).map(\.requestBytes) == [bytes.count])
        #expect(try Reading.summary(capture.pcap()).commands.map(\.requestBytes) == [bytes.count])
    }

    enum Ending: CaseIterable {
        case reset, serverClose, timeout, timeoutAndLateReply, captureEnd
    }

    @Test("a request without a reply says how its connection ended", arguments: Ending.allCases)
    func unanswered(_ ending: Ending) throws {
        let fin = TCPScript.fin | TCPScript.ack
        let capture = connection { script, capture in
            script.request(in: &capture, bytes: TCPScript.command("GET", "a"), after: 60 * Self.second)
            capture.clock += Self.second
            switch ending {
            case .reset: script.reset(&capture, fromClient: false)
            case .serverClose: script.packet(in: &capture, fromClient: false, flags: fin, payload: [])
            case .timeout: script.close(&capture)
            case .timeoutAndLateReply:
                script.packet(in: &capture, fromClient: true, flags: fin, payload: [])
                script.clientNext += 1
                script.reply(in: &capture, text: "$-1\r\n")
            case .captureEnd: break
            }
        }
        let reason: NoReplyReason =
            switch ending {
            case .reset: .resetByServer
            case .serverClose: .closedByServer
            case .timeout, .timeoutAndLateReply: .closedByClient
            case .captureEnd: .captureEnded
            }
        #expect(try list(capture).map(\.outcome) == [.noReply(reason)])
        let summary = try Reading.summary(capture.pcap())
        #expect(summary.intervals.reduce(0) { $0 + $1.requests } == 1)
        #expect(summary.intervals.reduce(0) { $0 + $1.unanswered } == (reason.isFailure ? 1 : 0))
        #expect(summary.flows.first?.idleBefore?.rounded() == 60)
    }

    @Test("replies that are turned off, leaving a blocking command and a half-close are not failures")
    func noFailures() throws {
        let muted = connection { script, capture in
            script.request(in: &capture, bytes: TCPScript.command("CLIENT", "REPLY", "OFF"))
            script.request(in: &capture, bytes: TCPScript.command("SET", "a", "1"))
            capture.clock += Self.second
            script.close(&capture)
        }
        let blocked = connection { script, capture in
            script.request(in: &capture, bytes: TCPScript.command("BLPOP", "jobs", "0"))
            capture.clock += Self.second
            script.close(&capture)
        }
        let halfClosed = connection { script, capture in
            script.request(in: &capture, bytes: TCPScript.command("PING"))
            script.packet(in: &capture, fromClient: true, flags: TCPScript.fin | TCPScript.ack, payload: [])
            script.clientNext += 1
            script.reply(in: &capture, text: "+PONG\r\n")
        }
        #expect(try list(muted).map(\.outcome) == [.noReply(.repliesOff), .noReply(.repliesOff)])
        #expect(try list(blocked).map(\.outcome) == [.noReply(.leftBlockingCommand)])
        #expect(try list(blocked) { $0.slowerThan = 1 }.isEmpty)
        #expect(try list(halfClosed).map(\.outcome) == [.ok])
        for capture in [muted, blocked, halfClosed] {
            #expect(try Reading.summary(capture.pcap()).flows.map(\.unanswered) == [0])
        }
    }

    @Test("a reset of a connection that is older than the capture leaves its request without a reply")
    func olderConnection() throws {
        var capture = CaptureBuilder()
        var script = TCPScript()
        script.request(in: &capture, bytes: TCPScript.command("GET", "a"))
        script.reset(&capture, fromClient: false)
        #expect(try list(capture).map(\.outcome) == [.noReply(.resetByServer)])
    }

    @Test(
        "requests are listed in the order in which they were sent, unless one waits for over a second",
        arguments: [(second / 2, 0), (second * 2, 2000)]
    )
    func order(wait: UInt64, position: Int) throws {
        let capture = connection { slow, capture in
            var fast = TCPScript(clientPort: 40000)
            fast.handshake(&capture)
            slow.request(in: &capture, bytes: TCPScript.command("KEYS", "*"))
            fast.request(in: &capture, bytes: (0..<2000).flatMap { _ in TCPScript.command("GET", "a") })
            fast.reply(in: &capture, bytes: Array(String(repeating: "$-1\r\n", count: 2000).utf8), after: wait)
            slow.reply(in: &capture, text: "*0\r\n")
        }
        #expect(try list(capture).firstIndex { $0.command == "KEYS" } == position)
        #expect(try list(capture) { $0.slowerThan = wait }.map(\.command) == ["KEYS"])
    }

    @Test("a request in the window keeps a reply that comes after the window")
    func window() throws {
        let capture = connection { script, capture in
            for command in ["PING", "TIME", "DBSIZE"] {
                script.request(in: &capture, bytes: TCPScript.command(command), after: Self.second)
                script.reply(in: &capture, bytes: Array(":1\r\n".utf8), after: Self.second)
            }
        }
        let window = CaptureWindow(from: .afterFirstPacket(2 * Self.second), to: .afterFirstPacket(4 * Self.second))
        let requests = try list(capture) { $0.window = window }
        #expect(requests.map(\.command) == ["TIME"])
        #expect(requests.map(\.outcome) == [.ok])
    }
}
