package import ClusterModel

/// A replica's failover attempt, as far as its messages were seen.
package struct BusElection: Sendable, Hashable {
    package enum Outcome: Sendable, Hashable {
        /// Neither won nor given up when the capture ended.
        case open
        /// The candidate announced itself as a master, with at least the epoch of the election.
        case won(BusMoment)
        /// The candidate retried with a newer epoch, or another replica won.
        case lost(BusMoment)
    }

    package let candidate: NodeID
    /// The current epoch of the vote request, which becomes the candidate's config epoch if it wins.
    package let epoch: UInt64
    /// The master that the candidate would replace.
    package let master: NodeID?
    /// Whether the vote request proves a manual failover: it has FORCEACK, and does not report that the master failed.
    ///
    /// In Valkey 9.1.0 the best-ranked replica also sets FORCEACK in an automatic election (valkey-io/valkey#2227).
    /// Its header then has MY_PRIMARY_FAIL. CLUSTER FAILOVER FORCE after the master has failed looks the same.
    package let isManual: Bool
    /// When the replica told its master to pause clients, for a manual failover.
    package let began: BusMoment?
    /// The last message from its master before the vote request; nil if none was seen.
    package let masterLastSeen: BusMoment?
    /// The first vote request.
    package let firstRequest: BusMoment
    /// How many requests were seen, one per member that was asked.
    package internal(set) var requests = 1
    /// Masters that voted for it, with the moment of each vote.
    package internal(set) var votes: [NodeID: BusMoment] = [:]
    /// How many masters with slots were known when it began, nil if none was.
    package let masters: Int?
    package internal(set) var outcome = Outcome.open

    /// Votes needed to win.
    package var majority: Int? { masters.map { $0 / 2 + 1 } }
}

/// The elections of a capture.
package struct BusElections: Sendable {
    /// More than any working cluster holds; further elections are only counted.
    static let limit = 1000

    /// In the order in which they began.
    package private(set) var all: [BusElection] = []
    /// The number of vote requests that were dropped because the limit was reached.
    package private(set) var leftOut = 0
    /// Indices of those that are open.
    private var open: [Int] = []
    private var began: [NodeID: BusMoment] = [:]

    package init() {}

    /// Updates the elections from a message; `receiver` is the node at the other end, if known.
    mutating func note(
        _ message: BusMessageView,
        header: BusHeader,
        from sender: NodeID,
        to receiver: NodeID?,
        members: BusOwnership,
        at moment: BusMoment,
        into news: inout BusChanges
    ) {
        switch message.type {
        case .failoverStart where began.count < Self.limit: began[sender] = moment
        case .failoverAuthRequest: noteVoteRequest(sender, header: header, members: members, at: moment, into: &news)
        case .failoverAuthAck:
            noteVote(sender, for: receiver, epoch: header.sender.currentEpoch, at: moment, into: &news)
        default: break
        }
        if !open.isEmpty, header.flags.contains(.master) {
            decideElections(sender, configEpoch: header.sender.configEpoch, at: moment, into: &news)
        }
    }

    private mutating func noteVoteRequest(
        _ sender: NodeID,
        header: BusHeader,
        members: BusOwnership,
        at moment: BusMoment,
        into news: inout BusChanges
    ) {
        let epoch = header.sender.currentEpoch
        // Requests may still arrive after the candidate has won.
        if let known = all.lastIndex(where: { $0.candidate == sender && $0.epoch == epoch }) {
            all[known].requests += 1
            return
        }
        for index in open where all[index].candidate == sender { end(index, outcome: .lost(moment), into: &news) }
        open.removeAll { all[$0].outcome != .open }
        guard all.count < Self.limit else {
            leftOut += 1
            return
        }
        let masters = members.mastersWithSlots
        open.append(all.count)
        news.startedElection = all.count
        all.append(
            BusElection(
                candidate: sender,
                epoch: epoch,
                master: header.master,
                isManual: header.messageFlags.contains(.forceAck) && !header.flags.contains(.primaryFailed),
                began: began.removeValue(forKey: sender),
                masterLastSeen: header.master.flatMap { members[$0]?.lastSeen },
                firstRequest: moment,
                masters: masters == 0 ? nil : masters
            )
        )
    }

    private mutating func noteVote(
        _ voter: NodeID,
        for receiver: NodeID?,
        epoch: UInt64,
        at moment: BusMoment,
        into news: inout BusChanges
    ) {
        // Without a known receiver the epoch identifies the candidate, unless two candidates share it.
        let asking = all.indices.filter { all[$0].epoch == epoch && (receiver == nil || all[$0].candidate == receiver) }
        guard asking.count == 1, let index = asking.first else {
            news.isStrayVote = true
            return
        }
        guard all[index].votes[voter] == nil else { return }
        all[index].votes[voter] = moment
        news.votedElection = index
    }

    /// Ends the open elections that a master's config epoch decides.
    private mutating func decideElections(
        _ master: NodeID,
        configEpoch: UInt64,
        at moment: BusMoment,
        into news: inout BusChanges
    ) {
        for index in open {
            if all[index].candidate == master {
                if configEpoch >= all[index].epoch { end(index, outcome: .won(moment), into: &news) }
            } else if configEpoch >= all[index].epoch, isRival(master, of: all[index]) {
                end(index, outcome: .lost(moment), into: &news)
            }
        }
        open.removeAll { all[$0].outcome != .open }
    }

    private mutating func end(_ index: Int, outcome: BusElection.Outcome, into news: inout BusChanges) {
        all[index].outcome = outcome
        news.decidedElections.append(index)
    }

    /// Whether the node was a candidate to replace the same master.
    private func isRival(_ node: NodeID, of election: BusElection) -> Bool {
        all.contains { $0.candidate == node && $0.master == election.master }
    }
}
