import ClusterModel

/// Sums over a group of keys; they saturate.
package struct KeyTotals: Hashable, Sendable {
    package var keys = 0
    package var bytes = 0
    /// Keys that have a TTL, and their memory.
    package var expiring = 0
    package var expiringBytes = 0
    /// The latency of captured requests, in microseconds.
    package var latency = 0

    package init() {}

    /// The totals of captured traffic, in which each request counts as one key.
    package init(requests: Int, bytes: Int, latency: Int) {
        keys = requests
        self.bytes = bytes
        self.latency = latency
    }

    /// - Parameter weight: how many keys this one stands for in a sample.
    package init(_ record: KeyRecord, weight: Int = 1) {
        keys = weight
        bytes = weight == 1 ? record.bytes : record.bytes.times(weight)
        if record.expiry != nil {
            expiring = keys
            expiringBytes = bytes
        }
    }

    @inline(__always)
    package static func += (totals: inout KeyTotals, other: KeyTotals) {
        totals.keys = sum(totals.keys, other.keys)
        totals.bytes = sum(totals.bytes, other.bytes)
        totals.expiring = sum(totals.expiring, other.expiring)
        totals.expiringBytes = sum(totals.expiringBytes, other.expiringBytes)
        totals.latency = sum(totals.latency, other.latency)
    }

    /// Like `plus`, whose generic code is too slow here when called across modules.
    static func sum(_ first: Int, _ second: Int) -> Int {
        let (sum, overflow) = first.addingReportingOverflow(second)
        return overflow ? .max : sum
    }
}
