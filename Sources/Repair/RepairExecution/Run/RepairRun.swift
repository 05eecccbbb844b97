import ClusterModel
import Diagnosis
package import Examination
import Facts
import Nodes
import Platform
import RepairPlanning
import RuleFormat

/// One round of a repair: one finding at a time, with a rescan in between.
///
/// Steps for a finding that is already resolved are dropped. Only planned steps run: new findings wait for the next
/// round.
/// A step that fails with no side effects ends only its finding's repair; any other failure ends the whole repair.
///
/// A failed step is reported and journalled, and the result is false. It throws if the journal can't be written.
package struct RepairRun: Sendable {
    package typealias Report = @Sendable (RepairExecutor.Event) -> Void
    package typealias Reexamine = @Sendable (Settling) async throws -> Examination

    private let clock: any MonotonicClock
    private let executor: RepairExecutor
    private let memory: ScanMemory?
    private let reexamine: Reexamine
    private let examination: Examination
    private let journal: Journal

    init(
        connections: RepairConnections,
        examination: Examination,
        journal: Journal,
        options: RepairOptions = RepairOptions(),
        memory: ScanMemory? = nil,
        reexamine: @escaping Reexamine
    ) {
        clock = connections.clock
        executor = RepairExecutor(
            connections: connections,
            examination: examination,
            journal: journal,
            options: options
        )
        self.examination = examination
        self.journal = journal
        self.memory = memory
        self.reexamine = reexamine
    }

    /// - Parameter count: how many steps earlier rounds and runs of the same request had.
    func run(_ plan: RepairPlan, after count: Int = 0, report: @escaping Report) async throws -> Bool {
        try journal.write(plan)
        let groups = plan.groups(after: count)
        var view = examination
        // Whether a step has run since the last scan.
        var isStale = false
        // Whether the last scan may show findings that the steps so far are about to resolve.
        var isUnsettled = false
        var hasActed = false
        var pendingFindings = PendingFindings(groups.joined().map { $0 })
        // Findings whose repair has failed.
        var failed: Set<String> = []
        await executor.begin()
        for group in groups {
            let numbers = group.map(\.number)
            if group.allSatisfy({ failed.isSuperset(of: $0.step.findings) }) { continue }
            let settling = Self.settling(before: group.map(\.step), plannedFrom: examination.diagnosis)
            if isStale || isUnsettled && settling == .awaited {
                guard let fresh = try await scan(settling) else { return await stop() }
                view = fresh
                isStale = false
                isUnsettled = settling == .skipped
                await executor.use(view)
            }
            let isRequested = group.allSatisfy(\.step.origin.isRequest)
            let wanted = hasActed && !isRequested ? RepairPlanner.plan(view, only: plan.selection) : nil
            let obsolete = wanted.map { $0.obsoleteSteps(in: group) } ?? []
            let dropsMeet = group.contains { $0.step.isMeet && obsolete.contains($0.number) }
            var wasRefused = false
            for (number, planned) in group {
                // A step that several findings share may rely on the earlier steps of any of them.
                guard failed.isDisjoint(with: planned.findings) else {
                    failed.formUnion(planned.findings)
                    continue
                }
                if planned.ordering.isFallback, !wasRefused {
                    try executor.drop(planned, number: number)
                    report(.dropped(number: number, planned))
                    continue
                }
                var step = planned
                if let wanted {
                    // A finding isn't resolved just because its node can't be seen.
                    let state = view.sample.nodes.first { $0.name == planned.node }?.state
                    let isStarted = group.contains { $0.step.node == planned.node && $0.step.hostOperation != nil }
                    guard state == .answered || state == .busy || isStarted else {
                        let reason = RepairError.node(.noLongerQueried(planned.node))
                        report(.failed(number: number, planned, reason: reason, wasRun: false))
                        failed.formUnion(planned.findings)
                        continue
                    }
                    guard !obsolete.contains(number), let fresh = wanted.step(like: planned) else {
                        try executor.drop(step, number: number)
                        let isOpen = view.diagnosis.findings.contains { step.findings.contains($0.id) }
                        report(isOpen ? .replanned(number: number, step) : .dropped(number: number, step))
                        continue
                    }
                    step = fresh
                }
                // Allow CLUSTER FORGET of a slot owner only while the rest of the plan is intact.
                if !failed.isEmpty || dropsMeet { step.parameters.newSlotOwner = nil }
                if Task.isCancelled { return await stop() }
                hasActed = true
                isStale = true
                memory?.recordChange()
                pendingFindings.record(planned)
                switch try await executor.run(
                    step,
                    number: number,
                    mayLose: planned.risk == .destructive,
                    report: report
                ) {
                case .done: wasRefused = false
                case .failedCleanly:
                    wasRefused = true
                    let hasAlternative = group.contains { $0.number == number + 1 && $0.step.ordering.isFallback }
                    if !hasAlternative { failed.formUnion(planned.findings) }
                case .stopped: return await stop()
                }
            }
            pendingFindings.release(failed)
            let due = pendingFindings.removeDue(at: numbers.last ?? 0)
            guard let last = group.last, let limit = due.values.max() else { continue }
            let required = last.step.requiredNodes
            guard let fresh = try await scan(until: due, within: limit, needing: required) else { return await stop() }
            view = fresh
            isStale = false
            isUnsettled = true
            await executor.use(view)
            for left in fresh.diagnosis.findings where due[left.id] != nil {
                let reason =
                    fresh.exitedNode(among: required).map(CheckError.nodeExited)
                    ?? .findingRemains(left, timeout: limit)
                report(.failed(number: last.number, last.step, reason: .check(reason), wasRun: true))
                failed.insert(left.id)
            }
        }
        if Task.isCancelled || !failed.isEmpty { return await stop() }
        // An undo may break a link on purpose.
        let replicas = examination.replicas(reconnectingAfter: plan.steps.filter { $0.origin != .request(.undo) })
        await executor.awaitLinks(of: replicas, report: report)
        try await executor.finish()
        return true
    }

    /// Whether the earlier steps must have taken effect before these steps are checked against the cluster.
    ///
    /// Waiting can only show that a transient finding has ended. That is irrelevant to safe steps for other findings.
    static func settling(before steps: [RepairStep], plannedFrom diagnosis: Diagnosis) -> Settling {
        let stable = Set(diagnosis.findings.filter { $0.rule.confirmMilliseconds == nil }.map(\.id))
        let isIndependent = steps.allSatisfy {
            $0.risk == .safe && !$0.findings.isEmpty && stable.isSuperset(of: $0.findings)
        }
        return isIndependent ? .skipped : .awaited
    }

    /// Rescans until these findings are resolved, their time is up, or one of the nodes has exited.
    ///
    /// - Returns: the last scan; nil if interrupted.
    private func scan(until resolved: [String: Duration], within limit: Duration, needing nodes: [NodeName])
        async throws -> Examination?
    {
        let deadline = clock.now + limit
        while let view = try await scan(.skipped) {
            let isDone = !view.diagnosis.findings.contains { resolved[$0.id] != nil }
            if isDone || view.exitedNode(among: nodes) != nil { return view }
            if clock.now > deadline { return try await scan(.awaited) }
            await clock.wait(for: .milliseconds(300))
        }
        return nil
    }

    /// Nil if interrupted.
    private func scan(_ settling: Settling) async throws -> Examination? {
        var view: Examination?
        for _ in 0..<3 where !Task.isCancelled {
            let seen = try await reexamine(settling)
            view = seen
            // Retry if a busy node did not count its keys in time: its stray keys would be missed.
            if !seen.sample.uncounted.contains(where: { $0.status == .timedOut }) { break }
        }
        return Task.isCancelled ? nil : view
    }

    private func stop() async -> Bool {
        await executor.close()
        return false
    }
}

extension Examination {
    fileprivate func exitedNode(among nodes: [NodeName]) -> NodeName? {
        sample.nodes.first { $0.state == .refused && nodes.contains($0.name) }?.name
    }
}

/// Findings that must be resolved once their steps have run.
///
/// A step may serve several findings, and a finding may need steps of several groups; it is due after the last one.
private struct PendingFindings {
    private var last: [String: Int] = [:]
    /// The time allowed for each repaired finding to clear.
    private var limits: [String: Duration] = [:]

    init(_ steps: [(number: Int, step: RepairStep)]) {
        for (number, step) in steps {
            for finding in step.findings { last[finding] = number }
        }
    }

    /// Records the step's first finding; the other findings that it serves are not required to clear.
    mutating func record(_ step: RepairStep) {
        guard let limit = step.verification.resolutionTimeout, let finding = step.findings.first else { return }
        limits[finding] = max(limits[finding] ?? .zero, limit)
    }

    /// Stops expecting findings to clear once their repair has failed.
    mutating func release(_ findings: Set<String>) {
        for finding in findings { limits[finding] = nil }
    }

    /// Removes and returns the findings that must be resolved after this step, each with its timeout.
    mutating func removeDue(at number: Int) -> [String: Duration] {
        let due = limits.filter { finding, _ in last[finding].map { $0 <= number } ?? true }
        for finding in due.keys { limits[finding] = nil }
        return due
    }
}
