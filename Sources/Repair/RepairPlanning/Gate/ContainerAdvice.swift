import ClusterModel
import Examination
import Hosts
import MachineAccess
import Nodes

/// Rewrites the commands in advice to use Docker or Kubernetes, for servers that run in containers.
struct ContainerAdvice {
    private let containers: [String: ServerContainer]
    /// The container that the advice is about; nil if its node has none.
    private let subject: ServerContainer?
    private let fallback: ServerContainer
    private let examination: Examination

    /// Nil if no platform was asked.
    init?(about nodes: [String], examination: Examination) {
        containers = examination.machines.containers
        let listed = examination.machines.allContainers
        guard let any = listed.first(where: { $0.state == .running }) ?? listed.first else { return nil }
        self.fallback = any
        self.examination = examination
        subject = nodes.first.flatMap { examination.machines.containers[$0] }
    }

    /// Nil for a command that needs no change.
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
        case .showState: return describeCommand
        case .restart, .other: return nil
        }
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
    private func client(_ line: String, call: ClientCall?) -> String? {
        guard line.hasPrefix("redis-cli ") else { return nil }
        let node = call?.node?.description
        if call?.action == .rewriteConfig,
            let origin = node.flatMap({ SettingOrigin(of: $0, examination: examination) }),
            !origin.isRewritable
        {
            return "# " + origin.reminder
        }
        let container = node.flatMap { containers[$0] }.flatMap { $0.state == .running ? $0 : nil } ?? fallback
        let needsPassword = examination.sample.nodes.contains { $0.authRequired == true } && !line.contains("--askpass")
        let isValkey = examination.sample.nodes.contains { $0.info?["valkey_version"] != nil }
        let program = [isValkey ? "valkey-cli" : "redis-cli"] + (needsPassword ? ["--askpass"] : [])
        return shell(container.execCommand(withTerminal: true) + program) + line.dropFirst("redis-cli".count)
    }

    private func shell(_ arguments: [String]) -> String { arguments.map(ShellWord.quoted).joined(separator: " ") }
}
