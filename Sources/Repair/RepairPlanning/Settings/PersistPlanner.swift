import ClusterModel
import Derivations
import Examination
import Facts
import GRDB
import Localization
import Samples

/// Plans `rcdoctor persist`: each server saves the settings and users that its files lack, or may lack.
struct PersistPlanner {
    private let examination: Examination
    private let files: ConfigEdits

    init(_ examination: Examination) {
        self.examination = examination
        files = ConfigEdits(examination.store, language: examination.language)
    }

    /// The steps, which have yet to pass the gate.
    ///
    /// - Throws: if a server can't be examined, or can't save now.
    func steps(for selection: NodeSelection) throws(PlanningError) -> [RepairStep] {
        // A rewrite would save the fence.
        if let fenced = examination.fencedServer { throw PlanningError(UnmetGoal.fenced(fenced)) }
        var steps: [RepairStep] = []
        // A Sentinel saves each change by itself.
        for node in selection.nodes where !examination.isSentinel(node) {
            for server in try ChangeScope(examination, only: node).servers { steps += try saves(of: server) }
        }
        return steps
    }

    private func saves(of server: NodeSample) throws(PlanningError) -> [RepairStep] {
        let node = server.name
        if examination.isWritingFirstAOF(server) { throw PlanningError(SettingObstacle.unfinishedAOF(node)) }
        let changes: RuntimeChanges
        let hasUnsavedModule: Bool
        do {
            let sql = "SELECT count(*) FROM startup_line WHERE node = ? AND doubt = ?"
            let arguments: StatementArguments = [node, StartupDoubt.moduleNotInFile.rawValue]
            changes = try examination.store.read { try RuntimeChanges(of: node, in: $0) }
            hasUnsavedModule = try examination.store.read { try Int.fetchOne($0, sql: sql, arguments: arguments) } != 0
        } catch {
            throw PlanningError(RequestObstacle.unreadableScan(error))
        }
        let candidates =
            [Action.rewriteConfig].filter { _ in changes.mayIncludeSettings || changes.mayIncludeRole }
            + [server.saveUsersAction].filter { _ in changes.mayIncludeUsers }
        var steps: [RepairStep] = []
        for action in candidates.withoutDuplicates {
            let entries = files.differingEntries(of: node, for: action)
            let isSaved = entries.isEmpty && !(hasUnsavedModule && action == .rewriteConfig)
            if isSaved, files.hasReadFile(of: node, for: action) { continue }
            guard examination.canSave(by: action, on: node) else {
                throw PlanningError(SettingObstacle.noLastingFile(node))
            }
            let title = action == .saveUsers ? "persist the users" : "persist the running settings"
            var step = RepairStep(request: .request(.persist), on: node, title: title, action: action)
            // A line with another value may be an edit, which the review of the plan then protects.
            let additions = files.rewrite(by: action, on: node, changing: [])
            let edits = files.objection(to: action, on: node, permitting: additions)?.edits.map(\.entry) ?? []
            step.parameters.fileRewrite = FileRewrite(changes: entries.subtracting(edits).sorted())
            steps.append(step)
        }
        return steps
    }
}
