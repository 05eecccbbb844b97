import ClusterModel
import Deployment
import Diagnosis
import Examination
import Gate
import Localization
import RuleFormat
import Rules

/// Writes the commands of an upgrade with the operator's connection options.
struct UpgradeCommands {
    private let facts: AdviceFacts

    init(_ examination: Examination) { facts = AdviceFacts(examination) }

    var language: Language { facts.language }
    var isInContainers: Bool { !labels.isEmpty }
    private var labels: NodeLabels { facts.examination.diagnosis.labels }

    /// Replaces CLIENT PAUSE WRITE for a version before 6.2.
    var stopWriters: UpgradeInstruction {
        UpgradeInstruction(
            language.localized(
                "Stop all writing clients until this server has restarted. Versions before 6.2 can't pause writes."
            )
        )
    }

    func drain(_ node: NodeName) -> UpgradeInstruction {
        maintenance("drain", of: node, options: ["--for-upgrade", "--apply", "--yes"])
    }

    func okToStop(_ node: NodeName) -> UpgradeInstruction { maintenance("ok-to-stop", of: node, options: []) }

    /// Replaces ``okToStop(_:)`` for a replica without a config file, whose next role `ok-to-stop` can't verify.
    func okToStop(replicaWithoutConfigFile node: NodeName) -> [UpgradeInstruction] {
        let text = language.localized(
            "Make sure that the server will start with --replicaof and this master's address:"
        )
        return [
            UpgradeInstruction(text, commands: [client(["CONFIG", "GET", "slaveof"], on: node)]),
            maintenance("ok-to-stop", of: node, options: ["--no-restart-check"]),
        ]
    }

    /// Checks that no command from a master or an AOF has failed on these nodes.
    func checkForRejectedWrites(on nodes: [NodeName]) -> UpgradeInstruction {
        UpgradeInstruction(
            language.localized("Continue only if unexpected_error_replies is 0. Otherwise, writes are missing:"),
            commands: nodes.map { node in client(["INFO", "stats"], on: node) }
        )
    }

    /// The command line of redis-cli that sends one command to a node.
    func client(_ arguments: [String], on node: NodeName) -> String {
        var renderer = CommandRenderer(facts: facts)
        renderer.write([Instruction.Action(.cli, arguments: arguments, on: [node])])
        return renderer.commands.joined()
    }

    /// A command line of rcdoctor; `arguments` must be quoted for a shell.
    func rcdoctor(_ subcommand: String, targets: [NodeName], arguments: [String]) -> String {
        let connection = facts.examination.commandLine
        // Containers are selected by options.
        let addresses = isInContainers ? [] : targets.map(\.text).map(ShellWord.quoted)
        return connection.command(subcommand, arguments: addresses + arguments + connection.scopeOptions)
    }

    private func maintenance(_ subcommand: String, of node: NodeName, options: [String]) -> UpgradeInstruction {
        let sentinel = facts.examination.deployment.copies.sentinels.first { sentinel in
            sentinel.master == node || sentinel.members.contains(node)
        }
        // Unlike its address, the name of a container survives a restart.
        let arguments = [ShellWord.quoted(labels[node]), "--wait", "2m"] + options
        let command = rcdoctor(subcommand, targets: [sentinel?.node ?? node], arguments: arguments)
        return UpgradeInstruction(commands: [command])
    }
}
