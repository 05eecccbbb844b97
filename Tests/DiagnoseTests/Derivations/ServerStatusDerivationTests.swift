import Derivations
import Facts
import GRDB
import Testing

@Suite struct ServerStatusDerivationTests {
    private func status(state: String = "answered", aof: Int = 0, loading: Int = 0, save: String?) throws
        -> ServerStatusFact?
    {
        let store = try FactStore()
        try store.database.write { db in
            try db.execute(
                sql: """
                    INSERT INTO node (node, state) VALUES ('h:1', '\(state)');
                    INSERT INTO persistence (node, aof_enabled, loading) VALUES ('h:1', \(aof), \(loading));
                    INSERT INTO config (node, origin, name, value) VALUES ('h:1', '/redis.conf', 'save', '60 1')
                    """
            )
            guard let save else { return }
            try db.execute(
                sql: "INSERT INTO config (node, origin, name, value) VALUES ('h:1', 'live', 'save', '\(save)')"
            )
        }
        return try store.read(ServerStatusDerivation.derive).first
    }

    @Test("a server persists if it has an AOF or a running save point, and unknown settings prove nothing")
    func persistence() throws {
        #expect(try status(save: "3600 1")?.persists == true)
        #expect(try status(save: "")?.persists == false)
        #expect(try status(aof: 1, save: nil)?.persists == true)
        let unknown = try #require(try status(save: nil))
        #expect(unknown.persists == nil && unknown.savesRDB == nil)
    }

    @Test("either INFO or a LOADING reply shows that a server is loading")
    func loading() throws {
        #expect(try status(loading: 1, save: "")?.loading == true)
        #expect(try status(state: "loading", save: "")?.loading == true)
        #expect(try status(save: "")?.loading == false)
    }
}
