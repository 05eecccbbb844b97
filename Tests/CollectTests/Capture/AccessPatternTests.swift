import Facts
import TestSupport
import Testing

@testable import Capture

@Suite struct AccessPatternTests {
    /// The access patterns of a client that sends these pieces with a pause before each, and gets no reply.
    private func accessPatterns(_ pieces: [UInt8]..., pause milliseconds: UInt64 = 1, hangsUp: Bool = false) throws
        -> [String]
    {
        var capture = CaptureBuilder()
        var script = TCPScript()
        script.handshake(&capture)
        script.request(in: &capture, bytes: TCPScript.command("PING"))
        script.reply(in: &capture, text: "+PONG\r\n")
        for piece in pieces { script.request(in: &capture, bytes: piece, after: milliseconds * 1_000_000) }
        if hangsUp { script.close(&capture) }
        return try Reading.summary(capture.pcap()).accessPatterns.map(\.accessPattern)
    }

    @Test("only a pause distinguishes a mistake from a pipeline")
    func timing() throws {
        let (get, pop, multi) = (
            TCPScript.command("GET", "k"), TCPScript.command("BLPOP", "q", "5"), TCPScript.command("MULTI")
        )
        let (head, tail) = (Array(get[..<9]), Array(get[9...]))
        #expect(try accessPatterns(pop, get, pause: 500) == ["behind_blocking"])
        #expect(try accessPatterns(multi, get, pause: 1500) == ["open_transaction"])
        #expect(try accessPatterns(head, tail, pause: 40) == ["split_request"])
        #expect(try accessPatterns(pop, hangsUp: true) == ["abandons_blocking"])
        #expect(try accessPatterns(pop, get) + accessPatterns(multi, get) + accessPatterns(head, tail) == [])
    }

    @Test("requests that can't get their reply")
    func lostReplies() throws {
        let (get, set) = (TCPScript.command("GET", "k"), TCPScript.command("SET", "k", "v"))
        let (off, batch) = (TCPScript.command("CLIENT", "REPLY", "OFF"), Array(repeatElement(set, count: 20).joined()))
        #expect(try accessPatterns(off, get) == ["reads_while_muted"])
        #expect(try accessPatterns(batch, hangsUp: true) == ["abandons_pipeline"])
        #expect(try accessPatterns(Array("*2\r\n$3\r\nGET\r\n$1\r\nü\r\n".utf8)) == ["malformed_request"])
        #expect(try accessPatterns(off, batch, hangsUp: true) + accessPatterns(batch) == [])
    }

    @Test("the default user is not a named user, in AUTH or in HELLO", arguments: [["AUTH"], ["HELLO", "3", "AUTH"]])
    func namedUser(command: [String]) throws {
        #expect(try accessPatterns(TCPScript.command(command + ["app", "secret"])) == ["names_user"])
        #expect(try accessPatterns(TCPScript.command(command + ["default", "secret"])) == [])
    }

    @Test("a reset is forged if its sender continues", arguments: [true, false])
    func forgedReset(fromClient: Bool) throws {
        var capture = CaptureBuilder()
        var script = TCPScript()
        script.handshake(&capture)
        script.request(in: &capture, bytes: TCPScript.command("PING"))
        script.reset(&capture, fromClient: fromClient)
        script.reply(in: &capture, text: "+PONG\r\n")
        #expect(
            try Reading.summary(capture.pcap()).accessPatterns.map(\.accessPattern)
                == (fromClient ? [] : ["forged_reset"])
        )
    }

    @Test(
        "expiration times are compared with the clock of the capture",
        arguments: [
            ("EXPIREAT", "1700000060", nil), ("PEXPIREAT", "1700000060000", nil), ("EXPIREAT", "0", nil),
            ("EXPIREAT", "1699990000", "expiry_in_past"), ("PEXPIREAT", "1700000060", "expiry_in_past"),
            ("EXPIREAT", "1700000060000", "expiry_in_ms"), ("EXPIREAT", "18446744073709551615", nil),
        ] as [(String, String, String?)]
    )
    func expiry(command: String, time: String, accessPattern: String?) throws {
        #expect(try accessPatterns(TCPScript.command(command, "k", time)).first == accessPattern)
    }
}
