import Deployment
import Diagnosis
import Examination
import Facts
import Gate
import Localization
import RuleFormat
import Rules

/// Forces a full sync on a replica that has dropped keys on its own.
///
/// Data written directly to a replica may be the only copy, so a person decides that case. In a cluster, only a restart
/// forces a full sync.
struct ForceFullSync: Procedure {
    static let name = "copy-again"
    static let stage = RepairStage.roles
    static let columns: [[String]] = [["evicts", "replica"]]

    func plan(_ finding: Finding, in examination: Examination) -> ProcedureResult {
        guard finding.row["evicts"]?.integer == 1,
            let replica = examination.deployment.running(finding.row["replica"]?.nodeName),
            replica.view == nil, let master = replica.masterAddress
        else { return ProcedureResult() }
        let modern = "replica-ignore-maxmemory"
        let name = replica[modern] == nil ? "slave-ignore-maxmemory" : modern
        var setting = RepairStep(
            finding,
            on: replica.name,
            title: "leave key eviction to the master",
            action: .set(name, .text("yes"))
        )
        setting.undo = Undo(.set(name, .text("no")))
        var copy = RepairStep(
            finding,
            on: replica.name,
            title: "force a full sync from the master",
            action: .replicaOf(examination.deployment.peerAddress(master, usedBy: replica, for: replica.name)),
            risk: .disruptive
        )
        // The promotion changes the replication ID, which prevents a partial resync.
        copy.precedingActions = [.promote]
        copy.impact.warning = finding.rule.language.localized(
            "the replica will not serve reads while it loads the data"
        )
        copy.verification.delay = .seconds(1)
        copy.verification.checks = [Condition(replica.name, kind: .linkUp)]
        copy.verification.timeout = .seconds(120)
        copy.verification.resolutionTimeout = .seconds(20)
        return ProcedureResult(steps: [setting, .persist(for: finding, on: replica), copy])
    }
}
