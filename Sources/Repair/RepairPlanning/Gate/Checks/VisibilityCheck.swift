import Derivations

/// Refuses actions that rest on a view of the deployment which is incomplete, or valid only from rcdoctor's host.
struct VisibilityCheck: SafetyCheck {
    let state: ClusterState

    func judge(_ effects: Effects, into verdict: inout Gate.Verdict) {
        let facts = state.facts
        if effects.replacesMaster, let back = facts.lost?.sorted().first(where: { copies[$0].process != nil }) {
            verdict.refuse(.lostNodeResponds(back))
        }
        verdict.refuse(effects.givenAddress.flatMap(facts.reachability.refusal))
        if effects.changesServer, let reason = facts.reasonForSkippedNode {
            verdict.refuse(.partialView(.skippedNode(reason: reason)))
        }
        if let server = effects.groupWithNewMaster, let reason = facts.unqueried.objection(toChangingRolesAt: server) {
            verdict.refuse(.partialView(reason))
        }
        if let minority = state.minority, needsMajority(effects, in: minority) {
            verdict.refuse(.partialView(.minority(unreached: minority.unreached, masterCount: minority.masterCount)))
        }
    }

    private func needsMajority(_ effects: Effects, in minority: ClusterState.Minority) -> Bool {
        guard effects.changesTopology || effects.removal == .erased else { return false }
        guard let promotion = effects.promotion, effects.replacedMaster == nil else { return true }
        return switch promotion.kind {
        case .planned: true
        // Without a majority, the election fails by itself.
        case .elected: false
        case .unilateral: minority.mayBePartitioned
        }
    }
}
