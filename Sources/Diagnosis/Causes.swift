import Facts
import RuleFormat

/// Links causes to their consequences where their subjects overlap.
///
/// A finding that names a contact step (rung) automatically follows from a failure at a lower step; for all others the
/// rule of the cause lists what it `explains`.
enum Causes {
    static func link(_ findings: inout [Finding], _ members: ShardMembers) {
        let order = findings.indices.sorted { rank(findings[$0]) > rank(findings[$1]) }
        let names = RuleNames(findings.map(\.rule))
        // Most rules explain few others, so check only the possible causes.
        var explainers: [String: [Int]] = [:]
        for index in order {
            for id in Set((findings[index].suspectedOf ?? findings[index].rule.explains).map(names.current)) {
                explainers[id, default: []].append(index)
            }
        }
        let ladder = order.filter { findings[$0].rung != nil }
        var footing: [String: [Int]] = [:]
        for index in ladder {
            for place in findings[index].subjects.places { footing[place, default: []].append(index) }
        }
        let places = Dictionary(findings.enumerated().map { ($1.id, $0) }) { first, _ in first }
        for consequence in findings.indices {
            func isCause(_ candidate: Int) -> Bool {
                candidate != consequence && !(findings[candidate].isMuted && !findings[consequence].isMuted)
                    && !(findings[consequence].isMuted && findings[candidate].suspectedOf != nil)
                    && !isBelow(candidate, consequence, findings, places)
            }
            let finding = findings[consequence]
            let lower = finding.subjects.places.flatMap { footing[$0] ?? [] }
                .filter { findings[$0].carries(finding) && isCause($0) }
                .min { (findings[$0].rung ?? .data, $0) < (findings[$1].rung ?? .data, $1) }
            let cause =
                lower
                ?? explainers[finding.rule.id]?.first {
                    isCause($0) && meets(findings[$0], finding, members)
                }
            guard let cause else { continue }
            findings[consequence].causedBy = findings[cause].id
            findings[cause].causes.append(finding.id)
        }
    }

    private static func rank(_ finding: Finding) -> (Int, Severity, Int) {
        (finding.suspectedOf == nil ? 1 : 0, finding.severity, finding.rule.explains.count)
    }

    private static func meets(_ cause: Finding, _ consequence: Finding, _ members: ShardMembers) -> Bool {
        // A row that lowers its severity does no harm now, and so explains nothing.
        if cause.severity < cause.rule.severity { return false }
        guard cause.subjects.sharesTopic(with: consequence.subjects) else { return false }
        // A finding about no node in particular is about the whole cluster.
        if cause.subjects.isWholeCluster || consequence.subjects.isWholeCluster { return true }
        return cause.subjects.meet(consequence.subjects, members.shard)
    }

    /// Whether the candidate is itself a consequence of the finding: then linking would create a cycle.
    private static func isBelow(
        _ candidate: Int,
        _ finding: Int,
        _ findings: [Finding],
        _ places: [String: Int]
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
    /// Whether the other finding depends on this broken rung.
    ///
    /// An address or server failure affects everyone; from login onward, each purpose has its own rungs. A link affects
    /// only itself.
    fileprivate func carries(_ other: Finding) -> Bool {
        guard let rung, let higher = other.rung, rung < higher else { return false }
        let isCommon = (purpose ?? .client) == .client && rung <= .server
        guard isCommon || purpose == other.purpose else { return false }
        return subjects.pair == nil ? !subjects.nodes.isEmpty : subjects.pair == other.subjects.pair
    }
}
