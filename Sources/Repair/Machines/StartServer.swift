import ClusterModel
import Collectors
import Diagnosis
import Examination
import Facts
import RuleFormat
import Rules

/// Starts a stopped server on its machine, as it was started before.
///
/// Never starts a master without an AOF whose replicas are waiting for it: they would sync its stale or empty dataset.
struct StartServer: Procedure {
    static let name = "start-server"
    static let stage = RepairStage.answers

    func plan(_ finding: Finding, _ examination: Examination) -> ProcedureResult {
        // If another finding caused the exit, the server would just exit again.
        guard finding.causedBy == nil else { return ProcedureResult() }
        if let warning = Self.warning(finding, examination) { return ProcedureResult(advice: [warning]) }
        return ProcedureResult(steps: [Self.step(finding, examination)].compactMap { $0 })
    }

    /// What must be said before any advice about a stopped master whose start would wipe its replicas.
    static func warning(_ finding: Finding, _ examination: Examination) -> String? {
        guard let node = finding.row["node"]?.text, let replica = endangered(by: node, examination) else { return nil }
        return "Don't start \(node) as it is: without an append-only file it comes back with older data or none, and "
            + "\(replica) copies that. Let \(replica) take over first."
    }

    /// A replica that would lose writes if the server was started.
    private static func endangered(by node: String, _ examination: Examination) -> String? {
        guard let server = examination.sample.machines.stopped(node), server.appendonly != true else { return nil }
        let endpoint = examination.sample.nodes.first { $0.name == node }?.endpoint
        return examination.sample.nodes.first { other in
            guard let info = other.info, let host = info["master_host"], let port = info.integer("master_port"),
                // Keys that came with the full sync leave the offset at 0.
                info.integer("slave_repl_offset") ?? 0 > 0 || !info.databases.isEmpty
            else { return false }
            let master = Endpoint(host: host, port: port)
            return master.description == node || master == endpoint
        }?.name
    }

    /// Nil if the machine is inaccessible, or it is unknown how the server was started.
    static func step(_ finding: Finding, _ examination: Examination) -> RepairStep? {
        guard let node = finding.row["node"]?.text, endangered(by: node, examination) == nil,
            let server = examination.sample.machines.stopped(node),
            let start = start(server)
        else { return nil }
        let work = MachineWork.start(start)
        var step = RepairStep(
            rule: finding.rule.id,
            findings: [finding.id],
            title: "start the server as it was started before",
            node: node,
            run: work.words,
            risk: .disruptive
        )
        step.machine = work
        step.undo = MachineWork.stop(start).words
        step.goneWithin = 20_000
        return step
    }

    private static func start(_ server: StoppedServerFact) -> ServerStart? {
        guard let config = server.configFile else { return nil }
        // No state means a unit file without systemd.
        let unit = server.unitState == nil ? nil : server.unit
        // A foreground server was started by something that we don't know.
        guard unit != nil || server.daemonize == true, let folder = server.startFolder else { return nil }
        let program = server.program ?? (config.contains("valkey") ? "valkey-server" : "redis-server")
        return ServerStart(
            unit: unit,
            program: program,
            version: server.version,
            config: config,
            folder: folder,
            user: server.user,
            log: server.logFile
        )
    }
}
