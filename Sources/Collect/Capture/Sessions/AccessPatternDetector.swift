/// Notices the access patterns of a client that show on a single connection.
struct AccessPatternDetector {
    /// Nil on a connection that is older than the capture, until it selects one.
    var database: UInt8?
    /// When MULTI was sent.
    private var transactionStart: UInt64 = 0

    /// The minimum number of unanswered requests that counts as a batch.
    private static let minBatchSize = 10
    /// Nanoseconds after which a request is not part of the same pipeline or transaction.
    private static let maxPipelineGap: UInt64 = 100_000_000
    private static let maxTransactionTime: UInt64 = 1_000_000_000
    /// A client that disconnects within this many nanoseconds did not time out.
    static let minTimeout: UInt64 = 30_000_000
    /// Linux delays an ACK by 40 ms.
    private static let delayedAcknowledgement: ClosedRange<UInt64> = 35_000_000...55_000_000

    /// Inspects a special command, or any command sent in a special mode.
    mutating func consume(
        _ request: ClientRequest,
        command: CommandTable.CompactTraits,
        modes: ClientModes,
        at moment: Moment
    ) -> AccessPattern? {
        func number(_ place: Int) -> UInt64? { request.text(at: place).flatMap { UInt64($0) } }
        switch command.special {
        case .multi where !modes.contains(.transaction): transactionStart = moment.time
        case .select: database = number(1).flatMap(UInt8.init(exactly:))
        case .expireAt:
            let unit: UInt64 = request.hasWord("PEXPIREAT", at: 0) ? 1000 : 1
            return number(2).flatMap { AccessPattern(expiry: $0 / unit, now: moment.time / 1_000_000_000) }
        case .mayBlock:
            guard let streams = request.index(ofOption: "STREAMS") else { return nil }
            let ids = (streams + 1..<request.argumentCount).suffix((request.argumentCount - streams) / 2)
            for place in ids where !request.hasWord("$", at: place) { return nil }
            return .readsFromNow
        case .none where modes.contains(.muted) && command.effect == .read: return .readsWhileMuted
        default: break
        }
        return nil
    }

    /// An ordinary request that has to wait for EXEC, or behind the oldest pending request.
    func waiting(_ modes: ClientModes, behind oldest: PendingRequest?, at moment: Moment) -> AccessPattern? {
        if modes.contains(.transaction) {
            return moment.time > transactionStart &+ Self.maxTransactionTime ? .openTransaction : nil
        }
        return oldest.flatMap { moment.time > $0.time &+ Self.maxPipelineGap ? .behindBlocking : nil }
    }

    /// The rest of a request arrives after a pause.
    static func continuing(_ bytes: Int, after pause: UInt64) -> AccessPattern? {
        bytes < 1000 && delayedAcknowledgement.contains(pause) ? .splitRequest : nil
    }

    /// The client closes its connection.
    static func closing(_ client: RequestMatcher, at time: UInt64) -> AccessPattern? {
        if client.state.isBlocked { return .abandonsBlocking }
        return client.waitingCount >= minBatchSize && time < client.sync.lastTime &+ minTimeout
            ? .abandonsPipeline : nil
    }
}
