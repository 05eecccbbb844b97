import ClusterModel
import Deployment
package import Diagnosis
package import Examination
import Facts
import Gate
import Hosts
import Localization
import RuleFormat
import Rules

/// Backs up the RDB file of a running server that may have keys which the server no longer has in memory.
struct BackUpRDBFile: Procedure {
    static let name = "back-up-rdb-file"
    static let stage = RepairStage.answers
    static let columns = [["node"]]

    func plan(_ finding: Finding, in examination: Examination) -> ProcedureResult {
        guard let node = finding.row["node"]?.nodeName, examination.hosts.canAccessHost(of: node),
            examination.deployment.copies[node].onDisk.place == .rdb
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
    package var manualBackup: NextStep? { findingsWithoutBackup.first.map { manualStep(for: $0) } }

    /// The request for the host access with which rcdoctor can back up such a file; nil if that has been tried.
    var requestForBackup: NextStep? {
        guard !nodesAwaitingBackup.isEmpty else { return nil }
        let text = language.localized(
            """
            Some keys may exist only in the RDB file of \(language.names(nodesAwaitingBackup)). Let rcdoctor back it up \
            over SSH before the next save overwrites it:
            """
        )
        var step = NextStep(text, command: command(adding: ["--ssh"]))
        step.alternative = repairsAwaitingBackup.first.map { finding in
            NextStep.Alternative(
                language.localized("Only if you have copied that file, or don't need it, close the open slot:"),
                command: command(adding: ["--only", finding.rule.id])
            )
        }
        return step
    }

    /// The open slots that are the only evidence for such a file, unless they make requests fail.
    var repairsAwaitingBackup: [Finding] {
        let nodes = nodesAwaitingBackup
        return diagnosis.unmutedFindings.filter { finding in
            finding.rule.symptomOf.contains("migration") && finding.ownSeverity < .error
                && finding.nodes.contains(where: nodes.contains)
        }
    }

    private var nodesAwaitingBackup: [NodeName] {
        guard commandLine.optionForMoreFiles == "--ssh" else { return [] }
        let nodes = findingsWithoutBackup.filter { !$0.isMuted }.compactMap(\.nodes.first)
        return nodes.filter { !hosts.canAccessHost(of: $0) }
    }

    private var findingsWithoutBackup: [Finding] {
        diagnosis.unfilteredFindings.filter { finding in
            finding.usesProcedure(named: BackUpRDBFile.name) && BackUpRDBFile().plan(finding, in: self).steps.isEmpty
        }
    }
}
