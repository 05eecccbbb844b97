import ClusterModel
import Examination
import Foundation
import HostAccess
import Nodes
import RuleFormat
import SampleCluster
import TestSupport
import Testing

@testable import RepairExecution
@testable import RepairPlanning

@Suite struct RepairUndoTests {
    /// Steps of a repair as the executor journals them; a step without an end was cut by a crash.
    private func undo(_ lines: [(JournalEntry.Event, Int, [CommandWord]?, Bool)]) throws -> RepairUndo {
        let directory = try TemporaryDirectory("undo")
        defer { directory.remove() }
        let journal = try Journal(in: URL(fileURLWithPath: directory.path), targets: ["h:1", "h:2"], tool: "1.3.0")
        for (event, step, argv, isLast) in lines {
            var entry = journal.entry(event)
            entry.step = step
            entry.node = "h:\(step)"
            entry.undo = argv
            entry.undoLast = argv == nil ? nil : isLast
            try journal.append(entry)
        }
        return try RepairUndo(journal)
    }

    private let set = [CommandWord].plain("CONFIG", "SET", "masterauth", "")
    private let rewrite = [CommandWord].plain("CONFIG", "REWRITE")

    @Test("steps are undone in reverse order, REWRITE last of all")
    func order() throws {
        let undo = try undo([
            (.begin, 1, set, false), (.done, 1, nil, false), (.begin, 2, set, false), (.done, 2, nil, false),
            (.begin, 3, rewrite, true), (.done, 3, nil, false), (.begin, 4, rewrite, true), (.done, 4, nil, false),
            (.begin, 5, set, false), (.done, 5, nil, false), (.finished, 0, nil, false),
        ])
        #expect(undo.steps.map(\.number) == [5, 2, 1, 4, 3] && undo.cluster.targets == ["h:1", "h:2"])
        #expect(undo.steps.map(\.argv.shown).suffix(2) == ["CONFIG REWRITE", "CONFIG REWRITE"])
    }

    @Test("a step that was interrupted may have happened and is undone; one that failed or is undone is not")
    func which() throws {
        let undo = try undo([
            (.begin, 1, set, false), (.done, 1, nil, false), (.begin, 2, set, false), (.done, 2, nil, false),
            (.undone, 2, nil, false), (.begin, 3, set, false), (.failed, 3, nil, false), (.begin, 4, set, false),
        ])
        #expect(undo.steps.map(\.number) == [4, 1])
    }

    @Test("a step without a rollback is skipped")
    func noRollback() throws {
        #expect(try undo([(.begin, 1, nil, false), (.done, 1, nil, false)]).steps.isEmpty)
    }

    @Test("a step that needs the old password is distinguished")
    func oldPassword() throws {
        let secret = CommandWord.secret(node: "h:2", name: "masterauth", shown: "old masterauth")
        let undo = try undo([
            (.begin, 1, set, false), (.begin, 2, .plain("CONFIG", "SET", "masterauth") + [secret], false),
        ])
        #expect(undo.steps.map(\.number) == [2, 1] && undo.steps.map(\.needsOldPassword) == [true, false])
        #expect(undo.steps[0].argv.shown == "CONFIG SET masterauth <old masterauth>")
    }

    @Test("a file that does not begin as a journal does is refused")
    func noJournal() throws {
        let directory = try TemporaryDirectory("undo")
        defer { directory.remove() }
        try directory.write("", to: "empty")
        try directory.write("{\"at\":\"x\",\"event\":\"done\"}\n", to: "headless")
        for name in ["empty", "headless"] {
            #expect(throws: JournalError.self) { try RepairUndo(Journal(path: directory.file(name))) }
        }
    }

    @Test("a file counts as untouched only if its host reports that there is no backup")
    func unreadableBackup() async throws {
        let directory = try TemporaryDirectory("backup")
        defer { directory.remove() }
        let examination = try Examining(SampleCluster()).examination
        let edit = FileStep(rule: "", finding: "", title: "", file: "", edit: .set(name: "", value: ""), risk: .safe)
        func restore(from backup: String, isReachable: Bool) async throws {
            var access = ClusterAccess()
            if isReachable { access.hosts = .here }
            try await RepairConnections(access: access, examination: examination).execute(
                .restore(edit, backup: backup),
                at: "127.0.0.1:9001"
            )
        }
        try await restore(from: directory.file("missing"), isReachable: true)
        await #expect(throws: RepairError.self) {
            try await restore(from: directory.file("missing"), isReachable: false)
        }
        await #expect(throws: RepairError.self) { try await restore(from: directory.path, isReachable: true) }
    }
}
