import Collectors
import Diagnosis
import Examination
import Facts
import RuleFormat
import Rules

/// Corrects a line of a config file on the node's machine, and starts the server that failed to start with it.
struct CorrectFile: Procedure {
    static let name = "correct-file"
    static let stage = RepairStage.answers

    func plan(_ finding: Finding, _ examination: Examination) -> ProcedureResult {
        guard let node = finding.row["node"]?.text, examination.sample.machines.isOpen(node),
            let edit = FilePlanner.step(finding), case .rename = edit.edit
        else { return ProcedureResult() }
        let work = MachineWork.edit(edit, backup: nil)
        var step = RepairStep(
            rule: finding.rule.id,
            findings: [finding.id],
            title: edit.title,
            node: node,
            run: work.words,
            risk: .safe
        )
        step.machine = work
        step.undo = MachineWork.restore(edit, backup: "").words
        step.goneWithin = 10_000
        // A file may have several such lines: the server starts when the last one is correct.
        let last = examination.diagnosis.findings.last { other in
            other.rule.id == finding.rule.id && other.row["node"]?.text == node
        }
        let start = last?.id == finding.id ? StartServer.step(finding, examination) : nil
        return ProcedureResult(steps: [step] + [start].compactMap { $0 })
    }
}
