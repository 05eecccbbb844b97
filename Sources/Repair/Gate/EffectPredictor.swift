import ClusterModel
import Deployment
import Facts

/// Works out the ``Effects`` of one action; it judges nothing.
struct EffectPredictor {
    private let deployment: Deployment
    private let terms: Gate.Terms
    private(set) var effects: Effects
    private var startsServer = false

    private var node: NodeName { effects.node }
    private var copies: Copies { deployment.copies }

    init(on node: NodeName, in deployment: Deployment, terms: Gate.Terms = .none) {
        self.deployment = deployment
        self.terms = terms
        effects = Effects(node: node)
    }

    mutating func predict(_ action: Action) {
        effects.replacesMaster = action.replacesMaster
        effects.changesTopology = action.scope.contains(.roles)
        effects.updatesNodesConf = effects.changesTopology
        effects.givenAddress = action.address.map { .init(endpoint: $0.endpoint, receiver: node) }
        switch action {
        case .saveCopy: effects.changesServer = false
        case .saveNodesConf, .openSlots, .setEpoch, .onHost(.restore), .onHost(.putBackEdits): break
        case .deleteUser(let name):
            effects.disruptsClients = true
            effects.userChange = (name, nil)
        case .flushSlots, .killScript, .flushScripts, .deleteLibrary, .disconnectSubscribers:
            effects.disruptsClients = true
        case .clearFile(let file): effects.writtenFile = file
        case .saveKeys:
            effects.writtenFile = .rdb
            effects.savesKeys = true
        case .rewriteConfig, .saveUsers: effects.rewrites = [(node, action)]
        case .loadLibrary(let code): effects.exposesSecret = code.isSecret
        case .unpause: if deployment[node]?.lacksRequiredReplicas != true { resumeWrites(on: node) }
        case .set(let name, let value): set(ConfigName.canonical(name), to: value)
        case .setUser(let name, let rules):
            setUser(rules: rules)
            effects.userChange = (name, rules)
        case .unknown(let argv):
            effects.unknownCommand = argv
            effects.exposesSecret = argv.contains(where: \.isSecret)
            reconnect(node)

        case .sentinelSet(let group, let name, let value):
            if ["auth-user", "auth-pass"].contains(name.lowercased()) {
                effects.loginChange = (value, isUser: name.lowercased() == "auth-user", group)
            }
            effects.exposesSecret = value.isSecret && name.lowercased() != "auth-pass"
            changeSentinel()
        case .sentinelReset: changeSentinel()
        case .sentinelRemove, .sentinelMonitor:
            effects.disruptsClients = true
            changeSentinel()
        case .sentinelFailover(let group): failOverBySentinel(group: group)

        case .failover(let kind): failOverInCluster(kind)
        case .promote: promote()
        case .switchOver(let address): switchOver(to: address)
        case .replicaOf(let address):
            if copies[node].master == nil { effects.groupWithNewMaster = node }
            if deployment.runningMasters.contains(node) { effects.demotedMaster = node }
            follow(copies.node(at: address))
        case .replicate(let id):
            let master = deployment.name(of: id) ?? NodeName(id.short)
            if terms.addsMember {
                // The keys of a new master are still with the other masters.
                let owner =
                    deployment[master]?.slots.isEmpty == true
                    ? deployment.clusterMasters.first { !$0.slots.isEmpty }?.name : nil
                effects.transfers = [.init(kind: .newReplica, holder: owner ?? master, receiver: node)]
            }
            follow(master)

        case .meet(let address, _): meet(copies.node(at: address))
        case .forget(let id):
            effects.disruptsClients = deployment.name(of: id).flatMap { deployment[$0] }?.knowsOthers == true
        case .reset:
            effects.disruptsClients = true
            if copies[node].process?.isMaster == false { effects.removal = .wiped }

        case .onHost(.edit(let step, _)): edit(step.edit)
        case .onHost(.start(let server)): start(server)
        case .shutDown(let argv):
            effects.disruptsClients = true
            effects.exposesSecret = argv.contains(where: \.isSecret)
            if !argv.contains(.text("SAVE")) { effects.removal = .stopped }
        case .erase(let argv):
            effects.removal = .erased
            effects.exposesSecret = argv.contains(where: \.isSecret)

        case .addSlots(let slots): effects.slotChange = .assigned(slots, owner: node)
        case .addSlotRange(let range): effects.slotChange = .assigned(SlotSet(range: range), owner: node)
        case .closeSlots(let slots): effects.slotChange = .closed(slots)
        case .deleteSlots(let slots):
            effects.disruptsClients = true
            effects.slotChange = .unassigned(slots)
        case .assignSlot(let slot, let id):
            guard let owner = deployment.name(of: id) else { break }
            let slots = SlotSet(range: slot...slot)
            effects.slotChange = .assigned(slots, owner: owner)
            claim(slots, for: owner)
        case .bumpEpoch:
            effects.slotChange = .claimed
            resolveEpochConflicts(of: node)
            claim(deployment[node]?.slots ?? SlotSet(), for: node)
        case .move(let move):
            effects.disruptsClients = true
            effects.slotChange = .moved(move)
            // The undo of a migration is listed under the node of the original step.
            effects.givenAddress?.receiver = move.source.node
            claim(move.slots, for: move.target.node)
            if isPlanned(move) {
                effects.transfers = [.init(kind: .slots, holder: move.source.node, receiver: move.target.node)]
            }
        }
        if terms.restoresEarlierState { (effects.userChange, effects.loginChange) = (nil, nil) }
        effects.promotion?.candidates = terms.successors
        if let promotion = effects.promotion { effects.transfers = transfers(by: promotion) }
    }

    /// Whether the move begins a migration, instead of finishing one or returning stray keys.
    private func isPlanned(_ move: SlotMove) -> Bool {
        let servers = [move.source.node, move.target.node].compactMap { deployment[$0] }
        return move.kind == .slots
            && servers.allSatisfy { $0.migrating.union($0.importing).intersection(move.slots).isEmpty }
    }

    private func transfers(by promotion: Effects.Promotion) -> [Effects.Transfer] {
        guard promotion.kind == .planned, !terms.endsOutage, let master = copies[promotion.replica].master else {
            return []
        }
        return (promotion.candidates ?? [promotion.replica]).map {
            .init(kind: .promotion, holder: master, receiver: $0)
        }
    }

    // MARK: - Settings and users

    private mutating func set(_ name: String, to value: CommandWord) {
        effects.settingName = name
        effects.settingChange = value.literal.map {
            SettingChange(of: name, on: node, server: deployment[node], to: $0)
        }
        effects.exposesSecret = value.isSecret && !["masterauth", "requirepass"].contains(name)
        if deployment[node]?.rejectsWrites(becauseOf: name) == true { resumeWrites(on: node) }
        switch SettingPurpose(of: name) {
        case .local, .eviction, .persistence: break
        case .fileLocation: effects.disruptsClients = true
        case .replication, nil: reconnect(node)
        case .replicationLogin:
            effects.loginChange = (value, isUser: name == "masteruser", group: nil)
            reconnect(node, asMaster: false)
            guard let master = copies[node].master, copies[node].process?.linkIsUp == false else { break }
            if deployment.login(.replication, from: node, to: master)?.refusal != nil { attach(to: master, as: .new) }
        case .access:
            if name == "requirepass" {
                let rule = value.literal.map { .text($0.isEmpty ? "nopass" : ">" + $0) } ?? value.marked(">")
                effects.userChange = (AccessControl.defaultUser, [.text("resetpass"), rule])
            }
            effects.disruptsClients = true
            reconnect(node)
        case .announcement:
            effects.updatesNodesConf = true
            reconnect(node)
        case .election:
            // While the master is down, a setting that permits an election amounts to a forced failover.
            if isMasterDown { replaceMaster(by: Effects.Promotion(replica: node, kind: .elected)) }
            if name != "replica-priority" { reconnect(node) }
        }
    }

    private mutating func changeSentinel() {
        effects.rewrites = [(node, .rewriteConfig)]
        reconnect(node)
    }

    private var isMasterDown: Bool { copies[node].master.map { copies[$0].place != .memory } == true }

    private mutating func setUser(rules: [CommandWord]) {
        effects.enablesUser = rules.contains(where: \.enablesUser)
        effects.disruptsClients = rules.contains(where: \.revokesPermissions)
        // Without the prefix of a password rule, the server would repeat the password in an error.
        effects.exposesSecret = rules.contains { if case .secret = $0 { true } else { false } }
        // The users of a replica have no effect on its link to a master that is down.
        reconnect(node, onlyRunning: isMasterDown)
    }

    private mutating func resumeWrites(on server: NodeName) {
        if deployment.runningMasters.contains(server) { effects.writer = Effects.Writer(node: server) }
    }

    // MARK: - Full syncs

    /// The disconnected replicas near a server may reach their masters again.
    private mutating func reconnect(_ server: NodeName, asMaster: Bool = true, onlyRunning: Bool = false) {
        for copy in deployment.disconnectedDatasets(near: server, asMaster: asMaster) {
            guard let master = copy.master.map({ copies[$0] }) else { continue }
            // Neither MEET nor a Sentinel affects a node that is down.
            let needsBoth = onlyRunning || !copies.contains(server)
            if needsBoth, copy.place != .memory || master.place != .memory { continue }
            sync(copy, from: master)
        }
    }

    private mutating func sync(_ copy: DataCopy, from master: DataCopy) {
        // A replica feeds its own replicas as soon as it has a master again.
        let waiting = copies.descendants(of: copy.node).filter {
            $0.process?.linkIsUp == false && $0.node != master.node
        }
        for copy in [copy] + waiting where !deployment.superseded.contains(copy.node) || copy.process?.isMaster == true
        {
            overwrite(copy, with: master, containment: copies.survival(of: copy, under: master))
        }
    }

    private mutating func overwrite(_ copy: DataCopy, with source: DataCopy, containment: Containment) {
        let staysStopped = !startsServer || copy.node != node
        let isDeferred = staysStopped && containment < .superseded && copies.awaitsDecision(on: copy, against: source)
        effects.overwrites.append(
            Effects.Overwrite(copy: copy, source: source, containment: containment, isDeferred: isDeferred)
        )
    }

    private mutating func attach(to master: NodeName, as kind: Effects.Link.Kind) {
        effects.links.append(Effects.Link(replica: node, master: master, kind: kind))
        if deployment[master]?.lacksRequiredReplicas == true, deployment.runningMasters.contains(master) {
            effects.writer = Effects.Writer(node: master, predecessor: node)
        }
    }

    /// The node becomes a replica of a master, which may be one that the operator has yet to name.
    mutating func follow(_ master: NodeName) {
        effects.disruptsClients = true
        // After a failover, a replica may be told to follow the master that it is assigned to already.
        let leavesWorkingMaster = deployment.link(of: node) == .up && copies[node].master != master
        attach(to: master, as: leavesWorkingMaster ? .replacement : .new)
        // The data that a connected replica got from its master still exists on that master, except in a cycle.
        if copies[node].process?.linkIsUp == true, let old = copies[node].master,
            !copies.chain(from: old).contains(node)
        {
            if copies[node].hasOwnKeys(beside: copies[old]) { sync(copies[node], from: copies[old]) }
            return
        }
        // No client has deleted anything on a cluster node without slots.
        if copies[node].isEmpty, deployment[node]?.clusterID != nil, deployment[node]?.slots.isEmpty == true { return }
        sync(copies[node], from: copies[master])
        if copies[node].process?.isMaster != false { effects.replacedMaster = node }
    }

    // MARK: - Promotions

    /// The cluster protocol fences the old master, so this adds no second server that accepts writes.
    private mutating func failOverInCluster(_ kind: Action.Failover) {
        effects.disruptsClients = true
        switch kind {
        case .coordinated: replaceMaster(by: Effects.Promotion(replica: node, kind: .planned), isCaughtUp: true)
        case .force: replaceMaster(by: Effects.Promotion(replica: node, kind: .elected))
        case .takeover: replaceMaster(by: Effects.Promotion(replica: node, kind: .unilateral))
        }
    }

    private mutating func failOverBySentinel(group: String) {
        effects.disruptsClients = true
        guard let sentinel = deployment.sentinel(node, of: group) else { return }
        let peers = copies.sentinels.filter { $0.group == group }.map(\.node)
        effects.rewrites = (sentinel.members + peers).withoutDuplicates.map { ($0, .rewriteConfig) }
        // A working master has the newest data, and the Sentinel informs its peers.
        let isConnected = sentinel.candidate.map(deployment.link) == .up
        if !isConnected { effects.groupWithNewMaster = sentinel.master }
        guard let candidate = sentinel.candidate else { return }

        let upstream = copies[candidate].master
        let isPlanned = isConnected && upstream == sentinel.master
        let promotion = Effects.Promotion(replica: candidate, kind: isPlanned ? .planned : .elected, sentinel: sentinel)
        replaceMaster(by: promotion, isCaughtUp: isConnected)
        effects.replacedMaster = nil
        guard !terms.pausesOldMaster else { return }
        // A Sentinel leaves the old master writable for seconds. It has sent no clients to any other upstream server.
        effects.writer = Effects.Writer(node: candidate, predecessor: upstream == sentinel.master ? nil : upstream)
    }

    private mutating func promote() {
        effects.disruptsClients = true
        effects.groupWithNewMaster = node
        effects.promotion = Effects.Promotion(replica: node, kind: .unilateral)
        if !deployment.runningMasters.contains(node) { effects.writer = Effects.Writer(node: node) }
        for follower in copies.attachedReplicas(of: node) { sync(follower, from: copies[node]) }
    }

    private mutating func switchOver(to address: PeerAddress) {
        let successor = copies.node(at: address)
        effects.disruptsClients = true
        effects.groupWithNewMaster = node
        effects.givenAddress?.isVerifiedByReceiver = true
        effects.promotion = Effects.Promotion(replica: successor, kind: .planned, listedAddress: address.endpoint)
        effects.links = [
            Effects.Link(replica: node, master: successor, kind: .replacement, awaitsUpgrade: terms.upgradesOldMaster)
        ]
    }

    /// The old master and the other replicas will sync from the promoted replica, including those that are down now.
    private mutating func replaceMaster(by promotion: Effects.Promotion, isCaughtUp: Bool = false) {
        effects.promotion = promotion
        let winner = copies[promotion.replica]
        let masterID = deployment[winner.node]?.masterID
        guard let master = winner.master else {
            // Replicas that started while their master had no address know that master only by its ID.
            guard let masterID else { return }
            for other in copies.all where other.node != winner.node && deployment[other.node]?.masterID == masterID {
                sync(other, from: winner)
            }
            return
        }
        let isPlanned = promotion.kind == .planned
        // A server that has returned with a new node ID is not a member, and will not become a replica.
        let isForeignNode =
            deployment[master]?.clusterID != nil && masterID != nil && masterID != deployment[master]?.clusterID
        if !isCaughtUp, !isForeignNode {
            sync(copies[master], from: winner)
            if copies[master].place == .memory { effects.replacedMaster = master }
        }
        effects.links.append(
            Effects.Link(
                replica: master,
                master: winner.node,
                kind: isPlanned ? .replacement : .afterOutage,
                awaitsUpgrade: terms.upgradesOldMaster
            )
        )
        for other in copies.attachedReplicas(of: master) where other.node != winner.node {
            let kind: Effects.Link.Kind = isPlanned && other.process?.linkIsUp == true ? .replacement : .afterOutage
            effects.links.append(Effects.Link(replica: other.node, master: winner.node, kind: kind))
            // A replica that is down would get the same data from the old master.
            if !isCaughtUp || other.process?.linkIsUp == false { sync(other, from: winner) }
        }
    }

    // MARK: - Hosts

    private mutating func edit(_ edit: FileStep.Edit) {
        switch edit {
        case .startAsMaster: break
        case .set(let name, _) where SettingPurpose(of: name) == .local: break
        case .rename, .commentOut, .set, .copySecret, .rebuild: reconnect(node)
        case .startAsReplica(let address):
            effects.disruptsClients = true
            effects.savesReplicaRole = true
            if copies[node].master == nil { effects.groupWithNewMaster = node }
            // A supervisor may start the server at any time after the edit.
            let master = copies[copies.node(at: address)]
            for copy in deployment.datasets(behind: node, following: master.node) { sync(copy, from: master) }
        }
    }

    private mutating func start(_ server: StartCommand) {
        effects.disruptsClients = true
        startsServer = true
        let stored = copies[node]
        if stored.master == nil, server.isSentinel != true { effects.groupWithNewMaster = node }
        let hasFiles = [.rdb, .aof].contains(stored.place)
        let loadsAOF = server.appendonly ?? stored.files.readsAOF
        var loaded = stored
        if hasFiles, loadsAOF != (stored.place == .aof) {
            // The server loads the other file type (RDB or AOF), and soon overwrites the file with the data.
            loaded.erase()
            if stored.master == nil { overwrite(stored, with: loaded, containment: .lacking) }
        }
        let master = stored.master.map { copies[$0] }
        // A replica keeps its data while its master is stopped; the sync is evaluated when the master starts.
        if let master,
            !master.isStopped || deployment.runningMasters.contains(master.node) || loaded.place != stored.place
        {
            sync(stored, from: master)
        }
        // A replica serves no sync before it has synced itself.
        let runningMaster = master?.place == .memory ? master : nil
        let followers = copies.attachedReplicas(of: node)
        for follower in followers { sync(follower, from: runningMaster ?? loaded) }
        takeRoleAfterStart()

        // A flush keeps the replication ID like any other write, and files don't show how many keys they hold.
        let running = followers.filter { $0.place == .memory }
        if runningMaster == nil {
            effects.unverified = running.filter { $0.position != stored.position && !stored.hasEqualKeys(as: $0) }
        }
        // A replica that has synced shows what the master had, and is judged as an overwrite.
        let isDataKnown = running.contains { $0.process?.hasNeverSynced == false }
        effects.startsWithoutDataFiles =
            master == nil && stored.lacksDataFiles && !isDataKnown && server.isSentinel != true
        // An election that has begun may still replace a master with a replica that lacks some of its writes.
        let hasElections = !copies.sentinels.isEmpty || deployment.responders.contains { $0.clusterID != nil }
        let mayBeReplaced = hasElections && running.contains { $0.containment(of: stored) < .superseded }
        if hasFiles, master != nil || mayBeReplaced { effects.unverified.append(stored) }
    }

    /// The operator starts a server whose files can't be read, so its running replicas sync whatever it loads.
    mutating func startUnseen() {
        for follower in copies.attachedReplicas(of: node) where follower.place == .memory && !follower.isEmpty {
            sync(follower, from: copies[node])
        }
        takeRoleAfterStart()
    }

    private mutating func takeRoleAfterStart() {
        // The other nodes clear the flag `fail` of this node.
        effects.updatesNodesConf = true
        let stored = copies[node]
        guard let master = stored.master.map({ copies[$0] }) else {
            // A cluster master waits for its peers before it accepts writes.
            if copies.contains(node), deployment.isOutsideCluster { effects.writer = Effects.Writer(node: node) }
            return
        }
        if master.place == .memory || deployment.runningMasters.contains(master.node) {
            attach(to: master.node, as: .new)
        }
        // The files of a stopped replica are the last backup if its master has been flushed meanwhile.
        if !stored.isEmpty, master.hasMoreFlushes(than: stored) {
            overwrite(stored, with: master, containment: master.isEmpty ? .lacking : .superseded)
        }
    }

    // MARK: - Members and slots

    private mutating func meet(_ met: NodeName) {
        effects.metNode = met
        for (side, other) in [(node, met), (met, node)] {
            reconnect(side, onlyRunning: true)
            resolveEpochConflicts(of: side, meeting: other)
        }
    }

    /// A master that learns of a higher config epoch for its slots deletes its keys in them.
    private mutating func resolveEpochConflicts(of winner: NodeName, meeting other: NodeName? = nil) {
        guard let claimed = deployment[winner]?.slots else { return }
        for rival in deployment.responders.sorted(by: { $0.name < $1.name }) where rival.name != winner {
            let name = rival.name
            // An isolated node gets no gossip, unless it is the one being introduced.
            guard rival.knowsOthers || name == other else { continue }
            let shared = rival.slots.intersection(claimed)
            guard !shared.isEmpty, rival.keys(in: shared) != 0 else { continue }
            overwrite(copies[name], with: copies[winner], containment: copies[winner].containment(of: copies[name]))
        }
    }

    /// A replica deletes its keys in a slot on learning that its master has lost the slot, even with its link down.
    ///
    /// Redis 8.8.0 does so; 7.2.11 leaves the deletion to the replication stream.
    private mutating func claim(_ slots: SlotSet, for owner: NodeName) {
        for master in deployment.clusterMasters where master.name != owner && !master.slots.intersection(slots).isEmpty
        {
            for replica in deployment.disconnectedDatasets(near: master.name) {
                sync(replica, from: copies[master.name])
            }
        }
    }
}
