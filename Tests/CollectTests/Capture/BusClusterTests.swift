import Facts
import TestSupport
import Testing

@testable import Capture

/// Members of different clusters are distinguished, and are identified even if they send nothing.
@Suite struct BusClusterTests {
    private static func id(_ member: Int) -> String { String(repeating: "\(member)", count: 40) }

    private static func message(_ type: UInt16, from member: Int) -> BusPacketBuilder {
        var packet = BusPacketBuilder(type: type)
        packet.sender = id(member)
        packet.port = 7000
        packet.busPort = 17000
        packet.configEpoch = 5
        packet.slots = [0...16383]
        return packet
    }

    /// The connection that one member opens to another.
    private static func link(from: Int, to: Int, in capture: inout CaptureBuilder) -> TCPScript {
        var script = TCPScript(
            client: [10, 0, 0, UInt8(from)],
            clientPort: UInt16(40000 + to),
            server: [10, 0, 0, UInt8(to)],
            serverPort: 17000
        )
        script.handshake(&capture)
        return script
    }

    private static func greet(
        _ type: UInt16,
        from: Int,
        to: Int,
        over script: inout TCPScript,
        in capture: inout CaptureBuilder
    ) {
        script.request(in: &capture, bytes: message(type, from: from).bytes)
        script.reply(in: &capture, bytes: message(1, from: to).bytes)
    }

    private static func pairs(_ capture: inout CaptureBuilder) {
        for (from, to) in [(1, 2), (2, 1), (3, 4), (4, 3)] {
            var script = link(from: from, to: to, in: &capture)
            for _ in 0..<2 { greet(0, from: from, to: to, over: &script, in: &capture) }
        }
    }

    @Test("two separate clusters with the same slots and epoch are not in conflict")
    func apart() throws {
        var capture = CaptureBuilder()
        Self.pairs(&capture)
        let summary = try Reading.summary(capture.pcap())
        #expect(summary.busNodes.map(\.cluster) == [1, 1, 2, 2])
        // Each pair is in conflict with itself only.
        #expect(
            summary.busConflicts.map { [$0.first, $0.second] } == [
                ["10.0.0.1:7000", "10.0.0.2:7000"], ["10.0.0.3:7000", "10.0.0.4:7000"],
            ]
        )
        #expect(summary.collisions.allSatisfy { ($0.node < "10.0.0.3") == ($0.otherNode < "10.0.0.3") })
        #expect(!summary.events.contains { $0.kind == "clusters_joined" })
    }

    @Test("a MEET merges two clusters, and a new member is not a separate cluster")
    func joined() throws {
        var capture = CaptureBuilder()
        Self.pairs(&capture)
        for (from, to) in [(1, 5), (1, 3)] {
            var script = Self.link(from: from, to: to, in: &capture)
            Self.greet(2, from: from, to: to, over: &script, in: &capture)
        }
        let summary = try Reading.summary(capture.pcap())
        #expect(summary.busNodes.map(\.cluster) == [1, 1, 1, 1, 1])
        let events = summary.events.filter { $0.kind == "clusters_joined" }
        #expect(events.map { [$0.node, $0.subject] } == [["10.0.0.1:7000", "10.0.0.3:7000"]])
    }

    @Test("a silent member gets its address from gossip")
    func named() throws {
        var capture = CaptureBuilder()
        var script = Self.link(from: 1, to: 2, in: &capture)
        var packet = Self.message(0, from: 1)
        packet.gossip = [.init(Self.id(8)), .init(Self.id(9))]
        packet.gossip[0].ip = "10.0.0.8"
        packet.gossip[0].port = 7008
        for index in 0..<2 { packet.gossip[index].flags = 0x05 }
        script.request(in: &capture, bytes: packet.bytes)
        let summary = try Reading.summary(capture.pcap())
        // The other one has no port, which is not an address.
        #expect(Set(summary.busGossip.map(\.subject)) == ["10.0.0.8:7008", "99999999"])
    }
}
