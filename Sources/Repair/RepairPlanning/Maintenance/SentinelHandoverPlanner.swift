import ClusterModel
import Deployment
import Diagnosis
import Examination
import Facts
import Gate
import Hosts
import Localization
import RuleFormat

/// Plans the handover of one master that a Sentinel monitors.
///
/// The Sentinel chooses the successor, so each replica that it may choose must be ready.
struct SentinelHandoverPlanner {
    /// A replica that the Sentinel considers to be up, and that will therefore rewrite its config file.
    private struct ListedReplica {
        let name: NodeName
        /// Nil if `replica-announced no` hides the replica from SENTINEL REPLICAS.
        let entry: MonitoredInstance?
    }

    /// The default of replica-priority.
    private static let defaultPriority = 100

    let master: Server
    /// The Sentinel that performs the failover.
    let sentinel: Copies.Sentinel
    let handoverSteps: HandoverSteps
    private var files: ConfigEdits { deployment.files }

    private var successors: Successors { handoverSteps.successors }
    private var deployment: Deployment { successors.deployment }
    private var examination: Examination { successors.examination }
    private var language: Language { successors.language }

    /// The failover, and the step that saves the role of the old master unless the failover does so itself.
    ///
    /// - Parameters:
    ///   - drained: the nodes that must not become the master.
    ///   - requiredSuccessor: the replica that must be promoted; nil if any replica will do.
    func steps(avoiding drained: [NodeName], requiring requiredSuccessor: SentinelChoice?) throws(PlanningError)
        -> [RepairStep]
    {
        let replicas = listedReplicas
        let servers = [master.name] + replicas.map(\.name)
        let authentications = authenticationsOfSentinels(at: servers)
        try requireNoObstacles(for: replicas, avoiding: drained, authentications: authentications)

        let editedFiles = editedFiles(of: servers)
        let handover = handover(among: replicas, editedFiles: editedFiles)
        let unverifiedSentinels = sentinelsWithUnknownPassword(in: authentications)
        var failover = handoverSteps.step(
            on: sentinel.node,
            title: language.localized("pause writes on \(master.name), and promote a fully synced replica"),
            action: .sentinelFailover(sentinel.group),
            notes: notes(on: handover, replicas: replicas, hasUnverifiedSentinels: !unverifiedSentinels.isEmpty)
        )
        failover.parameters.handover = handover
        // Only the pause would protect the writes, and it expires if rcdoctor is killed.
        if handover.fence == nil { failover.risk = .destructive }
        failover.guards = [Condition(master.name, kind: .isMaster)]
        failover.verification.checks = checks(unverifiedSentinels: unverifiedSentinels)
        if let requiredSuccessor {
            failover.title = handoverSteps.title(promoting: requiredSuccessor.replica, over: master)
            failover.parameters.handover?.choice = requiredSuccessor
            failover.verification.checks.insert(Condition(requiredSuccessor.replica, kind: .isMaster), at: 0)
        }

        // The failover itself saves the new role in each file whose pending edits it keeps.
        let steps = handoverSteps.rejectingWrites(on: master) + [failover]
        return editedFiles[master.name] != nil ? steps : steps + [handoverSteps.saveRole(of: master.name)]
    }

    /// The parameters of the failover step: the replicas that may be promoted, and how writes are paused.
    private func handover(among replicas: [ListedReplica], editedFiles: [NodeName: String]) -> RepairStep.Handover {
        var addresses: [NodeName: PeerAddress] = [:]
        for replica in replicas where isCandidate(replica) {
            // A Sentinel learns the addresses of the replicas from their master.
            let listed = replica.entry?.endpoint ?? deployment.listedAddress(of: replica.name)
            guard let endpoint = listed ?? deployment.running(replica.name)?.addressAsReplica else { continue }
            addresses[replica.name] = deployment.peerAddress(endpoint, usedBy: master, for: master.name)
        }
        // The pause must be much shorter than down-after-milliseconds, or the master would appear to be down.
        let catchUpTimeout: Duration = min(.seconds(1), .milliseconds(sentinel.downAfterMilliseconds / 5))
        return RepairStep.Handover(
            master: master.name,
            successors: addresses,
            catchUpTimeout: catchUpTimeout,
            editedFiles: editedFiles.isEmpty ? nil : editedFiles,
            fence: WriteFence(for: master)
        )
    }

    /// What must hold after the failover; `unverifiedSentinels` are those whose credentials could not be checked.
    private func checks(unverifiedSentinels: [Copies.Sentinel]) -> [Condition] {
        let allHaveSwitched = deployment.sentinels(monitoring: master.name).map(deployment.endOfFailover)
        let allHaveAuthenticated = unverifiedSentinels.map { Condition($0.node, kind: .reachesMaster(group: $0.group)) }
        return allHaveSwitched + [handoverSteps.demotion(of: master)] + allHaveAuthenticated
    }

    /// The warnings that the operator sees before confirming the failover.
    private func notes(on handover: RepairStep.Handover, replicas: [ListedReplica], hasUnverifiedSentinels: Bool)
        -> [String]
    {
        var notes = handover.successors.keys.sorted().flatMap(successors.caveats)
        if let editedFiles = handover.editedFiles {
            let servers = language.names(editedFiles.keys.sorted())
            notes.append(
                language.localized(
                    "rcdoctor will keep the pending edits in the config files of \(servers), and save the new roles there."
                )
            )
        }
        if replicas.contains(where: { successors.roles.hasUnreadFile($0.name) }) {
            notes.append(
                language.localized(
                    """
                    Sentinel makes the replicas rewrite their config files, which erases any edits that they have not \
                    loaded. Add --ssh to keep such edits.
                    """
                )
            )
        }
        if hasUnverifiedSentinels, !examination.commandLine.hasRemoteShell {
            notes.append(
                language.localized(
                    """
                    The Sentinels will have to authenticate again after the failover. Add --ssh so that rcdoctor can \
                    verify their auth-pass first.
                    """
                )
            )
        }
        if handover.fence == nil {
            notes.append(
                language.localized(
                    """
                    rcdoctor can't change min-replicas-to-write on \(master.name). If rcdoctor is killed during this \
                    step, writes may be lost.
                    """
                )
            )
        }
        return notes
    }

    // MARK: - Replicas

    private var listedReplicas: [ListedReplica] {
        sentinel.members.compactMap { node in
            let entry = deployment.entry(for: node, at: sentinel)
            guard node != master.name, entry != nil || deployment.running(node)?.isUnannounced == true else {
                return nil
            }
            return ListedReplica(name: node, entry: entry)
        }
    }

    /// Whether the Sentinel may promote the replica.
    ///
    /// The Sentinel's view may be outdated, so a priority of 0 counts only if the replica reports it too.
    private func isCandidate(_ replica: ListedReplica) -> Bool {
        let isEligibleForSentinel = replica.entry.map { $0.priority != 0 } ?? false
        let isEligibleByOwnSetting = deployment.copies[replica.name].noFailoverSetting == nil
        return isEligibleForSentinel || isEligibleByOwnSetting
    }

    /// Throws if a candidate is unfit, if a Sentinel could not authenticate again, or if pending edits would be lost.
    private func requireNoObstacles(
        for replicas: [ListedReplica],
        avoiding drained: [NodeName],
        authentications: [AuthenticationFact]
    ) throws(PlanningError) {
        var obstacles: [any Refusal] = []
        for replica in replicas where isCandidate(replica) {
            if drained.contains(replica.name) {
                obstacles.append(HandoverObstacle.unfitCandidate(.promotion(.drained(replica.name))))
            } else if let obstacle = successors.obstacle(toPromoting: replica.name) {
                obstacles.append(HandoverObstacle.unfitCandidate(obstacle))
            }
        }
        if let refusal = authentications.compactMap(\.refusal).first { obstacles.append(refusal) }
        for replica in replicas {
            if let obstacle = obstacle(toRewritingFileOf: replica.name) { obstacles.append(obstacle) }
        }
        try PlanningError.requireNone(of: obstacles)
    }

    // MARK: - Authentication

    /// How the servers would respond to new connections of the Sentinels.
    ///
    /// A failover closes the connections of all Sentinels to the servers whose role changes.
    private func authenticationsOfSentinels(at servers: [NodeName]) -> [AuthenticationFact] {
        let model = deployment.authentication
        let links = model.links.filter { $0.purpose == .sentinelServer && servers.contains($0.target) }
        return links.map { model.check($0) }
    }

    /// The Sentinels for which it is unknown whether the master would accept their credentials.
    private func sentinelsWithUnknownPassword(in authentications: [AuthenticationFact]) -> [Copies.Sentinel] {
        let unknown = authentications.filter { $0.target == master.name && $0.result == .unknown }
        return deployment.sentinels(monitoring: master.name).filter { sentinel in
            unknown.contains { $0.origin == sentinel.node }
        }
    }

    // MARK: - Pending edits

    /// The paths of the config files whose pending edits rcdoctor can put back after the failover.
    private func editedFiles(of servers: [NodeName]) -> [NodeName: String] {
        var paths: [NodeName: String] = [:]
        for server in servers where canEditFile(of: server) { paths[server] = files.editedConfig(of: server) }
        return paths
    }

    private func canEditFile(of node: NodeName) -> Bool {
        deployment.startsFromFile(node) && examination.hosts.canAccessHost(of: node)
    }

    /// Why Sentinel's CONFIG REWRITE on a replica could erase edits that rcdoctor can't put back.
    private func obstacle(toRewritingFileOf replica: NodeName) -> ServiceObstacle? {
        // Without --ssh an unread file is expected, and the step only warns about it.
        if successors.roles.hasUnreadFile(replica), examination.commandLine.hasRemoteShell {
            return .unreadConfigFile(replica)
        }
        if canEditFile(of: replica) { return nil }
        let rewrite = files.rewrite(by: .rewriteConfig, on: replica, changing: [.role])
        let hasPendingEdits = files.objection(to: .rewriteConfig, on: replica, permitting: rewrite) != nil
        return hasPendingEdits ? .pendingEdits(replica: replica) : nil
    }

    // MARK: - A requested successor

    /// Throws unless the Sentinel is certain to select this replica for promotion.
    ///
    /// - Returns: what the failover step needs to repeat this check when it runs.
    func requireSelection(of replica: NodeName) throws(PlanningError) -> SentinelChoice {
        var priorities: [NodeName: Int] = [:]
        var nodesByListedName: [String: NodeName] = [:]
        for node in sentinel.members + deployment.replicas(of: master.name) where node != master.name {
            priorities[node] = deployment.running(node)?.priority
            if let name = deployment.entry(for: node, at: sentinel)?.name { nodesByListedName[name] = node }
        }
        let choice = SentinelChoice(
            replica: replica,
            candidates: priorities.keys.sorted(),
            listedNames: nodesByListedName
        )
        let rivals = choice.rivals(among: deployment.group(of: sentinel)?.replicas ?? [], priorities: priorities)
        if rivals.isEmpty { return choice }
        throw PlanningError(obstacle(toChoosing: replica, rivals: rivals, priorities: priorities))
    }

    /// Explains why the Sentinel could promote a rival: the priorities allow that, or its view of them is outdated.
    private func obstacle(toChoosing replica: NodeName, rivals: [NodeName], priorities: [NodeName: Int])
        -> HandoverObstacle
    {
        let ownPriority = priorities[replica] ?? Self.defaultPriority
        let preferredRivals = rivals.filter { rival in
            guard let priority = priorities[rival] else { return false }
            // Sentinel prefers the lowest priority, and never promotes a replica with priority 0.
            return priority > 0 && priority <= ownPriority
        }
        if preferredRivals.isEmpty { return .outdatedSentinel(sentinel.node, rivals: rivals) }

        // The advice is a higher value instead of 0, so that the rivals can still be promoted in an outage. That value
        // also exceeds the master's, so that the old master can be promoted again later.
        let masterPriority = master.number(of: "replica-priority") ?? Self.defaultPriority
        let raisedPriority = max(ownPriority, masterPriority).plus(Self.defaultPriority)
        let command = ["CONFIG", "SET", "replica-priority", "\(raisedPriority)"]
        let remedy = Instruction(
            language.localized("Raise the replica-priority of \(language.names(preferredRivals)):"),
            actions: [Instruction.Action(.run, arguments: command, on: preferredRivals)]
        )
        var adviceGate = AdviceGate(AdviceFacts(examination))
        return .rivals(preferredRivals, of: replica, remedy: adviceGate.render([remedy], for: nil))
    }
}
