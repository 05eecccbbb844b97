import Deployment
package import Examination
package import Nodes
package import Platform
package import RepairPlanning
import Synchronization

/// A complete repair with one journal: the confirmed plan, then further rounds for remaining or new findings.
package struct RepairLoop: Sendable {
    /// One problem may hide another; new findings get their own plan.
    private static let maxRounds = 6
    /// Enough for a small full sync, which begins after five seconds by default.
    private static let syncTimeout: Duration = .seconds(10)
    private static let electionTimeout: Duration = .seconds(90)

    private let access: ClusterAccess
    private let journal: Journal
    private let options: RepairOptions
    private let memory: ScanMemory?
    private let reexamine: RepairRun.Reexamine

    /// - Parameter memory: that of the scans in `reexamine`, which is told about each step.
    package init(
        access: ClusterAccess,
        journal: Journal,
        options: RepairOptions,
        memory: ScanMemory? = nil,
        reexamine: @escaping RepairRun.Reexamine
    ) {
        self.access = access
        self.journal = journal
        self.options = options
        self.memory = memory
        self.reexamine = reexamine
    }

    /// Runs rounds for as long as they have new steps; only the first may have destructive ones.
    ///
    /// - Parameters:
    ///   - scope: what was confirmed besides `plan`.
    ///   - announceRound: called before each further round.
    /// - Returns: false if a step failed or the task was cancelled.
    /// - Throws: `JournalError`, and what `reexamine` throws.
    package func run(
        _ plan: RepairPlan,
        from examination: Examination,
        scope: RepairScope,
        report: @escaping RepairRun.Report,
        announceRound: () -> Void = {}
    ) async throws -> Bool {
        var plan = plan
        var view = examination
        var tried: [RepairStep] = []
        // Numbers of the steps that were skipped: a later round may need them after all.
        let skipped = Mutex<Set<Int>>([])
        var count = try journal.stepCount
        for number in 1...Self.maxRounds {
            var round = makeRound(from: view)
            let isComplete = try await round.run(plan, after: count) { event in
                switch event {
                case .replanned(let number, let step), .dropped(let number, let step):
                    if !step.ordering.isFallback { skipped.withLock { _ = $0.insert(number) } }
                default: break
                }
                report(event)
            }
            guard isComplete else { return false }
            for step in plan.steps {
                count += 1
                if !skipped.withLock({ $0.contains(count) }) { tried.append(step) }
            }
            let changesMembers = plan.steps.contains { $0.isMeet || $0.ordering.isPartOfRecovery }
            let settled = changesMembers ? try await scanWhenSettled() : nil
            guard scope != .exactPlan, number < Self.maxRounds, !Task.isCancelled else { break }
            view = try await Self.awaitElections(after: settled, clock: access.clock) { try await reexamine(.awaited) }
            guard let further = scope.nextRound(after: tried, in: view) else { break }
            plan = further
            announceRound()
        }
        return true
    }

    private func makeRound(from examination: Examination) -> RepairRun {
        RepairRun(
            connections: RepairConnections(access: access, examination: examination),
            examination: examination,
            journal: journal,
            options: options,
            memory: memory,
            reexamine: reexamine
        )
    }

    /// Rescans until the nodes that have returned serve clients and have synced, or until that is overdue.
    private func scanWhenSettled() async throws -> Examination {
        let start = access.clock.now
        while true {
            let view = try await reexamine(.awaited)
            let limit = view.deployment.rejoinDelay ?? (view.deployment.awaitsSync ? Self.syncTimeout : .zero)
            guard access.clock.now < start + limit, !Task.isCancelled else { return view }
            await access.clock.wait(for: .milliseconds(500))
        }
    }

    /// Whether planning should wait for an automatic failover; a backup before a pending sync can't wait.
    package static func shouldAwaitElection(in examination: Examination) -> Bool {
        examination.awaitsElection && !examination.needsUrgentBackup
    }

    /// Rescans while an election can still succeed, because the remaining work depends on who wins.
    ///
    /// - Parameter first: a current examination, if there is one.
    package static func awaitElections(
        after first: Examination?,
        clock: any MonotonicClock,
        reexamine: () async throws -> Examination
    )
        async throws -> Examination
    {
        let deadline = clock.now + electionTimeout
        var view = if let first { first } else { try await reexamine() }
        while view.awaitsElection, clock.now < deadline, !Task.isCancelled {
            await clock.wait(for: .seconds(1))
            view = try await reexamine()
            // This scan may have read some nodes before the promotion and others after it.
            if !view.awaitsElection { view = try await reexamine() }
        }
        return view
    }
}
