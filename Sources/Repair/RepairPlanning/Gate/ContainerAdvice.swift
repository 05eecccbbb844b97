import ClusterModel
import Diagnosis
import Examination
import Facts
import Hosts
import Localization
import MachineAccess
import Nodes
import RuleFormat
import Rules

/// Adapts advice to servers in containers: its commands use Docker or Kubernetes, and it says where a change lasts.
struct ContainerAdvice {
    private let containers: [String: ServerContainer]
    /// The node that the advice is about; nil if it names none.
    private let node: String?
    private let fallback: ServerContainer
    private let examination: Examination
    private let language: Language

    /// Nil if no platform was asked.
    init?(about finding: Finding?, examination: Examination) {
        let listed = examination.machines.allContainers
        guard let any = listed.first(where: { $0.state == .running }) ?? listed.first else { return nil }
        let containers = examination.machines.containers
        self.containers = containers
        self.fallback = any
        self.examination = examination
        language = examination.language
        // The host name of a pod is its name.
        let machine = finding?.row["machine"]?.text
        node = finding?.nodes.first ?? containers.filter { $0.value.name == machine }.keys.min()
    }

    /// The container that the advice is about; nil if its node has none.
    private var subject: ServerContainer? { node.flatMap { containers[$0] } }

    private var origin: SettingOrigin {
        SettingOrigin(of: subject ?? fallback, server: node.flatMap { examination.member($0) }, language: language)
    }

    // MARK: - Prose

    /// The advice of a finding's rule, with its sections for containers.
    func advice(for finding: Finding, in topology: Topology) -> [String] {
        let usual = finding.advice(in: topology)
        return finding.advice(in: topology, on: .container(volumeAdvice: origin.volumeAdvice)).map { text in
            // Advice without commands, or with a wording for containers, is likely to ask for a change of the spec.
            annotated(text, mayChangeSpec: !usual.contains(text) || !text.contains("\n  "))
        }
    }

    /// The advice, followed by where the changes that it asks for belong: in a ConfigMap, a Secret, a Helm release.
    func annotated(_ advice: String, mayChangeSpec: Bool = false) -> String {
        let commands = advice.split(separator: "\n").filter { $0.hasPrefix("  ") }.map { String($0.dropFirst(2)) }
        let hasDirectives = commands.contains(where: MachineCommand.isDirective)
        var notes = origin.fileNotes(for: advice, hasDirectives: hasDirectives)
        let changes = ["CONFIG SET", "ACL SETUSER", "SENTINEL SET", " probe", " scale ", "sysctl -w net."]
        if notes.isEmpty, mayChangeSpec || hasDirectives || changes.contains(where: advice.contains),
            let note = origin.managerNote
        {
            notes.append(note)
        }
        if commands.contains(where: { $0.contains("PASSWORD") }), let note = origin.passwordNote { notes.append(note) }
        return ([advice] + notes).joined(separator: "\n")
    }

    /// Adds the connection options to each rcdoctor command in a sentence, since no container is reached without them.
    func rewritten(prose: String) -> String {
        guard prose.contains("rcdoctor ") else { return prose }
        return prose.replacing(/rcdoctor ([a-z]+)/) { examination.sample.commandLine.command(String($0.1)) }
    }

    // MARK: - Commands

    /// The comment that stands for a block of commands that were all left out.
    var omission: String { "# " + language.localized("left out: the command can't run in this container") }

    /// The command as it is run for a container, or a comment on what to do instead; nil if it is left out.
    func rewritten(_ command: AdviceCommand, as line: String) -> String? {
        switch command {
        case .calls(let calls): return client(line, call: calls.first)
        case .clusterTool: return client(line, call: nil)
        case .rcdoctor: return line.replacing(" --ssh", with: "")
        case .showLog(let isPrevious):
            guard let subject else { return listCommand }
            let hasPrevious = subject.platform == .kubernetes && subject.state == .running
            return shell(subject.logsCommand + ["--tail", "30"] + (isPrevious && hasPrevious ? ["--previous"] : []))
        case .start: return docker("start")
        case .restart(replacesContainers: false): return docker("restart")
        case .restart: return line
        // With options, ping measures the network.
        case .showState where !line.hasPrefix("ping -"): return describeCommand
        case .showState, .other: return platformCommand(for: line) ?? machineCommand(line)
        }
    }

    /// The kubectl or docker command that has the same effect; nil if there is none.
    private func platformCommand(for line: String) -> String? {
        if line.hasPrefix("redis-sentinel ") { return docker("start") }
        if line.hasPrefix("docker unpause ") { return docker("unpause") }
        if line.hasPrefix("kubectl -n "), fallback.platform == .kubernetes {
            return shell(fallback.tool) + " " + line.split(separator: " ").dropFirst(3).joined(separator: " ")
        }
        // Facts name the output of a container by the command that prints it.
        guard line.hasPrefix("grep "), let match = line.wholeMatch(of: /(.*) (?:LOGFILE|(?:kubectl|docker) logs \S+)/)
        else { return nil }
        return shell((subject ?? fallback).logsCommand) + " | " + match.1
    }

    private func machineCommand(_ line: String) -> String? {
        guard MachineCommand(line) != nil else { return line }
        // Wide gaps separate a command from a remark, or from "or" and an alternative.
        let parts = line.split(separator: "   ").map { String($0.drop { $0 == " " }) }.filter { !$0.isEmpty }
        let command = parts.count == 3 ? parts[2] : parts.first ?? line
        let isPod = fallback.platform == .kubernetes
        switch MachineCommand(command) {
        case .inspection: return exec(command, on: node)
        case .networkTest:
            // A test of the node's own address has to start somewhere else.
            let host = node.flatMap { Endpoint($0) }?.host ?? ""
            let isTarget = command.split { $0 == " " || $0 == ":" }.contains(host[...])
            let peer = containers.keys.filter { containers[$0]?.name != subject?.name && hasShell($0) }.min()
            return exec(command, on: isTarget ? peer ?? node : node)
        case .changeOfOwner where isPod: return comment(setting: "securityContext.fsGroup")
        case .changeOfOwner: return comment(onVolume: command)
        case .fileOperation: return exec(command, on: node) ?? comment(onVolume: command)
        case .namespacedSysctl(let setting):
            return comment(setting: "\(setting) (\(isPod ? "securityContext." : "")sysctls)")
        case .host where isPod:
            let debug = ["debug", "node/\(subject?.machine ?? "NODE")", "-it", "--profile=sysadmin", "--image=busybox"]
            return shell(fallback.tool + debug + ["--", "chroot", "/host", "sh", "-c", command])
        case .host: return "# " + language.localized("on the Docker host: \(command)")
        case .inapplicable, nil: return nil
        }
    }

    private func hasShell(_ node: String) -> Bool {
        containers[node]?.state == .running && examination.machines.canAccessMachine(of: node)
    }

    /// Runs a command in the shell of a node's container, or of one that the reader picks; nil if there is no shell.
    private func exec(_ command: String, on node: String?) -> String? {
        guard let node else {
            let target = fallback.platform == .docker ? ["CONTAINER"] : ["POD", "--"]
            return shell(fallback.tool + ["exec", "-i"] + target + ["sh", "-c", command])
        }
        return hasShell(node) ? containers[node].map { shell($0.execCommand() + ["sh", "-c", command]) } : nil
    }

    private func comment(setting: String) -> String { "# " + language.localized("set \(setting) in \(origin.owner)") }

    private func comment(onVolume command: String) -> String {
        "# " + language.localized("in a container that mounts its volume: \(command)")
    }

    private func docker(_ verb: String) -> String {
        guard let subject, subject.platform == .docker else { return describeCommand }
        return shell(subject.tool + [verb, subject.name])
    }

    private var listCommand: String {
        shell(fallback.tool + (fallback.platform == .docker ? ["ps", "--all"] : ["get", "pods", "-o", "wide"]))
    }

    /// The command that shows the container's state, such as why Kubernetes does not start it.
    private var describeCommand: String {
        guard let subject else { return listCommand }
        return shell(subject.tool + (subject.platform == .docker ? ["inspect"] : ["describe", "pod"]) + [subject.name])
    }

    /// Wraps a redis-cli command to run in the container of its node, or else in any running one.
    private func client(_ line: String, call: ClientCall?) -> String {
        let node = call?.node?.description ?? self.node
        if let action = call?.action, let origin = node.flatMap({ SettingOrigin(of: $0, examination: examination) }),
            origin.isFutile(action)
        {
            return "# " + origin.reminder(for: action)
        }
        guard line.hasPrefix("redis-cli ") || line.hasPrefix("for ") else { return line }
        // The operator's shell would write that file on its own machine.
        if line.contains(" > /") { return comment(onVolume: line) }
        let container = node.flatMap { containers[$0] }.flatMap { $0.state == .running ? $0 : nil } ?? fallback
        let nodes = examination.sample.nodes
        let named = nodes.filter { line.contains($0.name) }
        let needsPassword =
            (named.isEmpty ? nodes : named).contains { $0.authRequired == true } && !line.contains("--askpass")
        let isValkey = nodes.contains { $0.info?["valkey_version"] != nil }
        let program = [isValkey ? "valkey-cli" : "redis-cli"] + (needsPassword ? ["--askpass"] : [])
        // The container has its own certificates, not the operator's.
        let tls = container.clientOptions
        let line =
            tls.count > 1 ? line.replacing(/\s--(tls(?= )|(cacert|cacertdir|cert|key) ('[^']*'|\S+))/, with: "") : line
        return line.replacing(
            "redis-cli ",
            with: shell(container.execCommand(withTerminal: true) + program + tls) + " "
        )
    }

    private func shell(_ arguments: [String]) -> String { arguments.map(ShellWord.quoted).joined(separator: " ") }
}
