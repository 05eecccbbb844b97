import Foundation
import Platform
import TestSupport
import Testing

@testable import Gate
@testable import RepairExecution
@testable import RepairPlanning

@Suite struct JournalTests {
    private let directory: TemporaryDirectory

    init() throws {
        directory = try TemporaryDirectory("journal")
    }

    /// A journal with the first line written.
    private func journal() throws -> Journal {
        try Journal(
            in: URL(fileURLWithPath: directory.file("state/journals")),
            targets: ["127.0.0.1:9001"],
            tool: "1.3.0"
        )
    }

    private func content(_ journal: Journal) throws -> String {
        try String(contentsOfFile: journal.path, encoding: .utf8)
    }

    private func add(_ text: String, to journal: Journal) throws {
        try (content(journal) + text).write(toFile: journal.path, atomically: false, encoding: .utf8)
    }

    @Test("a large journal that has been read shows later entries and later damage")
    func largeJournal() throws {
        defer { directory.remove() }
        let journal = try journal()
        var entry = journal.entry(.begin)
        entry.detail = String(repeating: "x", count: 100_000)
        try journal.append(entry)
        for _ in 1...2 { #expect(try journal.entries().map(\.event) == [.started, .begin]) }
        try journal.append(journal.entry(.finished))
        #expect(try journal.entries().last?.event == .finished)
        try add("damaged\n", to: journal)
        #expect(throws: JournalError.self) { try journal.entries() }
    }

    @Test("what is written comes back, in order")
    func roundTrip() throws {
        defer { directory.remove() }
        let journal = try journal()
        var entry = journal.entry(.begin)
        entry.step = 1
        entry.node = "127.0.0.1:9004"
        try journal.append(entry)
        try journal.append(journal.entry(.finished))
        let read = try Journal(path: journal.path).entries()
        #expect(read.map(\.event) == [.started, .begin, .finished])
        #expect(read[0].targets == ["127.0.0.1:9001"] && read[0].tool == "1.3.0")
        #expect(read[1].node == entry.node && read[1].step == 1)
    }

    @Test("file and directory are private to their owner, and no journal overwrites another")
    func permissions() throws {
        defer { directory.remove() }
        let (first, second) = (try journal(), try journal())
        #expect(first.path != second.path)
        func mode(_ path: String) throws -> Int? {
            try FileManager.default.attributesOfItem(atPath: path)[.posixPermissions] as? Int
        }
        #expect(try mode(first.path) == 0o600 && mode(second.path) == 0o600)
        #expect(try mode(directory.file("state/journals")) == 0o700)
    }

    @Test(
        "a last line that a crash cut short is left out",
        arguments: ["{", "{\"at\":\"2026", "{\"event\":\"done\",\"at\":\"x\""]
    )
    func cut(rest: String) throws {
        defer { directory.remove() }
        let journal = try journal()
        try add(rest, to: journal)
        #expect(try journal.entries().map(\.event) == [.started])
    }

    @Test(
        "after such a crash the journal continues and can be read again",
        arguments: ["{\"at\":\"2026", "{\"at\":\"x\",\"event\":\"done\"}"]
    )
    func goesOn(rest: String) throws {
        defer { directory.remove() }
        let journal = try journal()
        try add(rest, to: journal)
        let before = try journal.entries().map(\.event)
        try journal.append(journal.entry(.undone))
        #expect(try journal.entries().map(\.event) == before + [.undone])
    }

    @Test("any other damage is an error with its line")
    func garbage() throws {
        defer { directory.remove() }
        let journal = try journal()
        try add("garbage\n", to: journal)
        try journal.append(journal.entry(.finished))
        let error = #expect(throws: JournalError.self) { try journal.entries() }
        #expect(
            try #require(error).description == "\(journal.path) line 2 is not a journal entry. Nothing was changed."
        )
    }

    @Test("a journal that was copied elsewhere keeps its backups in the state directory")
    func copiedJournal() {
        defer { directory.remove() }
        let copied = Environment.$variables.withValue(["XDG_STATE_HOME": "/state"]) { Journal(path: "/a/b/c.journal") }
        #expect(copied.copyPath(step: 1, node: "h:1") == "/state/rcdoctor/copies/c-1-h-1.aof")
    }

    @Test("a journal that is not there is an error")
    func missing() throws {
        defer { directory.remove() }
        #expect(throws: JournalError.self) { try Journal(path: directory.file("none")).entries() }
    }

    @Test("a command's password is recorded by name only")
    func noPassword() throws {
        defer { directory.remove() }
        let journal = try journal()
        let made = try Examining(passwords())
        let steps = made.plan(AlignPasswords()).steps
        try journal.write(RepairPlan(steps: steps))
        for step in steps {
            var entry = journal.entry(.begin)
            entry.run = step.command.shown
            try journal.append(entry)
        }
        let text = try content(journal)
        #expect(text.contains("CONFIG SET masterauth <masterauth>") && text.contains("old masterauth"))
        #expect(!text.contains("s3cr3t"))
    }
}
