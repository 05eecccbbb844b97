package import ClusterModel
import Facts
import HostAccess

/// Decides whether a scan must start again from more addresses, because discovery may have missed members.
///
/// Discovery follows only what running nodes list. A repair has to compare the datasets of all members of a shard
/// before it starts one of them, so the search also uses logs, config files and earlier scans.
package struct MemberSearch: Sendable {
    /// Addresses of members that come from other sources than the replies of the nodes.
    package struct Clues: Sendable {
        /// Replication peers that logs mention; such a server counts only if it proves to be a member.
        package var loggedPeers: Set<Endpoint> = []
        /// Servers and Sentinels that the config files of stopped servers or the last scan list.
        package var listedPeers: Set<Endpoint> = []
        /// The members in the nodes.conf files of stopped cluster nodes.
        package var membersOfStoppedNodes: Set<Endpoint> = []

        package init() {}
    }

    /// Where to find other seeds if the targets are down.
    package enum Fallback: Sendable {
        /// The nodes.conf files of the targets, and then the last saved scan.
        ///
        /// - `neighbors` returns the other nodes that the last scan of the targets has found.
        /// - `keepsTargets` is whether the targets remain seeds when other nodes respond instead.
        /// - `announce` is called before the nodes of the last scan are tried.
        case lastScan(
            neighbors: @Sendable (_ targets: [Endpoint]) -> [Endpoint],
            keepsTargets: Bool,
            announce: @Sendable (_ failed: [NodeSample], _ others: [Endpoint]) -> Void
        )
        /// A function that returns the nodes that a watch has seen before and needs in addition to a sample.
        case watchedNodes(@Sendable (LiveSample) -> [Endpoint])
    }

    /// Which seeds the latest pass has used.
    private enum Stage {
        case targets
        case membersOfStoppedNodes
        case someNeighbors
        case last
    }

    /// Ends the search, because the config file of each new member may name another.
    private static let maxKnownMembers = 64
    /// The number of neighbors that are tried first; small, because reports list each seed as a target.
    private static let maxNeighbors = 3

    /// The addresses from which the next pass discovers the nodes.
    package private(set) var seeds: [Endpoint]
    /// Where the next pass looks for members that no running node lists.
    package private(set) var lostNodes: LostNodeLocator

    private let targets: [Endpoint]
    private let initialLostNodes: LostNodeLocator
    private let access: ClusterAccess
    private let fallback: Fallback?
    private var stage = Stage.targets
    /// The nodes of the first pass, if all were down.
    private var failedNodes: [NodeSample] = []

    /// Starts a search from the targets; with `--kubernetes` or `--docker`, from the containers that exist now.
    package init(targets: [Endpoint], access: ClusterAccess, lostNodes: LostNodeLocator, fallback: Fallback?) async {
        self.targets = targets
        self.access = access
        self.lostNodes = lostNodes
        self.fallback = fallback
        initialLostNodes = lostNodes
        seeds = targets
        if !targets.isEmpty, let current = await currentContainerAddresses() { seeds = current }
    }

    /// Adds the addresses that a pass has missed.
    ///
    /// - Returns: whether `seeds` or `lostNodes` have changed, so that another pass is needed.
    package mutating func widen(after sample: LiveSample, clues: Clues) async -> Bool {
        guard !seeds.isEmpty, !Task.isCancelled else { return false }
        if addPeers(from: clues, missingFrom: sample) { return true }
        guard let otherSeeds = await nextSeeds(after: sample, clues: clues) else { return false }
        seeds = otherSeeds
        lostNodes = initialLostNodes
        return true
    }

    /// Returns whether the clues name a server that was not yet searched for.
    private mutating func addPeers(from clues: Clues, missingFrom sample: LiveSample) -> Bool {
        let before = lostNodes
        if lostNodes.extraCandidates.isEmpty { lostNodes.extraCandidates = clues.loggedPeers }
        if sample.mayLackMembers, lostNodes.knownMembers.count < Self.maxKnownMembers {
            let missing = clues.listedPeers.filter { peer in sample.name(at: NodeName(peer)) == nil }
            lostNodes.knownMembers.formUnion(missing)
        }
        return lostNodes.extraCandidates != before.extraCandidates || lostNodes.knownMembers != before.knownMembers
    }

    /// Returns other seeds to try; nil if the seeds have served, or if there are no others.
    private mutating func nextSeeds(after sample: LiveSample, clues: Clues) async -> [Endpoint]? {
        if access.containers != nil { return await changedContainerAddresses(after: sample) }
        switch stage {
        case .targets:
            if case .watchedNodes(let neededNodes) = fallback { return addingToTargets(neededNodes(sample)) }
            guard case .lastScan = fallback, sample.isDown else { return nil }
            failedNodes = sample.nodes
            let listed = clues.membersOfStoppedNodes.subtracting(targets)
            if listed.isEmpty { return someNeighbors() }
            stage = .membersOfStoppedNodes
            return targets + listed.sorted()
        case .membersOfStoppedNodes:
            // If any member runs, a few seeds lead to the others, and the report need not list them all as targets.
            return sample.isDown ? nil : someNeighbors()
        case .someNeighbors:
            return sample.isDown ? addingToTargets(untriedNeighbors) : nil
        case .last:
            return nil
        }
    }

    /// The nodes of the last scan that the first pass has not tried.
    private var untriedNeighbors: [Endpoint] {
        guard case .lastScan(let neighbors, _, _) = fallback else { return [] }
        let tried = Set(failedNodes.map(\.endpoint))
        return neighbors(targets).filter { !tried.contains($0) }
    }

    private mutating func someNeighbors() -> [Endpoint]? {
        let others = Array(untriedNeighbors.prefix(Self.maxNeighbors))
        guard case .lastScan(_, let keepsTargets, let announce) = fallback, !others.isEmpty else { return nil }
        announce(failedNodes, others)
        stage = .someNeighbors
        return keepsTargets ? targets + others : others
    }

    /// Returns the seeds of the last attempt; nil if all these addresses are targets already.
    private mutating func addingToTargets(_ addresses: [Endpoint]) -> [Endpoint]? {
        stage = .last
        let others = addresses.withoutDuplicates.filter { !targets.contains($0) }
        return others.isEmpty ? nil : targets + others
    }

    /// Lists the containers once more if a node has failed: the tunnel to a removed pod looks like a frozen server.
    private mutating func changedContainerAddresses(after sample: LiveSample) async -> [Endpoint]? {
        let hasFailedNode = sample.nodes.contains { $0.state != .answered }
        guard stage == .targets, hasFailedNode else { return nil }
        stage = .last
        let current = await currentContainerAddresses()
        return current == seeds ? nil : current
    }

    /// Asks the platform for the addresses of the containers; nil if there are no containers.
    private func currentContainerAddresses() async -> [Endpoint]? {
        guard let containers = access.containers else { return nil }
        await ContainerSurvey(access)?.refresh()
        return containers.seeds.isEmpty ? nil : containers.seeds
    }
}
