import Facts
import Foundation
import GRDB
import TestSupport
import Testing

@Suite struct SnapshotTests {
    private func store(targets: String) throws -> FactStore {
        let store = try FactStore()
        let run = RunFact(
            started: "2026-03-01T03:04:05Z",
            kind: "live",
            targets: targets,
            toolVersion: "0.1.0",
            timeoutMilliseconds: 3000
        )
        try store.add([run])
        return store
    }

    @Test(
        "a snapshot is private to its owner, replaces the previous one, and records what was examined",
        arguments: ["last.rcd", "50 % & more? #1 in Köln.rcd"]
    )
    func save(name: String) throws {
        let directory = try TemporaryDirectory("snapshot")
        defer { directory.remove() }
        let file = URL(fileURLWithPath: directory.file(name))
        try directory.write("something older, readable by all", to: name)
        try store(targets: "127.0.0.1:9001").save(to: file)
        try store(targets: "10.0.0.1:1 [::1]:2").save(to: file)
        #expect(try SnapshotMetadata(file).targets == ["10.0.0.1:1", "[::1]:2"])
        let mode = try FileManager.default.attributesOfItem(atPath: file.path)[.posixPermissions] as? Int
        #expect(mode == 0o600)
        #expect(try FileManager.default.contentsOfDirectory(atPath: directory.path) == [name])
    }

    @Test("a place that can't be written is named, and nothing is left behind")
    func unwritable() throws {
        let directory = try TemporaryDirectory("snapshot")
        defer { directory.remove() }
        let file = URL(fileURLWithPath: directory.file("none/last.rcd"))
        let error = #expect(throws: SnapshotError.self) { try store(targets: "").save(to: file) }
        #expect(try #require(error).description.hasPrefix("cannot write \(file.path): "))
        #expect(try FileManager.default.contentsOfDirectory(atPath: directory.path) == [])
    }

    @Test("a file that is not a snapshot is an error")
    func noSnapshot() throws {
        let directory = try TemporaryDirectory("snapshot")
        defer { directory.remove() }
        try directory.write("no database at all, but long enough to be looked at as one", to: "x.rcd")
        #expect(throws: (any Error).self) {
            try SnapshotMetadata(URL(fileURLWithPath: directory.file("x.rcd")))
        }
    }
}
