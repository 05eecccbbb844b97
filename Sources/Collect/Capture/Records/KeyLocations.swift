/// Remembers on which node each key was last seen, to notice writes that a failover or a slot migration lost.
///
/// It keeps hashes of names, and no values. The longer the capture, the fewer slots it tracks, which bounds time and
/// memory.
struct KeyLocations {
    private struct Location {
        let node: Int32
        let database: UInt8?
        /// Capture time in nanoseconds; nil without a known TTL.
        var expiry: UInt64?
        /// Only the first miss after a write counts.
        var wasMissed = false
        /// The conversation that missed it on another node.
        var missedBy: Int32?
    }

    /// Requests after which only one in eight of the remaining slots is tracked.
    private static let budget = 40_000
    /// Servers round to milliseconds, and start the TTL before they reply.
    private static let tolerance: UInt64 = 5_000_000

    private var keys: [UInt32: Location] = [:]
    private var requests = 0
    private var skippedBits = 0

    @inline(__always)
    func tracks(_ slot: UInt16) -> Bool { (Int(slot) + 1) & skippedBits == 0 }

    /// Updates the key's location from a reply and returns the access pattern that it reveals, if any.
    ///
    /// Call it in the order in which the servers replied. `isEmpty` means null, empty or 0.
    mutating func note(
        _ request: PendingRequest,
        isEmpty: Bool,
        conversation: Int32,
        node: Int32,
        time: UInt64
    ) -> AccessPattern? {
        requests += 1
        if requests.isMultiple(of: Self.budget) { skippedBits = skippedBits << 3 | 7 }
        var known = keys[request.key]
        if let database = known?.database, let other = request.database, other != database {
            if isEmpty { return nil }
            known = nil
        }
        defer { keys[request.key] = known }
        let expiry = request.lifetime == 0 ? nil : time &+ UInt64(request.lifetime) * 1_000_000
        let hasExpired = known?.expiry.map { time &+ Self.tolerance >= $0 } ?? false
        let refills = known?.missedBy == conversation
        switch request.effect {
        case .read where isEmpty:
            guard let last = known, !last.wasMissed, !hasExpired else { return nil }
            known?.wasMissed = true
            guard last.node != node else { return nil }
            known?.missedBy = conversation
            return .missesElsewhere
        case .read:
            // A key that outlives its TTL was rewritten by a client outside the capture.
            known = Location(
                node: node,
                database: request.database,
                expiry: hasExpired ? nil : known?.expiry,
                wasMissed: known?.wasMissed ?? false,
                missedBy: known?.missedBy
            )
        case .expire: if !isEmpty { known?.expiry = expiry }
        case .set:
            let missedBy = refills ? nil : known?.missedBy
            known = Location(node: node, database: request.database, expiry: expiry, missedBy: missedBy)
        case .change, .remove, .none: known = nil
        }
        return refills && (request.effect == .set || request.effect == .change) ? .refills : nil
    }

    /// For a key that may have changed in an unknown way.
    mutating func forget(_ key: UInt32) { keys[key] = nil }
}
