import Deployment
import Derivations
package import Diagnosis
import Facts
import Nodes
package import RuleFormat
package import Rules
import Samples
import Synchronization

/// Examines a cluster from whatever is available: running nodes, hosts, config files, captures, or a snapshot.
package struct Examiner: Sendable {
    package let rules: [Rule]
    package let toolVersion: String
    /// The outcomes of rules that could not be loaded; the diagnosis counts them as broken.
    package var unreadableRules: [RuleOutcome] = []
    /// Decides how findings that the operator already knows are reported.
    package var policy = ReportPolicy()

    package init(rules: [Rule], toolVersion: String) {
        self.rules = rules
        self.toolVersion = toolVersion
    }

    /// Collects facts, derives further ones, evaluates the rules, and links causes to consequences.
    ///
    /// A live examination repeats these stages for as long as `NextPass` requires, to rule out transient findings. A node
    /// that fails to respond is recorded as a fact, and does not cause an error.
    ///
    /// - Parameter note: called with a label for each slow step, for the progress line.
    /// - Throws: if the fact store cannot be read or written.
    package func examine(
        _ sources: Sources,
        note: @Sendable (String) -> Void = { _ in }
    ) async throws -> Examination {
        let collector = ScanCollector(sources, toolVersion: toolVersion)
        var scan = try await collector.collect(note: note)
        var result = try await analyze(scan, from: sources, after: nil)
        var reasons: [NextPass.Reason] = []

        while let pass = NextPass(after: result, of: scan, from: sources, earlierReasons: reasons) {
            reasons.append(pass.reason)
            guard let laterScan = try await collector.collectAgain(for: pass, after: scan, note: note) else {
                result.diagnosis = try diagnoseWithoutUnconfirmed(result, interrupted: pass, in: scan.store)
                break
            }
            switch pass.reason {
            case .confirmInSubset:
                // A subset only confirms findings; the report still describes the full scan.
                result.isConfirmedBySubset = try await findsAgain(pass.findings, in: laterScan, from: sources)
            case .confirm, .confirmNewFault:
                scan = laterScan
                result = try await analyze(scan, from: sources, after: result)
            case .startOver:
                scan = laterScan
                result = try await analyze(scan, from: sources, after: nil)
            }
        }

        sources.memory?.remember(result.diagnosis)
        try result.diagnosis.write(to: scan.store)
        scan.sample.releaseFreeMemoryIfLarge()
        return try Examination(sources, scan: scan, diagnosis: result.diagnosis, derived: result.deployment)
    }

    /// Runs the stages after the collection: facts, derivations, rules and diagnosis.
    ///
    /// - Parameter earlier: the result of the previous pass, which decides what is confirmed; nil in the first pass.
    private func analyze(_ scan: Scan, from sources: Sources, after earlier: PassResult?) async throws -> PassResult {
        try scan.writeFacts(of: sources)
        let (outcomes, deployment) = try await deriveAndEvaluate(rules, on: scan, from: sources)
        let watch = sources.watch?.state
        let fullDiagnosis = try diagnose(outcomes, in: scan.store, watch: watch)

        var confirmed = outcomes
        if let watch {
            confirmed = watch.confirm(outcomes, diagnosis: fullDiagnosis, sample: scan.sample, at: sources.started)
        } else if let earlier {
            confirmed = Confirmation.keep(outcomes, seenIn: earlier.outcomes)
        }
        let isAllConfirmed = confirmed.findingCount == outcomes.findingCount
        let diagnosis = isAllConfirmed ? fullDiagnosis : try diagnose(confirmed, in: scan.store, watch: watch)
        return PassResult(
            outcomes: outcomes,
            fullDiagnosis: fullDiagnosis,
            diagnosis: diagnosis,
            hasReachedNode: !scan.sample.isDown || earlier?.hasReachedNode == true,
            deployment: deployment
        )
    }

    /// Derives further facts from the collected ones, and evaluates the rules that are about these kinds of input.
    ///
    /// For a snapshot, a finding that may be transient is kept only if the snapshot confirms it.
    private func deriveAndEvaluate(_ rules: [Rule], on scan: Scan, from sources: Sources) async throws -> (
        outcomes: [RuleOutcome], deployment: Deployment?
    ) {
        let deployment = Mutex<Deployment?>(nil)
        let store = scan.store
        let available = try AvailableInputs(in: store, from: sources)
        let selectRules = { rules.compactMap { rule in rule.keepingQueries(where: available.areRelevant) } }
        let derive = { @Sendable in
            let model = try Derivations.run(on: store, samples: scan.sample.nodes)
            deployment.withLock { $0 = model }
            try sources.complaint?.write(to: store)
        }

        let outcomes: [RuleOutcome]
        // Config files may describe several independent clusters, each of which is derived and evaluated separately.
        let serverGroups = try sources.isLive ? [] : store.serverGroups()
        if serverGroups.count > 1 {
            outcomes = try GroupedEvaluation(store: store, groups: serverGroups).evaluate(selectRules())
        } else if let preparedQueries = sources.watch?.state.stores.queries(of: store) {
            try derive()
            outcomes = try RuleEngine(store: store).evaluate(selectRules(), reusing: preparedQueries)
        } else {
            // The engine prepares the queries while the derivations run.
            outcomes = try await RuleEngine(store: store).evaluate(selectRules, after: derive)
        }
        let confirmed = sources.snapshot.map { Confirmation.keep(outcomes, where: $0.confirms) } ?? outcomes
        return (confirmed, deployment.withLock(\.self))
    }

    /// - Parameter watch: if set, nodes keep the labels that they had in its last scan.
    private func diagnose(_ outcomes: [RuleOutcome], in store: FactStore, watch: WatchState?) throws -> Diagnosis {
        try Diagnosis(
            outcomes: outcomes + unreadableRules,
            store: store,
            policy: policy,
            earlierLabels: watch?.labels ?? NodeLabels()
        )
    }

    /// Whether a scan shows all the given findings; only their rules are evaluated.
    private func findsAgain(_ findings: [Finding], in scan: Scan, from sources: Sources) async throws -> Bool {
        try scan.writeFacts(of: sources)
        let ruleIDs = Set(findings.map(\.rule.id))
        let outcomes = try await deriveAndEvaluate(rules.filter { ruleIDs.contains($0.id) }, on: scan, from: sources)
            .outcomes
        return Confirmation.findingIDs(in: outcomes).isSuperset(of: findings.map(\.id))
    }

    /// Returns the diagnosis without any finding that may be transient, and records in the store that it is incomplete.
    private func diagnoseWithoutUnconfirmed(
        _ result: PassResult,
        interrupted pass: NextPass,
        in store: FactStore
    ) throws -> Diagnosis {
        let omitted = Confirmation.unconfirmed(in: result.diagnosis) + pass.findings
        try store.add([Confirmation.interruptionFact(omitting: omitted)])
        let certainOutcomes = Confirmation.keep(result.outcomes, seenIn: [])
        return try diagnose(certainOutcomes, in: store, watch: nil)
    }
}

extension [RuleOutcome] {
    fileprivate var findingCount: Int { reduce(0) { count, outcome in count + outcome.rows.count } }
}
