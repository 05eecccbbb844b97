package import ClusterModel
import Logging
import NIOCore
import NIOSSL
package import Platform
package import RESP
import Synchronization

/// One connection to one server: it follows no redirect and sends nothing that was not asked for.
///
/// It speaks RESP over TCP, TLS or a Unix socket. Deadlines are instants of ``clock``. An error reply is a
/// value; any other failure throws ``ConnectionError``, and so does a command that writes without ``Permission``.
package final class ServerConnection: Sendable {
    package let address: ServerAddress
    /// How long TCP took to connect, without name resolution and TLS.
    package let connectMilliseconds: Double
    /// The server's certificate; nil without TLS.
    package let certificate: ServerCertificate?
    package let clock: any MonotonicClock
    private static let logger = Logger(label: "rcdoctor")
    private let channel: any Channel
    private let handler: NIOLoopBound<ReplyHandler>
    private let isMarkedAsOwn: Bool
    private let isNew = Atomic(true)

    init(
        address: ServerAddress,
        connectMilliseconds: Double,
        certificate: NIOSSLCertificate?,
        options: ConnectionOptions,
        channel: any Channel,
        handler: NIOLoopBound<ReplyHandler>
    ) {
        self.address = address
        self.connectMilliseconds = connectMilliseconds
        self.certificate = certificate.map { ServerCertificate($0) }
        clock = options.clock
        isMarkedAsOwn = options.isMarkedAsOwn
        self.channel = channel
        self.handler = handler
    }

    /// The resolved address of the server; nil for a Unix socket.
    package var peer: Endpoint? { Self.endpoint(channel.remoteAddress) }

    /// The address at this end; nil for a Unix socket.
    package var local: Endpoint? { Self.endpoint(channel.localAddress) }

    private static func endpoint(_ address: SocketAddress?) -> Endpoint? {
        guard let host = address?.ipAddress, let port = address?.port else { return nil }
        return Endpoint(host: host, port: port)
    }

    /// Sends all commands at once and returns their replies in order; error replies are values like all others.
    ///
    /// Throws `wouldWrite` before a byte is sent when the permission does not cover a command. When the deadline passes
    /// or the connection breaks, the error carries the replies that came, and the connection is closed, so that late
    /// replies are never mistaken for others. Commands must give one reply each (not SUBSCRIBE, not CLIENT REPLY).
    package func send(
        _ commands: [RESPCommand],
        deadline: ContinuousClock.Instant,
        permission: Permission = .observe
    ) async throws(ConnectionError) -> [RESPValue] {
        if let command = commands.first(where: { !permission.allows($0) }) {
            throw ConnectionError(.wouldWrite(command: ReadOnlyCommands.title(command)), address: address)
        }
        guard !commands.isEmpty else { return [] }
        let bytes = encode(commands)
        let started = NIODeadline.now()
        do {
            var replies = commands.withoutSecrets(
                try await replies(to: bytes, count: commands.count, deadline: deadline)
            )
            // A server quotes an unknown command as it was spelled.
            if let error = replies.first?.error, let name = commands.first?.name {
                let text = error.text.replacing(OwnConnectionMark.spelling(of: name), with: name)
                replies[0] = .error(RESPServerError(code: error.code, text: text))
            }
            log(commands, replies: replies, since: started)
            return replies
        } catch {
            let error = commands.withoutSecrets(error)
            Self.logger.info("\(error)")
            throw error
        }
    }

    /// Sends a pre-encoded batch of per-key commands, which must be read-only, and returns the replies in order.
    package func send(
        _ keys: RESPKeyBatch,
        deadline: ContinuousClock.Instant
    ) async throws(ConnectionError) -> [RESPValue] {
        // Append an empty placeholder for the key, so that a key can't pass as a subcommand.
        let complete = keys.commands.map { RESPCommand($0.name, arguments: $0.argv.dropFirst() + [""]) }
        if let command = complete.first(where: { !Permission.observe.allows($0) }) {
            throw ConnectionError(.wouldWrite(command: ReadOnlyCommands.title(command)), address: address)
        }
        guard keys.count > 0 else { return [] }
        return try await replies(to: keys.bytes, count: keys.count, deadline: deadline)
    }

    private func encode(_ commands: [RESPCommand]) -> [UInt8] {
        guard isMarkedAsOwn else { return RESPEncoder.encode(commands) }
        let wasNew = isNew.exchange(false, ordering: .relaxed)
        return RESPEncoder.encode(OwnConnectionMark.adding(to: commands, isNewConnection: wasNew))
    }

    /// Logs command names only: arguments may be passwords or keys.
    private func log(_ commands: [RESPCommand], replies: [RESPValue], since start: NIODeadline) {
        guard Self.logger.logLevel <= .debug else { return }
        for (command, reply) in zip(commands, replies) {
            let title = ReadOnlyCommands.title(command)
            if let error = reply.error {
                Self.logger.debug("\(address) rejected \(title): \(error)")
            } else {
                Self.logger.trace("\(address) replied to \(title)")
            }
        }
        Self.logger.debug("\(address) replied to \(commands.count) commands in \(start.elapsedMilliseconds) ms")
    }

    /// The first matching message on a channel; nil if none comes in time.
    ///
    /// For Redis 6 and later. The connection is of no use for anything else afterwards.
    package func firstMessage(
        on channel: String,
        deadline: ContinuousClock.Instant,
        where fits: (String) -> Bool
    ) async -> String? {
        // SUBSCRIBE itself is answered with a push message.
        let commands = [RESPCommand("HELLO", "3"), RESPCommand("SUBSCRIBE", .text(channel))]
        guard (try? await replies(to: encode(commands), count: 1, deadline: deadline)) != nil else {
            return nil
        }
        while clock.now < deadline, !Task.isCancelled {
            for push in await drainPushes() {
                guard let parts = push.array, parts.count == 3, parts[0].string == "message" else { continue }
                if let text = parts[2].string, fits(text) { return text }
            }
            await clock.wait(for: .milliseconds(20))
        }
        return nil
    }

    /// Sends a command whose reply is not RESP, such as PSYNC, and passes on the bytes until `receive` returns false.
    ///
    /// The socket is read only as fast as `receive` works. The connection is closed afterwards.
    ///
    /// - Parameter silence: how long the server may send nothing.
    /// - Throws: `ConnectionError` if the connection ends earlier, and what `receive` throws.
    package func stream(_ command: RESPCommand, silence: Duration, receive: (UnsafeRawBufferPointer) throws -> Bool)
        async throws
    {
        let stream = try await channel.eventLoop.submit { [channel, handler] in
            try handler.value.forwardBytes(silence: TimeAmount(silence))
            return try NIOAsyncChannel<ByteBuffer, ByteBuffer>(wrappingChannelSynchronously: channel)
        }.get()
        try await stream.executeThenClose { inbound, outbound in
            try await outbound.write(ByteBuffer(bytes: encode([command])))
            for try await buffer in inbound where try !buffer.withUnsafeReadableBytes(receive) { return }
            let kind = try await channel.eventLoop.submit { [handler] in handler.value.failure }.get()
            throw ConnectionError(kind ?? .closedByPeer, address: address)
        }
    }

    /// Push messages (RESP3) that came since the last call, oldest first.
    package func drainPushes() async -> [RESPValue] {
        let taken = channel.eventLoop.submit { [handler] in handler.value.drainPushes() }
        return (try? await taken.get()) ?? []
    }

    /// The first error that the server sent while no command was waiting for a reply.
    package func unsolicitedError() async -> RESPServerError? {
        try? await channel.eventLoop.submit { [handler] in handler.value.unsolicitedError }.get()
    }

    /// Closes at once; harmless when it is closed already.
    package func close() async {
        channel.eventLoop.execute { [handler] in handler.value.fail(.alreadyClosed) }
        _ = try? await channel.closeFuture.get()
    }

    /// Closes without waiting.
    func abandon() {
        channel.close(promise: nil)
    }

    private func replies(to bytes: [UInt8], count: Int, deadline: ContinuousClock.Instant) async throws(ConnectionError)
        -> [RESPValue]
    {
        let batch = Batch(
            bytes: ByteBuffer(bytes: bytes),
            count: count,
            deadline: clock.eventLoopDeadline(for: deadline),
            started: .now(),
            promise: channel.eventLoop.makePromise()
        )
        do {
            return try await withTaskCancellationHandler {
                channel.eventLoop.execute { [handler] in handler.value.submit(batch) }
                return try await batch.promise.futureResult.get()
            } onCancel: {
                channel.eventLoop.execute { [handler] in handler.value.fail(.cancelled) }
            }
        } catch {
            throw error as? ConnectionError
                ?? ConnectionError(ConnectionError.Kind(error, host: address.host), address: address)
        }
    }
}
