import ClusterModel
import Deployment
import Gate
import Platform
import RepairPlanning

/// Waits for the checks of a step that has run.
struct StepVerifier: Sendable {
    /// How long MEET and a coordinated failover are repeated.
    ///
    /// A forgotten ID is banned for a minute. A Redis replica starts at most one election in four node timeouts.
    private static let retryTimeout: Duration = .seconds(90)

    let connections: RepairConnections

    private var clock: any MonotonicClock { connections.clock }
    private var conditions: ConditionChecker { connections.conditions }

    /// Runs the checks of a step, and returns the one that has failed; nil if all have passed.
    ///
    /// A server may accept MEET or a coordinated failover without any effect, so these commands are repeated.
    func failedCheck(of step: RepairStep) async -> CheckError? {
        if case .switchOver = step.action {
            // A failed check aborts the failover, which must first have the time to finish.
            return await Uninterruptible.run { await runChecks(of: step) }
        }
        let deadline = clock.now + Self.retryTimeout
        var failure = await runChecks(of: step)
        let isRepeatable = step.isMeet || step.action == .failover(.coordinated)
        guard isRepeatable else { return failure }
        while failure != nil, clock.now < deadline, !Task.isCancelled {
            if case .nodeExited? = failure { break }
            guard let command = try? await connections.resolver.command(for: step.command) else { break }
            // The checks decide whether the command has worked, so its reply is ignored.
            if await mayRepeat(step) { _ = try? await connections.send(command, to: step.node) }
            failure = await runChecks(of: step)
        }
        return failure
    }

    /// A MEET may always be repeated, and a failover only while its guards still hold.
    private func mayRepeat(_ step: RepairStep) async -> Bool {
        if step.isMeet { return true }
        return await conditions.areConfirmed(step.guards)
    }

    /// Waits for each check in turn, and returns the first failure; nil if all checks pass, and pass any recheck too.
    private func runChecks(of step: RepairStep) async -> CheckError? {
        let verification = step.verification
        if let delay = verification.delay { await clock.wait(for: delay) }
        for check in verification.checks {
            let failure = await conditions.failure(
                waitingFor: check,
                within: verification.timeout,
                needing: step.requiredNodes
            )
            if let failure { return failure }
        }
        guard let recheckDelay = verification.recheckDelay else { return nil }
        return await recheck(verification.checks, after: recheckDelay)
    }

    /// Returns an error if other nodes have reverted the change; a check that can't be queried is only a warning.
    private func recheck(_ checks: [Condition], after delay: Duration) async -> CheckError? {
        await clock.wait(for: delay)
        for check in checks {
            do {
                guard try await conditions.holds(check) else { return .effectReverted(check, period: delay) }
            } catch {
                Warnings.report("cannot recheck that \(check)", error: error)
            }
        }
        return nil
    }

    /// Whether the data of a full sync is arriving at a node; false if the node can't be queried.
    func isReceivingSync(_ node: NodeName) async -> Bool {
        await connections.replication(of: node)?.isReceivingSync == true
    }
}

extension RepairStep {
    /// The nodes that must keep running for the step to take effect.
    var requiredNodes: [NodeName] {
        switch action {
        case .shutDown, .onHost(.edit), .onHost(.restore), .onHost(.putBackEdits), .saveCopy: []
        case .meet(let peer, _): [node, NodeName(peer.endpoint)]
        default: [node]
        }
    }
}
