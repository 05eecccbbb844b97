/// How a finding of severity error or above affects clients, ordered from most to least serious.
///
/// A report opens with it, so a rule names only what its query proves, not what may follow.
package enum ClientEffect: String, Sendable, CaseIterable {
    /// Nodes reply with CLUSTERDOWN.
    case clusterDown = "cluster_down"
    /// Slots have no running master.
    case slotsDown = "slots_down"
    case writesFail = "writes_fail"
    case connectionsFail = "connections_fail"
    case authenticationFails = "logins_fail"
    /// A redirect, the slot map or a Sentinel names an address that does not work.
    case wrongAddress = "wrong_address"
    case requestsHang = "requests_hang"
    case requestsFail = "requests_fail"
    case keysMissing = "keys_missing"
    case disconnected
    case slow
    /// The finding proves no effect on clients.
    case unproved = "none"
}
