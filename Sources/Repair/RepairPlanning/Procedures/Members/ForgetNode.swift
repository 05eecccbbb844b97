import ClusterModel
import Diagnosis
import Examination
import Facts
import Nodes
import RuleFormat
import Rules

/// Makes every node forget an id in one burst, so that gossip does not bring it back.
///
/// A forgotten id is banned for 60 s (cluster-blacklist-ttl in Valkey). A node that still lists it afterwards would
/// spread it again, so where not every member could be told, the check waits until the ban is over.
struct ForgetNode: Procedure {
    static let name = "forget-node"
    static let stage = RepairStage.members
    static let columns: [[String]] = [["id"]]

    func plan(_ finding: Finding, in examination: Examination) -> ProcedureResult {
        guard let text = finding.row["id"]?.text, let id = NodeID(text) else {
            return ProcedureResult()
        }
        // The id shows whose data the node at its address holds, so repair that node first.
        if let successor = examination.sample.nodes.first(where: { examination.formerIdentity(of: $0)?.id == id }),
            successor.nodes?.myself?.slots.isEmpty == false
        {
            return ProcedureResult(advice: [
                "\(successor.name) came back under a new id with the old data; it is forgotten as part of that repair."
            ])
        }
        return ProcedureResult(steps: Self.steps(id, for: finding, in: examination))
    }

    static func steps(_ id: NodeID, for finding: Finding, in examination: Examination) -> [RepairStep] {
        // A node can't forget the master that it follows, nor itself.
        let listing = examination.clusterMembers.filter { node in
            node.nodes?[id] != nil && node.id != id && node.nodes?.myself?.masterID != id
        }
        var steps = listing.map { node in
            RepairStep(
                finding,
                on: node.name,
                title: "forget the node id that no server has any more",
                action: .forget(id)
            )
        }
        guard var last = steps.popLast() else { return [] }
        last.checks = listing.map { Condition($0.name, kind: .forgotten(id)) }
        let someAreSilent = examination.sample.nodes.contains { $0.state != .answered && $0.id != id }
        let isAlive = examination.sample.nodes.contains { $0.id == id }
        if someAreSilent || isAlive { last.settle = Self.banMilliseconds(of: listing) + 2_000 }
        steps.append(last)
        return steps
    }

    private static func banMilliseconds(of nodes: [NodeSample]) -> Int {
        let seconds = nodes.compactMap { $0.config?["cluster-blacklist-ttl"]?.text.flatMap { Int($0) } }.max()
        return min(max(0, seconds ?? 60), 3600) * 1000
    }
}
