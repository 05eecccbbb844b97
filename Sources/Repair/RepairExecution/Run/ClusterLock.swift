package import Examination
import Foundation
package import Nodes
import RESP

/// Keeps two rcdoctor processes, on any hosts, from operating on one cluster at the same time.
///
/// The lock is the name of one connection to every node that answers (CLIENT SETNAME), and lasts as long as these
/// connections: no key is written, it works in cluster mode, and it ends with its process. First all names are
/// set as a claim, then every node is asked for the names of others (CLIENT LIST), so that of two processes at least
/// one sees the other. A lock beats every claim, and an earlier claim beats a later one; a process that sees a later
/// claim waits until it is withdrawn. A node that only one of the two can reach protects nothing.
package actor ClusterLock {
    private let connections: RepairConnections
    private let nodes: [String]
    private let me: LockHolder
    private var heartbeat: Task<Void, Never>?

    private init(connections: RepairConnections, nodes: [String], me: LockHolder) {
        self.connections = connections
        self.nodes = nodes
        self.me = me
    }

    /// Takes the lock on all nodes that answered the scan.
    ///
    /// - Throws: `JournalError` if another process holds the lock or a node refuses the CLIENT commands;
    ///   `RepairError` if a node can't be reached.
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

    /// Closes the connections, and with them the lock.
    package func release() async {
        heartbeat?.cancel()
        heartbeat = nil
        await connections.close()
    }

    private func acquire() async throws {
        try await setClientNames(to: .claim)
        let deadline = ContinuousClock.now + .seconds(10)
        while true {
            let others = try await otherHolders()
            if let holder = others.first(where: { $0.state == .lock || $0.holder.precedes(me) })?.holder {
                throw JournalError(Self.refusal(holder))
            }
            guard let rival = others.first?.holder else { break }
            guard ContinuousClock.now < deadline else { throw JournalError(Self.refusal(rival)) }
            try await Task.sleep(for: .milliseconds(100))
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
                throw JournalError(Self.permissionDenied("CLIENT SETNAME", on: node, error: error))
            }
            return ()
        }
    }

    private func otherHolders() async throws -> [(state: LockHolder.State, holder: LockHolder)] {
        let all = try await onAllNodes { [connections] node in
            let reply = try await connections.send(RESPCommand("CLIENT", "LIST"), to: node, lane: .lock)
            if let error = reply.error {
                throw JournalError(Self.permissionDenied("CLIENT LIST", on: node, error: error))
            }
            return LockHolder.all(in: reply.string ?? "")
        }
        return all.joined().filter { $0.holder != me }
    }

    /// Keeps a server from closing the connection as idle; each node has its own loop, so that a slow one delays no other.
    private func keepAlive(_ node: String) async {
        // SETNAME rather than PING: a connection that was lost and made again has no name.
        let command = RESPCommand("CLIENT", "SETNAME", .text(me.name(.lock)))
        while (try? await Task.sleep(for: .milliseconds(500))) != nil {
            // A timeout closes the connection, so it must outlast a command that blocks the server.
            _ = try? await connections.send(command, to: node, lane: .lock, within: .seconds(120))
        }
    }

    private func onAllNodes<Value: Sendable>(
        _ work: @escaping @Sendable (String) async throws -> Value
    ) async throws -> [Value] {
        try await withThrowingTaskGroup(of: Value.self) { group in
            for node in nodes { group.addTask { try await work(node) } }
            var values: [Value] = []
            for try await value in group { values.append(value) }
            return values
        }
    }

    private static func refusal(_ holder: LockHolder) -> String {
        let since = Date(timeIntervalSince1970: Double(holder.since) / 1000).formatted(.iso8601)
        return "another rcdoctor fix is running on this cluster: process \(holder.processID) on \(holder.host), "
            + "since \(since). Try again when it has finished. Nothing was changed."
    }

    private static func permissionDenied(_ command: String, on node: String, error: RESPServerError) -> String {
        "\(node) rejected \(command), which rcdoctor needs to prevent concurrent repairs: \(error). Grant the "
            + "user +client|setname +client|list on that node. Nothing was changed."
    }
}
