/// Estimates the latencies of a TLS connection from the times of its records.
///
/// An exchange begins with data from the client, and ends with the next data from the server. A pipeline is therefore
/// one exchange, and a blocking command looks like a slow one.
struct TLSExchanges {
    private struct Request {
        let time: UInt64
        let frame: Int
        /// A ClientHello, which never blocks by design.
        let isHello: Bool
    }

    /// Nanoseconds after the start of a reply from which further data counts as unsolicited.
    private static let maxReplyTime: UInt64 = 200_000_000
    /// A replica sends an acknowledgement every second, and gets no reply.
    private static let acknowledgementPeriod: ClosedRange<UInt64> = 900_000_000...1_100_000_000

    private var server: TimingRecords.Server?
    private var request: Request?
    private var replyStart: UInt64 = 0
    private var lastClientTime: UInt64 = 0
    private var clientCloseTime: UInt64?
    private var periodicRequests = 0
    private var fastCount = 0
    private var slowCount = 0
    private var idleBeforeRequest: UInt64?
    /// When either side last sent data; 0 for never.
    private var lastTime: UInt64 = 0
    /// The two sides do not alternate, as on the connection of a subscriber or a replica, so nothing is timed.
    private(set) var isStream = false
    /// The exchanges, and their latencies in nanoseconds.
    private(set) var count = 0
    private(set) var latencySum: UInt64 = 0
    private(set) var latencyMaximum: UInt64 = 0
    /// The request that was waiting when the connection ended.
    private(set) var unanswered: UnansweredRequests?

    /// Whether replies have been prompt so far, which suggests that the client sends no blocking commands.
    private var isUsuallyFast: Bool { fastCount >= 3 * max(1, slowCount) }

    mutating func begin(server address: NodeKey, in timing: inout TimingRecords) { server = timing.server(at: address) }

    mutating func receive(
        _ bytes: UnsafeRawPointer,
        count: Int,
        fromClient: Bool,
        at moment: Moment,
        into timing: inout TimingRecords
    ) {
        guard let server, !TLSSession.isAlert(bytes, count: count) else { return }
        timing.updateTLSSeries(of: server, at: moment.time) { $0.bytes += count }
        if fromClient {
            if beginsRequest(bytes, count: count, at: moment) {
                self.count += 1
                timing.updateTLSSeries(of: server, at: moment.time) { $0.requests += 1 }
            }
        } else {
            timing.noteReplyData(from: server, at: moment.time)
            noteServerData(server, at: moment, into: &timing)
        }
        lastTime = moment.time
    }

    /// Handles the client's FIN; see ``RequestMatcher/noteClientClose(at:into:)``.
    mutating func noteClientClose(at close: Moment, into timing: inout TimingRecords) {
        clientCloseTime = close.time
        guard let request, close.time > request.time &+ AccessPatternDetector.minTimeout else { return }
        end(.closedByClient, at: close, into: &timing)
    }

    /// Called when the connection or the capture ends; a late reply is still timed.
    mutating func end(_ reason: NoReplyReason, at end: Moment, into timing: inout TimingRecords) {
        guard let server, let waiting = request, unanswered == nil, reason != .unmatched else { return }
        noteWait(waiting, server: server, until: end, isAnswered: false, into: &timing)
        // A failed handshake is not a failed request, and a client may leave a blocking command.
        guard reason.isFailure, !waiting.isHello, isUsuallyFast || !reason.isCausedByClient else { return }
        unanswered = UnansweredRequests(
            count: 1,
            command: nil,
            mayBlock: true,
            time: waiting.time,
            frame: waiting.frame,
            waitedSeconds: CaptureTime.seconds(from: waiting.time, to: end.time),
            idleBefore: idleBeforeRequest
        )
        timing.updateTLSSeries(of: server, at: waiting.time) { $0.unanswered += 1 }
    }

    /// Processes data from the client, and returns whether it begins an exchange.
    private mutating func beginsRequest(_ bytes: UnsafeRawPointer, count: Int, at moment: Moment) -> Bool {
        defer { lastClientTime = moment.time }
        guard request == nil else {
            let isPeriodic = Self.acknowledgementPeriod.contains(moment.time &- lastClientTime)
            periodicRequests = isPeriodic ? periodicRequests + 1 : 0
            if periodicRequests >= 2 { becomeStream() }
            return false
        }
        let isHello = TLSSession.isClientHello(bytes, count: count)
        // The client's last flight of the handshake may get no response.
        guard !isStream, isHello || !TLSSession.isHandshake(bytes, count: count) else { return false }
        request = Request(time: moment.time, frame: moment.frame, isHello: isHello)
        idleBeforeRequest = lastTime > 0 && moment.time >= lastTime ? moment.time - lastTime : nil
        periodicRequests = 0
        return true
    }

    private mutating func noteServerData(
        _ server: TimingRecords.Server,
        at moment: Moment,
        into timing: inout TimingRecords
    ) {
        guard let waiting = request else {
            let solicitedAt = max(replyStart, lastClientTime)
            if solicitedAt > 0, moment.time > solicitedAt &+ Self.maxReplyTime { becomeStream() }
            return
        }
        request = nil
        replyStart = moment.time
        noteWait(waiting, server: server, until: moment, isAnswered: true, into: &timing)
        let latency = moment.time > waiting.time ? moment.time - waiting.time : 0
        if latency >= TimingRecords.minStall { slowCount += 1 } else { fastCount += 1 }
        latencySum &+= latency
        latencyMaximum = max(latencyMaximum, latency)
        timing.updateTLSSeries(of: server, at: waiting.time) { $0.note(latency: latency) }
    }

    private mutating func becomeStream() {
        isStream = true
        request = nil
    }

    private func noteWait(
        _ waiting: Request,
        server: TimingRecords.Server,
        until end: Moment,
        isAnswered: Bool,
        into timing: inout TimingRecords
    ) {
        // A hello without any response may have gone to a port that does not use TLS.
        guard waiting.isHello ? isAnswered : isUsuallyFast else { return }
        // A running server drops a blocked client as soon as that client closes its connection.
        let isLongAfterClose = clientCloseTime.map { isAnswered && end.time > $0 &+ TimingRecords.minStall } == true
        let wait = TimingRecords.Wait(
            began: waiting.time,
            requestFrame: waiting.frame,
            end: end,
            isAnswered: isAnswered,
            command: nil,
            isCheap: false,
            mayBlock: !waiting.isHello && !isLongAfterClose
        )
        timing.note(wait, on: server)
    }
}
