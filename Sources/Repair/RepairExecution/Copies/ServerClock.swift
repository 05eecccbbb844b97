import ClusterModel
import Foundation

/// The time of day on a server, to which its expiration times refer; the clock of this host may differ.
struct ServerClock: Sendable {
    private let leadMilliseconds: Int

    /// Unix time in milliseconds.
    var now: Int { Self.localTime.plus(leadMilliseconds) }

    static var localTime: Int { Int(Date.now.timeIntervalSince1970 * 1000) }

    /// - Parameter info: a reply that has just arrived.
    init(_ info: InfoText) {
        leadMilliseconds = info.integer("server_time_usec").map { ($0 / 1000).minus(Self.localTime) } ?? 0
    }
}
