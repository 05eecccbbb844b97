import Facts
import TestSupport
import Testing

@testable import Capture

/// Tunnels, duplicates, clocks and load balancers, in captures made byte by byte.
@Suite struct NetworkTests {
    private let ping = Reading.conversation([(["PING"], "+PONG\r\n"), (["GET", "k"], "$-1\r\n")])

    static func vxlan(_ frame: CaptureBuilder.Frame, vni: UInt8, port: UInt16 = 4789) -> CaptureBuilder.Frame {
        func big(_ number: Int) -> [UInt8] { BusPacketBuilder.big(UInt16(number)) }
        var bytes = [UInt8](repeating: 2, count: 12)
        bytes += [8, 0, 0x45, 0] + big(frame.bytes.count + 36)
        bytes += [0, 0, 0, 0, 64, 17, 0, 0, 192, 0, 2, 1, 192, 0, 2, 2, 200, 0]
        bytes += big(Int(port)) + big(frame.bytes.count + 16)
        bytes += [0, 0, 8, 0, 0, 0, 0, 0, vni, 0]
        return CaptureBuilder.Frame(time: frame.time, bytes: bytes + frame.bytes)
    }

    private func file(_ frames: [CaptureBuilder.Frame]) -> [UInt8] {
        var capture = CaptureBuilder()
        capture.frames = frames
        return capture.pcap()
    }

    @Test("the same addresses under two VNIs are two networks")
    func networks() throws {
        let summary = try Reading.summary(
            file(ping.frames.flatMap { [Self.vxlan($0, vni: 1), Self.vxlan($0, vni: 2)] })
        )
        #expect(summary.flows.map(\.server) == ["10.0.0.15:7000", "10.0.0.15%2:7000"])
        #expect(summary.counts("GET") == [2, 2, 0] && summary.quality.duplicates == 0)
        #expect(summary.quality.tunnels == "VXLAN")
    }

    @Test("VXLAN is recognized on any port, and a filter applies to the packet inside")
    func filtered() throws {
        let bytes = file(ping.frames.map { Self.vxlan($0, vni: 1, port: 9999) })
        #expect(try Reading.summary(bytes, filter: "tcp port 7000").counts("GET") == [1, 1, 0])
        #expect(try Reading.summary(bytes, filter: "tcp port 7001").quality.frames == 0)
    }

    @Test("tunnels that are nested too deeply are not understood, and the capture is not called clean")
    func depth() throws {
        var frames = ping.frames
        for _ in 0..<Tunnel.maxDepth { frames = frames.map { Self.vxlan($0, vni: 1) } }
        #expect(try Reading.summary(file(frames)).quality.decodedFrames == frames.count)
        let summary = try Reading.summary(file(frames.map { Self.vxlan($0, vni: 1) }))
        #expect(summary.quality.unknownFrames == frames.count)
        let clients = try #require(summary.collection(isAlone: true).first { $0.collector == .captureClients })
        #expect(clients.status == .unreachable && clients.detail?.contains("tcpdump -i any") == true)
    }

    @Test("a retransmission counts once, and only if one vantage point saw both packets")
    func retransmission() throws {
        var capture = CaptureBuilder()
        var script = TCPScript()
        script.handshake(&capture)
        script.packet(in: &capture, fromClient: true, flags: TCPScript.ack, payload: TCPScript.command("PING"))
        script.request(in: &capture, bytes: TCPScript.command("PING"), after: 200_000_000)
        script.reply(in: &capture, text: "+PONG\r\n")
        var (early, late) = (capture.frames, capture.frames)
        early.remove(at: 4)
        late.remove(at: 3)
        #expect(try Reading.summary([file(capture.frames), file(capture.frames)]).quality.retransmissions == 1)
        #expect(try Reading.summary([file(capture.frames), file(late)]).quality.retransmissions == 1)
        #expect(try Reading.summary([file(early), file(late)]).quality.retransmissions == 0)
    }

    @Test("what one capture has missed, the other supplies")
    func complement() throws {
        var (one, other) = (ping.frames, ping.frames)
        one.remove(at: 3)
        other.remove(at: 6)
        let summary = try Reading.summary([file(one), file(other)])
        #expect(summary.quality.holes == 0 && summary.quality.replies == 2)
        #expect(summary.quality.decodedFrames == ping.frames.count)
    }

    @Test("clocks are aligned, and a clock that is set back does not start another capture")
    func clocks() throws {
        let ahead = ping.frames.map { CaptureBuilder.Frame(time: $0.time + 3_000_000_000, bytes: $0.bytes) }
        #expect(try Reading.summary([file(ping.frames), file(ahead)]).files.map(\.clockShift) == [0, -3_000_000_000])
        let stepped = try Reading.summary(file(Array(ahead[..<5]) + Array(ping.frames[5...])))
        #expect(stepped.files.map(\.parts) == [1] && stepped.quality.replies == 2 && stepped.quality.seconds < 0.01)
    }

    @Test("a PROXY header names the client", arguments: [1, 2])
    func proxy(_ version: Int) throws {
        let binary: [UInt8] = [0x21, 0x11, 0, 12, 198, 51, 100, 7, 10, 0, 0, 1, 0x9C, 0x40, 0x1B, 0x58]
        let header =
            version == 1
            ? Array("PROXY TCP4 198.51.100.7 10.0.0.1 40000 7000\r\n".utf8)
            : Array("\r\n\r\n\0\r\nQUIT\n".utf8) + binary
        var capture = CaptureBuilder()
        var script = TCPScript()
        script.handshake(&capture)
        script.request(in: &capture, bytes: header + TCPScript.command("PING"))
        script.reply(in: &capture, text: "+PONG\r\n")
        let summary = try Reading.summary(capture.pcap())
        let flow = try #require(summary.flows.first)
        #expect(flow.client == "198.51.100.7:40000" && flow.proxyHost == "10.0.4.20" && flow.proxyVersion == version)
        #expect(summary.counts("PING") == [1, 1, 0] && summary.errors.isEmpty)
    }

    @Test("slot maps in both forms, and an empty one")
    func slotMaps() throws {
        let slots = "*1\r\n*3\r\n:0\r\n:99\r\n*2\r\n$3\r\n::1\r\n:7001\r\n"
        let shards =
            "*1\r\n%2\r\n+slots\r\n*4\r\n:0\r\n:9\r\n:20\r\n:20\r\n"
            + "+nodes\r\n*1\r\n%3\r\n+role\r\n+master\r\n+endpoint\r\n+?\r\n+port\r\n:7002\r\n"
        for (command, reply, expected) in [
            ("SLOTS", slots, "[::1]:7001 100"), ("SHARDS", shards, "? 11"), ("SLOTS", "*0\r\n", " 0"),
        ] {
            let maps = try Reading.summary(Reading.conversation([(["CLUSTER", command], reply)]).pcap()).slotMaps
            #expect(maps.map { "\($0.target ?? $0.targetHost) \($0.coveredSlots)" } == [expected])
        }
    }

    @Test("NOPERM belongs to the user whose authentication succeeded")
    func user() throws {
        let capture = Reading.conversation([
            (["AUTH", "app", "secret"], "+OK\r\n"), (["AUTH", "swapped", "app"], "-WRONGPASS invalid\r\n"),
            (["GET", "k"], "-NOPERM this user has no permissions to access one of the keys used as arguments\r\n"),
        ])
        let error = try #require(try Reading.summary(capture.pcap()).errors.last)
        #expect(error.user == "app" && error.denied == "key")
    }

    @Test("a command can cost as much as its reply is long, unless its work does not show there")
    func cost() {
        func traits(_ name: String) -> CommandTable.CompactTraits {
            CommandTable.CompactTraits(isUnbounded: CommandCost.isUnbounded(name))
        }
        #expect(CommandCost.isBelow(2_000_000_000, command: traits("HGETALL"), bytes: 100))
        #expect(!CommandCost.isBelow(2_000_000_000, command: traits("HGETALL"), bytes: 50_000_000))
        #expect(CommandCost.isBelow(2_000_000_000, command: traits("CONFIG GET"), bytes: 100))
        for command in ["KEYS", "DEBUG SLEEP", "CONFIG SET", "FT.SEARCH"] {
            #expect(!CommandCost.isBelow(2_000_000_000, command: traits(command), bytes: 100), "\(command)")
        }
    }

    @Test("the fuzzer's entry takes damaged tunnels and headers")
    func damaged() {
        let frame = Self.vxlan(Self.vxlan(ping.frames[3], vni: 1), vni: 2).bytes
        let header = Array("PROXY TCP6 ::1 ::2 1 2\r\n*1\r\n*3\r\n:0\r\n:99\r\n*2\r\n$3\r\n::1\r\n:7001\r\n".utf8)
        var damage = ByteDamage(41)
        for _ in 0..<100 {
            #expect(CaptureFuzzEntry.headers(damage.damaged(Array(frame.dropFirst(34)))) == 5)
            #expect(CaptureFuzzEntry.headers(damage.damaged(header)) == 5)
        }
    }
}
