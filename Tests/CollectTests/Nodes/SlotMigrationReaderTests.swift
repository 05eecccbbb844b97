import Facts
import RESP
import TestSupport
import Testing

@testable import Nodes

/// Slot migrations as Valkey 9.1.2 and Redis 8.8.0 reported them.
@Suite struct SlotMigrationReaderTests {
    private func read(_ pairs: KeyValuePairs<String, String>) throws -> SlotMigrationFact {
        let fields = pairs.flatMap { name, value -> [RESPValue] in
            [.bulk(Array(name.utf8)), Int64(value).map { .integer($0) } ?? .bulk(Array(value.utf8))]
        }
        return try #require(SlotMigrationReader(node: "h:1", clockSeconds: 1_797_522_300).fact(.array(fields)))
    }

    private func valkey(_ operation: String, state: String, message: String) throws -> SlotMigrationFact {
        try read([
            "name": "5ed2910191b51dc357ba9c2dad4a4317be54b2ca", "operation": operation,
            "slot_ranges": "0-9 15495-15495",
            "target_node": "t", "source_node": "s", "create_time": "1797522210", "last_update_time": "1797522290",
            "last_ack_time": "1797522210", "state": state, "message": message, "cow_size": "0",
            "remaining_repl_size": "0",
        ])
    }

    @Test(
        arguments: [
            ("Received error during handshake to target: -NOAUTH Authentication required.\r\n", "login"),
            (
                "Received error during handshake to target: -NOPERM User default has no permissions to run the "
                    + "'cluster|syncslots' command", "right"
            ),
            ("Unable to connect to target node: Connection refused", "unreachable"),
            ("Timed out after too long with no interaction", "silent"),
            ("Ran out of memory (OOM) during slot import", "memory"),
            (
                "Connection lost to target. Check CLUSTER GETSLOTMIGRATIONS on the target node for more information.",
                "disconnected"
            ),
            ("Failed to process command during slot migration. Check logs for more information", "stream"),
            ("Slots are no longer owned by source node", "ownership"), ("I was demoted to a replica", "ownership"),
        ]
    )
    func `why Valkey gave up`(message: String, cause: String) throws {
        let fact = try valkey("EXPORT", state: "failed", message: message)
        #expect(fact.cause == cause && fact.result == "failed" && fact.ageSeconds == 10)
        #expect(fact.direction == "export" && fact.peerID == "t" && fact.slots == "0-9,15495")
    }

    @Test func `what runs or is done has no cause`() throws {
        #expect(try valkey("IMPORT", state: "success", message: "").result == "done")
        let running = try valkey("IMPORT", state: "snapshotting", message: "")
        #expect(running.result == "running" && running.cause == nil && running.text == nil && running.peerID == "s")
        #expect(try valkey("EXPORT", state: "cancelled", message: "").cause == "cancelled")
    }

    @Test(arguments: ["done", "unreachable", "secret", "command"])
    func `recorded replies of Redis 8.8`(outcome: String) throws {
        var parser = RESPParser()
        parser.append(Array(try ProjectDirectory.text("fixtures/resp/redis-8.8.0-migration-\(outcome).resp").utf8))
        let reply = try #require(try parser.nextValue()?.array?.first)
        let fact = try #require(SlotMigrationReader(node: "h:1", clockSeconds: nil).fact(reply))
        #expect(fact.cause ?? fact.result == outcome && fact.slots == "7000-7500")
        #expect(fact.text?.contains("NODE-ID") != true)
    }

    @Test func `Redis 8.4 tells the same in other fields`() throws {
        let fact = try read([
            "id": "a1", "slots": "0-1000", "source": "s", "dest": "t", "operation": "import", "state": "failed",
            "last_error": "Main channel - Connection is closed", "retries": "3", "create_time": "1797522200000",
            "start_time": "1797522240000", "end_time": "0", "write_pause_ms": "0",
        ])
        #expect(fact.direction == "import" && fact.peerID == "s" && fact.result == "failed")
        #expect(fact.cause == "disconnected" && fact.ageSeconds == 60)
    }
}
