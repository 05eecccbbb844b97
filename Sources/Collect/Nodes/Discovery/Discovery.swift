import ClusterModel
import Facts
import Samples

/// The result of a step of discovery, or the expiry of its timer.
enum DiscoveryEvent: Sendable {
    case queried(NodeSample)
    case rescanned(NodeSample)
    /// The reply from a guessed address; `listed` is the member whose other port was guessed.
    case guessed(GuessedServer, listed: NodeSample? = nil)
    /// Nil if no message of an unknown Sentinel arrived.
    case sentinelHello(SentinelHello?)
    /// All addresses of a target's hostname.
    case resolved(Endpoint, [Endpoint])
    /// Nil for a port that can't be tried from here.
    case probed(ProbeFact?)
    case timeForSecondScan
    /// A queued node was skipped because the scan ran out of time.
    case skipped
}

/// The state machine of node discovery: which addresses were queried, which responded, and which come next.
///
/// It does no I/O, so it can be tested without servers. `NodeVisitor` runs its steps.
struct Discovery {
    enum Step {
        case query(Endpoint)
        /// Queries an address without credentials.
        case guess(Endpoint, SoughtServer)
        case probeBus(node: NodeSample, target: Endpoint)
        case rescan(NodeSample)
        /// Waits on a server for the hello message of a Sentinel that no other Sentinel lists.
        ///
        /// `sentinels` has the ID prefixes to wait for, each with the addresses that are already known.
        case listen(NodeSample, sentinels: [String: Set<Endpoint>])
    }

    /// Maximum nodes to query, however many are listed: no known cluster is this large.
    static let maxCount = 4_096

    /// See `LiveCollector.subset`.
    var subset: Set<Endpoint>?
    /// Whether to probe bus ports, search for members that have moved, and sample nodes twice.
    var isThorough = true
    /// Whether this run or a member has a password.
    var hasPasswords = false
    /// Addresses that the operator has named in an option.
    var givenAddresses: Set<Endpoint> = []
    /// See `ClusterAccess.configuredSeeds`.
    var configuredSeeds: Set<Endpoint> = []
    /// The targets that have a hostname; each may resolve to several servers.
    let targetsWithHostname: [Endpoint]

    private let seeds: [Endpoint]
    private let parallel: Int
    private let maxCount: Int
    private let lostNodes: LostNodeLocator
    private lazy var addressesInLastScan = Set(lostNodes.lastScan(seeds))

    // Progress.
    /// The addresses whose query has started, and the other addresses of the nodes that were found.
    private var asked: Set<Endpoint>
    private var pendingQueries: Int
    private var pendingOtherSteps: Int
    /// The number of nodes that were discovered but not queried.
    private(set) var skippedCount = 0

    // Results.
    private var found = FoundNodes()
    private var listed = ListedMembers()
    private var sentinels = KnownSentinelAddresses()
    private var secondSamples: [Endpoint: NodeSample] = [:]
    private var probes: [ProbeFact] = []
    /// See `NodeSample.listedPortOffset`; taken from the first node that has one.
    private var listedPortOffset: Int?

    // The search for members at addresses that no node lists.
    /// Missing members whose former addresses were already looked up.
    private var soughtIDs: Set<NodeID> = []
    /// The last known addresses of missing members.
    private var formerAddresses: Set<Endpoint> = []
    /// Queried addresses at which a server must prove that it is or was a member.
    private var unlistedAddresses: Set<Endpoint> = []
    /// Addresses that were tried without credentials; unlike those in `asked`, a member can still name them.
    private var anonymousGuesses: Set<Endpoint> = []
    /// Addresses that nobody has named, and that were queried because there is no password to protect.
    private var trustedGuesses: Set<Endpoint> = []
    private var guessedServers: [GuessedServer] = []
    private var presumedSuccessors: Set<Endpoint> = []
    private var possibleSuccessors: Set<Endpoint> = []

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
        targetsWithHostname = asked.filter { !$0.hostIsAddress && $0.port != 0 }.sorted()
        pendingOtherSteps = targetsWithHostname.count
    }

    var isFinished: Bool { pendingQueries == 0 && pendingOtherSteps == 0 }

    /// Whether an address is queried because the hostname of a target resolves to it.
    func isAddressOfTarget(_ address: Endpoint) -> Bool { found.isAddressOfTarget(address) }

    /// Whether a guessed address may be queried like a member: somebody has named it, or there is no password to protect.
    mutating func trusts(guess: Endpoint) -> Bool {
        !hasPasswords || wasNamed(guess)
    }

    /// Whether the operator, a member or the last scan has named an address; reads the last scan on first use.
    private mutating func wasNamed(_ address: Endpoint) -> Bool {
        asked.contains(address) || givenAddresses.contains(address)
            || lostNodes.knownMembers.contains(address) || addressesInLastScan.contains(address)
    }

    /// Guesses the TLS address of a server that is listed by its plain-text port, or the reverse.
    ///
    /// The listed port is not asked instead, because a scan with --tls must never send the password in plain text.
    func likelyOtherAddress(of address: Endpoint) -> Endpoint? {
        guard let listedPortOffset, !isAddressOfTarget(address), !unlistedAddresses.contains(address) else {
            return nil
        }
        let port = address.port.plus(listedPortOffset)
        return Endpoint.validPorts.contains(port) ? Endpoint(host: address.host, port: port) : nil
    }

    /// The line about the member at an address; nil unless the nodes list exactly one.
    func listing(at address: Endpoint) -> ClusterNode? {
        guard let lines = listed.byAddress[address], lines.count == 1 else { return nil }
        return lines.first
    }
}

// MARK: Events

extension Discovery {
    /// Records an event, and returns the steps to start next.
    mutating func handle(_ event: DiscoveryEvent) -> [Step] {
        switch event {
        case .queried(let sample):
            return finishQuery(with: sample)
        case .guessed(let server, let listedMember):
            if mayBeMember(server) { guessedServers.append(server) }
            // The guess of a member's other port was started as a query of that member, and is counted as one.
            if let listedMember { return finishQuery(with: listedMember) }
            pendingOtherSteps -= 1
        case .rescanned(let sample):
            pendingOtherSteps -= 1
            secondSamples[sample.endpoint] = sample
        case .sentinelHello(let hello):
            pendingOtherSteps -= 1
            // If no message arrived, listening again won't help.
            if let hello { return querySender(of: hello) }
        case .resolved(let target, let addresses):
            pendingOtherSteps -= 1
            if addresses.count > 1 { return queryAddresses(addresses, of: target) }
        case .skipped:
            pendingQueries -= 1
            skippedCount += 1
        case .probed(let probe):
            pendingOtherSteps -= 1
            if let probe { probes.append(probe) }
        case .timeForSecondScan:
            return useWaitForSlowNodes()
        }
        return []
    }

    /// Records the result of a query; after the last pending one, looks for servers that no node lists.
    private mutating func finishQuery(with sample: NodeSample) -> [Step] {
        pendingQueries -= 1
        var steps = admit(sample)
        if pendingQueries == 0, isThorough { steps += searchUnlistedAddresses() }
        // That search may have started queries, whose end leads back here. The end of a guess does not, so pending
        // guesses are not awaited.
        if pendingQueries == 0 { steps += listenForUnlistedSentinels() }
        return steps
    }

    /// Adds a node to the result if it is a member, and returns the steps that follow from its replies.
    private mutating func admit(_ queried: NodeSample) -> [Step] {
        let isUnlisted = unlistedAddresses.contains(queried.endpoint)
        let relation = isUnlisted ? membershipTest.relation(of: queried) : .member
        switch relation {
        case .member:
            break
        case .presumedSuccessor:
            presumedSuccessors.insert(queried.endpoint)
        case .possibleSuccessor:
            possibleSuccessors.insert(queried.endpoint)
            return []
        case .unrelated:
            return []
        }
        var node = queried
        if trustedGuesses.contains(node.endpoint) { node.isGuessed = true }
        if node.hasPasswords { hasPasswords = true }
        guard found.add(node) else { return [] }

        // A node that was reached indirectly has other addresses than the one that was queried.
        asked.formUnion(node.clientEndpoints)
        if listedPortOffset == nil { listedPortOffset = node.listedPortOffset }
        sentinels.add(node)
        let peers = takeListedMembers(of: node) + takeReplicationPeers(of: node)
        return probeBus(of: node) + startQueries(peers.sorted())
    }

    /// Returns the members in a node's view that remain to be queried, and marks them as asked.
    private mutating func takeListedMembers(of node: NodeSample) -> [Endpoint] {
        var addresses: [Endpoint] = []
        for member in listed.add(viewOf: node) where !asked.contains(member.address) {
            let isWanted = subset?.contains(member.address) ?? true
            guard isWanted, asked.count < maxCount else {
                skippedCount += 1
                continue
            }
            asked.insert(member.address)
            if !found.ids.contains(member.id) { addresses.append(member.address) }
        }
        return addresses
    }

    /// Returns the peers outside a node's view that remain to be queried, and marks them as asked.
    private mutating func takeReplicationPeers(of node: NodeSample) -> [Endpoint] {
        var peers = node.neighbours + lostNodes.knownMembers.sorted()
        // A master that came back with a new ID has no address in any view, but its replicas still connect to it.
        if let master = node.masterWithoutAddress { peers.append(master) }
        var addresses: [Endpoint] = []
        for peer in peers where asked.insert(peer).inserted {
            if asked.count <= maxCount { addresses.append(peer) } else { skippedCount += 1 }
        }
        return addresses
    }

    private mutating func startQueries(_ addresses: [Endpoint]) -> [Step] {
        pendingQueries += addresses.count
        return addresses.map(Step.query)
    }

    private mutating func probeBus(of node: NodeSample) -> [Step] {
        guard isThorough, node.state == .answered, let busAddress = node.busEndpoint else { return [] }
        pendingOtherSteps += 1
        return [.probeBus(node: node, target: busAddress)]
    }

    /// Queries each server behind the hostname of a target.
    private mutating func queryAddresses(_ addresses: [Endpoint], of target: Endpoint) -> [Step] {
        let newAddresses = addresses.withoutDuplicates.filter { !asked.contains($0) }
        asked.formUnion(newAddresses)
        found.recordAddresses(addresses, of: target, newAddresses: newAddresses)
        return startQueries(newAddresses)
    }

    /// While slow nodes are awaited, samples the other nodes again and searches for members that have moved.
    private mutating func useWaitForSlowNodes() -> [Step] {
        // While nodes are queued there is no idle time, and a delay says nothing about any node.
        let allNodesAreQueriedAtOnce = asked.count <= parallel
        let waitsForSlowNode = pendingQueries > 0
        guard isThorough, waitsForSlowNode, allNodesAreQueriedAtOnce else { return [] }
        return rescanConnectedNodes() + searchUnlistedAddresses()
    }

    private mutating func rescanConnectedNodes() -> [Step] {
        let nodes = found.samples.filter { node in
            let hasConnected = node.connectMilliseconds != nil
            // A node that rejected the password would now reply NOAUTH, which is a different finding.
            return hasConnected && node.state != .wrongPassword
        }
        pendingOtherSteps += nodes.count
        return nodes.map(Step.rescan)
    }

    /// Listens on the first server to which unlisted Sentinels are connected; runs after all listed ones were queried.
    private mutating func listenForUnlistedSentinels() -> [Step] {
        if subset == LiveCollector.onlySeeds { return [] }
        for server in found.samples where server.nodes == nil {
            let incompleteIDs = sentinels.incompleteIDs(connectedTo: server)
            if incompleteIDs.isEmpty { continue }
            pendingOtherSteps += 1
            return [.listen(server, sentinels: incompleteIDs)]
        }
        return []
    }

    /// Queries the Sentinel that has sent a message, or listens for the next one if its address was already queried.
    private mutating func querySender(of hello: SentinelHello) -> [Step] {
        sentinels.add(hello)
        let isNewAddress = asked.insert(hello.address).inserted
        return isNewAddress ? startQueries([hello.address]) : listenForUnlistedSentinels()
    }
}

// MARK: Unlisted addresses

extension Discovery {
    private var membershipTest: MembershipTest {
        MembershipTest(
            members: found.samples,
            memberIDs: found.ids,
            membersWithoutAddress: listed.withoutAddress,
            formerAddresses: formerAddresses
        )
    }

    /// The lines about members that have not responded; a member is missing, too, if another node has its address.
    private var missingMembers: [ClusterNode] {
        let awaited = asked.subtracting(found.samples.map(\.endpoint))
        let identifiedOrSilent = found.samples.filter { $0.id != nil || $0.state.isSilent }.map(\.endpoint)
        // A server that accepts connections but has not shown its ID may be the listed member, so it is left out.
        let addresses = awaited.union(identifiedOrSilent)
        let lines = addresses.flatMap { listed.byAddress[$0, default: []] }
        return (lines + listed.withoutAddress).filter { member in !found.ids.contains(member.id) }
    }

    /// Looks for members that have moved, and for replicas that only their masters know.
    private mutating func searchUnlistedAddresses() -> [Step] {
        let nodes = found.samples
        let missing = missingMembers
        let newlyMissingIDs = Set(missing.map(\.id)).subtracting(soughtIDs)
        soughtIDs.formUnion(newlyMissingIDs)
        formerAddresses.formUnion(lostNodes.formerAddresses(of: newlyMissingIDs))

        var addresses = nodes.flatMap { $0.unlistedReplicas(found.ids) } + formerAddresses.sorted()
        addresses += LostNodeLocator.replicationAddresses(of: missing, listedBy: nodes)
        let hasNoListedMembers = listed.byAddress.isEmpty
        if hasNoListedMembers { addresses += lostNodes.extraCandidates.sorted() }
        var steps = query(unlisted: addresses)

        let hasLostAddress = missing.contains { $0.endpoint == nil || $0.flags.contains(.noaddr) }
        if hasLostAddress { steps += guess(lostNodes.candidates(near: nodes), for: .lostMember) }
        steps += guess(LostNodeLocator.candidates(of: missing, advertisedBy: nodes), for: .movedMember)
        steps += guess(nodes.flatMap(lostNodes.candidates(ofSentinelsRefusedBy:)), for: .sentinel)
        return steps
    }

    /// Whether an address is valid, and the limit on the number of addresses allows another.
    private func canTry(_ address: Endpoint) -> Bool {
        let isValid = !address.host.isEmpty && Endpoint.validPorts.contains(address.port)
        return isValid && asked.count + anonymousGuesses.count < maxCount
    }

    private mutating func query(unlisted addresses: [Endpoint]) -> [Step] {
        var untried: [Endpoint] = []
        for address in addresses where canTry(address) {
            if asked.insert(address).inserted { untried.append(address) }
        }
        unlistedAddresses.formUnion(untried)
        return startQueries(untried)
    }

    /// Queries the trusted addresses like members, and the others without credentials.
    private mutating func guess(_ addresses: [Endpoint], for sought: SoughtServer) -> [Step] {
        var steps: [Step] = []
        for address in addresses where canTry(address) {
            if trusts(guess: address) {
                if !wasNamed(address) { trustedGuesses.insert(address) }
                steps += query(unlisted: [address])
            } else if anonymousGuesses.insert(address).inserted {
                pendingOtherSteps += 1
                steps.append(.guess(address, sought))
            }
        }
        return steps
    }

    /// Whether a server at a guessed address may be what was sought, as far as that shows without credentials.
    private func mayBeMember(_ server: GuessedServer) -> Bool {
        if server.sought == .otherPort { return server.sample.isResponsive }
        if server.requiresPassword {
            // Without the password, it is only known whether the server is a Sentinel.
            let seeksSentinel = server.sought == .sentinel
            return server.sample.isLockedSentinel == seeksSentinel
        }
        return membershipTest.relation(of: server.sample) != .unrelated
    }
}

// MARK: The result

extension Discovery {
    /// The samples of the nodes, ordered by address; `second` is nil unless all responsive nodes were sampled twice.
    func samples() -> LiveSamples {
        let first = firstSample()
        let hasSecondSampleOfAll = first.nodes.allSatisfy { node in
            node.state != .answered || secondSamples[node.endpoint] != nil
        }
        guard !secondSamples.isEmpty, hasSecondSampleOfAll else { return LiveSamples(first: first, second: nil) }
        var second = first
        for (index, node) in first.nodes.enumerated() {
            if let later = secondSamples[node.endpoint] { second.nodes[index] = checkingClusterMode(later) }
        }
        return LiveSamples(first: first, second: second)
    }

    /// The seeds that are not nodes, because nothing responds there and the cluster's members were found elsewhere.
    ///
    /// As a node, the old address of a master would hide that its replicas will sync as soon as they find the master.
    var obsoleteSeeds: Set<Endpoint> {
        let seeds = found.samples.filter(\.isSeed)
        let silentSeeds = seeds.filter(\.state.isSilent).map(\.endpoint)
        guard !silentSeeds.isEmpty, seeds.contains(where: \.listsOwnersOfAllSlots) else { return [] }
        // While a member is missing, an address that no node lists may be another name for that member.
        let unlistedSeeds = missingMembers.isEmpty ? configuredSeeds.filter { !listed.lists($0) } : []
        return Set(silentSeeds.filter { unlistedSeeds.contains($0) || haveMembersMoved(from: $0) })
    }

    private func firstSample() -> LiveSample {
        let doubtfulSuccessors = hasMoreLoneNodesThanLostMembers ? presumedSuccessors : []
        let excluded = doubtfulSuccessors.union(obsoleteSeeds)
        let suspected = Set(found.samples.compactMap(\.suspectedMaster))
        let members = found.samples.filter { node in
            !excluded.contains(node.endpoint) && !isStranger(node, among: suspected) && !isAbandonedAddress(node)
        }
        let nodes = members.sorted { $0.endpoint < $1.endpoint }.map(checkingClusterMode)
        var nodesByID: [NodeID: NodeSample] = [:]
        for node in nodes {
            if let id = node.id, nodesByID[id] == nil { nodesByID[id] = node }
        }

        var sample = LiveSample(nodes: nodes, probes: probes + found.cloneFacts + found.sharedNameFacts(of: nodesByID))
        sample.aliases = found.aliases(of: nodesByID) + aliasesOfSilentNodes(in: nodes)
        sample.skippedCount = skippedCount
        sample.possibleSuccessors = possibleSuccessors.union(doubtfulSuccessors).sorted()
        sample.guessedServers = unresolvedGuesses
        sample.clones = found.clones.sorted { $0.endpoint < $1.endpoint }
        return sample
    }

    /// Whether at least one lone node must be unrelated, so that a repair may take over none of the presumed successors.
    private var hasMoreLoneNodesThanLostMembers: Bool {
        let lostIDs = Set(listed.withoutAddress.map(\.id)).subtracting(found.ids)
        let loneCount = found.samples.count { node in node.isLoneNode && !listed.lists(node.endpoint) }
        return loneCount > lostIDs.count
    }

    /// Whether no server responds at an address, and only an attacker may have named it.
    ///
    /// Such an address is not a node, so no report or repair leads the operator there.
    private func isStranger(_ sample: NodeSample, among suspected: Set<Endpoint>) -> Bool {
        let hasReplied = sample.state == .answered || sample.state.isErrorReply
        if sample.isSeed || hasReplied { return false }
        guard suspected.contains(sample.endpoint) else { return false }
        let referrers = found.samples.filter { node in node.neighbours.contains(sample.endpoint) }
        return !referrers.isEmpty && referrers.allSatisfy { node in node.suspectedMaster == sample.endpoint }
    }

    /// Whether no node identifies itself at the former address of a member; for seeds, see `obsoleteSeeds`.
    private func isAbandonedAddress(_ sample: NodeSample) -> Bool {
        !sample.isSeed && sample.id == nil && haveMembersMoved(from: sample.endpoint)
    }

    /// Whether members are listed at an address that has not shown a node ID, and all of them were found elsewhere.
    private func haveMembersMoved(from address: Endpoint) -> Bool {
        guard let lines = listed.byAddress[address] else { return false }
        return lines.allSatisfy { member in found.ids.contains(member.id) }
    }

    /// Marks a server as `notCluster` if other nodes list it as a member, but it runs without cluster mode.
    private func checkingClusterMode(_ sample: NodeSample) -> NodeSample {
        guard sample.isOutsideCluster, listed.lists(sample.endpoint) else { return sample }
        var sample = sample
        sample.state = .notCluster
        sample.detail = sample.refusals[.clusterNodes]
        return sample
    }

    /// The guessed servers that no member has named since, while something is still missing that they could be.
    private var unresolvedGuesses: [GuessedServer] {
        guard !guessedServers.isEmpty else { return [] }
        // Each lone node may be a missing member that has lost its nodes.conf.
        let missingIDs = Set(missingMembers.map(\.id))
        let lacksMember = missingIDs.count > found.samples.count(where: \.isLoneNode)
        let unresolved = guessedServers.filter { server in
            guard !asked.contains(server.address) else { return false }
            return lacksMember || server.sought == .sentinel || server.sought == .otherPort
        }
        return unresolved.sorted { $0.address < $1.address }
    }

    /// The second client ports of nodes that did not respond, according to CLUSTER SHARDS of another node.
    private func aliasesOfSilentNodes(in nodes: [NodeSample]) -> [Alias] {
        let shardsReplies = nodes.lazy.compactMap(\.details?.advertisedEndpoints)
        guard let shardEntries = shardsReplies.first(where: { !$0.isEmpty }) else { return [] }
        var aliases: [Alias] = []
        let silentNodes = nodes.filter { $0.id == nil }
        for node in silentNodes {
            guard let listedMember = listed.byAddress[node.endpoint]?.first else { continue }
            let ownEntries = shardEntries.filter { entry in entry.id == listedMember.id.text }
            let ports = ownEntries.flatMap { [$0.plainPort, $0.tlsPort] }.compactMap(\.self)
            let knownPort = node.endpoint.port
            guard ports.contains(knownPort), let otherPort = ports.first(where: { $0 != knownPort }) else { continue }
            let address = Endpoint(host: node.endpoint.host, port: otherPort)
            if !found.hasResponse(at: address) { aliases.append(Alias(address: address, node: node.name)) }
        }
        return aliases
    }
}
