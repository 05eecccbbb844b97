package import ClusterModel

/// An unresponsive server or Sentinel, with the reason that rules and repairs use.
package struct AbsentMemberFact: Fact {
    static let filledBy: [CollectorName] = [.clusterNodes, .info]

    /// Its address, or a prefix of its ID if the cluster has lost the address.
    package var node: NodeName
    /// Its ID, as in `member`; NULL for a Sentinel, and for a server that no other node lists.
    package var id: String?
    /// The host in its address.
    package var host: String?
    /// stopped, removed, hung, host_unreachable, replaced, address_lost or never_reached.
    package var reason: Absence
    /// 1 if most of the nodes that know it have lost contact with it, too.
    package var suspected: Bool
    /// 1 if it may be serving clients on the other side of a network partition.
    package var mayServe: Bool
    /// 1 if most of the nodes that know it have had no reply for a long time; see bus_silence.lasting.
    package var lasting: Bool?
}

/// Why a member does not respond; the raw values are those of `absent_member.reason`.
package enum Absence: String, Sendable, FactConvertible {
    /// The host responds, and the server is not running on it.
    case stopped
    /// The server is stopped, and its config file or nodes.conf no longer exists.
    case removed
    /// The server accepts connections, and does not reply.
    case hung
    case hostUnreachable = "host_unreachable"
    /// A server with another node ID has its address or its pod.
    case replaced
    /// The other nodes list it as `noaddr`.
    case addressLost = "address_lost"
    /// Only empty replicas that have never synced name this master, so the address may be wrong.
    case neverReached = "never_reached"
}
