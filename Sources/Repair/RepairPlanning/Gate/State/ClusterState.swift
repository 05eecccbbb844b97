package import ClusterModel
package import Derivations
import Diagnosis
import Examination
import Facts
import Localization
import Samples

/// Everything that the gate knows about a deployment, as it is or as earlier actions will leave it.
package struct ClusterState: Sendable {
    /// The masters that a scan could not reach, if fewer than a majority have responded.
    struct Minority {
        let unreached: [String]
        let masterCount: Int
        /// Whether the unreached masters are numerous enough to be the other side of a partition.
        let mayBePartitioned: Bool
    }

    package var copies: Copies
    /// The servers and Sentinels that have replied to INFO.
    package var nodes: [NodeName: ServerState] = [:]
    let facts: ScanFacts
    var language = Language.english
    /// See `Diagnosis.blockers`.
    var blockers: [Finding] = []
    /// See `Examination.slotSizes`.
    private(set) var slotSizes: SlotSizes?
    private(set) var minority: Minority?
    /// The servers that are known to run as masters.
    private(set) var runningMasters: Set<NodeName>
    /// The replicas whose next sync an earlier action has evaluated, while the replication IDs still showed the order.
    private(set) var superseded: Set<NodeName> = []
    /// The settings and users that earlier actions have changed.
    private(set) var changedEntries: [NodeName: Set<ConfigEntry>] = [:]

    init(copies: Copies, examination: Examination? = nil) {
        self.copies = copies
        facts = ScanFacts(copies: copies, examination: examination)
        runningMasters = Set(copies.all.filter { $0.process?.isMaster == true }.map(\.node))
    }

    init(_ examination: Examination) {
        self.init(copies: examination.copies, examination: examination)
        language = examination.language
        blockers = examination.diagnosis.blockers
        slotSizes = examination.slotSizes
        for node in examination.sample.nodes { nodes[node.name] = ServerState(node) ?? nodes[node.name] }
        for count in examination.sample.slotKeys { nodes[count.node]?.counts[count.slot] = count.keys }
        for census in examination.sample.censuses { nodes[census.node]?.hiddenKeys = census.hiddenKeys ?? 0 }
        guard examination.kind == .live, examination.lost == nil, !examination.hasMajority else { return }
        let unreached = examination.unreachedOwners.map { $0.endpoint?.description ?? $0.id.short }
        guard !unreached.isEmpty else { return }
        minority = Minority(
            unreached: unreached.sorted(),
            masterCount: examination.slotOwners.count,
            mayBePartitioned: examination.mayBePartitioned
        )
    }

    // MARK: - Queries

    /// The masters of a cluster, sorted by name.
    package var masters: [(name: NodeName, server: ServerState)] {
        nodes.filter { $0.value.id != nil && $0.value.isMaster }.map { ($0, $1) }.sorted { $0.name < $1.name }
    }

    func name(of id: NodeID) -> NodeName? { nodes.first { $0.value.id == id }?.key }

    func version(of node: NodeName) -> ServerVersion? { nodes[node]?.version ?? facts.lastVersion(of: node) }

    func sentinel(_ node: NodeName, of group: String) -> Copies.Sentinel? {
        copies.sentinels.first { $0.node == node && $0.group == group }
    }

    /// Whether a replica has a link to a running master.
    func isConnected(_ replica: NodeName) -> Bool {
        guard let master = copies[replica].master else { return false }
        return copies[replica].process?.linkIsUp == true && copies[master].place == .memory
    }

    /// The datasets that survive only because they are disconnected from their master.
    ///
    /// - Parameter node: the node at which a change may reconnect them; a Sentinel may reconnect any of them.
    func disconnectedDatasets(near node: NodeName, asMaster: Bool = true) -> [DataCopy] {
        let near =
            copies.contains(node) ? [copies[node]] + (asMaster ? copies.attachedReplicas(of: node) : []) : copies.all
        return near.filter { $0.master != nil && $0.process?.linkIsUp != true && $0.process?.isSyncing != true }
    }

    /// The datasets that are replaced if a node gets a new master: its own, and the readable ones of its replicas.
    func datasets(behind node: NodeName, following master: NodeName) -> [DataCopy] {
        [copies[node]] + copies.descendants(of: node).filter { $0.node != master && $0.place != .unknown }
    }

    /// The result of a login at the time of the scan; nil if an earlier action has changed the credentials.
    func login(_ purpose: AuthenticationPurpose, from origin: NodeName, to target: NodeName) -> AuthenticationFact? {
        let sent = changedEntries[origin, default: []].compactMap(\.settingName)
        let sendsNewCredentials = sent.contains { SettingPurpose(of: $0) == .replicationLogin }
        let acceptsNewCredentials = changedEntries[target, default: []].contains(where: \.isUser)
        guard !sendsNewCredentials, !acceptsNewCredentials else { return nil }
        return facts.authentication?.check(purpose, from: origin, to: target)
    }

    // MARK: - Changes

    /// Replaces a dataset with the result of a new query.
    package mutating func observe(_ copy: DataCopy) {
        copies[copy.node] = copy
        if copy.process?.isMaster == true { runningMasters.insert(copy.node) } else { runningMasters.remove(copy.node) }
    }

    /// Updates the state as if the action had run.
    package mutating func apply(_ action: Action, on node: NodeName) {
        changedEntries[node, default: []].formUnion(action.changedEntries)
        switch action {
        case .set(let name, let word):
            guard let value = word.literal else { break }
            let change = SettingChange(of: name, on: node, server: nodes[node], to: value)
            nodes[node]?.set(change.name, to: change.new)
        case .failover:
            changeRoles(to: node)
            if minority?.mayBePartitioned == false { minority = nil }
        case .switchOver(let address):
            let successor = copies.node(at: address)
            changeRoles(to: successor)
            for follower in copies.attachedReplicas(of: successor) { copies[follower.node].process?.linkIsUp = true }
        case .sentinelFailover(let group):
            if let candidate = sentinel(node, of: group)?.candidate { changeRoles(to: candidate) }
        case .promote: makeMaster(node)
        case .replicaOf(let address):
            if copies[node].master == nil { superseded.insert(node) }
            copies[node].master = copies.node(at: address)
            runningMasters.remove(node)
            // The sync has been evaluated, and later steps wait for it.
            copies[node].process?.linkIsUp = true
        case .replicate(let id):
            copies[node].master = name(of: id)
            runningMasters.remove(node)
        case .onHost(.start):
            if copies.contains(node), copies[node].master == nil { runningMasters.insert(node) }
            if let master = copies[node].master, copies[master].place == .memory { superseded.insert(node) }
        case .onHost(.edit):
            guard let address = action.address else { break }
            let master = copies.node(at: address)
            let decided = datasets(behind: node, following: master).filter {
                !copies.awaitsDecision(on: $0, against: copies[master])
            }
            superseded.formUnion(decided.map(\.node))
            copies[node].master = master
        case .erase: copies[node].erase()
        case .move(let move):
            nodes[move.source.node]?.giveUp(move.slots)
            if move.kind == .slots { nodes[move.target.node]?.slots.formUnion(move.slots) }
        case .addSlots(let slots): nodes[node]?.slots.formUnion(slots)
        case .addSlotRange(let slots): nodes[node]?.slots.formUnion(SlotSet(range: slots))
        case .openSlots(let slots, let isImporting, _):
            if !isImporting { nodes[node]?.migrating.formUnion(slots) }
        case .loadLibrary(.libraryCode(let source, let name)):
            let code = nodes[source]?.libraries?[name]
            nodes[node]?.libraries?[name] = code
        case .flushSlots: nodes[node]?.giveUp(.all)
        // A server that is stopped may be restarted at once, so it keeps its role.
        case .shutDown: break
        case .rewriteConfig, .setUser, .deleteUser, .saveUsers, .sentinelSet, .sentinelReset, .sentinelRemove,
            .sentinelMonitor, .meet, .forget, .reset, .deleteSlots, .assignSlot, .closeSlots, .setEpoch,
            .bumpEpoch, .saveNodesConf, .unpause, .killScript, .flushScripts, .loadLibrary, .deleteLibrary,
            .onHost(.restore), .onHost(.putBackEdits), .saveCopy, .saveKeys, .clearFile, .disconnectSubscribers,
            .unknown:
            break
        }
    }

    private mutating func makeMaster(_ node: NodeName) {
        copies[node].master = nil
        superseded.remove(node)
        runningMasters.insert(node)
    }

    private mutating func changeRoles(to winner: NodeName) {
        guard let old = copies[winner].master else { return }
        let isDecided = !copies.awaitsDecision(on: copies[old], against: copies[winner])
        // After a failover to a connected replica, the old master is a connected replica too.
        let isLinked = copies[winner].process?.linkIsUp == true
        copies[old].process?.linkIsUp = isLinked
        for node in [old] + copies.attachedReplicas(of: old).map(\.node) { copies[node].master = winner }
        runningMasters.remove(old)
        makeMaster(winner)
        if [.rdb, .aof].contains(copies[old].place), isDecided { superseded.insert(old) }
    }
}
