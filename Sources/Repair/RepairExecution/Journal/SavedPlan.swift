package import ClusterModel
package import Examination
package import Foundation
import Gate
import Platform
package import RepairPlanning

/// A plan in a file, to be reviewed, approved, and executed later if nothing has changed.
///
/// JSON; passwords are named, never written.
package struct SavedPlan: Codable, Sendable {
    private static let format = StoredFormat(version: 2)

    package let schema: Int
    package let tool: String
    /// RFC 3339, UTC.
    package let made: String
    package let targets: [String]
    /// See `ClusterIdentity`.
    package let members: [String]
    package let plan: RepairPlan

    package init(plan: RepairPlan, cluster: ClusterIdentity, tool: String) {
        schema = Self.format.version
        made = Date.now.formatted(.iso8601)
        self.tool = tool
        targets = cluster.targets
        members = cluster.members
        self.plan = plan
    }

    /// - Throws: `JournalError` if the file can't be read, is not a plan, or has another schema version.
    package init(path: String) throws {
        let data: Data
        do {
            data = try StoredFormat.contents(of: path)
        } catch {
            throw JournalError(
                "cannot read the plan \(path): \(SystemReason.of(error)). Specify a file written by --plan-out."
            )
        }
        do {
            self = try Self.format.decode(SavedPlan.self, from: data, in: path)
        } catch let error as NewerFormatError {
            throw JournalError("\(error) Nothing was changed.")
        } catch {
            throw JournalError(
                "\(path) is not a plan from this version of rcdoctor fix --plan-out. Nothing was changed."
            )
        }
        guard schema == Self.format.version else {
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
    package func mismatch(with today: RepairPlan) -> Mismatch? {
        let before = plan.steps.map(Self.normalized)
        let after = today.steps.map(Self.normalized)
        if before == after { return nil }
        for (number, pair) in zip(before, after).enumerated() where pair.0 != pair.1 {
            let (saved, now) = pair
            if saved.isSameWork(as: now) { return .conditions(number: number + 1, step: saved) }
            return .action(number: number + 1, saved: saved, now: now)
        }
        return .stepCount(saved: plan.steps.count, now: today.steps.count)
    }

    /// Throws unless the plan, which was read from `path`, is for the examined nodes and equals their current plan.
    package func requireMatch(with today: RepairPlan, in examination: Examination, path: String) throws(PreflightError)
    {
        try cluster.requireMatch(in: examination, for: path)
        if let mismatch = mismatch(with: today) { throw .outdatedPlan(mismatch) }
    }

    private static func normalized(_ step: RepairStep) -> RepairStep {
        var step = step
        step.findings = []
        // Another version of rcdoctor may describe the same step in other words. Warnings are still compared, because
        // the operator has accepted exactly those.
        step.title = ""
        // Counts and offsets change with every write.
        step.impact.dataAtRisk = nil
        step.impact.backedUpNodes = []
        // These fields do not affect the commands. A later edit of the file changes the steps themselves.
        step.parameters.fileRewrite?.wasUnedited = nil
        step.impact.mayChangeFileMode = false
        step.ordering.isDispensable = false
        return step
    }
}

extension SavedPlan {
    /// The first difference between a saved plan and the current one; steps are numbered from 1.
    package enum Mismatch: Sendable, Hashable, CustomStringConvertible {
        case conditions(number: Int, step: RepairStep)
        case action(number: Int, saved: RepairStep, now: RepairStep)
        case stepCount(saved: Int, now: Int)

        package var description: String {
            switch self {
            case .conditions(let number, let step):
                "the preconditions or checks of step \(number) (\(step.command.shown) on \(step.node)) have changed"
            case .action(let number, let saved, let now):
                "step \(number) was \(saved.command.shown) on \(saved.node), but would now be \(now.command.shown) "
                    + "on \(now.node)"
            case .stepCount(let saved, let now): "the number of steps has changed from \(saved) to \(now)"
            }
        }
    }
}
