import ClusterModel
import Examination
import Foundation
import Nodes
import RuleFormat
import SampleCluster
import Samples
import TestSupport
import Testing

@testable import Gate
@testable import RepairExecution
@testable import RepairPlanning

@Suite final class PreflightTests {
    private let directory: TemporaryDirectory
    private let plan = RepairPlan(steps: [
        RepairStep(
            origin: .rule(id: "a/b"),
            findings: [],
            title: "a title",
            node: "127.0.0.1:9001",
            action: .unpause,
            risk: .safe
        )
    ])

    init() throws { directory = try TemporaryDirectory("preflight", inMemory: true) }
    deinit { directory.remove() }

    private func journal(with events: [JournalEntry.Event]) throws -> Journal {
        let journal = try Journal(
            in: URL(filePath: directory.file("journals")),
            targets: ["127.0.0.1:9001"],
            members: ["another node"],
            request: "fix",
            tool: ""
        )
        try journal.write(plan)
        for event in events {
            var entry = journal.entry(event)
            entry.step = 1
            try journal.append(entry)
        }
        return journal
    }

    @Test(arguments: [JournalEntry.Event.harmful, .superseded, .achieved])
    func `a repair that has ended is not resumed`(end: JournalEntry.Event) throws {
        let journal = try journal(with: [.begin, end])
        #expect(throws: PreflightError.self) {
            try JournalState(journal).requireUnfinished(connection: ConnectionArguments())
        }
    }

    @Test func `the journal of another cluster is neither resumed nor undone, even on named nodes`() throws {
        let journal = try journal(with: [.begin])
        let examination = try Examining(SampleCluster()).examination
        let state = try JournalState(journal)
        for request in [state.current, state.inverse] {
            #expect(throws: PreflightError.self) {
                try state.requireSameSubject(as: request, in: examination, hasNamedNodes: true)
            }
        }
    }

    @Test func `a request is unfinished until its goal is verified, even if all steps have run`() throws {
        let interrupted = try journal(with: [.begin, .finished])
        let achieved = try journal(with: [.begin, .finished, .achieved])
        let history = RepairHistory(in: URL(filePath: directory.path))
        #expect(history.lastRequest?.journal == achieved.path)
        #expect(history.latestResumable?.path == interrupted.path)
    }

    @Test func `a saved plan is outdated by a higher risk, but not by another title`() {
        let saved = SavedPlan(plan: plan, cluster: ClusterIdentity(targets: [], members: []), tool: "")
        var today = plan
        today.steps[0].title = "other words"
        #expect(saved.mismatch(with: today) == nil)
        today.steps[0].risk = .disruptive
        #expect(saved.mismatch(with: today) != nil)
    }

    @Test func `a saved plan is outdated by an additional warning`() {
        var today = plan
        today.steps[0].impact.warning = "Clients must reconnect."
        let saved = SavedPlan(plan: today, cluster: ClusterIdentity(targets: [], members: []), tool: "")
        today.steps[0].impact.warning = "Clients must reconnect. The replica is writable."
        #expect(saved.mismatch(with: today) != nil)
    }

    @Test func `rcdoctor does not authenticate with the passwords of another user`() {
        var access = ClusterAccess()
        access.addPasswords(new: Secret("new"), old: Secret("old"), of: "app")
        #expect(access.password == nil)
        #expect(access.fallbackPasswords.isEmpty)
        access.addPasswords(new: Secret("new"), old: Secret("old"), of: "default")
        #expect(access.fallbackPasswords == [Secret("new"), Secret("old")])
    }
}
