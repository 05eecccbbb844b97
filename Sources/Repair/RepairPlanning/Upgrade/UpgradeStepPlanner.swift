import ClusterModel
import Deployment
import Examination
import Gate
import Localization

/// Plans the restarts and failovers of an upgrade in their order.
///
/// Each action is applied to the gate's model of the cluster, so that later steps are checked against its result.
struct UpgradeStepPlanner {
    private(set) var steps: [UpgradeStep] = []
    /// What the operator has to know about these steps.
    private(set) var notes: [String] = []

    private let scope: UpgradeScope
    private let files: ConfigEdits
    private var gate: Gate
    private var drainedMasters: [NodeName] = []

    private var examination: Examination { scope.examination }
    private var deployment: Deployment { examination.deployment }
    private var target: UpgradeTarget { scope.target }
    private var commands: UpgradeCommands { scope.commands }
    private var language: Language { scope.language }

    init(_ scope: UpgradeScope) {
        self.scope = scope
        gate = Gate(scope.examination)
        // Each drain checks the replicas when its turn comes.
        gate.isBeginning = false
        files = scope.examination.deployment.files
    }

    /// Adds the steps for replicas, then masters, then Sentinels, and throws at the first unsafe step.
    mutating func planSteps() throws(PlanningError) {
        let servers = scope.remainingServers
        // Upgrade a chain from its end, so that no old replica syncs from an upgraded server.
        let replicas = servers.filter { $0.role == .replica }.sorted { chainLength(to: $0) > chainLength(to: $1) }
        for replica in replicas { try upgradeReplica(replica) }
        for master in servers where master.role == .master { try upgradeMaster(master) }
        for sentinel in servers where sentinel.role == .sentinel { try restart(sentinel, reason: .sentinel) }
        try requirePossibleDrains()
    }

    /// The number of servers in the replication chain from the topmost master to this server.
    private func chainLength(to server: UpgradeServer) -> Int {
        var length = 1
        var current = server
        // The limit ends the loop if replicas form a cycle.
        while length < scope.servers.count, let master = scope.master(of: current) {
            length += 1
            current = master
        }
        return length
    }

    private mutating func upgradeReplica(_ replica: UpgradeServer) throws(PlanningError) {
        var hasUpgradedMaster = false
        if let master = scope.master(of: replica) { hasUpgradedMaster = target.isReached(by: master.version) }
        try restart(replica, reason: .replica(of: replica.master), forcesFullSync: hasUpgradedMaster)
    }

    private mutating func upgradeMaster(_ master: UpgradeServer) throws(PlanningError) {
        if master.isInClusterMode, !master.ownsSlots {
            try restart(master, reason: .withoutSlots)
            return
        }
        let hasHandedOver = try handOver(master)
        if hasHandedOver {
            try restart(master, reason: .formerMaster, forcesFullSync: true)
        } else {
            try restart(master, reason: .alone)
        }
    }

    // MARK: - The gate

    /// Applies an action to the gate's model, or throws if the action is unsafe.
    private mutating func checkAndApply(_ action: Action, on node: NodeName) throws(PlanningError) {
        if let reason = objection(to: action, on: node) {
            throw PlanningError(RequestObstacle.unsafeUpgradeStep(action, node: node, reason: reason))
        }
        gate.apply(action, on: node)
    }

    /// Why the action is unsafe: it may erase pending edits of a file, or may lose data.
    private func objection(to action: Action, on node: NodeName) -> (any Refusal)? {
        if action.rewritesFile {
            let mayRewrite =
                files.hasReadFile(of: node, for: action.savedFile) || examination.commandLine.rewritesUnreadFiles
            guard mayRewrite || !examination.canSave(by: action, on: node) else { return RequestObstacle.unreadFile }
            let rewrite = files.rewrite(by: action, on: node, changing: [.role])
            guard var pending = files.objection(to: action, on: node, permitting: rewrite) else { return nil }
            // The refusal asks the operator to correct the edited entries, after which the step can save the role.
            pending.unsaved = pending.edits.map(\.entry)
            return pending
        }
        var terms = Gate.Terms.none
        terms.pausesOldMaster = true
        terms.upgradesOldMaster = true
        let verdict = gate.evaluate(action, on: node, terms: terms)
        return verdict.mayLoseData ? RequestObstacle.mayLoseData(verdict) : nil
    }

    // MARK: - Restarts

    /// Adds the step that restarts a server with the target version; throws if its shutdown or rewrite is unsafe.
    ///
    /// In Redis 8.8.0, SHUTDOWN pauses writes for 10 s if a replica lags, and CLIENT UNPAUSE does not end that pause.
    /// A master therefore hands over its role first, where it can.
    private mutating func restart(_ server: UpgradeServer, reason: UpgradeStep.Reason, forcesFullSync: Bool = false)
        throws(PlanningError)
    {
        let loadsOwnData = mustLoadOwnData(server, reason: reason)
        // A Sentinel has no data that its shutdown could lose.
        if reason != .sentinel {
            let shutdown = Action.shutDown(.plain("SHUTDOWN") + (loadsOwnData ? .plain("SAVE") : []))
            try checkAndApply(shutdown, on: server.node)
        }
        // The gate checks later steps against the upgraded server.
        gate.deployment.apply(.upgrade(server.node, to: target.version))
        let rewritesConfig = needsRewrite(server, loadsOwnData: loadsOwnData)
        if rewritesConfig { try checkAndApply(.rewriteConfig, on: server.node) }
        if reason == .alone { addNotes(onLoneMaster: server) }

        let restart = UpgradeRestart(server: server, target: target, commands: commands, rewritesConfig: rewritesConfig)
        let checks = try checksBeforeStop(of: server, reason: reason)
        let instructions: [UpgradeInstruction]
        if loadsOwnData {
            instructions = checks + restart.withOwnData
        } else {
            instructions = restart.saveConfig + checks + restart.withoutOwnData(forcesFullSync: forcesFullSync)
        }
        steps.append(UpgradeStep(kind: .restart, node: server.node, reason: reason, instructions: instructions))
    }

    /// Whether the server must save its data and load it again, because no master will send that data.
    private func mustLoadOwnData(_ server: UpgradeServer, reason: UpgradeStep.Reason) -> Bool {
        switch reason {
        case .alone: true
        // A master without slots serves no keys, but may still have functions.
        case .withoutSlots: server.isDowngraded(by: target.version)
        default: false
        }
    }

    /// Whether the config file must be rewritten, so that the restart keeps the role and finds the data.
    private func needsRewrite(_ server: UpgradeServer, loadsOwnData: Bool) -> Bool {
        // The config file of a container is often read-only, or generated at each start.
        guard server.role != .sentinel, server.configFile != nil, !commands.isInContainers else { return false }
        if loadsOwnData || !server.isInClusterMode { return true }
        // A cluster node has its role in nodes.conf, so only the settings for its data files matter.
        let differences = files.differingEntries(of: server.node, for: .config)
        return UpgradeServer.dataSettings.contains { differences.contains(.setting($0)) }
    }

    /// What the operator checks, or has to know, before stopping the server.
    private func checksBeforeStop(of server: UpgradeServer, reason: UpgradeStep.Reason) throws(PlanningError)
        -> [UpgradeInstruction]
    {
        // A master without a replica is unavailable during its restart in any case, so there is nothing to wait for.
        if reason == .alone { return [] }
        if reason == .sentinel, isNeededForQuorum(server.node) {
            let warning = language.localized("No automatic failover is possible while this Sentinel is down.")
            return [UpgradeInstruction(warning)]
        }
        var checks: [UpgradeInstruction]
        if scope.hasOnlyCommandLine(server), !server.isInClusterMode {
            checks = commands.okToStop(replicaWithoutConfigFile: server.node)
        } else {
            checks = [commands.okToStop(server.node)]
        }
        if reason == .formerMaster, server.isDowngraded(by: target.version) {
            // A write may have been rejected during the drain, and then only this server has it.
            checks.append(commands.checkForRejectedWrites(on: connectedReplicas(of: server).map(\.node)))
        }
        return checks
    }

    /// Whether `ok-to-stop` would never permit the restart of this Sentinel.
    private func isNeededForQuorum(_ sentinel: NodeName) -> Bool {
        Gate(examination).evaluateStop(of: [sentinel]).refusals.contains {
            if case .stop(.noQuorum) = $0 { true } else { false }
        }
    }

    private mutating func addNotes(onLoneMaster server: UpgradeServer) {
        let node = server.node
        if server.isVolatile {
            notes.append(
                language.localized(
                    """
                    \(node) has no persistence and no replica. The plan saves an RDB file before the restart, so make \
                    sure that there is enough disk space.
                    """
                )
            )
        }
        if !server.hasDataFiles(readableBy: target.version) {
            notes.append(
                language.localized(
                    """
                    \(node) will pause writes and export its data as an AOF. The export omits pending entries that \
                    refer to deleted stream messages. To avoid the pause and this loss, add a replica first.
                    """
                )
            )
        }
    }

    // MARK: - Handovers

    /// The replicas that will be connected at the failover: those that are now, and those that the plan restarts first.
    private func connectedReplicas(of master: UpgradeServer) -> [UpgradeServer] {
        scope.servers.filter { server in
            guard server.master == master.node else { return false }
            let willBeRestarted = !target.isReached(by: server.version)
            return server.isLinkUp || willBeRestarted
        }
    }

    /// Adds the failover that suits the topology of the master.
    ///
    /// - Returns: false if no replica can be promoted, or if the master has no command for a failover.
    private mutating func handOver(_ master: UpgradeServer) throws(PlanningError) -> Bool {
        let replicas = connectedReplicas(of: master).map(\.node)
        let candidates = gate.deployment.copies.successors(among: replicas, areCurrent: true)
        guard let best = candidates.first, let address = deployment.peerAddress(ofMaster: best.node, for: master.node)
        else { return false }
        // Replicas with such a setting are ranked last, so all candidates have one.
        if let setting = best.noFailoverSetting {
            notes.append(
                language.localized(
                    """
                    \(best.node) is configured with \(setting), so it will not be promoted in place of \
                    \(master.node). To use a failover, change that setting and run rcdoctor upgrade again.
                    """
                )
            )
            return false
        }

        if master.isInClusterMode {
            let isOnlyCandidate = candidates.count(where: { $0.noFailoverSetting == nil }) == 1
            try handOverInCluster(master, to: best.node, isOnlyCandidate: isOnlyCandidate)
        } else if let sentinel = deployment.copies.sentinels.first(where: { $0.master == master.node }) {
            try handOver(master, by: sentinel)
        } else if master.canPauseWrites {
            try handOverWithoutSentinel(master, to: address)
        } else {
            return false
        }
        return true
    }

    private mutating func handOverInCluster(_ master: UpgradeServer, to successor: NodeName, isOnlyCandidate: Bool)
        throws(PlanningError)
    {
        try checkAndApply(.failover(.coordinated), on: successor)
        // The drain chooses the successor when it runs, so the step names one only if there is no other.
        if isOnlyCandidate {
            addDrain(of: master, listedAs: successor, reason: .takesOver(from: master.node))
        } else {
            addDrain(of: master, listedAs: master.node, reason: .replacedInCluster)
        }
    }

    private mutating func handOver(_ master: UpgradeServer, by sentinel: Copies.Sentinel) throws(PlanningError) {
        try checkAndApply(.sentinelFailover(sentinel.group), on: sentinel.node)
        if master.canPauseWrites {
            addDrain(of: master, listedAs: master.node, reason: .replaced)
        } else {
            addUnpausedFailover(of: master, by: sentinel)
        }
    }

    private mutating func handOverWithoutSentinel(_ master: UpgradeServer, to successor: PeerAddress)
        throws(PlanningError)
    {
        try checkAndApply(.switchOver(successor), on: master.node)
        // The drain must be able to save the new roles.
        for server in connectedReplicas(of: master) + [master] where server.configFile != nil {
            try checkAndApply(.rewriteConfig, on: server.node)
        }
        addDrain(of: master, listedAs: master.node, reason: .replaced)
    }

    /// Adds a step that runs `rcdoctor drain` for the master.
    ///
    /// - Parameter node: the node that the title of the step names.
    private mutating func addDrain(of master: UpgradeServer, listedAs node: NodeName, reason: UpgradeStep.Reason) {
        drainedMasters.append(master.node)
        let drain = commands.drain(master.node)
        steps.append(UpgradeStep(kind: .failover, node: node, reason: reason, instructions: [drain]))
    }

    /// Adds a plain SENTINEL FAILOVER for a version before 6.2, which `rcdoctor drain` refuses because writes are lost.
    private mutating func addUnpausedFailover(of master: UpgradeServer, by sentinel: Copies.Sentinel) {
        notes.append(
            language.localized(
                """
                Writes to \(master.node) during its failover will be lost, because versions before 6.2 can't \
                pause writes. Stop the writing clients for that step.
                """
            )
        )
        let failover = commands.client(["SENTINEL", "FAILOVER", sentinel.group], on: sentinel.node)
        let instructions = [commands.stopWriters, UpgradeInstruction(commands: [failover])]
        steps.append(UpgradeStep(kind: .failover, node: master.node, reason: .replaced, instructions: instructions))
    }

    /// Throws if a drain or its `ok-to-stop` would be refused, which would leave the upgrade half done.
    private func requirePossibleDrains() throws(PlanningError) {
        let successors = Successors(examination)
        for master in drainedMasters.compactMap(deployment.running) {
            if let obstacle = successors.configurationObstacle(toRestarting: master) { throw PlanningError(obstacle) }
        }
    }
}
