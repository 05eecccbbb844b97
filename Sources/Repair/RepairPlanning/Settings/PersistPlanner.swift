import ClusterModel
import Deployment
import Examination
import Gate

/// Plans `rcdoctor persist`: each server saves the settings and users that its files lack, or may lack.
struct PersistPlanner {
    private let examination: Examination
    private var deployment: Deployment { examination.deployment }
    private let files: ConfigEdits

    init(_ examination: Examination) {
        self.examination = examination
        files = examination.deployment.files
    }

    /// The steps, which have yet to pass the gate.
    ///
    /// - Throws: if a server can't be examined, or can't save now.
    func steps(for selection: NodeSelection) throws(PlanningError) -> [RepairStep] {
        // A rewrite would save the fence.
        if let fenced = examination.fencedServer { throw PlanningError(UnmetGoal.fenced(fenced)) }
        var steps: [RepairStep] = []
        // A Sentinel saves each change by itself.
        for node in selection.nodes where !deployment.isSentinel(node) {
            for server in try ChangeScope(examination, only: node).servers { steps += try saves(of: server) }
        }
        return steps
    }

    private func saves(of server: Server) throws(PlanningError) -> [RepairStep] {
        let node = server.name
        if deployment.files.isWritingFirstAOF(server) { throw PlanningError(SettingObstacle.unfinishedAOF(node)) }
        let changes = server.changes
        let hasUnsavedModule = deployment.hasUnsavedModule(node)
        let candidates =
            [Action.rewriteConfig].filter { _ in changes.mayIncludeSettings || changes.mayIncludeRole }
            + [server.saveUsersAction].filter { _ in changes.mayIncludeUsers }
        var steps: [RepairStep] = []
        for action in candidates.withoutDuplicates {
            let entries = files.differingEntries(of: node, for: action.savedFile)
            let isSaved = entries.isEmpty && !(hasUnsavedModule && action == .rewriteConfig)
            if isSaved, files.hasReadFile(of: node, for: action.savedFile) { continue }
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
