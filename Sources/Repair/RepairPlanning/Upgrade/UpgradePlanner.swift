package import ClusterModel
import Derivations
package import Examination
import Facts
import GRDB
import Localization
import Nodes
import Platform
package import Upgrade

/// Plans an upgrade as actions that pass the gate, and writes them down for a person or a script.
///
/// The plan ends before the first step that the gate objects to.
package struct UpgradePlanner {
    /// Seconds for a server to load its data or to sync.
    private static let loadTime = 900
    private static let handoverTime = 60

    private var plan: UpgradePlan
    private var gate: Gate
    private let servers: [UpgradeServer]
    private let sentinels: [UpgradeSentinel]
    private let files: ConfigEdits
    private let shell: UpgradeShell
    private let language: Language
    /// The new program as a shell finds it; nil for the path at which each server's program is now.
    private let program: String?

    /// - Parameter program: path of the new server, where it is not installed in the place of the old one.
    package static func plan(to target: UpgradeTarget, program: String?, in examination: Examination) throws
        -> UpgradePlan
    {
        var planner = try UpgradePlanner(to: target, program: program, examination: examination)
        guard planner.plan.isPossible, !planner.plan.from.isEmpty else { return planner.plan }
        let moving = try examination.store.read { db in
            try String.fetchAll(
                db,
                sql: "SELECT node FROM open_half UNION SELECT node FROM slot_migration WHERE result = 'running'"
            )
        }
        planner.note(moving: moving)
        do throws(Objection) {
            try planner.order()
        } catch {
            planner.plan.isBlocked = true
            planner.plan.notes.append(error.text)
        }
        return planner.plan
    }

    private struct Objection: Error {
        let text: String
    }

    private init(to target: UpgradeTarget, program: String?, examination: Examination) throws {
        (servers, sentinels) = try examination.store.read { (try UpgradeServer.read($0), try UpgradeSentinel.read($0)) }
        plan = UpgradePlan(to: target, from: servers.map(\.version))
        plan.needsPassword = servers.contains(where: \.needsPassword)
        gate = Gate(examination)
        files = ConfigEdits(examination)
        shell = UpgradeShell(connection: examination.sample.commandLine)
        language = examination.language
        self.program = program
    }

    private mutating func note(moving: [String]) {
        let unknown =
            plan.from.filter { !$0.isKnown }.map(\.description)
            + (plan.target.version.isKnown ? [] : ["\(plan.target)"])
        if !unknown.isEmpty {
            let list = unknown.joined(separator: ", ")
            plan.notes.append(
                language.localized(
                    """
                    rcdoctor does not know \(list), so nothing here shows that the versions are compatible. \
                    Read the release notes, and try it on a copy.
                    """
                )
            )
        }
        guard !moving.isEmpty else { return }
        let list = moving.joined(separator: ", ")
        plan.isBlocked = true
        plan.notes.append(
            language.localized(
                """
                Slots are moving at \(list). Let that end first: a restart in the middle can lose keys, or \
                bring deleted ones back.
                """
            )
        )
    }

    // MARK: - The order

    private mutating func order() throws(Objection) {
        let left = servers.filter { !plan.target.isReached(by: $0.version) }
        // The last of a chain goes first, so that no old replica syncs from a new one.
        for server in left.filter({ $0.role == "replica" }).sorted(by: { depth($0) > depth($1) }) {
            let master = servers.first { $0.node == server.master }
            let followsNewer = master.map { plan.target.isReached(by: $0.version) } ?? false
            try restart(server, reason: .replica(of: server.master ?? "?"), syncsInFull: followsNewer)
        }
        for server in left where server.role == "master" {
            if server.inCluster, !server.ownsSlots {
                try restart(server, reason: .withoutSlots)
            } else if try handOver(server) {
                try restart(server, reason: .formerMaster, syncsInFull: true)
            } else {
                try restart(server, reason: .alone)
            }
        }
        for server in left where server.role == "sentinel" { try restart(server, reason: .sentinel) }
    }

    private func depth(_ server: UpgradeServer) -> Int {
        sequence(first: server) { one in servers.first { $0.node == one.master } }.prefix(servers.count).count { _ in
            true
        }
    }

    /// Takes an action as done, if the gate has nothing against it.
    private mutating func pass(_ action: Action, on node: String) throws(Objection) {
        let verdict = gate.evaluate(action, on: node)
        var reason = verdict.mayLose ? verdict.warning : nil
        if action == .rewriteConfig { reason = files.objection(toRewriting: node, except: []) }
        if let reason {
            throw Objection(
                text: language.localized(
                    """
                    The plan ends before \(action.words.shown) on \(node). \(reason) Then run rcdoctor upgrade \
                    again.
                    """
                )
            )
        }
        gate.apply(action, on: node)
    }

    /// What REPLICAOF, FAILOVER and CONFIG SET have changed is in no file; a cluster keeps the roles in nodes.conf.
    private mutating func persist(_ server: UpgradeServer) throws(Objection) -> [String] {
        guard !server.inCluster, server.role != "sentinel", !server.configFile.isEmpty else { return [] }
        try pass(.rewriteConfig, on: server.node)
        return [shell.checked(.rewriteConfig, on: server.node)]
    }

    // MARK: - Restarts

    /// - Parameter syncsInFull: it has followed a newer master, whose commands it may have skipped while its offset went on.
    private mutating func restart(_ server: UpgradeServer, reason: UpgradeStep.Reason, syncsInFull: Bool = false)
        throws(Objection)
    {
        let node = server.node
        let isAlone = reason == .alone
        let stop = Action.shutDown(.plain("SHUTDOWN") + (isAlone ? .plain("SAVE") : []))
        if reason != .sentinel { try pass(stop, on: node) }
        var run = try persist(server)
        if isAlone, server.isVolatile {
            plan.notes.append(
                language.localized(
                    """
                    \(node) has no persistence and no replica. The plan saves its data once, and that file \
                    needs room on its disk.
                    """
                )
            )
        }
        if let unit = server.unit.map(ShellWord.quoted) {
            // systemd stops it with SIGTERM, at which only a server with save points saves.
            if isAlone, server.isVolatile { run.append(shell.checked(.set("save", .text("86400 1")), on: node)) }
            run +=
                syncsInFull
                ? ["systemctl stop \(unit)", setAside(server), "systemctl start \(unit)"]
                : ["systemctl restart \(unit)"]
        } else {
            run += [shell.command(stop, on: node)] + (syncsInFull ? [setAside(server)] : []) + [start(server)]
        }
        var ready = [shell.shows(node, query: "PING", answer: "PONG")]
        if server.role == "replica" || reason == .formerMaster {
            ready = [shell.shows(node, query: "INFO replication", answer: "master_link_status:up")]
        }
        if server.inCluster { ready.append(shell.shows(node, query: "CLUSTER INFO", answer: "cluster_state:ok")) }
        let wait = shell.wait(
            until: ready.joined(separator: " && "),
            seconds: Self.loadTime,
            failure: "\(node) is not ready"
        )
        plan.steps.append(UpgradeStep(kind: .restart, node: node, reason: reason, run: run, wait: wait))
    }

    /// Only the RDB file holds the replication id that a partial sync needs.
    private func setAside(_ server: UpgradeServer) -> String {
        guard let file = server.rdbFile else { return "# move its RDB file away, so that it syncs in full" }
        return
            "[ ! -e \(ShellWord.quoted(file)) ] || mv \(ShellWord.quoted(file)) \(ShellWord.quoted(file + ".before-upgrade"))"
    }

    private func start(_ server: UpgradeServer) -> String {
        let flavour = plan.target.version.flavour
        let same = server.version.flavour == flavour ? server.executable : nil
        var path = ShellWord.quoted(program ?? same ?? "\(flavour.rawValue)-server")
        // For a program that the shell found on its PATH, INFO has its name in the working directory, where it is not.
        if program == nil, let same, !FilePath.folder(of: same).hasSuffix("bin") {
            path = "\"$(command -v \(path) || echo \(ShellWord.quoted(FilePath.name(of: same))))\""
        }
        guard !server.configFile.isEmpty else { return "# start \(path) with the arguments that it had before" }
        let start = "\(path) \(ShellWord.quoted(server.configFile))"
        guard server.runsInBackground else { return "# have its supervisor run \(start)" }
        return start + (server.role == "sentinel" ? " --sentinel" : "") + " --daemonize yes"
    }

    // MARK: - Handovers

    /// - Returns: false if no replica can take over.
    private mutating func handOver(_ master: UpgradeServer) throws(Objection) -> Bool {
        // A replica that is not upgraded yet has been waited for when its master's turn comes.
        let replicas = servers.filter {
            $0.master == master.node && ($0.isLinked || !plan.target.isReached(by: $0.version))
        }
        guard let successor = replicas.first, let address = Endpoint(successor.node) else { return false }
        let watching = sentinels.filter { $0.master == master.node }
        // FAILOVER and CLIENT PAUSE WRITE came with 6.2.
        let canPause = master.version.number >= 60_200
        var done = [shell.shows(master.node, query: "INFO replication", answer: "role:slave")]
        var run: [String]
        if master.inCluster {
            try pass(.failover(.coordinated), on: successor.node)
            // Without the link, a master that has never been written to would be replaced by an empty replica.
            // An election can fail while the others still take the replica for down; each try ends within five seconds.
            let isLinked = shell.shows(successor.node, query: "INFO replication", answer: "master_link_status:up")
            let order = "\(isLinked) && \(shell.command(.failover(.coordinated), on: successor.node)) && sleep 1"
            let leads = shell.shows(successor.node, query: "INFO replication", answer: "role:master")
            run = [
                shell.wait(
                    until: "\(leads) || { \(order); \(leads) || { sleep 5; false; }; }",
                    seconds: Self.handoverTime,
                    failure: "\(successor.node) has not taken over"
                )
            ]
        } else if let sentinel = watching.first {
            try pass(.sentinelFailover(sentinel.name), on: sentinel.node)
            run = [
                shell.sentinelHandover(from: master.node, to: replicas.compactMap { Endpoint($0.node) }, by: sentinel)
            ]
            if !canPause {
                run = [shell.checked(.sentinelFailover(sentinel.name), on: sentinel.node)]
                plan.notes.append(
                    language.localized(
                        """
                        \(master.node) can't pause writes (6.2 and later can), and loses those that it gets \
                        during its failover. Stop the writing clients for that step.
                        """
                    )
                )
            }
            // Sentinel changes its entry when it has told all replicas.
            let old = Endpoint(master.node).map { "\($0.host).port.\($0.port).runid" } ?? ""
            done += watching.map {
                "\(shell.client($0.node)) SENTINEL MASTER \(ShellWord.quoted($0.name)) | xargs | grep -v ip.\(old) | grep -q flags.master.link"
            }
        } else if canPause {
            try pass(.switchOver(address), on: master.node)
            run = [shell.checked(.switchOver(address), on: master.node)]
            let leads = shell.shows(successor.node, query: "INFO replication", answer: "role:master")
            run.append(
                shell.wait(until: leads, seconds: Self.handoverTime, failure: "\(successor.node) has not taken over")
            )
            run += try persist(successor)
            for other in replicas.dropFirst() {
                run += [shell.checked(.follow(address), on: other.node)] + (try persist(other))
            }
            done += replicas.dropFirst().map {
                shell.shows($0.node, query: "INFO replication", answer: "master_link_status:up")
            }
        } else {
            return false
        }
        let wait = shell.wait(
            until: done.joined(separator: " && "),
            seconds: Self.handoverTime,
            failure: "\(master.node) is not replaced"
        )
        let (node, reason): (String, UpgradeStep.Reason) =
            master.inCluster ? (successor.node, .takesOver(from: master.node)) : (master.node, .replaced)
        plan.steps.append(UpgradeStep(kind: .failover, node: node, reason: reason, run: run, wait: wait))
        return true
    }
}
