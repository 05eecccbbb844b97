package import Examination
import Localization
package import Nodes
import RESP
package import RepairPlanning

/// Undoes a repair: its steps in reverse order, CONFIG REWRITE last.
package struct RepairUndo: Sendable {
    package let cluster: ClusterIdentity
    package let steps: [UndoStep]
    private let journal: Journal
    /// The steps that an earlier run has undone.
    private let undone: [UndoStep]

    /// Reads what is left to undo.
    ///
    /// A step with no recorded end may have run; undoing it is harmless.
    package init(_ journal: Journal) throws {
        self.journal = journal
        let entries = try journal.entries()
        guard let first = entries.first, first.event == .started, let targets = first.targets else {
            throw JournalError("\(journal.path) is not an rcdoctor journal. Give the path that rcdoctor fix printed.")
        }
        cluster = ClusterIdentity(targets: targets, members: first.members ?? [])
        let done = Set(entries.filter { $0.event == .done }.compactMap(\.step))
        let undoneNumbers = Set(entries.filter { $0.event == .undone }.compactMap(\.step))
        // A resumed step has several attempts; it has changed nothing only if each of them was rejected.
        var attempts: [JournalEntry] = []
        for entry in entries {
            if entry.event == .begin { attempts.append(entry) }
            if entry.event == .failed, attempts.last?.step == entry.step { _ = attempts.popLast() }
        }
        var seen: Set<Int?> = []
        let begun = attempts.filter { seen.insert($0.step).inserted }.reversed()
        let planned = entries.compactMap(\.plan).flatMap(\.steps)
        let all = (begun.filter { $0.undoLast != true } + begun.filter { $0.undoLast == true }).compactMap { entry in
            let number = entry.step ?? 0
            let step = number > 0 && number <= planned.count ? planned[number - 1] : nil
            return UndoStep(entry, isCertain: done.contains(number), of: step)
        }
        steps = all.filter { !undoneNumbers.contains($0.number) }
        undone = all.filter { undoneNumbers.contains($0.number) }
    }

    /// - Parameter examination: the cluster as it is now, with the passwords that the nodes hold.
    /// - Returns: whether everything was undone.
    package func run(
        access: ClusterAccess,
        examination: Examination,
        report: @escaping @Sendable (UndoStep, String?) -> Void,
        progress: @escaping @Sendable (String) -> Void = { _ in }
    ) async throws -> Bool {
        let connections = RepairConnections(access: access, examination: examination)
        return try await run(over: connections, examination: examination, report: report, progress: progress)
    }

    func run(
        over connections: RepairConnections,
        examination: Examination,
        report: @escaping @Sendable (UndoStep, String?) -> Void,
        progress: @escaping @Sendable (String) -> Void = { _ in }
    ) async throws -> Bool {
        let gate = LiveGate(connections: connections, examination: examination)
        let vitalSigns = VitalSignsMonitor(connections: connections, examination: examination)
        await vitalSigns.recordBaseline()
        // Accumulated across steps, because a setting may take effect several steps later.
        var expected: Set<VitalSigns.Sign> = []
        var complete = true
        var undone = undone
        let edits = ConfigEdits(examination.store, language: .current)
        for var step in steps {
            step.rewrite.changes = Self.entries(changedBy: undone, on: step.nodes).sorted()
            step.editedEntries = editedEntries(of: step, in: edits)
            let problem = await step.runUndo(connections, gate: gate, progress: progress)
            if problem == nil {
                undone.append(step)
                var entry = journal.entry(.undone)
                entry.step = step.number
                try journal.append(entry)
                expected.formUnion(step.expectedRegressions)
                let harm = await vitalSigns.harm(
                    by: step.action,
                    isRisky: step.action.effects.contains(.roles),
                    except: expected
                )
                report(step, harm.map { "undone, and the cluster is worse off than expected: \($0). Run rcdoctor fix" })
                if harm != nil {
                    complete = false
                    break
                }
            } else {
                report(step, problem)
                complete = false
                // Steps that need a person are reported and skipped; any other failure stops the undo, as in a repair.
                if !step.needsOldPassword, !step.action.rewritesFile { break }
            }
        }
        await connections.close()
        return complete
    }

    /// The entries that the step changed and the repair persisted, and in which file and server have diverged since.
    private func editedEntries(of step: UndoStep, in edits: ConfigEdits) -> Set<String> {
        let rewrites = steps.filter {
            $0.action.rewritesFile && $0.isKnownToHaveRun && $0.nodes == step.nodes && $0.number > step.number
        }
        let differing = rewrites.flatMap { rewrite in
            rewrite.nodes.flatMap { edits.differingEntries(of: $0, for: rewrite.action) }
        }
        return Set(step.action.changedEntries).intersection(differing).subtracting(
            Self.entries(changedBy: undone, on: step.nodes)
        )
    }

    private static func entries(changedBy steps: [UndoStep], on nodes: [String]) -> Set<String> {
        Set(steps.filter { $0.nodes == nodes }.flatMap(\.action.changedEntries))
    }
}

/// The undo of one step.
package struct UndoStep: Sendable {
    package let number: Int
    package let nodes: [String]
    package let argv: [CommandWord]
    package let action: Action
    private let nodesRequiredEmpty: [String]
    /// Whether the step definitely ran.
    fileprivate let isKnownToHaveRun: Bool
    private let original: Action?
    /// What a CONFIG REWRITE or ACL SAVE may change in its file.
    fileprivate var rewrite: FileRewrite
    /// The entries that it would revert, but that have been edited since the repair.
    fileprivate var editedEntries: Set<String> = []

    /// Nil if the step can't be undone.
    ///
    /// - Parameters:
    ///   - entry: the journal entry written before the step.
    ///   - original: the step as it was planned, if that is known.
    init?(_ entry: JournalEntry, isCertain: Bool, of original: RepairStep? = nil) {
        guard let number = entry.step, let node = entry.node, let argv = entry.undo else { return nil }
        self.number = number
        nodes = entry.undoNodes ?? [entry.undoNode ?? node]
        self.argv = argv
        action = entry.undoMove.map(Action.move) ?? entry.undoMachine.map(Action.machine) ?? Action(argv)
        nodesRequiredEmpty = entry.undoNeedsEmpty ?? []
        self.isKnownToHaveRun = isCertain
        self.original = original?.action
        rewrite = original?.rewrite ?? .nothing
    }

    /// Passwords that were replaced are not in the journal, so such a step can't be undone automatically.
    package var needsOldPassword: Bool { argv.needsPassword }

    /// The vital signs that it worsens by bringing back what was repaired.
    var expectedRegressions: Set<VitalSigns.Sign> {
        switch action {
        case .set, .setUser, .deleteUser, .deleteSlots, .openSlots: [.links, .slots]
        case .forget, .reset: [.links, .slots, .members]
        case .replicate: [.links]
        case .machine(.stop): [.nodes, .links]
        default: []
        }
    }

    /// - Parameter remembersPasswords: whether the passwords from before the step are still in memory.
    /// - Returns: why it could not be undone; nil if it was.
    func runUndo(
        _ connections: RepairConnections,
        gate: LiveGate,
        remembersPasswords: Bool = false,
        progress: @escaping @Sendable (String) -> Void = { _ in }
    ) async -> String? {
        if needsOldPassword, !remembersPasswords {
            if case .set(let name, let value)? = original, let node = nodes.first,
                (try? await connections.holds(Condition(node, kind: .config(name: name, oneOf: [value])))) == false
            {
                return nil
            }
            return "the old password is not in the journal; set it by hand: \(argv.shown), then CONFIG REWRITE"
        }
        do throws(RepairError) {
            for node in nodesRequiredEmpty where try await !connections.holds(Condition(node, kind: .noKeys)) {
                return "\(node) holds keys; undoing this would lose them"
            }
            for node in nodes {
                // Servers reformat values of several words, so only single words are compared.
                if case .set(let name, let value)? = original, let old = argv.last, !value.shown.contains(" "),
                    ![value].needsPassword,
                    try await !connections.holds(Condition(node, kind: .config(name: name, oneOf: [value, old])))
                {
                    return "\(name) has been changed since the repair; if that is to be undone too: \(argv.shown)"
                }
                if let entry = editedEntries.min(), try await !isUndone(on: node, connections: connections) {
                    return "\(entry) has been edited since the repair: the file of \(node) differs from the running "
                        + "server. Revert that edit first, or keep it and leave this step as it is"
                }
                if case .forget(let id) = action { try await gate.requireNoSlots(of: id, at: node) }
                if action.rewritesFile {
                    let edits = try await gate.configEdits(before: action, on: node, planned: rewrite)
                    if let edits, let objection = edits.objection(to: action, on: node, permitting: rewrite) {
                        // Nothing is left to do once the operator has edited the file by hand.
                        return edits.differingEntries(of: node, for: action).isDisjoint(with: rewrite.changes)
                            ? nil : objection
                    }
                }
                let verdict = await gate.evaluate(action, on: node)
                if verdict.mayLoseData { return "undoing this is not safe. \(verdict.warning)" }
            }
            if case .move(let move) = action {
                try await SlotMover(connections: connections, move: move, report: progress).run()
                return nil
            }
            if case .machine(let machine) = action {
                for node in nodes { try await connections.execute(machine, at: node) }
                return nil
            }
            var commands: [RESPCommand] = []
            for argv in action.commands { commands.append(try await connections.command(argv)) }
            for node in nodes {
                let reply = try await connections.sendTransaction(commands, to: node)
                // A step that was begun and perhaps never carried out: a refusal then means that there is nothing to undo.
                guard isKnownToHaveRun, let error = reply.error, !error.text.contains("Unknown node"),
                    !error.text.contains("already unassigned")
                else { continue }
                return "\(node) answered: \(error)"
            }
            return nil
        } catch {
            return error.description
        }
    }

    /// Whether a setting has its old value already, as it has if an undo was killed right after the command.
    private func isUndone(on node: String, connections: RepairConnections) async throws(RepairError) -> Bool {
        guard case .set(let name, let old) = action else { return false }
        return try await connections.holds(Condition(node, kind: .config(name: name, oneOf: [old])))
    }
}
