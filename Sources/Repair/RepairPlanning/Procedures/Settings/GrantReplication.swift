import ClusterModel
import Deployment
import Diagnosis
import Examination
import Facts
import Gate
import Rules

/// Grants the replication user its permissions on every node, since any may become the master.
///
/// Where the user does not exist it is copied, hashes of passwords included, from a node that has it; the hashes pass
/// through memory only.
struct GrantReplication: Procedure {
    static let name = "grant-replication"
    static let stage = RepairStage.settings
    static let columns: [[String]] = [["user"]]

    func plan(_ finding: Finding, in examination: Examination) -> ProcedureResult {
        guard let user = finding.row["user"]?.text else { return ProcedureResult() }
        return ProcedureResult(steps: Self.steps(for: user, finding: finding, in: examination))
    }

    /// Empty if no node has the user.
    static func steps(for user: String, finding: Finding, in examination: Examination) -> [RepairStep] {
        let nodes = examination.deployment.servers.filter { $0.hasUser(user) != nil }
        guard let holder = nodes.first(where: { $0.hasUser(user) == true }) else { return [] }
        var steps: [RepairStep] = []
        for node in nodes where node.hasUser(user) == false {
            var step = RepairStep(
                finding,
                on: node.name,
                title: "copy the user from \(holder.name)",
                action: .setUser(user, rules: [.aclRules(node: holder.name, user: user)])
            )
            step.undo = Undo(.deleteUser(user))
            steps.append(step)
        }
        for node in nodes {
            let rules = node.rules(of: user)
            let usesDualChannel = node["dual-channel-replication-enabled"] == "yes"
            let commands = RequiredPermissions.replication(usesDualChannel: usesDualChannel).commands
            if let rules, rules.isOn, commands.allSatisfy(rules.allows) { continue }
            var step = RepairStep(
                finding,
                on: node.name,
                title: "allow the user \"\(user)\" to replicate",
                action: .setUser(user, rules: [.text("on")] + commands.map { .text("+\($0)") })
            )
            if let rules { step.undo = Undo(.setUser(user, rules: rules.permissions.map { .text($0) })) }
            steps.append(step)
        }
        if var last = steps.popLast() {
            last.verification.resolutionTimeout = .seconds(30)
            steps.append(last)
        }
        let changed = Set(steps.map(\.node))
        return steps
            + nodes.filter { changed.contains($0.name) }.map { .persist(for: finding, on: $0, by: $0.saveUsersAction) }
    }
}
