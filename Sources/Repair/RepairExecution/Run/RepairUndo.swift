package import Examination
package import Nodes
import RESP
package import RepairPlanning

/// Undoes a repair: its steps in reverse order, CONFIG REWRITE last.
package struct RepairUndo: Sendable {
    package let cluster: ClusterIdentity
    package let steps: [UndoStep]
    private let journal: Journal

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
        let ended = Set(entries.filter { [.failed, .undone].contains($0.event) }.compactMap(\.step))
        let begun = entries.filter { $0.event == .begin && !ended.contains($0.step ?? 0) }
        let undoable = begun.reversed().filter { $0.undo != nil }
        let ordered = undoable.filter { $0.undoLast != true } + undoable.filter { $0.undoLast == true }
        let planned = entries.compactMap(\.plan).flatMap(\.steps)
        steps = ordered.compactMap { entry in
            let number = entry.step ?? 0
            let action = planned.indices.contains(number - 1) ? planned[number - 1].action : nil
            return UndoStep(entry, isCertain: done.contains(number), of: action)
        }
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
        let gate = LiveGate(connections: connections, examination: examination)
        let vitalSigns = VitalSignsMonitor(connections: connections, examination: examination)
        await vitalSigns.recordBaseline()
        // Accumulated across steps, because a setting may take effect several steps later.
        var expected: Set<VitalSigns.Sign> = []
        var complete = true
        for step in steps {
            let problem = await step.runUndo(connections, gate: gate, progress: progress)
            if problem == nil {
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
                if !step.needsOldPassword { break }
            }
        }
        await connections.close()
        return complete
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
    private let isKnownToHaveRun: Bool
    private let original: Action?

    /// Nil if the step can't be undone.
    ///
    /// - Parameters:
    ///   - entry: the journal entry written before the step.
    ///   - original: what the step did, if that is known.
    init?(_ entry: JournalEntry, isCertain: Bool, of original: Action? = nil) {
        guard let number = entry.step, let node = entry.node, let argv = entry.undo else { return nil }
        self.number = number
        nodes = entry.undoNodes ?? [entry.undoNode ?? node]
        self.argv = argv
        action = entry.undoMove.map(Action.move) ?? entry.undoMachine.map(Action.machine) ?? Action(argv)
        nodesRequiredEmpty = entry.undoNeedsEmpty ?? []
        self.isKnownToHaveRun = isCertain
        self.original = original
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
                var verdict = await gate.evaluate(action, on: node)
                // Once all members forget a node, its slots have no owner.
                if case .forget(let id) = action, nodes.count > 1 {
                    verdict = await gate.evaluate(.deleteSlots(gate.slots(of: id)), on: node)
                }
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
}
