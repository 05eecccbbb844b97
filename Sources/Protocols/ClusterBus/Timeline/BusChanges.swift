package import ClusterModel

/// The new information in a message.
package struct BusChanges: Sendable, Hashable {
    /// Whether the message's role and slots are stale, because a newer message arrived on another connection.
    ///
    /// A replica's last vote requests often arrive after it has announced its promotion.
    package internal(set) var isStale = false
    /// The change in the sender's role, config epoch or slots; nil if there is none.
    package internal(set) var change: BusClaimChange?
    /// The index of the election that the message starts.
    package internal(set) var startedElection: Int?
    /// The index of the election in which the message is a vote.
    package internal(set) var votedElection: Int?
    /// Whether the message is a vote that matches no single known election.
    package internal(set) var isStrayVote = false
    /// Indices of the elections that it decides.
    package internal(set) var decidedElections: [Int] = []
}

/// A change in a member's claim.
package struct BusClaimChange: Sendable, Hashable {
    /// Nil the first time it is seen.
    package let old: BusClaim?
    package let new: BusClaim
    /// The previous owners of the slots that the member now claims.
    package let previousOwners: [NodeID]

    package var gained: SlotSet { new.slots.subtracting(old?.slots ?? SlotSet()) }
    package var lost: SlotSet { (old?.slots ?? SlotSet()).subtracting(new.slots) }
}
