import Derivations
import Facts
import GRDB
import Testing

@Suite struct MaintenanceDerivationTests {
    private func maintenance(after sql: String) throws -> [MaintenanceFact] {
        let store = try FactStore()
        try store.add([Given.node("h:1"), Given.node("h:2")])
        try store.database.write { try $0.execute(sql: sql) }
        return try store.read(MaintenanceDerivation.derive)
    }

    @Test(
        "without a log, the counters show how many of four elections were requested",
        arguments: [(0, 0, true, 0), (2, 0, true, 2), (2, 3, true, 3), (0, 0, false, 4)]
    )
    func counters(messages: Int, commands: Int, sawFailure: Bool, expected: Int) throws {
        let facts = try maintenance(
            after: """
                INSERT INTO cluster_info (node, known_nodes, votes_asked, manual_failovers, saw_failure)
                VALUES ('h:1', 6, 20, \(messages), \(sawFailure));
                INSERT INTO command_stat (node, command, calls, failed) VALUES ('h:1', 'cluster|failover', \(commands + 1), 1)
                """
        )
        #expect(facts.map(\.failovers).reduce(0, +) == expected)
    }

    @Test("each requested failover explains one restart of another node", arguments: [(0, 0), (2, 2), (9, 5)])
    func restarts(failovers: Int, expected: Int) throws {
        let facts = try maintenance(
            after: """
                INSERT INTO log_event (node, kind, requested_count, age_seconds)
                VALUES ('h:1', 'stopped', 5, 10), ('h:2', 'election-won', \(failovers), 20)
                """
        )
        #expect(facts.map(\.recentRestarts).reduce(0, +) == expected)
    }
}
