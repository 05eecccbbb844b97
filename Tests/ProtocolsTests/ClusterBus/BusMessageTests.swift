import ClusterModel
import TestSupport
import Testing

@testable import ClusterBus

/// Every kind of message, made by hand.
@Suite struct BusMessageTests {
    @Test(arguments: [UInt16(0), 1]) func header(version: UInt16) throws {
        let message = try #require(decode(HandMade.bare(8, version: version).bytes).messages.first)
        let header = try #require(message.header)
        #expect(message.type == .failoverStart && message.envelope.version == version)
        #expect(message.envelope.length == (version == 0 ? 2208 : 2256))
        #expect(header.sender == message.sender && header.sender.id == NodeID(HandMade.id[0]))
        #expect(header.sender.currentEpoch == 7 && header.sender.configEpoch == 3)
        #expect(header.sender.replicationOffset == 0x1_0000_0001)
        #expect(header.master == NodeID(HandMade.id[1]))
        #expect(header.port == 7001 && header.busPort == (version == 0 ? nil : 17001))
        #expect(header.announcedIP == (version == 0 ? nil : "10.1.2.3"))
        #expect(header.flags == [.myself, .replica] && header.flags.asListed == [.myself, .replica])
        #expect(header.isClusterDown && header.messageFlags == .forceAck && header.extensionCount == 0)
        #expect(message.slots == SlotSet([0...5460, 16383...16383]))
        #expect(message.gossip.isEmpty)
    }

    @Test func aSenderWithoutMasterOrName() throws {
        var packet = HandMade.bare(6)
        packet.master = ""
        packet.sender = String(repeating: "\0", count: 40)
        let header = try #require(decode(packet.bytes).messages.first?.header)
        #expect(header.master == nil && header.sender.id == nil)
    }

    @Test(arguments: [UInt16(0), 1]) func gossip(version: UInt16) throws {
        let message = try #require(decode(HandMade.heartbeat(1, version: version).bytes).messages.first)
        let (gossip, extensions) = (message.gossip, message.extensions)
        #expect(gossip.count == 2 && extensions.isEmpty)
        #expect(gossip[0].id == NodeID(HandMade.id[4]) && gossip[0].ip == "127.0.0.1" && gossip[0].port == 7005)
        #expect(
            gossip[0].flags == [.master, .pfail, BusNodeFlags(rawValue: 256)]
                && gossip[0].flags.asListed == [.master, .pfail]
        )
        #expect(gossip[0].busPort == (version == 0 ? nil : 17005))
        #expect(gossip[1].ip == "2001:0db8:0000:0000:0000:ff00:0042:8329")
        #expect(gossip[1].flags == [.replica, .fail, BusNodeFlags(rawValue: 2048)])
    }

    @Test func extensions() throws {
        let message = try #require(decode(HandMade.extended.bytes).messages.first)
        let extensions = message.extensions
        #expect(
            extensions == [
                .hostname("host.example.test"), .other(1), .forgotten(NodeID(HandMade.id[6]), seconds: 60),
                .shard(NodeID(HandMade.id[7])), .other(4), .other(5), .other(6), .other(7), .other(99),
            ]
        )
        #expect(message.header?.extensionCount == 9)
    }

    @Test func theSecretOfRedis8IsNotRead() throws {
        var packet = HandMade.heartbeat(0)
        packet.messageFlags = 4
        packet.extensions = [BusPacketBuilder.ext(4, data: Array("0123456789abcdef0123456789abcdef01234567".utf8))]
        let message = try #require(decode(packet.bytes).messages.first)
        let extensions = message.extensions
        #expect(extensions == [.other(4)])
        #expect(!String(reflecting: message).contains("0123456789abcdef"))
    }

    @Test func extensionsTooShortForTheirType() {
        for type in UInt16(2)...7 {
            let extensions = BusPacketBuilder.ext(type, data: []).withUnsafeBytes {
                Array(BusExtensionList($0, announced: 1))
            }
            #expect(extensions == [.other(type)])
        }
    }

    @Test(arguments: [UInt16(0), 1]) func fail(version: UInt16) {
        #expect(
            decode(HandMade.fail(version: version).bytes).messages.map(\.failed) == [NodeID(HandMade.id[8])]
        )
    }

    @Test(arguments: [UInt16(0), 1]) func update(version: UInt16) throws {
        let message = try #require(decode(HandMade.update(version: version).bytes).messages.first)
        let update = try #require(message.update)
        #expect(update.configEpoch == 9 && update.owner == NodeID(HandMade.id[2]))
        #expect(
            message.updatedSlots == SlotSet(range: 100...200) && message.envelope.length == (version == 0 ? 4304 : 4352)
        )
    }

    @Test(arguments: [(UInt16(4), UInt16(0), false), (4, 1, false), (10, 1, false), (4, 1, true), (10, 1, true)])
    func publish(type: UInt16, version: UInt16, light: Bool) throws {
        let bytes = HandMade.publish(type, version: version, light: light).bytes
        let message = try #require(decode(bytes).messages.first)
        #expect(message.envelope.length == bytes.count && message.type.isPublish)
        #expect(message.envelope.isLight == light && (message.header == nil) == light)
        #expect(bytes.count == (light ? 38 : version == 0 ? 2230 : 2278))
    }

    @Test(arguments: [false, true]) func module(light: Bool) throws {
        let bytes = HandMade.module(light: light).bytes
        let message = try #require(decode(bytes).messages.first)
        #expect(message.type == .module && message.envelope.length == bytes.count)
        #expect(bytes.count == (light ? 32 : 2272))
    }

    @Test func unknownTypesAndVersionsArePassedOver() {
        let ping = HandMade.heartbeat(0).bytes
        let newer = ping.with(UInt16(2), at: 8)
        let (messages, decoder) = decode(ping + HandMade.unknown.bytes + newer + ping)
        #expect(messages.map(\.type.description) == ["PING", "type 42", "PING", "PING"])
        #expect(messages.map { $0.gossip.isEmpty } == [false, true, true, false])
        #expect(decoder.counters.wrongLengths == 0 && decoder.counters.skippedBytes == 0)
    }

    @Test func publishedHeaderOfTheField() throws {
        // A complete light PUBLISH of Valkey 8.0.1, as it was on the wire.
        let bytes: [UInt8] =
            [0x52, 0x43, 0x6D, 0x62, 0, 0, 0, 0x24, 0, 1, 0, 0, 0x80, 4, 0, 0, 0, 0, 0, 2, 0, 0, 0, 0x0A]
            + Array("chhello-v801".utf8)
        let message = try #require(decode(bytes).messages.first)
        #expect(message.type == .publish && message.envelope.isLight && message.envelope.length == 36)
    }
}
