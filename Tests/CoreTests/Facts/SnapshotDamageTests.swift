import Facts
import Foundation
import GRDB
import TestSupport
import Testing

/// A damaged snapshot is either read or rejected with a reason, and never causes a crash.
@Suite struct SnapshotDamageTests {
    @Test(arguments: Sweep.of([300], sample: [30]))
    func damaged(rounds: Int) throws {
        let directory = try TemporaryDirectory("damage")
        defer { directory.remove() }
        let store = try FactStore()
        try store.add([
            RunFact(
                started: "2026-03-01T03:04:05Z",
                kind: "live",
                targets: "h:1",
                toolVersion: "0",
                timeoutMilliseconds: 1
            )
        ])
        try store.add((1...200).map { InfoFact(node: "h:1", section: "stats", field: "field\($0)", value: "\($0)") })
        let file = URL(fileURLWithPath: directory.file("good.rcd"))
        try store.save(to: file)
        let whole = Array(try Data(contentsOf: file))
        var damage = ByteDamage(13)
        var refused = 0
        for _ in 0..<rounds {
            var bytes = whole
            // The first pages matter most: they contain the header, the schema and the first rows.
            let head = damage.damaged(Array(bytes.prefix(12_288)))
            bytes.replaceSubrange(0..<min(12_288, bytes.count), with: head)
            try Data(bytes).write(to: file)
            do {
                _ = try FactStore(snapshot: file)
                _ = try SnapshotMetadata(file)
            } catch {
                refused += 1
                #expect(!"\(error)".isEmpty)
            }
        }
        #expect(refused >= rounds / 15)
    }

    @Test("required columns must be present, so that no reader gets an unexpected NULL")
    func unknown() throws {
        let directory = try TemporaryDirectory("unknown")
        defer { directory.remove() }
        let store = try FactStore()
        try store.add([InfoFact(node: "h:1", section: "stats", field: "a", value: "1")])
        func refusal(_ sql: String) throws -> String? {
            let file = URL(fileURLWithPath: directory.file("changed.rcd"))
            try store.save(to: file)
            try DatabaseQueue(path: file.path).write { try $0.execute(sql: sql) }
            do {
                _ = try FactStore(snapshot: file)
                return nil
            } catch let error as SnapshotError {
                return error.description.replacing(file.path, with: "FILE")
            }
        }
        let advice = "Create a new one: rcdoctor scan HOST:PORT --save FILE.rcd"
        let unnamed = try refusal("UPDATE info SET node = NULL")
        #expect(unnamed == "FILE is damaged: a row of info has no node. \(advice)")
        let dropField = "DROP INDEX info_by_field; ALTER TABLE info DROP COLUMN field"
        let older = try refusal(dropField)
        #expect(older == "FILE is damaged: a row of info has no field. \(advice)")
        // An empty table may have any schema version, and missing optional columns are unknown.
        #expect(try refusal("DELETE FROM info; \(dropField)") == nil)
        try store.add([CollectionFact(node: "h:1", collector: .info, status: .ok)])
        #expect(try refusal("UPDATE collection SET detail = NULL, ms = NULL") == nil)
    }
}
