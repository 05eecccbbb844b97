import ClusterModel
import Deployment
import Facts
import Localization
import Platform

/// Checks what a server changes, besides the intended entries, when it rewrites its config or ACL file.
///
/// The server creates a new file with mode 644, less its umask, which may expose the passwords in the file.
struct ConfigFileCheck: SafetyCheck {
    let gate: Gate

    func judge(_ effects: Effects, into verdict: inout Gate.Verdict) {
        for (node, command) in effects.rewrites {
            guard let path = path(writtenBy: command, on: node) else { continue }
            let wasStopped = deployment.hosts.stopped[node]?.configFile != nil
            if wasStopped || deployment.files.hasReadFile(of: node, for: command.savedFile) {
                verdict.rewrittenFiles.append(Gate.RewrittenFile(node: node, path: path))
            } else {
                verdict.mayChangeFileMode = true
            }

            let intended = deployment.changedEntries[node, default: []]
            let protections = deployment.files.protections(in: command.savedFile, on: node)
            let ended = protections.filter { !intended.contains($0.entry) }
            guard !ended.isEmpty else { continue }
            verdict.relaxations.formUnion(ended.map(\.relaxation))
            let entries = language.names(ended.map(\.entry.description))
            verdict.warn(
                language.localized(
                    "\(node) runs with less persistence or more access than its file, and will save that: \(entries)"
                )
            )
        }
    }

    /// Nil if the server has no such file.
    private func path(writtenBy command: Action, on node: NodeName) -> String? {
        guard let server = deployment[node] else { return deployment.hosts.stopped[node]?.configFile }
        let name = command == .saveUsers ? server["aclfile"] : server.configFile
        guard let name, !name.isEmpty else { return nil }
        return server["dir"].map { FilePath.absolute(name, in: $0) } ?? name
    }
}
