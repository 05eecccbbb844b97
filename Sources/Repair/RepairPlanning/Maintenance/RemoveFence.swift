import ClusterModel
import Deployment
import Diagnosis
import Examination
import Facts
import Gate
import Rules

/// Finishes a Sentinel handover that was interrupted, and removes its ``WriteFence``.
struct RemoveFence: Procedure {
    static let name = "remove-fence"
    static let stage = RepairStage.answers
    static let columns = [["node"]]

    func plan(_ finding: Finding, in examination: Examination) -> ProcedureResult {
        guard let server = examination.deployment.running(finding.row["node"]?.nodeName) else {
            return ProcedureResult()
        }
        let builder = SettingSteps(for: finding, title: "")
        return ProcedureResult(steps: Self.steps(on: server, in: examination, builder: builder))
    }

    /// The steps that are possible now; empty if the server has no fence.
    static func steps(on server: Server, in examination: Examination, builder: SettingSteps) -> [RepairStep] {
        let deployment = examination.deployment
        guard let fence = WriteFence(on: server) else { return [] }
        let node = server.name
        let sentinels = deployment.copies.sentinels.filter { $0.master == node || $0.members.contains(node) }
        var unpause = builder.step(.unpause, on: node, title: "end the pause of the interrupted failover")
        let isMaster = server.isMaster
        let hasRival = sentinels.flatMap(\.members).contains {
            $0 != node && deployment.running($0)?.isMaster == true
        }
        // A paused master may hide its Sentinels and its successor from the scan, because their messages wait too.
        let isConfirmedMaster = !hasRival && !sentinels.isEmpty && sentinels.allSatisfy { $0.master == node }
        if isMaster, !isConfirmedMaster {
            // The Sentinels demote one of the two masters, but their commands wait for the end of the pause.
            if deployment.replacedMasters.contains(where: { $0.name == node }) {
                unpause.verification.checks = [Condition(node, kind: .isDemoted)]
                unpause.verification.timeout = .seconds(60)
            }
            return [unpause]
        }
        var removal = fence.removal.map {
            builder.step($0, on: node, title: "restore the value from before the interrupted failover")
        }
        if isMaster {
            removal[0].guards = sentinels.flatMap { [$0.runsNoFailover, deployment.announcement(of: [node], by: $0)] }
        }
        var save = builder.step(.rewriteConfig, on: node, title: "persist the change")
        save.parameters.fileRewrite = FileRewrite(changes: [.role])
        return [unpause] + removal + [save]
    }
}

extension Examination {
    /// A server that has a ``WriteFence``; nil if there is none.
    var fencedServer: NodeName? { deployment.servers.first { WriteFence(on: $0) != nil }?.name }
}

extension Copies.Sentinel {
    /// The condition that the Sentinel has no failover of its group in progress.
    var runsNoFailover: Condition { Condition(node, kind: .postponesFailover(group: group, margin: nil)) }
}
