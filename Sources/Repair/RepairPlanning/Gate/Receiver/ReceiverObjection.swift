import ClusterModel
import Diagnosis
import Examination
import Hosts
package import Localization
import RuleFormat
import Samples

/// Differences between a holder of keys and their receiver, with the commands that remove them.
///
/// The commands are written only when they are printed, because most verdicts never are.
package struct ReceiverObjection: Refusal {
    let differences: [ReceiverDifference]
    /// Nil if nothing but the datasets is known.
    let examination: Examination?

    package func text(in language: Language) -> String {
        let reasons = language.sentences(distinct.map { $0.text(in: language) } + restartNotes(in: language))
        let commands = commands
        guard !commands.isEmpty else { return reasons }
        let request = language.localized("To remove the difference:")
        return ([reasons, request] + commands.map { "  " + $0 }).joined(separator: "\n")
    }

    /// Shell commands, in the order in which they are to run.
    var commands: [String] {
        guard let examination else { return [] }
        return distinct.flatMap { commands(removing: $0, in: examination) }.withoutDuplicates
    }

    /// Each master that gives slots to a receiver shows the same difference.
    private var distinct: [ReceiverDifference] {
        differences.grouped { [AnyHashable($0.receiver), AnyHashable($0.kind)] }.compactMap(\.first)
    }

    private static func needsRestart(_ setting: ReceiverDifference.Setting) -> Bool {
        SettingRestriction(of: setting.name) == .needsRestart
    }

    private func restartNotes(in language: Language) -> [String] {
        distinct.flatMap { difference in
            difference.settings.filter(Self.needsRestart).map {
                language.localized(
                    "Put \"\($0.name) \($0.value)\" into the config file of \(difference.receiver), and restart that server."
                )
            }
        }
    }

    private func commands(removing difference: ReceiverDifference, in examination: Examination) -> [String] {
        let node = difference.receiver
        switch difference.kind {
        case .otherUser(let user), .exposingUser(let user):
            return commands(aligning: user, of: difference, in: examination)
        case .otherLibrary(let name):
            // The rebalance then copies the holder's library. Where clients call a library, either version may be right.
            guard examination.member(node)?.servedSlots.isEmpty == true else { return [] }
            return examination.clientCommands([["FUNCTION", "DELETE", name]], on: node)
        case .otherFileAfterRestart(let name) where SettingRestriction(of: name) != nil:
            return examination.clientCommands([["CONFIG", "REWRITE"]], on: node)
        case .otherPassword, .missingModules: return []
        case .turnsClientsAway, .stopsEvicting, .startsEvicting, .noAOF, .otherFileAfterRestart, .noRDB:
            return difference.settings.filter { !Self.needsRestart($0) }.flatMap { setting in
                guard SettingRestriction(of: setting.name) != nil else {
                    return [command(setting: setting.name, to: setting.value, on: node, in: examination)]
                }
                let change = ["CONFIG", "SET", setting.name, setting.value]
                return examination.clientCommands([change, ["CONFIG", "REWRITE"]], on: node)
            }
        }
    }

    private func command(setting name: String, to value: String, on node: NodeName, in examination: Examination)
        -> String
    {
        let line = examination.sample.commandLine
        // Before it enables persistence, `set` has to see that no unloaded file is in the way.
        let needsShell = line.optionForMoreFiles == "--ssh" && !examination.hosts.canAccessHost(of: node)
        return line.command(
            "set",
            arguments: [node.text, name, value, "--node", node.text, "--apply"].map(ShellWord.quoted),
            trailing: needsShell ? ["--ssh"] : []
        )
    }

    private func commands(aligning user: String, of difference: ReceiverDifference, in examination: Examination)
        -> [String]
    {
        let node = difference.receiver
        guard let holder = examination.member(difference.holder), let hasUser = holder.hasUser(user),
            ShellLine.accepts(user)
        else { return [] }
        let hasACLFile = examination.member(node)?.config?["aclfile"]?.text?.isEmpty == false
        let save = hasACLFile ? ["ACL", "SAVE"] : ["CONFIG", "REWRITE"]
        guard hasUser else { return examination.clientCommands([["ACL", "SETUSER", user, "off"], save], on: node) }
        let renderer = CommandRenderer(facts: AdviceFacts(examination))
        let name = ShellWord.quoted(user)
        let copy =
            "\(renderer.client(for: holder.name)) ACL LIST | awk -v u=\(name) '$2 == u' | cut -d ' ' -f 3- | "
            + "(set -f; read -r rules && \(renderer.client(for: node)) ACL SETUSER \(name) reset $(printf %s \"$rules\"))"
        return [copy] + examination.clientCommands([save], on: node)
    }
}
