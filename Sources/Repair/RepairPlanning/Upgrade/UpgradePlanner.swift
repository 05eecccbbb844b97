package import ClusterModel
import Derivations
import Diagnosis
package import Examination
import Facts
import GRDB
import Localization
import Nodes
import Platform
import RuleFormat
import Rules

/// Plans an upgrade as actions that pass the gate, and writes them down for a person or a script.
///
/// The plan ends before the first step that the gate objects to.
package struct UpgradePlanner {
    private typealias Check = UpgradeShell.Check

    /// Seconds for a server to load its data or to sync.
    private static let loadTimeout: Duration = .seconds(900)
    private static let handoverTimeout: Duration = .seconds(60)
    /// A pattern, also for `grep -E`, for Lua code that uses Valkey's `server` object.
    private static let valkeyLuaPattern = #"(^|[^.A-Za-z0-9_])server(\.[A-Za-z]|\[)|= *server *(;|$)"#

    private var plan: UpgradePlan
    private var gate: Gate
    private let servers: [UpgradeServer]
    private let sentinels: [Copies.Sentinel]
    private let examination: Examination
    private let files: ConfigEdits
    private let shell: UpgradeShell
    private let language: Language
    private let isInContainers: Bool
    /// The new binary as a shell finds it; nil for the path at which each server's binary is now.
    private let executable: String?
    /// Checks that the latest restart succeeded; each step begins with them, so that a failure stops all later steps.
    private var previousChecks: [Check] = []
    private var drainedMasters: [NodeName] = []

    /// Plans the rolling upgrade of all servers that don't run the target version yet.
    ///
    /// - Parameter executable: the path of the new server; nil if it is installed in place of the old one.
    /// - Throws: a database error if the facts can't be read. An unsafe step sets `isBlocked` instead.
    package static func plan(to target: UpgradeTarget, executable: String?, in examination: Examination) throws
        -> UpgradePlan
    {
        var planner = try UpgradePlanner(to: target, executable: executable, examination: examination)
        guard planner.plan.isPossible, !planner.plan.from.isEmpty else { return planner.plan }
        planner.addNotes(migratingNodes: try examination.migratingNodes())
        planner.addFileNotes()
        planner.plan.rollbackCommand = planner.rollbackCommand
        do throws(PlanningError) {
            try planner.checkFeatures()
            try planner.addSteps()
            try planner.checkDrains()
        } catch {
            planner.plan.isBlocked = true
            planner.plan.notes.append(error.text(in: examination.language))
        }
        return planner.plan
    }

    private init(to target: UpgradeTarget, executable: String?, examination: Examination) throws {
        servers = try examination.store.read { try UpgradeServer.read($0) }
        sentinels = examination.copies.sentinels
        self.examination = examination
        plan = UpgradePlan(
            to: target,
            from: servers.map(\.version),
            hasHashFieldTTLs: servers.contains(where: \.hasHashFieldTTLs)
        )
        plan.needsPassword = servers.contains(where: \.needsPassword)
        gate = Gate(examination)
        files = ConfigEdits(examination.store, language: examination.language)
        shell = UpgradeShell(connection: examination.sample.commandLine)
        language = examination.language
        isInContainers = !examination.diagnosis.labels.isEmpty
        self.executable = executable
    }

    private mutating func addNotes(migratingNodes moving: [NodeName]) {
        let unknown =
            plan.from.filter { !$0.isKnown }.map(\.description)
            + (plan.target.version.isKnown ? [] : ["\(plan.target)"])
        if !unknown.isEmpty {
            let list = unknown.joined(separator: ", ")
            plan.notes.append(
                language.localized(
                    """
                    rcdoctor has no compatibility information for \(list). Read the release notes, and test the \
                    upgrade on a copy of the data.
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
                A slot migration is in progress on \(list). Let it finish first, because a restart can lose keys or \
                restore deleted keys.
                """
            )
        )
    }

    private var remainingServers: [UpgradeServer] { servers.filter { !plan.target.isReached(by: $0.version) } }

    private mutating func addFileNotes() {
        // An AOF holds no replication ID or offset (Redis 7.2.11, 8.8.0, Valkey 9.1.0).
        if remainingServers.contains(where: { $0.role == .replica && $0.usesAOF }) {
            plan.notes.append(
                language.localized("Each replica with appendonly yes needs a full sync after its restart.")
            )
        }
        guard isInContainers else { return }
        let target = plan.target
        if plan.from.contains(where: { FileConversion(from: $0, to: target.version).isNeeded }) {
            plan.notes.append(
                language.localized(
                    """
                    \(target) may reject config and ACL files that the servers have rewritten. Start each container \
                    with the files from before the upgrade. Make sure that each server starts in its current role.
                    """
                )
            )
        }
        if remainingServers.contains(where: { !$0.hasDataFiles(readableBy: target.version) }) {
            plan.notes.append(
                language.localized(
                    """
                    \(target) can't read the current data files. Start each replica and former master without its RDB \
                    and AOF files. Do not restart a master that has no replica: add a replica first.
                    """
                )
            )
        }
    }

    /// The rollback is planned when it is needed, because its steps depend on the roles and versions at that time.
    private var rollbackCommand: String? {
        guard plan.rollback != .backupOnly, let oldest = remainingServers.min(by: { $0.version < $1.version }) else {
            return nil
        }
        let old = oldest.version
        var arguments = isInContainers ? [] : servers.filter(\.isSeed).map { ShellWord.quoted($0.node.text) }
        if arguments.isEmpty, !isInContainers { arguments = [ShellWord.quoted(oldest.node.text)] }
        arguments += ["--to", "\(old.flavour.rawValue)-\(old.major).\(old.minor).\(old.patch)"]
        let keepsPath = executable == nil && old.flavour == plan.target.version.flavour
        // The binary of a Sentinel may be redis-sentinel, which can't start a server.
        let server = remainingServers.first { $0.version == old && $0.role != .sentinel } ?? oldest
        if !keepsPath, !isInContainers, let path = server.executable {
            arguments += ["--program", Self.shellWord(forReportedExecutable: path)]
        }
        return shell.connection.command("upgrade", arguments: arguments + shell.connection.scopeOptions)
    }

    /// Throws if a server has ACL rules or functions that the target version would reject at its start.
    private func checkFeatures() throws(PlanningError) {
        let target = plan.target
        let reportsRules = examination.diagnosis.blockers.contains { $0.blocks(.upgrade) }
        for server in remainingServers {
            if server.hasUnsupportedACLRules, reportsRules {
                throw PlanningError(RequestObstacle.unsupportedACLRules(server.node, target: target))
            }
            guard server.leavesValkey(for: target.version), let pattern = try? Regex("(?m)" + Self.valkeyLuaPattern)
            else { continue }
            let names = examination.member(server.node)?.details?.libraryNames(matching: pattern) ?? []
            guard names.isEmpty else {
                throw PlanningError(RequestObstacle.valkeyFunctions(server.node, libraries: names, target: target))
            }
        }
    }

    // MARK: - Order of steps

    private mutating func addSteps() throws(PlanningError) {
        let left = remainingServers
        // Upgrade a chain from its end, so that no old replica syncs from an upgraded server.
        for server in left.filter({ $0.role == .replica }).sorted(by: { depth($0) > depth($1) }) {
            let master = servers.first { $0.node == server.master }
            let followsNewer = master.map { plan.target.isReached(by: $0.version) } ?? false
            try restart(server, reason: .replica(of: server.master ?? NodeName("?")), syncsInFull: followsNewer)
        }
        for server in left where server.role == .master {
            if server.inCluster, !server.ownsSlots {
                try restart(server, reason: .withoutSlots)
            } else if try handOver(server) {
                try restart(server, reason: .formerMaster, syncsInFull: true)
            } else {
                try restart(server, reason: .alone)
            }
        }
        for server in left where server.role == .sentinel { try restart(server, reason: .sentinel) }
    }

    private func depth(_ server: UpgradeServer) -> Int {
        sequence(first: server) { one in servers.first { $0.node == one.master } }.prefix(servers.count).count { _ in
            true
        }
    }

    /// Applies an action to the gate's model, or throws if the action is unsafe.
    private mutating func checkAndApply(_ action: Action, on node: NodeName) throws(PlanningError) {
        let verdict = gate.evaluate(action, on: node, terms: Gate.Terms(pausesOldMaster: true, upgradesOldMaster: true))
        var reason: (any Refusal)? = verdict.mayLoseData ? RequestObstacle.mayLoseData(verdict) : nil
        if action.rewritesFile {
            let rewrite = files.rewrite(by: action, on: node, changing: [.role])
            reason = files.objection(to: action, on: node, permitting: rewrite).map {
                // The step can save the role once these entries match.
                UnloadedEdits(node: node, path: $0.path, edits: $0.edits, unsaved: $0.edits.map(\.entry))
            }
        }
        if let reason {
            throw PlanningError(RequestObstacle.unsafeUpgradeStep(action, node: node, reason: reason))
        }
        gate.apply(action, on: node)
    }

    /// Whether the config file must be rewritten, so that the restart keeps the role and finds the data.
    private func needsRewrite(_ server: UpgradeServer, loadsOwnData: Bool) -> Bool {
        guard server.role != .sentinel, !server.configFile.isEmpty else { return false }
        // A cluster node has its role in nodes.conf.
        guard server.inCluster, !loadsOwnData else { return true }
        let differences = files.differingEntries(of: server.node, for: .rewriteConfig)
        return !differences.isDisjoint(with: UpgradeFiles.dataSettings.map(ConfigEntry.setting))
    }

    // MARK: - Restarts

    /// - Parameter syncsInFull: forces a full sync. A replica of a newer master may have skipped commands while its
    ///   offset advanced.
    private mutating func restart(_ server: UpgradeServer, reason: UpgradeStep.Reason, syncsInFull: Bool = false)
        throws(PlanningError)
    {
        let node = server.node
        let isDowngrade = server.isDowngraded(by: plan.target.version)
        // A master without slots still has functions.
        let loadsOwnData = reason == .alone || reason == .withoutSlots && isDowngrade
        let stop = Action.shutDown(.plain("SHUTDOWN") + (loadsOwnData ? .plain("SAVE") : []))
        if reason != .sentinel { try checkAndApply(stop, on: node) }
        gate.state.nodes[node]?.version = plan.target.version
        let serverFiles = UpgradeFiles(server: server, target: plan.target, shell: shell)
        let dataset =
            loadsOwnData && server.canPauseWrites ? UpgradeDataset(files: serverFiles, timeout: Self.loadTimeout) : nil
        let exportsData = dataset?.isExported == true

        var run = (previousChecks + preconditions(toStop: server, reason: reason)).map(\.line)
        run += serverFiles.backUp
        if needsRewrite(server, loadsOwnData: loadsOwnData) {
            try checkAndApply(.rewriteConfig, on: node)
            run += serverFiles.defineSaveConfig + serverFiles.saveConfig
        }
        run += serverFiles.check(with: executable(for: server))
        run += dataset?.pauseWrites ?? []
        run += usesNoNewFeatures(server).map(\.line)
        run += dataset?.snapshot ?? []
        run += stopLines(for: server, by: stop, savesData: loadsOwnData)
        run += dataset?.removeTrap ?? []
        if reason == .alone { addNotes(onLoneMaster: server, exportsData: exportsData) }

        // An AOF may hold commands that the older version does not know, and does not spare a replica its full sync.
        let hasUnreadableFiles = !server.hasDataFiles(readableBy: plan.target.version)
        let dropsAOF = !loadsOwnData && (hasUnreadableFiles || isDowngrade && server.usesAOF)
        var whileStopped = serverFiles.convert
        if syncsInFull || hasUnreadableFiles || dropsAOF {
            whileStopped += serverFiles.moveData(includingAOF: dropsAOF)
        }
        if exportsData, server.configFile.isEmpty { whileStopped.append("# add --appendonly yes to the arguments") }

        let wait = waitUntilReady(server, reason: reason)
        var startup = [start(server)]
        // Otherwise `run` must end, so that its caller can start the server.
        if let dataset, exportsData || server.isStartedByPlan {
            startup += [wait.line] + dataset.verify + dataset.restoreSettings
        }
        if whileStopped.isEmpty {
            run += ["# If this step ends while \(node) is down, continue with the next command:"] + startup
        } else {
            run += UpgradeShell.resumable([shell.isStopped(node).line] + whileStopped + startup, whileDown: node)
        }
        plan.steps.append(shell.step(.restart, node: node, reason: reason, lines: run, wait: wait))
    }

    private mutating func addNotes(onLoneMaster server: UpgradeServer, exportsData: Bool) {
        let node = server.node
        if server.isVolatile {
            plan.notes.append(
                language.localized(
                    """
                    \(node) has no persistence and no replica. The plan saves an RDB file before the restart, so make \
                    sure that there is enough disk space.
                    """
                )
            )
        }
        guard exportsData else { return }
        plan.notes.append(
            language.localized(
                """
                \(node) will pause writes and export its data as an AOF. The export omits pending entries that refer \
                to deleted stream messages. To avoid the pause and this loss, add a replica first.
                """
            )
        )
    }

    private func stopLines(for server: UpgradeServer, by shutdown: Action, savesData: Bool) -> [String] {
        let node = server.node
        let failure = "\(node) failed to stop"
        guard let unit = server.unit else {
            // Only a refusal prints anything.
            return [Check(command: "! \(shell.command(shutdown, on: node)) | grep .", failure: failure).line]
        }
        let stop = Check(command: "systemctl stop \(ShellWord.quoted(unit))", failure: failure)
        guard savesData, server.isVolatile else { return [stop.line] }
        // systemd sends SIGTERM, on which a server saves only if it has save points, and then kills it.
        return [shell.save(node), shell.checked(.set("save", .text("86400 1")), on: node), stop].map(\.line)
    }

    /// Returns the wait at the end of a restart, and sets the checks with which the next step begins.
    private mutating func waitUntilReady(_ server: UpgradeServer, reason: UpgradeStep.Reason) -> Check {
        let node = server.node
        let listsAsReplica = server.role == .replica || reason == .formerMaster
        previousChecks = isUpgraded(server) + (listsAsReplica ? [shell.isLinked(node)] : [])
        var ready =
            previousChecks
            + (listsAsReplica ? [] : [shell.replyCheck(node, query: "PING", answer: "PONG", otherwise: "is loading")])
        if server.inCluster {
            ready.append(
                shell.replyCheck(node, query: "CLUSTER INFO", answer: "cluster_state:ok", otherwise: "is down")
            )
        }
        return shell.wait(for: ready, timeout: Self.loadTimeout, failure: "\(node) is not ready")
    }

    /// Checks that the data has gained nothing since the scan that the target version can't load.
    private func usesNoNewFeatures(_ server: UpgradeServer) -> [Check] {
        var checks: [Check] = []
        if !server.hasDataFiles(readableBy: plan.target.version) {
            checks.append(
                shell.absenceCheck(
                    server.node,
                    query: "INFO keyspace",
                    answer: "'volatile_items=[1-9]'",
                    otherwise: "has hash fields with a TTL"
                )
            )
        }
        if server.leavesValkey(for: plan.target.version) {
            checks.append(
                shell.absenceCheck(
                    server.node,
                    query: "FUNCTION LIST WITHCODE",
                    answer: "-E \(ShellWord.quoted(Self.valkeyLuaPattern))",
                    otherwise: "has functions that use the Lua object server"
                )
            )
        }
        return checks
    }

    private func isUpgraded(_ server: UpgradeServer) -> [Check] {
        let flavour = plan.target.version.flavour
        let field = "\(flavour.rawValue)_version:\(plan.target.number)"
        let failure = "is not running \(plan.target)"
        let hasVersion = shell.replyCheck(server.node, query: "INFO server", answer: "-w \(field)", otherwise: failure)
        guard flavour == .redis, server.version.flavour == .valkey else { return [hasVersion] }
        // Every Valkey also reports redis_version:7.2.4.
        return [
            hasVersion,
            shell.absenceCheck(server.node, query: "INFO server", answer: "valkey_version", otherwise: failure),
        ]
    }

    /// What the gate has relied on, to be checked again right before the server is stopped.
    private func preconditions(toStop server: UpgradeServer, reason: UpgradeStep.Reason) -> [Check] {
        let node = server.node
        /// Whether one of these servers still has the replication ID of `origin`, as it was at the scan.
        func hasHistory(of origin: NodeName, at nodes: [NodeName], field: String) -> Check {
            let id = gate.state.copies[origin].position?.id.prefix(8) ?? ""
            let commands = nodes.map {
                "\(shell.client($0)) INFO replication | grep -q \(ShellWord.quoted("\(field):\(id)"))"
            }
            return Check(
                command: commands.joined(separator: " ||\n  "),
                failure: "\(node) may have data that no other node has"
            )
        }
        var checks: [Check] =
            switch reason {
            case .replica(let master):
                [
                    server.isLinked ? shell.isLinked(node) : shell.isReplica(node),
                    hasHistory(of: master, at: [master], field: "master_replid"),
                ]
            // The link may stay down, because the old version can't load the RDB file of a newer master.
            case .formerMaster:
                [
                    shell.isReplica(node),
                    hasHistory(of: node, at: replicas(of: server).map(\.node), field: "master_replid2"),
                ]
            case .withoutSlots:
                [
                    shell.replyCheck(
                        node,
                        query: "CLUSTER NODES",
                        answer: "'myself,master.*connected$'",
                        otherwise: "may own slots"
                    )
                ]
            case .sentinel: [shell.replyCheck(node, query: "ROLE", answer: "^sentinel", otherwise: "does not respond")]
            case .alone, .takesOver, .replacedInCluster, .replaced: [shell.isMaster(node)]
            }
        // A write may have been rejected during the drain, and then only this server has it.
        if reason == .formerMaster { checks += replicasAreComplete(of: server) }
        if let unit = server.unit.map(ShellWord.quoted) {
            // The master's host has a unit of the same name.
            let process = #""process_id:$(systemctl show -p MainPID --value \#(unit))\b""#
            checks.append(
                shell.replyCheck(node, query: "INFO server", answer: process, otherwise: "is not running on this host")
            )
        } else if server.runsInBackground, !server.configFile.isEmpty {
            let command = "\(executable(for: server)) --version | grep -qw v=\(plan.target.number)"
            checks.append(Check(command: command, failure: "\(plan.target) is not installed"))
        }
        return checks
    }

    /// The new binary, as a word for the shell.
    private func executable(for server: UpgradeServer) -> String {
        let flavour = plan.target.version.flavour
        guard executable == nil, server.version.flavour == flavour, let current = server.executable else {
            return ShellWord.quoted(executable ?? "\(flavour.rawValue)-server")
        }
        return Self.shellWord(forReportedExecutable: current)
    }

    private static func shellWord(forReportedExecutable path: String) -> String {
        let quoted = ShellWord.quoted(path)
        // For a binary started through PATH, INFO wrongly reports a path in the working directory.
        guard !FilePath.directory(of: path).hasSuffix("bin") else { return quoted }
        return "\"$(command -v \(quoted) || echo \(ShellWord.quoted(FilePath.name(of: path))))\""
    }

    private func start(_ server: UpgradeServer) -> String {
        let failure = "\(server.node) failed to start"
        if let unit = server.unit {
            return Check(command: "systemctl start \(ShellWord.quoted(unit))", failure: failure).line
        }
        let path = executable(for: server)
        guard !server.configFile.isEmpty else { return "# start \(path) with the same arguments as before" }
        let start = "\(path) \(ShellWord.quoted(server.configFile))"
        guard server.runsInBackground else { return "# use the process supervisor to run \(start)" }
        let command = start + (server.role == .sentinel ? " --sentinel" : "") + " --daemonize yes"
        return Check(command: command, failure: failure).line
    }

    // MARK: - Handovers

    /// The replicas that will be connected at the failover, including those that the plan restarts first.
    private func replicas(of master: UpgradeServer) -> [UpgradeServer] {
        servers.filter { $0.master == master.node && ($0.isLinked || !plan.target.isReached(by: $0.version)) }
    }

    /// - Returns: false if no replica can be promoted.
    private mutating func handOver(_ master: UpgradeServer) throws(PlanningError) -> Bool {
        let replicas = replicas(of: master)
        let candidates = gate.state.copies.successors(among: replicas.map(\.node), areCurrent: true)
        guard let best = candidates.first, let address = examination.peerAddress(ofMaster: best.node, for: master.node)
        else {
            return false
        }
        if let setting = best.noFailoverSetting {
            plan.notes.append(
                language.localized(
                    """
                    \(best.node) is configured with \(setting), so it will not be promoted in place of \
                    \(master.node). To use a failover, change that setting and run rcdoctor upgrade again.
                    """
                )
            )
            return false
        }
        if master.inCluster {
            try checkAndApply(.failover(.coordinated), on: best.node)
            if candidates.count(where: { $0.noFailoverSetting == nil }) == 1 {
                addDrain(of: master, target: master.node, listedAs: best.node, reason: .takesOver(from: master.node))
            } else {
                addDrain(of: master, target: master.node, listedAs: master.node, reason: .replacedInCluster)
            }
        } else if let sentinel = sentinels.first(where: { $0.master == master.node }) {
            try checkAndApply(.sentinelFailover(sentinel.group), on: sentinel.node)
            if master.canPauseWrites {
                addDrain(of: master, target: sentinel.node, listedAs: master.node, reason: .replaced)
            } else {
                addUnpausedFailover(of: master, by: sentinel)
            }
        } else if master.canPauseWrites {
            try checkAndApply(.switchOver(address), on: master.node)
            // The drain must be able to save the new roles.
            for server in replicas + [master] where !server.configFile.isEmpty {
                try checkAndApply(.rewriteConfig, on: server.node)
            }
            addDrain(of: master, target: master.node, listedAs: master.node, reason: .replaced)
        } else {
            return false
        }
        // The restart of the former master has checks of its own.
        previousChecks = []
        return true
    }

    /// Adds a step that runs `rcdoctor drain`, and waits for `ok-to-stop`.
    ///
    /// - Parameters:
    ///   - target: the node at which both commands begin their scan.
    ///   - node: the node that the title of the step names.
    private mutating func addDrain(
        of master: UpgradeServer,
        target: NodeName,
        listedAs node: NodeName,
        reason: UpgradeStep.Reason
    ) {
        drainedMasters.append(master.node)
        // Containers are selected by options, and redis-cli may have no route to them.
        let targets = isInContainers ? [] : [target.text]
        let checks = isInContainers ? [] : previousChecks + replicasAreComplete(of: master)
        let timeout = ["--wait", "\(Self.handoverTimeout.components.seconds)s"]
        let drain = shell.rcdoctor(
            "drain",
            arguments: targets + [master.node.text, "--for-upgrade", "--apply", "--yes"] + timeout,
            otherwise: "the failover from \(master.node) is not complete"
        )
        let canStop = shell.rcdoctor(
            "ok-to-stop",
            arguments: targets + [master.node.text] + timeout,
            otherwise: "\(master.node) is not safe to stop"
        )
        let lines = (checks + [drain]).map(\.line)
        plan.steps.append(shell.step(.failover, node: node, reason: reason, lines: lines, wait: canStop))
    }

    /// Checks that no older replica has rejected a command of its master; its offset advances even then.
    private func replicasAreComplete(of master: UpgradeServer) -> [Check] {
        guard master.isDowngraded(by: plan.target.version) else { return [] }
        return replicas(of: master).map {
            shell.hasRejectedNothing($0.node, otherwise: "has rejected writes from its master")
        }
    }

    /// Throws if a drain or its `ok-to-stop` would be refused, which would leave the upgrade half done.
    private func checkDrains() throws(PlanningError) {
        let origin = StepOrigin.request(.drain)
        let planner = try HandoverPlanner(examination, origin: origin, finding: origin.label)
        for master in drainedMasters.compactMap(examination.member) {
            if let obstacle = planner.configurationObstacle(toRestarting: master) { throw PlanningError(obstacle) }
        }
    }

    /// Adds a plain SENTINEL FAILOVER for a version before 6.2, which `rcdoctor drain` refuses because writes are lost.
    private mutating func addUnpausedFailover(of master: UpgradeServer, by sentinel: Copies.Sentinel) {
        plan.notes.append(
            language.localized(
                """
                Writes to \(master.node) during its failover will be lost, because versions before 6.2 can't \
                pause writes. Stop the writing clients for that step.
                """
            )
        )
        let failover = shell.checked(.sentinelFailover(sentinel.group), on: sentinel.node)
        let lines = (previousChecks + [shell.isMaster(master.node), failover]).map(\.line)
        // Sentinel demotes the old master only after it has announced the new one.
        let wait = shell.wait(
            for: [shell.isReplica(master.node)],
            timeout: Self.handoverTimeout,
            failure: "the failover from \(master.node) is not complete"
        )
        plan.steps.append(shell.step(.failover, node: master.node, reason: .replaced, lines: lines, wait: wait))
    }
}
