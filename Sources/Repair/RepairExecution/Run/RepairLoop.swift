package import Examination
package import Nodes
import Platform
package import RepairPlanning
import Synchronization

/// A whole repair: the confirmed plan, then further rounds for what is left or has come up, in one journal.
package struct RepairLoop: Sendable {
    /// One problem may hide another; new findings get their own plan.
    private static let maxRounds = 6

    private let access: ClusterAccess
    private let journal: Journal
    private let options: RepairOptions
    private let reexamine: @Sendable () async throws -> Examination

    package init(
        access: ClusterAccess,
        journal: Journal,
        options: RepairOptions,
        reexamine: @escaping @Sendable () async throws -> Examination
    ) {
        self.access = access
        self.journal = journal
        self.options = options
        self.reexamine = reexamine
    }

    /// Runs rounds for as long as they have new steps; only the first may have destructive ones.
    ///
    /// - Parameters:
    ///   - replan: makes the plan of a further round; nil if only `plan` was confirmed.
    ///   - announceRound: called before each further round.
    /// - Returns: false if a step failed or the task was cancelled.
    /// - Throws: `JournalError`, and what `reexamine` throws.
    package func run(
        _ plan: RepairPlan,
        from examination: Examination,
        replan: (@Sendable (Examination) -> RepairPlan)?,
        report: @escaping RepairRun.Report,
        announceRound: () -> Void = {}
    ) async throws -> Bool {
        var (plan, view) = (plan, examination)
        var tried: [RepairStep] = []
        // Numbers of the steps that were skipped: a later round may need them after all.
        let skipped = Mutex<Set<Int>>([])
        var count = 0
        for number in 1...Self.maxRounds {
            let isComplete = try await round(from: view).run(plan, after: count) { event in
                switch event {
                case .replanned(let number, let step), .dropped(let number, let step):
                    if step.isAlternative != true { skipped.withLock { _ = $0.insert(number) } }
                default: break
                }
                report(event)
            }
            guard isComplete else { return false }
            for step in plan.steps {
                count += 1
                if !skipped.withLock({ $0.contains(count) }) { tried.append(step) }
            }
            if plan.steps.contains(where: \.isMeet) { try await awaitService() }
            guard let replan, number < Self.maxRounds, !Task.isCancelled else { break }
            view = try await scanAfterElections()
            plan = replan(view)
            // Don't revert earlier steps: a limit that was raised for one replica is meant to differ from the others.
            plan.steps.removeAll { step in tried.contains { step.undoes($0) } }
            plan.steps.removeAll { step in step.action == .saveCopy && tried.contains { $0.isSameWork(as: step) } }
            plan = plan.withoutDestructive(view)
            guard plan.steps.contains(where: { step in !tried.contains { $0.isSameWork(as: step) } }) else { break }
            announceRound()
        }
        return true
    }

    /// Finishes the plan of an interrupted repair, without further rounds; the result is that of `run`.
    package func resume(_ state: JournalState, from examination: Examination, report: @escaping RepairRun.Report)
        async throws -> Bool
    {
        try await round(from: examination).resume(state, report: report)
    }

    private func round(from examination: Examination) -> RepairRun {
        RepairRun(
            connections: RepairConnections(access: access, examination: examination),
            examination: examination,
            journal: journal,
            options: options,
            reexamine: reexamine
        )
    }

    private func awaitService() async throws {
        let start = WaitClock.now
        while let delay = try await reexamine().rejoinDelay, WaitClock.now < start + delay, !Task.isCancelled {
            await WaitClock.wait(for: .milliseconds(500))
        }
    }

    /// Rescans until pending elections end, for up to 30 seconds: the remaining work depends on who wins.
    private func scanAfterElections() async throws -> Examination {
        let deadline = WaitClock.now + .seconds(30)
        var view = try await reexamine()
        while view.awaitsElection, WaitClock.now < deadline, !Task.isCancelled {
            await WaitClock.wait(for: .seconds(1))
            view = try await reexamine()
        }
        return view
    }
}
