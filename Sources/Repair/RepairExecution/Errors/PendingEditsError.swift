package import ClusterModel
package import Gate
package import RepairPlanning

/// Edits that a server has not loaded from its files can't be preserved.
package enum PendingEditsError: Error {
    case fileNotRead(NodeName, action: Action)
    case wouldBeErased(UnloadedEdits)
    case comparisonFailed(NodeName, error: any Error)
    case backupFailed(NodeName, path: String, cause: RepairError)
    case notPutBack([RepairError])
    case failoverUnconfirmed(Condition)
    case leftInBackup(NodeName, path: String)
}

extension PendingEditsError: CustomStringConvertible {
    package var description: String {
        switch self {
        case .fileNotRead(let node, let action):
            "\(action.argv.shown) was not sent, because the file of \(node) can't be checked for pending edits. Run the "
                + "command as the same user and with the same options as the first run, such as --ssh"
        case .wouldBeErased(let objection):
            objection.description
        case .comparisonFailed(let node, let error):
            "the files of \(node) can't be checked for pending edits: \(error)"
        case .backupFailed(let node, let path, let cause):
            "the failover would overwrite pending edits in \(path) of \(node), and the backup of "
                + "that file failed: \(cause). Add --sudo, or restart the edited replicas first"
        case .notPutBack(let failures):
            failures.map(\.description).joined(separator: "; ")
        case .failoverUnconfirmed(let check):
            "the step ran, but rcdoctor could not confirm that \(check)"
        case .leftInBackup(let node, let path):
            "the pending edits of \(node) are saved in \(path) until --resume puts them back"
        }
    }
}
