package import ClusterModel
import Examination
import Localization
package import RepairPlanning
import Samples

/// Why a repair, an undo or a restore is refused before its first step.
package enum PreflightError: Error {
    /// The plan or journal at this path was made for other nodes than those at the targets.
    case otherNodes(path: String, targets: [String], connection: ConnectionArguments)
    case outdatedPlan(SavedPlan.Mismatch)
    case harmfulStep(number: Int, journal: Journal, planCommand: String)
    case alreadyUndone(Journal, planCommand: String)
    case alreadyFinished(Journal)
    case superseded(Journal, planCommand: String)
    case slotOwnersChanged
    case refusedChange(PlanningError)
}

extension PreflightError: CustomStringConvertible {
    package var description: String {
        let language = Language.current
        switch self {
        case .otherNodes(let path, let targets, let connection):
            let name = targets.joined(separator: " ")
            let command = connection.command("fix", arguments: targets.map(ShellWord.quoted))
            return language.localized(
                """
                \(path) was created for different nodes than those now running at \(name). Create a new plan: \
                \(command). Nothing was changed.
                """
            )
        case .outdatedPlan(let mismatch):
            return language.localized(
                "the saved plan is out of date: \(mismatch). Create a new plan with --plan-out. Nothing was changed."
            )
        case .harmfulStep(let number, let journal, let command):
            return language.localized(
                """
                step \(number) of \(journal.path) made the cluster worse, so the plan can't be resumed. Create \
                a new plan: \(command)
                """
            )
        case .alreadyUndone(let journal, let command):
            return language.localized("the plan in \(journal.path) was undone. Create a new plan: \(command)")
        case .alreadyFinished(let journal):
            return language.localized("the plan in \(journal.path) was completed. There is nothing to resume.")
        case .superseded(let journal, let command):
            return language.localized(
                "a later request has replaced the one in \(journal.path). To make that change anyway, run: \(command)"
            )
        case .slotOwnersChanged:
            return language.localized(
                "the keys have moved to other masters. Run the command again. Nothing was changed."
            )
        case .refusedChange(let error):
            return language.localized("\(lines: "\(error)") Nothing was changed.")
        }
    }
}

extension ClusterIdentity {
    /// Throws if the file at `path` was made for a different set of nodes.
    func requireMatch(in examination: Examination, for path: String) throws(PreflightError) {
        guard isReplaced(in: examination) else { return }
        throw .otherNodes(path: path, targets: examination.targets, connection: examination.sample.commandLine)
    }
}
