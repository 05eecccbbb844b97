import ClusterModel
import Deployment
import Diagnosis
import Examination
import Gate
import RuleFormat

/// Finds the advice that `rcdoctor set` can carry out, in place of redis-cli commands for each node.
struct SetCommandAdvice {
    private struct Change: Hashable {
        let rule: String
        let arguments: [String]
    }

    private let facts: AdviceFacts
    /// In an incident, advice becomes the next step, and must work whatever the state of the other nodes is.
    private let isAvailable: Bool
    // A rule may have a finding for each of a thousand nodes, so both results are kept.
    private var actionsByRule: [String: [[String]: [Instruction.Action]]] = [:]
    private var decisions: [Change: Bool] = [:]

    init(facts: AdviceFacts) {
        self.facts = facts
        isAvailable =
            facts.examination.kind == .live && facts.examination.diagnosis.problems.allSatisfy { $0.severity < .error }
    }

    /// The name and the value of each setting; nil unless `set` can replace all of the actions.
    ///
    /// The findings of one rule count together, because a report merges their advice.
    mutating func operands(replacing actions: [Instruction.Action], of finding: Finding?) -> [[String]]? {
        guard isAvailable, !actions.isEmpty, actions.allSatisfy({ $0.kind == .set }) else { return nil }
        let operands = actions.map(\.arguments).withoutDuplicates
        for arguments in operands {
            let isAccepted =
                finding.map { accepts(Change(rule: $0.rule.id, arguments: arguments)) }
                ?? accepts(arguments, on: Set(actions.filter { $0.arguments == arguments }.flatMap(\.nodes)))
            if !isAccepted { return nil }
        }
        return operands
    }

    private mutating func accepts(_ change: Change) -> Bool {
        if let decision = decisions[change] { return decision }
        if actionsByRule[change.rule] == nil {
            let findings = facts.examination.diagnosis.unmutedFindings.filter { $0.rule.id == change.rule }
            let actions = findings.flatMap(facts.advice).flatMap(\.actions).filter { $0.kind == .set }
            actionsByRule[change.rule] = Dictionary(grouping: actions, by: \.arguments)
        }
        let nodes = actionsByRule[change.rule]?[change.arguments]?.flatMap(\.nodes) ?? []
        let decision = accepts(change.arguments, on: Set(nodes))
        decisions[change] = decision
        return decision
    }

    /// Whether `set` would make the change, and on exactly these nodes.
    private func accepts(_ arguments: [String], on nodes: Set<NodeName>) -> Bool {
        let examination = facts.examination
        // For one node, redis-cli is as short, but can't wait for the first rewrite of an AOF.
        guard arguments.count == 2, case let setting = ConfigName.canonical(arguments[0]),
            !ConfigName.isSecret(setting), SettingRestriction(of: setting) == nil,
            nodes.count > 1 || setting == "appendonly", !facts.isCluster || nodes.count == facts.running.count,
            let servers = try? SettingPlanner.servers(having: setting, in: examination),
            Set(servers.map(\.name)) == nodes, nodes.allSatisfy({ examination.canSave(by: .rewriteConfig, on: $0) })
        else { return false }
        // The command itself checks a value that the operator supplies.
        guard ShellLine.variables(in: arguments[1]).isEmpty else { return true }
        let plan = try? Maintenance.set(SettingRequest(name: arguments[0], value: arguments[1])).plan(in: examination)
        return plan.map { !$0.steps.isEmpty && $0.risk < .destructive } ?? false
    }
}
