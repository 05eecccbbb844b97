import ClusterModel
import ConfigFiles
import Deployment
import Diagnosis
import Examination
import Facts
import Gate
import Hosts
import RuleFormat

/// Whether rcdoctor can start a stopped server.
///
/// Outside a cluster, a server accepts writes as soon as it has loaded its data. Its role is therefore written to its
/// config file first, where a restart by its supervisor finds it too.
enum Startup {
    case ready([RepairStep])
    /// Its host has not been examined, and `--ssh` has not been tried.
    case needsShell
    /// The server would exit again, because of this finding.
    case blocked(Finding)
    /// A person has to start it, after making the correction to its role, if any.
    case manual(StartupObstacle, correction: (any Refusal)? = nil)

    /// The steps that start the server; nil unless it is ready.
    var steps: [RepairStep]? { if case .ready(let steps) = self { steps } else { nil } }

    /// - Parameters:
    ///   - successor: the replica that the plan promotes in place of this master.
    ///   - ignoresFindings: the operator, or an earlier step, has removed whatever made the server exit.
    init(of node: NodeName, replacedBy successor: NodeName? = nil, ignoresFindings: Bool, in examination: Examination) {
        let master = successor ?? examination.deployment.copies[node].master
        let loss = examination.diagnosis.blockers.first {
            $0.blocks(.start) && $0.nodes.contains(node) && $0.isAboutLoading
        }
        if let obstacle = ignoresFindings ? loss : Self.obstacle(toStarting: node, in: examination) {
            self = .blocked(obstacle)
        } else if let server = Self.startCommand(of: node, in: examination, copies: examination.deployment.copies) {
            let edits = Self.roleEdits(of: node, following: master, in: examination)
            let objection =
                Self.objection(to: server, of: node, isReplica: master != nil, in: examination)
                ?? Self.objection(toRoleOf: node, needsEdit: !edits.isEmpty, in: examination)
                ?? Self.objection(toBinaryOf: server, for: node, in: examination)
            let correction = Self.roleCorrection(for: node, in: examination)
            self =
                objection.map { .manual($0, correction: correction) }
                ?? .ready(edits + Self.steps(server, on: node))
        } else {
            self = Self.withoutCommand(node, in: examination)
        }
    }

    private static func obstacle(toStarting node: NodeName, in examination: Examination) -> Finding? {
        let diagnosis = examination.diagnosis
        let blocker = diagnosis.blockers.first { $0.blocks(.start) && $0.nodes.contains(node) }
        guard blocker == nil, examination.hosts.stoppedServer(named: node) == nil else { return blocker }
        // A firewall or a wrong bind makes a running server refuse connections, too.
        return diagnosis.findingsByNode[node]?.first { finding in
            let breaksConnections = finding.ownSeverity >= .error && finding.rule.breaks.contains("connections")
            return breaksConnections && !finding.isForRecovery
        }
    }

    private static func withoutCommand(_ node: NodeName, in examination: Examination) -> Startup {
        let hosts = examination.hosts
        let correction = objection(toSecondMaster: node, file: nil, in: examination)
        guard hosts.allContainers.isEmpty else {
            return .manual(.container, correction: correction)
        }
        if hosts.canAccessHost(of: node) {
            return .manual(.unknownConfigFile(node), correction: correction)
        }
        guard examination.commandLine.hasRemoteShell || node.endpoint?.isOnlyLocal == true else {
            return .needsShell
        }
        return .manual(.noHostAccess, correction: correction)
    }

    private static func objection(
        to server: StartCommand,
        of node: NodeName,
        isReplica: Bool,
        in examination: Examination
    )
        -> StartupObstacle?
    {
        if server.unit == nil, examination.hosts.stoppedServer(named: node)?.daemonize != true {
            return .foreground(file: server.config)
        }
        let lacking = missingSettings(of: node, isSentinel: server.isSentinel == true, in: examination)
        guard server.unit == nil, !lacking.isEmpty else { return nil }
        // An AOF that was switched off is out of date, which does not matter if a sync replaces it.
        if lacking == ["appendonly"], isReplica, examination.deployment.copies[node].files.readsAOF { return nil }
        return .missingSettings(node, file: server.config, names: lacking)
    }

    /// Why neither the binary of the other nodes nor the one with the same name in PATH may be started.
    static func objection(toBinaryOf server: StartCommand, for node: NodeName, in examination: Examination)
        -> StartupObstacle?
    {
        guard server.unit == nil else { return nil }
        return examination.hosts.replaceableBinary(of: node).map { .replaceableBinary($0, file: server.config) }
    }

    // MARK: - Roles outside a cluster

    /// The config file that decides the server's role; nil for a Sentinel, and in cluster mode.
    private static func roleConfig(of node: NodeName, in examination: Examination) -> ConfigSample? {
        guard examination.deployment.isOutsideCluster, !examination.deployment.isSentinel(node) else { return nil }
        return examination.hosts.config(ofStopped: node)
    }

    private static func objection(toRoleOf node: NodeName, needsEdit: Bool, in examination: Examination)
        -> StartupObstacle?
    {
        guard let config = roleConfig(of: node, in: examination) else { return nil }
        let isOwnFile = node.endpoint.map { config.listens(on: $0.port) } ?? false
        if needsEdit, !isOwnFile || config.clusterEnabled == nil {
            return .partialConfig(node, file: config.file)
        }
        guard examination.deployment.copies[node].master == nil else { return nil }
        if let other = otherName(of: node, in: examination) {
            return .duplicateTarget(node, other: other)
        }
        return objection(toSecondMaster: node, file: config.file, in: examination)
    }

    /// Why a server that may start as a master must not, because another server may have replaced it.
    private static func objection(toSecondMaster node: NodeName, file: String?, in examination: Examination)
        -> StartupObstacle?
    {
        let deployment = examination.deployment
        let copies = deployment.copies
        guard deployment.isOutsideCluster, !deployment.isSentinel(node), copies[node].master == nil else {
            return nil
        }
        return copies.rival(of: node).map { .secondMaster(node, rival: $0.node, file: file) }
    }

    /// The address under which replicas know the same stopped server, for example its IP address instead of its name.
    private static func otherName(of node: NodeName, in examination: Examination) -> NodeName? {
        let copies = examination.deployment.copies
        guard copies.attachedReplicas(of: node).isEmpty, let own = examination.hosts.stoppedServer(named: node) else {
            return nil
        }
        return copies.all.compactMap(\.master).first { master in
            guard let other = examination.hosts.stoppedServer(named: master) else { return false }
            return other.configFile == own.configFile && other.pid == own.pid
        }
    }

    /// The edits that make the server start as a replica of `master`, or as a master if that is nil.
    private static func roleEdits(of node: NodeName, following master: NodeName?, in examination: Examination)
        -> [RepairStep]
    {
        guard let config = roleConfig(of: node, in: examination) else { return [] }
        let copies = examination.deployment.copies
        guard let master else {
            return config.master == nil ? [] : [restoreMasterRole(of: node, in: config.file)]
        }
        // After an interrupted recovery the file has the line already, but the gate still takes the server for the master.
        if let configured = config.listedPeers.first.map({ copies.node(at: $0) }),
            configured == master && copies[node].master == master || !copies.contains(configured)
        {
            return []
        }
        guard let address = examination.deployment.peerAddress(ofMaster: master, for: node) else { return [] }
        var edits: [RepairStep] = []
        if config.master == nil, config.text("replica-read-only")?.lowercased() == "no" {
            let change = FileStep.Edit.set(name: "replica-read-only", value: "yes")
            edits.append(edit(config.file, on: node, change: change, title: RoleSwap.readOnlyTitle))
        }
        let title = "make the server start as a replica of \(master), so that it accepts no writes"
        let change = FileStep.Edit.startAsReplica(of: address)
        return edits + [edit(config.file, on: node, change: change, title: title)]
    }

    /// What a person must edit before starting a server; nil if its config file has the right role.
    static func roleCorrection(for node: NodeName, in examination: Examination) -> GateRefusal? {
        roleEdits(of: node, following: examination.deployment.copies[node].master, in: examination).last?.edit.map {
            .wrongSavedRole(node, correction: $0)
        }
    }

    /// The step that removes `replicaof` from a config file.
    static func restoreMasterRole(of node: NodeName, in file: String) -> RepairStep {
        edit(file, on: node, change: .startAsMaster, title: "make the server start as a master")
    }

    private static func edit(_ file: String, on node: NodeName, change: FileStep.Edit, title: String) -> RepairStep {
        let label = Recovery.label
        let edit = FileStep(rule: label, finding: label, title: title, file: file, edit: change, risk: .safe)
        return Recovery.step(on: node, title: title, action: .onHost(.edit(edit, backup: nil)), risk: .safe)
    }

    // MARK: - The command

    private static func steps(_ server: StartCommand, on node: NodeName) -> [RepairStep] {
        let isBinaryKnown = server.unit != nil || server.executable.contains("/")
        let manner = isBinaryKnown ? "the same way as before" : "with the \(server.executable) in PATH"
        var step = Recovery.step(on: node, title: "start the server \(manner)", action: .onHost(.start(server)))
        guard let appendonly = server.appendonly else { return [step] }
        step.title += ", but from its \(appendonly ? "AOF" : "RDB file"), which it would otherwise ignore"
        let action: Action = appendonly ? .rewriteConfig : .set("appendonly", .text("yes"))
        return [
            step, Recovery.step(on: node, title: "keep AOF enabled from now on", action: action, risk: .safe),
        ]
    }

    /// Settings that came from its command line or from CONFIG SET, which a start from its file would drop.
    private static func missingSettings(of node: NodeName, isSentinel: Bool, in examination: Examination) -> [String] {
        if let seen = examination.hosts.stoppedServer(named: node)?.unsavedSettingNames, !seen.isEmpty { return seen }
        // The server may never have been scanned, but its peers show whether it needs a password.
        let peers =
            isSentinel
            ? examination.deployment.queried.filter(\.isSentinel).compactMap(\.authRequired)
            : examination.deployment.servers.map(examination.requiresPassword)
        let isLocked = !peers.isEmpty && !peers.contains(false)
        return isLocked && examination.hosts.stoppedServer(named: node)?.hasPassword == false ? ["requirepass"] : []
    }

    /// How a stopped node is started, if that is known.
    static func startCommand(of node: NodeName, in examination: Examination, copies: Copies) -> StartCommand? {
        guard let server = examination.hosts.stoppedServer(named: node), let config = server.configFile,
            let directory = server.startDirectory
        else { return nil }
        // A nil state means that the unit file exists but systemd is not running.
        let unit = server.unitState == nil ? nil : server.unit
        let copy = copies[node]
        let isSkipped = [.rdb, .aof].contains(copy.place) && (copy.place == .aof) != copy.files.readsAOF
        return StartCommand(
            unit: unit,
            executable: server.executable ?? (config.contains("valkey") ? "valkey-server" : "redis-server"),
            version: server.version,
            config: config,
            directory: directory,
            user: server.user,
            log: server.logFile,
            appendonly: isSkipped && unit == nil ? copy.place == .aof : nil,
            isSentinel: examination.deployment.isSentinel(node) ? true : nil
        )
    }
}

extension Finding {
    /// Whether the server's present files would make it start without some of its data, which no error would reveal.
    var isAboutLoading: Bool { rule.obstacles.contains(OutlookObstacle.dataNotLoaded.rawValue) }
}

extension DataCopy {
    /// The condition that this running replica is still a replica with the same data; nil for any other dataset.
    var unchangedReplica: Condition? {
        guard process?.isMaster == false, let position else { return nil }
        return Condition(node, kind: .isReplica(replicationID: position.id))
    }
}
