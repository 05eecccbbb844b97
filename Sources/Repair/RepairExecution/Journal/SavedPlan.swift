import ClusterModel
package import Foundation
import Platform
package import RepairPlanning

/// A plan in a file, to be reviewed, approved, and executed later if nothing has changed.
///
/// JSON; passwords are named, never written.
package struct SavedPlan: Codable, Sendable {
    package let schema: Int
    package let tool: String
    /// RFC 3339, UTC.
    package let made: String
    package let targets: [String]
    /// See `ClusterIdentity`.
    package let members: [String]
    package let plan: RepairPlan

    package init(plan: RepairPlan, cluster: ClusterIdentity, tool: String) {
        schema = 2
        made = Date.now.formatted(.iso8601)
        self.tool = tool
        targets = cluster.targets
        members = cluster.members
        self.plan = plan
    }

    /// - Throws: `JournalError` if the file can't be read, is not a plan, or has another schema version.
    package init(path: String) throws {
        guard let data = FileManager.default.contents(atPath: path) else {
            throw JournalError("cannot read the plan \(path). Specify a file written by --plan-out.")
        }
        do {
            self = try JSONDecoder().decode(SavedPlan.self, from: data)
        } catch {
            throw JournalError(
                "\(path) is not a plan from this version of rcdoctor fix --plan-out. Nothing was changed."
            )
        }
        guard schema == 2 else {
            throw JournalError("\(path) was written by another version (\(tool)). Recreate the plan with --plan-out.")
        }
    }

    package var cluster: ClusterIdentity { ClusterIdentity(targets: targets, members: members) }

    /// The plan as JSON, with a final newline.
    package func json() throws -> Data {
        let encoder = JSONEncoder()
        encoder.outputFormatting = [.sortedKeys, .withoutEscapingSlashes, .prettyPrinted]
        return try encoder.encode(self) + Data("\n".utf8)
    }

    package func write(to path: String) throws {
        do {
            try SafeFile.write(json(), to: path)
        } catch {
            throw JournalError("cannot write the plan \(path): \(SystemReason.of(error))")
        }
    }

    /// Why the saved plan no longer matches the plan for the current facts; nil if it does.
    ///
    /// The commands, guards and checks of a plan contain the nodes, IDs, slots and values that the plan depends on, so
    /// equal steps mean that none of these has changed. An additional finding that the same step repairs does not count
    /// as a change.
    package func mismatch(with today: RepairPlan) -> String? {
        let before = plan.steps.map(Self.normalized)
        let after = today.steps.map(Self.normalized)
        if before == after { return nil }
        for (number, pair) in zip(before, after).enumerated() where pair.0 != pair.1 {
            let (saved, now) = pair
            if saved.isSameWork(as: now) {
                return
                    "the preconditions or checks of step \(number + 1) (\(saved.run.shown) on \(saved.node)) "
                    + "have changed"
            }
            return "step \(number + 1) was \(saved.run.shown) on \(saved.node), but would now be \(now.run.shown) "
                + "on \(now.node)"
        }
        return "the number of steps has changed from \(plan.steps.count) to \(today.steps.count)"
    }

    private static func normalized(_ step: RepairStep) -> RepairStep {
        var step = step
        step.findings = []
        // Counts and offsets change with every write.
        step.copies = nil
        step.saves = nil
        return step
    }
}
