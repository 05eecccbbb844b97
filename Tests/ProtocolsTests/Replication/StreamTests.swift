import Replication
import Testing

/// The replication stream: offsets, gaps, and captures that start midway.
@Suite struct StreamTests {
    private static let write = Exchange.array(["SET", "key:1", String(repeating: "v", count: 300)])

    private static func streaming(from offset: Int) -> Exchange {
        var exchange = Exchange()
        exchange.replica(command: "PSYNC", "x", "\(offset + 1)")
        exchange.master("+CONTINUE\r\n")
        return exchange
    }

    @Test func aHoleOfKnownLengthKeepsTheOffset() {
        var exchange = Self.streaming(from: 1000)
        exchange.master(Self.write)
        exchange.decoder.hole(from: .master, count: 5000)
        exchange.master(Array(Self.write[100...]) + Self.write + Exchange.array(["PING"]))
        let expected = 1000 + 5000 + 3 * Self.write.count - 100 + 14
        #expect(exchange.decoder.streamOffset == expected)
        exchange.decoder.hole(from: .replica, count: 10)
        exchange.replica(Array("FACK\r\n".utf8) + Exchange.array(["REPLCONF", "ACK", "\(expected - 7)"]))
        #expect(exchange.decoder.lag == 7)
    }

    @Test func aStartInTheMiddleGivesNoLag() {
        var exchange = Exchange(.midStream)
        exchange.master(Array(Self.write[50...]))
        exchange.replica(Array("ACK\r\n".utf8) + Exchange.array(["REPLCONF", "ACK", "9000"]))
        #expect(exchange.decoder.acknowledged == 9000 && exchange.decoder.lag == nil)
        exchange.master(Self.write + Exchange.array(["ping"]))
        #expect(exchange.decoder.streamedBytes == 2 * Self.write.count - 36)
    }

    @Test func aHoleOverTheEndOfTheSnapshot() {
        var exchange = Exchange()
        exchange.replica(command: "PSYNC", "?", "-1")
        exchange.master("+FULLRESYNC id 100\r\n$1000\r\nREDIS0011")
        exchange.decoder.hole(from: .master, count: 1000 - 9 + 50)
        exchange.master(command: "PING")
        #expect(exchange.decoder.streamOffset == 100 + 50 + 14)
    }

    @Test func aReplicaThatIsAheadHasSeenMore() {
        var exchange = Exchange()
        exchange.replica(command: "PSYNC", "?", "-1")
        exchange.master("+FULLRESYNC id 100\r\n$EOF:\(HandshakeTests.id)\r\nREDIS0011")
        exchange.decoder.hole(from: .master, count: 300)
        exchange.master(Self.write)
        #expect(exchange.decoder.snapshotBytes == 309 + Self.write.count)
        exchange.replica(command: "REPLCONF", "ACK", "500")
        #expect(exchange.decoder.streamOffset == nil && exchange.decoder.snapshotBytes == nil)
        exchange.master(command: "PING")
        #expect(exchange.decoder.streamedBytes == 14)
    }

    @Test func aHoleInsideTheSnapshot() {
        var exchange = Exchange()
        exchange.replica(command: "PSYNC", "?", "-1")
        exchange.master("+FULLRESYNC id 100\r\n$1000\r\nREDIS0011")
        exchange.decoder.hole(from: .master, count: 500)
        exchange.master([UInt8](repeating: 7, count: 1000 - 509) + Exchange.array(["PING"]))
        #expect(exchange.events.contains(.snapshotEnded(length: 1000)))
        #expect(exchange.decoder.streamOffset == 114)
    }

    @Test func bytesThatAreNoCommands() {
        var exchange = Self.streaming(from: 0)
        exchange.master("what is this\r\n")
        exchange.master(command: "PING")
        #expect(exchange.decoder.streamOffset == 28)
    }

    @Test func slotsThatMove() {
        var exchange = Exchange()
        exchange.replica(command: "CLUSTER", "SYNCSLOTS", "ESTABLISH", "SOURCE", "node", "NAME", "job")
        exchange.master("+OK\r\n")
        exchange.replica(Self.write + Self.write)
        exchange.replica(command: "CLUSTER", "SYNCSLOTS", "SNAPSHOT-EOF")
        exchange.master(command: "CLUSTER", "SYNCSLOTS", "ACK")
        let request = ReplicationRequest.syncSlots(["ESTABLISH", "SOURCE", "node", "NAME", "job"])
        #expect(
            exchange.events == [
                .request(request), .answer(.ok, to: request), .request(.syncSlots(["SNAPSHOT-EOF"])),
            ]
        )
        #expect(exchange.decoder.isSlotMigration)
    }

    @Test func offsetsThatCannotBe() {
        var exchange = Exchange()
        exchange.replica(command: "PSYNC", "?", "99999999999999999999")
        exchange.master("+FULLRESYNC id 9223372036854775807\r\n$9223372036854775807\r\n")
        exchange.replica(command: "REPLCONF", "ACK", "9223372036854775807")
        exchange.replica(command: "REPLCONF", "ACK", "-5")
        #expect(exchange.decoder.streamOffset == nil && exchange.decoder.acknowledged == nil)
    }
}
