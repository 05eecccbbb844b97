package import Examination
package import Nodes
package import RepairPlanning

/// The remaining work of an interrupted repair, checked against the current state of its nodes.
package struct Resumption: Sendable {
    let state: JournalState
    /// A plan for the current state, which runs instead of the remaining steps.
    let replacement: RepairPlan?
    private let examination: Examination

    /// - Parameter passwordRequest: for a password change, which is planned again: a restart may have undone steps.
    /// - Throws: `PreflightError` if the repair must not continue, and `JournalError` if the journal can't be read.
    package init(
        of journal: Journal,
        state: JournalState,
        passwordRequest: PasswordRequest?,
        in examination: Examination
    ) throws {
        self.state = state
        self.examination = examination
        guard let passwordRequest else {
            try state.cluster.requireMatch(in: examination, for: journal.path)
            replacement = try Self.replannedSettingChange(state.plan, in: examination)
            return
        }
        let executedSteps = try RepairUndo(journal).executedSteps
        do {
            // A password change recognizes restarted servers by the password that it has set.
            try passwordRequest.requireSamePassword(asIn: executedSteps, in: examination)
            replacement = try Maintenance.password(passwordRequest).plan(in: examination)
        } catch {
            throw PreflightError.refusedChange(error)
        }
    }

    /// A new plan for `rcdoctor set`, whose unsaved steps a restart may have undone; nil for other plans.
    private static func replannedSettingChange(_ plan: RepairPlan, in examination: Examination) throws(PreflightError)
        -> RepairPlan?
    {
        guard case .set = plan.maintenance else { return nil }
        do {
            return try plan.maintenance?.plan(in: examination)
        } catch {
            throw .refusedChange(error)
        }
    }

    package var plan: RepairPlan { replacement ?? state.plan }
    package var remainingSteps: [RepairStep] { replacement?.steps ?? state.remainingSteps }

    /// What the operator confirms by resuming.
    package var consent: Consent {
        if let replacement { return Consent(to: replacement, in: examination) }
        return Consent(to: remainingSteps.map { ($0.action, $0.node) }, in: examination)
    }
}

extension JournalState {
    /// Throws if the repair did harm, was undone, or is complete.
    package func requireUnfinished(_ journal: Journal, connection: ConnectionArguments) throws(PreflightError) {
        let command = plan.command(for: targets, options: connection.allOptions)
        if let harmfulStep { throw .harmfulStep(number: harmfulStep, journal: journal, planCommand: command) }
        if isUndone { throw .alreadyUndone(journal, planCommand: command) }
        if isFinished { throw .alreadyFinished(journal) }
    }
}
