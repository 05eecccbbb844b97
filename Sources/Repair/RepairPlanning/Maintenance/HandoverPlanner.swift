import ClusterModel
import Derivations
import Diagnosis
import Examination
import Facts
import HostAccess
import Hosts
import Localization
import Nodes
import RuleFormat

/// Plans coordinated failovers to fully synced replicas, which lose no acknowledged write.
struct HandoverPlanner {
    /// The default of replica-priority.
    private static let defaultPriority = 100

    let state: ServiceState
    /// Whether each old master is restarted with a newer version right after its handover.
    var isForUpgrade = false
    private let gate: Gate
    private let files: ConfigEdits
    private let roles: SavedRoles
    private let origin: StepOrigin
    private let finding: String

    private var examination: Examination { state.examination }
    private var language: Language { state.language }

    /// Creates a planner whose steps belong to this origin and finding.
    init(_ examination: Examination, origin: StepOrigin, finding: String) throws(PlanningError) {
        do {
            state = try ServiceState(examination)
        } catch {
            throw PlanningError(RequestObstacle.unreadableScan(error))
        }
        gate = Gate(examination)
        roles = SavedRoles(examination)
        files = ConfigEdits(examination.store, language: state.language)
        self.origin = origin
        self.finding = finding
    }

    /// The steps that demote these nodes, preferring successors on the hosts with the fewest masters.
    func drain(_ nodes: [NodeName]) throws(PlanningError) -> [RepairStep] {
        let masters = state.masters.compactMap(examination.member)
        var load = Dictionary(grouping: masters, by: examination.host).mapValues(\.count)
        var steps: [RepairStep] = []
        for master in masters where nodes.contains(master.name) {
            let replicas = replicas(of: master).filter { !nodes.contains($0) }
            let ready = replicas.filter { obstacle(toPromoting: $0, over: master) == nil }
            func rank(_ replica: NodeSample) -> (Int, Int) {
                (caveats(of: replica.name).count, load[examination.host(of: replica), default: 0])
            }
            guard let successor = ready.compactMap(examination.member).min(by: { rank($0) < rank($1) }) else {
                let details = replicas.compactMap { obstacle(toPromoting: $0, over: master) }
                let refusal: HandoverObstacle =
                    replicas.isEmpty
                    ? .noReplica(master: master.name)
                    : .noEligibleReplica(master: master.name, obstacles: details)
                throw PlanningError(refusal)
            }
            load[examination.host(of: successor), default: 0] += 1
            steps += try handover(from: master, to: successor, avoiding: nodes)
        }
        return steps
    }

    /// The steps that promote these replicas; a node that is a master already needs none.
    func promote(_ nodes: [NodeName]) throws(PlanningError) -> [RepairStep] {
        var steps: [RepairStep] = []
        for node in nodes where !state.masters.contains(node) {
            if let failure = state.failure(of: node) { throw PlanningError(failure) }
            let master = state.masters.compactMap(examination.member).first { replicas(of: $0).contains(node) }
            guard let master, let replica = examination.member(node) else {
                throw PlanningError(HandoverObstacle.notReplica(node))
            }
            if let other = ([master.name] + replicas(of: master)).first(where: { $0 != node && nodes.contains($0) }) {
                throw PlanningError(HandoverObstacle.sameShard(node, other))
            }
            if let obstacle = obstacle(toPromoting: node, over: master) { throw PlanningError(obstacle) }
            let choice = try sentinelChoice(of: node, over: master)
            steps += try handover(from: master, to: replica, requiring: choice)
        }
        return steps
    }

    /// The steps that even out the number of masters per host; empty outside of a cluster.
    func spread() -> [RepairStep] {
        guard state.isCluster else { return [] }
        let shards = state.masters.compactMap(examination.member).map { master in
            let ready = replicas(of: master).filter { obstacle(toPromoting: $0, over: master) == nil }
            return [master] + ready.compactMap(examination.member)
        }
        var placement = MasterPlacement(
            shards: shards.map { .init(host: examination.host(of: $0[0]), candidates: $0.map(examination.host)) }
        )
        placement.balance()
        return zip(shards, placement.shards).flatMap { nodes, shard -> [RepairStep] in
            guard let index = shard.candidates.firstIndex(of: shard.host), index > 0 else { return [] }
            return clusterHandover(from: nodes[0], to: nodes[index])
        }
    }

    /// The steps that an interrupted handover has left in the replication groups of these nodes.
    func finishEarlierHandovers(of nodes: [NodeName]) -> [RepairStep] {
        let servers = roles.groups(of: nodes)
        let formerMasters = servers.filter { server in
            server.hasHandedOver && (nodes.contains(server.name) || nodes.contains { replicates(server, from: $0) })
        }
        let changed = Set(formerMasters.flatMap { [$0.name, state.copies[$0.name].master].compactMap(\.self) })
        let unsaved = servers.filter {
            roles.isUnsaved($0) || changed.contains($0.name) && roles.hasUnreadFile($0.name)
        }
        let following = formerMasters.flatMap { former -> [RepairStep] in
            guard let master = examination.member(state.copies[former.name].master) else { return [] }
            return follow(master, replicas: replicas(of: former))
        }
        return unsaved.map { persistRole(of: $0.name) } + following
    }

    private func replicates(_ server: NodeSample, from master: NodeName) -> Bool {
        state.copies[server.name].master == master && state.masters.contains(master)
    }

    // MARK: - Which replica can be promoted

    private func replicas(of master: NodeSample) -> [NodeName] {
        state.copies.attachedReplicas(of: master.name).map(\.node)
    }

    /// What a restarted replica is still waiting for: its sync, or discovery by the nodes that would elect it.
    func delay(of replica: NodeName) -> ServiceObstacle? {
        if let obstacle = state.syncObstacle(of: replica) { return obstacle }
        let master = state.copies[replica].master
        let voter: NodeName?
        if let own = examination.member(replica)?.nodes?.myself {
            voter = state.masters.first { voter in
                let line = examination.member(voter)?.nodes?[own.id]
                return line?.isResponsive != true || line?.masterID != own.masterID
            }
        } else {
            // A Sentinel that still remembers the replica as a master would demote it right after its promotion.
            let unaware = state.copies.sentinels.filter { $0.master == master }.first { sentinel in
                guard let entry = entry(for: replica, at: sentinel) else { return true }
                return Role(reported: entry.text("role-reported")) == .master
            }
            voter = unaware?.node
        }
        return voter.map { .unlistedReplica(replica, voter: $0) }
    }

    private func sentinel(of master: NodeSample) -> Copies.Sentinel? {
        state.copies.sentinels.first { $0.master == master.name }
    }

    /// Returns nil if no Sentinel monitors the master, and throws if the Sentinel could promote another replica.
    private func sentinelChoice(of replica: NodeName, over master: NodeSample) throws(PlanningError) -> SentinelChoice?
    {
        guard let sentinel = sentinel(of: master) else { return nil }
        var priorities: [NodeName: Int] = [:]
        var listedNames: [String: NodeName] = [:]
        for node in sentinel.members + replicas(of: master) where node != master.name {
            priorities[node] = examination.member(node)?.info?["slave_priority"].flatMap { Int($0) }
            if let name = entry(for: node, at: sentinel)?.text("name") { listedNames[name] = node }
        }
        let choice = SentinelChoice(replica: replica, candidates: priorities.keys.sorted(), listedNames: listedNames)
        let group = examination.member(sentinel.node)?.sentinel?.masters.first {
            $0.line.text("name") == sentinel.group
        }
        let rivals = choice.rivals(among: group?.replicas ?? [], priorities: priorities)
        if rivals.isEmpty { return choice }
        let own = priorities[replica] ?? Self.defaultPriority
        let preferred = rivals.filter { priorities[$0].map { $0 > 0 && $0 <= own } == true }
        if preferred.isEmpty { throw PlanningError(HandoverObstacle.outdatedSentinel(sentinel.node, rivals: rivals)) }
        // Unlike 0, a higher value keeps the rivals eligible. Exceeding the master's value permits the failback, too.
        let ofMaster = master.config?["replica-priority"]?.text.flatMap { Int($0) } ?? Self.defaultPriority
        let arguments = ["CONFIG", "SET", "replica-priority", "\(max(own, ofMaster).plus(Self.defaultPriority))"]
        let text = language.localized("Raise the replica-priority of \(language.names(preferred)):")
        var adviceGate = AdviceGate(AdviceFacts(examination))
        let remedy = Instruction(text, actions: [.init(.run, arguments: arguments, on: preferred)])
        throw PlanningError(
            HandoverObstacle.rivals(preferred, of: replica, remedy: adviceGate.render([remedy], for: nil))
        )
    }

    /// Nil unless the Sentinel considers the replica to be up.
    private func entry(for replica: NodeName, at sentinel: Copies.Sentinel) -> SentinelEntry? {
        guard let observer = examination.member(sentinel.node) else { return nil }
        return observer.sentinel?.masters.flatMap(\.replicas).first { entry in
            let address = entry.endpoint?.advertised(by: observer.endpoint)
            return address.map(state.copies.node(at:)) == replica && !entry.hasFlag("s_down")
        }
    }

    private func obstacle(toPromoting replica: NodeName, over master: NodeSample) -> PromotionObstacle? {
        if let service = master.service { return .managed(service: service) }
        let versionNumber = gate.state.nodes[master.name]?.version?.number ?? 0
        if !state.isCluster, versionNumber < 60_200 {
            return .noFailoverCommand
        }
        if let delay = delay(of: replica) { return .service(delay) }
        if let setting = state.copies[replica].noFailoverSetting {
            return .forbiddenBySetting(replica, setting: setting)
        }
        let connected = replicas(of: master).filter { state.links[$0] != nil }
        // All three kinds of handover have the same effects.
        let verdict = gate.evaluate(
            .failover(.coordinated),
            on: replica,
            terms: Gate.Terms(upgradesOldMaster: isForUpgrade)
        )
        if case .authentication(let refusal) = verdict.refusal { return .authentication(refusal) }
        if state.copies[replica].hasOwnKeys(beside: state.copies[master.name]) {
            return .ownKeys(replica)
        }
        if let obstacle = state.contentObstacle(of: replica) { return .service(obstacle) }
        if hasRejectedWrites(replica, of: master) { return .service(.rejectedWrites(replica)) }
        if let user = state.differingUsers[replica] {
            return .differentUser(user, master: master.name, replica: replica)
        }
        // Saving a new role also saves appendonly, so a crash would start that server without data.
        let rewritten = state.isCluster ? [] : [master] + connected.compactMap(examination.member)
        if let server = rewritten.first(where: examination.isWritingFirstAOF) { return .unfinishedAOF(server.name) }
        if verdict.mayLoseData { return .mayLoseData(verdict) }
        return examination.member(replica).flatMap { state.writeObstacle(of: $0, replicas: connected) }.map {
            .service($0)
        }
    }

    /// An older replica skips the commands that it does not know, and its offset advances even then.
    private func hasRejectedWrites(_ replica: NodeName, of master: NodeSample) -> Bool {
        guard let reader = gate.state.version(of: replica), let writer = gate.state.version(of: master.name),
            let errors = examination.member(replica)?.info?.integer("unexpected_error_replies")
        else { return false }
        return errors > 0 && writer.mayHaveCommands(unknownTo: reader)
    }

    /// The credentials or settings that keep a master from being drained and stopped, however long the operator waits.
    func configurationObstacle(toRestarting master: NodeSample) -> PromotionObstacle? {
        let replicas = replicas(of: master)
        let lasting = replicas.compactMap { obstacle(toPromoting: $0, over: master) }.filter {
            switch $0 {
            case .authentication, .differentUser: true
            default: false
            }
        }
        if lasting.count == replicas.count { return lasting.first }
        // One of the replicas becomes the master.
        let remaining = replicas.filter { state.links[$0] != nil }.dropFirst()
        return state.writeObstacle(of: master, replicas: remaining).map { .service($0) }
    }

    /// What makes a replica a worse master than the current one, without ruling out its promotion.
    private func caveats(of replica: NodeName) -> [String] {
        var caveats: [String] = []
        if state.isVolatile(replica), state.copies[replica].master.map(state.isVolatile) == false {
            caveats.append(language.localized("\(replica) has no persistence, unlike the current master."))
        }
        if examination.member(replica)?.info?["slave_read_only"] == "0" {
            caveats.append(language.localized("\(replica) is writable, so its values may differ from the master's."))
        }
        if roles.lacksMaster(replica), examination.startsFromFile(replica), !roles.hasUnreadFile(replica) {
            caveats.append(
                language.localized(
                    """
                    The config file of \(replica) names no master. If the server's command line has --replicaof, \
                    remove that option. Otherwise the promoted server will restart as a replica, which leaves no \
                    master.
                    """
                )
            )
        }
        return caveats
    }

    // MARK: - Steps

    private func step(on node: NodeName, title: String, action: Action, notes: [String] = []) -> RepairStep {
        var step = RepairStep(
            origin: origin,
            findings: [finding],
            title: title,
            node: node,
            action: action,
            risk: .safe
        )
        step.verification.timeout = .seconds(30)
        step.parameters.isForUpgrade = isForUpgrade
        step.impact.warning = notes.isEmpty ? nil : language.sentences(notes)
        return step
    }

    /// Before its upgrade, an old master may be unable to load its successor's RDB file, so the link may stay down.
    private func demotion(of master: NodeSample) -> Condition {
        Condition(master.name, kind: isForUpgrade ? .isDemoted : .linkUp)
    }

    private func persistRole(of node: NodeName) -> RepairStep {
        step(on: node, title: language.localized("save the new role in the config file"), action: .rewriteConfig)
    }

    /// The steps for the topology of the master; without a `choice`, a Sentinel may promote another successor.
    private func handover(
        from master: NodeSample,
        to successor: NodeSample,
        avoiding drained: [NodeName] = [],
        requiring choice: SentinelChoice? = nil
    ) throws(PlanningError) -> [RepairStep] {
        if state.isCluster { return clusterHandover(from: master, to: successor) }
        guard let sentinel = sentinel(of: master) else { return replicationHandover(from: master, to: successor) }
        var steps = try sentinelHandover(from: master, by: sentinel, avoiding: drained)
        if let choice {
            steps[0].title = language.localized("promote \(successor.name) in place of \(master.name)")
            steps[0].parameters.handover?.choice = choice
            steps[0].verification.checks.insert(Condition(successor.name, kind: .isMaster), at: 0)
        }
        return steps
    }

    private func clusterHandover(from master: NodeSample, to replica: NodeSample) -> [RepairStep] {
        guard let id = replica.id, let old = master.nodes?.myself else { return [] }
        var step = step(
            on: replica.name,
            title: language.localized("promote \(replica.name) in place of \(master.name)"),
            action: .failover(.coordinated),
            notes: caveats(of: replica.name)
        )
        step.guards = [
            Condition(replica.name, kind: .listsAsReplica(replica: id, master: old.id)),
            Condition(replica.name, kind: .caughtUp(with: master.name)),
        ]
        step.verification.checks =
            [Condition(replica.name, kind: .isMaster)] + examination.clusterMembers.map { $0.sees(old.slots, at: id) }
            + [demotion(of: master)]
        // An older version may skip commands of its new master, so a failback could lose writes.
        if !isForUpgrade {
            step.undo = Undo(.failover(.coordinated), on: [master.name])
        }
        // Redis 6.2.6 keeps the writers of the old master waiting for ten seconds; CLIENT UNPAUSE came with 6.2.
        guard (60_200..<70_000).contains(gate.state.nodes[master.name]?.version?.number ?? 0) else { return [step] }
        let title = language.localized("redirect the clients that are still paused")
        return [step, self.step(on: master.name, title: title, action: .unpause)]
    }

    private func replicationHandover(from master: NodeSample, to successor: NodeSample) -> [RepairStep] {
        let warning = language.localized(
            "Without Sentinel, clients get READONLY errors until you point them at \(successor.name)."
        )
        let listed = state.links[successor.name]?.address.map {
            examination.peerAddress($0, usedBy: master, for: master.name)
        }
        let target = listed ?? examination.peerAddress(of: successor, for: master.name, purpose: .replication)
        var handover = step(
            on: master.name,
            title: language.localized("promote \(successor.name) in place of \(master.name)"),
            action: .switchOver(target),
            notes: [warning] + caveats(of: successor.name)
        )
        handover.guards = [Condition(successor.name, kind: .caughtUp(with: master.name))]
        handover.verification.checks = [Condition(successor.name, kind: .isMaster), demotion(of: master)]
        let following = follow(successor, replicas: replicas(of: master).filter { $0 != successor.name })
        return [handover, persistRole(of: successor.name), persistRole(of: master.name)] + following
    }

    /// The steps that point the connected replicas of a former master at its successor.
    private func follow(_ successor: NodeSample, replicas: [NodeName]) -> [RepairStep] {
        let connected = replicas.compactMap(examination.member).filter { $0.info?["master_link_status"] == "up" }
        return connected.flatMap { replica in
            let address = examination.peerAddress(of: successor, for: replica.name, purpose: .replication)
            var step = step(
                on: replica.name,
                title: language.localized("replicate from the new master"),
                action: .replicaOf(address)
            )
            step.verification.checks = [Condition(replica.name, kind: .linkUp)]
            return [step, persistRole(of: replica.name)]
        }
    }

    /// The Sentinel chooses the successor, so each replica that it may choose must be ready.
    private func sentinelHandover(from master: NodeSample, by sentinel: Copies.Sentinel, avoiding drained: [NodeName])
        throws(PlanningError) -> [RepairStep]
    {
        var successors: [NodeName: PeerAddress] = [:]
        var obstacles: [any Refusal] = []
        var rewritten: [NodeName] = []
        for replica in sentinel.members where replica != master.name {
            guard let entry = entry(for: replica, at: sentinel) else { continue }
            rewritten.append(replica)
            guard entry.integer("slave-priority") != 0 || state.copies[replica].noFailoverSetting == nil else {
                continue
            }
            // A Sentinel learns the addresses of the replicas from their master.
            successors[replica] = entry.endpoint.map { examination.peerAddress($0, usedBy: master, for: master.name) }
            let problem =
                drained.contains(replica)
                ? .drained(replica)
                : obstacle(toPromoting: replica, over: master)
            if let problem { obstacles.append(HandoverObstacle.unfitCandidate(problem)) }
        }
        // A failover closes the connections of all Sentinels to the servers whose role changes.
        let servers = [master.name] + rewritten
        let links = state.authentication.links.filter { $0.purpose == .sentinelServer && servers.contains($0.target) }
        let answers = links.map { state.authentication.check($0) }
        if let refusal = answers.compactMap(\.refusal).first { obstacles.append(refusal) }
        let unverified = state.copies.sentinels.filter { monitor in
            monitor.master == master.name
                && answers.contains { $0.origin == monitor.node && $0.target == master.name && $0.result == .unknown }
        }
        obstacles += rewritten.compactMap { obstacle(toRewritingFileOf: $0) }
        try PlanningError.requireNone(of: obstacles)
        var editedFiles: [NodeName: String] = [:]
        for node in [master.name] + rewritten where canEditFile(of: node) {
            editedFiles[node] = files.editedConfig(of: node)
        }
        var notes = successors.keys.sorted().flatMap(caveats)
        if !editedFiles.isEmpty {
            notes.append(
                language.localized(
                    "rcdoctor will keep the pending edits in the config files of \(language.names(editedFiles.keys.sorted())), and save the new roles there."
                )
            )
        }
        if rewritten.contains(where: { roles.hasUnreadFile($0) }) {
            notes.append(
                language.localized(
                    """
                    Sentinel makes the replicas rewrite their config files, which erases any edits that they have not \
                    loaded. Add --ssh to keep such edits.
                    """
                )
            )
        }
        if !unverified.isEmpty, !examination.sample.commandLine.hasRemoteShell {
            notes.append(
                language.localized(
                    """
                    The Sentinels will have to authenticate again after the failover. Add --ssh so that rcdoctor can \
                    verify their auth-pass first.
                    """
                )
            )
        }
        let fence = WriteFence(for: master)
        if fence == nil {
            notes.append(
                language.localized(
                    """
                    rcdoctor can't change min-replicas-to-write on \(master.name). If rcdoctor is killed during this \
                    step, writes may be lost.
                    """
                )
            )
        }
        var step = step(
            on: sentinel.node,
            title: language.localized("pause writes on \(master.name), and promote a fully synced replica"),
            action: .sentinelFailover(sentinel.group),
            notes: notes
        )
        step.parameters.handover = RepairStep.Handover(
            master: master.name,
            successors: successors,
            catchUpTimeout: min(.seconds(1), .milliseconds(sentinel.downAfterMilliseconds / 5)),
            editedFiles: editedFiles.isEmpty ? nil : editedFiles,
            fence: fence
        )
        step.guards = [Condition(master.name, kind: .isMaster)]
        let switches = state.copies.sentinels.filter { $0.master == master.name }.map(examination.endOfFailover)
        step.verification.checks = switches + [demotion(of: master)]
        step.verification.checks += unverified.map { Condition($0.node, kind: .reachesMaster(group: $0.group)) }
        return editedFiles[master.name] == nil ? [step, persistRole(of: master.name)] : [step]
    }

    // MARK: - Pending edits

    private func canEditFile(of node: NodeName) -> Bool {
        examination.startsFromFile(node) && examination.hosts.canAccessHost(of: node)
    }

    /// Why Sentinel's CONFIG REWRITE on a replica could erase edits that rcdoctor can't put back.
    private func obstacle(toRewritingFileOf replica: NodeName) -> ServiceObstacle? {
        if roles.hasUnreadFile(replica), examination.sample.commandLine.hasRemoteShell {
            return .unreadConfigFile(replica)
        }
        let rewrite = files.rewrite(by: .rewriteConfig, on: replica, changing: [.role])
        guard !canEditFile(of: replica), files.objection(to: .rewriteConfig, on: replica, permitting: rewrite) != nil
        else { return nil }
        return .pendingEdits(replica: replica)
    }
}
