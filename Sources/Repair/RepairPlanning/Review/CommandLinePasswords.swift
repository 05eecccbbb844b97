import ClusterModel
import ConfigFiles
import Deployment
import Examination
import Facts
import Gate
import HostAccess
import Hosts
import Localization

extension RepairPlan {
    /// Keeps the passwords of each server's command line out of its config file; a part of ``PlanReview``.
    ///
    /// A rewrite that would save such a password under another name is replaced with advice. rcdoctor also writes the
    /// entries itself if the server would save a setting wrongly.
    mutating func omitCommandLinePasswords(in examination: Examination, files: ConfigEdits) {
        var kept: [RepairStep] = []
        for var step in steps {
            let isChosen = step.parameters.fileRewrite?.savesPasswords == true
            let isRewrite = step.action == .rewriteConfig
            let omitted = isRewrite && !isChosen ? passwordsToOmit(from: step, after: kept, in: examination) : []
            let mayEdit = isRewrite && files.hasReadFile(of: step.node, for: step.action.savedFile)
            guard !omitted.isEmpty || mayEdit && examination.settingHarmedByRewrite(on: step.node) != nil else {
                kept.append(step)
                continue
            }
            var unchanged = omitted.map(ConfigEntry.setting)
            if omitted.contains("requirepass"), !changesDefaultUser(on: step.node) {
                unchanged.append(.user("default"))
            }
            // The other steps rely on a file that has all running values, as after CONFIG REWRITE.
            var rewrite = step.parameters.fileRewrite ?? .nothing
            rewrite.writes = files.differingEntries(of: step.node, for: step.action.savedFile).union(rewrite.changes)
                .filter { !unchanged.contains($0.line) }.sorted()
            step.impact.warning = files.note(
                on: step.action,
                at: step.node,
                except: unchanged,
                in: examination.language
            )
            let secrets = omitted.compactMap { examination.vault[step.node, $0] }
            let copy = rewrite.writes?.compactMap(\.settingName).first { name in
                examination.password(name, on: step.node, after: kept).map(secrets.contains) == true
            }
            step.parameters.fileRewrite = rewrite
            guard let copy else {
                kept.append(step)
                continue
            }
            let text = examination.language.localized(
                """
                \(step.node) probably has its password on the command line, so rcdoctor does not write it to the \
                config file. Add --\(copy) to that command line, or a restart will undo this change.
                """
            )
            advice.append(Advice(about: step, text: text))
        }
        steps = kept
    }

    private func changesDefaultUser(on node: NodeName) -> Bool {
        let changed = steps.filter { $0.node == node }.flatMap(\.actions).flatMap(\.changedEntries)
        return maintenance?.passwordRequest?.user == "default" || changed.contains(.user("default"))
    }

    /// The passwords of the command line that the server still has at a rewrite.
    private func passwordsToOmit(from rewrite: RepairStep, after earlier: [RepairStep], in examination: Examination)
        -> [String]
    {
        let node = rewrite.node
        let newPassword = maintenance?.passwordRequest.flatMap { examination.vault[$0.newWord] }
        return examination.commandLinePasswords(of: node).filter { name in
            let password = examination.password(name, on: node, after: earlier)
            guard password == examination.vault[node, name] else { return false }
            // An earlier run of the request may have set the password.
            if let newPassword { return password != newPassword }
            return rewrite.origin != .request(.resume) && rewrite.origin != .request(.undo)
                || rewrite.parameters.fileRewrite?.changes.contains(.setting(name)) != true
        }
    }
}

extension Examination {
    /// The value of a password setting once these steps have run.
    fileprivate func password(_ name: String, on node: NodeName, after steps: [RepairStep]) -> Secret? {
        for case .set(name, let word) in steps.filter({ $0.node == node }).flatMap(\.actions).reversed() {
            return vault[word]
        }
        return vault[node, name]
    }

    private static let passwordSettings = [
        "masterauth", "requirepass", "tls-client-key-file-pass", "tls-key-file-pass",
    ]

    /// The password settings that a server's config file lacks, and that its command line has or may have.
    ///
    /// CONFIG REWRITE would copy such a password into the file. There it also overrides the next password on the
    /// command line, because the rewrite adds a line for the default user.
    func commandLinePasswords(of node: NodeName) -> [String] {
        guard let saved = hosts.savedCredentials(of: node), let server = deployment.running(node) else { return [] }
        let size = server.commandLine(bytes: hosts.process(of: node)?.argumentBytes)
        return Self.passwordSettings.filter { name in
            guard let running = vault[node, name], !running.isEmpty, running != saved.password(name) else {
                return false
            }
            if let arguments = hosts.containers[node]?.start.settingNames { return arguments.contains(name) }
            // A password that is in the file may have been edited since the start.
            if saved.password(name).isEmpty, !server.changes.mayIncludeSettings { return true }
            guard size.isKnown else { return saved.password(name).isEmpty }
            return size.mayInclude(name, valueBytes: running.reveal().utf8.count)
        }
    }

}
