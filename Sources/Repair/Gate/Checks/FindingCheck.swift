import Deployment
import Diagnosis
import RuleFormat

/// Refuses the work that a finding blocks, according to the key `blocks` of its rule.
struct FindingCheck: SafetyCheck {
    let gate: Gate

    func judge(_ effects: Effects, into verdict: inout Gate.Verdict) {
        guard effects.changesServer else { return }
        verdict.refuse(refusalOfEveryChange)
        guard let promotion = effects.promotion else { return }
        let blockers = gate.blockers.filter { $0.blocks(.promotion) && $0.nodes.first == promotion.replica }
        // Even in an outage, it is no use to ask a Sentinel for a promotion that the replica would reject.
        if promotion.sentinel != nil,
            let blocker = blockers.first(where: { $0.rule.breaks.contains("sentinel_failover") })
        {
            verdict.refuse(.finding(blocker.refusal))
        }
        // The findings about a former master that gets its role back describe the outage that is being repaired.
        guard promotion.kind == .planned, gate.scanned.copies[promotion.replica].process?.linkIsUp == true else {
            return
        }
        verdict.refuse(blockers.first.map { .finding($0.refusal) })
    }

    var refusalOfEveryChange: GateRefusal? {
        gate.blockers.first { $0.blocks(.repairs) }.map { .finding($0.refusal) }
    }
}
