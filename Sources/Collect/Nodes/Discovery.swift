import ClusterModel
import Facts

/// The result of one of the collector's tasks.
enum DiscoveryEvent: Sendable {
    case queried(NodeSample)
    case rescanned(NodeSample)
    /// The reply from a guessed address; `listed` is the member whose other port was guessed.
    case guessed(GuessedServer, listed: NodeSample? = nil)
    /// The ID prefix and address from a Sentinel's hello message; nil if none arrived.
    case sentinelHello((id: String, address: Endpoint)?)
    /// All addresses of a user-supplied name.
    case resolved(Endpoint, [Endpoint])
    /// Nil for a port that can't be tried from here.
    case probed(ProbeFact?)
    case timeForSecondScan
    /// A queued node was skipped because the scan ran out of time.
    case skipped
}

/// The state machine of node discovery: which addresses were queried, which responded, and which come next.
///
/// It does no I/O, so it can be tested without servers.
struct Discovery {
    enum Step {
        case query(Endpoint)
        /// Queries an address without credentials.
        case guess(Endpoint, GuessedServer.Sought)
        case probeBus(node: NodeSample, target: Endpoint)
        case rescan(NodeSample)
        /// Finds unlisted Sentinels, which announce their address on a channel of each server that they monitor.
        ///
        /// Keyed by ID prefix, with the addresses already known for that ID.
        case listen(NodeSample, sentinels: [String: Set<Endpoint>])
    }

    /// How a server at an unlisted address is related to the members.
    private enum Relation {
        case member, presumedSuccessor, possibleSuccessor, unrelated
    }

    /// Maximum nodes to query, however many are listed: no known cluster is this large.
    static let maxCount = 4_096

    private let parallel: Int
    private let maxCount: Int
    /// If set, members at other addresses are left out.
    var subset: Set<Endpoint>?
    /// Whether to probe bus ports, search for members that have moved, and sample nodes twice.
    var isThorough = true
    /// Whether this run or a member has a password.
    var hasPasswords = false
    /// Addresses that the operator has named in an option.
    var givenAddresses: Set<Endpoint> = []
    private let seeds: [Endpoint]
    private lazy var lastScan = Set(lostNodes.lastScan(seeds))
    /// Addresses that were tried without credentials; unlike those in `asked`, a member can still name them.
    private var guesses: Set<Endpoint> = []
    /// Addresses that nobody has named, and that were queried because there is no password to protect.
    private var trustedGuesses: Set<Endpoint> = []
    private var guessedServers: [GuessedServer] = []
    /// Nodes discovered but not queried.
    private(set) var skippedCount = 0
    private var asked: Set<Endpoint>
    private var pendingQueries: Int
    private var pendingOtherTasks = 0
    private var firstSamples: [NodeSample] = []
    private var ids: Set<NodeID> = []
    private let lostNodes: LostNodeLocator
    /// Missing members whose former addresses were already looked up.
    private var sought: Set<NodeID> = []
    /// Addresses not listed for any member: a server there must prove that it is or was one.
    private var unlisted: Set<Endpoint> = []
    /// The last known addresses of missing members.
    private var former: Set<Endpoint> = []
    /// Unlisted addresses of lone nodes that were admitted only because of `mayBeSuccessor`.
    private var presumed: Set<Endpoint> = []
    /// See `LiveSample.possibleSuccessors`.
    private var possibleSuccessors: Set<Endpoint> = []
    private var clones: [NodeSample] = []
    /// User-supplied names; each may resolve to several servers.
    let names: [Endpoint]
    /// The name that each address was resolved from; an unresponsive address is ignored if another responds.
    private var namesByAddress: [Endpoint: Endpoint] = [:]
    /// The addresses of each user-supplied name that has several.
    private var addressesByName: [Endpoint: [Endpoint]] = [:]
    private var aliases: [Endpoint: NodeID] = [:]
    /// Addresses of Sentinels that were named or asked, by ID prefix; cloned ones share an ID.
    private var sentinels: [String: Set<Endpoint>] = [:]
    /// Members that the nodes list, by address.
    private var members: [Endpoint: [ClusterNode]] = [:]
    /// Members listed without an address.
    private var withoutAddress: [ClusterNode] = []
    /// Lines already processed; thousands of observers share them.
    private var lines = DistinctLines()
    private var secondSamples: [Endpoint: NodeSample] = [:]
    private var probes: [ProbeFact] = []
    /// See `NodeSample.listedPortOffset`; taken from the first node that has one.
    private var listedPortOffset: Int?

    /// - Parameter parallel: how many nodes are queried at once.
    init(
        seeds: [Endpoint],
        parallel: Int = 64,
        maxCount: Int = Self.maxCount,
        lostNodes: LostNodeLocator = LostNodeLocator()
    ) {
        self.lostNodes = lostNodes
        self.seeds = seeds
        self.parallel = parallel
        self.maxCount = maxCount
        asked = Set(seeds)
        pendingQueries = asked.count
        names = asked.filter { !$0.hostIsAddress && $0.port != 0 }.sorted()
        pendingOtherTasks = names.count
    }

    /// Whether a user-supplied name resolves to it.
    func isNamed(_ endpoint: Endpoint) -> Bool { namesByAddress[endpoint] != nil }

    /// Whether a guessed address may be queried like a member: somebody has named it, or there is no password to protect.
    mutating func trusts(guess: Endpoint) -> Bool {
        !hasPasswords || isKnown(guess)
    }

    private mutating func isKnown(_ guess: Endpoint) -> Bool {
        asked.contains(guess) || givenAddresses.contains(guess)
            || lostNodes.knownMembers.contains(guess) || lastScan.contains(guess)
    }

    /// Guesses the TLS address of a server that is listed by its plain-text port, or the reverse.
    ///
    /// The listed port is not asked instead, because a scan with --tls must never send the password in plain text.
    func likelyOtherAddress(of listed: Endpoint) -> Endpoint? {
        guard let listedPortOffset, !isNamed(listed), !unlisted.contains(listed) else { return nil }
        let port = listed.port.plus(listedPortOffset)
        return (1...65535).contains(port) ? Endpoint(host: listed.host, port: port) : nil
    }

    /// The line of the only member that the nodes list at an address.
    func listing(at endpoint: Endpoint) -> ClusterNode? {
        members[endpoint].flatMap { $0.count == 1 ? $0.first : nil }
    }

    var isFinished: Bool { pendingQueries == 0 && pendingOtherTasks == 0 }

    /// Records an event, and returns the steps to start next.
    mutating func handle(_ report: DiscoveryEvent) -> [Step] {
        switch report {
        case .queried(let sample):
            pendingQueries -= 1
            let steps = admit(sample)
            guard pendingQueries == 0 else { return steps }
            let elsewhere = isThorough ? searchElsewhere() : []
            // Only a query leads back here, so the search for Sentinels must not wait for a guess.
            return steps + elsewhere + (pendingQueries == 0 ? listenForUnlistedSentinels() : [])
        case .guessed(let server, let listed):
            if mayBeMember(server) { guessedServers.append(server) }
            if let listed { return handle(.queried(listed)) }
            pendingOtherTasks -= 1
        case .rescanned(let sample):
            pendingOtherTasks -= 1
            secondSamples[sample.endpoint] = sample
        case .sentinelHello(let sentinel):
            pendingOtherTasks -= 1
            // If no hello message arrived, listening again won't help.
            guard let sentinel else { return [] }
            sentinels[sentinel.id, default: []].insert(sentinel.address)
            guard asked.insert(sentinel.address).inserted else { return listenForUnlistedSentinels() }
            pendingQueries += 1
            return [.query(sentinel.address)]
        case .resolved(let name, let addresses):
            pendingOtherTasks -= 1
            guard addresses.count > 1 else { return [] }
            addressesByName[name] = addresses
            let new = addresses.filter { asked.insert($0).inserted }
            for address in new { namesByAddress[address] = name }
            pendingQueries += new.count
            return new.map { .query($0) }
        case .skipped:
            pendingQueries -= 1
            skippedCount += 1
        case .probed(let probe):
            pendingOtherTasks -= 1
            if let probe { probes.append(probe) }
        case .timeForSecondScan:
            // While nodes are queued there is no idle time, and a delay says nothing about any node.
            guard isThorough, pendingQueries > 0, asked.count <= parallel else { return [] }
            // Skip nodes that rejected the password: they would now reply NOAUTH, which is a different finding.
            let steps = firstSamples.filter { $0.connectMilliseconds != nil && $0.state != .wrongPassword }
                .map { Step.rescan($0) }
            pendingOtherTasks += steps.count
            return steps + searchElsewhere()
        }
        return []
    }

    /// The first sample, and a second one if every node that responded was asked again.
    func samples() -> (first: LiveSample, second: LiveSample?) {
        // With more lone nodes than lost members, at least one is unrelated, and a repair must not take it over.
        let lost = Set(withoutAddress.map(\.id)).subtracting(ids)
        let isAmbiguous = firstSamples.count { $0.nodes?.nodes.count == 1 && members[$0.endpoint] == nil } > lost.count
        let found = firstSamples.filter { sample in
            if isAmbiguous, presumed.contains(sample.endpoint) { return false }
            if isStranger(sample) { return false }
            // Drop the dead address of a node that was found elsewhere.
            return sample.isSeed || sample.id != nil
                || members[sample.endpoint]?.allSatisfy { ids.contains($0.id) } != true
        }
        let ordered = found.sorted { $0.endpoint < $1.endpoint }.map(checkingClusterMode)
        var scan = LiveSample(nodes: ordered, probes: probes)
        let named = Dictionary(ordered.compactMap { node in node.id.map { ($0, node) } }) { first, _ in first }
        scan.aliases = aliases.sorted { $0.key < $1.key }.compactMap { address, id in
            named[id].flatMap { $0.endpoint == address ? nil : Alias(address: address, node: $0.name) }
        }
        scan.aliases += aliasesOfSilentNodes(in: ordered)
        scan.probes += sharedNames(of: named)
        scan.skippedCount = skippedCount
        scan.possibleSuccessors = possibleSuccessors.union(isAmbiguous ? presumed : []).sorted()
        scan.guessedServers = unresolvedGuesses
        scan.clones = clones.sorted { $0.endpoint < $1.endpoint }
        guard !secondSamples.isEmpty, ordered.allSatisfy({ $0.state != .answered || secondSamples[$0.endpoint] != nil })
        else {
            return (scan, nil)
        }
        var later = scan
        later.nodes = ordered.map { secondSamples[$0.endpoint].map(checkingClusterMode) ?? $0 }
        return (scan, later)
    }

    /// Whether no server responds at an address, and only an attacker may have named it.
    ///
    /// Such an address is not a node, so no report or repair leads the operator there.
    private func isStranger(_ sample: NodeSample) -> Bool {
        guard !sample.isSeed, sample.state != .answered, !sample.state.isErrorReply else { return false }
        let sources = firstSamples.filter { $0.neighbours.contains(sample.endpoint) }
        return !sources.isEmpty && sources.allSatisfy { $0.suspectedMaster == sample.endpoint }
    }

    /// Returns a fact for each node that shares a user-supplied name with another node.
    private func sharedNames(of nodes: [NodeID: NodeSample]) -> [ProbeFact] {
        addressesByName.sorted { $0.key < $1.key }.flatMap { name, addresses -> [ProbeFact] in
            let reached = Set(addresses.compactMap { aliases[$0] }.compactMap { nodes[$0]?.name })
            guard reached.count > 1 else { return [] }
            return reached.sorted().map {
                ProbeFact(kind: .sharedName, node: $0, target: name.description, ok: true, result: .open)
            }
        }
    }

    /// The guessed servers that no member has named since, while something is still missing that they could be.
    private var unresolvedGuesses: [GuessedServer] {
        guard !guessedServers.isEmpty else { return [] }
        let loneCount = firstSamples.count { $0.nodes?.nodes.count == 1 }
        let lacksMember = Set(missingMembers.map(\.id)).count > loneCount
        return guessedServers.filter { server in
            !asked.contains(server.address) && (lacksMember || [.sentinel, .otherPort].contains(server.sought))
        }.sorted { $0.address < $1.address }
    }

    private func mayBeMember(_ server: GuessedServer) -> Bool {
        if server.sought == .otherPort { return server.sample.isResponsive }
        if server.requiresPassword { return server.sample.isLockedSentinel == (server.sought == .sentinel) }
        return relation(of: server.sample) != .unrelated
    }

    /// The lines about members that have not responded; a member is missing, too, if another node has its address.
    private var missingMembers: [ClusterNode] {
        let tried = firstSamples.filter { $0.id != nil || $0.state.isSilent }
        let waiting = asked.subtracting(firstSamples.map(\.endpoint))
        return (waiting.union(tried.map(\.endpoint)).flatMap { members[$0] ?? [] } + withoutAddress)
            .filter { !ids.contains($0.id) }
    }

    /// The second client ports of nodes that did not respond, according to CLUSTER SHARDS of another node.
    private func aliasesOfSilentNodes(in nodes: [NodeSample]) -> [Alias] {
        let entries = nodes.lazy.compactMap(\.details?.advertisedEndpoints).first { !$0.isEmpty } ?? []
        return nodes.filter { $0.id == nil }.compactMap { node in
            let id = members[node.endpoint]?.first?.id.text
            let ports = entries.filter { $0.id == id }.flatMap { [$0.plainPort, $0.tlsPort] }.compactMap(\.self)
            guard ports.contains(node.endpoint.port), let port = ports.first(where: { $0 != node.endpoint.port })
            else { return nil }
            let address = Endpoint(host: node.endpoint.host, port: port)
            return aliases[address] == nil ? Alias(address: address, node: node.name) : nil
        }
    }

    /// Returns a fact if another process has the same node ID, as happens when a host is cloned.
    private func cloneFact(for sample: NodeSample) -> ProbeFact? {
        guard let run = sample.info?["run_id"],
            let twin = firstSamples.first(where: { $0.id == sample.id && $0.state == .answered }),
            let other = twin.info?["run_id"], other != run
        else { return nil }
        return ProbeFact(
            kind: .announcedAddress,
            node: twin.name,
            target: sample.name.text,
            ok: false,
            result: .clone,
            detail: sample.id?.text
        )
    }

    /// Looks for Sentinels that are connected to a server but not listed; runs after all listed ones were queried.
    private mutating func listenForUnlistedSentinels() -> [Step] {
        for node in firstSamples where node.nodes == nil && subset?.isEmpty != true {
            let unknownSentinels = (node.details?.sentinels ?? [:]).filter {
                let knownCount = sentinels[$0.key]?.count ?? 0
                return $0.value > knownCount
            }
            guard !unknownSentinels.isEmpty else { continue }
            pendingOtherTasks += 1
            return [
                .listen(node, sentinels: unknownSentinels.reduce(into: [:]) { $0[$1.key] = sentinels[$1.key] ?? [] })
            ]
        }
        return []
    }

    /// Marks a server as `notCluster` if other nodes list it as a member, but it runs without cluster mode.
    private func checkingClusterMode(_ sample: NodeSample) -> NodeSample {
        guard sample.isOutsideCluster, members[sample.endpoint] != nil else { return sample }
        var sample = sample
        sample.state = .notCluster
        sample.detail = sample.refusals[.clusterNodes]
        return sample
    }

    /// Once all listed nodes have responded or stalled, looks for members that have moved, and replicas known only to
    /// their masters.
    private mutating func searchElsewhere() -> [Step] {
        let missing = missingMembers
        let new = Set(missing.map(\.id)).subtracting(sought)
        sought.formUnion(new)
        former.formUnion(lostNodes.formerAddresses(of: new))
        var places = firstSamples.flatMap { $0.unlistedReplicas(ids) } + former.sorted()
        places += LostNodeLocator.replicationAddresses(of: missing, listedBy: firstSamples)
        if members.isEmpty { places += lostNodes.extraCandidates.sorted() }
        var steps = query(unlisted: places)
        if missing.contains(where: { $0.endpoint == nil || $0.flags.contains(.noaddr) }) {
            steps += guess(lostNodes.candidates(near: firstSamples), for: .lostMember)
        }
        steps += guess(LostNodeLocator.candidates(of: missing, advertisedBy: firstSamples), for: .movedMember)
        return steps + guess(firstSamples.flatMap(lostNodes.candidates(ofSentinelsRefusedBy:)), for: .sentinel)
    }

    private func isWorthTrying(_ address: Endpoint) -> Bool {
        !address.host.isEmpty && (1...65535).contains(address.port) && asked.count + guesses.count < maxCount
    }

    private mutating func query(unlisted addresses: [Endpoint]) -> [Step] {
        let untried = addresses.filter { isWorthTrying($0) && asked.insert($0).inserted }
        unlisted.formUnion(untried)
        pendingQueries += untried.count
        return untried.map { .query($0) }
    }

    private mutating func guess(_ addresses: [Endpoint], for sought: GuessedServer.Sought) -> [Step] {
        var steps: [Step] = []
        for address in addresses where isWorthTrying(address) {
            if trusts(guess: address) {
                if !isKnown(address) { trustedGuesses.insert(address) }
                steps += query(unlisted: [address])
            } else if guesses.insert(address).inserted {
                pendingOtherTasks += 1
                steps.append(.guess(address, sought))
            }
        }
        return steps
    }

    /// Whether a lone node without slots may be a member that lost its nodes.conf.
    ///
    /// With no replica or data to identify it, the signs are that it started after the member's last pong, has epoch 0,
    /// and has been pinged.
    ///
    /// Nodes drop an address when another ID replies to their ping there. Nobody has pinged a node that is merely new.
    private func mayBeSuccessor(_ sample: NodeSample) -> Bool {
        guard let cluster = sample.clusterInfo, cluster.messagesReceived > 0,
            cluster.currentEpoch == nil || cluster.currentEpoch == 0,
            sample.nodes?.myself?.slots.isEmpty == true, let now = sample.clockMilliseconds,
            let uptime = sample.info?.integer("uptime_in_seconds")
        else { return false }
        let start = now.minus(Int64(uptime).times(1000))
        return withoutAddress.contains { member in
            !ids.contains(member.id) && member.pongReceived > 0
                && (-1000...86_400_000).contains(start.minus(member.pongReceived))
        }
    }

    private func relation(of sample: NodeSample) -> Relation {
        if let view = sample.sentinel {
            let watched = Set(view.endpoints.map { $0.advertised(by: sample.endpoint) })
            return firstSamples.contains { watched.contains($0.endpoint) } ? .member : .unrelated
        }
        if sample.isOutsideCluster {
            let isRelated = firstSamples.contains { member in
                guard member.nodes == nil else { return false }
                let mayBeSuccessor = member.isSeed && member.state.isSilent && sample.hasFormerReplicationID
                return sample.neighbours.contains(member.endpoint) || sample.sharesReplicationID(with: member)
                    || mayBeSuccessor
            }
            return isRelated ? .member : .unrelated
        }
        guard let view = sample.nodes?.nodes else {
            return sample.state == .wrongPassword ? .possibleSuccessor : .unrelated
        }
        // Listing a lone node does not prove membership: the lone node may have left another cluster.
        let formed = ids.subtracting(firstSamples.filter { $0.nodes?.nodes.count == 1 }.compactMap(\.id))
        if view.contains(where: { !$0.isMyself && formed.contains($0.id) }) { return .member }
        guard view.count == 1 else { return .unrelated }
        if former.contains(sample.endpoint) || firstSamples.contains(where: { $0.sharesReplicationID(with: sample) }) {
            return .member
        }
        if mayBeSuccessor(sample) { return .presumedSuccessor }
        return view[0].slots.isEmpty ? .possibleSuccessor : .unrelated
    }

    private mutating func admit(_ sample: NodeSample) -> [Step] {
        // A server at an unlisted address must prove that it is or was a member.
        switch unlisted.contains(sample.endpoint) ? relation(of: sample) : .member {
        case .member: break
        case .presumedSuccessor: presumed.insert(sample.endpoint)
        case .possibleSuccessor:
            possibleSuccessors.insert(sample.endpoint)
            return []
        case .unrelated: return []
        }
        var sample = sample
        if trustedGuesses.contains(sample.endpoint) { sample.isGuessed = true }
        hasPasswords = hasPasswords || sample.hasPasswords
        if let name = namesByAddress[sample.requestedEndpoint] {
            guard sample.state == .answered else { return [] }
            firstSamples.removeAll { $0.requestedEndpoint == name && $0.state != .answered }
        } else if sample.state != .answered,
            firstSamples.contains(where: { namesByAddress[$0.requestedEndpoint] == sample.requestedEndpoint })
        {
            return []
        }
        if let id = sample.id {
            for address in sample.clientEndpoints.union([sample.requestedEndpoint]) { aliases[address] = id }
        }
        // The same node under two addresses, say localhost and 127.0.0.1, is one node.
        if let id = sample.id, !ids.insert(id).inserted {
            if let clone = cloneFact(for: sample) {
                probes.append(clone)
                clones.append(sample)
            }
            // Prefer a complete sample to an interrupted one.
            let broken = firstSamples.firstIndex { $0.id == id && $0.state != .answered }
            guard sample.state == .answered, let broken else { return [] }
            firstSamples.remove(at: broken)
        }
        firstSamples.append(sample)
        // A node reached indirectly has a name other than the address that was queried.
        asked.formUnion(sample.clientEndpoints)
        listedPortOffset = listedPortOffset ?? sample.listedPortOffset
        var steps: [Step] = []
        if isThorough, sample.state == .answered, let target = sample.busEndpoint {
            pendingOtherTasks += 1
            steps.append(.probeBus(node: sample, target: target))
        }
        if let view = sample.sentinel {
            if let id = view.id { sentinels[String(id.prefix(8)), default: []].insert(sample.endpoint) }
            for other in view.others {
                sentinels[other.id, default: []].insert(other.address.advertised(by: sample.endpoint))
            }
        }
        var advertised: [Endpoint] = []
        let newLines = sample.nodes.map { lines.add($0) } ?? []
        for node in newLines where !node.isMyself && !node.flags.contains(.handshake) {
            guard !node.flags.contains(.noaddr), let endpoint = node.endpoint else {
                withoutAddress.append(node)
                continue
            }
            members[endpoint, default: []].append(node)
            guard !asked.contains(endpoint) else { continue }
            guard asked.count < maxCount, subset?.contains(endpoint) != false else {
                skippedCount += 1
                continue
            }
            asked.insert(endpoint)
            if ids.contains(node.id) { continue }
            advertised.append(endpoint)
        }
        let neighbours = sample.neighbours + lostNodes.knownMembers.sorted()
        for endpoint in neighbours where asked.count < maxCount && asked.insert(endpoint).inserted {
            advertised.append(endpoint)
        }
        // A master that came back with a new ID has no address in any view, but its replicas still connect to it.
        if let master = sample.masterWithoutAddress, asked.count < maxCount, asked.insert(master).inserted {
            advertised.append(master)
        }
        advertised.sort()
        pendingQueries += advertised.count
        return steps + advertised.map { .query($0) }
    }
}
