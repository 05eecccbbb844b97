import ClusterModel
import Derivations
import Diagnosis
import RuleFormat

/// Refuses the work that a finding blocks, according to the key `blocks` of its rule.
struct FindingCheck: SafetyCheck {
    let state: ClusterState

    func judge(_ effects: Effects, into verdict: inout Gate.Verdict) {
        guard effects.changesServer else { return }
        verdict.refuse(refusalOfEveryChange)
        guard let promotion = effects.promotion, promotion.kind == .planned else { return }
        // The findings about a former master that gets its role back describe the outage that is being repaired.
        guard state.facts.copies[promotion.replica].process?.linkIsUp == true else { return }
        let blocker = state.blockers.first { $0.blocks(.promotion) && $0.nodes.first == promotion.replica }
        verdict.refuse(blocker.map { .finding($0.refusal) })
    }

    var refusalOfEveryChange: GateRefusal? {
        state.blockers.first { $0.blocks(.repairs) }.map { .finding($0.refusal) }
    }
}
