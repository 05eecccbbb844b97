import ClusterModel
import Derivations
import Diagnosis
import Examination
import Facts
import Nodes
import RuleFormat
import Rules

/// Fails masters over to replicas on other machines until no machine holds the majority.
struct FailoverElsewhere: Procedure {
    static let name = "failover-elsewhere"
    static let stage = RepairStage.layout
    static let columns: [[String]] = [["node", "owners"]]

    func plan(_ finding: Finding, in examination: Examination) -> ProcedureResult {
        guard let named = examination.member(finding.row["node"]?.text) else { return ProcedureResult() }
        let host = named.machine
        let owners = examination.masters.filter { $0.nodes?.myself?.slots.isEmpty == false }
        // The count of masters would be wrong, and a failover needs their votes.
        guard owners.count >= finding.row["owners"]?.integer ?? 0 else {
            return ProcedureResult(advice: ["Bring back the masters that do not answer, then run rcdoctor fix again."])
        }
        let here = owners.filter { $0.machine == host }
        var counts = Dictionary(grouping: owners, by: \.machine).mapValues(\.count)
        // The most masters that a machine may have so that the others are a majority without it.
        let most = owners.count - (owners.count / 2 + 1)
        let machines = Set(examination.clusterMembers.map(\.machine)).count
        guard machines * most >= owners.count else {
            return ProcedureResult(advice: [
                "\(owners.count) masters run on \(machines) machines, and on so few one of them always holds the majority. "
                    + "Start replicas of \(here.map(\.name).joined(separator: ", ")) on another machine, then run rcdoctor "
                    + "fix again."
            ])
        }
        var left = here.count - most
        var result = ProcedureResult()
        for master in here.sorted(by: { $0.name < $1.name }) where left > 0 {
            guard let id = master.id else { continue }
            let candidates = examination.liveReplicas(of: id).filter { replica in
                replica.machine != host && counts[replica.machine, default: 0] < most
                    && replica.info.flatMap { ReplicationInfo($0) }?.linkStatus == .up
                    && examination.copies[replica.name].noFailoverSetting == nil
            }
            let replica = candidates.min {
                (counts[$0.machine] ?? 0, $0.name) < (counts[$1.machine] ?? 0, $1.name)
            }
            guard let replica, let step = step(finding, in: examination, from: master, to: replica) else { continue }
            result.steps.append(step)
            counts[replica.machine, default: 0] += 1
            left -= 1
        }
        return result
    }

    private func step(
        _ finding: Finding,
        in examination: Examination,
        from master: NodeSample,
        to replica: NodeSample
    ) -> RepairStep? {
        guard let id = replica.id, let masterID = master.id, let slots = master.nodes?.myself?.slots else { return nil }
        var step = RepairStep(
            finding,
            on: replica.name,
            title: "take over from \(master.name), whose machine has too many masters",
            action: .failover(.coordinated),
            risk: .disruptive
        )
        step.guards = [
            Condition(replica.name, kind: .follows(replica: id, master: masterID)),
            Condition(replica.name, kind: .linkUp),
        ]
        step.checks = examination.clusterMembers.map { Condition($0.name, kind: .slotsBelong(slots, to: id)) }
        step.checks.append(Condition(master.name, kind: .linkUp))
        step.checkWithin = 30_000
        step.undo = .failover(.coordinated)
        step.undoNodes = [master.name]
        return step
    }
}
