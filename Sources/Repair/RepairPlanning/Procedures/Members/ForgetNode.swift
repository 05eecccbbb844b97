import ClusterModel
import Deployment
import Diagnosis
import Examination
import Facts
import Gate
import Hosts
import Localization
import Rules

/// Makes every node forget an ID in one burst, so that gossip does not bring it back.
///
/// A forgotten ID is banned for 60 s (cluster-blacklist-ttl in Valkey). A node that still lists it afterwards would
/// spread it again, so if a member is unreachable, the check waits until the ban is over.
struct ForgetNode: Procedure {
    static let name = "forget-node"
    static let stage = RepairStage.cleanup
    static let columns: [[String]] = [["id"]]

    func plan(_ finding: Finding, in examination: Examination) -> ProcedureResult {
        let deployment = examination.deployment
        guard let text = finding.row["id"]?.text, let id = NodeID(text) else {
            return ProcedureResult()
        }
        // The old ID identifies the shard of the node now at its address, so repair that node first.
        if let successor = deployment.queried.first(where: { examination.formerIdentity(of: $0)?.id == id }),
            successor.view?.myself?.slots.isEmpty == false
        {
            return ProcedureResult(advice: [
                "\(successor.name) restarted with a new node ID and its old data. Repairing that node also "
                    + "removes the old ID."
            ])
        }
        // A replica can't forget its master.
        if let replica = deployment.liveReplicas(of: id).first {
            return ProcedureResult(advice: [
                examination.language.localized(
                    "rcdoctor can remove this node ID once \(replica.name) has another master."
                )
            ])
        }
        // An unreachable member would reintroduce the ID through gossip.
        let hasAbsentMembers = deployment.scan.absentMembers.contains {
            ![.replaced, .addressLost].contains($0.reason)
        }
        guard !hasAbsentMembers, deployment.lockedNodes.isEmpty else {
            return ProcedureResult(advice: [
                examination.language.localized("rcdoctor can remove this node ID once all members are reachable.")
            ])
        }
        let steps = Self.steps(id, for: finding, in: examination)
        guard Self.hasMissingSuccessor(id, in: examination) else { return ProcedureResult(steps: steps) }
        return ProcedureResult(options: [RepairOption(steps: steps)])
    }

    /// Whether the server that took the address of an ID may be running outside the cluster, at an unknown address.
    ///
    /// The ID is the only trace of that server, so only the operator can give it up.
    static func hasMissingSuccessor(_ id: NodeID, in examination: Examination) -> Bool {
        let deployment = examination.deployment
        let members = deployment.clusterMembers
        guard
            deployment.scan.absentMembers.contains(where: { $0.id == id.text && $0.reason == .addressLost })
        else { return false }
        if deployment.scan.guesses.contains(where: { $0.sought == .lostMember }) { return true }
        // On this host, and among containers, the scan sees every server.
        guard examination.hosts.allContainers.isEmpty, !members.allSatisfy(\.isOnLoopback),
            !deployment.queried.contains(where: { $0.isLoneNode })
        else { return false }
        guard deployment.scan.possibleSuccessors.isEmpty else { return true }
        // A member that has started since the last pong of that ID may be the successor.
        let silence = members.compactMap { node in
            node.view?[id].flatMap { $0.pongReceived > 0 ? node.clockMilliseconds?.minus($0.pongReceived) : nil }
        }.max()
        guard let silence else { return false }
        return members.allSatisfy { Int64($0.uptimeSeconds ?? 0) > silence / 1000 + 1 }
    }

    static func steps(_ id: NodeID, for finding: Finding, in examination: Examination) -> [RepairStep] {
        let deployment = examination.deployment
        // CLUSTER FORGET rejects a node's own ID and the ID of its master.
        let listing = deployment.clusterMembers.filter { node in
            node.view?[id] != nil && node.id != id && node.masterID != id
        }
        var steps = listing.map { node in
            RepairStep(
                finding,
                on: node.name,
                title: "remove the stale node ID",
                action: .forget(id)
            )
        }
        guard var last = steps.popLast() else { return [] }
        last.verification.checks = listing.map { Condition($0.name, kind: .forgotten(id)) }
        // Absent members send no gossip, and no node gossips about an ID without an address.
        let absent = Set(deployment.scan.absentMembers.map(\.node))
        let someAreSilent =
            deployment.queried.contains { !$0.isExamined && !absent.contains($0.name) }
            && listing.contains { $0.view?[id]?.endpoint != nil }
        let isAlive = deployment.queried.contains { $0.id == id }
        if someAreSilent || isAlive { last.verification.delay = Self.banDuration(of: listing) + .seconds(2) }
        steps.append(last)
        return steps
    }

    private static func banDuration(of nodes: [Server]) -> Duration {
        let seconds = nodes.compactMap { $0.number(of: "cluster-blacklist-ttl") }.max()
        return .seconds(min(max(0, seconds ?? 60), 3600))
    }
}
