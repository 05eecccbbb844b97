package import ClusterModel
package import Diagnosis
package import Examination
import Facts
import Gate
package import Localization
package import RuleFormat
package import Rules

extension Examination {
    /// The language that the rules were loaded in, which is also used for the messages of a plan.
    var language: Language { diagnosis.outcomes.lazy.map(\.rule.language).first { $0 != .english } ?? .english }

    /// The targets and connection options with which a subcommand examines the same servers, quoted for a shell.
    package func arguments(of subcommand: String) -> [String] {
        commandLine.arguments(of: subcommand, targets.map(ShellWord.quoted))
    }

    /// The complete command that applies a plan, by default all repairs; `arguments` must be quoted for a shell.
    package func command(applying plan: RepairPlan? = nil, adding arguments: [String] = []) -> String {
        (plan ?? RepairPlan()).applyCommand(for: targets, connection: commandLine, options: arguments)
    }
}

extension AdviceFacts {
    /// The steps of a finding's rule that apply; they have yet to pass the gate.
    func advice(for finding: Finding) -> [Instruction] {
        AdviceResolver(facts: self, row: finding.row, finding: finding).instructions(for: finding.rule.advice)
    }
}

/// Checks and renders advice that is not part of a plan.
package struct Adviser {
    private var gate: AdviceGate

    package init(_ examination: Examination) { gate = AdviceGate(AdviceFacts(examination)) }

    /// An adviser that knows no servers.
    ///
    /// - Throws: A database error if the empty store can't be created.
    package init(language: Language) throws {
        let store = try FactStore()
        let diagnosis = try Diagnosis(outcomes: [], store: store)
        let examination = Examination(
            kind: .pasted,
            store: store,
            diagnosis: diagnosis,
            started: "",
            targets: [],
            seconds: 0
        )
        gate = AdviceGate(AdviceFacts(examination, language: language))
    }

    /// The advice of a finding's rule.
    package mutating func advice(for finding: Finding) -> [Instruction] {
        gate.render(gate.facts.advice(for: finding), for: finding)
    }

    /// The given steps, with a placeholder for each value that the row lacks.
    package func advice(_ steps: [AdviceStep], row: ResultRow) -> [Instruction] {
        var gate = gate
        return gate.render(AdviceResolver(facts: gate.facts, row: row).instructions(for: steps), for: nil)
    }
}

extension Examination {
    /// The redis-cli command lines that send these commands to a node; they have not passed the gate.
    package func clientCommands(_ commands: [[String]], on node: NodeName) -> [String] {
        var renderer = CommandRenderer(facts: AdviceFacts(self))
        renderer.write(commands.map { Instruction.Action(.run, arguments: $0, on: [node]) })
        return renderer.commands
    }
}
