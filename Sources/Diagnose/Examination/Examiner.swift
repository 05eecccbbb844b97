import Derivations
package import Diagnosis
package import Facts
import Nodes
package import RuleFormat
package import Rules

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
    /// A live examination may wait and scan again to rule out transient findings. A node that fails to respond is
    /// recorded as a fact, and does not cause an error.
    ///
    /// - Parameter note: called with a label for each slow step, for the progress line.
    /// - Throws: if the fact store cannot be read or written.
    package func examine(
        _ sources: Sources,
        note: @Sendable (String) -> Void = { _ in }
    ) async throws -> Examination {
        var sources = await sources.refreshed()
        var scan = try await sources.scan(toolVersion: toolVersion, note: note)
        // The tunnel to a pod that is removed during the scan looks like a frozen server.
        if sources.access.containers != nil, scan.sample.nodes.contains(where: { $0.state != .answered }),
            !Task.isCancelled
        {
            let later = await sources.refreshed()
            if later.seeds != sources.seeds {
                sources = later
                scan = try await later.scan(toolVersion: toolVersion, note: note)
            }
        }
        var outcomes = try await evaluate(scan, from: sources)
        var diagnosis = try diagnose(outcomes, in: scan.store, after: sources.watchState)

        // A transient condition, such as a failover, is reported only if a second scan finds it again.
        if let watch = sources.watchState {
            if let lasting = watch.confirm(outcomes, diagnosis: diagnosis, sample: scan.sample, at: sources.started) {
                diagnosis = try diagnose(lasting, in: scan.store, after: watch)
            }
        } else if sources.isLive, try await !isConfirmedBySubset(diagnosis, of: scan, from: sources, note: note) {
            var earlier = (outcomes: outcomes, unconfirmed: sources.rechecks(for: diagnosis, of: scan))
            for _ in 1...2 where !earlier.unconfirmed.isEmpty {
                guard
                    let later = try await sources.rescan(
                        after: scan,
                        for: earlier.unconfirmed,
                        toolVersion: toolVersion,
                        note: note
                    )
                else {
                    let omitted = Confirmation.unconfirmed(in: diagnosis) + earlier.unconfirmed.map(\.finding)
                    try scan.store.add([Confirmation.interruptionFact(for: omitted.map(\.rule))])
                    diagnosis = try diagnose(Confirmation.keep(earlier.outcomes, seenIn: []), in: scan.store)
                    break
                }
                scan = later
                try sources.writeFacts(of: scan)
                outcomes = try await evaluate(scan, from: sources)
                diagnosis = try diagnose(Confirmation.keep(outcomes, seenIn: earlier.outcomes), in: scan.store)
                // A node that fails mid-scan shows a different fault in each pass, which must not pass as transient.
                let errors = diagnosis.unmutedFindings.filter { $0.ownSeverity >= .error }
                guard !diagnosis.isComplete || !diagnosis.cluster.impact.failing.isEmpty,
                    errors.allSatisfy(\.rule.isFallback)
                else { break }
                let reported = Set(diagnosis.findings.map(\.id))
                let new = Confirmation.unconfirmed(in: try diagnose(outcomes, in: scan.store)).filter {
                    $0.severity >= .error && !reported.contains($0.id)
                }
                // The fault began before the second scan, so its delay counts from the start of the examination.
                earlier = (outcomes, new.map { Confirmation.Recheck(of: $0, since: sources.startInstant) })
            }
        }

        sources.memory?.remember(diagnosis)
        try diagnosis.write(to: scan.store)
        scan.sample.trimHeapIfLarge()
        return try Examination(sources, scan: scan, diagnosis: diagnosis)
    }

    /// Whether a subset of a large cluster reproduces all unconfirmed findings, which avoids a second full scan.
    ///
    /// A subset can confirm a finding, but cannot prove that it has disappeared.
    private func isConfirmedBySubset(
        _ diagnosis: Diagnosis,
        of scan: Scan,
        from sources: Sources,
        note: @Sendable (String) -> Void
    ) async throws -> Bool {
        let rechecks = sources.rechecks(for: diagnosis, of: scan)
        let findings = rechecks.map(\.finding)
        guard !findings.isEmpty, let part = Confirmation.subset(of: scan.sample, showing: findings),
            let later = try await sources.rescan(
                after: scan,
                for: rechecks,
                of: part,
                toolVersion: toolVersion,
                note: note
            )
        else { return false }
        try sources.writeFacts(of: later)
        let ids = Set(findings.map(\.rule.id))
        let outcomes = try await Examiner(rules: rules.filter { ids.contains($0.id) }, toolVersion: toolVersion)
            .evaluate(later, from: sources)
        return Confirmation.findingIDs(in: outcomes).isSuperset(of: findings.map(\.id))
    }

    /// Derives further facts from the collected ones, and evaluates the rules on all of them.
    private func evaluate(_ scan: Scan, from sources: Sources) async throws -> [RuleOutcome] {
        let store = scan.store
        let samples = scan.sample.nodes
        if let target = sources.upgrade { try store.add([UpgradeFact(target)]) }
        let hasData = try queryFilter(for: store, sources: sources)
        let select = { rules.compactMap { $0.keepingQueries(where: hasData) } }
        let engine = RuleEngine(store: store)
        let outcomes: [RuleOutcome]
        let groups = try sources.isLive ? [] : store.serverGroups()
        if groups.count > 1 {
            outcomes = try GroupedEvaluation(store: store, groups: groups).evaluate(select())
        } else if let prepared = sources.watchState?.stores.queries(of: store) {
            try Derivations.run(on: store, samples: samples)
            outcomes = try engine.evaluate(select(), reusing: prepared)
        } else {
            outcomes = try await engine.evaluate(select, after: { try Derivations.run(on: store, samples: samples) })
        }
        return sources.snapshot.map { Confirmation.keep(outcomes, where: $0.confirms) } ?? outcomes
    }

    /// Returns a test of whether a query is about the kinds of input in a store.
    private func queryFilter(for store: FactStore, sources: Sources) throws -> (Rule) -> Bool {
        let hasTraffic = try store.containsTraffic()
        let hasCluster = try store.run()?.kind != Examination.Kind.capture.rawValue
        let hasPastes = try store.inputs().contains { ["paste", "log"].contains($0.kind) }
        let hasSequences =
            try hasTraffic || store.hasCollected(.serverLog)
        return { query in
            // Custom rules always run; they report missing data themselves.
            guard let tables = query.tableUsage?.needed else { return true }
            if tables.contains(SequenceFact.table.name) { return hasSequences }
            if query.readsTraffic { return hasTraffic }
            if tables.contains(ReportedFaultFact.table.name) { return hasCluster && hasPastes }
            return hasCluster
                && (sources.upgrade != nil || !tables.contains { $0.hasPrefix(UpgradeFact.table.name) })
        }
    }

    private func diagnose(_ outcomes: [RuleOutcome], in store: FactStore, after watch: WatchState? = nil) throws
        -> Diagnosis
    {
        try Diagnosis(
            outcomes: outcomes + unreadableRules,
            store: store,
            policy: policy,
            earlierLabels: watch?.labels ?? NodeLabels()
        )
    }

    /// An anonymized copy of the examination, evaluated with the same rules.
    ///
    /// - Returns: the copy, and `pseudonyms` extended by the newly assigned ones.
    package func anonymize(
        _ examination: Examination,
        with pseudonyms: Pseudonyms
    ) async throws -> (examination: Examination, pseudonyms: Pseudonyms) {
        // Any word that a built-in query looks for in a message has to remain. Custom rules may contain real names.
        let publicTexts = rules.filter { !$0.isCustom }.flatMap { [$0.explain] + $0.queries.map(\.statement) }
        let (store, replacements, pseudonyms) = try examination.store.anonymized(
            pseudonyms,
            keepingWordsOf: publicTexts
        )
        let findings = examination.diagnosis.findings.flatMap { possibleIDs(of: $0, replacements: replacements) }
        let sources = Sources(Snapshot(store: store, findings: Set(findings), rules: Set(rules.map(\.id))))
        return (try await examine(sources), pseudonyms)
    }

    /// The ids that a finding may have after the texts of its key have been replaced.
    private func possibleIDs(of finding: Finding, replacements: (String) -> Set<String>) -> [String] {
        var rows = [finding.row]
        for keyColumn in finding.rule.applying(finding.row).key {
            guard let original = finding.row[keyColumn]?.text else { continue }
            rows = replacements(original).flatMap { replacement in
                rows.map { $0.mapTexts { column, text in column == keyColumn ? replacement : text } }
            }
        }
        return rows.map { Fingerprint.of(finding.rule, row: $0) }
    }
}
