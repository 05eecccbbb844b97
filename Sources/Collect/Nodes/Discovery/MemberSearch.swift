package import ClusterModel
import Facts
import HostAccess
package import Samples

/// Decides whether the collection needs another attempt from more addresses, because discovery may have missed members.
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

    /// Which seeds the latest attempt has used.
    private enum Stage {
        case targets
        /// The targets, and all members in their nodes.conf files.
        case membersOfStoppedNodes
        /// A few nodes of the last scan.
        case someNeighbors
        /// No other seeds are left.
        case last
    }

    /// Ends the search, because the config file of each new member may name another.
    private static let maxKnownMembers = 64
    /// The number of neighbors that are tried first; small, because reports list each seed as a target.
    private static let maxNeighbors = 3

    /// The addresses from which the next attempt discovers the nodes.
    package private(set) var seeds: [Endpoint]
    /// Where the next attempt looks for members that no running node lists.
    package private(set) var lostNodes: LostNodeLocator

    private let targets: [Endpoint]
    private let initialLostNodes: LostNodeLocator
    private let access: ClusterAccess
    private let fallback: Fallback?
    private var stage = Stage.targets
    /// The nodes of the first attempt, if all were down.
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

    /// Adds the addresses that an attempt has missed.
    ///
    /// - Returns: whether `seeds` or `lostNodes` have changed, so that another attempt is needed.
    package mutating func widen(after sample: LiveSample, clues: Clues) async -> Bool {
        guard !seeds.isEmpty, !Task.isCancelled else { return false }
        let hasNewPeers = addPeers(from: clues, missingFrom: sample)
        if hasNewPeers { return true }
        guard let otherSeeds = await nextSeeds(after: sample, clues: clues) else { return false }
        seeds = otherSeeds
        lostNodes = initialLostNodes
        return true
    }

    /// Adds the peers in the clues to `lostNodes`, and returns whether any is new; those from logs are added only once.
    private mutating func addPeers(from clues: Clues, missingFrom sample: LiveSample) -> Bool {
        let before = lostNodes
        if lostNodes.extraCandidates.isEmpty { lostNodes.extraCandidates = clues.loggedPeers }
        if sample.mayLackMembers, lostNodes.knownMembers.count < Self.maxKnownMembers {
            let missing = clues.listedPeers.filter { peer in sample.name(at: NodeName(peer)) == nil }
            lostNodes.knownMembers.formUnion(missing)
        }
        return lostNodes.extraCandidates != before.extraCandidates || lostNodes.knownMembers != before.knownMembers
    }

    /// Advances the stage, and returns the seeds of the next attempt; nil if `sample` is the result.
    private mutating func nextSeeds(after sample: LiveSample, clues: Clues) async -> [Endpoint]? {
        if access.containers != nil { return await changedContainerAddresses(after: sample) }
        switch stage {
        case .targets:
            if case .watchedNodes(let neededNodes) = fallback { return lastSeeds(adding: neededNodes(sample)) }
            guard case .lastScan = fallback, sample.isDown else { return nil }
            failedNodes = sample.nodes
            let listed = clues.membersOfStoppedNodes.subtracting(targets)
            if listed.isEmpty { return fallBackToSomeNeighbors() }
            stage = .membersOfStoppedNodes
            return targets + listed.sorted()
        case .membersOfStoppedNodes:
            // This attempt has examined all members, so if all are down, there is nothing else to try.
            if sample.isDown { return nil }
            // A member runs. The report lists each seed as a target, so try again from a few seeds instead of all.
            return fallBackToSomeNeighbors()
        case .someNeighbors:
            guard sample.isDown else { return nil }
            return lastSeeds(adding: untriedNeighbors)
        case .last:
            return nil
        }
    }

    /// The nodes of the last scan that the first attempt has not tried.
    private var untriedNeighbors: [Endpoint] {
        guard case .lastScan(let neighbors, _, _) = fallback else { return [] }
        let tried = Set(failedNodes.map(\.endpoint))
        return neighbors(targets).filter { !tried.contains($0) }
    }

    /// Announces a few nodes of the last scan, and returns the seeds for trying them; nil if there are none.
    private mutating func fallBackToSomeNeighbors() -> [Endpoint]? {
        let others = Array(untriedNeighbors.prefix(Self.maxNeighbors))
        guard case .lastScan(_, let keepsTargets, let announce) = fallback, !others.isEmpty else { return nil }
        announce(failedNodes, others)
        stage = .someNeighbors
        return keepsTargets ? targets + others : others
    }

    /// Ends the search, and returns the targets with these addresses; nil if all addresses are targets already.
    private mutating func lastSeeds(adding addresses: [Endpoint]) -> [Endpoint]? {
        stage = .last
        let others = addresses.withoutDuplicates.filter { !targets.contains($0) }
        return others.isEmpty ? nil : targets + others
    }

    /// Lists the containers once more if a node has failed: the tunnel to a removed pod looks like a frozen server.
    ///
    /// - Returns: nil unless the addresses have changed.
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
        if let survey = ContainerSurvey(access) { await survey.refresh() }
        return containers.seeds.isEmpty ? nil : containers.seeds
    }
}
