import Facts
import GRDB
import Testing

@testable import Deployment
@testable import Derivations

@Suite struct CounterDerivationTests {
    private static let month = 30 * 86_400

    /// The counter of delayed fsync calls on a node, after further facts have been inserted.
    private func counter(total: Int, uptime: Int, origin: Origin = .observed, adding sql: String = "") throws
        -> CounterFact?
    {
        let store = try FactStore()
        try store.database.write {
            try $0.execute(
                sql: """
                    INSERT INTO node (node, uptime_seconds, origin) VALUES ('h:1', \(uptime), '\(origin.rawValue)');
                    INSERT INTO info (node, section, field, value) VALUES ('h:1', 'persistence', 'aof_delayed_fsync', '\(total)');
                    \(sql)
                    """
            )
        }
        return try store.read { try CounterDerivation.derive(from: $0, replies: InfoReplies($0)) }.first
    }

    private func rate(_ increase: Int) -> String {
        "INSERT INTO rate (node, name, difference, per_second) VALUES ('h:1', 'aof_delayed_fsync', \(increase), \(increase))"
    }

    @Test("only the increase during the scan counts on an old server, however large the total is")
    func measured() throws {
        let quiet = try counter(total: 90_000_000, uptime: Self.month, adding: rate(0))
        #expect(quiet?.trend == .past && quiet?.recent == 0 && quiet?.perSecond == 0)
        let active = try counter(total: 12, uptime: Self.month, adding: rate(2))
        #expect(active?.trend == .growing && active?.recent == 2 && active?.total == 12)
    }

    @Test("a watch dates the events that it has seen")
    func watched() throws {
        let found = try counter(
            total: 12,
            uptime: Self.month,
            adding: rate(0) + "; UPDATE rate SET watched_difference = 3"
        )
        #expect(found?.trend == .recent && found?.recent == 3)
    }

    @Test("all events of a server that has just started are recent")
    func newServer() throws {
        let found = try counter(total: 12, uptime: 300, adding: rate(0))
        #expect(found?.trend == .recent && found?.recent == 12)
        #expect(try counter(total: 0, uptime: 300) == nil)
    }

    @Test(
        "the log dates events, unless they are old or precede the start",
        arguments: [(30, 1, 7), (900, 1, 0), (30, 0, 0)]
    )
    func logged(ageSeconds: Int, sinceStart: Int, recent: Int) throws {
        let line = """
            INSERT INTO log_event (node, kind, recent_count, age_seconds, since_start)
            VALUES ('h:1', 'aof-fsync-slow', 7, \(ageSeconds), \(sinceStart))
            """
        #expect(try counter(total: 500, uptime: Self.month, adding: line)?.recent == recent)
    }

    @Test("only pasted text gets an average, and only for frequent events")
    func average() throws {
        let pasted = try counter(total: Self.month * 2, uptime: Self.month, origin: .pasted)
        #expect(pasted?.trend == .unmeasured && pasted?.perSecond == 2)
        #expect(try counter(total: 500, uptime: Self.month, origin: .pasted)?.trend == .past)
        let observed = try counter(total: Self.month * 2, uptime: Self.month)
        #expect(observed?.trend == .past && observed?.perSecond == nil)
    }
}
