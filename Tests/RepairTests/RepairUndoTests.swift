import ClusterModel
import Examination
import Foundation
import HostAccess
import Nodes
import RuleFormat
import SampleCluster
import TestSupport
import Testing

@testable import Gate
@testable import RepairExecution
@testable import RepairPlanning

@Suite struct RepairUndoTests {
    private func setting(_ name: String, on port: Int, from old: CommandWord, to new: String) -> RepairStep {
        var step = RepairStep(
            request: .rule(id: "a/b"),
            on: "127.0.0.1:\(port)",
            title: "",
            action: .set(name, .text(new))
        )
        step.undo = Undo(.set(name, old))
        return step
    }

    private func save(on port: Int) -> RepairStep {
        var step = RepairStep(request: .rule(id: "a/b"), on: "127.0.0.1:\(port)", title: "", action: .rewriteConfig)
        step.undo = Undo(.rewriteConfig, runsLast: true)
        return step
    }

    /// The undo of steps on a cluster whose nodes all run with `masterauth new`.
    private func undo(_ steps: [(RepairStep, RecordedStep.Progress)]) throws -> RepairPlan {
        var cluster = try SampleCluster()
        for index in cluster.members.indices { cluster.members[index].masterauth = "new" }
        let changes = steps.map { step, progress in
            var recorded = RecordedStep(step, backupSuffix: "")
            recorded.progress = progress
            return recorded
        }
        return try RepairRequest().inverse(after: changes, reversals: []).plan(in: Examining(cluster).examination)
    }

    @Test("settings are restored in reverse order, and then saved")
    func order() throws {
        let steps = [9004, 9005].flatMap { [setting("masterauth", on: $0, from: .text(""), to: "new"), save(on: $0)] }
        let plan = try undo(steps.map { ($0, .verified) })
        #expect(plan.steps.map(\.node) == [9005, 9004, 9005, 9004].map { "127.0.0.1:\($0)" })
        #expect(plan.steps.map(\.action.rewritesFile) == [false, false, true, true])
    }

    @Test("a setting that was changed twice gets its first original value")
    func firstOriginal() throws {
        let plan = try undo([
            (setting("masterauth", on: 9004, from: .text(""), to: "half"), .begun),
            (setting("masterauth", on: 9004, from: .text("half"), to: "new"), .verified),
        ])
        #expect(plan.steps.map(\.action) == [.set("masterauth", .text(""))])
    }

    @Test(
        "only a step that may have run is undone",
        arguments: [(.begun, 1), (.unverified, 1), (.notRun, 0), (.dropped, 0), (.reverted, 0)]
            as [(RecordedStep.Progress, Int)]
    )
    func progress(progress: RecordedStep.Progress, count: Int) throws {
        #expect(
            try undo([(setting("masterauth", on: 9004, from: .text(""), to: "new"), progress)]).steps.count == count
        )
    }

    @Test("a value that someone has changed since, or an old password, is left to the operator")
    func obstacles() throws {
        let secret = CommandWord.secret(node: "127.0.0.1:9005", name: "masterauth", shown: "old masterauth")
        let plan = try undo([
            (setting("masterauth", on: 9004, from: .text(""), to: "other"), .verified),
            (setting("masterauth", on: 9005, from: secret, to: "new"), .verified),
        ])
        #expect(plan.steps.isEmpty)
        #expect(plan.advice.map(\.finding) == [UndoPlanner.obstacleLabel, UndoPlanner.obstacleLabel])
    }

    @Test("a start that release 1.3 has recorded with an undo is read, and is irreversible")
    func startOfEarlierRelease() throws {
        let server = StartCommand(executable: "redis-server", config: "/redis.conf", directory: "/")
        var start = RepairStep(request: .rule(id: "a/b"), on: "h:1", title: "", action: .onHost(.start(server)))
        let stop = #"{"machine":{"stop":{"_0":{"program":"redis-server","config":"/redis.conf","folder":"/"}}}}"#
        start.undo = Undo(try JSONDecoder().decode(Action.self, from: Data(stop.utf8)))
        var recorded = RecordedStep(start, backupSuffix: "")
        recorded.progress = .verified
        let request = UndoRequest(changes: [recorded])
        #expect(!request.hasReversibleChanges)
        #expect(request.includesRecovery)
    }

    @Test("a file that does not begin as a journal does is refused")
    func noJournal() throws {
        let directory = try TemporaryDirectory("undo")
        defer { directory.remove() }
        try directory.write("", to: "empty")
        try directory.write("{\"at\":\"x\",\"event\":\"done\"}\n", to: "headless")
        for name in ["empty", "headless"] {
            #expect(throws: JournalError.self) { try JournalState(Journal(path: directory.file(name))) }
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
