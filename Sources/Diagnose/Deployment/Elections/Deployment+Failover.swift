import ClusterModel
import Facts
import Samples

extension Deployment {
    /// The replicas that may be promoted in place of a master, or why none would be.
    private struct Candidates {
        /// Offsets break a tie, so any of several replicas may win.
        var candidates: [Server] = []
        var concerns: [Concern] = []
    }

    /// Lets a master fail, and promotes each replica that may succeed it; nil for a lone server.
    package func failover(of master: Server, service: ClientImpact.Service) -> [Concern]? {
        let own = knownReplicas(of: master.name)
        let monitors = master.sentinelReports
        if hasUnexaminedSentinels(master) { return [Concern(gap: .sentinelsUnexamined, node: master.name)] }
        let hasOtherReplicas = master.connectedReplicaCount ?? 0 > own.count
        if !master.isClusterNode, monitors.isEmpty, own.isEmpty {
            // A replica that announces the address of its master can't be found.
            return hasOtherReplicas || !master.isExamined ? [Concern(gap: .unexamined, node: master.name)] : nil
        }
        if service.reason == .down { return [Concern(obstacle: .masterDown, node: master.name)] }

        var election =
            master.isClusterNode
            ? electionInCluster(replacing: master)
            : monitors.isEmpty ? manualChoice(among: own, of: master) : election(by: monitors, replacing: master)
        if !master.isExamined { election.concerns.append(Concern(gap: .unexamined, node: master.name)) }
        let isReachable = route(to: master).allSatisfy { $0.obstacle == nil }
        // Only a cluster and Sentinels send clients to the successor.
        let followsClients = !network.isTranslated && (master.isClusterNode || !monitors.isEmpty)
        if followsClients, !isReachable { election.concerns.append(Concern(gap: .clientsFail, node: master.name)) }
        return election.concerns
            + election.candidates.flatMap { successor in
                (followsClients && isReachable ? route(to: successor) : []) + promotion(of: successor, over: master)
            }
    }

    private func promotion(of successor: Server, over master: Server) -> [Concern] {
        guard successor.isExamined, master.isExamined else {
            return [Concern(gap: .unexamined, node: successor.isExamined ? master.name : successor.name)]
        }
        var concerns: [Concern] = []
        var replicaCount = knownReplicas(of: successor.name).count(where: \.isLinkUp)
        let others = knownReplicas(of: master.name).filter { $0.name != successor.name && !$0.isDown }
        // The old master becomes a replica when it returns, but writes have to work before that.
        for follower in others + [master] {
            var own = [Concern(gap: .unexamined, node: follower.name)]
            if follower.isExamined {
                let connection = AuthenticationModel.Link(
                    purpose: .replication,
                    origin: follower.name,
                    target: successor.name
                )
                own = link(connection, from: follower.name == master.name ? returning(master) : follower, to: successor)
            }
            concerns += own
            guard follower.name != master.name else { continue }
            if follower.isExamined, !follower.isLinkUp {
                concerns.append(Concern(gap: .notInSync, node: follower.name))
            }
            // An obstacle to the sync is reported by itself.
            replicaCount += 1
        }
        concerns += untestedFollowers(of: successor, among: others, replicaCount: replicaCount)
        return service(after: master, by: successor, replicaCount: replicaCount) + concerns
    }

    /// With min-replicas-to-write, the writes depend on connections that the other replicas don't have today.
    ///
    /// Clients, Sentinels and the cluster bus are connected to the successor already, or this scan has tested them.
    private func untestedFollowers(of successor: Server, among followers: [Server], replicaCount: Int)
        -> [Concern]
    {
        let untested = followers.filter { !isConnectionTested(from: $0.name, to: successor.name) }
        guard successor.refusalsAsMaster(goodReplicas: replicaCount - untested.count).first == .tooFewReplicas else {
            return []
        }
        return untested.map { Concern(gap: .connectionUntested, node: $0.name, peer: successor.name) }
    }

    /// The candidates that have the master's data, or else why there are none.
    private func synced(among candidates: [Server], of master: Server) -> Candidates {
        let listed = listings.bySentinels[master.name] ?? [:]
        let synced = candidates.filter { $0.isExamined ? $0.isLinkUp : listed[$0.name]?.isLinkUp ?? !$0.isDown }
        if !synced.isEmpty { return Candidates(candidates: synced) }
        let all = knownReplicas(of: master.name)
        if let filling = all.first(where: { [.syncing, .loading].contains($0.state) })
            ?? (master.hasWaitingReplica ? all.first : nil)
        {
            return Candidates(concerns: [Concern(gap: .notInSync, node: filling.name)])
        }
        guard let replica = candidates.first ?? all.first else {
            return Candidates(concerns: [Concern(obstacle: .noReplica, node: master.name)])
        }
        return Candidates(concerns: [Concern(obstacle: .noCandidate, node: master.name, peer: replica.name)])
    }

    private func electionInCluster(replacing master: Server) -> Candidates {
        let takeovers = takeovers[master.name] ?? []
        if !takeovers.isEmpty, !electorate.votes(replacing: master.name).areEnough {
            return Candidates(concerns: [Concern(obstacle: .noVotes, node: master.name)])
        }
        let eligible = takeovers.filter { $0.obstacle == nil || $0.obstacle == "out-of-reach" }
        return synced(among: eligible.compactMap { known($0.replica) }, of: master)
    }

    /// An operator promotes a direct replica, and avoids one that is marked with the priority 0.
    private func manualChoice(among replicas: [Server], of master: Server) -> Candidates {
        var election = synced(among: replicas, of: master)
        let preferred = election.candidates.filter { $0.priority != 0 }
        if !preferred.isEmpty { election.candidates = preferred }
        return election
    }

    // MARK: - Sentinels

    /// Follows `sentinelSelectSlave` in `sentinel.c`: the lowest priority above 0 wins.
    private func election(by monitors: [SentinelReport], replacing master: Server) -> Candidates {
        let listed = listings.bySentinels[master.name] ?? [:]
        var priorities = listed.filter { $0.value.isUp && $0.key != master.name }.mapValues(\.priority)
        var concerns = votes(of: monitors, about: master)
        let attached = (listings.byMasters[master.name] ?? []).filter { $0.lag ?? .zero <= .seconds(3) }
        let countsUnlisted = monitors.contains { $0.replicaCount > listed.count }
        for replica in attached {
            guard let address = replica.address, address.port > 0 else { continue }
            let info = known(replica.node)?.info
            let isShared = replica.node == master.name || attached.count { $0.address == address } > 1
            let isUnannounced = listed[replica.node] == nil && countsUnlisted && info?["replica_announced"] != "1"
            let detail: String? =
                if isShared { "shared" } else if listed[replica.node] != nil || isUnannounced { nil } else {
                    address.hostIsAddress ? "unlisted" : "name"
                }
            if isUnannounced || priorities[replica.node] != nil, let priority = info?.integer("slave_priority") {
                priorities[replica.node] = priority
            }
            guard let detail else { continue }
            concerns.append(
                isShared || replica.isSettled
                    ? Concern(obstacle: .hiddenReplica, node: replica.node, value: "\(address)", detail: detail)
                    : Concern(gap: .undiscovered, node: replica.node)
            )
        }

        let lowest = priorities.values.filter { $0 > 0 }.min()
        let preferred = priorities.filter { $0.value == lowest }.keys.sorted().compactMap { known($0) }
        let mayFindReplica = concerns.contains { $0.gap == .undiscovered || $0.obstacle == .hiddenReplica }
        if preferred.isEmpty, mayFindReplica { return Candidates(concerns: concerns) }
        var election = synced(among: preferred, of: master)
        election.concerns += concerns + election.candidates.flatMap { reconfiguration(of: $0, by: monitors) }
        return election
    }

    /// One Sentinel that reaches enough others can lead the failover.
    private func votes(of monitors: [SentinelReport], about master: Server) -> [Concern] {
        let quorums = monitors.map(\.canLead)
        if quorums.allSatisfy({ $0 == false }) { return [Concern(obstacle: .noVotes, node: master.name)] }
        let canLead = quorums.contains(true) && !monitors.allSatisfy(\.isInTilt)
        return canLead ? [] : [Concern(gap: .votesUnknown, node: master.name)]
    }

    /// Whether the Sentinels may promote a replica; they use their open connections for that.
    private func reconfiguration(of successor: Server, by monitors: [SentinelReport]) -> [Concern] {
        let refused = Concern(obstacle: .sentinelRefused, node: successor.name)
        let renamed = successor.missingCommands.subtracting(["psync", "replconf", "migrate"])
        if !renamed.isEmpty {
            let unknown = Concern(gap: .untestedSetting, node: successor.name, setting: "rename-command")
            return [monitors.allSatisfy { $0.renamedCommands?.isSuperset(of: renamed) == false } ? refused : unknown]
        }
        let refusals = monitors.count { monitor in
            let link = AuthenticationModel.Link(
                purpose: .sentinelServer,
                origin: monitor.sentinel,
                target: successor.name,
                group: monitor.group
            )
            let answer = authentication.check(link)
            return answer.result.isRefusal || answer.failing
        }
        if refusals == monitors.count { return [refused] }
        return refusals == 0 ? [] : [Concern(gap: .votesUnknown, node: successor.name)]
    }
}
