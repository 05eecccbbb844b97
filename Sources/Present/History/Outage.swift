package import Facts
package import Foundation

/// A period in which slots or a replication group could not be read or written.
package struct Outage: Sendable, Codable, Hashable {
    /// The earliest and the latest time at which something can have happened.
    ///
    /// Encoded as Unix time in seconds with a fraction, because the dates of events have whole seconds.
    package struct Bounds: Sendable, Codable, Hashable {
        /// Nil if the outage began before the watch.
        package private(set) var earliest: TimeInterval?
        package private(set) var latest: TimeInterval

        package init(earliest: Date?, latest: Date) {
            self.earliest = earliest.map { Self.seconds(min($0, latest)) }
            self.latest = Self.seconds(latest)
        }

        /// The middle of the bounds.
        package var estimate: Date { Date(timeIntervalSince1970: ((earliest ?? latest) + latest) / 2) }

        /// Applies further evidence; a time outside the bounds is ignored.
        package mutating func narrow(after: [Date] = [], before: [Date] = []) {
            earliest = after.map(Self.seconds).filter(contains).max() ?? earliest
            latest = before.map(Self.seconds).filter(contains).min() ?? latest
        }

        private func contains(_ time: TimeInterval) -> Bool { time >= (earliest ?? 0) && time <= latest }

        private static func seconds(_ date: Date) -> TimeInterval {
            (date.timeIntervalSince1970 * 1000).rounded() / 1000
        }
    }

    /// The master that failed; nil for unassigned slots and for CLUSTERDOWN.
    package var master: String?
    /// The name under which Sentinels monitor the master.
    package var group: String?
    /// The slots as ranges; nil outside a cluster.
    package var slots: String?
    package var reason: OutageReason
    /// Whether only writes failed.
    package var readable: Bool
    /// False if the outage fell between two polls, and was inferred from a restart or a failover.
    package var observed = true
    package var began: Bounds
    package var ended: Bounds?

    package init(reason: OutageReason, readable: Bool, began: Bounds) {
        self.reason = reason
        self.readable = readable
        self.began = began
    }
}
