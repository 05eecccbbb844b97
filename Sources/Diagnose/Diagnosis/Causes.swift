import RuleFormat

/// Links causes to their consequences where their subjects overlap; see docs/internals/causes.md.
enum Causes {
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
        var candidates: [Int: [Int]] = [:]
        for (kind, own) in kinds {
            let ranked = kinds.flatMap { cause, indices in
                cause.rank(asCauseOf: kind).map { rank in
                    indices.map { (cause.isSuspect ? 0 : 1, -rank, findings[$0].severity, cause.breadth, -$0) }
                } ?? []
            }
            let best = ranked.sorted(by: >).map { -$0.4 }
            for index in own { candidates[index] = best }
        }
        for (index, finding) in findings.enumerated() {
            let cause = candidates[index]?.first { candidate in
                let cause = findings[candidate]
                return !(cause.isMuted && !finding.isMuted) && !(finding.isMuted && cause.rule.isSuspect)
                    && canExplain(cause, consequence: finding, among: members)
                    && !isConsequence(candidate, of: index, findings: findings, indices: places)
            }
            guard let cause else { continue }
            findings[index].causedBy = findings[cause].id
            findings[cause].consequenceIDs.append(finding.id)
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

    /// What a rule, or one of its cases, declares about causes.
    private struct Kind: Hashable {
        let id: String
        let breaks: Set<String>
        let symptomOf: [String]
        let isSuspect: Bool
        /// The rules listed under its `explains`, plus those that these rules list.
        ///
        /// A longer chain needs findings in between: without them it would link almost anything.
        let explains: Set<String>

        init(_ rule: Rule, listed: [String: [String]]) {
            id = rule.id
            breaks = Set(rule.breaks)
            symptomOf = rule.symptomOf
            isSuspect = rule.isSuspect
            explains = Set(rule.explains + (isSuspect ? [] : rule.explains.flatMap { listed[$0] ?? [] }))
        }

        var breadth: Int { breaks.count + explains.count }

        /// 0 for the likeliest kind of cause; nil if this kind does not explain `other`.
        func rank(asCauseOf other: Kind) -> Int? {
            guard id != other.id else { return nil }
            if explains.contains(other.id) { return 0 }
            // `explains` overrides the dependencies, and kinds that break each other's functions are not linked.
            if other.explains.contains(id) || symptomOf.contains(where: other.breaks.contains) { return nil }
            return other.symptomOf.firstIndex(where: breaks.contains)
        }
    }

    private static func canExplain(_ cause: Finding, consequence: Finding, among members: ShardMembers) -> Bool {
        if cause.isLowered { return false }
        guard cause.subjects.sharesTopic(with: consequence.subjects) else { return false }
        // A finding about no node in particular is about the whole cluster.
        if cause.subjects.isWholeCluster || consequence.subjects.isWholeCluster { return true }
        return cause.subjects.overlaps(consequence.subjects, shardOf: members.shard)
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
