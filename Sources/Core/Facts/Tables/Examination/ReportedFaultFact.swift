package import ClusterModel

/// A fault reported in pasted text or a log, for a server that was not queried.
package struct ReportedFaultFact: Fact {
    /// The server that it refers to: its address if that is known, else a name from the text.
    package var node: NodeName
    /// A kind of log_event that no later line shows to be resolved; or exits, master-failed, replica-failed,
    /// node-suspected, node-unreachable, master-down and sentinel-down (reported by a Sentinel), no-quorum,
    /// lone-sentinel, lone-master, no-replicas, no-majority, identity-lost, id-replaced, follows-itself,
    /// follows-replica, follows-internet, saves-to-system, cluster-mode-off, owner-without-address, slots-open,
    /// slots-uncovered, slots-unlisted, slots-failed, views-differ, not-empty, join-hangs, masters-differ (whose
    /// peer is the name of the master).
    package var kind: PublicText
    /// The other side: the master of a replica, the target of a slot, a former node ID, or the reporting node.
    package var peer: AddressText?
    /// The slots that it refers to, as ranges.
    package var slots: PublicText?
    /// How many slots.
    package var slotCount: Int?
    /// How often it is stated or was tried; for no-majority, the votes.
    package var count: Int
    /// The input that states it.
    package var source: PathText
    /// The original text, without secrets.
    package var text: MessageText
}
