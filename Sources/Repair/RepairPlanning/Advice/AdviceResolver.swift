import ClusterModel
import Diagnosis
import Examination
import Facts
import Foundation
import Gate
import HostAccess
import RuleFormat
import Rules

/// Selects the steps of advice that apply to a row, and fills in their values.
struct AdviceResolver {
    let facts: AdviceFacts
    let row: ResultRow
    /// Nil for a candidate of `why`, whose steps are shown with placeholders for unknown values.
    var finding: Finding?

    func instructions(for steps: [AdviceStep]) -> [Instruction] {
        steps.indices.filter { !steps[$0].text.isEmpty && applies(steps[$0]) }.compactMap { index in
            let sequence = [steps[index]] + steps[(index + 1)...].prefix { $0.text.isEmpty }.filter(applies)
            let actions =
                sequence.contains(where: opensTemporaryFile) ? [] : sequence.filter { $0.kind != nil }.map(action)
            guard !actions.contains(nil), let text = text(of: steps[index]) else { return nil }
            var instruction = Instruction(text, actions: actions.compactMap(\.self))
            if steps[index].isPlainText { instruction.risk = .unchecked }
            instruction.isOptional = sequence.contains(where: \.isOptional)
            return instruction
        }
    }

    private func applies(_ step: AdviceStep) -> Bool {
        let platform = facts.anyContainer?.platform
        let needsCluster = step.arguments.first?.lowercased().drop { $0 == "-" }.hasPrefix("cluster") == true
        if needsCluster && step.kind != .config && !facts.isCluster || step.kind == .kubectl && platform == .docker {
            return false
        }
        let isRepeatedScan = step.kind == .rcdoctor && step.arguments.first == "scan" && step.arguments.last == "--ssh"
        if isRepeatedScan, facts.examination.kind == .live, facts.examination.commandLine.hasRemoteShell {
            return false
        }
        var environment = (facts.isCluster ? ["cluster"] : []) + (platform.map { ["container", $0.rawValue] } ?? [])
        if facts.examination.kind == .files { environment.append("files") }
        return step.conditions.allSatisfy { condition in
            if condition.name == AdviceStep.Condition.environment {
                return condition.values.contains(where: environment.contains) != condition.isNegated
            }
            let value = value(of: condition.name)?.lowercased() ?? ""
            let accepted = condition.values.map { $0.lowercased() }
            return (accepted.isEmpty ? !["", "0"].contains(value) : accepted.contains(value)) != condition.isNegated
        }
    }

    private func opensTemporaryFile(_ step: AdviceStep) -> Bool {
        guard facts.isOffline || facts.examination.hasTemporaryInputs,
            [.shell, .rcdoctor, .owner, .setAside].contains(step.kind)
        else { return false }
        let columns = step.arguments.flatMap { (try? Template($0).columns) ?? [] }
        return columns.compactMap(value).contains(where: facts.isTemporary)
    }

    private func text(of step: AdviceStep) -> String? {
        let source = step.text.trimmingCharacters(in: .newlines)
        guard let template = try? Template(source, inCluster: facts.isCluster) else { return source }
        let worded = finding.map { row.replacingCodes(using: $0.rule) } ?? row
        let values = template.columns.compactMap { name -> FactValue? in
            if let value = worded[name] ?? value(of: name).map(FactValue.text), !value.isNull { return value }
            let isKept = finding == nil && !name.contains(".") || step.isPlainText || AdviceReference(name).isInput
            return isKept ? .text(Self.nodeColumns.contains(name) ? Self.anyNode.text : name.uppercased()) : nil
        }
        guard values.count == template.columns.count else { return nil }
        return template.filled(with: ResultRow(columns: template.columns, values: values), in: facts.language)
            .withReadableServerNames
    }

    /// Nil if a value is missing that the operator can't supply.
    private func action(of step: AdviceStep) -> Instruction.Action? {
        let arguments = step.arguments.map { self.arguments(from: $0, isShell: step.kind == .shell) }
        let names = [value(of: "node"), finding?.nodes.first?.text, value(of: "machine")].compactMap(\.self)
        let subject = names.first { NodeName($0).shortID == nil } ?? ""
        let defaultTarget = ShellLine.accepts(subject) ? subject : nil
        let target = if let placeholder = step.nodes { argument(for: placeholder) } else { defaultTarget }
        guard let kind = step.kind, !arguments.contains(nil), let target else { return nil }
        // A finding about a host names none of its nodes.
        let nodes = Self.items(in: target).filter { $0 != Self.anyNode.text }.map { name in
            let nodeOnHost = name.contains(":") ? nil : facts.nodes.first { facts[$0, "machine"] == name }
            return nodeOnHost ?? NodeName(name)
        }
        var action = Instruction.Action(kind, arguments: arguments.flatMap { $0 ?? [] }, on: nodes)
        action.place = step.place
        action.isReadOnly = step.isReadOnly
        return action
    }

    private func arguments(from source: String, isShell: Bool) -> [String]? {
        guard let parts = try? Template(source).parts else { return nil }
        var text = ""
        for part in parts {
            if case .literal(let literal) = part { text += literal }
            if case .secret(_, let name) = part { text += ShellLine.variable(name.uppercased()) }
            guard case .column(let name, let formatter) = part else { continue }
            guard let value = argument(for: name) else { return nil }
            let items = formatter == .words ? Self.items(in: value) : [value]
            if !isShell, parts.count == 1 { return items }
            let needsQuotes = isShell && AdviceReference(name).properties.last != .cli
            text += needsQuotes ? ShellLine.joining(items) : items.joined(separator: " ")
        }
        return [text]
    }

    /// The value of a placeholder in an action, or the variable that stands for it; nil if the step does not apply.
    private func argument(for name: String) -> String? {
        let reference = AdviceReference(name)
        let isNode = reference.properties.last.map(Self.relations.contains) ?? Self.nodeColumns.contains(name)
        if let value = value(of: name), ShellLine.accepts(value), !value.contains(NodeID.unknownDigits) {
            // Facts call a member without an address "node 8d8963ad", and commands take the ID alone.
            if let id = NodeName(value).shortID { return id }
            return replacingUnusableNames(in: value, areNodes: isNode || Self.peerColumns.contains(name))
        }
        if finding != nil, reference.needsColumn, row[reference.column]?.isNull != false { return nil }
        let relation = reference.properties.firstIndex(where: Self.relations.contains)
        if let relation, finding != nil, facts.examination.kind == .live, !facts.running.isEmpty,
            value(of: name.split(separator: ".").prefix(relation + 2).joined(separator: ".")) == nil
        {
            return nil
        }
        if isNode { return Self.anyNode.text }
        // A login shell has already set names such as USER and PATH.
        let variable = name.uppercased().replacing(".", with: "_")
        return ShellLine.variable(variable.contains("_") ? variable : variable + "_VALUE")
    }

    /// Replaces the names in a value or a list that are not addresses with `HOST:PORT`.
    private func replacingUnusableNames(in value: String, areNodes: Bool) -> String {
        let names = Self.items(in: value).map { NodeName($0) }
        guard areNodes || names.allSatisfy({ $0.endpoint != nil && !$0.text.contains("/") }),
            names.contains(where: facts.lacksAddress)
        else { return value }
        return names.map { facts.lacksAddress($0) ? Self.anyNode : $0 }.withoutDuplicates.joined(separator: " ")
    }

    private func value(of name: String) -> String? {
        let reference = AdviceReference(name)
        let cell = row[reference.isInput ? reference.column.lowercased() : reference.column]
        return reference.properties.reduce(cell?.isNull == false ? cell?.description : nil) { node, property in
            facts.value(property, of: node.map(NodeName.init)).flatMap { $0.isEmpty ? nil : $0 }
        }
    }

    private static func items(in list: String) -> [String] { list.split { $0 == " " || $0 == "," }.map(String.init) }

    static let anyNode = NodeName(standIn: .anyNode)
    private static let nodeColumns = ["node", "seed", "owner", "address"]
    private static let peerColumns = ["master", "replica", "other", "peer", "sentinel", "nodes"]
    private static let relations: [AdviceReference.Property] = [
        .master, .replica, .peer, .shard, .servers, .masters, .sentinels, .seed,
    ]
}
