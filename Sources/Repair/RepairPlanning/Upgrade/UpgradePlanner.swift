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

/// Plans an upgrade as actions that pass the gate, and writes them down as instructions for the operator.
///
/// The plan ends before the first step that the gate objects to.
package struct UpgradePlanner {
    /// A pattern for Lua code that uses Valkey's `server` object.
    private static let valkeyLuaPattern = #"(?m)(^|[^.A-Za-z0-9_])server(\.[A-Za-z]|\[)|= *server *(;|$)"#

    private var plan: UpgradePlan
    private var gate: Gate
    private let servers: [UpgradeServer]
    private let sentinels: [Copies.Sentinel]
    private let examination: Examination
    private let files: ConfigEdits
    private let commands: UpgradeCommands
    private let language: Language
    /// The new binary as a shell finds it; nil for the path at which each server's binary is now.
    private let executable: String?
    private var drainedMasters: [NodeName] = []

    /// Plans the rolling upgrade of all servers that don't run the target version yet.
    ///
    /// - Parameter executable: the path of the new server; nil if it is installed in place of the old one.
    /// - Throws: a database error if the facts can't be read. An unsafe step sets `isBlocked` instead.
    package static func plan(to target: UpgradeTarget, executable: String?, in examination: Examination) throws
        -> UpgradePlan
    {
        var planner = try UpgradePlanner(to: target, executable: executable, examination: examination)
        planner.blockForUnqueriedMembers()
        guard !planner.plan.isBlocked, planner.plan.isPossible, !planner.plan.from.isEmpty else { return planner.plan }
        planner.addNotes(migratingNodes: try examination.migratingNodes())
        planner.addFileNotes()
        planner.addCommandLineNotes()
        planner.plan.preparation = planner.preparation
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
        gate = Gate(examination)
        files = ConfigEdits(examination.store, language: examination.language)
        commands = UpgradeCommands(examination)
        language = examination.language
        self.executable = executable
    }

    /// A plan without such a member could skip its upgrade, or restart a master as if it had no replica.
    private mutating func blockForUnqueriedMembers() {
        let unqueried = UnqueriedMembers(examination).nodes.map(\.text)
        guard !unqueried.isEmpty else { return }
        plan.isBlocked = true
        plan.notes.append(
            language.localized(
                """
                A plan needs all servers and Sentinels, but rcdoctor could not query \(language.names(unqueried)). \
                Run rcdoctor scan with the same options to see the cause.
                """
            )
        )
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

    private func hasOnlyCommandLine(_ server: UpgradeServer) -> Bool {
        server.configFile == nil && server.role != .sentinel && !commands.isInContainers
    }

    private mutating func addCommandLineNotes() {
        let withoutFile = remainingServers.filter(hasOnlyCommandLine).map(\.node.text)
        if !withoutFile.isEmpty {
            plan.notes.append(
                language.localized(
                    """
                    Without a config file, a restart discards the settings, passwords and users that were changed at \
                    run time. Add them to the start command of \(language.names(withoutFile)).
                    """
                )
            )
        }
        if remainingServers.contains(where: { $0.role == .replica && !$0.inCluster }) {
            plan.notes.append(
                language.localized("After a failover, update or remove any --replicaof in the servers' start commands.")
            )
        }
    }

    private mutating func addFileNotes() {
        // An AOF holds no replication ID or offset (Redis 7.2.11, 8.8.0, Valkey 9.1.0).
        if remainingServers.contains(where: { $0.role == .replica && $0.usesAOF }) {
            plan.notes.append(
                language.localized("Each replica with appendonly yes needs a full sync after its restart.")
            )
        }
        guard commands.isInContainers else { return }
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
    }

    private var preparation: [UpgradeInstruction] {
        var backups = [
            UpgradeInstruction(
                language.localized("Keep a copy of each config file, ACL file and nodes.conf before the first step.")
            )
        ]
        if plan.rollback == .backupOnly {
            let text = language.localized(
                "Run BGSAVE on each master, wait until the save has succeeded, and keep a copy of the RDB file."
            )
            backups.append(UpgradeInstruction(text))
        }
        guard !commands.isInContainers else { return backups }
        let install = UpgradeInstruction(language.localized("Install \(plan.target), without restarting any server."))
        let tests = remainingServers.filter { $0.configFile != nil || $0.aclFile != nil }.map { server in
            UpgradeFiles(server: server, target: plan.target, language: language).test(with: executable(for: server))
        }
        return backups + [install] + tests.withoutDuplicates
    }

    /// The rollback is planned when it is needed, because its steps depend on the roles and versions at that time.
    private var rollbackCommand: String? {
        guard plan.rollback != .backupOnly, let oldest = remainingServers.min(by: { $0.version < $1.version }) else {
            return nil
        }
        let old = oldest.version
        var arguments = ["--to", "\(old.flavour.rawValue)-\(old.major).\(old.minor).\(old.patch)"]
        let keepsPath = executable == nil && old.flavour == plan.target.version.flavour
        // The binary of a Sentinel may be redis-sentinel, which can't start a server.
        let server = remainingServers.first { $0.version == old && $0.role != .sentinel } ?? oldest
        if !keepsPath, !commands.isInContainers, let path = server.executable {
            arguments += ["--program", Self.shellWord(forReportedExecutable: path)]
        }
        let seeds = servers.filter(\.isSeed).map(\.node)
        return commands.rcdoctor("upgrade", targets: seeds.isEmpty ? [oldest.node] : seeds, arguments: arguments)
    }

    /// Throws if a server has ACL rules or functions that the target version would reject at its start.
    private func checkFeatures() throws(PlanningError) {
        let target = plan.target
        let reportsRules = examination.diagnosis.blockers.contains { $0.blocks(.upgrade) }
        for server in remainingServers {
            if server.hasUnsupportedACLRules, reportsRules {
                throw PlanningError(RequestObstacle.unsupportedACLRules(server.node, target: target))
            }
            guard server.leavesValkey(for: target.version), let pattern = try? Regex(Self.valkeyLuaPattern)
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
            try restart(server, reason: .replica(of: server.master), forcesFullSync: followsNewer)
        }
        for server in left where server.role == .master {
            if server.inCluster, !server.ownsSlots {
                try restart(server, reason: .withoutSlots)
            } else if try handOver(server) {
                try restart(server, reason: .formerMaster, forcesFullSync: true)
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
        // The config file of a container is often read-only, or generated at each start.
        guard server.role != .sentinel, server.configFile != nil, !commands.isInContainers else { return false }
        // A cluster node has its role in nodes.conf.
        guard server.inCluster, !loadsOwnData else { return true }
        let differences = files.differingEntries(of: server.node, for: .rewriteConfig)
        return !differences.isDisjoint(with: UpgradeServer.dataSettings.map(ConfigEntry.setting))
    }

    // MARK: - Restarts

    private mutating func restart(_ server: UpgradeServer, reason: UpgradeStep.Reason, forcesFullSync: Bool = false)
        throws(PlanningError)
    {
        let node = server.node
        let isDowngrade = server.isDowngraded(by: plan.target.version)
        // A master without slots still has functions.
        let loadsOwnData = reason == .alone || reason == .withoutSlots && isDowngrade
        let stop = Action.shutDown(.plain("SHUTDOWN") + (loadsOwnData ? .plain("SAVE") : []))
        if reason != .sentinel { try checkAndApply(stop, on: node) }
        gate.state.nodes[node]?.version = plan.target.version
        let rewritesConfig = needsRewrite(server, loadsOwnData: loadsOwnData)
        if rewritesConfig { try checkAndApply(.rewriteConfig, on: node) }
        let restart = UpgradeRestart(
            server: server,
            target: plan.target,
            commands: commands,
            rewritesConfig: rewritesConfig
        )

        var instructions = loadsOwnData ? [] : restart.saveConfig
        if reason == .alone {
            addNotes(onLoneMaster: server)
        } else if reason == .sentinel, try isNeededForQuorum(node) {
            let warning = language.localized("No automatic failover is possible while this Sentinel is down.")
            instructions.append(UpgradeInstruction(warning))
        } else if hasOnlyCommandLine(server), !server.inCluster {
            instructions += commands.okToStop(replicaWithoutConfigFile: node)
        } else {
            instructions.append(commands.okToStop(node))
        }
        if reason == .formerMaster, isDowngrade {
            // A write may have been rejected during the drain, and then only this server has it.
            instructions.append(commands.checkForRejectedWrites(on: replicas(of: server).map(\.node)))
        }
        instructions += loadsOwnData ? restart.withOwnData : restart.withoutOwnData(forcesFullSync: forcesFullSync)
        plan.steps.append(UpgradeStep(kind: .restart, node: node, reason: reason, instructions: instructions))
    }

    /// Whether `ok-to-stop` would never permit the restart of this Sentinel.
    private func isNeededForQuorum(_ sentinel: NodeName) throws(PlanningError) -> Bool {
        do {
            let check = try StopCheck(NodeSelection(node: sentinel), willRestart: false, in: examination)
            return check.reasons.contains { reason in
                if case .noQuorum = reason as? StopObstacle { true } else { false }
            }
        } catch {
            throw PlanningError(RequestObstacle.unreadableScan(error))
        }
    }

    private mutating func addNotes(onLoneMaster server: UpgradeServer) {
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
        guard !server.hasDataFiles(readableBy: plan.target.version) else { return }
        plan.notes.append(
            language.localized(
                """
                \(node) will pause writes and export its data as an AOF. The export omits pending entries that refer \
                to deleted stream messages. To avoid the pause and this loss, add a replica first.
                """
            )
        )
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
                addDrain(of: master, listedAs: best.node, reason: .takesOver(from: master.node))
            } else {
                addDrain(of: master, listedAs: master.node, reason: .replacedInCluster)
            }
        } else if let sentinel = sentinels.first(where: { $0.master == master.node }) {
            try checkAndApply(.sentinelFailover(sentinel.group), on: sentinel.node)
            if master.canPauseWrites {
                addDrain(of: master, listedAs: master.node, reason: .replaced)
            } else {
                addUnpausedFailover(of: master, by: sentinel)
            }
        } else if master.canPauseWrites {
            try checkAndApply(.switchOver(address), on: master.node)
            // The drain must be able to save the new roles.
            for server in replicas + [master] where server.configFile != nil {
                try checkAndApply(.rewriteConfig, on: server.node)
            }
            addDrain(of: master, listedAs: master.node, reason: .replaced)
        } else {
            return false
        }
        return true
    }

    /// - Parameter node: the node that the title of the step names.
    private mutating func addDrain(of master: UpgradeServer, listedAs node: NodeName, reason: UpgradeStep.Reason) {
        drainedMasters.append(master.node)
        let drain = commands.drain(master.node)
        plan.steps.append(UpgradeStep(kind: .failover, node: node, reason: reason, instructions: [drain]))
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
        let failover = commands.client(["SENTINEL", "FAILOVER", sentinel.group], on: sentinel.node)
        let instructions = [commands.stopWriters, UpgradeInstruction(commands: [failover])]
        plan.steps.append(
            UpgradeStep(kind: .failover, node: master.node, reason: .replaced, instructions: instructions)
        )
    }
}
