import ClusterModel
import Facts

/// The result of one of the collector's tasks.
enum DiscoveryEvent: Sendable {
    case queried(NodeSample)
    case lookedAgain(NodeSample)
    /// The id prefix and address from a Sentinel's hello message; nil if none arrived.
    case heard((id: String, address: Endpoint)?)
    /// All addresses of a user-supplied name.
    case resolved(Endpoint, [Endpoint])
    /// Nil for a port that can't be tried from here.
    case probed(ProbeFact?)
    case timeForSecondScan
    /// A queued node was skipped because the scan ran out of time.
    case leftOut
}

/// The state machine of node discovery: which addresses were queried, which answered, and which come next.
///
/// It does no I/O, so it can be tested without servers.
struct Discovery {
    enum Step {
        case query(Endpoint)
        case probeBus(node: NodeSample, target: Endpoint)
        case rescan(NodeSample)
        /// Finds unlisted Sentinels, which announce their address on a channel of each server that they monitor.
        ///
        /// Keyed by id prefix, with the addresses already known for that id.
        case listen(NodeSample, sentinels: [String: Set<Endpoint>])
    }

    /// Maximum nodes to query, however many are listed: no known cluster is this large.
    static let maxCount = 4_096

    private let parallel: Int
    private let maxCount: Int
    /// If set, members at other addresses are left out.
    var part: Set<Endpoint>?
    /// Nodes discovered but not queried.
    private(set) var leftOut = 0
    private var asked: Set<Endpoint>
    private var openQueries: Int
    private var openOthers = 0
    private var first: [NodeSample] = []
    private var ids: Set<NodeID> = []
    private let lostNodes: LostNodes
    /// Missing members whose former addresses were already looked up.
    private var sought: Set<NodeID> = []
    /// Addresses not listed for any member: a server there must prove that it is or was one.
    private var unlisted: Set<Endpoint> = []
    /// The last known addresses of missing members.
    private var former: Set<Endpoint> = []
    /// Unlisted addresses of lone nodes that were admitted only because of `mayBeSuccessor`.
    private var presumed: Set<Endpoint> = []
    /// User-supplied names; each may resolve to several servers.
    let names: [Endpoint]
    /// The name that each address was resolved from; an unresponsive address is ignored if another answers.
    private var behind: [Endpoint: Endpoint] = [:]
    private var aliases: [Endpoint: NodeID] = [:]
    /// Addresses of Sentinels that were named or asked, by id prefix; cloned ones share an id.
    private var sentinels: [String: Set<Endpoint>] = [:]
    /// Members that the nodes list, by address.
    private var members: [Endpoint: [ClusterNode]] = [:]
    /// Members listed without an address.
    private var withoutAddress: [ClusterNode] = []
    /// Lines already processed; thousands of observers share them.
    private var lines: Set<ObjectIdentifier> = []
    private var second: [Endpoint: NodeSample] = [:]
    private var probes: [ProbeFact] = []

    /// - Parameter parallel: how many nodes are asked at once.
    init(seeds: [Endpoint], parallel: Int = 64, maxCount: Int = Self.maxCount, lostNodes: LostNodes = LostNodes()) {
        self.lostNodes = lostNodes
        self.parallel = parallel
        self.maxCount = maxCount
        asked = Set(seeds)
        openQueries = asked.count
        names = asked.filter { !$0.hostIsAddress && $0.port != 0 }.sorted()
        openOthers = names.count
    }

    /// Whether a user-supplied name resolves to it.
    func isNamed(_ endpoint: Endpoint) -> Bool { behind[endpoint] != nil }

    var isFinished: Bool { openQueries == 0 && openOthers == 0 }

    /// Records an event, and returns the steps to start next.
    mutating func consume(_ report: DiscoveryEvent) -> [Step] {
        switch report {
        case .queried(let sample):
            openQueries -= 1
            let steps = admit(sample)
            guard openQueries == 0 else { return steps }
            let elsewhere = searchElsewhere()
            return steps + (elsewhere.isEmpty ? listenForForeignNodes() : elsewhere)
        case .lookedAgain(let sample):
            openOthers -= 1
            second[sample.endpoint] = sample
        case .heard(let sentinel):
            openOthers -= 1
            // If nothing was heard, listening again won't help.
            guard let sentinel else { return [] }
            sentinels[sentinel.id, default: []].insert(sentinel.address)
            guard asked.insert(sentinel.address).inserted else { return listenForForeignNodes() }
            openQueries += 1
            return [.query(sentinel.address)]
        case .resolved(let name, let addresses):
            openOthers -= 1
            guard addresses.count > 1 else { return [] }
            let new = addresses.filter { asked.insert($0).inserted }
            for address in new { behind[address] = name }
            openQueries += new.count
            return new.map { .query($0) }
        case .leftOut:
            openQueries -= 1
            leftOut += 1
        case .probed(let probe):
            openOthers -= 1
            if let probe { probes.append(probe) }
        case .timeForSecondScan:
            // While nodes are queued there is no idle time, and a delay says nothing about any node.
            guard openQueries > 0, asked.count <= parallel else { return [] }
            // Skip nodes that refused the password: they would now reply NOAUTH, which is a different finding.
            let steps = first.filter { $0.connectMilliseconds != nil && $0.state != .wrongPassword }
                .map { Step.rescan($0) }
            openOthers += steps.count
            return steps + searchElsewhere()
        }
        return []
    }

    /// The first sample, and a second one if every node that answered was asked again.
    func samples() -> (first: LiveSample, second: LiveSample?) {
        // With more lone nodes than lost members, at least one is unrelated, and a repair must not take it over.
        let lost = Set(withoutAddress.map(\.id)).subtracting(ids)
        let isAmbiguous = first.count { $0.nodes?.nodes.count == 1 && members[$0.endpoint] == nil } > lost.count
        let found = first.filter { sample in
            if isAmbiguous, presumed.contains(sample.endpoint) { return false }
            // Drop the dead address of a node that was found elsewhere.
            return sample.seed || sample.id != nil
                || members[sample.endpoint]?.allSatisfy { ids.contains($0.id) } != true
        }
        let ordered = found.sorted { $0.endpoint < $1.endpoint }.map(judged)
        var scan = LiveSample(nodes: ordered, probes: probes)
        let named = Dictionary(ordered.compactMap { node in node.id.map { ($0, node) } }) { first, _ in first }
        scan.aliases = aliases.sorted { $0.key < $1.key }.compactMap { address, id in
            named[id].flatMap { $0.endpoint == address ? nil : Alias(address: address, node: $0.name) }
        }
        scan.leftOut = leftOut
        guard !second.isEmpty, ordered.allSatisfy({ $0.state != .answered || second[$0.endpoint] != nil }) else {
            return (scan, nil)
        }
        var later = scan
        later.nodes = ordered.map { second[$0.endpoint].map(judged) ?? $0 }
        return (scan, later)
    }

    /// Returns a fact if another process has the same node id, as happens when a machine is cloned.
    private func cloned(_ sample: NodeSample) -> ProbeFact? {
        guard let run = sample.info?["run_id"],
            let twin = first.first(where: { $0.id == sample.id && $0.state == .answered }),
            let other = twin.info?["run_id"], other != run
        else { return nil }
        return ProbeFact(
            kind: .announcedAddress,
            node: twin.name,
            target: sample.name,
            ok: false,
            result: .clone,
            detail: sample.id?.text
        )
    }

    /// Looks for Sentinels that are connected to a server but not listed; runs after all listed ones were queried.
    private mutating func listenForForeignNodes() -> [Step] {
        for node in first where node.nodes == nil {
            let foreignNodes = (node.details?.sentinels ?? [:]).filter { $0.value > sentinels[$0.key]?.count ?? 0 }
            guard !foreignNodes.isEmpty else { continue }
            openOthers += 1
            return [.listen(node, sentinels: foreignNodes.reduce(into: [:]) { $0[$1.key] = sentinels[$1.key] ?? [] })]
        }
        return []
    }

    /// Marks a server as `notCluster` if other nodes list it as a member, but it runs without cluster mode.
    private func judged(_ sample: NodeSample) -> NodeSample {
        guard sample.isOutsideCluster, members[sample.endpoint] != nil else { return sample }
        var sample = sample
        sample.state = .notCluster
        sample.detail = sample.refusals[.clusterNodes]
        return sample
    }

    /// Once all listed nodes have answered or stalled, looks for members that have moved, and replicas known only to
    /// their masters.
    private mutating func searchElsewhere() -> [Step] {
        // A member is missing, too, if another node answers at its address.
        let tried = first.filter {
            $0.id != nil || [.refused, .timedOut, .unreachable, .unresolvable].contains($0.state)
        }
        let waiting = asked.subtracting(first.map(\.endpoint))
        let missing = (waiting.union(tried.map(\.endpoint)).flatMap { members[$0] ?? [] } + withoutAddress)
            .filter { !ids.contains($0.id) }
        let new = Set(missing.map(\.id)).subtracting(sought)
        sought.formUnion(new)
        former.formUnion(lostNodes.formerPlaces(of: new))
        var places = first.flatMap { $0.unlistedReplicas(ids) } + former.sorted()
        places += LostNodes.places(of: missing, advertisedBy: first)
        if missing.contains(where: { $0.endpoint == nil || $0.flags.contains(.noaddr) }) {
            places += lostNodes.places(beside: first)
        }
        places += first.flatMap(lostNodes.places(ofSentinelsRefusedBy:))
        if members.isEmpty { places += lostNodes.advertised.sorted() }
        let untried = places.filter {
            !$0.host.isEmpty && (1...65535).contains($0.port) && asked.count < maxCount && asked.insert($0).inserted
        }
        unlisted.formUnion(untried)
        openQueries += untried.count
        return untried.map { .query($0) }
    }

    /// Whether a lone node without slots may be a member that lost its nodes.conf.
    ///
    /// With no replica or data to identify it, the signs are that it started after the member's last pong, has epoch 0,
    /// and has been pinged.
    ///
    /// Nodes drop an address when another id answers their ping there. Nobody has pinged a node that is merely new.
    private func mayBeSuccessor(_ sample: NodeSample) -> Bool {
        guard let cluster = sample.clusterInfo, cluster.messagesReceived > 0, cluster.currentEpoch ?? 0 == 0,
            sample.nodes?.myself?.slots.isEmpty == true, let now = sample.clockMilliseconds,
            let uptime = sample.info?.integer("uptime_in_seconds")
        else { return false }
        let start = now.minus(Int64(uptime).times(1000))
        return withoutAddress.contains { member in
            !ids.contains(member.id) && member.pongReceived > 0
                && (-1000...86_400_000).contains(start.minus(member.pongReceived))
        }
    }

    private mutating func admit(_ sample: NodeSample) -> [Step] {
        // A server at an unlisted address must prove that it is or was a member.
        if unlisted.contains(sample.endpoint), let view = sample.sentinel {
            let watched = Set(view.endpoints.map { $0.advertised(by: sample.endpoint) })
            guard first.contains(where: { watched.contains($0.endpoint) }) else { return [] }
        } else if unlisted.contains(sample.endpoint), sample.isOutsideCluster {
            guard first.contains(where: { $0.isOutsideCluster && sample.neighbours.contains($0.endpoint) }) else {
                return []
            }
        } else if unlisted.contains(sample.endpoint) {
            guard let view = sample.nodes?.nodes else { return [] }
            // Knowing a lone node proves nothing: that one may have left another cluster.
            let formed = ids.subtracting(first.filter { $0.nodes?.nodes.count == 1 }.compactMap(\.id))
            let isMember = view.contains { !$0.isMyself && formed.contains($0.id) }
            let wasMember =
                view.count == 1
                && (former.contains(sample.endpoint) || first.contains { $0.sharesHistory(with: sample) })
            if !isMember, !wasMember {
                guard view.count == 1, mayBeSuccessor(sample) else { return [] }
                presumed.insert(sample.endpoint)
            }
        }
        if let name = behind[sample.asked] {
            guard sample.state == .answered else { return [] }
            first.removeAll { $0.asked == name && $0.state != .answered }
        } else if sample.state != .answered, first.contains(where: { behind[$0.asked] == sample.asked }) {
            return []
        }
        if let id = sample.id { aliases[sample.asked] = id }
        // The same node under two addresses, say localhost and 127.0.0.1, is one node.
        if let id = sample.id, !ids.insert(id).inserted {
            if let clone = cloned(sample) { probes.append(clone) }
            // Prefer a complete sample to an interrupted one.
            let broken = first.firstIndex { $0.id == id && $0.state != .answered }
            guard sample.state == .answered, let broken else { return [] }
            first.remove(at: broken)
        }
        first.append(sample)
        // A node reached indirectly has a name other than the address that was queried.
        asked.insert(sample.endpoint)
        var steps: [Step] = []
        if sample.state == .answered, let target = sample.busEndpoint {
            openOthers += 1
            steps.append(.probeBus(node: sample, target: target))
        }
        if let view = sample.sentinel {
            if let id = view.id { sentinels[String(id.prefix(8)), default: []].insert(sample.endpoint) }
            for other in view.others {
                sentinels[other.id, default: []].insert(other.address.advertised(by: sample.endpoint))
            }
        }
        var advertised: [Endpoint] = []
        for node in sample.nodes?.nodes ?? []
        where lines.insert(ObjectIdentifier(node.advertised)).inserted && !node.isMyself
            && !node.flags.contains(.handshake)
        {
            guard !node.flags.contains(.noaddr), let endpoint = node.endpoint else {
                withoutAddress.append(node)
                continue
            }
            members[endpoint, default: []].append(node)
            guard !asked.contains(endpoint) else { continue }
            guard asked.count < maxCount, part?.contains(endpoint) != false else {
                leftOut += 1
                continue
            }
            asked.insert(endpoint)
            if ids.contains(node.id) { continue }
            advertised.append(endpoint)
        }
        for endpoint in sample.neighbours where asked.count < maxCount && asked.insert(endpoint).inserted {
            advertised.append(endpoint)
        }
        // A master that came back with a new id has no address in any view, but its replicas still connect to it.
        if let master = sample.masterWithoutAddress, asked.count < maxCount, asked.insert(master).inserted {
            advertised.append(master)
        }
        advertised.sort()
        openQueries += advertised.count
        return steps + advertised.map { .query($0) }
    }
}
