package import ClusterModel

/// The new information in a message.
package struct BusNews: Sendable, Hashable {
    /// A newer message of the sender came before it on another connection: its role and slots are stale.
    ///
    /// A replica's last requests for votes often come after the news that it has won.
    package internal(set) var isOvertaken = false
    /// What the sender claims of itself, if that is new.
    package internal(set) var change: BusClaimChange?
    /// Index of the election that begins with it.
    package internal(set) var began: Int?
    /// Index of the election that gets a vote by it.
    package internal(set) var voted: Int?
    /// It is a vote, for an election that is not known.
    package internal(set) var isStrayVote = false
    /// Indices of the elections that it decides.
    package internal(set) var settled: [Int] = []
}

/// A change in a member's claim.
package struct BusClaimChange: Sendable, Hashable {
    /// Nil the first time it is seen.
    package let old: BusClaim?
    package let new: BusClaim
    /// The previous owners of the slots that it took over.
    package let previousOwners: [NodeID]

    package var gained: SlotSet { new.slots.subtracting(old?.slots ?? SlotSet()) }
    package var lost: SlotSet { (old?.slots ?? SlotSet()).subtracting(new.slots) }
}
