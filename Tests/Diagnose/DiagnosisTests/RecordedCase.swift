import Diagnosis
import Examination
import Facts
import Foundation
import GRDB
import GRDBSQLite
import RuleFormat
import Rules
import StockRules
import TestSupport

/// The facts of a real scan and the findings that they must give: a file in `fixtures/cases`, whose README has the format.
struct RecordedCase {
    static let folder =
        ProcessInfo.processInfo.environment["RCDOCTOR_TEST_CASES"]
        ?? (try? ProjectFolder.url().appending(path: "fixtures/cases").path) ?? ""
    static let names = ((try? FileManager.default.contentsOfDirectory(atPath: folder)) ?? [])
        .filter { $0.hasSuffix(".txt") }.map { String($0.dropLast(4)) }.sorted()

    /// Each case is examined once, for all tests.
    static let all = Dictionary(
        uniqueKeysWithValues: names.map { name in (name, Task { try await RecordedCase(name) }) }
    )

    let expected: String
    /// Rules whose findings were gone when the scan checked them again.
    let transient: Set<String>
    let examination: Examination
    private let path: String
    private let facts: String

    private init(_ name: String) async throws {
        path = "\(Self.folder)/\(name).txt"
        let parts = try [UInt8](Data(contentsOf: URL(filePath: path))).split(
            separator: UInt8(ascii: "\n"),
            omittingEmptySubsequences: false
        )
        let head = parts.prefix { !$0.isEmpty }.map { String(decoding: $0, as: UTF8.self) }
        let body = parts.dropFirst(head.count + 1)
        expected = head.map { $0 + "\n" }.joined()
        facts = String(decoding: Array(body.joined(separator: "\n".utf8)), as: UTF8.self)

        let transient = body.filter { $0.starts(with: "transient ".utf8) }
        self.transient = Set(transient.map { String(decoding: $0.dropFirst("transient ".count), as: UTF8.self) })
        examination = try await Self.examine(facts, transient: self.transient) { _ in }
    }

    /// The diagnosis of its facts after a change.
    func diagnosis(after change: @escaping @Sendable (Database) throws -> Void) async throws -> Diagnosis {
        try await Self.examine(facts, transient: transient, change).diagnosis
    }

    private static func examine(
        _ facts: String,
        transient: Set<String>,
        _ change: @escaping @Sendable (Database) throws -> Void
    ) async throws -> Examination {
        let store = try FactStore()
        try await store.database.write { db in
            let lines = Array(facts.utf8).split(separator: UInt8(ascii: "\n"), omittingEmptySubsequences: false)
            for section in lines.split(whereSeparator: \.isEmpty) { try insert(section.map { Array($0) }, into: db) }
            try change(db)
        }
        let sources = Sources(Snapshot(store: store, findings: [], rules: transient))
        return try await Examiner(rules: StockRules.all, toolVersion: "test").examine(sources)
    }

    /// The verdict, and each finding with its key, indented below its cause.
    var findings: String {
        let diagnosis = examination.diagnosis
        var depths: [String: Int] = [:]
        func depth(_ finding: Finding) -> Int {
            depths[finding.id] ?? diagnosis.findings.first { $0.id == finding.causedBy }.map { depth($0) + 1 } ?? 0
        }
        let lines = diagnosis.findings.map { finding in
            depths[finding.id] = depth(finding)
            let name = finding.rule.id + (finding.row[Rule.caseColumn]?.text.map { ":\($0)" } ?? "")
            let words =
                [finding.severity.rawValue, name] + finding.key.map { $0.value.description.replacing("\n", with: " ") }
            return String(repeating: "  ", count: depth(finding)) + words.joined(separator: " ") + "\n"
        }
        let broken = diagnosis.outcomes.compactMap {
            if case .broken(let why) = $0.status { "broken \(why)\n" } else { nil }
        }
        return "verdict \(diagnosis.verdict.rawValue)\n" + (lines + broken).joined()
    }

    func update() throws {
        try (findings + "\n" + facts).write(toFile: path, atomically: true, encoding: .utf8)
    }

    private static func insert(_ lines: [[UInt8]], into db: Database) throws {
        guard let head = lines.first, head.first == UInt8(ascii: "[") else { return }
        let names = String(decoding: head, as: UTF8.self).split { "[] ".contains($0) }
        let marks = names.dropFirst().map { _ in "?" }.joined(separator: ",")
        let columns = names.dropFirst().joined(separator: ",")
        // STRICT tables convert text to the column's type, or refuse it.
        let statement = try db.makeStatement(sql: "INSERT INTO \(names[0]) (\(columns)) VALUES (\(marks))")
        var firstCells: [String?] = []
        for line in lines.dropFirst() {
            let cells = line.split(separator: UInt8(ascii: "\t"), omittingEmptySubsequences: false).map(cell)
            if line.starts(with: "@\t".utf8) {
                firstCells = Array(cells.dropFirst())
            } else if firstCells.isEmpty {
                try execute(statement, cells: cells, in: db)
            } else {
                for first in firstCells { try execute(statement, cells: [first] + cells, in: db) }
            }
        }
    }

    /// Without GRDB's arguments, which take a quarter of these tests' time in a debug build.
    private static func execute(_ statement: Statement, cells: [String?], in db: Database) throws {
        let handle = statement.sqliteStatement
        defer { sqlite3_reset(handle) }
        guard cells.count == sqlite3_bind_parameter_count(handle) else {
            throw TestFailure("wrong number of cells: \(cells)")
        }
        var place: Int32 = 0
        for cell in cells {
            place += 1
            sqlite3_bind_text(
                handle,
                place,
                cell,
                Int32(cell?.utf8.count ?? 0),
                unsafeBitCast(-1, to: sqlite3_destructor_type.self)
            )
        }
        guard sqlite3_step(handle) == SQLITE_DONE else { throw TestFailure("\(db.lastErrorMessage ?? ""): \(cells)") }
    }

    private static func cell(_ bytes: ArraySlice<UInt8>) -> String? {
        if bytes.elementsEqual("-".utf8) { return nil }
        let text = String(decoding: bytes, as: UTF8.self)
        guard bytes.first == UInt8(ascii: "\"") else { return text }
        return (try? JSONDecoder().decode(String.self, from: Data(bytes))) ?? text
    }
}
