import ClusterModel
import Diagnosis
import Examination
import Facts
import Gate
import Hosts
import RuleFormat
import Rules

/// Corrects a line of a config file on the node's host, and starts the server that failed to start with it.
struct CorrectFile: Procedure {
    static let name = "correct-file"
    static let stage = RepairStage.answers
    static let columns: [[String]] = [["node", "file", "line", "text", "nearest"]]

    func plan(_ finding: Finding, in examination: Examination) -> ProcedureResult {
        guard let node = finding.row["node"]?.nodeName, examination.hosts.canAccessHost(of: node),
            let edit = edits(finding).first
        else { return ProcedureResult() }
        var step = RepairStep(finding, on: node, title: edit.title, action: .onHost(.edit(edit, backup: nil)))
        step.undo = Undo(.onHost(.restore(edit, backup: "")))
        step.verification.resolutionTimeout = .seconds(10)
        // A file may have several such lines: the server starts when the last one is correct.
        let last = examination.diagnosis.unfilteredFindings.last { other in
            other.rule.id == finding.rule.id && other.row["node"]?.nodeName == node
        }
        let start = last?.id == finding.id ? Recovery(examination, selected: [finding]).plan().steps : []
        return ProcedureResult(steps: [step] + start)
    }

    func edits(_ finding: Finding) -> [FileStep] {
        let row = finding.row
        guard let line = row["line"]?.integer, let name = row["text"]?.text else { return [] }
        if name == ConfigFile.proseCode {
            return finding.edit(.commentOut(line: Int(line)), title: "turn a line of plain text into a comment")
        }
        guard let nearest = row["nearest"]?.text else { return [] }
        return finding.edit(
            .rename(line: Int(line), from: name, to: nearest),
            title: "correct a probable typo in the directive"
        )
    }
}
