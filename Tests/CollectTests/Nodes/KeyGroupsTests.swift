import Facts
import Keyspace
import TestSupport
import Testing

@testable import Nodes

@Suite struct KeyGroupsTests {
    @Test func namespace() {
        var groups = KeyGroups()
        groups.add(Array("app:user:1".utf8), record: KeyRecord(bytes: 750))
        groups.add(Array("app:session:1".utf8), record: KeyRecord(bytes: 250, expiry: 1))
        #expect(groups.largest(on: "h:1")?.expiring == 0)
    }

    @Test(
        arguments: [
            ("key:000000004711", "redis-benchmark"), ("key:{06S}:000000004711", "redis-benchmark"), ("key:4711", nil),
            ("{bull}:mail:7", "Bull"), ("bulletin:7", nil), ("celery-task-meta-ab12", "Celery"),
        ] as [(String, String?)]
    )
    func largest(name: String, writer: String?) throws {
        var groups = KeyGroups()
        groups.add(Array(name.utf8), record: KeyRecord(bytes: 500, expiry: 1))
        groups.add(Array(name.utf8), record: KeyRecord(bytes: 250))
        groups.add(Array("user:1".utf8), record: KeyRecord(bytes: 250, expiry: 1))
        let fact = try #require(groups.largest(on: "h:1"))
        #expect(fact.writer == writer)
        #expect([fact.keys, fact.expiring, fact.percent] == [2, 1, 75])
    }
}
