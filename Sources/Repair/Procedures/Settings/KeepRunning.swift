import ClusterModel
import Collectors
import Diagnosis
import Examination
import Facts
import RuleFormat
import Rules

/// Writes down what runs, where the file has never had it.
///
/// Where the file was edited since, or has a password that the server lacks, only a person knows which one is meant, unless
/// the rest of the cluster tells.
struct KeepRunning: Procedure {
    static let name = "keep-running"
    static let stage = RepairStage.settings

    func plan(_ finding: Finding, _ examination: Examination) -> ProcedureResult {
        // What another finding calls a mistake is not to be made permanent.
        guard let node = examination.member(finding.row["node"]?.text), finding.causedBy == nil,
            finding.row["is_new"]?.integer == 1 || isOnlyFileWithOtherPassword(finding, examination)
        else { return ProcedureResult() }
        var step = RepairStep(finding, on: node, "persist the running settings", .plain("CONFIG", "REWRITE"))
        step.goneWithin = 10_000
        return ProcedureResult(steps: [step])
    }

    /// All nodes run with the same passwords, and the files of most have them: this one would be locked out by a restart.
    private func isOnlyFileWithOtherPassword(_ finding: Finding, _ examination: Examination) -> Bool {
        guard let name = finding.row["name"]?.text else { return false }
        let nodes = examination.sample.nodes
        let areAlike = ["requirepass", "masterauth"].allSatisfy { name in
            let passwords = nodes.map { examination.vault[$0.name, name] }
            return passwords.allSatisfy { $0 != nil && $0 == passwords.first }
        }
        let odd = examination.diagnosis.findings.count { $0.rule.id == finding.rule.id && $0.row["name"]?.text == name }
        return areAlike && odd * 2 < nodes.count
    }
}

/// Writes users down where they are kept: the aclfile, else the config file.
struct KeepUsers: Procedure {
    static let name = "keep-users"
    static let stage = RepairStage.settings

    func plan(_ finding: Finding, _ examination: Examination) -> ProcedureResult {
        guard let node = examination.member(finding.row["node"]?.text), finding.row["is_new"]?.integer == 1 else {
            return ProcedureResult()
        }
        // Whether a user of this node alone is to stay is for a person to say.
        let isExtra = examination.diagnosis.findings.contains {
            $0.rule.id == "auth/acl-users-drift" && $0.row["node"]?.text == node.name && $0.row["how"]?.text == "extra"
        }
        if isExtra { return ProcedureResult() }
        var step = PersistUsers.step(finding, node)
        step.undo = []
        step.undoLast = false
        step.goneWithin = 10_000
        return ProcedureResult(steps: [step])
    }
}
