package import ClusterModel
package import NIOCore
import NIOPosix
import NIOSSL

extension ServerConnection {
    /// Connects to a server and completes the TLS handshake, if any, before the deadline.
    ///
    /// Throws a ``ConnectionError`` that tells refused, timed out, unreachable, unresolvable and TLS faults apart. A
    /// frozen server still accepts: that shows only when ``send(_:deadline:permission:)`` gets no reply.
    ///
    /// - Parameter tunnel: the endpoint to connect to instead; `address` is still used in errors and certificate
    ///   checks.
    package static func connect(
        to address: ServerAddress,
        through tunnel: Endpoint? = nil,
        options: ConnectionOptions = ConnectionOptions(),
        deadline: ContinuousClock.Instant,
        group: any EventLoopGroup = EventLoops.shared
    ) async throws(ConnectionError) -> ServerConnection {
        let started = NIODeadline.now()
        let deadline = options.clock.eventLoopDeadline(for: deadline)
        var options = options
        // No server talks TLS on its Unix socket.
        if case .unixSocket = address { options.tls = nil }
        let loop = group.next()
        let chosen = options
        let dialer = Dialer(
            address: tunnel.map { .tcp($0) } ?? address,
            family: options.addressFamily,
            deadline: deadline,
            loop: loop
        )
        // On the loop from the first step, so that nothing happens on the channel between connecting and `prepare`.
        let connected = loop.flatSubmit {
            dialer.connect { install(on: $0, address: address, options: chosen) }
                .flatMap { prepare($0, address: address, deadline: deadline, options: chosen) }
                .flatMapErrorThrowing { error in
                    // Measured here, where a busy thread pool can't skew it.
                    throw ConnectionError(
                        ConnectionError.Kind(error, host: address.host),
                        address: address,
                        milliseconds: started.elapsedMilliseconds,
                        serverError: (error as? ConnectionError)?.serverError,
                        usesTLS: chosen.tls != nil
                    )
                }
        }
        do {
            return try await unlessCancelled(connected, on: loop, address: address)
        } catch let error as ConnectionError {
            throw error
        } catch {
            throw ConnectionError(ConnectionError.Kind(error, host: address.host), address: address)
        }
    }

    /// An attempt can't be aborted: on cancellation, return at once and close any resulting connection.
    private static func unlessCancelled(
        _ connected: EventLoopFuture<ServerConnection>,
        on loop: any EventLoop,
        address: ServerAddress
    ) async throws -> ServerConnection {
        // A promise keeps its first result.
        let outcome = loop.makePromise(of: ServerConnection.self)
        connected.cascade(to: outcome)
        do {
            return try await withTaskCancellationHandler {
                try await outcome.futureResult.get()
            } onCancel: {
                outcome.fail(ConnectionError(.cancelled, address: address))
            }
        } catch {
            connected.whenSuccess { $0.abandon() }
            throw error
        }
    }

    private static func install(
        on channel: any Channel,
        address: ServerAddress,
        options: ConnectionOptions
    ) -> EventLoopFuture<Void> {
        channel.eventLoop.makeCompletedFuture {
            // The default buffer starts at 2 kB, so that all connections would hold a part of a long reply at once.
            try channel.syncOptions?.setOption(
                .recvAllocator,
                value: FixedSizeRecvByteBufferAllocator(capacity: 64 << 10)
            )
            if let tls = options.tls {
                try channel.pipeline.syncOperations.addHandler(tls.makeHandler(host: address.host))
            }
            try channel.pipeline.syncOperations.addHandler(
                ReplyHandler(address: address, limits: options.limits, tls: options.tls)
            )
        }
    }

    private static func prepare(
        _ channel: any Channel,
        address: ServerAddress,
        deadline: NIODeadline,
        options: ConnectionOptions
    ) -> EventLoopFuture<ServerConnection> {
        let loop = channel.eventLoop
        do {
            let handler = try channel.pipeline.syncOperations.handler(type: ReplyHandler.self)
            let bound = NIOLoopBound(handler, eventLoop: loop)
            return handler.whenReady(on: loop, deadline: deadline).map {
                ServerConnection(
                    address: address,
                    connectMilliseconds: bound.value.connectMilliseconds,
                    certificate: certificate(of: channel),
                    options: options,
                    channel: channel,
                    handler: bound
                )
            }
        } catch {
            return loop.makeFailedFuture(ConnectionError(.closedByPeer, address: address))
        }
    }

    /// On the channel's loop, after the handshake.
    private static func certificate(of channel: any Channel) -> NIOSSLCertificate? {
        let handler = try? channel.pipeline.syncOperations.handler(type: NIOSSLClientHandler.self)
        return handler?.peerCertificate
    }
}
