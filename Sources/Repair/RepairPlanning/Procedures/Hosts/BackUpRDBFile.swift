import Derivations
package import Diagnosis
package import Examination
import Facts
import Hosts
import Rules

/// Backs up the RDB file of a running server that may have keys which the server no longer has in memory.
struct BackUpRDBFile: Procedure {
    static let name = "back-up-rdb-file"
    static let stage = RepairStage.answers
    static let columns = [["node"]]

    func plan(_ finding: Finding, in examination: Examination) -> ProcedureResult {
        guard let node = finding.row["node"]?.nodeName, examination.hosts.canAccessHost(of: node),
            examination.copies[node].onDisk.place == .rdb
        else { return ProcedureResult() }
        var step = RepairStep(
            finding,
            on: node,
            title: "back up the RDB file before the next save overwrites it",
            action: .saveCopy
        )
        step.parameters.backsUpDataFiles = true
        return ProcedureResult(steps: [step])
    }
}

extension Examination {
    /// The advice for an RDB file that rcdoctor can't back up from here; nil if no such file is in danger.
    ///
    /// A repair may remove the evidence for the finding, so the advice must be kept for the final report.
    package var manualBackup: NextStep? {
        let finding = diagnosis.unfilteredFindings.first { finding in
            finding.usesProcedure(named: BackUpRDBFile.name) && BackUpRDBFile().plan(finding, in: self).steps.isEmpty
        }
        return finding.map { manualStep(for: $0) }
    }
}
