import Foundation
import TestSupport
import Testing

@testable import Gate
@testable import RepairExecution
@testable import RepairPlanning

/// A damaged journal is read as far as possible or rejected, and never causes a crash.
@Suite struct JournalDamageTests {
    @Test(arguments: Sweep.of([2_000], sample: [200]))
    func damaged(rounds: Int) throws {
        let directory = try TemporaryDirectory("damage")
        defer { directory.remove() }
        let journal = try Journal(in: URL(fileURLWithPath: directory.path), targets: ["h:1", "h:2"], tool: "1.3.0")
        var step = RepairStep(request: .request(.set), on: "h:1", title: "", action: .set("timeout", .text("1")))
        step.undo = Undo(.set("timeout", .text("0")))
        try journal.write(RepairPlan(steps: [step, step, step]))
        for (number, event) in [JournalEntry.Event.begin, .done, .begin, .failed, .dropped, .undone].enumerated() {
            var entry = journal.entry(event)
            entry.step = number / 2 + 1
            entry.node = "h:1"
            try journal.append(entry)
        }
        let whole = Array(try Data(contentsOf: URL(fileURLWithPath: journal.path)))
        #expect(try JournalState(journal).changes.map(\.progress) == [.unverified, .notRun, .reverted])
        var damage = ByteDamage(7)
        var refused = 0
        for _ in 0..<rounds {
            try Data(damage.damaged(whole)).write(to: URL(fileURLWithPath: journal.path))
            let state = try? JournalState(journal)
            if state == nil { refused += 1 }
            #expect((state?.changes.count ?? 0) <= 3)
            _ = state?.canBeUndone
            _ = try? FileUndo(journal)
        }
        #expect((rounds / 10..<rounds).contains(refused), "some damage is noticed, some does no harm: \(refused)")
    }
}
