package import ClusterModel
import Deployment
package import Examination
import Localization
package import RepairPlanning
import Samples

/// A request and its progress, read from its journal.
package struct JournalState: Sendable {
    package let journal: Journal
    package let cluster: ClusterIdentity
    /// The request, with the goal that its steps have set.
    package private(set) var request: RepairRequest
    /// The request that undoes `request`.
    package let inverse: RepairRequest
    /// Whether an undo has begun, and has thereby replaced the request.
    package let isUndoing: Bool
    /// Whether the goal of ``current`` was verified on the servers.
    package let isAchieved: Bool
    package let isSuperseded: Bool
    /// The number of the step that made the cluster worse, if any.
    let harmfulStep: Int?
    /// The steps of the request, without those of its undo.
    package let changes: [RecordedStep]

    /// The request that `--resume` plans again.
    package var current: RepairRequest { isUndoing ? inverse : request }

    /// ``current`` as the operator has typed it, without the options for connecting.
    package var summary: String {
        let command = request.command(for: cluster.targets)
        return isUndoing ? Language.current.localized("the undo of \(command)") : command
    }

    /// The targets of the request, and the nodes that its steps have changed or checked.
    var addresses: Set<NodeName> {
        let steps = changes.map(\.step)
        return Set(
            cluster.targets.map { NodeName($0) } + steps.flatMap { [$0.node] + $0.verification.checks.map(\.node) }
        )
    }

    /// Whether anything may be left to resume.
    package var isUnfinished: Bool { !isAchieved && !isSuperseded && (harmfulStep == nil || isUndoing) }

    /// Whether an undo would restore anything.
    package var canBeUndone: Bool {
        switch inverse.maintenance {
        case .undo(let undo): !isUndoing && request.lost == nil && undo.hasReversibleChanges
        case .failback(let masters): !isUndoing && !(masters + inverse.goal.drainedNodes).isEmpty
        default: false
        }
    }

    /// - Throws: `JournalError` if the file can't be read, is not a journal, or holds no plan.
    package init(_ journal: Journal) throws {
        let entries = try journal.entries()
        guard let first = entries.first, first.event == .started, let targets = first.targets else {
            throw JournalError(
                "\(journal.path) is not an rcdoctor journal. Specify the path that rcdoctor fix printed."
            )
        }
        guard let lastRound = entries.lastIndex(where: { $0.plan != nil }) else {
            throw JournalError(
                "\(journal.path) has no plan, so there is nothing to resume or undo. Run rcdoctor fix for a new plan."
            )
        }
        self.journal = journal
        cluster = ClusterIdentity(targets: targets, members: first.members ?? [])
        harmfulStep = entries.first { $0.event == .harmful }?.step
        isSuperseded = entries[lastRound...].contains { $0.event == .superseded }
        // Release 1.3 recorded neither the request nor its result.
        let end: JournalEntry.Event = first.request == nil ? .finished : .achieved
        isAchieved = entries[lastRound...].contains { $0.event == end || $0.event == .achieved }

        let plans = entries.compactMap(\.plan)
        let forward = plans.prefix { $0.maintenance?.isUndo != true }
        let steps = Self.recordedSteps(of: entries, in: journal)
        changes = Array(steps.prefix(forward.reduce(0) { $0 + $1.steps.count }))
        isUndoing = forward.count < plans.count
        // The further rounds of a recovery with --gone are ordinary repairs.
        request = (forward.last { $0.lost != nil } ?? forward.last ?? plans[0]).request
        request.goal = RepairGoal(after: changes)
        inverse = request.inverse(after: changes, reversals: Array(steps.dropFirst(changes.count)))
    }

    /// The steps of all rounds, which are numbered consecutively.
    private static func recordedSteps(of entries: [JournalEntry], in journal: Journal) -> [RecordedStep] {
        var steps = zip(1..., entries.compactMap(\.plan).flatMap(\.steps)).map { number, step in
            RecordedStep(step, backupSuffix: journal.backupSuffix(step: number))
        }
        for entry in entries {
            guard let number = entry.step, number > 0, number <= steps.count else { continue }
            switch entry.event {
            case .begin: steps[number - 1].progress = .begun
            case .done: steps[number - 1].progress = .unverified
            case .verified: steps[number - 1].progress = .verified
            case .failed: steps[number - 1].progress = .notRun
            case .dropped: steps[number - 1].progress = .dropped
            case .undone: steps[number - 1].progress = .reverted
            case .started, .planned, .harmful, .saved, .finished, .achieved, .superseded: break
            }
        }
        return steps
    }

    /// Throws unless the request may be resumed.
    package func requireUnfinished(connection: ConnectionArguments) throws(PreflightError) {
        guard !isUnfinished else { return }
        let command = request.command(for: cluster.targets, connection: connection)
        if isSuperseded { throw .superseded(journal, planCommand: command) }
        if isUndoing { throw .alreadyUndone(journal, planCommand: command) }
        if let harmfulStep { throw .harmfulStep(number: harmfulStep, journal: journal, planCommand: command) }
        throw .alreadyFinished(journal)
    }

    /// Throws if the examined nodes are not those of the journal, or if the password files don't match its steps.
    ///
    /// - Parameters:
    ///   - request: `current` or `inverse`, with the password files of this run.
    ///   - hasNamedNodes: whether the operator has named the nodes, instead of using the journal's targets.
    package func requireSameSubject(as request: RepairRequest, in examination: Examination, hasNamedNodes: Bool)
        throws(PreflightError)
    {
        // Standalone servers get a new ID at each start, so if they are named, their addresses are enough.
        // A password change recognizes them by the password that it has set.
        let password = request.maintenance?.passwordRequest
        let isCluster = examination.sample.nodes.contains { $0.nodes != nil }
        if isCluster || !hasNamedNodes && password == nil {
            try cluster.requireMatch(in: examination, for: journal.path)
            // The interrupted repair may have reset one of its own targets, which gives that node a new ID.
            let foreign = cluster.foreignTargets(in: examination).filter { hasNamedNodes || !$0.isLoneNode }
            guard foreign.isEmpty else {
                let targets = foreign.map(\.endpoint.description)
                throw .otherNodes(path: journal.path, targets: targets, connection: examination.sample.commandLine)
            }
        } else if hasNamedNodes {
            let isNamedAndRunning = examination.sample.nodes.contains { $0.isSeed && $0.id != nil }
            let isKnownAddress = examination.targets.contains { addresses.contains(NodeName($0)) }
            guard cluster.foreignTargets(in: examination, besides: addresses).isEmpty,
                isNamedAndRunning || isKnownAddress
            else {
                let connection = examination.sample.commandLine
                throw .otherNodes(path: journal.path, targets: examination.targets, connection: connection)
            }
        }
        guard let password, case .undo(let undo) = inverse.maintenance else { return }
        do {
            try password.requireSamePassword(asIn: undo.stepsInEffect, in: examination)
        } catch {
            throw .refusedChange(error)
        }
    }
}
