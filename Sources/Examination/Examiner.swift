import Collectors
import Derivations
package import Diagnosis
package import Facts
package import RuleFormat
package import Rules

/// Examines a cluster from whatever is available: running nodes, machines, config files, captures, or a snapshot.
package struct Examiner: Sendable {
    package let rules: [Rule]
    package let toolVersion: String
    /// Rules that could not be read: counted as broken.
    package var unreadable: [RuleOutcome] = []
    /// Findings that are already known.
    package var policy = ReportPolicy()

    package init(rules: [Rule], toolVersion: String) {
        self.rules = rules
        self.toolVersion = toolVersion
    }

    /// Collects facts, derives further ones, evaluates the rules, and links causes to consequences.
    ///
    /// - Parameter note: called with a label for each slow step, for the progress line.
    package func examine(
        _ sources: Sources,
        note: @Sendable (String) -> Void = { _ in }
    ) async throws -> Examination {
        var look = try await sources.look(toolVersion)
        try derive(look.store, sources)
        var outcomes = try await evaluate(look.store, sources)
        if let scan = sources.snapshot { outcomes = Confirmation.keep(outcomes, where: scan.confirms) }
        var diagnosis = try diagnose(outcomes, look.store)

        // Some problems, such as a failover, are transient: report them only if a recheck finds them again. A scan that
        // no node answered proves nothing.
        if let earlier = sources.earlierLooks, look.sample.nodes.contains(where: { $0.state == .answered }) {
            let lasting = earlier.take(outcomes, at: sources.started)
            let isDecided = Confirmation.doubtful(in: diagnosis).allSatisfy { lasting.contains($0.id) }
            earlier.end(isDecided ? nil : look.sample, diagnosis, at: sources.started)
            if !isDecided {
                outcomes = Confirmation.keep(outcomes) { lasting.contains(Fingerprint.of($0, $1)) }
                diagnosis = try diagnose(outcomes, look.store)
            }
        }
        let doubtful = sources.canLookAgain ? Confirmation.doubtful(in: diagnosis).map(\.rule) : []
        if !doubtful.isEmpty {
            if let again = try await sources.lookAgain(after: look, for: doubtful, toolVersion, note) {
                look = again
                try derive(look.store, sources)
                outcomes = Confirmation.keep(try await evaluate(look.store, sources), seenIn: outcomes)
            } else {
                outcomes = Confirmation.keep(outcomes, seenIn: [])
                try look.store.add([Confirmation.cutShort(doubtful)])
            }
            diagnosis = try diagnose(outcomes, look.store)
        }

        try diagnosis.write(to: look.store)
        return try Examination(sources, look, diagnosis)
    }

    private func derive(_ store: FactStore, _ sources: Sources) throws {
        if let target = sources.upgrade { try store.add([UpgradeFact(target)]) }
        try Derivations.run(on: store)
    }

    /// Runs the rules that have data to evaluate.
    private func evaluate(_ store: FactStore, _ sources: Sources) async throws -> [RuleOutcome] {
        let hasTraffic = try store.holdsTraffic()
        let hasCluster = try store.run()?.kind != Examination.Kind.capture.rawValue
        let wanted = rules.filter { rule in
            // Custom rules always run; they report missing data themselves.
            if rule.isUserMade { return true }
            if rule.id.hasPrefix("traffic/") { return hasTraffic }
            return hasCluster && (!rule.id.hasPrefix("upgrade/") || sources.upgrade != nil)
        }
        // Run two halves in parallel. SQLite counts memory for the whole process, so rules with a tight budget run
        // alone.
        let half = wanted.contains(where: \.isUserMade) ? 0 : wanted.count / 2
        let engine = RuleEngine(store: store)
        async let first = engine.evaluate(Array(wanted[..<half]))
        let second = try engine.evaluate(Array(wanted[half...]))
        return try await first + second
    }

    private func diagnose(_ outcomes: [RuleOutcome], _ store: FactStore) throws -> Diagnosis {
        try Diagnosis(outcomes: outcomes + unreadable, store: store, policy: policy)
    }

    /// An anonymized copy of the examination, evaluated with the same rules.
    ///
    /// - Returns: also the pseudonyms, with those that were added.
    package func anonymize(
        _ examination: Examination,
        _ pseudonyms: Pseudonyms
    ) async throws -> (examination: Examination, pseudonyms: Pseudonyms) {
        let (store, scrub, pseudonyms) = try examination.store.anonymized(pseudonyms)
        let findings = examination.diagnosis.findings.map { finding in
            Fingerprint.of(finding.rule, finding.row.mapTexts(scrub))
        }
        let sources = Sources(Snapshot(store: store, findings: Set(findings), rules: Set(rules.map(\.id))))
        return (try await examine(sources), pseudonyms)
    }
}
