import ClusterModel
import Facts
import Samples

/// Decides how a server at an address that no node lists is related to the members.
struct MembershipTest {
    enum Relation {
        case member
        /// A lone node that shows all signs of a member that has lost its nodes.conf.
        case presumedSuccessor
        /// A server that may be such a member, although nothing indicates that.
        case possibleSuccessor
        case unrelated
    }

    /// When a successor may have started, in milliseconds after the last pong of the lost member.
    ///
    /// The range begins below zero because uptimes are whole seconds, and ends after one day.
    private static let successorStart: ClosedRange<Int64> = -1000...86_400_000

    /// The nodes that were found so far.
    let members: [NodeSample]
    let memberIDs: Set<NodeID>
    /// The lines about members whose address the cluster has lost.
    let membersWithoutAddress: [ClusterNode]
    /// The last known addresses of missing members.
    let formerAddresses: Set<Endpoint>

    func relation(of server: NodeSample) -> Relation {
        if server.sentinel != nil { return monitorsMember(server) ? .member : .unrelated }
        if server.isOutsideCluster { return replicatesWithMember(server) ? .member : .unrelated }
        guard let view = server.nodes?.nodes else {
            // A server that rejects the password can't show what it is.
            return server.state == .wrongPassword ? .possibleSuccessor : .unrelated
        }
        if listsMember(view) { return .member }
        guard server.isLoneNode, let ownLine = view.first else { return .unrelated }

        let hasDataOfMember = members.contains { member in member.sharesReplicationID(with: server) }
        if formerAddresses.contains(server.endpoint) || hasDataOfMember { return .member }
        if showsSignsOfSuccessor(server) { return .presumedSuccessor }
        return ownLine.slots.isEmpty ? .possibleSuccessor : .unrelated
    }

    private func monitorsMember(_ sentinel: NodeSample) -> Bool {
        guard let view = sentinel.sentinel else { return false }
        let monitored = Set(view.endpoints.map { $0.advertised(by: sentinel.endpoint) })
        return members.contains { member in monitored.contains(member.endpoint) }
    }

    /// Whether a server outside a cluster replicates with a member, or may have been promoted in place of a target.
    private func replicatesWithMember(_ server: NodeSample) -> Bool {
        members.contains { member in
            let isClusterNode = member.nodes != nil
            if isClusterNode { return false }
            if server.neighbours.contains(member.endpoint) || server.sharesReplicationID(with: member) { return true }
            let isStoppedTarget = member.isSeed && member.state.isSilent
            return isStoppedTarget && server.hasFormerReplicationID
        }
    }

    /// Whether a view lists another member; a lone node does not count, because it may have left another cluster.
    private func listsMember(_ view: [ClusterNode]) -> Bool {
        let joinedIDs = memberIDs.subtracting(members.filter(\.isLoneNode).compactMap(\.id))
        return view.contains { line in !line.isMyself && joinedIDs.contains(line.id) }
    }

    /// Whether a lone node looks like a member that lost its nodes.conf, and has no replica or data to prove that.
    ///
    /// Such a node has epoch 0, and started after the last pong of a lost member. It has also been pinged, unlike a node
    /// that is merely new: nodes drop an address when another ID replies to their ping there. Its only slots are those
    /// that it has claimed for the keys of its data file.
    private func showsSignsOfSuccessor(_ node: NodeSample) -> Bool {
        guard let cluster = node.clusterInfo, let ownLine = node.nodes?.myself else { return false }
        let wasPinged = cluster.messagesReceived > 0
        let hasInitialEpoch = cluster.currentEpoch == nil || cluster.currentEpoch == 0
        let keys = node.info?.databases.values.reduce(0) { $0.plus($1) } ?? 0
        guard wasPinged, hasInitialEpoch, ownLine.slots.count <= keys else { return false }

        guard let now = node.clockMilliseconds, let uptime = node.info?.integer("uptime_in_seconds") else {
            return false
        }
        let startTime = now.minus(Int64(uptime).times(1000))
        return membersWithoutAddress.contains { member in
            let isLost = !memberIDs.contains(member.id)
            guard isLost, member.pongReceived > 0 else { return false }
            let startAfterLastPong = startTime.minus(member.pongReceived)
            return Self.successorStart.contains(startAfterLastPong)
        }
    }
}
