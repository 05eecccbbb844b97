import ClusterModel
import Diagnosis
import Facts
import Gate
import RuleFormat
import Rules

extension RuleCommand {
    /// Fills in the command with the values of a finding.
    ///
    /// - Returns: nil if the finding names no node, which is how a rule says that its command would not help.
    func step(for finding: Finding) -> RepairStep? {
        guard let target = finding.row[node]?.nodeName, !target.text.isEmpty else { return nil }
        var step = RepairStep(
            finding,
            on: target,
            title: finding.fillingIn(title: title),
            action: Action(run.map(finding.commandWord)),
            risk: risk
        )
        if step.action == .rewriteConfig {
            // A second rewrite persists the old settings, once the other steps are undone.
            step.undo = Undo(.rewriteConfig, runsLast: true)
        } else if !undo.isEmpty {
            step.undo = Undo(Action(undo.map(finding.commandWord)))
        }
        if let milliseconds = resolvedWithinMilliseconds {
            step.verification.timeout = .milliseconds(milliseconds)
            step.verification.resolutionTimeout = .milliseconds(milliseconds)
        }
        step.impact.warning = loses
        return step
    }
}

extension Finding {
    /// Fills in the title of a fix with the values of the finding, in the language of its rule.
    func fillingIn(title: String) -> String {
        guard let template = try? Template(title) else { return title }
        return template.filled(with: row.replacingCodes(using: rule), in: rule.language)
    }

    /// Fills in one word of a command; a template that consists of one secret stays a secret.
    fileprivate func commandWord(from text: String) -> CommandWord {
        guard let template = try? Template(text) else { return .text(text) }
        if template.parts.count == 1, case .secret(let column, let name) = template.parts[0],
            let node = row[column]?.nodeName
        {
            return .secret(node: node, name: name, shown: name)
        }
        return .text(template.argument(for: row))
    }
}
