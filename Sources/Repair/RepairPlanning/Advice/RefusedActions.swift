import ClusterModel
import Deployment
import Diagnosis
import Examination
import Gate
import Localization
import RuleFormat

/// Takes the commands that servers would refuse out of one instruction, and says what to do instead.
struct RefusedActions {
    private(set) var notes: [String] = []
    /// Shell comments that name the node, the setting and its value.
    private(set) var comments: [String] = []
    /// Whether a change was taken out of a sequence, so that the other commands must not run alone.
    private(set) var breaksSequence = false
    private let facts: AdviceFacts

    init(facts: AdviceFacts) { self.facts = facts }

    /// Returns the actions without the nodes that would refuse them.
    mutating func remove(from actions: [Instruction.Action]) -> [Instruction.Action] {
        let changes = actions.filter { !$0.changesNothing && $0.serverAction?.rewritesFile != true }
        return actions.compactMap { action in
            // The renderer turns these settings into config lines, or refers to the provider.
            let isRenderedAsSetting =
                facts.examination.kind == .files || action.nodes.contains { facts[$0, "service"] != nil }
            if action.kind == .set, isRenderedAsSetting { return action }
            // Without a node, the operator may pick any server.
            let nodes = action.nodes.isEmpty ? facts.servers : action.nodes
            let refusals = nodes.map { facts.deployment.scan.refusal(of: action.command, on: $0) }
            guard let refusal = refusals.compactMap(\.self).first else { return action }
            let accepting = zip(nodes, refusals).filter { $1 == nil }.map(\.0)
            if action.nodes.isEmpty, !accepting.isEmpty { return action }
            explain(refusal, of: action, on: zip(action.nodes, refusals).filter { $1 != nil }.map(\.0))
            breaksSequence = breaksSequence || changes.count > 1 && changes.contains(action)
            var rest = action
            rest.nodes = accepting
            return accepting.isEmpty ? nil : rest
        }
    }

    private mutating func explain(_ refusal: RefusedCommand, of action: Instruction.Action, on nodes: [NodeName]) {
        let language = facts.language
        notes.append(language.sentences([refusal.text(in: language), remedy(for: refusal, on: nodes)]))
        guard refusal.name == "CONFIG", action.command.count > 2 else { return }
        var setting = action.command.dropFirst(2).map { $0.isEmpty ? "\"\"" : $0 }.joined(separator: " ")
        for name in ShellLine.variables(in: setting) { setting.replace(ShellLine.variable(name), with: name) }
        guard ShellLine.accepts(setting) else { return }
        comments.append(nodes.isEmpty ? "# \(setting)" : "# \(language.names(nodes)): \(setting)")
    }

    private func remedy(for refusal: RefusedCommand, on nodes: [NodeName]) -> String {
        let language = facts.language
        if refusal.isDenied { return language.localized("Ask an administrator.") }
        if refusal.name == "CONFIG" {
            return language.localized("Use the config file or the provider's console instead.")
        }
        if nodes.contains(where: { facts[$0, "service"] != nil }) { return "" }
        return language.localized("To enable it, remove its rename-command line and restart the server.")
    }
}
