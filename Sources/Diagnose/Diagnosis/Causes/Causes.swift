import RuleFormat

/// Links causes to their consequences where subjects, times and a witness agree; see docs/internals/causes.md.
enum Causes {
    /// The number of possible causes without a witness that a finding keeps.
    private static let maxRivals = 3
    /// The functions of rules/dependencies.yaml whose failure on one server leaves the others of its shard running.
    private static let functionsOfOneServer: Set = ["startup", "process", "responses"]

    /// - Parameter rules: all that were evaluated, with `breaks` completed by `Dependencies`.
    static func link(_ findings: inout [Finding], rules: [Rule], members: ShardMembers) {
        guard findings.count > 1 else { return }
        // Thousands of findings are of a few kinds, so decide once for each pair of kinds.
        let lists = rules.map {
            ($0.id, $0.explains + $0.cases.flatMap { $0.isSuspect == true ? [] : $0.explains ?? [] })
        }
        let listed = Dictionary(lists) { first, _ in first }
        let kinds = Dictionary(grouping: findings.indices) { Kind(findings[$0].rule, listed: listed) }
        let places = Dictionary(findings.enumerated().map { ($1.id, $0) }) { first, _ in first }
        var candidates: [Int: [Candidate]] = [:]
        for (kind, own) in kinds {
            let possible = kinds.flatMap { cause, indices in
                cause.relation(to: kind).map { relation in
                    indices.map {
                        Candidate(index: $0, relation: relation, kind: cause, severity: findings[$0].severity)
                    }
                } ?? []
            }
            let best = possible.sorted { $0.order > $1.order }
            for index in own { candidates[index] = best }
        }
        for (index, finding) in findings.enumerated() {
            var rivals: [String] = []
            for candidate in candidates[index, default: []] {
                let cause = findings[candidate.index]
                guard !(cause.isMuted && !finding.isMuted), !(finding.isMuted && cause.rule.isSuspect),
                    canExplain(cause, consequence: finding, by: candidate.relation, among: members),
                    !isConsequence(candidate.index, of: index, findings: findings, indices: places)
                else { continue }
                guard let witness = candidate.relation.witness(cause: cause, consequence: finding) else {
                    if rivals.count < maxRivals { rivals.append(cause.id) }
                    continue
                }
                findings[index].causedBy = cause.id
                findings[index].witness = witness
                findings[candidate.index].consequenceIDs.append(finding.id)
                break
            }
            if findings[index].causedBy == nil { findings[index].possibleCauseIDs = rivals }
        }
    }

    /// Makes each cause at least as severe as its consequences that are not muted.
    ///
    /// A severity that the operator has set stays, and so does that of a finding which rests on an assumption.
    static func raiseSeverities(of findings: inout [Finding]) {
        let places = Dictionary(findings.enumerated().map { ($1.id, $0) }) { first, _ in first }
        for consequence in findings where !consequence.isMuted {
            var cause = consequence.causedBy
            while let index = cause.flatMap({ places[$0] }) {
                if !findings[index].rule.hasFixedSeverity, !findings[index].isAssumed {
                    findings[index].inheritedSeverity = max(findings[index].severity, consequence.ownSeverity)
                }
                cause = findings[index].causedBy
            }
        }
    }

    /// How one kind of finding can cause another.
    private struct Relation {
        /// 0 for the likeliest kind of cause.
        let rank: Int
        /// One of these is needed; nil if the consequence must follow.
        var witnesses: [WitnessKind]?
        var needsSameServer = false

        func witness(cause: Finding, consequence: Finding) -> Witness? {
            guard let witnesses else { return cause.isOver && !consequence.isLastingEffect ? .time : .necessity }
            return witnesses.lazy.compactMap { Witness($0, cause: cause, consequence: consequence) }.first
        }
    }

    private struct Candidate {
        let index: Int
        let relation: Relation
        /// The greatest is tried first.
        let order: (Int, Int, Severity, Int, Int, Int)

        init(index: Int, relation: Relation, kind: Kind, severity: Severity) {
            self.index = index
            self.relation = relation
            order = (
                kind.isSuspect ? 0 : 1, -relation.rank, severity, relation.witnesses == nil ? 1 : 0, kind.breadth,
                -index
            )
        }
    }

    /// What a rule, or one of its cases, declares about causes.
    private struct Kind: Hashable {
        let id: String
        let breaks: Set<String>
        let symptomOf: [String]
        let mayCause: Set<String>
        let neededWitnesses: [String: [WitnessKind]]
        let isSuspect: Bool
        /// Nothing must follow from a guess whose harm is not observed.
        let isGuess: Bool
        let listedDirectly: Set<String>
        /// The rules listed under its `explains`, plus those that these rules list.
        ///
        /// A longer chain needs findings in between: without them it would link almost anything.
        let explains: Set<String>

        init(_ rule: Rule, listed: [String: [String]]) {
            id = rule.id
            breaks = Set(rule.breaks)
            symptomOf = rule.symptomOf
            mayCause = Set(rule.mayCause)
            neededWitnesses = rule.neededWitnesses
            isSuspect = rule.isSuspect
            isGuess = rule.basis == .inference
            listedDirectly = Set(rule.explains)
            explains = Set(rule.explains + (isSuspect ? [] : rule.explains.flatMap { listed[$0] ?? [] }))
        }

        var breadth: Int { breaks.count + explains.count + mayCause.count }

        /// Nil if this kind does not explain `other`.
        func relation(to other: Kind) -> Relation? {
            guard id != other.id else { return nil }
            let any = WitnessKind.allCases
            if explains.contains(other.id) {
                // A finding in between, which may be absent, does not stand in for the witness of a gradual function.
                let needed = other.symptomOf.filter(breaks.contains).flatMap { other.neededWitnesses[$0] ?? [] }
                let mustFollow = listedDirectly.contains(other.id) || needed.isEmpty
                return Relation(rank: 0, witnesses: mustFollow ? (isGuess ? any : nil) : needed)
            }
            if other.explains.contains(id) { return nil }
            if mayCause.contains(other.id) { return Relation(rank: 0, witnesses: any) }
            // Named rules override the dependencies, and kinds that break each other's functions are not linked.
            if other.mayCause.contains(id) || symptomOf.contains(where: other.breaks.contains) { return nil }
            let relations = other.symptomOf.enumerated().compactMap { rank, function -> Relation? in
                guard breaks.contains(function) || mayCause.contains(function) else { return nil }
                let mustFollow = breaks.contains(function) && !isGuess
                return Relation(
                    rank: rank,
                    witnesses: other.neededWitnesses[function] ?? (mustFollow ? nil : any),
                    needsSameServer: Causes.functionsOfOneServer.contains(function)
                )
            }
            guard let likeliest = relations.first else { return nil }
            // Any of the functions can carry the link.
            let needsWitness = relations.allSatisfy { $0.witnesses != nil }
            return Relation(
                rank: likeliest.rank,
                witnesses: needsWitness ? relations.flatMap { $0.witnesses ?? [] } : nil,
                needsSameServer: relations.allSatisfy(\.needsSameServer)
            )
        }
    }

    private static func canExplain(
        _ cause: Finding,
        consequence: Finding,
        by relation: Relation,
        among members: ShardMembers
    ) -> Bool {
        if cause.isLowered { return false }
        guard cause.subjects.sharesTopic(with: consequence.subjects), fitsInTime(cause, consequence: consequence) else {
            return false
        }
        // A finding about no node in particular is about the whole cluster.
        if cause.subjects.isWholeCluster || consequence.subjects.isWholeCluster { return true }
        if relation.needsSameServer, !consequence.subjects.servers.isEmpty, !cause.subjects.servers.isEmpty {
            return !cause.subjects.servers.isDisjoint(with: consequence.subjects.servers)
        }
        return cause.subjects.overlaps(consequence.subjects, shardOf: members.shard)
    }

    /// What is over explains only what began while it lasted, and is not explained by what began later.
    private static func fitsInTime(_ cause: Finding, consequence: Finding) -> Bool {
        let needsCoincidence = cause.isOver && !consequence.isLastingEffect
        guard let causePeriod = cause.period, let period = consequence.period else { return !needsCoincidence }
        if consequence.isOver, period.endsBefore(causePeriod.first) { return false }
        return !needsCoincidence || causePeriod.includes(period.first)
    }

    /// Whether the candidate is itself a consequence of the finding: then linking would create a cycle.
    private static func isConsequence(
        _ candidate: Int,
        of finding: Int,
        findings: [Finding],
        indices places: [String: Int]
    ) -> Bool {
        var current = findings[candidate].causedBy
        var steps = 0
        while let id = current, steps <= findings.count {
            if id == findings[finding].id { return true }
            current = places[id].flatMap { findings[$0].causedBy }
            steps += 1
        }
        return false
    }
}

extension Finding {
    /// Whether the finding stays after its cause has ended, as lost data does.
    fileprivate var isLastingEffect: Bool { rule.clientEffect == .keysMissing || rule.harm == .loss }
}
