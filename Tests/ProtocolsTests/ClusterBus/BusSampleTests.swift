import ClusterBus
import ClusterModel
import Foundation
import TestSupport
import Testing

/// What 18 server versions really sent, against what `CLUSTER NODES` reported at that time.
@Suite struct BusSampleTests {
    static let captures = (try? ProjectDirectory.files(below: "fixtures/samples", ending: ".pcap")) ?? []
    static let running = captures.filter { $0.hasSuffix("/bus.pcap") }

    @Test func everyVersionIsHere() throws {
        let listed = try ProjectDirectory.files(below: "fixtures/samples", ending: "/cluster-nodes.txt")
        #expect(Self.running.count == 18)
        #expect(Set(Self.running.map(Self.version)) == Set(listed.map(Self.version)))
    }

    @Test(arguments: captures.filter { !$0.hasSuffix("replication.pcap") })
    func everyByteIsAMessage(path: String) throws {
        let traffic = try BusTraffic(PacketCapture.sample(path))
        #expect(traffic.messages.count >= 8)
        for decoder in traffic.decoders {
            #expect(decoder.counters.wrongLengths == 0 && decoder.counters.skippedBytes == 0)
            #expect(
                decoder.counters.truncated == 0 && decoder.counters.desyncs == 0
            )
            #expect(decoder.pendingBytes == 0)
        }
        let version: UInt16 = path.hasPrefix("redis-3.") ? 0 : 1
        #expect(traffic.messages.allSatisfy { $0.message.envelope.version == version && $0.message.type.isKnown })
    }

    @Test(arguments: running) func nodesAndSlotsAreThoseOfClusterNodes(path: String) throws {
        let view = ClusterNodes.parse(
            try ProjectDirectory.text("fixtures/samples/\(Self.version(path))/cluster-nodes.txt")
        )
        var headers: [NodeID: BusMessage] = [:]
        for item in try BusTraffic(PacketCapture.sample(path)).messages {
            // The first of each sender: later ones may come after the manual failover.
            if let id = item.message.sender?.id, headers[id] == nil { headers[id] = item.message }
        }
        #expect(Set(headers.keys) == Set(view.nodes.map(\.id)) && view.nodes.count == 6)
        for node in view.nodes {
            let message = try #require(headers[node.id])
            let header = try #require(message.header)
            #expect(Int(header.port) == node.port && header.busPort.map { Int($0) } == node.busPort)
            #expect(header.flags.asListed.subtracting(.myself) == node.flags.subtracting(.myself))
            #expect(header.master == node.masterID && !header.isClusterDown)
            let owner = try #require(view[node.masterID ?? node.id])
            #expect(message.slots == owner.slots && header.sender.configEpoch == UInt64(owner.configEpoch))
        }
    }

    @Test(arguments: running) func gossipKnowsTheSameNodes(path: String) throws {
        let view = ClusterNodes.parse(
            try ProjectDirectory.text("fixtures/samples/\(Self.version(path))/cluster-nodes.txt")
        )
        var seen: Set<NodeID> = []
        let traffic = try BusTraffic(PacketCapture.sample(path))
        for (index, item) in traffic.messages.enumerated() {
            for entry in item.message.gossip {
                let node = try #require(entry.id.flatMap { view[$0] })
                seen.insert(node.id)
                #expect(entry.ip == node.host && Int(entry.port) == node.port)
                #expect(entry.busPort.map { Int($0) } == node.busPort)
                if index < traffic.failover { #expect(entry.flags.asListed == node.flags.subtracting(.myself)) }
            }
        }
        #expect(seen == Set(view.nodes.map(\.id)))
    }

    @Test func extensionsTellAgeAndFlavour() throws {
        var secrets: Set<String> = []
        var shards: Set<String> = []
        for path in Self.running {
            for message in try BusTraffic(PacketCapture.sample(path)).messages {
                for item in message.message.extensions {
                    if item == .other(4) { secrets.insert(Self.version(path)) }
                    if case .shard(.some) = item { shards.insert(Self.version(path)) }
                }
            }
        }
        #expect(secrets == ["redis-8.0.2", "redis-8.2.3"])
        #expect(shards == Set(Self.running.map(Self.version)).subtracting(Self.withoutExtensions))
    }

    private static let withoutExtensions: Set = [
        "redis-3.0.7", "redis-3.2.13", "redis-4.0.14", "redis-5.0.14", "redis-6.0.20", "redis-6.2.16", "redis-7.0.15",
    ]

    private static func version(_ path: String) -> String { String(path.prefix { $0 != "/" }) }
}
