import ClusterModel
import Derivations
import Diagnosis
import Examination
import Facts
import Hosts
import Nodes
import RuleFormat
import Rules

/// Starts a stopped server on its machine, as it was started before.
///
/// A shard that is down starts from its newest copy: a master with older data waits until that copy has taken over.
struct StartServer: Procedure {
    static let name = "start-server"
    static let stage = RepairStage.answers
    static let columns: [[String]] = [["node"]]

    func plan(_ finding: Finding, in examination: Examination) -> ProcedureResult {
        // If another finding caused the exit, the server would just exit again.
        guard finding.causedBy == nil, let node = finding.row["node"]?.text else { return ProcedureResult() }
        return Self.steps(node, for: finding, in: examination)
    }

    /// No steps if the machine is inaccessible, or it is unknown how the server was started.
    static func steps(_ node: String, for finding: Finding, in examination: Examination) -> ProcedureResult {
        let copies = examination.copies
        guard let server = startCommand(of: node, in: examination, copies: copies),
            server.unit != nil || examination.machines.stoppedServer(named: node)?.daemonize == true
        else { return ProcedureResult() }
        if server.unit == nil,
            let lacking = missingSettings(of: node, isSentinel: server.isSentinel == true, in: examination)
        {
            return ProcedureResult(advice: [
                "\(node) is not started: it probably ran with settings that \(server.config) lacks (\(lacking)). Add them to "
                    + "that file, or start it with the command that started it before."
            ])
        }
        // Without Sentinels or a cluster, nothing turns a master that was replaced into a replica.
        if examination.namesWithClusterView.isEmpty, copies.sentinels.isEmpty, copies[node].master == nil,
            copies.followers(of: node).isEmpty,
            let successor = copies.all.first(where: \.wasPromoted)
        {
            return ProcedureResult(advice: [
                "\(successor.node) may have taken the place of \(node), which would start as a second master. If so, back up "
                    + "its data files and add a replicaof line to \(server.config); then run rcdoctor fix again."
            ])
        }
        var step = RepairStep(
            finding,
            on: node,
            title: "start the server as it was started before",
            action: .machine(.start(server))
        )
        step.undo = .machine(.stop(server))
        step.goneWithin = 20_000
        var steps = [step]
        if let appendonly = server.appendonly {
            steps[0].title =
                "start the server so that it loads its \(appendonly ? "AOF" : "RDB file"), which its config file would skip"
            let action: Action = appendonly ? .rewriteConfig : .set("appendonly", .text("yes"))
            steps.append(RepairStep(finding, on: node, title: "keep the data in an AOF from now on", action: action))
        }
        guard copies[node].master == nil, let best = copies.best(in: node), best.node != node else {
            return ProcedureResult(steps: steps)
        }
        guard best.place == .memory else {
            return ProcedureResult(advice: [
                "Don't start \(node) (\(copies[node].summary)) before \(best.node) (\(best.summary)) runs and has taken "
                    + "over: that has the newer data. Run rcdoctor fix again when it runs."
            ])
        }
        return PromoteBestCopy.steps(
            best.node,
            over: node,
            starting: steps,
            for: finding,
            in: examination,
            copies: copies
        )
    }

    /// Settings that came from its command line or from CONFIG SET, which a start from its file would drop.
    private static func missingSettings(of node: String, isSentinel: Bool, in examination: Examination) -> String? {
        if let seen = examination.machines.stoppedServer(named: node)?.unsavedSettings { return seen }
        // It may never have been scanned, but its peers tell whether it needs a password.
        let peers =
            isSentinel
            ? examination.sample.nodes.filter(\.isSentinel).compactMap(\.authRequired)
            : examination.servers.map { examination.vault[$0.name, "requirepass"]?.isEmpty == false }
        let isLocked = !peers.isEmpty && !peers.contains(false)
        return isLocked && examination.machines.stoppedServer(named: node)?.hasPassword == false ? "requirepass" : nil
    }

    /// How a stopped node is started, if that is known.
    static func startCommand(of node: String, in examination: Examination, copies: Copies) -> ServerStart? {
        guard let server = examination.machines.stoppedServer(named: node), let config = server.configFile,
            let folder = server.startFolder
        else { return nil }
        // A nil state means that the unit file exists but systemd is not running.
        let unit = server.unitState == nil ? nil : server.unit
        let sentinels = examination.sample.nodes.flatMap { $0.sentinel?.masters.flatMap(\.sentinels) ?? [] }
        let copy = copies[node]
        let isSkipped = [.rdb, .aof].contains(copy.place) && (copy.place == .aof) != copy.files.readsAOF
        return ServerStart(
            unit: unit,
            program: server.program ?? (config.contains("valkey") ? "valkey-server" : "redis-server"),
            version: server.version,
            config: config,
            folder: folder,
            user: server.user,
            log: server.logFile,
            appendonly: isSkipped && unit == nil ? copy.place == .aof : nil,
            isSentinel: sentinels.contains { $0.endpoint?.description == node } ? true : nil
        )
    }
}
