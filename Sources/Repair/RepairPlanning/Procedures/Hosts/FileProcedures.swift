import Diagnosis
import Examination
import Facts
import Gate
import RuleFormat
import Rules

/// A repair that exists only as an edit of files, for nodes that are stopped.
protocol FileProcedure: Procedure {}

extension FileProcedure {
    static var stage: RepairStage { .settings }
    func plan(_ finding: Finding, in examination: Examination) -> ProcedureResult { ProcedureResult() }
}

struct EnableClusterMode: FileProcedure {
    static let name = "enable-cluster-mode"
    static let columns = [["file"]]

    func edits(_ finding: Finding) -> [FileStep] {
        finding.edit(.set(name: "cluster-enabled", value: "yes"), title: "enable cluster mode, as on the other nodes")
    }
}

/// Adds requirepass or masterauth to a file that has only one of them, with the same value.
struct CompletePasswords: FileProcedure {
    static let name = "complete-passwords"
    static let columns = [["file", "absent", "present", "place"]]

    func edits(_ finding: Finding) -> [FileStep] {
        let row = finding.row
        guard let file = row["file"]?.text, let absent = row["absent"]?.text, let present = row["present"]?.text else {
            return []
        }
        let place = row["place"]?.text.map { String($0[..<($0.lastIndex(of: ":") ?? $0.endIndex)]) } ?? file
        let title = "make requirepass and masterauth match, because a master may become a replica"
        return finding.edit(.copySecret(name: absent, from: present, ofFile: place), title: title)
    }
}

struct RebuildNodesConf: FileProcedure {
    static let name = "rebuild-nodes-conf"
    static let columns = [["file", "peer_file", "own_id"]]

    func edits(_ finding: Finding) -> [FileStep] {
        guard let peer = finding.row["peer_file"]?.text, let id = finding.row["own_id"]?.text else { return [] }
        let title = "rebuild the file from another node's nodes.conf, including its config epochs"
        return finding.edit(.rebuild(peer: peer, nodeID: id), title: title)
    }
}

extension Finding {
    /// An edit of the file in the column `file`; none if that is NULL.
    func edit(_ edit: FileStep.Edit, title: String) -> [FileStep] {
        guard let file = row["file"]?.text else { return [] }
        return [FileStep(rule: rule.id, finding: id, title: title, file: file, edit: edit, risk: .safe)]
    }
}
