import ClusterModel

struct SlowRequest {
    let conversation: Int32
    let command: UInt16
    let slot: UInt16
    /// Only if key names are kept.
    let key: String?
    let latency: UInt64
    let requestFrame: Int
    /// When the reply arrived, or when the connection or the capture ended without one.
    let moment: Moment
    let replyBytes: Int
    /// False if the connection or the capture ended before a reply came.
    let isAnswered: Bool
    /// Orders the requests of one pipeline by how likely each is to have delayed the others.
    let cost: Int
}

/// The slowest requests of a capture.
///
/// The requests of a pipeline wait together, so only the most expensive one of them is kept.
struct SlowRequests {
    private static let limit = 20
    /// Nanoseconds within which the replies to one pipeline arrive.
    private static let pipelineReplyTime: UInt64 = 10_000_000

    private(set) var all: [SlowRequest] = []
    /// Latency in nanoseconds that a request must exceed to be among the slowest.
    private(set) var threshold: UInt64 = 1_000_000

    /// Decides whether a new request may be added, given that a pipeline has only one entry.
    ///
    /// An earlier request of the same pipeline is removed if the new one costs more than twice as much.
    ///
    /// - Returns: false if the earlier request stays, and the new one should not be added.
    mutating func makeRoom(forCost cost: Int, sentAt requestTime: UInt64, until end: Moment) -> Bool {
        let earlierIndex = all.lastIndex { earlier in
            let waitedTogether = earlier.moment.stream == end.stream && requestTime < earlier.moment.time
            return waitedTogether && end.time &- earlier.moment.time < Self.pipelineReplyTime
        }
        guard let earlierIndex else { return true }
        guard cost > all[earlierIndex].cost.times(2) else { return false }
        all.remove(at: earlierIndex)
        return true
    }

    /// Adds a request; if there are too many, removes the fastest one and raises the threshold.
    mutating func add(_ request: SlowRequest) {
        all.append(request)
        guard all.count > Self.limit else { return }
        if let fastest = all.indices.min(by: { all[$0].latency < all[$1].latency }) { all.remove(at: fastest) }
        if let lowestLatency = all.map(\.latency).min() { threshold = lowestLatency }
    }
}
