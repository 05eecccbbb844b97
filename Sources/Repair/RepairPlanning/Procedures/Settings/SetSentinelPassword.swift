import ClusterModel
import Diagnosis
import Examination
import Facts
import Nodes
import RuleFormat
import Rules

/// Gives Sentinels the password of the master that rejects them.
///
/// There is no undo: Sentinels never reveal the old password, and it didn't work anyway.
struct SetSentinelPassword: Procedure {
    static let name = "tell-sentinels"
    static let stage = RepairStage.settings
    static let columns: [[String]] = [["name", "nodes", "teach"]]

    func plan(_ finding: Finding, in examination: Examination) -> ProcedureResult {
        // If only a replica rejects them, its password differs from its master's, and Sentinels use one for both.
        guard let master = finding.row["teach"]?.text, let name = finding.row["name"]?.text,
            examination.vault[master, "requirepass"]?.isEmpty == false
        else { return ProcedureResult() }
        let sentinels = (finding.row["nodes"]?.text ?? "").split(separator: " ").map(String.init).sorted()
        var steps = sentinels.compactMap { examination.member($0) }.flatMap { sentinel -> [RepairStep] in
            let password = CommandWord.secret(node: master, name: "requirepass", shown: "requirepass")
            let action = Action.sentinelSet(group: name, name: "auth-pass", password)
            let step = RepairStep(
                finding,
                on: sentinel.name,
                title: "set auth-pass to the password of \(master)",
                action: action
            )
            // Before 7.0, a Sentinel does not authenticate its existing connections. After SENTINEL RESET, it
            // rediscovers the replicas immediately.
            let version = sentinel.info.flatMap { ServerVersion(info: $0) }
            guard let version, version.number < 70_000 else { return [step] }
            return [
                step,
                RepairStep(
                    finding,
                    on: sentinel.name,
                    title: "make the Sentinel reconnect",
                    action: .sentinelReset(group: name)
                ),
            ]
        }
        guard !steps.isEmpty else { return ProcedureResult() }
        steps[steps.count - 1].resolvedWithin = 30_000
        return ProcedureResult(steps: steps)
    }
}
