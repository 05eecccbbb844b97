import Derivations
import Facts
import GRDB
import Testing

@Suite struct PastFailureDerivationTests {
    private func failures(after sql: String) throws -> [PastFailureFact] {
        let store = try FactStore()
        try store.database.write { try $0.execute(sql: sql) }
        return try store.read(PastFailureDerivation.derive)
    }

    @Test("the time since a log was read does not count", arguments: [(0, 1), (2, 0)])
    func log(secondsSinceRead: Int, expected: Int) throws {
        let sql = """
            INSERT INTO run (kind) VALUES ('live');
            INSERT INTO server_log (node, file, seconds_since_read) VALUES ('h:1', 'log', \(secondsSinceRead));
            INSERT INTO log_event (node, file, kind, level, age_seconds) VALUES ('h:1', 'log', 'accept-failed', 'warning', 3)
            """
        #expect(try failures(after: sql).count == expected)
    }

    @Test(
        "only a later connection shows that authentication works again",
        arguments: [("replica", 7, "member"), ("normal", 7, "client"), ("replica", 60, nil)] as [(String, Int, String?)]
    )
    func authentication(kind: String, ageSeconds: Int, expected: String?) throws {
        let sql = """
            INSERT INTO acl_log (node, reason, user, client_host, age_seconds) VALUES ('h:1', 'auth', 'app', 'c', 8.5);
            INSERT INTO client (node, host, user, command, kind, age_seconds)
            VALUES ('h:1', 'c', 'app', 'ping', '\(kind)', \(ageSeconds))
            """
        #expect(try failures(after: sql).map(\.endedBy) == [expected])
    }

    @Test("the connections of rcdoctor, of other clients and of failed attempts prove nothing")
    func otherConnections() throws {
        let sql = """
            INSERT INTO acl_log (node, reason, user, client_host, age_seconds) VALUES ('h:1', 'auth', 'app', 'c', 40);
            INSERT INTO client (node, host, user, command, age_seconds, own)
            VALUES ('h:1', 'c', 'app', 'info', 1, 1), ('h:1', 'c', 'app', 'auth', 9, 0), ('h:1', 'c', 'admin', 'get', 9, 0),
                ('h:1', 'd', 'app', 'get', 9, 0), ('h:2', 'c', 'app', 'get', 9, 0)
            """
        #expect(try failures(after: sql).map(\.endedBy) == [nil])
    }
}
