import ClusterModel
import Examination
import Hosts
import MachineAccess
import Nodes

/// The commands of advice for servers in containers: the platform reaches them, starts them and has their logs.
struct ContainerAdvice {
    private let containers: [String: ServerContainer]
    /// The container that the advice is about; nil if its node has none.
    private let subject: ServerContainer?
    private let any: ServerContainer
    private let examination: Examination

    /// Nil if no platform was asked.
    init?(about nodes: [String], examination: Examination) {
        containers = examination.machines.containers
        let listed = examination.machines.listed
        guard let any = listed.first(where: { $0.state == .running }) ?? listed.first else { return nil }
        self.any = any
        self.examination = examination
        subject = nodes.first.flatMap { examination.machines.containers[$0] }
    }

    /// Nil for a command that needs no change.
    func fitted(_ line: String) -> String? {
        let words = line.split(separator: " ")
        switch (words.first, words.dropFirst().first) {
        case ("redis-cli", _): return client(line)
        case ("rcdoctor", _): return line.replacing(" --ssh", with: "")
        case ("tail", _), ("journalctl", _), ("kubectl", "logs"):
            guard let subject else { return overview }
            let isPrevious =
                subject.platform == .kubernetes && subject.state == .running && words.contains("--previous")
            return shell(subject.logs + ["--tail", "30"] + (isPrevious ? ["--previous"] : []))
        case ("systemctl", _), ("redis-server", _):
            guard let subject, subject.platform == .docker else { return description }
            return shell(subject.tool + [subject.state == .running ? "restart" : "start", subject.name])
        case ("kubectl", "describe"), ("ping", _): return description
        default: return nil
        }
    }

    private var overview: String {
        shell(any.tool + (any.platform == .docker ? ["ps", "--all"] : ["get", "pods", "-o", "wide"]))
    }

    /// Kubernetes starts containers by itself; this says why it does not.
    private var description: String {
        guard let subject else { return overview }
        return shell(subject.tool + (subject.platform == .docker ? ["inspect"] : ["describe", "pod"]) + [subject.name])
    }

    /// Runs it in the container of its node, else in any that runs.
    private func client(_ line: String) -> String {
        let node = line.firstMatch(of: /-u redis:..(\S+)/).map { String($0.1) }
        if line.hasSuffix("CONFIG REWRITE"),
            let origin = node.flatMap({ SettingOrigin(of: $0, examination: examination) }),
            !origin.isRewritable
        {
            return "# " + origin.reminder
        }
        let container = node.flatMap { containers[$0] }.flatMap { $0.state == .running ? $0 : nil } ?? any
        let needsPassword = examination.sample.nodes.contains { $0.authRequired == true } && !line.contains("--askpass")
        let isValkey = examination.sample.nodes.contains { $0.info?["valkey_version"] != nil }
        let program = [isValkey ? "valkey-cli" : "redis-cli"] + (needsPassword ? ["--askpass"] : [])
        return shell(container.exec(withTerminal: true) + program) + line.dropFirst("redis-cli".count)
    }

    private func shell(_ words: [String]) -> String { words.map(ShellWord.quoted).joined(separator: " ") }
}
