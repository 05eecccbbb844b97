import ClusterModel
import Platform
import RESP
import ServerConnection

/// Connections to many nodes, with a bound on the sockets that are open at once.
///
/// A connection is kept for reuse until its permit is needed: a small cluster uses one connection per node, a large one
/// is queried in parts.
actor ConnectionPool {
    private let access: ClusterAccess
    nonisolated var clock: any MonotonicClock { access.clock }
    private let limit: Int
    private var open = 0
    /// Idle connections, least recently used first; each holds a permit.
    private var idle: [(node: Endpoint, connection: ServerConnection)] = []
    private var waiting: [CheckedContinuation<Void, Never>] = []

    /// - Parameter limit: the most sockets that are open at once; nil for that of `access`.
    init(_ access: ClusterAccess, limit: Int? = nil) {
        self.access = access
        self.limit = limit ?? max(1, access.maxConnections)
    }

    /// Acquires a permit for one socket, waiting if none is free.
    ///
    /// - Returns: whether it had to wait.
    @discardableResult
    func acquirePermit() async -> Bool {
        if open < limit {
            open += 1
            return false
        }
        if !idle.isEmpty {
            // Its permit goes to the caller.
            await idle.removeFirst().connection.close()
            return false
        }
        await withCheckedContinuation { waiting.append($0) }
        return true
    }

    /// Releases the permit of a closed socket.
    func releasePermit() {
        if waiting.isEmpty {
            open -= 1
        } else {
            waiting.removeFirst().resume()
        }
    }

    /// Returns a connection to the pool; the caller must hold a permit.
    func keep(_ connection: ServerConnection, to node: Endpoint) async {
        if waiting.isEmpty, !Task.isCancelled {
            idle.append((node, connection))
        } else {
            await connection.close()
            releasePermit()
        }
    }

    func closeAll() async {
        for entry in idle {
            await entry.connection.close()
            releasePermit()
        }
        idle = []
    }

    /// Runs `body` on a pooled connection, sending AUTH first if it is new; nil if cancelled or unable to connect.
    nonisolated func withConnection<Result: Sendable>(
        to node: Endpoint,
        until deadline: ContinuousClock.Instant,
        body: (ServerConnection) async -> Result?
    ) async -> Result? {
        let kept = await removeIdle(node)
        let queued = clock.now
        if kept == nil { await acquirePermit() }
        // Time in the queue doesn't count against the node.
        let deadline = deadline + queued.duration(to: clock.now)
        guard !Task.isCancelled, let connection = await reuseOrConnect(kept, for: node, until: deadline) else {
            await releasePermit()
            return nil
        }
        let result = await body(connection)
        await keep(connection, to: node)
        return result
    }

    /// Sends commands on a pooled connection; nil unless all of them are answered.
    nonisolated func send(_ commands: [RESPCommand], to node: Endpoint, until deadline: ContinuousClock.Instant) async
        -> [RESPValue]?
    {
        await withConnection(to: node, until: deadline) { try? await $0.send(commands, deadline: deadline) }
    }

    /// The idle connection to a node; its permit goes to the caller.
    private func removeIdle(_ node: Endpoint) -> ServerConnection? {
        guard let place = idle.firstIndex(where: { $0.node == node }) else { return nil }
        return idle.remove(at: place).connection
    }

    private nonisolated func reuseOrConnect(
        _ kept: ServerConnection?,
        for node: Endpoint,
        until deadline: ContinuousClock.Instant
    ) async -> ServerConnection? {
        if let kept { return kept }
        guard let connection = try? await access.connect(to: node, deadline: deadline) else { return nil }
        for command in access.authentication(for: node) {
            _ = try? await connection.send([command], deadline: deadline)
        }
        return connection
    }
}
