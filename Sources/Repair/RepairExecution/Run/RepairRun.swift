import ClusterModel
import Diagnosis
package import Examination
import Facts
import RepairPlanning
import RuleFormat
import Samples

/// One round of a repair: one finding at a time, with a rescan in between.
///
/// Steps for a finding that is already resolved are dropped. Only planned steps run: new findings wait for the next
/// round. A step that fails with no side effects ends only its finding's repair; any other failure ends the whole
/// repair.
package struct RepairRun: Sendable {
    package typealias Report = @Sendable (RepairExecutor.Event) -> Void
    package typealias Reexamine = @Sendable (Settling) async throws -> Examination

    /// Ends the round after an interruption, or after a failure that has been reported.
    private struct Stop: Error {}

    /// How well the latest scan shows the steps that have run.
    private enum Freshness {
        case current
        /// The scan may show findings that the steps so far are about to resolve.
        case unsettled
        /// A step has run since the scan.
        case stale
    }

    private let executor: RepairExecutor
    private let rescanner: Rescanner
    private let journal: Journal
    private let memory: ScanMemory?
    /// The scan from which the plan was made.
    private let firstScan: Examination

    private var latestScan: Examination
    private var freshness = Freshness.current
    private var hasRunStep = false
    private var pendingFindings = PendingFindings(of: [])
    /// The IDs of the findings whose repair has failed.
    private var failedFindings: Set<String> = []

    init(
        connections: RepairConnections,
        examination: Examination,
        journal: Journal,
        options: RepairOptions = RepairOptions(),
        memory: ScanMemory? = nil,
        reexamine: @escaping Reexamine
    ) {
        executor = RepairExecutor(
            connections: connections,
            examination: examination,
            journal: journal,
            options: options
        )
        rescanner = Rescanner(clock: connections.clock, reexamine: reexamine)
        self.journal = journal
        self.memory = memory
        firstScan = examination
        latestScan = examination
    }

    /// Journals a plan and runs its steps; call it only once.
    ///
    /// - Parameter earlierSteps: how many steps earlier rounds and runs of the same request had.
    /// - Returns: false if a step has failed, which is reported, or if the task was cancelled.
    /// - Throws: `JournalError`, and what `reexamine` throws.
    mutating func run(_ plan: RepairPlan, after earlierSteps: Int = 0, report: @escaping Report) async throws -> Bool {
        try journal.write(plan)
        let groups = plan.groups(after: earlierSteps)
        pendingFindings = PendingFindings(of: groups)
        await executor.begin()
        do {
            for group in groups {
                let hasOnlyFailedFindings = group.allSatisfy { failedFindings.isSuperset(of: $0.step.findings) }
                if hasOnlyFailedFindings { continue }
                try await rescanIfNeeded(before: group)
                let revision = revise(group, only: plan.selection)
                try await runSteps(of: group, revision: revision, report: report)
                try await awaitResolvedFindings(after: group, report: report)
            }
            let hasFailure = !failedFindings.isEmpty
            if Task.isCancelled || hasFailure { throw Stop() }
        } catch is Stop {
            await executor.close()
            return false
        }
        // An undo may break a link on purpose.
        let stepsOtherThanUndo = plan.steps.filter { $0.origin != .request(.undo) }
        await executor.awaitLinks(
            of: firstScan.deployment.replicas(reconnectingAfter: stepsOtherThanUndo),
            report: report
        )
        try await executor.finish()
        return true
    }

    // MARK: - Before a group of steps

    private mutating func rescanIfNeeded(before group: [NumberedStep]) async throws {
        let settling = settling(before: group.map(\.step))
        let needsScan =
            switch freshness {
            case .current: false
            case .unsettled: settling == .awaited
            case .stale: true
            }
        guard needsScan else { return }
        guard let scan = try await rescanner.scan(settling) else { throw Stop() }
        await use(scan, freshness: settling == .skipped ? .unsettled : .current)
    }

    /// Whether the earlier steps must have taken effect before these steps are checked against the cluster.
    ///
    /// Waiting matters only for the findings that may end by themselves, whose rules have a `confirm` delay. So the
    /// wait is skipped if all steps are safe, and repair only findings of rules without that delay.
    private func settling(before steps: [RepairStep]) -> Settling {
        let findingsWithoutDelay = Set(
            firstScan.diagnosis.findings.filter { $0.rule.confirmMilliseconds == nil }.map(\.id)
        )
        for step in steps {
            if step.risk != .safe || step.findings.isEmpty { return .awaited }
            guard findingsWithoutDelay.isSuperset(of: step.findings) else { return .awaited }
        }
        return .skipped
    }

    private mutating func use(_ scan: Examination, freshness: Freshness) async {
        latestScan = scan
        self.freshness = freshness
        await executor.use(scan)
    }

    /// Plans again from the latest scan; nil if no step has run yet, or if the steps don't depend on findings.
    private func revise(_ group: [NumberedStep], only selection: Selection?) -> Revision? {
        let dependsOnFindings = group.contains { !$0.step.origin.isRequest }
        guard hasRunStep, dependsOnFindings else { return nil }
        return Revision(of: group, newPlan: RepairPlanner.plan(latestScan, only: selection))
    }

    // MARK: - Running a group of steps

    /// Runs the steps in order; a fallback runs only if the step before it has failed.
    private mutating func runSteps(of group: [NumberedStep], revision: Revision?, report: @escaping Report) async throws
    {
        var previousStepFailed = false
        for planned in group {
            // A step that several findings share may rely on the earlier steps of any of them.
            let servesFailedFinding = planned.step.findings.contains(where: failedFindings.contains)
            if servesFailedFinding {
                failedFindings.formUnion(planned.step.findings)
                continue
            }
            if planned.step.ordering.isFallback, !previousStepFailed {
                try journal.append(.dropped, for: planned.step, number: planned.number)
                report(.dropped(number: planned.number, planned.step))
                continue
            }
            guard let step = try currentForm(of: planned, revision: revision, report: report) else { continue }

            switch try await execute(step, plannedAs: planned, report: report) {
            case .done:
                previousStepFailed = false
            case .failedCleanly:
                previousStepFailed = true
                let hasFallback = group.contains { $0.number == planned.number + 1 && $0.step.ordering.isFallback }
                if !hasFallback { failedFindings.formUnion(planned.step.findings) }
            case .stopped:
                throw Stop()
            }
        }
    }

    /// Returns a step as the latest scan requires it; if it must not run any more, reports why and returns nil.
    private mutating func currentForm(of planned: NumberedStep, revision: Revision?, report: Report) throws
        -> RepairStep?
    {
        var step = planned.step
        var mayOmitLaterMeet = !failedFindings.isEmpty
        if let revision {
            // A finding isn't resolved just because its node can't be seen.
            let mayBeStopped = revision.nodesWithHostOperation.contains(step.node)
            guard latestScan.hasReply(from: step.node) || mayBeStopped else {
                report(.failed(number: planned.number, step, reason: .node(.noLongerQueried(step.node)), wasRun: false))
                failedFindings.formUnion(step.findings)
                return nil
            }
            guard let replacement = revision.replacement(for: planned) else {
                try dropObsolete(planned, report: report)
                return nil
            }
            step = replacement
            if revision.dropsMeet { mayOmitLaterMeet = true }
        }
        // CLUSTER FORGET of a slot owner relies on the later MEET that introduces the new owner. If that MEET may not
        // run, the FORGET is checked as if the slots had no new owner.
        if mayOmitLaterMeet { step.parameters.newSlotOwner = nil }
        return step
    }

    /// Journals a step that the new plan lacks, and reports whether its finding is resolved or has a different plan.
    private func dropObsolete(_ planned: NumberedStep, report: Report) throws {
        try journal.append(.dropped, for: planned.step, number: planned.number)
        let findingRemains = latestScan.diagnosis.findings.contains { planned.step.findings.contains($0.id) }
        if findingRemains {
            report(.replanned(number: planned.number, planned.step))
        } else {
            report(.dropped(number: planned.number, planned.step))
        }
    }

    /// Passes a step to the executor, which permits only the risk that the operator has confirmed for `planned`.
    private mutating func execute(_ step: RepairStep, plannedAs planned: NumberedStep, report: @escaping Report)
        async throws -> RepairExecutor.Outcome
    {
        if Task.isCancelled { throw Stop() }
        hasRunStep = true
        freshness = .stale
        if let memory { memory.recordChange() }
        pendingFindings.record(planned.step)
        let mayLoseData = planned.step.risk == .destructive
        return try await executor.run(step, number: planned.number, mayLoseData: mayLoseData, report: report)
    }

    // MARK: - After a group of steps

    /// Waits until scans no longer show the findings whose last step has run; a finding that remains is a failure.
    private mutating func awaitResolvedFindings(after group: [NumberedStep], report: Report) async throws {
        guard let last = group.last else { return }
        pendingFindings.release(failedFindings)
        let timeouts = pendingFindings.removeDue(at: last.number)
        guard let timeout = timeouts.values.max() else { return }
        let dueFindings = Set(timeouts.keys)
        let requiredNodes = last.step.requiredNodes

        guard let scan = try await rescanner.scan(untilResolved: dueFindings, within: timeout, needing: requiredNodes)
        else { throw Stop() }
        await use(scan, freshness: .unsettled)
        for finding in scan.diagnosis.findings where dueFindings.contains(finding.id) {
            let reason: CheckError =
                if let node = scan.exitedNode(among: requiredNodes) {
                    .nodeExited(node)
                } else {
                    .findingRemains(finding, timeout: timeout)
                }
            report(.failed(number: last.number, last.step, reason: .check(reason), wasRun: true))
            failedFindings.insert(finding.id)
        }
    }
}

/// A group of planned steps, compared with a plan from a later scan.
private struct Revision {
    /// Whether the group has a CLUSTER MEET that the new plan lacks.
    let dropsMeet: Bool
    /// The nodes that the group starts, or whose files it edits; these nodes need not be running.
    let nodesWithHostOperation: Set<NodeName>
    private let newPlan: RepairPlan
    private let obsoleteNumbers: Set<Int>

    init(of group: [NumberedStep], newPlan: RepairPlan) {
        let obsoleteNumbers = newPlan.obsoleteSteps(in: group)
        self.newPlan = newPlan
        self.obsoleteNumbers = obsoleteNumbers
        dropsMeet = group.contains { $0.step.isMeet && obsoleteNumbers.contains($0.number) }
        nodesWithHostOperation = Set(group.filter { $0.step.hostOperation != nil }.map(\.step.node))
    }

    /// The step of the new plan that does the same work; nil if the planned step is obsolete.
    func replacement(for planned: NumberedStep) -> RepairStep? {
        if obsoleteNumbers.contains(planned.number) { return nil }
        return newPlan.step(like: planned.step)
    }
}

/// Findings that must be resolved once their steps have run.
///
/// A step may serve several findings, and a finding may need steps of several groups; it is due after the last one.
private struct PendingFindings {
    /// The number of the last step of each finding.
    private var lastSteps: [String: Int] = [:]
    /// The time allowed for each repaired finding to be resolved.
    private var timeouts: [String: Duration] = [:]

    init(of groups: [[NumberedStep]]) {
        for planned in groups.joined() {
            for finding in planned.step.findings { lastSteps[finding] = planned.number }
        }
    }

    /// Records the step's first finding; the other findings that it serves are not required to be resolved.
    mutating func record(_ step: RepairStep) {
        guard let timeout = step.verification.resolutionTimeout, let finding = step.findings.first else { return }
        timeouts[finding] = max(timeouts[finding, default: .zero], timeout)
    }

    /// Stops expecting findings to be resolved once their repair has failed.
    mutating func release(_ findings: Set<String>) {
        for finding in findings { timeouts[finding] = nil }
    }

    /// Removes and returns the findings that must be resolved after this step, each with its timeout.
    mutating func removeDue(at number: Int) -> [String: Duration] {
        var due: [String: Duration] = [:]
        for finding in timeouts.keys {
            if let lastStep = lastSteps[finding], lastStep > number { continue }
            due[finding] = timeouts.removeValue(forKey: finding)
        }
        return due
    }
}

extension Examination {
    /// Whether a node has responded to the scan, even if only to report that it is busy.
    fileprivate func hasReply(from name: NodeName) -> Bool {
        guard let node = sample.nodes.first(where: { $0.name == name }) else { return false }
        return node.state == .answered || node.state == .busy
    }
}
