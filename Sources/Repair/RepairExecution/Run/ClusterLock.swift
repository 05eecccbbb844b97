import ClusterModel
package import Examination
import Facts
import Foundation
package import Nodes
import Platform
import RESP
import Samples

/// Keeps two rcdoctor processes, on any hosts, from operating on one cluster at the same time.
///
/// The lock is a connection name (CLIENT SETNAME) on every reachable node, so it writes no key, works in cluster mode,
/// and is released when the process exits. A process first sets its names as a claim, then looks for other names
/// (CLIENT LIST), so at least one of two processes sees the other. A lock beats every claim, and an earlier claim beats
/// a later claim; the winner waits until the later claim is withdrawn. A node that only one of the two processes can
/// reach provides no protection.
///
/// The connections of a host that lost power stay open for minutes, so a holder that sends no heartbeat is ignored.
package actor ClusterLock {
    /// The lock under which the current task changes servers.
    @TaskLocal package static var current: ClusterLock?

    private static let heartbeatInterval: Duration = .milliseconds(500)
    /// A holder that has been idle on all nodes for this long has lost the lock.
    private static let expiry: Duration = .seconds(30)
    /// The longest idle time after which a holder can still rely on its lock.
    private static let safeIdleTime: Duration = .seconds(20)

    private let connections: RepairConnections
    private let nodes: [NodeName]
    private let me: LockHolder
    private var heartbeat: Task<Void, Never>?
    private var lastHeartbeat: ContinuousClock.Instant
    private var mayHaveExpired = false

    private init(connections: RepairConnections, nodes: [NodeName], me: LockHolder) {
        self.connections = connections
        self.nodes = nodes
        self.me = me
        lastHeartbeat = connections.clock.now
    }

    /// Takes the lock on all nodes that responded to the scan.
    ///
    /// - Throws: `RepairError` if another process holds the lock, or a node refuses CLIENT or can't be reached.
    package static func acquire(access: ClusterAccess, examination: Examination) async throws -> ClusterLock {
        let lock = ClusterLock(
            connections: RepairConnections(access: access, examination: examination),
            nodes: examination.sample.nodes.filter { $0.state == .answered }.map(\.name).sorted(),
            me: LockHolder(
                host: ProcessInfo.processInfo.hostName,
                processID: Int(ProcessInfo.processInfo.processIdentifier),
                since: Int64(Date.now.timeIntervalSince1970 * 1000)
            )
        )
        do {
            try await lock.acquire()
        } catch {
            await lock.release()
            throw error
        }
        return lock
    }

    /// Closes the connections, which releases the lock.
    package func release() async {
        heartbeat?.cancel()
        heartbeat = nil
        await connections.close()
    }

    /// Throws if another process took the lock while this process was suspended or disconnected.
    func confirm() async throws(RepairError) {
        guard mayHaveExpired || connections.clock.now - lastHeartbeat > Self.safeIdleTime else { return }
        let rival: LockHolder?
        do {
            try await setClientNames(to: .lock)
            rival = try await otherHolders().first?.holder
        } catch {
            throw .lock(.notRenewed(error))
        }
        if let rival {
            throw .lock(.lost(rival: rival))
        }
        mayHaveExpired = false
    }

    private func acquire() async throws {
        try await setClientNames(to: .claim)
        let deadline = connections.clock.now + .seconds(10)
        while true {
            let others = try await otherHolders()
            if let holder = others.first(where: { $0.state == .lock || $0.holder.precedes(me) })?.holder {
                throw RepairError.lock(.held(holder, expiry: Self.expiry))
            }
            guard let rival = others.first?.holder else { break }
            guard connections.clock.now < deadline else { throw RepairError.lock(.held(rival, expiry: Self.expiry)) }
            try await connections.clock.sleep(for: .milliseconds(100))
        }
        try await setClientNames(to: .lock)
        heartbeat = Task { _ = try? await onAllNodes { await self.keepAlive($0) } }
    }

    /// Names the connections.
    private func setClientNames(to state: LockHolder.State) async throws {
        _ = try await onAllNodes { [connections, me] node in
            let command = RESPCommand("CLIENT", "SETNAME", .text(me.name(state)))
            let reply = try await connections.send(command, to: node, lane: .lock)
            if let error = reply.error {
                throw RepairError.lock(.denied(node, command: "CLIENT SETNAME", reply: error))
            }
            return ()
        }
    }

    /// The connections of the other processes that are alive.
    private func otherHolders() async throws -> [LockHolder.Connection] {
        let others = try await otherConnections()
        if others.allSatisfy({ $0.idleTime < Self.expiry }) { return others }
        // A server that was blocked until now has yet to read the heartbeats.
        try await connections.clock.sleep(for: Self.heartbeatInterval * 2)
        return try await otherConnections().filter { $0.idleTime < Self.expiry }
    }

    private func otherConnections() async throws -> [LockHolder.Connection] {
        let all = try await onAllNodes { [connections] node in
            let query = RESPCommand("CLIENT", "LIST")
            let reply = try await connections.send(query, to: node, lane: .lock, within: Self.safeIdleTime)
            if let error = reply.error {
                throw RepairError.lock(.denied(node, command: "CLIENT LIST", reply: error))
            }
            return LockHolder.connections(in: Data(reply.bytes ?? []))
        }
        return all.joined().filter { $0.holder != me }
    }

    /// Prevents an idle timeout; each node has its own loop, so that a slow node does not delay the others.
    private func keepAlive(_ node: NodeName) async {
        // Use SETNAME rather than PING, because a reopened connection has no name.
        let command = RESPCommand("CLIENT", "SETNAME", .text(me.name(.lock)))
        while await connections.clock.wait(for: Self.heartbeatInterval) {
            // A timeout closes the connection, so it must outlast a command that blocks the server.
            let reply = try? await connections.send(command, to: node, lane: .lock, within: .seconds(120))
            guard reply != nil else { continue }
            if connections.clock.now - lastHeartbeat > Self.safeIdleTime { mayHaveExpired = true }
            lastHeartbeat = connections.clock.now
        }
    }

    private func onAllNodes<Value: Sendable>(
        _ work: @escaping @Sendable (NodeName) async throws -> Value
    ) async throws -> [Value] {
        try await withThrowingTaskGroup(of: Value.self) { group in
            for node in nodes { group.addTask { try await work(node) } }
            var values: [Value] = []
            for try await value in group { values.append(value) }
            return values
        }
    }
}
