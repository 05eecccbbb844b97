import ClusterModel
import Deployment
import Examination
import Gate

/// Plans an ``UndoRequest`` from the original values and a new scan, so that a repeated undo does only what is left.
struct UndoPlanner {
    /// The finding under which a plan lists the changes that it can't undo.
    static let obstacleLabel = "not undone"

    private let request: UndoRequest
    private let examination: Examination
    private var deployment: Deployment { examination.deployment }
    private let files: ConfigEdits
    private var steps: [RepairStep] = []
    private var obstacles: [any Refusal] = []
    /// The entries of each server's files that the undo restores.
    private var restoredEntries: [NodeName: [ConfigEntry]] = [:]
    /// The restored entries that were edited in the file since, and that a save must therefore not overwrite.
    private var editedEntries: [NodeName: [ConfigEntry]] = [:]

    /// The steps, which have passed the gate, and advice for each change that they don't undo.
    ///
    /// - Throws: if the request is indivisible, and one of its changes can't be undone.
    static func plan(_ request: UndoRequest, in examination: Examination) throws(PlanningError) -> RepairPlan {
        var planner = UndoPlanner(request, in: examination)
        let changes = planner.orderedChanges
        try request.password?.requireSafeUndo(of: changes.map(\.step).filter(planner.isInEffect), in: examination)
        for change in changes { planner.undo(change) }

        var draft = RepairPlan(maintenance: .undo(request))
        draft.steps = request.isIndivisible ? planner.steps : planner.steps.dispensable
        let review = PlanReview(of: draft, in: examination)
        let obstacles = planner.obstacles + review.refusals + review.endangeredEdits
        if request.isIndivisible { try PlanningError.requireNone(of: obstacles) }
        var plan = review.plan
        let texts = obstacles.map { $0.text(in: examination.language) }.withoutDuplicates
        plan.advice.removeAll { advice in texts.contains(where: advice.text.contains) }
        plan.advice += texts.map { RepairPlan.Advice(rule: obstacleLabel, finding: obstacleLabel, text: $0) }
        return plan
    }

    private init(_ request: UndoRequest, in examination: Examination) {
        self.request = request
        self.examination = examination
        files = examination.deployment.files
    }

    /// The changes in reverse order with the saves last, and only the first change of each setting.
    private var orderedChanges: [RecordedStep] {
        let attempts = request.reversibleChanges.grouped { change in
            let step = change.step
            let stage = step.action.rewritesFile ? step.ordering.passwordStage : nil
            return Subject(
                node: step.node,
                setting: step.setting,
                action: step.setting == nil ? step.action : nil,
                stage: stage
            )
        }
        let changes = attempts.compactMap { attempts -> RecordedStep? in
            guard var first = attempts.first else { return nil }
            first.progress = attempts.last(where: \.mayHaveRun)?.progress ?? .notRun
            return first
        }
        let saves = changes.filter(\.step.action.rewritesFile)
        let ordered = Array(changes.filter { !$0.step.action.rewritesFile }.reversed()) + saves.reversed()
        if request.password != nil {
            // A stage must be saved before the next one is undone.
            return ordered.sorted { $0.step.ordering.passwordStage ?? 0 > $1.step.ordering.passwordStage ?? 0 }
        }
        // Each server is saved before the next one changes, so that a failure leaves no other server unsaved.
        return request.isIndivisible ? ordered.grouped(by: \.step.node).flatMap(\.self) : ordered
    }

    /// What a step changes.
    private struct Subject: Hashable {
        let node: NodeName
        let setting: String?
        let action: Action?
        let stage: Int?
    }

    private mutating func undo(_ change: RecordedStep) {
        for var step in change.step.inverse(backupSuffix: change.backupSuffix) {
            guard let server = deployment.running(step.node) else {
                obstacles.append(ScopeObstacle.unexaminedMembers([step.node]))
                continue
            }
            step.parameters.mayHaveNothingToUndo = !change.hasRun
            if step.action.rewritesFile {
                save(step, wasRead: change.step.parameters.fileRewrite?.wasRead == true)
            } else if let name = step.setting {
                restoreSetting(name, by: step, after: change, on: server)
            } else {
                restoredEntries[step.node, default: []] += step.action.changedEntries
                if isNeeded(step) { steps.append(step) }
            }
        }
    }

    private func isInEffect(_ change: RepairStep) -> Bool {
        change.inverse(backupSuffix: "").contains(where: isNeeded)
    }

    /// Whether the server is not in the state that the step restores; the journal decides if no scan shows that.
    private func isNeeded(_ step: RepairStep) -> Bool {
        let server = deployment.running(step.node)
        switch step.action {
        case .set(let name, let original) where !step.command.needsPassword:
            return server.flatMap { hasValue(original, of: name, on: $0) } != true
        case .setUser(let user, .plain("nopass")): return server?.isOpen(to: user) != true
        case .setUser(let user, let rules):
            guard case .marked(let sign, _, _, _)? = rules.first, let password = examination.vault[rules[0]] else {
                break
            }
            return server?.hasPassword(password, for: user) == (sign == "<")
        default: break
        }
        let latest = request.reversals.last {
            $0.step.isSameWork(as: step) && $0.step.ordering.passwordStage == step.ordering.passwordStage
        }
        return latest?.isComplete != true
    }

    // MARK: - Settings

    /// Nil if the running value, or the password that the word stands for, is unknown.
    private func hasValue(_ word: CommandWord, of name: String, on server: Server) -> Bool? {
        guard case .text(let value) = word, let running = server[name] else {
            guard let running = examination.vault[server.name, name], let wanted = examination.vault[word] else {
                return nil
            }
            return running == wanted
        }
        return SettingText.areEqual(running, value, of: name)
    }

    private mutating func restoreSetting(
        _ name: String,
        by step: RepairStep,
        after change: RecordedStep,
        on server: Server
    ) {
        let values = request.reversibleChanges.compactMap { other -> CommandWord? in
            guard other.step.node == server.name, case .set(name, let value) = other.step.action else { return nil }
            return value
        }
        let hasNewValue = values.contains { hasValue($0, of: name, on: server) != false }
        if step.command.needsPassword {
            if hasNewValue { obstacles.append(UndoObstacle.oldPasswordUnknown(step)) }
            return
        }
        let entries = step.action.changedEntries
        editedEntries[step.node, default: []] += entries.filter { wasEdited($0, on: step.node) }
        guard isNeeded(step) else {
            if change.mayHaveRun { restoredEntries[step.node, default: []] += entries }
            return
        }
        // Servers rephrase values of several words, and a password that was copied may have changed at its source.
        let areComparable = values.allSatisfy {
            change.step.origin == .request(.set) || $0.literal?.contains(" ") == false
        }
        guard hasNewValue || !areComparable else { return obstacles.append(UndoObstacle.settingChanged(step)) }

        var step = step
        if let running = server[name] {
            step.guards.append(Condition(step.node, kind: .config(name: name, oneOf: [.text(running)])))
        }
        steps.append(step)
        restoredEntries[step.node, default: []] += entries
        if name != "appendonly", deployment.files.isWritingFirstAOF(server), request.isIndivisible {
            obstacles.append(SettingObstacle.unfinishedAOF(step.node))
        }
    }

    /// Whether someone has changed the entry in the file since the request saved it.
    private func wasEdited(_ entry: ConfigEntry, on node: NodeName) -> Bool {
        let lastStep = request.changes.last { $0.step.node == node && $0.progress != .dropped }
        guard let lastStep, lastStep.hasRun, lastStep.step.action == .rewriteConfig else { return false }
        // After an interrupted undo the file differs anyway, but that undo has compared it before its first step.
        let wasUnedited = request.reversals.contains {
            $0.step.node == node && $0.step.parameters.fileRewrite?.changes.contains(entry) == true
        }
        if wasUnedited { return false }
        return files.differingEntries(of: node, for: .config).contains(entry)
    }

    /// Adds a save, unless the files of the server have the original values already.
    private mutating func save(_ step: RepairStep, wasRead: Bool) {
        guard let entries = restoredEntries[step.node] else { return }
        let hasChanges = steps.contains {
            $0.node == step.node && !$0.action.rewritesFile && $0.ordering.passwordStage == step.ordering.passwordStage
        }
        let isSaved =
            files.hasReadFile(of: step.node, for: step.action.savedFile)
            && files.hasPersisted(entries, on: step.node, for: step.action.savedFile)
        guard hasChanges || isNeeded(step) && !isSaved else { return }
        var step = step
        let unedited = entries.filter { !editedEntries[step.node, default: []].contains($0) }
        step.parameters.fileRewrite = FileRewrite(changes: unedited, wasRead: wasRead)
        steps.append(step)
    }
}

extension RepairStep {
    /// The steps that revert this step, one for each node; empty if the step has no undo.
    ///
    /// - Parameter backupSuffix: the suffix of the backup that this step has made of a file.
    package func inverse(backupSuffix: String) -> [RepairStep] {
        guard let undo else { return [] }
        let action = hostOperation?.withBackup(suffix: backupSuffix).reversed.map(Action.onHost) ?? undo.action
        let title = action.rewritesFile ? "persist the original values" : "restore the original state"
        return (undo.nodes ?? [move?.target.node ?? node]).map { node in
            var step = RepairStep(request: .request(.undo), on: node, title: title, action: action)
            step.guards = undo.nodesRequiredEmpty.map { Condition($0, kind: .noKeys) }
            step.verification.checks = [action.completion(on: node)].compactMap(\.self)
            step.ordering.passwordStage = ordering.passwordStage
            step.parameters.isPlannedMove = parameters.isPlannedMove
            return step
        }
    }
}
