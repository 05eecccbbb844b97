import ClusterModel
import NIOCore
import NIOSSL
import NIOTLS
import RESP

/// The last handler of the pipeline: writes batches, returns their replies, and reports failures.
///
/// Lives on its event loop. It outlives the channel, so that a late batch still learns what happened.
final class ReplyHandler: ChannelInboundHandler {
    typealias InboundIn = ByteBuffer
    typealias OutboundOut = ByteBuffer

    private struct PendingBatch {
        let batch: Batch
        let timeout: Scheduled<Void>
    }

    private let address: ServerAddress
    private let tls: TLSContext?
    private var awaitsHandshake: Bool { tls != nil }
    private let created = NIODeadline.now()
    private var queue: ReplyQueue
    private var waiting: [PendingBatch] = []
    private var context: ChannelHandlerContext?
    private(set) var failure: ConnectionError.Kind?
    private var ready: EventLoopPromise<Void>?
    private var isReady = false
    private var forwardsBytes = false
    /// Time to connect to this address, excluding name resolution and TLS.
    private(set) var connectMilliseconds = 0.0

    init(address: ServerAddress, limits: RESPLimits, tls: TLSContext?) {
        self.address = address
        self.tls = tls
        queue = ReplyQueue(limits: limits)
    }

    /// Fulfilled when commands may be sent: connected, and with TLS after the handshake.
    func whenReady(on loop: any EventLoop, deadline: NIODeadline) -> EventLoopFuture<Void> {
        if let failure { return loop.makeFailedFuture(notReady(failure)) }
        if isReady { return loop.makeSucceededVoidFuture() }
        let promise = loop.makePromise(of: Void.self)
        ready = promise
        // Without TLS, the channel becomes active in the same turn of the loop.
        guard awaitsHandshake else { return promise.futureResult }
        let timeout = loop.assumeIsolated().scheduleTask(deadline: deadline) { self.fail(.handshakeTimedOut) }
        promise.futureResult.whenComplete { _ in timeout.cancel() }
        return promise.futureResult
    }

    func submit(_ batch: Batch) {
        guard failure == nil, let context else {
            reject(batch, replies: [])
            return
        }
        let loop = context.eventLoop.assumeIsolated()
        let timeout = loop.scheduleTask(deadline: batch.deadline) {
            // Due tasks run before sockets are read: without another turn a busy rcdoctor would report healthy servers
            // as frozen.
            _ = loop.scheduleTask(in: .milliseconds(2)) { self.failUnlessAnswered(batch) }
        }
        waiting.append(PendingBatch(batch: batch, timeout: timeout))
        queue.expect(batch.count)
        context.writeAndFlush(wrapOutboundOut(batch.bytes), promise: nil)
    }

    /// Passes all further bytes to the next handler, instead of parsing them.
    func forwardBytes(silence: TimeAmount) throws {
        forwardsBytes = true
        try context?.pipeline.syncOperations.addHandler(IdleStateHandler(readTimeout: silence), position: .before(self))
    }

    var unsolicitedError: RESPServerError? { queue.unsolicited.lazy.compactMap(\.error).first }

    func drainPushes() -> [RESPValue] { queue.drainPushes() }

    /// Ends the connection: nothing that arrives later can be mistaken for a reply to something else.
    func fail(_ kind: ConnectionError.Kind) {
        guard failure == nil else { return }
        failure = kind
        let partial = queue.abandon()
        let abandoned = waiting
        waiting = []
        for (index, entry) in abandoned.enumerated() {
            entry.timeout.cancel()
            reject(entry.batch, replies: index < partial.count ? partial[index] : [])
        }
        ready?.fail(notReady(kind))
        ready = nil
        context?.close(promise: nil)
    }

    private func failUnlessAnswered(_ batch: Batch) {
        let isOpen = waiting.contains { $0.batch.promise.futureResult === batch.promise.futureResult }
        if isOpen { fail(.replyTimedOut) }
    }

    private func notReady(_ kind: ConnectionError.Kind) -> ConnectionError {
        ConnectionError(kind, address: address, serverError: queue.unsolicited.lazy.compactMap(\.error).last)
    }

    private func reject(_ batch: Batch, replies: [RESPValue]) {
        let kind = failure ?? .closedByPeer
        let lastError = replies.last?.error ?? queue.unsolicited.lazy.compactMap(\.error).last
        batch.promise.fail(
            ConnectionError(
                kind,
                address: address,
                replies: replies,
                commandCount: batch.count,
                milliseconds: batch.started.elapsedMilliseconds,
                serverError: kind == .closedByPeer ? lastError : nil,
                usesTLS: awaitsHandshake
            )
        )
    }

    /// The error to report if the stream ends now for no other known reason.
    private var endOfStreamKind: ConnectionError.Kind {
        awaitsHandshake && !isReady ? .tls(.closedDuringHandshake) : .closedByPeer
    }

    /// Fails on the next turn of the loop, because NIOSSL reports the end of the stream before the more specific error.
    private func failSoon(_ kind: ConnectionError.Kind, on context: ChannelHandlerContext) {
        context.eventLoop.assumeIsolated().execute { self.fail(kind) }
    }

    private func becomeReady() {
        isReady = true
        ready?.succeed()
        ready = nil
    }

    // MARK: Channel events

    func handlerAdded(context: ChannelHandlerContext) {
        self.context = context
    }

    func handlerRemoved(context: ChannelHandlerContext) {
        failSoon(endOfStreamKind, on: context)
        self.context = nil
    }

    func channelActive(context: ChannelHandlerContext) {
        connectMilliseconds = created.elapsedMilliseconds
        if !awaitsHandshake { becomeReady() }
        context.fireChannelActive()
    }

    func userInboundEventTriggered(context: ChannelHandlerContext, event: Any) {
        if case .handshakeCompleted = event as? TLSUserEvent { becomeReady() }
        if event is IdleStateHandler.IdleStateEvent { fail(.replyTimedOut) }
        context.fireUserInboundEventTriggered(event)
    }

    func channelRead(context: ChannelHandlerContext, data: NIOAny) {
        guard failure == nil else { return }
        if forwardsBytes { return context.fireChannelRead(data) }
        let buffer = unwrapInboundIn(data)
        let outcome = buffer.withUnsafeReadableBytes { queue.receive($0) }
        for replies in outcome.finished {
            let entry = waiting.removeFirst()
            entry.timeout.cancel()
            entry.batch.promise.succeed(replies)
        }
        if let error = outcome.error {
            let greeting = error.offset == 0 ? Self.greeting(buffer) : nil
            fail(.protocolViolation(offset: error.offset, what: greeting ?? error.reason.description))
        }
        if outcome.exceedsLimit { fail(.tooMuchData) }
    }

    /// Recognizes other protocols by their greeting.
    private static func greeting(_ buffer: ByteBuffer) -> String? {
        let others = ["HTTP/": "this is a web server", "<": "this is a web server", "SSH-": "this is an SSH server"]
        return others.first { buffer.readableBytesView.starts(with: $0.key.utf8) }?.value
    }

    func channelInactive(context: ChannelHandlerContext) {
        failSoon(endOfStreamKind, on: context)
        context.fireChannelInactive()
    }

    func errorCaught(context: ChannelHandlerContext, error: any Error) {
        let handler = try? context.pipeline.syncOperations.handler(type: NIOSSLClientHandler.self)
        let checkedName = tls?.checkedName(for: address.host)
        let kind = ConnectionError.Kind(error, host: checkedName, certificate: handler?.peerCertificate)
        if kind == .closedByPeer || kind == endOfStreamKind {
            failSoon(endOfStreamKind, on: context)
        } else {
            fail(kind)
        }
    }
}
