import Facts
import TestSupport
import Testing

@testable import Capture

/// What captures show about administrators, Sentinels and cloned nodes.
@Suite struct ActionTests {
    private static let id = String(repeating: "a", count: 40)

    @Test("an administrator's arguments are kept, except for possible passwords")
    func words() throws {
        let capture = Reading.conversation([
            (["CONFIG", "SET", "maxmemory", "1mb", "requirepass", "geheim1", "geheim2", "geheim3"], "+OK\r\n"),
            (["REPLICAOF", "10.0.0.9", "6379"], "+OK\r\n"),
            (["replicaof", "no", "one"], "+OK\r\n"),
            (["CLUSTER", "SETSLOT", "42", "NODE", Self.id], "-ERR Unknown node\r\n"),
            (["ACL", "SETUSER", "app", ">geheim4", "-@all"], "+OK\r\n"),
            (["DEBUG", "geheim5"], "+OK\r\n"),
        ])
        let actions = try Reading.summary(capture.pcap()).actions
        #expect(
            actions.map { [$0.command, $0.name, $0.value, $0.target, $0.user, $0.refusal] } == [
                ["CONFIG SET", "maxmemory", "1mb", nil, nil, nil], ["CONFIG SET", "requirepass", nil, nil, nil, nil],
                ["CONFIG SET", nil, nil, nil, nil, nil], ["REPLICAOF", nil, nil, "10.0.0.9:6379", nil, nil],
                ["REPLICAOF", "no one", nil, nil, nil, nil], ["CLUSTER SETSLOT", "node", "42", nil, nil, "ERR"],
                ["ACL SETUSER", nil, nil, nil, "app", nil], ["DEBUG", nil, nil, nil, nil, nil],
            ]
        )
        #expect(actions[5].subjectID == Self.id)
        #expect(!"\(actions)".contains("geheim"))
    }

    @Test("reads that find nothing are distinguished from before and after the keys were deleted")
    func misses() throws {
        let found = (["GET", "a"], "$1\r\nx\r\n")
        let none = (["GET", "a"], "$-1\r\n")
        let capture = Reading.conversation(
            [found, found, none, (["SET", "a", "1", "NX"], "$-1\r\n"), (["FLUSHALL"], "+OK\r\n"), none, none, found]
        )
        let action = try #require(try Reading.summary(capture.pcap()).actions.first)
        let counts = [action.readsBefore, action.missesBefore, action.readsAfter, action.missesAfter]
        #expect(counts == [3, 1, 3, 2])
    }

    @Test("a Sentinel names its master, and what it commands is not taken for an administrator's work")
    func sentinel() throws {
        let capture = Reading.conversation([
            (["PUBLISH", "__sentinel__:hello", "10.0.0.5,26379,\(Self.id),3,shop,10.0.0.1,6379,2"], ":1\r\n"),
            (["PUBLISH", "__sentinel__:hello", "nonsense"], ":1\r\n"),
            (["PUBLISH", "news", "10.0.0.5,26379,\(Self.id),3,shop,10.0.0.1,6379,2"], ":1\r\n"),
            (["SENTINEL", "is-master-down-by-addr", "10.0.0.1", "6379", "3", "*"], "*3\r\n:1\r\n$1\r\n*\r\n:0\r\n"),
            (
                ["SENTINEL", "is-master-down-by-addr", "10.0.0.1", "6379", "3", Self.id],
                "*3\r\n:1\r\n$1\r\n*\r\n:0\r\n"
            ),
            (["SLAVEOF", "10.0.0.2", "6379"], "+OK\r\n"),
        ])
        let summary = try Reading.summary(capture.pcap())
        let word = try #require(summary.sentinels.first)
        #expect([word.sentinel, word.name, word.master] == ["10.0.0.5:26379", "shop", "10.0.0.1:6379"])
        #expect(word.runID == Self.id)
        #expect([word.epoch, word.firstEpoch, word.configEpoch, word.count] == [3, 3, 2, 1])
        #expect([word.downQueries, word.voteRequests] == [2, 1])
        #expect(summary.actions.map(\.isSentinel) == [true])
    }

    @Test("Sentinels with one node ID are distinguished from one that has moved", arguments: [[5, 6, 5], [5, 5, 6]])
    func sentinelTwins(hosts: [Int]) throws {
        let capture = Reading.conversation(
            hosts.map { host in
                (["PUBLISH", "__sentinel__:hello", "10.0.0.\(host),26379,\(Self.id),0,shop,10.0.0.1,6379,0"], ":1\r\n")
            }
        )
        let twins = try Reading.summary(capture.pcap()).sentinels.map(\.twin)
        #expect(twins == (hosts[2] == 5 ? ["10.0.0.6:26379", "10.0.0.5:26379"] : [nil, "10.0.0.5:26379"]))
    }

    @Test("migrated keys do not count as requests for their slots")
    func movedKeys() throws {
        let capture = Reading.conversation([
            (["MIGRATE", "10.0.0.2", "7002", "", "0", "5000", "KEYS", "foo", "bar"], "+OK\r\n"),
            (["MIGRATE", "10.0.0.2", "7002", "foo", "0", "5000"], "+OK\r\n"),
            (["RESTORE-ASKING", "foo", "0", "x"], "+OK\r\n"),
            (["GET", "foo"], "$-1\r\n"),
        ])
        let summary = try Reading.summary(capture.pcap())
        #expect(summary.slots.map(\.slot) == [12182] && summary.slots.map(\.reads) == [1])
        #expect(summary.slots.map(\.writes) == [0])
    }

    /// PONGs of one node ID from servers at these hosts and ports, one after the other.
    private static func twins(_ places: [(host: UInt8, port: UInt16)]) throws -> [BusCollisionFact] {
        var capture = CaptureBuilder()
        for (number, place) in places.enumerated() {
            var script = TCPScript(
                client: [10, 0, 0, 9],
                clientPort: UInt16(40000 + number),
                server: [10, 0, 0, place.host],
                serverPort: place.port + 10000
            )
            script.handshake(&capture)
            var packet = BusPacketBuilder(type: 1)
            packet.sender = id
            packet.port = place.port
            packet.busPort = place.port + 10000
            // Bytes before it, so that each has a sequence number of its own.
            for _ in 0...number { script.reply(in: &capture, bytes: packet.bytes) }
        }
        return try Reading.summary(capture.pcap()).collisions.filter { $0.kind == "node_id" }
    }

    @Test("two servers with one node ID are distinguished from a node that has moved")
    func copies() throws {
        let ports = try Self.twins([(1, 7001), (1, 7002), (1, 7001), (1, 7002)])
        #expect(ports.map { [$0.node, $0.otherNode, $0.id] } == [["10.0.0.1:7001", "10.0.0.1:7002", Self.id]])
        // The first message of each has the same place in its stream, like one that passes a NAT; the second counts.
        let hosts = try Self.twins([(1, 7001), (2, 7001), (1, 7001), (2, 7001), (1, 7001)])
        #expect(hosts.map { [$0.node, $0.otherNode] } == [["10.0.0.2:7001", "10.0.0.1:7001"]])
        #expect(try Self.twins([(1, 7001), (2, 7001), (2, 7001), (2, 7001)]).isEmpty)
    }
}
