import ClusterModel
import CommandSupport
import Facts
import Foundation
import GRDB
import Keyspace
import Lab
import Nodes
import Platform
import SavedData
import TestSupport
import Testing

@testable import Examination
@testable import RepairExecution

/// The files in fixtures/stored, which a release has written, and the same files with a newer version.
@Suite struct StoredDataTests {
    private let home: StoredFiles

    init() throws { home = try StoredFiles() }

    private static let releases = ["2.0.0", "3.0.0"]

    @Test("a snapshot keeps all its rows and its findings", arguments: releases)
    func snapshot(release: String) async throws {
        let path = try home.install("\(release)/snapshot.rcd.xz", as: "old.rcd")
        let saved = try DatabaseQueue(path: path)
        let store = try FactStore(snapshot: URL(filePath: path))
        let tables = try saved.inDatabase { try String.fetchAll($0, sql: "SELECT name FROM sqlite_master") }
        for table in FactCatalogue.collected.map(\.name) where tables.contains(table) {
            let count = { (db: Database) in try Int.fetchOne(db, sql: "SELECT count(*) FROM \(table)") }
            #expect(try store.read(count) == saved.inDatabase(count), "\(table)")
        }
        let report = try ScanReport(await home.directory.run(["scan", path, "--json"]))
        #expect(report.serious.contains("replication/replication-user-noperm"))
    }

    @Test("a history keeps its events", arguments: zip(releases, ["8977be68d7eb", "745abae84904"]))
    func history(release: String, id: String) async throws {
        try home.install("\(release)/\(id).history.xz", inState: "history/\(id).history")
        let run = try await home.directory.run(["history", "--since", "2027-01-01 00:00"])
        #expect(run.output.contains("replication/only-copy"), "\(run.text)")
        #expect(run.output.contains("masteruser"), "\(run.text)")
        #expect(run.errors.isEmpty)
    }

    @Test("the manifest of a backup loses no value", arguments: ["3.0.0", "3.0.0/backup"])
    func manifest(name: String) throws {
        let directory = try StoredFiles.fixture(name)
        let stored = try Data(contentsOf: URL(filePath: directory).appending(path: BackupManifest.name))
        try expectValues(of: stored, inJSON: BackupManifest.read(in: directory).json())
    }

    @Test(
        "a journal loses no value",
        arguments: releases.flatMap { ["\($0)/repair", "\($0)/set", "\($0)/files"] } + ["3.0.0/rebalance"]
    )
    func journal(name: String) throws {
        let path = try StoredFiles.fixture(name + ".journal")
        let entries = try Journal(path: path).entries()
        let lines = try Data(contentsOf: URL(filePath: path)).split(separator: 0x0A)
        #expect(entries.count == lines.count)
        for (entry, line) in zip(entries, lines) { try expectValues(of: line, in: entry) }
    }

    @Test("a plan and the state files lose no value", arguments: zip(releases, [9301...9306, 9001...9003]))
    func json(release: String, labPorts: ClosedRange<Int>) throws {
        func path(_ name: String) throws -> String { try StoredFiles.fixture("\(release)/\(name)") }
        func check(_ value: some Encodable, _ name: String) throws {
            try expectValues(of: Data(contentsOf: URL(filePath: path(name))), in: value)
        }
        func check<Value: Codable>(_ type: Value.Type, _ name: String) throws {
            try check(StoredFormat(version: 1).read(type, from: path(name)), name)
        }
        try check(SavedPlan(path: path("plan.json")), "plan.json")
        try check(BackupRecord.self, "backup.aof.json")
        try check(LastRequest.self, "last-request.json")
        try check(Pseudonyms.self, "pseudonyms.json")
        try check(ScanMemory.Record.self, "last-scan.json")

        try home.install("\(release)/lab.json", as: "lab.json")
        #expect(try LabRecord.read(LabDirectory(home.directory.path)).nodes.map(\.port) == Array(labPorts))
    }

    @Test(
        "a backup keeps its origin and its keys",
        arguments: [
            ("2.0.0/backup.aof", 2, "own"), ("3.0.0/backup.aof", 2, "rescued"), ("3.0.0/backup", 27, "order:7"),
        ]
    )
    func backup(name: String, count: Int, key: String) async throws {
        let converter = DatasetConverter(server: nil, target: nil, access: ClusterAccess())
        let opener = RestoreSourceOpener(selection: KeySelection(), converter: converter)
        let source = try await opener.open(StoredFiles.fixture(name))
        #expect(source.origin?.targets.first?.hasPrefix("127.0.0.1:700") == true)
        #expect(source.warnings == [])
        var reader = RestoreSource.Reader(source)
        var names: [String] = []
        while case let keys = try reader.nextKeys(), !keys.isEmpty {
            names += keys.map { String(decoding: $0.key.name, as: UTF8.self) }
        }
        #expect(names.count == count)
        #expect(names.contains(key))
    }

    @Test(
        "a recent visit to another cluster stops a repair that has no target",
        arguments: [("2.0.0", 1), ("3.0.0", 1), ("2.0.0", 2)]
    )
    func recentVisit(release: String, version: Int) async throws {
        let now = Date.now.timeIntervalSinceReferenceDate
        try home.install("\(release)/recent.json", inState: "recent/other.json") {
            $0.replace(/"time":[0-9.]+/, with: (version > 1 ? #""schema":2,"# : "") + #""time":\#(now)"#)
        }
        try home.directory.write("port 9001\napendonly yes\n", to: "redis.conf")
        _ = try await home.directory.run(["scan", home.directory.file("redis.conf")])
        let run = try await home.directory.run(["fix", "--apply", "--yes"])
        #expect(run.exit == 64, "\(run.text)")
        #expect(run.errors.contains(version > 1 ? "newer rcdoctor" : "127.0.0.1:7003"), "\(run.text)")
    }

    @Test(
        "a file with a newer version is refused, and left as it is",
        arguments: [
            ("plan.json", "file", ["fix", "--plan", "FILE"]),
            ("set.journal", "file", ["fix", "--yes", "--undo", "FILE"]),
            ("set.journal", "file", ["fix", "--yes", "--resume", "FILE"]),
            ("last-request.json", "last-request.json", ["fix", "--undo", "--yes"]),
            ("pseudonyms.json", "pseudonyms.json", ["scan", "SNAPSHOT", "--anonymize", "--save", "COPY"]),
            ("lab.json", "lab/lab.json", ["lab", "down"]),
        ]
    )
    func newerJSON(fixture: String, name: String, command: [String]) async throws {
        let path = try home.install("2.0.0/" + fixture, inState: name) { text in
            text.replace(/"schema" : 2,/, with: "")
            // A newer format may also lack keys that this version requires.
            text.replace(/"(plan|event|numbers|nodes)"/, with: #""renamed""#)
            text.replace("{", with: #"{"schema":3,"#, maxReplacements: 1)
        }
        let snapshot = try home.install("2.0.0/snapshot.rcd.xz", as: "old.rcd")
        let paths = ["FILE": path, "SNAPSHOT": snapshot, "COPY": home.directory.file("copy.rcd")]
        try await expectRefusal(of: path, by: command.map { paths[$0] ?? $0 })
    }

    @Test("a backup with a newer version is refused")
    func newerBackup() async throws {
        let mark = #"rcdoctor-copy {"schema":2}"#
        let path = try home.directory.write(
            bytes: Array("*2\r\n$4\r\nECHO\r\n$\(mark.utf8.count)\r\n\(mark)\r\n*1\r\n$3\r\nNEW\r\n".utf8),
            to: "backup.aof"
        )
        try await expectRefusal(of: path, by: ["fix", "--restore", path, "--yes"])
    }

    @Test("a snapshot and a history with a newer version are refused")
    func newerDatabases() async throws {
        let snapshot = try home.install("2.0.0/snapshot.rcd.xz", as: "new.rcd")
        let history = try home.install("2.0.0/8977be68d7eb.history.xz", inState: "history/8977be68d7eb.history")
        for path in [snapshot, history] {
            try DatabaseQueue(path: path).inDatabase { try $0.execute(sql: "PRAGMA user_version = 99") }
        }
        try await expectRefusal(of: snapshot, by: ["scan", snapshot])
        try await expectRefusal(of: snapshot, by: ["scan", home.directory.path, "--baseline", snapshot])
        try await expectRefusal(of: history, by: ["history"])
    }

    private func expectRefusal(of path: String, by command: [String]) async throws {
        let before = try Data(contentsOf: URL(filePath: path))
        let run = try await home.directory.run(command)
        #expect(![0, 1, 2, 70].contains(run.exit), "\(run.text)")
        #expect(run.errors.contains("written by a newer rcdoctor"), "\(run.text)")
        #expect(try Data(contentsOf: URL(filePath: path)) == before)
    }

    /// Expects that a decoded value, when it is encoded again, has all keys and values of the stored JSON.
    private func expectValues(of stored: Data, in value: some Encodable) throws {
        try expectValues(of: stored, inJSON: JSONEncoder().encode(value))
    }

    private func expectValues(of stored: Data, inJSON json: Data) throws {
        func leaves(_ json: Any, at path: String = "") -> [String] {
            if let object = json as? [String: Any] { return object.flatMap { leaves($1, at: "\(path).\($0)") } }
            // The order of an array that holds a set differs between runs.
            if let array = json as? [Any] { return array.flatMap { leaves($0, at: path + "[]") } }
            return ["\(path) = \(json)"]
        }
        // `StoredFormat` adds the version.
        let encoded = leaves(try JSONSerialization.jsonObject(with: json)) + [".schema = 1"]
        #expect(Set(leaves(try JSONSerialization.jsonObject(with: stored))).subtracting(encoded) == [])
    }
}

/// A home directory into which stored files are copied.
private final class StoredFiles: Sendable {
    let directory: TemporaryDirectory

    init() throws { directory = try TemporaryDirectory("stored") }

    deinit { directory.remove() }

    static func fixture(_ name: String) throws -> String {
        try ProjectDirectory.url().appending(path: "fixtures/stored/\(name)").path
    }

    @discardableResult
    func install(_ fixture: String, as name: String) throws -> String {
        try directory.write(bytes: Self.contents(of: fixture), to: name)
    }

    @discardableResult
    func install(_ fixture: String, inState name: String, edit: ((inout String) -> Void)? = nil) throws -> String {
        let file = try #require(StateDirectory.url(directory.environment)).appending(path: name)
        try StateDirectory.create(file.deletingLastPathComponent())
        var bytes = try Self.contents(of: fixture)
        if let edit {
            var text = String(decoding: bytes, as: UTF8.self)
            edit(&text)
            bytes = Array(text.utf8)
        }
        try Data(bytes).write(to: file)
        return file.path
    }

    private static func contents(of name: String) throws -> [UInt8] {
        try Archive(path: fixture(name)).read(upTo: 4 << 20)
    }
}
