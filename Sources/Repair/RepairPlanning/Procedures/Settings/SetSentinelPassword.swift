import ClusterModel
import Deployment
import Diagnosis
import Examination
import Facts
import Gate
import Rules

/// Gives Sentinels the password of the master that rejects them.
///
/// There is no undo: Sentinels never reveal the old password, and it didn't work anyway.
struct SetSentinelPassword: Procedure {
    static let name = "tell-sentinels"
    static let stage = RepairStage.settings
    static let columns: [[String]] = [["name", "nodes", "teach"]]

    func plan(_ finding: Finding, in examination: Examination) -> ProcedureResult {
        let deployment = examination.deployment
        // If only a replica rejects them, its password differs from its master's, and Sentinels use one for both.
        guard let master = deployment.running(finding.row["teach"]?.nodeName), let name = finding.row["name"]?.text
        else { return ProcedureResult() }
        let refused = (finding.row["nodes"]?.text ?? "").split(separator: " ").map(String.init)
        let sentinels = deployment.copies.sentinels.filter { $0.group == name && refused.contains($0.node.text) }
        var steps = sentinels.sorted { $0.node < $1.node }.flatMap { sentinel -> [RepairStep] in
            let user = examination.user(of: sentinel) ?? "default"
            guard let word = examination.acceptedPassword(for: user, at: [master]), word != .text("") else { return [] }
            let update = PasswordChange(of: user, to: word, for: finding, in: examination).update([sentinel])
            // Before 7.0, a Sentinel does not authenticate its existing connections. After SENTINEL RESET, it
            // rediscovers the replicas immediately.
            let version = deployment.running(sentinel.node)?.version
            guard let version, version.number < 70_000 else { return update }
            return update + [
                RepairStep(
                    finding,
                    on: sentinel.node,
                    title: "make the Sentinel reconnect",
                    action: .sentinelReset(group: name)
                )
            ]
        }
        guard !steps.isEmpty else { return ProcedureResult() }
        steps[steps.count - 1].verification.resolutionTimeout = .seconds(30)
        return ProcedureResult(steps: steps)
    }
}
