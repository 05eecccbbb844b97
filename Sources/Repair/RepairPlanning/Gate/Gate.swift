package import ClusterModel
package import Derivations
package import Examination
import Facts
import Foundation
import Hosts
package import Localization
import Nodes
import Platform
package import RuleFormat
import Rules

/// Whether a dataset had writes that the dataset which replaces it lacked, at the time of its backup.
package enum WriteLoss: String, Sendable, Codable {
    case nothing, unknown, certain
}

/// The safety check that predicts what an action does to each dataset, and computes its risk from that.
///
/// Every step passes it when it is planned, and again right before it runs; so do undo and advice.
package struct Gate: Sendable {
    /// A CLIENT PAUSE WRITE on a running master that is about to be replaced.
    package struct Pause: Sendable, Hashable, Codable {
        package let node: NodeName
        /// How long writes may be paused before the step fails.
        @EncodedAsMilliseconds package var limit: Duration

        /// The limit, as plans and errors show it.
        package var limitText: String {
            let (seconds, fraction) = limit.components
            return fraction == 0 ? "\(seconds) s" : "\(String(format: "%.0f", limit.milliseconds)) ms"
        }

        private enum CodingKeys: String, CodingKey {
            case node
            case limit = "limitMilliseconds"
        }
    }

    /// The risk of an action, and the data that it may lose.
    package struct Verdict: Sendable {
        package var risk = Risk.safe
        /// Datasets to back up first: the action may overwrite them, and no other node is known to have their data.
        package var endangered: [DataCopy] = []
        /// Datasets that the action overwrites from a node with the same replication ID, but whose contents could not
        /// be compared.
        var unverified: [DataCopy] = []
        /// The nodes in `endangered` that are known to have writes which the remaining dataset lacks.
        var nodesWithUniqueWrites: Set<NodeName> = []
        /// One sentence for each dataset that describes its contents.
        package var reasons: [String] = []
        /// Why the action must not run, even with confirmation.
        package var refusal: GateRefusal?
        /// Set if the action replaces a running master, which must not accept writes in the meantime.
        package var pause: Pause?

        package var mayLoseData: Bool { risk == .destructive || refusal != nil }

        /// Why the action may lose data.
        package func warning(in language: Language) -> String {
            refusal?.text(in: language) ?? reasons.joined(separator: " ")
        }

        /// The datasets that are backed up before the action runs.
        package var datasetsToBackUp: [DataCopy] { endangered.filter { $0.place != .unknown } + unverified }

        /// What overwriting one of the `datasetsToBackUp` loses.
        package func loss(of copy: DataCopy) -> WriteLoss {
            if nodesWithUniqueWrites.contains(copy.node) { return .certain }
            return endangered.contains { $0.node == copy.node } ? .unknown : .nothing
        }

        /// Records the effect of overwriting one dataset with another.
        mutating func overwrite(
            _ copy: DataCopy,
            with other: DataCopy,
            containment: Containment,
            in language: Language
        ) {
            guard containment != .contained, !endangered.contains(where: { $0.node == copy.node }) else { return }
            endangered.append(copy)
            if containment == .lacking, other.lacksWrites(of: copy) { nodesWithUniqueWrites.insert(copy.node) }
            risk = max(risk, containment == .presumed ? .disruptive : .destructive)
            let name = copy.node
            let source = other.node
            let wasFlushed = other.hasMoreFlushes(than: copy) && !nodesWithUniqueWrites.contains(name)
            let danger =
                switch containment {
                case .lacking where name == source:
                    language.localized("\(name) would start empty and overwrite its data file.")
                case .lacking where wasFlushed, .presumed where wasFlushed:
                    language.localized("Keys may be lost, because \(source) has been flushed.")
                case .lacking: language.localized("\(source) is missing some writes, which would be lost.")
                case .presumed where copy.place == .aof || other.place == .aof:
                    language.localized(
                        "An AOF has no replication offset, so rcdoctor can't prove which dataset is newer."
                    )
                case .presumed:
                    language.localized(
                        "No loss is expected, but rcdoctor can't verify that."
                    )
                default: language.localized("Any writes that are missing on \(source) would be lost.")
                }
            let own = copy.summary(language, isBrief: containment == .presumed)
            let new = other.summary(language, isBrief: containment == .presumed)
            let details = language.localized(
                "The data on \(name) (\(own)) may be overwritten by a sync from \(source) (\(new))."
            )
            let unsaved = copy.place == .unknown ? language.localized("rcdoctor can't back up \(name).") : ""
            reasons.append(language.sentences([name == source ? "" : details, danger, unsaved]))
        }

        package init() {}
    }

    /// The canonical names of the settings that decide whether a replica can be elected.
    private static let electionSettings: Set = [
        "cluster-replica-no-failover", "cluster-replica-validity-factor", "replica-priority",
    ]

    package var copies: Copies
    package var nodes: [NodeName: NodeLimits] = [:]
    var language = Language.english
    /// See `Examination.lost`.
    package private(set) var lost: Set<NodeName>?
    private var isRecovery: Bool { lost != nil }
    /// The credentials at the time of the scan; nil in a cluster.
    private var authentication: AuthenticationModel?
    /// The nodes on which earlier actions have changed the outgoing or the accepted credentials.
    private var newLogins: (sent: Set<NodeName>, accepted: Set<NodeName>) = ([], [])
    private var reachability = Reachability()
    private var unqueried = UnqueriedMembers()
    /// The replicas whose next sync an earlier action has evaluated, while the replication IDs still showed the order.
    private var superseded: Set<NodeName> = []

    init(copies: Copies) {
        self.copies = copies
    }

    package init(_ examination: Examination) {
        copies = examination.copies
        language = examination.language
        lost = examination.lost
        if examination.namesWithClusterView.isEmpty { authentication = examination.authentication }
        let nodes = examination.sample.nodes
        reachability = Reachability(examination)
        unqueried = UnqueriedMembers(examination)
        for node in nodes {
            guard let info = node.info else { continue }
            self.nodes[node.name] = NodeLimits(info, view: node.nodes, cluster: node.clusterInfo)
        }
        for count in examination.sample.slotKeys { self.nodes[count.node]?.counts[count.slot] = count.keys }
        for census in examination.sample.censuses { self.nodes[census.node]?.hiddenKeys = census.hiddenKeys ?? 0 }
    }

    /// Computes the verdict on running an action on a node; nothing is sent.
    package func evaluate(_ action: Action, on node: NodeName) -> Verdict {
        var verdict = Verdict()
        if action.replacesMaster, let back = lost?.sorted().first(where: { copies[$0].process != nil }) {
            verdict.refusal = .lostNodeResponds(back)
            return verdict
        }
        verdict.refusal = reachability.refusal(of: action, on: node) ?? objection(toRoleChangeBy: action, on: node)
        if verdict.refusal != nil { return verdict }
        switch action {
        case .saveCopy:
            verdict.endangered = [copies[node]]
            guard let master = copies[node].master.map({ copies[$0] }) else { break }
            // If the master is down, any other replica may be promoted.
            let sources = master.place == .memory ? [master] : copies.attachedReplicas(of: master.node)
            if sources.contains(where: { $0.place == .memory && $0.lacksWrites(of: copies[node]) }) {
                verdict.nodesWithUniqueWrites = [node]
            }
        case .onHost(.edit(let step, _)): evaluate(step.edit, on: node, into: &verdict)
        case .rewriteConfig, .saveUsers, .deleteUser, .saveNodesConf, .forget, .flushSlots, .openSlots,
            .setEpoch, .unpause, .killScript, .flushScripts, .loadLibrary, .deleteLibrary, .onHost(.restore):
            break
        case .reset:
            if copies[node].process?.isMaster == false { evaluateStop(of: node, isErased: true, into: &verdict) }
        case .set(let name, let value):
            if case .text(let text) = value {
                verdict.refusal = nodes[node]?.memoryShortage(bySetting: name, to: text, name: node).map { .memory($0) }
            }
            if let file = copies[node].unloadedFile, name == (file == .aof ? "appendonly" : "save") {
                verdict.refusal = .unloadedFile(node, file: file)
            }
            // While the master is down, a setting that permits an election amounts to a forced failover.
            if Self.electionSettings.contains(ConfigName.canonical(name)),
                copies[node].master.map({ copies[$0].place != .memory }) == true
            {
                evaluateTakeover(node, isCoordinated: false, into: &verdict)
            }
            if action.effects.contains(.data), !["maxmemory-policy", "replica-priority"].contains(name) {
                evaluateReconnect(node, asMaster: !["masterauth", "masteruser"].contains(name), into: &verdict)
            }
        case .unknown(let argv):
            evaluateReconnect(node, asMaster: true, into: &verdict)
            verdict.risk = .destructive
            let name = argv.prefix(2).shown
            verdict.reasons.append(
                language.localized("rcdoctor does not know what \(name) does.")
            )
        case .setUser:
            // The users of a replica have no effect on its link to a master that is down.
            let isMasterDown = copies[node].master.map { copies[$0].place != .memory } ?? false
            evaluateReconnect(node, asMaster: true, onlyRunning: isMasterDown, into: &verdict)
        case .sentinelSet, .sentinelReset:
            evaluateReconnect(node, asMaster: true, into: &verdict)
        case .sentinelRemove, .sentinelMonitor:
            verdict.risk = .disruptive
            evaluateReconnect(node, asMaster: true, into: &verdict)
        case .meet(let address, _):
            let met = copies.node(at: address)
            for (side, other) in [(node, met), (met, node)] {
                evaluateReconnect(side, asMaster: true, onlyRunning: true, into: &verdict)
                evaluateEpochConflict(side, meeting: other, into: &verdict)
                verdict.refusal = verdict.refusal ?? lossByJoining(side, to: other)
            }
        case .bumpEpoch:
            evaluateEpochConflict(node, into: &verdict)
            evaluateClaim(nodes[node]?.slots ?? SlotSet(), for: node, into: &verdict)
        case .failover(let kind):
            // Without a vote, two masters may serve the same slots, unless the old one is lost or known to be stopped.
            let isStopped = copies[node].master.map { [.rdb, .aof, .none].contains(copies[$0].place) } ?? false
            verdict.risk = kind == .takeover && !isRecovery && !isStopped ? .destructive : .disruptive
            evaluateTakeover(node, isCoordinated: kind == .coordinated, into: &verdict)
        case .sentinelFailover(let name):
            verdict.risk = .disruptive
            guard let candidate = copies.sentinels.first(where: { $0.node == node && $0.group == name })?.candidate
            else {
                break
            }
            evaluateTakeover(candidate, isCoordinated: isConnected(candidate), into: &verdict)
            verdict.pause = nil
            verdict.refusal = verdict.refusal ?? deniedPromotion(of: candidate, by: node)
        case .promote:
            verdict.risk = .disruptive
            verdict.refusal = evictionAsMaster(node)
            for follower in copies.attachedReplicas(of: node) {
                evaluateSync(follower, from: copies[node], into: &verdict)
            }
        case .switchOver(let address):
            verdict.risk = .disruptive
            let successor = copies.node(at: address)
            verdict.refusal = evictionAsMaster(successor) ?? refusedLogin(of: node, at: successor)
        case .replicaOf(let address): evaluateFollow(node, master: copies.node(at: address), into: &verdict)
        case .replicate(let id): evaluateFollow(node, master: name(of: id) ?? NodeName(id.short), into: &verdict)
        case .onHost(.start(let server)): evaluateStart(of: node, server: server, into: &verdict)
        case .onHost(.stop):
            evaluateStop(of: node, into: &verdict)
            if copies[node].process?.isMaster == true, nodes[node]?.id == nil || nodes[node]?.slots.isEmpty == false {
                verdict.refusal = .stopsMaster(node)
            }
        case .deleteSlots(let slots): verdict.refusal = objection(toUnassigning: slots)
        case .shutDown(let argv):
            verdict.risk = .disruptive
            if !argv.contains(.text("SAVE")) { evaluateStop(of: node, into: &verdict) }
        case .erase:
            guard !copies[node].isEmpty else { break }
            verdict.risk = .destructive
            verdict.endangered = [copies[node]]
            let summary = copies[node].summary(language)
            verdict.reasons = [
                language.localized("This step modifies or deletes the data on \(node) (\(summary)).")
            ]
        case .addSlotRange(let slots): verdict.refusal = objection(toGiving: SlotSet(range: slots), to: node)
        case .addSlots(let slots): verdict.refusal = objection(toGiving: slots, to: node)
        case .assignSlot(let slot, let id):
            guard let owner = name(of: id) else { break }
            verdict.refusal = objection(toGiving: SlotSet(range: slot...slot), to: owner)
            evaluateClaim(SlotSet(range: slot...slot), for: owner, into: &verdict)
        case .closeSlots(let slots):
            verdict.refusal = slots.lazy.compactMap { objection(toClosing: $0, at: node) }.first
        case .move(let move): evaluate(move, into: &verdict)
        }
        return refusingUnsaved(verdict)
    }

    /// Why the action must not decide which server outside a cluster is the master.
    private func objection(toRoleChangeBy action: Action, on node: NodeName) -> GateRefusal? {
        var server = node
        switch action {
        case .promote, .switchOver: break
        case .replicaOf where copies[node].master == nil: break
        case .onHost(.start(let start)) where copies[node].master == nil && start.isSentinel != true: break
        case .onHost(.edit) where copies[node].master == nil && action.address != nil: break
        case .sentinelFailover(let group):
            guard let sentinel = copies.sentinels.first(where: { $0.node == node && $0.group == group }) else {
                return nil
            }
            // A working master has the newest data, and the Sentinel informs its peers.
            if let candidate = sentinel.candidate, isConnected(candidate) { return nil }
            server = sentinel.master
        default: return nil
        }
        return unqueried.objection(toChangingRolesAt: server).map { .partialView($0) }
    }

    /// Whether a replica has a link to a running master.
    private func isConnected(_ replica: NodeName) -> Bool {
        guard let master = copies[replica].master else { return false }
        return copies[replica].process?.linkIsUp == true && copies[master].place == .memory
    }

    private func evictionAsMaster(_ node: NodeName) -> GateRefusal? {
        nodes[node]?.evictionAsMaster(node, replacing: copies[node].master.flatMap { nodes[$0] }).map { .memory($0) }
    }

    /// Evaluates advice in which the operator fills in the new master of a node.
    func evaluateNewMaster(of node: NodeName) -> Verdict {
        var verdict = Verdict()
        if copies[node].place == .memory {
            evaluateFollow(node, master: NodeName(language.localized("its new master")), into: &verdict)
        }
        return refusingUnsaved(verdict)
    }

    /// Evaluates advice in which the operator picks the replica that gets a new master; it must be safe for each one.
    func evaluateNewMasterOfAnyReplica() -> Verdict {
        var verdict = Verdict()
        for copy in copies.all.sorted(by: { $0.node < $1.node }) where copy.master != nil && !copy.isEmpty {
            let own = evaluateNewMaster(of: copy.node)
            guard own.mayLoseData else { continue }
            verdict.risk = .destructive
            verdict.reasons.append(own.warning(in: language))
        }
        return verdict
    }

    /// Evaluates advice to start a server whose files can't be read: its running replicas sync whatever it loads.
    func evaluateStart(of node: NodeName) -> Verdict {
        var verdict = Verdict()
        for follower in copies.attachedReplicas(of: node) where follower.place == .memory && !follower.isEmpty {
            evaluateSync(follower, from: copies[node], into: &verdict)
        }
        evaluateSyncAfterFlush(copies[node], into: &verdict)
        return verdict
    }

    /// Evaluates advice to restart a server, assuming that it is back before any replica can be promoted.
    ///
    /// - Parameter keepsFiles: false for a replaced container whose data directory is not on a volume.
    func evaluateRestart(of node: NodeName, keepsFiles: Bool) -> Verdict {
        var verdict = Verdict()
        let copy = copies[node]
        if copy.isEmpty || keepsFiles && (copy.process?.writesAOF == true || copy.hasSavePoints) { return verdict }
        guard copy.process?.isMaster == true else {
            evaluateStop(of: node, isErased: true, into: &verdict)
            return verdict
        }
        verdict.risk = .destructive
        verdict.reasons = [
            language.localized(
                """
                A restart would lose all data on \(node) (\(copy.summary(language, isBrief: true))), and any replicas \
                would then sync the empty dataset. First save the data to persistent storage, or fail over to a \
                replica.
                """
            )
        ]
        return verdict
    }

    /// Why advice must not promote this replica, given the other nodes of its shard.
    func objection(toPromoting node: NodeName) -> PromotionRefusal? {
        // A server that two groups of Sentinels claim has to leave one of them.
        let groups = Set(copies.sentinels.filter { $0.members.contains(node) }.map(\.group))
        guard copies[node].process?.isMaster == false, groups.count < 2 else { return nil }
        let others = copies.shard(of: node).filter { $0.node != node && $0.place == .memory }
        if nodes[node]?.id == nil, let master = others.first(where: { $0.process?.isMaster == true }) {
            return .secondMaster(node, master: master.node)
        }
        let replicas = [node] + others.filter { $0.process?.isMaster == false }.map(\.node)
        let areCurrent = replicas.allSatisfy { copies[$0].process?.linkIsUp == true }
        guard let best = copies.successors(among: replicas, areCurrent: areCurrent).first, best.node != node else {
            return nil
        }
        if let setting = copies[node].noFailoverSetting, best.noFailoverSetting == nil {
            return .forbiddenBySetting(node, setting: setting, alternative: best.node)
        }
        return areCurrent || copies[node].containment(of: best) >= .presumed
            ? nil : .olderData(node, alternative: best.node)
    }

    /// Adds a refusal if an endangered dataset can't be saved because its node serves no keys.
    private func refusingUnsaved(_ verdict: Verdict) -> Verdict {
        guard verdict.refusal == nil,
            let copy = verdict.endangered.first(where: { !$0.isEmpty && nodes[$0.node]?.servesNoKeys == true })
        else { return verdict }
        var verdict = verdict
        verdict.refusal = .impossibleBackup(copy)
        return verdict
    }

    /// Updates the model as if the action had run, so that later steps are evaluated against the resulting state.
    package mutating func apply(_ action: Action, on node: NodeName) {
        if action.effects.contains(.access) { newLogins.accepted.insert(node) }
        if case .set("masterauth", _) = action { newLogins.sent.insert(node) }
        switch action {
        case .set(let name, .text(let value)): nodes[node]?.set(name, to: value)
        case .failover: changeRoles(to: node)
        case .switchOver(let address):
            changeRoles(to: copies.node(at: address))
            for follower in copies.attachedReplicas(of: copies.node(at: address)) {
                copies[follower.node].process?.linkIsUp = true
            }
        case .sentinelFailover(let name):
            if let candidate = copies.sentinels.first(where: { $0.node == node && $0.group == name })?.candidate {
                changeRoles(to: candidate)
            }
        case .promote:
            copies[node].master = nil
            superseded.remove(node)
        case .replicaOf(let address):
            if copies[node].master == nil { superseded.insert(node) }
            copies[node].master = copies.node(at: address)
            // The sync has been evaluated, and later steps wait for it.
            copies[node].process?.linkIsUp = true
        case .onHost(.edit):
            guard let address = action.address else { break }
            let master = copies.node(at: address)
            superseded.formUnion(datasets(behind: node, following: master).map(\.node))
            copies[node].master = master
        case .replicate(let id): copies[node].master = name(of: id)
        case .erase: copies[node].erase()
        case .move(let move):
            nodes[move.source.node]?.giveUp(move.slots)
            if move.kind == .slots { nodes[move.target.node]?.slots.formUnion(move.slots) }
        case .addSlots(let slots): nodes[node]?.slots.formUnion(slots)
        case .addSlotRange(let slots): nodes[node]?.slots.formUnion(SlotSet(range: slots))
        case .flushSlots: nodes[node]?.giveUp(.all)
        default: break
        }
    }

    private mutating func changeRoles(to winner: NodeName) {
        guard let old = copies[winner].master else { return }
        // After a failover to a connected replica, the old master is a connected replica too.
        let isLinked = copies[winner].process?.linkIsUp == true
        copies[old].process?.linkIsUp = isLinked
        for node in [old] + copies.attachedReplicas(of: old).map(\.node) { copies[node].master = winner }
        copies[winner].master = nil
        superseded.remove(winner)
        if [.rdb, .aof].contains(copies[old].place) { superseded.insert(old) }
    }

    package func name(of id: NodeID) -> NodeName? { nodes.first { $0.value.id == id }?.key }

    // MARK: - Full syncs

    /// The datasets that survive only because they are disconnected from their master.
    ///
    /// - Parameter node: the node at which a change may reconnect them; a Sentinel may reconnect any of them.
    func disconnectedDatasets(near node: NodeName, asMaster: Bool = true) -> [DataCopy] {
        let near =
            copies.contains(node) ? [copies[node]] + (asMaster ? copies.attachedReplicas(of: node) : []) : copies.all
        return near.filter { $0.master != nil && $0.process?.linkIsUp != true && $0.process?.isSyncing != true }
    }

    private func evaluateReconnect(
        _ node: NodeName,
        asMaster: Bool,
        onlyRunning: Bool = false,
        into verdict: inout Verdict
    ) {
        for copy in disconnectedDatasets(near: node, asMaster: asMaster) {
            guard let master = copy.master.map({ copies[$0] }) else { continue }
            // Neither MEET nor a Sentinel affects a node that is down.
            let needsBoth = onlyRunning || !copies.contains(node)
            if needsBoth, copy.place != .memory || master.place != .memory { continue }
            evaluateSync(copy, from: master, into: &verdict)
        }
    }

    private func evaluateSync(_ copy: DataCopy, from master: DataCopy, into verdict: inout Verdict) {
        // A replica feeds its own replicas as soon as it has a master again.
        let waiting = copies.descendants(of: copy.node).filter {
            $0.process?.linkIsUp == false && $0.node != master.node
        }
        for copy in [copy] + waiting where !superseded.contains(copy.node) || copy.process?.isMaster == true {
            verdict.overwrite(copy, with: master, containment: copies.survival(of: copy, under: master), in: language)
        }
    }

    /// If the old master can't authenticate to its successor, FAILOVER waits forever, and neither server accepts
    /// writes.
    private func refusedLogin(of node: NodeName, at master: NodeName) -> GateRefusal? {
        guard !newLogins.sent.contains(node), !newLogins.accepted.contains(master) else { return nil }
        return authentication?.check(.replication, from: node, to: master).refusal.map { .authentication($0) }
    }

    /// A Sentinel can promote a replica over an open connection with an outdated password, but not without permissions.
    private func deniedPromotion(of replica: NodeName, by sentinel: NodeName) -> GateRefusal? {
        guard !newLogins.accepted.contains(replica),
            let answer = authentication?.check(.sentinelServer, from: sentinel, to: replica),
            answer.result == .noPermission, answer.preventsFailover
        else { return nil }
        return answer.refusal.map { .authentication($0) }
    }

    /// Records that the old master and the other replicas will sync from `node`, including those that are down now.
    private func evaluateTakeover(_ node: NodeName, isCoordinated: Bool, into verdict: inout Verdict) {
        verdict.refusal = evictionAsMaster(node)
        guard let master = copies[node].master else {
            // Replicas that started while their master had no address know that master only by its ID.
            guard let masterID = nodes[node]?.masterID else { return }
            for other in copies.all where other.node != node && nodes[other.node]?.masterID == masterID {
                evaluateSync(other, from: copies[node], into: &verdict)
            }
            return
        }
        // A server that has returned with a new node ID is not a member, and will not become a replica.
        let isForeignNode = nodes[master]?.id != nil && nodes[node]?.masterID.map { $0 != nodes[master]?.id } == true
        if !isCoordinated, !isForeignNode {
            evaluateSync(copies[master], from: copies[node], into: &verdict)
            if copies[master].place == .memory { verdict.pause = pause(of: master) }
        }
        for other in copies.attachedReplicas(of: master) where other.node != node {
            // A replica that is down would get the same data from the old master.
            if isCoordinated, other.process?.linkIsUp != false { continue }
            evaluateSync(other, from: copies[node], into: &verdict)
        }
    }

    private func evaluateFollow(_ node: NodeName, master: NodeName, into verdict: inout Verdict) {
        verdict.risk = .disruptive
        verdict.refusal = formatIncompatibility(from: master, at: node)
        // The data that a connected replica got from its master still exists on that master.
        if copies[node].process?.linkIsUp == true, let old = copies[node].master {
            if copies[node].hasOwnKeys(beside: copies[old]) {
                evaluateSync(copies[node], from: copies[old], into: &verdict)
            }
            return
        }
        // No client has deleted anything on a cluster node without slots.
        if copies[node].isEmpty, nodes[node]?.id != nil, nodes[node]?.slots.isEmpty == true { return }
        evaluateSync(copies[node], from: copies[master], into: &verdict)
        if copies[node].process?.isMaster != false { verdict.pause = pause(of: node) }
    }

    /// A pause blocks a Sentinel's PUBLISH and the PINGs behind it, so it must end before down-after-milliseconds.
    private func pause(of master: NodeName) -> Pause {
        let limits = copies.sentinels.filter { $0.members.contains(master) }.map { $0.downAfterMilliseconds / 5 * 4 }
        return Pause(node: master, limit: .milliseconds(limits.reduce(60_000, min)))
    }

    private func evaluate(_ edit: FileStep.Edit, on node: NodeName, into verdict: inout Verdict) {
        switch edit {
        case .startAsMaster: break
        case .set(let name, let value) where Action.set(name, .text(value)).effects.isEmpty: break
        case .startAsReplica(let address):
            verdict.risk = .disruptive
            if copies[node].process?.isMaster == true {
                verdict.refusal = .startedAsMaster(node)
            }
            // A supervisor may start the server at any time after the edit.
            let master = copies[copies.node(at: address)]
            for copy in datasets(behind: node, following: master.node) {
                evaluateSync(copy, from: master, into: &verdict)
            }
        case .rename, .set, .copySecret, .rebuild: evaluateReconnect(node, asMaster: true, into: &verdict)
        }
    }

    /// The datasets that are replaced if a node gets a new master: its own, and the readable ones of its replicas.
    private func datasets(behind node: NodeName, following master: NodeName) -> [DataCopy] {
        [copies[node]] + copies.descendants(of: node).filter { $0.node != master && $0.place != .unknown }
    }

    private func evaluateStart(of node: NodeName, server: ServerStart, into verdict: inout Verdict) {
        verdict.risk = .disruptive
        let stored = copies[node]
        var loaded = stored
        if [.rdb, .aof].contains(stored.place), (stored.place == .aof) != (server.appendonly ?? stored.files.readsAOF) {
            // The server loads the other file type (RDB or AOF), and soon overwrites the file with the data.
            loaded.erase()
            if stored.master == nil { verdict.overwrite(stored, with: loaded, containment: .lacking, in: language) }
        }
        if let master = stored.master.map({ copies[$0] }) {
            // A replica keeps its data while its master is stopped; the sync is evaluated when the master starts.
            let isStopped = [.rdb, .aof, .none].contains(master.place)
            if !isStopped || loaded.place != stored.place { evaluateSync(stored, from: master, into: &verdict) }
        }
        // A replica serves no sync before it has synced itself.
        let runningMaster = stored.master.map { copies[$0] }.flatMap { $0.place == .memory ? $0 : nil }
        let followers = copies.attachedReplicas(of: node)
        for follower in followers { evaluateSync(follower, from: runningMaster ?? loaded, into: &verdict) }
        // A flush keeps the replication ID like any other write, and files don't show how many keys they hold.
        var behind = followers.filter { runningMaster == nil && $0.place == .memory && $0.position != stored.position }
        // An election that has begun may still replace a master with a replica that lacks some of its writes.
        let hasElections = !copies.sentinels.isEmpty || nodes.values.contains { $0.id != nil }
        let mayBeReplaced =
            hasElections && followers.contains { $0.place == .memory && $0.containment(of: stored) < .presumed }
        if stored.master != nil || mayBeReplaced, [.rdb, .aof].contains(stored.place) { behind.append(stored) }
        evaluateSyncAfterFlush(stored, into: &verdict)
        verdict.unverified = behind.filter { copy in
            !copy.isEmpty && !verdict.endangered.contains { $0.node == copy.node }
        }
    }

    /// The files of a stopped replica are the last backup if its master has been flushed meanwhile.
    private func evaluateSyncAfterFlush(_ stored: DataCopy, into verdict: inout Verdict) {
        guard let master = stored.master.map({ copies[$0] }), !stored.isEmpty, master.hasMoreFlushes(than: stored)
        else { return }
        verdict.overwrite(stored, with: master, containment: master.isEmpty ? .lacking : .presumed, in: language)
    }

    /// - Parameter isErased: whether the node's files are replaced, too.
    private func evaluateStop(of node: NodeName, isErased: Bool = false, into verdict: inout Verdict) {
        verdict.risk = .disruptive
        let copy = copies[node]
        if copy.isEmpty || copy.process?.writesAOF == true && !isErased || copy.process?.linkIsUp == true { return }
        let others = copies.all.filter { $0.node != node && $0.place == .memory }
        if others.contains(where: { $0.containment(of: copy) == .contained }) { return }
        verdict.risk = .destructive
        verdict.endangered = [copy]
        verdict.reasons = [
            language.localized(
                "\(node) (\(copy.summary(language))) may have writes that are neither saved to disk nor replicated."
            )
        ]
    }

    /// A master that learns of a higher config epoch for its slots deletes its keys in them.
    private func evaluateEpochConflict(_ node: NodeName, meeting other: NodeName? = nil, into verdict: inout Verdict) {
        guard let own = nodes[node]?.slots else { return }
        // An isolated node gets no gossip, unless it is the one being introduced.
        for (name, rival) in nodes.sorted(by: { $0.key < $1.key })
        where name != node && (rival.knowsOthers || name == other) {
            let shared = rival.slots.intersection(own)
            if !shared.isEmpty, rival.keys(in: shared) != 0 {
                verdict.overwrite(
                    copies[name],
                    with: copies[node],
                    containment: copies[node].containment(of: copies[name]),
                    in: language
                )
            }
        }
    }

    // MARK: - Slots and keys

    private var masters: [(name: NodeName, limits: NodeLimits)] {
        nodes.filter { $0.value.id != nil && $0.value.isMaster }.map { ($0, $1) }.sorted { $0.name < $1.name }
    }

    /// Why a master may evict keys if slots are spread evenly by a tool that does not measure them.
    var evictionByRebalancing: MemoryShortage? {
        let share = HashSlot.count / max(1, masters.count) + 1
        let sources = masters.filter { $0.limits.slots.count > share }
        return masters.filter { $0.limits.slots.count < share - 1 }.flatMap { name, target in
            sources.compactMap { target.eviction(byKeysOf: $0.limits, name: name) }
        }.first
    }

    /// Why a master may delete the keys of a slot that it gets without the protection of `UnclaimedSlots`.
    func migrationLossReason(to isTarget: (NodeLimits) -> Bool = { _ in true }) -> SlotRefusal? {
        guard masters.contains(where: { $0.limits.keys > 0 }) else { return nil }
        for (name, target) in masters where isTarget(target) {
            // Measured on Valkey 9.1.0 with redis-cli 8.8.0; valkey-cli 9.1.0 moves all databases.
            if masters.contains(where: \.limits.hasKeysOutsideDatabase0) {
                return .keysOutsideDatabase0
            }
            guard let version = target.version, version.mayDropMigratedSlot else { continue }
            return .mayDropImportedSlot(name, version: version)
        }
        return nil
    }

    /// Why adding a lone node may merge two clusters: a former cluster that still lists the node accepts its gossip.
    func lossByJoining(_ node: NodeName, to member: NodeName) -> GateRefusal? {
        guard let lone = nodes[node], let id = lone.id, lone.hasBeenMember, !lone.knowsOthers,
            let memberID = nodes[member]?.id, !nodes.values.contains(where: { $0.knows(memberID) && $0.knows(id) })
        else { return nil }
        return .mayMergeClusters(node)
    }

    /// A replica deletes its keys in a slot on learning that its master has lost the slot, even with its link down.
    private func evaluateClaim(_ slots: SlotSet, for owner: NodeName, into verdict: inout Verdict) {
        for (name, master) in masters where name != owner && !master.slots.intersection(slots).isEmpty {
            for replica in disconnectedDatasets(near: name) {
                evaluateSync(replica, from: copies[name], into: &verdict)
            }
        }
    }

    private func objection(toGiving slots: SlotSet, to owner: NodeName) -> GateRefusal? {
        // An isolated node does not learn of the new owner.
        for (name, other) in masters where name != owner && other.knowsOthers {
            let claimed = other.slots.intersection(slots)
            if let keys = other.keys(in: claimed), keys > 0 {
                return .slots(.reassignmentDeletesKeys(name, keys: keys, slots: claimed))
            }
            let ownerHiddenKeys = nodes[owner]?.hiddenKeys ?? 0
            // Hidden keys reappear on the new owner; on other nodes they stay hidden until a restart deletes them.
            if other.mayHideKeys(in: slots), ownerHiddenKeys == 0 {
                return .slots(.hiddenKeys(name, keys: other.hiddenKeys))
            }
        }
        return nil
    }

    private func objection(toUnassigning slots: SlotSet) -> GateRefusal? {
        masters.lazy.compactMap { name, owner in
            let own = owner.slots.intersection(slots)
            guard !own.isEmpty, owner.keys(in: own) != 0 else { return nil }
            return .slots(.unassignmentHidesKeys(name, slots: own))
        }.first
    }

    private func objection(toClosing slot: Int, at node: NodeName) -> GateRefusal? {
        let isOwner = nodes[node]?.slots.contains(slot) == true
        for (name, other) in masters where !other.slots.contains(slot) && (isOwner || name == node) {
            if other.mayHideKeys(in: SlotSet(range: slot...slot)) {
                return .slots(.hiddenKeys(name, keys: other.hiddenKeys))
            }
            if let keys = other.counts[slot], keys > 0 {
                return .slots(.closingHidesKeys(name, keys: keys, slot: slot))
            }
        }
        return nil
    }

    private func evaluate(_ move: SlotMove, into verdict: inout Verdict) {
        verdict.risk = .disruptive
        let source = move.source.node
        let target = move.target.node
        guard let from = nodes[source], let to = nodes[target] else { return }
        evaluateClaim(move.slots, for: target, into: &verdict)
        let keys = from.keys(in: move.slots) ?? from.estimatedKeys(in: move.slots)
        if keys > 0 || move.kind == .slots { verdict.refusal = formatIncompatibility(from: source, at: target) }
        verdict.refusal =
            verdict.refusal ?? to.memoryShortage(for: keys.times(from.bytesPerKey), name: target).map { .memory($0) }
        if keys > 0, !to.showsLimit {
            verdict.risk = .destructive
            verdict.reasons.append(
                language.localized("The maxmemory of \(target) is unknown, so the migration may evict keys.")
            )
        }
        guard move.kind == .keys else { return }
        if to.knows(move.source.id), !from.knows(move.target.id) {
            verdict.refusal = .slots(.differentClusters(source: source, target: target))
        }
        guard keys > 0 else { return }
        let origin: String
        if !to.knows(move.source.id) {
            origin = "\(source) is not in the same cluster as \(target)"
        } else if !from.slots.isEmpty, from.slots.subtracting(to.slots).isEmpty {
            origin = "\(source) has been replaced by \(target) as the master of its shard"
        } else if let process = copies[source].process, [.rdb, .aof].contains(process.loaded), !process.hasImported,
            process.hasNoWrites
        {
            origin = "\(source) loaded these keys from a file that may be outdated"
        } else {
            return
        }
        verdict.risk = .destructive
        verdict.reasons += [
            "\(origin). Moving its \(keys.plural("key")) to \(target) would restore any that clients have since deleted."
        ]
    }

    /// Why `reader` can't load the snapshots and MIGRATE payloads of `writer`; nil unless RDB versions rule it out.
    func formatIncompatibility(from writer: NodeName, at reader: NodeName) -> GateRefusal? {
        guard let written = nodes[writer]?.version?.rdbVersion, nodes[reader]?.version?.reads(rdb: written) == false
        else { return nil }
        return .incompatibleFormat(writer: writer, reader: reader, rdbVersion: written)
    }

}

extension DataCopy {
    /// A short description of the dataset.
    var summary: String { summary(.english) }

    func summary(_ language: Language, isBrief: Bool = false) -> String {
        let size = Formatter.bytes(Int64(bytes ?? 0))
        let age = changedAt.map { changed in
            let time = Formatter.duration(Int64(max(1, -changed)), in: language)
            return language.localized(", last written \(time) ago")
        }
        var count = language.localized("\(keys ?? 0, "key")")
        if let libraries = process?.libraries, libraries > 0 { count += language.localized(" and functions") }
        let amount = bytes == 0 ? "" : language.localized(", ") + size
        return switch place {
        case .memory: count + (isEmpty || isBrief ? "" : amount)
        case .rdb: language.localized("an RDB file of \(size)") + (age ?? "")
        case .aof: language.localized("an AOF of \(size)") + (age ?? "")
        case .none: language.localized("no data")
        case .unknown: language.localized("size unknown")
        }
    }
}
