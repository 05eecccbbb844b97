import ClusterModel
import Deployment
import Diagnosis
import Examination
import Facts
import Gate
import Rules

/// Copies a function library to the masters that lack it, without replacing a different library of the same name.
struct CopyLibrary: Procedure {
    static let name = "copy-library"
    static let stage = RepairStage.settings
    static let columns: [[String]] = [["different", "holder", "lacking_nodes", "library"]]

    func plan(_ finding: Finding, in examination: Examination) -> ProcedureResult {
        guard let library = finding.row["library"]?.text,
            let holder = examination.deployment.running(finding.row["holder"]?.nodeName),
            let lacking = finding.row["lacking_nodes"]?.text
        else { return ProcedureResult() }
        var result = ProcedureResult()
        for name in lacking.split(separator: ",").map(String.init).sorted() {
            guard let node = examination.deployment.running(NodeName(name)) else { continue }
            var step = RepairStep(
                finding,
                on: node.name,
                title: "copy the library from \(holder.name)",
                action: .loadLibrary(.libraryCode(node: holder.name, library: library))
            )
            step.undo = Undo(.deleteLibrary(library))
            result.steps.append(step)
        }
        if finding.row["different"]?.integer == 0, !result.steps.isEmpty {
            result.steps[result.steps.count - 1].verification.resolutionTimeout = .seconds(10)
        } else if finding.row["different"]?.integer != 0 {
            result.advice.append(
                "The masters have different versions of the library \"\(library)\". Load the correct version on "
                    + "every master with FUNCTION LOAD REPLACE."
            )
        }
        return result
    }
}
