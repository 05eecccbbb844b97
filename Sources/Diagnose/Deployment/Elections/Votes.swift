package import ClusterModel
import Facts

/// The votes for a failover, in a cluster or among Sentinels.
package struct Votes: Sendable, Equatable {
    /// The voters that are not known to be down.
    package let count: Int
    package let needed: Int
    /// Those of them that are seen to run, and can reach the candidate at this moment.
    package internal(set) var certainCount: Int

    /// - Parameters:
    ///   - total: all voters, including those that are down.
    ///   - quorum: the Sentinels that must agree that the master is down.
    init(_ count: Int, of total: Int, quorum: Int = 0) {
        self.count = count
        certainCount = count
        needed = max(quorum, total / 2 + 1)
    }

    /// Whether nothing is known to prevent a failover.
    package var areEnough: Bool { count >= needed }
    /// Whether a failover would get its votes now.
    package var areCertain: Bool { certainCount >= needed }
}

/// The masters that vote in the elections of a cluster.
struct Electorate: Sendable {
    /// The masters with slots, including those that are down.
    let owners: [Server]
    /// Those that are not known to be down.
    let voters: [Server]
    private let voterNames: Set<NodeName>

    init(_ nodes: [Server]) {
        let claimants = nodes.filter(\.ownsSlots)
        // A server that has restarted without its nodes.conf claims the slots of its keys, but is in no cluster.
        let members = claimants.allSatisfy(\.isLoneNode) ? claimants : claimants.filter { !$0.isLoneNode }
        // Some nodes may still list the slots of a replaced master.
        let served = members.filter(\.isExamined).reduce(SlotSet()) { $0.union($1.listedSlots ?? SlotSet()) }
        owners = members.filter { $0.isExamined || $0.listedSlots?.subtracting(served).isEmpty == false }
        voters = owners.filter { $0.service.reason != .down }
        voterNames = Set(voters.map(\.name))
    }

    /// The votes for any replica of a master that fails.
    func votes(replacing master: NodeName?) -> Votes {
        Votes(voters.count - (master.map(voterNames.contains) == true ? 1 : 0), of: owners.count)
    }
}

extension Deployment {
    /// A ping that has waited for longer shows a broken bus link.
    private static let maxPingAge = Duration.milliseconds(1500)

    /// The votes for a replica whose master is absent; the replica may have yet to be started.
    package func votes(for replica: NodeName, replacing master: NodeID) -> Votes {
        var votes = electorate.votes(replacing: electorate.voters.first { $0.listedID == master.text }?.name)
        votes.certainCount = willingVoters(replacing: master).count { !isLinkBroken(between: $0, and: replica) }
        return votes
    }

    /// The masters that are alive, but have no working bus link with a replica, if the replica needs their votes.
    package func blockedVoters(of replica: NodeName, replacing master: NodeID) -> [NodeName] {
        if votes(for: replica, replacing: master).areCertain { return [] }
        return willingVoters(replacing: master).filter { voter in
            // A master that has only just crashed is not yet known to be absent.
            isLinkBroken(between: voter, and: replica)
                && (voter.isExamined || voter.acceptsConnections
                    || voter.listedID.flatMap { NodeID($0) }.map { id in
                        clusterMembers.contains { $0.hasBusLink(to: id) }
                    } == true)
        }.map(\.name)
    }

    /// A master does not vote while it is absent, or for the replica of a node that it has forgotten.
    private func willingVoters(replacing master: NodeID) -> [Server] {
        let absent = Set(scan.absentMembers.map(\.id) + [master.text])
        return electorate.voters.compactMap { voter in
            let server = known(voter.name) ?? voter
            return absent.contains(voter.listedID) || server.view.map { $0[master] == nil } == true ? nil : server
        }
    }

    private func isLinkBroken(between voter: Server, and name: NodeName) -> Bool {
        guard let replica = running(name) else { return false }
        let pings = [
            voter.listedID.flatMap { NodeID($0) }.flatMap(replica.pendingPing), replica.id.flatMap(voter.pendingPing),
        ]
        return pings.contains { $0 ?? .zero > Self.maxPingAge }
    }

    /// The votes of the masters that are not known to be down.
    package var clusterVotes: Votes { electorate.votes(replacing: nil) }

    /// Whether most masters with slots have responded to the scan.
    package var hasMajority: Bool {
        Votes(electorate.owners.count(where: \.isExamined), of: electorate.owners.count).areEnough
    }

    /// The votes for the Sentinel that is best placed to lead a failover; nil if no running Sentinel has reported.
    ///
    /// - Parameter isFit: whether a Sentinel may be the leader.
    package func votes(inGroup group: String, where isFit: (NodeName) -> Bool = { _ in true }) -> Votes? {
        let all = reports(ofGroup: group).filter { isFit($0.sentinel) }.compactMap { report in
            guard var votes = report.votes else { return Votes?.none }
            let voters = [report.sentinel] + report.peers(in: [.voting, .unclear])
            // The Sentinels may not have noticed yet that some of them are down, and a list of peers may be missing.
            votes.certainCount = isRunning(report.sentinel) ? Set(voters).count(where: isRunning) : 0
            return votes
        }
        return all.max { $0.certainCount - $0.needed < $1.certainCount - $1.needed }
    }

    /// What the Sentinels of a group say about its master, sorted by Sentinel.
    package func reports(ofGroup group: String) -> [SentinelReport] {
        sentinelReports.filter { $0.group == group }
    }

    package var sentinelReports: [SentinelReport] {
        nodes.lazy.flatMap(\.sentinelReports).sorted { ($0.sentinel, $0.group) < ($1.sentinel, $1.group) }
    }
}
