package import ClusterModel
package import Examination
import Localization
package import Nodes
import RESP
package import RepairPlanning

/// Undoes a repair: its steps in reverse order, CONFIG REWRITE last.
package struct RepairUndo: Sendable {
    package let cluster: ClusterIdentity
    package let steps: [UndoStep]
    /// `--allow destructive`: whether the undo may turn persistence off again.
    package var allowsDestructive = false
    private let journal: Journal
    /// Whether the journal is that of `rcdoctor set`.
    private let isSettingChange: Bool
    /// The entries that earlier runs have reverted on each node, and that a rewrite of its file may change.
    private let reverted: [NodeName: [ConfigEntry]]

    /// Reads what is left to undo.
    ///
    /// A step with no recorded end may have run; undoing it is harmless.
    package init(_ journal: Journal) throws {
        self.journal = journal
        let entries = try journal.entries()
        guard let first = entries.first, first.event == .started, let targets = first.targets else {
            throw JournalError(
                "\(journal.path) is not an rcdoctor journal. Specify the path that rcdoctor fix printed."
            )
        }
        cluster = ClusterIdentity(targets: targets, members: first.members ?? [])
        let done = Set(entries.filter { $0.event == .done }.compactMap(\.step))
        let undone = entries.filter { $0.event == .undone }
        reverted = Dictionary(
            undone.compactMap { entry in entry.node.map { ($0, entry.reverted ?? []) } },
            uniquingKeysWith: +
        )
        // A resumed step has several attempts; it has changed nothing only if each of them was rejected.
        var attempts: [JournalEntry] = []
        for entry in entries {
            if entry.event == .begin { attempts.append(entry) }
            if entry.event == .failed, attempts.last?.step == entry.step { _ = attempts.popLast() }
        }
        var seen = Set(undone.map(\.step))
        let begun = attempts.filter { seen.insert($0.step).inserted }.reversed()
        let planned = entries.compactMap(\.plan).flatMap(\.steps)
        let ordered: [UndoStep] = (begun.filter { $0.undoLast != true } + begun.filter { $0.undoLast == true })
            .compactMap { entry in
                let number = entry.step ?? 0
                let step = number > 0 && number <= planned.count ? planned[number - 1] : nil
                return UndoStep(entry, isCertain: done.contains(number), of: step)
            }
        isSettingChange = planned.first?.origin == .request(.set)
        // Each server is saved before the next one changes, so that a failure leaves no other server unsaved.
        let arranged = isSettingChange ? ordered.grouped { $0.nodes }.flatMap(\.self) : ordered
        steps = arranged.sorted {
            let leftStage = $0.planned?.ordering.passwordStage ?? 0
            let rightStage = $1.planned?.ordering.passwordStage ?? 0
            return leftStage > rightStage
        }
    }

    /// The planned steps that have certainly run, and were not undone.
    package var executedSteps: [RepairStep] { steps.filter(\.isKnownToHaveRun).compactMap(\.planned) }

    /// Throws if the examined nodes are not those of the journal, or if undoing a password change would lock clients out.
    ///
    /// - Parameter hasNamedNodes: whether the operator has named the nodes, instead of using the journal's targets.
    package func requireSafe(in examination: Examination, hasNamedNodes: Bool, passwordRequest: PasswordRequest?)
        throws(PreflightError)
    {
        // Standalone servers get a new ID at each start, so naming them explicitly skips the identity check.
        // A password change recognizes them by the password that it has set.
        let isIdentifiedOtherwise = hasNamedNodes || passwordRequest != nil
        let isCluster = examination.sample.nodes.contains { $0.nodes != nil }
        if isCluster || !isIdentifiedOtherwise { try cluster.requireMatch(in: examination, for: journal.path) }
        guard let passwordRequest else { return }
        do {
            try passwordRequest.requireSamePassword(asIn: executedSteps, in: examination)
            try passwordRequest.requireSafeUndo(of: steps.compactMap(\.planned), in: examination)
        } catch {
            throw .refusedChange(error)
        }
    }

    /// Checks the values that the undo restores, and returns the warnings about them.
    package func checkSettings(in examination: Examination) throws(PlanningError) -> [String] {
        let planned = steps.compactMap(\.planned)
        return try UndoReview.warnings(forUndoOf: planned, allowsDestructive: allowsDestructive, in: examination)
    }

    /// What the operator confirms by undoing the repair.
    package func consent(in examination: Examination) -> Consent {
        let actions = steps.flatMap { step in step.nodes.map { (step.action, $0) } }
        return Consent(to: actions, in: examination)
    }

    /// - Parameter examination: the cluster as it is now, with the passwords that the nodes hold.
    /// - Returns: whether everything was undone.
    package func run(
        access: ClusterAccess,
        examination: Examination,
        report: @escaping @Sendable (UndoStep, RepairError?) -> Void,
        progress: @escaping @Sendable (String) -> Void = { _ in }
    ) async throws -> Bool {
        let connections = RepairConnections(access: access, examination: examination)
        return try await run(over: connections, examination: examination, report: report, progress: progress)
    }

    func run(
        over connections: RepairConnections,
        examination: Examination,
        report: @escaping @Sendable (UndoStep, RepairError?) -> Void,
        progress: @escaping @Sendable (String) -> Void = { _ in }
    ) async throws -> Bool {
        let gate = LiveGate(connections: connections, examination: examination)
        let vitalSigns = VitalSignsMonitor(connections: connections, examination: examination)
        await vitalSigns.recordBaseline()
        // Accumulated across steps, because a setting may take effect several steps later.
        var expected: Set<VitalSigns.Sign> = []
        var complete = true
        var reverted = reverted
        var nodesWithRefusedValue: Set<NodeName> = []
        let edits = ConfigEdits(examination.store, language: .current)
        for var step in steps {
            guard let node = step.nodes.first else { continue }
            step.rewrite.changes = reverted[node] ?? []
            do {
                try await step.run(
                    over: connections,
                    gate: gate,
                    mayEndPersistence: allowsDestructive,
                    progress: progress
                )
            } catch {
                report(step, error)
                complete = false
                if case .undo(.refusedValue) = error, !isSettingChange {
                    nodesWithRefusedValue.insert(node)
                    continue
                }
                // Steps that need a person are reported and skipped; any other failure stops the undo, as in a repair.
                if !step.needsOldPassword, !step.action.rewritesFile { break }
                // A stage must be saved before the next one is undone.
                if step.planned?.ordering.passwordStage != nil || isSettingChange { break }
                continue
            }
            var entry = journal.entry(.undone)
            let unedited = uneditedEntries(of: step, on: node, in: edits)
            reverted[node, default: []] += unedited
            entry.step = step.number
            entry.node = node
            entry.reverted = unedited
            // If a later undo can restore the refused value, that value must be saved too.
            let isNeededAgain = step.action.rewritesFile && nodesWithRefusedValue.contains(node)
            if !isNeededAgain { try journal.append(entry) }
            expected.formUnion(step.expectedRegressions)
            let regressions = await vitalSigns.regressions(
                after: step.action,
                isRisky: step.action.scope.contains(.roles),
                except: expected
            )
            report(step, regressions.isEmpty ? nil : .undo(.harm(regressions)))
            if !regressions.isEmpty {
                complete = false
                break
            }
        }
        await connections.close()
        return complete
    }

    /// The entries that the step reverts, without those that have been edited since the repair persisted them.
    private func uneditedEntries(of step: UndoStep, on node: NodeName, in edits: ConfigEdits) -> [ConfigEntry] {
        let rewrites = steps.filter {
            $0.action.rewritesFile && $0.isKnownToHaveRun && $0.nodes == [node] && $0.number > step.number
                && $0.planned?.ordering.passwordStage == step.planned?.ordering.passwordStage
        }
        let edited = rewrites.flatMap { edits.differingEntries(of: node, for: $0.action) }
        return step.action.changedEntries.filter { !edited.contains($0) }
    }
}

/// The undo of one step.
package struct UndoStep: Sendable {
    package let number: Int
    package let nodes: [NodeName]
    package let argv: [CommandWord]
    package let action: Action
    private let nodesRequiredEmpty: [NodeName]
    /// Whether the step definitely ran.
    fileprivate let isKnownToHaveRun: Bool
    /// The step that is undone; nil if the journal has no plan.
    package let planned: RepairStep?
    private var original: Action? { planned?.action }
    /// What a CONFIG REWRITE or ACL SAVE may change in its file.
    fileprivate var rewrite: FileRewrite

    /// Nil if the step can't be undone.
    ///
    /// - Parameters:
    ///   - entry: the journal entry written before the step.
    ///   - original: the step as it was planned, if that is known.
    init?(_ entry: JournalEntry, isCertain: Bool, of original: RepairStep? = nil) {
        guard let number = entry.step, let node = entry.node, let argv = entry.undo else { return nil }
        self.number = number
        nodes = entry.undoNodes ?? [node]
        self.argv = argv
        action = entry.undoMove.map(Action.move) ?? entry.undoMachine.map(Action.onHost) ?? Action(argv)
        nodesRequiredEmpty = entry.undoNeedsEmpty ?? []
        self.isKnownToHaveRun = isCertain
        planned = original
        rewrite = original?.parameters.fileRewrite ?? .nothing
    }

    /// Passwords that were replaced are not in the journal, so such a step can't be undone automatically.
    package var needsOldPassword: Bool { argv.needsPassword }

    /// The vital signs that the undo worsens by reintroducing the fault.
    var expectedRegressions: Set<VitalSigns.Sign> {
        switch action {
        case .set, .setUser, .deleteUser, .deleteSlots, .openSlots: [.links, .slots]
        case .forget, .reset: [.links, .slots, .members]
        case .replicate: [.links]
        case .onHost(.stop): [.nodes, .links]
        default: []
        }
    }

    /// - Parameter remembersPasswords: whether the passwords from before the step are still in memory.
    func run(
        over connections: RepairConnections,
        gate: LiveGate,
        mayEndPersistence: Bool,
        remembersPasswords: Bool = false,
        progress: @escaping @Sendable (String) -> Void = { _ in }
    ) async throws(RepairError) {
        if needsOldPassword, !remembersPasswords {
            if case .set(let name, let value)? = original, let node = nodes.first,
                (try? await connections.holds(Condition(node, kind: .config(name: name, oneOf: [value])))) == false
            {
                return
            }
            throw .undo(.oldPasswordUnknown(command: argv))
        }
        for node in nodesRequiredEmpty where try await !connections.holds(Condition(node, kind: .noKeys)) {
            throw .undo(.wouldLoseKeys(node))
        }
        for node in nodes {
            // Servers reformat values of several words, and only `set` plans them in that form.
            if case .set(let name, .text(let value))? = original, let old = argv.last,
                !value.contains(" ") || planned?.origin == .request(.set),
                try await !connections.holds(Condition(node, kind: .config(name: name, oneOf: [.text(value), old])))
            {
                throw .undo(.settingChanged(name: name, command: argv))
            }
            if case .forget(let id) = action { try await gate.requireNoSlots(of: id, at: node) }
            if action.rewritesFile, try await !gate.permitsRewrite(by: action, on: node, planned: rewrite) {
                return
            }
            let verdict = await gate.evaluate(action, on: node)
            if case .setting(let obstacle) = verdict.refusal { throw .undo(.refusedValue(obstacle, command: argv)) }
            if verdict.onlyEndsPersistence, mayEndPersistence { continue }
            if verdict.mayLoseData { throw .undo(.mayLoseData(verdict)) }
        }
        if case .move(let move) = action {
            try await SlotMigrator(connections: connections, move: move, report: progress).run()
            return
        }
        if case .onHost(let operation) = action {
            for node in nodes { try await connections.execute(operation, at: node) }
            return
        }
        var commands: [RESPCommand] = []
        for argv in action.commands { commands.append(try await connections.command(argv)) }
        for node in nodes {
            let fileModes = await gate.fileModes(before: action, on: node)
            let reply = try await connections.sendTransaction(commands, to: node)
            await fileModes.restore()
            if reply.error == nil { await gate.apply(action, on: node) }
            // If the step may never have run, an error reply means that there is nothing to undo.
            guard isKnownToHaveRun, let error = reply.error, error.kind != .unknownNode,
                error.kind != .slotAlreadyUnassigned
            else { continue }
            // A restart may have removed an unsaved password already.
            if case .marked("<", _, _, _)? = argv.last, error.kind == .noSuchPassword { continue }
            throw .node(.errorReply(node, reply: error))
        }
        let timeout = Duration.seconds(10)
        for condition in nodes.compactMap(action.completion)
        where await !connections.wait(for: condition, within: timeout) {
            throw .check(Task.isCancelled ? .interrupted(condition) : .timedOut(condition, timeout: timeout))
        }
    }
}
