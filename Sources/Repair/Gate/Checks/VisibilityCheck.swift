package import ClusterModel
import Deployment

/// Refuses actions that rest on a view of the deployment which is incomplete, or valid only from rcdoctor's host.
struct VisibilityCheck: SafetyCheck {
    let gate: Gate

    func judge(_ effects: Effects, into verdict: inout Gate.Verdict) {
        let scan = deployment.scan
        if effects.replacesMaster, let back = scan.lost?.sorted().first(where: { copies[$0].process != nil }) {
            verdict.refuse(.lostNodeResponds(back))
        }
        verdict.refuse(effects.givenAddress.flatMap(refusal(of:)))
        if effects.changesServer, let reason = scan.reasonForSkippedNode {
            verdict.refuse(.partialView(.skippedNode(reason: reason)))
        }
        if let server = effects.groupWithNewMaster,
            let reason = UnqueriedMembers(gate.scanned).objection(toChangingRolesAt: server)
        {
            verdict.refuse(.partialView(reason))
        }
        if let minority = gate.minority, needsMajority(effects, in: minority) {
            verdict.refuse(.partialView(.minority(unreached: minority.unreached, masterCount: minority.masterCount)))
        }
    }

    private func refusal(of given: Effects.GivenAddress) -> GateRefusal? {
        if gate.scanned.isTunnel(given.endpoint) { return .tunnelAddress(given.endpoint, receiver: given.receiver) }
        let isForeign =
            !given.isVerifiedByReceiver && gate.scanned.isForeignLoopback(given.endpoint, on: given.receiver)
        return isForeign ? .loopbackAddress(given.endpoint, receiver: given.receiver) : nil
    }

    private func needsMajority(_ effects: Effects, in minority: Gate.Minority) -> Bool {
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

extension UnqueriedMembers {
    /// Why no role may change in the replication group of a server; nil if all of its members are accounted for.
    package func objection(toChangingRolesAt server: NodeName) -> PartialView? {
        if case let names = names(beside: server), !names.isEmpty { return .unqueriedMembers(names) }
        let hosts = sentinelHosts(beside: server)
        return hosts.isEmpty ? nil : .unqueriedSentinels(hosts: hosts)
    }
}

extension Deployment {
    /// Why slots and keys must not be moved now; nil if every master can be queried.
    package var partialViewReason: PartialView? {
        let unseen = unseenMasters
        return unseen.isEmpty ? nil : .unqueriedMasters(unseen)
    }
}
