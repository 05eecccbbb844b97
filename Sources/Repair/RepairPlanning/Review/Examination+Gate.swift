package import ClusterModel
import Deployment
package import Diagnosis
package import Examination
package import Gate
import Hosts
import RuleFormat

extension Gate {
    package init(_ examination: Examination) {
        self.init(
            examination.deployment,
            blockers: examination.diagnosis.blockers,
            language: examination.language,
            vault: examination.vault,
            remedies: examination
        )
    }

    /// Computes the verdict on a step, whose action runs after the settings in the same transaction.
    package func evaluate(_ step: RepairStep) -> Verdict {
        var gate = self
        for setting in step.precedingSettings { gate.apply(setting, on: step.node) }
        var terms = Terms.none
        terms.pausesOldMaster = step.parameters.handover != nil
        terms.upgradesOldMaster = step.parameters.isForUpgrade
        terms.endsOutage = step.parameters.endsOutage
        terms.successors = step.parameters.handover?.possibleSuccessors
        terms.addsMember = step.parameters.addsMember
        terms.restoresEarlierState = step.origin == .request(.undo)
        return gate.evaluate(step.action, on: step.node, terms: terms)
    }
}

extension Examination: Remedies {
    package func command(endingLeaseOf nodes: [NodeName]) -> String {
        let release = RepairRequest(maintenance: .release(NodeSelection(nodes: nodes)))
        return release.command(for: targets, connection: commandLine, applies: true, options: commandLine.scopeOptions)
    }

    package func advice(toSaveBy action: Action, on node: NodeName) -> [Instruction] {
        var gate = AdviceGate(AdviceFacts(self))
        let save = Instruction.Action(.run, arguments: action.argv.map(\.shown), on: [node])
        return gate.render([Instruction("", actions: [save])], for: nil)
    }

    package func canSave(by action: Action, on node: NodeName) -> Bool {
        SettingOrigin(of: node, examination: self)?.isEphemeral(action) != true
            && (action == .saveUsers || deployment.running(node)?.configFile?.isEmpty != true)
    }

    package func commands(removing difference: ReceiverDifference) -> [String] {
        let node = difference.receiver
        switch difference.kind {
        case .otherUser(let user), .exposingUser(let user):
            return commands(aligning: user, of: difference)
        case .otherLibrary(let name):
            // The rebalance then copies the holder's library. Where clients call a library, either version may be right.
            guard deployment.running(node)?.servedSlots.isEmpty == true else { return [] }
            return clientCommands([["FUNCTION", "DELETE", name]], on: node)
        case .otherFileAfterRestart(let name) where SettingRestriction(of: name) != nil:
            return clientCommands([["CONFIG", "REWRITE"]], on: node)
        case .otherPassword, .missingModules: return []
        case .turnsClientsAway, .stopsEvicting, .startsEvicting, .noAOF, .otherFileAfterRestart, .noRDB:
            return difference.settings.filter { !$0.needsRestart }.flatMap { setting in
                guard SettingRestriction(of: setting.name) != nil else {
                    return [command(setting: setting.name, to: setting.value, on: node)]
                }
                let change = ["CONFIG", "SET", setting.name, setting.value]
                return clientCommands([change, ["CONFIG", "REWRITE"]], on: node)
            }
        }
    }

    private func command(setting name: String, to value: String, on node: NodeName)
        -> String
    {
        let line = commandLine
        // Before it enables persistence, `set` has to see that no unloaded file is in the way.
        let needsShell = line.optionForMoreFiles == "--ssh" && !hosts.canAccessHost(of: node)
        return line.command(
            "set",
            arguments: [node.text, name, value, "--node", node.text, "--apply"].map(ShellWord.quoted),
            trailing: needsShell ? ["--ssh"] : []
        )
    }

    private func commands(aligning user: String, of difference: ReceiverDifference)
        -> [String]
    {
        let node = difference.receiver
        guard let holder = deployment.running(difference.holder), let hasUser = holder.hasUser(user),
            ShellLine.accepts(user)
        else { return [] }
        let hasACLFile = deployment.running(node)?.hasACLFile == true
        let save = hasACLFile ? ["ACL", "SAVE"] : ["CONFIG", "REWRITE"]
        guard hasUser else { return clientCommands([["ACL", "SETUSER", user, "off"], save], on: node) }
        let renderer = CommandRenderer(facts: AdviceFacts(self))
        let name = ShellWord.quoted(user)
        let copy =
            "\(renderer.client(for: holder.name)) ACL LIST | awk -v u=\(name) '$2 == u' | cut -d ' ' -f 3- | "
            + "(set -f; read -r rules && \(renderer.client(for: node)) ACL SETUSER \(name) reset $(printf %s \"$rules\"))"
        return [copy] + clientCommands([save], on: node)
    }
}
