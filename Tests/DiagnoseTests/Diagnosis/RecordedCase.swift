import Diagnosis
import Examination
import Facts
import Foundation
import GRDB
import RuleFormat
import RuleLoading
import Rules
import Synchronization
import TestSupport

/// The facts of a real scan and the findings that they must give: a file in `fixtures/cases`, whose README has the format.
struct RecordedCase {
    static let directory = (try? ProjectDirectory.url().appending(path: "fixtures/cases").path) ?? ""
    static let names = ((try? FileManager.default.contentsOfDirectory(atPath: directory)) ?? [])
        .filter { $0.hasSuffix(".txt") }.map { String($0.dropLast(4)) }.sorted()

    private static let examined = Mutex<[String: Task<RecordedCase, any Error>]>([:])

    /// Examines a case when a test first needs it; later tests share the result.
    static func named(_ name: String) async throws -> RecordedCase {
        let task = examined.withLock { tasks in
            let task = tasks[name] ?? Task { try await RecordedCase(name) }
            tasks[name] = task
            return task
        }
        return try await task.value
    }

    let expected: String
    /// Rules whose findings had disappeared when the scan checked them again.
    let transient: Set<String>
    let examination: Examination
    private let path: String
    private let facts: String

    private init(_ name: String) async throws {
        path = "\(Self.directory)/\(name).txt"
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
            try insert(Array(facts.utf8), into: db)
            try FactStore.fillAddedColumns(in: db)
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

    /// - Parameter nodes: the nodes that an included file applies to.
    private static func insert(_ text: [UInt8], nodes: [ArraySlice<UInt8>] = [], into db: Database) throws {
        let lines = text.split(separator: UInt8(ascii: "\n"), omittingEmptySubsequences: false)
        for section in lines.split(whereSeparator: \.isEmpty) {
            if let heading = section.first, heading.first == UInt8(ascii: "[") {
                try RecordedTable(heading: heading, in: db).insert(section.dropFirst(), nodes: nodes)
                continue
            }
            for line in section where line.starts(with: "include ".utf8) {
                let cells = line.dropFirst("include ".count).split(separator: UInt8(ascii: "\t"))
                let file = URL(filePath: "\(directory)/\(String(decoding: cells[0], as: UTF8.self))")
                try insert([UInt8](Data(contentsOf: file)), nodes: Array(cells.dropFirst()), into: db)
            }
        }
    }
}
