import ClusterModel
import RESP

/// The record of one node's lease in the script cache of a server.
///
/// The cache has the properties that a lease needs: it holds no key, is in no file, is open to writes on a replica,
/// survives a promotion, and is empty after a restart. A mark is a script that is only a comment. It names both run IDs
/// and a period of the server's own clock, so it expires by itself, and means nothing on a replica that receives it
/// (Redis 6.2 replicates SCRIPT LOAD). Servers evict only the scripts of EVAL.
///
/// A single script can't be removed. The marks of a period are therefore numbered, and an odd count is a lease.
struct LeaseMarks: Sendable {
    private static let periodSeconds = 300
    /// The current period and three more, so that a lease lasts for 15 to 20 minutes.
    private static let periodCount = 4
    private static let marksPerQuery = 16
    /// A paused Redis 6.2 does not reply to SCRIPT.
    private static let timeout: Duration = .seconds(2)
    /// The most marks of one period that are read from a server.
    private static let markLimit = 1024

    /// The leased server or Sentinel.
    let node: NodeName
    let runID: String
    /// The server that stores the marks; a Sentinel has no script cache.
    let store: NodeName
    let storeRunID: String

    func isLeased(over connections: RepairConnections) async throws(RepairError) -> Bool {
        let period = try await currentPeriod(over: connections)
        return try await !count(in: period, over: connections).isMultiple(of: 2)
    }

    /// Begins, renews or ends the lease; call it under the `ClusterLock`.
    func setLeased(_ isLeased: Bool, over connections: RepairConnections) async throws(RepairError) {
        let first = try await currentPeriod(over: connections)
        var commands: [RESPCommand] = []
        for period in first..<first + Self.periodCount {
            let count = try await count(in: period, over: connections)
            guard count.isMultiple(of: 2) == isLeased else { continue }
            commands.append(RESPCommand("SCRIPT", "LOAD", .text(mark(count, in: period))))
        }
        guard !commands.isEmpty else { return }
        let replies = try await connections.sendAll(commands, to: store, within: Self.timeout)
        if let error = replies.compactMap(\.error).first {
            throw .node(.rejected(store, command: "SCRIPT LOAD", reply: error))
        }
    }

    private func mark(_ number: Int, in period: Int) -> String {
        "-- rcdoctor lease \(runID) \(storeRunID) \(period) \(number)"
    }

    private func count(in period: Int, over connections: RepairConnections) async throws(RepairError) -> Int {
        for first in stride(from: 0, to: Self.markLimit, by: Self.marksPerQuery) {
            let names = (first..<first + Self.marksPerQuery).map { SHA1.hex(mark($0, in: period).utf8) }
            let query = RESPCommand("SCRIPT", arguments: ["EXISTS"] + names.map { .text($0) })
            let reply = try await connections.send(query, to: store, within: Self.timeout)
            guard let found = reply.array else {
                throw .node(.queryFailed(store, command: "SCRIPT EXISTS", reply: reply.error))
            }
            if let missing = found.firstIndex(where: { $0.integer != 1 }) { return first + missing }
        }
        throw .node(.oversizedReply(store))
    }

    private func currentPeriod(over connections: RepairConnections) async throws(RepairError) -> Int {
        let reply = try await connections.send(RESPCommand("TIME"), to: store, within: Self.timeout)
        guard let seconds = reply.array?.first?.string.flatMap({ Int($0) }) else {
            throw .node(.queryFailed(store, command: "TIME", reply: reply.error))
        }
        return seconds / Self.periodSeconds
    }
}
