import ClusterModel
import Collectors
import Diagnosis
import Examination
import Facts
import RuleFormat
import Rules

/// Lets a replica that has dropped keys of its own accord copy all data from its master again.
///
/// What a replica has written itself may be somebody's only copy, so there a person decides. In a cluster only a restart leads
/// to a full copy.
struct CopyAgain: Procedure {
    static let name = "copy-again"
    static let stage = RepairStage.roles

    func plan(_ finding: Finding, _ examination: Examination) -> ProcedureResult {
        guard finding.row["evicts"]?.integer == 1, let replica = examination.member(finding.row["replica"]?.text),
            replica.nodes == nil, let link = replica.info.flatMap({ ReplicationInfo($0) }),
            let host = link.masterHost, let port = link.masterPort
        else { return ProcedureResult() }
        let modern = "replica-ignore-maxmemory"
        let name = replica.config?[modern] == nil ? "slave-ignore-maxmemory" : modern
        var setting = RepairStep(finding, on: replica, "leave key eviction to the master")
        setting.run = .plain("CONFIG", "SET", name, "yes")
        setting.undo = .plain("CONFIG", "SET", name, "no")
        var copy = RepairStep(finding, on: replica, "do a full sync from its master", risk: .disruptive)
        // With a history of its own the master grants it no partial sync.
        copy.first = [.plain("REPLICAOF", "NO", "ONE")]
        copy.run = .plain("REPLICAOF", host, String(port))
        copy.loses = "it serves no reads while it loads the data"
        copy.settle = 1000
        copy.checks = [Condition(replica.name, .linkUp)]
        copy.checkWithin = 120_000
        copy.goneWithin = 20_000
        return ProcedureResult(steps: [setting, .keep(finding, on: replica), copy])
    }
}
