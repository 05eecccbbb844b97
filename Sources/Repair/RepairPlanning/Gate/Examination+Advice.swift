import Diagnosis
package import Examination
import Localization
import Nodes
import RuleFormat
import Rules

extension Examination {
    /// The language that the rules were loaded in, which is also used for the messages of a plan.
    var language: Language { diagnosis.outcomes.lazy.map(\.rule.language).first { $0 != .english } ?? .english }

    /// The advice of a finding's rule, worded for the machine or container of its node; it has yet to pass the gate.
    func advice(for finding: Finding, in topology: Topology) -> [String] {
        ContainerAdvice(about: finding, examination: self)?.advice(for: finding, in: topology)
            ?? finding.advice(in: topology)
    }

    /// The complete command that applies a plan, by default all repairs; `arguments` must be quoted for a shell.
    package func command(applying plan: RepairPlan? = nil, adding arguments: [String] = []) -> String {
        (plan ?? RepairPlan()).applyCommand(
            for: targets,
            options: sample.commandLine.allOptions + sample.commandLine.scopeOptions + arguments
        )
    }

    /// Prepares advice that belongs to no finding: its commands pass the gate and get the options of this scan.
    package func rendered(advice: String) -> String {
        var gate = AdviceGate(gate: Gate(self), examination: self)
        return gate.render(ContainerAdvice(about: nil, examination: self)?.annotated(advice) ?? advice, for: nil)
    }
}
