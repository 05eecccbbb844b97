/// A fault that pasted text or a log states, where the server itself was not asked.
package struct ReportedFaultFact: Fact {
    /// The server that it is about: its address if that is known, else a name from the text.
    package var node: String
    /// A kind of log_event that no later line shows to be over; or exits, master-failed, replica-failed,
    /// node-suspected, node-unreachable, master-down and sentinel-down (says a Sentinel), no-quorum, lone-sentinel,
    /// lone-master, no-replicas, no-majority, identity-lost, id-replaced, follows-itself, follows-replica,
    /// follows-internet, saves-to-system, cluster-mode-off, owner-without-address,
    /// slots-open, slots-uncovered, slots-unlisted, slots-failed,
    /// views-differ, not-empty, join-hangs.
    package var kind: String
    /// The other side: the master of a replica, the target of a slot, a former node id, or the node that says so.
    package var peer: String?
    /// The slots that it is about, as ranges.
    package var slots: String?
    /// How many slots.
    package var slotCount: Int?
    /// How often it is stated or was tried; for no-majority, the votes.
    package var count: Int
    /// The input that states it.
    package var source: String
    /// The words that state it, without secrets.
    package var text: String
}
