import ClusterModel
import Derivations
import Diagnosis
import Examination
import Facts
import Hosts
import Localization
import Nodes
import RuleFormat

/// Whether rcdoctor can start a stopped server.
enum Startup {
    case ready([RepairStep])
    /// Its host has not been examined, and `--ssh` has not been tried.
    case needsShell
    /// The server would exit again, because of this finding.
    case blocked(Finding)
    /// A person has to start it; the text says why.
    case manual(String)

    /// The steps that start the server; nil unless it is ready.
    var steps: [RepairStep]? { if case .ready(let steps) = self { steps } else { nil } }

    /// - Parameter ignoresFindings: the operator, or an earlier step, has removed whatever made the server exit.
    init(of node: String, ignoresFindings: Bool, in examination: Examination) {
        // A firewall or a wrong bind makes a running server refuse connections, too.
        let functions =
            ["startup", "process"] + (examination.hosts.stoppedServer(named: node) == nil ? ["connections"] : [])
        let obstacle = examination.diagnosis.problems.flatMap { $0.findings + $0.consequences }.first {
            !$0.isForRecovery && $0.nodes.contains(node) && $0.severity >= .error
                && $0.rule.breaks.contains(where: functions.contains)
        }
        if let obstacle, !ignoresFindings {
            self = .blocked(obstacle)
        } else if let server = Self.startCommand(of: node, in: examination, copies: examination.copies) {
            self =
                Self.objection(to: server, of: node, in: examination).map(Self.manual)
                ?? .ready(Self.steps(server, on: node))
        } else {
            self = Self.withoutCommand(node, in: examination)
        }
    }

    private static func withoutCommand(_ node: String, in examination: Examination) -> Startup {
        let (hosts, language) = (examination.hosts, examination.language)
        guard hosts.allContainers.isEmpty else {
            return .manual(language.localized("rcdoctor does not start containers."))
        }
        if hosts.canAccessHost(of: node) {
            return .manual(
                language.localized(
                    """
                    rcdoctor could not identify the config file of \(node). Specify it with --server-config \
                    \(node)=PATH.
                    """
                )
            )
        }
        guard examination.sample.commandLine.hasRemoteShell || Endpoint(node)?.isOnlyLocal == true else {
            return .needsShell
        }
        return .manual(language.localized("rcdoctor can't start servers without access to their host."))
    }

    private static func objection(to server: ServerStart, of node: String, in examination: Examination) -> String? {
        let (copies, language) = (examination.copies, examination.language)
        if server.unit == nil, examination.hosts.stoppedServer(named: node)?.daemonize != true {
            return language.localized(
                "\(server.config) runs the server in the foreground, and rcdoctor found no systemd unit for it."
            )
        }
        if server.unit == nil,
            let lacking = missingSettings(of: node, isSentinel: server.isSentinel == true, in: examination)
        {
            return language.localized(
                """
                \(node) probably ran with settings that are missing from \(server.config) (\(lacking)). Add them \
                first.
                """
            )
        }
        // A replaced master is demoted only by a cluster, or by Sentinels that list it.
        if examination.namesWithClusterView.isEmpty, server.isSentinel != true,
            !copies.sentinels.contains(where: { $0.members.contains(node) }), copies[node].master == nil,
            copies.attachedReplicas(of: node).isEmpty, let successor = copies.all.first(where: \.wasPromoted)
        {
            return language.localized(
                """
                \(node) could start as a second master, because \(successor.node) may have replaced it. If so, first \
                back up the data files of \(node), and add a replicaof line to \(server.config).
                """
            )
        }
        return nil
    }

    private static func steps(_ server: ServerStart, on node: String) -> [RepairStep] {
        var step = Recovery.step(
            on: node,
            title: "start the server the same way as before",
            action: .onHost(.start(server))
        )
        step.undo = .onHost(.stop(server))
        guard let appendonly = server.appendonly else { return [step] }
        step.title =
            "start the server from its \(appendonly ? "AOF" : "RDB file"), which it would otherwise ignore"
        let action: Action = appendonly ? .rewriteConfig : .set("appendonly", .text("yes"))
        return [
            step, Recovery.step(on: node, title: "keep AOF enabled from now on", action: action, risk: .safe),
        ]
    }

    /// Settings that came from its command line or from CONFIG SET, which a start from its file would drop.
    private static func missingSettings(of node: String, isSentinel: Bool, in examination: Examination) -> String? {
        if let seen = examination.hosts.stoppedServer(named: node)?.unsavedSettings { return seen }
        // The server may never have been scanned, but its peers show whether it needs a password.
        let peers =
            isSentinel
            ? examination.sample.nodes.filter(\.isSentinel).compactMap(\.authRequired)
            : examination.servers.map { examination.vault[$0.name, "requirepass"]?.isEmpty == false }
        let isLocked = !peers.isEmpty && !peers.contains(false)
        return isLocked && examination.hosts.stoppedServer(named: node)?.hasPassword == false ? "requirepass" : nil
    }

    /// How a stopped node is started, if that is known.
    static func startCommand(of node: String, in examination: Examination, copies: Copies) -> ServerStart? {
        guard let server = examination.hosts.stoppedServer(named: node), let config = server.configFile,
            let directory = server.startDirectory
        else { return nil }
        // A nil state means that the unit file exists but systemd is not running.
        let unit = server.unitState == nil ? nil : server.unit
        let copy = copies[node]
        let isSkipped = [.rdb, .aof].contains(copy.place) && (copy.place == .aof) != copy.files.readsAOF
        return ServerStart(
            unit: unit,
            executable: server.executable ?? (config.contains("valkey") ? "valkey-server" : "redis-server"),
            version: server.version,
            config: config,
            directory: directory,
            user: server.user,
            log: server.logFile,
            appendonly: isSkipped && unit == nil ? copy.place == .aof : nil,
            isSentinel: examination.isSentinel(node) ? true : nil
        )
    }
}
