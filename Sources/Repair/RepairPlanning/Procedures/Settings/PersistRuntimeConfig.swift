import ClusterModel
import Deployment
import Diagnosis
import Examination
import Facts
import Gate
import Hosts
import Localization
import RuleFormat
import Rules

/// Persists runtime settings that were never in the file.
///
/// Where the file was edited since, or has a password that the server lacks, only a person knows which one is meant,
/// unless the rest of the cluster settles it.
struct PersistRuntimeConfig: Procedure {
    static let name = "keep-running"
    static let stage = RepairStage.settings
    static let columns: [[String]] = [["is_new", "node"], ["is_new", "node", "name", "file", "place"]]

    func plan(_ finding: Finding, in examination: Examination) -> ProcedureResult {
        if let result = planForIncludedFile(finding, in: examination) { return result }
        // Don't persist a value that another finding flags as wrong.
        guard let node = examination.deployment.running(finding.row["node"]?.nodeName), finding.causedBy == nil,
            !mayBeHarmful(finding, in: examination),
            finding.row["is_new"]?.integer == 1 || isOnlyFileWithOtherPassword(finding, in: examination)
        else { return ProcedureResult() }
        var step = RepairStep(finding, on: node.name, title: "persist the running settings", action: .rewriteConfig)
        step.verification.resolutionTimeout = .seconds(10)
        let language = finding.rule.language
        if let name = finding.row["name"]?.text, examination.commandLinePasswords(of: node.name).contains(name) {
            step.parameters.fileRewrite = FileRewrite(savesPasswords: true)
            let title = language.localized(
                "write \(name) to the config file of \(node.name), unless the server's command line has that password"
            )
            return ProcedureResult(options: [RepairOption(title: title, steps: [step])])
        }
        let files = examination.deployment.files
        if let choice = FileOrRunningChoice(saving: step, files: files, for: finding, in: examination) {
            return ProcedureResult(options: choice.options)
        }
        guard finding.row["is_new"]?.integer != 1, files.mayBeEdited(.config, of: node.name) == true
        else { return ProcedureResult(steps: [step]) }
        // The other password may be the first step of a rotation.
        let title = language.localized(
            "replace the password in the config file of \(node.name) with the password that the server uses now"
        )
        return ProcedureResult(options: [RepairOption(title: title, steps: [step])])
    }

    /// Handles a setting from an included file, which CONFIG REWRITE does not change; nil for other settings.
    private func planForIncludedFile(_ finding: Finding, in examination: Examination) -> ProcedureResult? {
        guard let node = finding.row["node"]?.nodeName, let name = finding.row["name"]?.text,
            let main = finding.row["file"]?.text,
            let place = finding.row["place"]?.text, let colon = place.lastIndex(of: ":"), place[..<colon] != main
        else { return nil }
        let vault = examination.vault
        let isOnlyDifference =
            examination.diagnosis.unfilteredFindings.count { $0.rule.id == finding.rule.id && $0.nodes.first == node }
            == 1
        guard name == "masterauth", isOnlyDifference, examination.hosts.localNodes.contains(node),
            vault[node, name]?.isEmpty == false, vault[node, name] == vault[node, "requirepass"],
            let server = examination.deployment.running(node),
            let accepted = examination.acceptedPassword(at: [server]),
            vault[accepted] == vault[node, name]
        else {
            return ProcedureResult(advice: [
                "Correct \(name) in \(place). \(node) will load that value at its next start, and CONFIG "
                    + "REWRITE does not update included files."
            ])
        }
        let title = "correct the password in this included file, which overrides the main config file"
        let change = FileStep.Edit.copySecret(name: name, from: "requirepass", ofFile: main)
        let edit = FileStep(
            rule: finding.rule.id,
            finding: finding.id,
            title: title,
            file: String(place[..<colon]),
            edit: change,
            risk: .safe
        )
        var step = RepairStep(finding, on: node, title: title, action: .onHost(.edit(edit, backup: nil)))
        step.undo = Undo(.onHost(.restore(edit, backup: "")))
        step.verification.resolutionTimeout = .seconds(10)
        return ProcedureResult(steps: [step])
    }

    /// Whether the node has an error or a suspect setting, which persisting its settings might make permanent.
    private func mayBeHarmful(_ finding: Finding, in examination: Examination) -> Bool {
        guard finding.ownSeverity == .notice else { return false }
        return examination.diagnosis.unfilteredFindings.contains {
            $0.nodes.first == finding.nodes.first && ($0.ownSeverity >= .error || $0.rule.isSuspect)
        }
    }

    /// Whether a restart would lock the node out, as its file lacks the passwords of all servers and most other files.
    private func isOnlyFileWithOtherPassword(_ finding: Finding, in examination: Examination) -> Bool {
        guard let name = finding.row["name"]?.text else { return false }
        let nodes = examination.deployment.queried
        let sent = Set(nodes.map { examination.vault[$0.name, "masterauth"] })
        let areAlike =
            sent.count == 1 && !sent.contains(nil) && Set(nodes.map(examination.requiresPassword)).count == 1
            && examination.acceptedPassword(at: nodes) != nil
        let odd = examination.diagnosis.unfilteredFindings.count {
            $0.rule.id == finding.rule.id && $0.row["name"]?.text == name
        }
        return areAlike && odd * 2 < nodes.count
    }
}

/// Persists users to the aclfile, or else the config file.
struct PersistUsers: Procedure {
    static let name = "keep-users"
    static let stage = RepairStage.settings
    static let columns: [[String]] = [["is_new", "node"]]

    func plan(_ finding: Finding, in examination: Examination) -> ProcedureResult {
        guard let node = examination.deployment.running(finding.row["node"]?.nodeName),
            finding.row["is_new"]?.integer == 1
        else {
            return ProcedureResult()
        }
        var step = RepairStep(finding, on: node.name, title: "persist the users", action: node.saveUsersAction)
        step.verification.resolutionTimeout = .seconds(10)
        let files = examination.deployment.files
        let choice = FileOrRunningChoice(saving: step, files: files, for: finding, in: examination)
        return choice.map { ProcedureResult(options: $0.options) } ?? ProcedureResult(steps: [step])
    }
}
