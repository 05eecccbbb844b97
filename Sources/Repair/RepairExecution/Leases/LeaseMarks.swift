import ClusterModel
import Foundation
import Platform
import RESP

/// The record of one node's lease in the script cache of a server.
///
/// The cache has the properties that a lease needs: it holds no key, is in no file, is open to writes on a replica,
/// survives a promotion, and is empty after a restart. A mark is a script that is only a comment. It names both run IDs
/// and a period of the server's own clock, so it expires by itself, and means nothing on a replica that receives it
/// (Redis 6.2 replicates SCRIPT LOAD). Servers evict only the scripts of EVAL.
///
/// A single script can't be removed. The marks of a period are therefore numbered, and an odd count is a lease. A
/// drain that has finished adds two marks for that count: one shows that the lease has an owner, and one names it.
struct LeaseMarks: Sendable {
    enum State {
        case free
        /// The drain is unfinished, or is that of this host and user.
        case leased
        case leasedByOther
    }

    /// The host and the state directory from which this process runs; nothing in a loop of commands shows more.
    private static let owner: String = {
        let bootID = (try? String(contentsOfFile: "/proc/sys/kernel/random/boot_id", encoding: .utf8)) ?? ""
        let hostName = (try? String(contentsOfFile: "/proc/sys/kernel/hostname", encoding: .utf8)) ?? ""
        return SHA1.hex([bootID, hostName, StateDirectory.url()?.path ?? ""].joined(separator: " ").utf8)
    }()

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

    func state(over connections: RepairConnections) async throws(RepairError) -> State {
        let period = try await currentPeriod(over: connections)
        let count = try await count(in: period, over: connections)
        if count.isMultiple(of: 2) { return .free }
        let found = try await exist(ownerMarks(count, in: period), over: connections)
        return found == [true, false] ? .leasedByOther : .leased
    }

    /// Begins, renews or ends the lease; call it under the `ClusterLock`.
    ///
    /// - Parameter isOwned: whether no other host or user may drain the node until the lease ends.
    func setLeased(_ isLeased: Bool, isOwned: Bool, over connections: RepairConnections) async throws(RepairError) {
        let first = try await currentPeriod(over: connections)
        var marks: [String] = []
        for period in first..<first + Self.periodCount {
            var count = try await count(in: period, over: connections)
            if count.isMultiple(of: 2) == isLeased {
                marks.append(mark(count, in: period))
                count += 1
            }
            // The name comes first, so that the owner is never locked out.
            if isOwned { marks += ownerMarks(count, in: period).reversed() }
        }
        guard !marks.isEmpty else { return }
        let commands = marks.map { RESPCommand("SCRIPT", "LOAD", .text($0)) }
        let replies = try await connections.sendAll(commands, to: store, within: Self.timeout)
        if let error = replies.compactMap(\.error).first {
            throw .node(.rejected(store, command: "SCRIPT LOAD", reply: error))
        }
    }

    private func mark(_ number: Int, in period: Int) -> String {
        "-- rcdoctor lease \(runID) \(storeRunID) \(period) \(number)"
    }

    private func ownerMarks(_ count: Int, in period: Int) -> [String] {
        let owned = mark(count, in: period) + " owned"
        return [owned, "\(owned) by \(Self.owner)"]
    }

    private func count(in period: Int, over connections: RepairConnections) async throws(RepairError) -> Int {
        for first in stride(from: 0, to: Self.markLimit, by: Self.marksPerQuery) {
            let marks = (first..<first + Self.marksPerQuery).map { mark($0, in: period) }
            if let missing = try await exist(marks, over: connections).firstIndex(of: false) { return first + missing }
        }
        throw .node(.oversizedReply(store))
    }

    private func exist(_ marks: [String], over connections: RepairConnections) async throws(RepairError) -> [Bool] {
        let query = RESPCommand("SCRIPT", arguments: ["EXISTS"] + marks.map { .text(SHA1.hex($0.utf8)) })
        let reply = try await connections.send(query, to: store, within: Self.timeout)
        guard let found = reply.array else {
            throw .node(.queryFailed(store, command: "SCRIPT EXISTS", reply: reply.error))
        }
        return found.map { $0.integer == 1 }
    }

    private func currentPeriod(over connections: RepairConnections) async throws(RepairError) -> Int {
        let reply = try await connections.send(RESPCommand("TIME"), to: store, within: Self.timeout)
        guard let seconds = reply.array?.first?.string.flatMap({ Int($0) }) else {
            throw .node(.queryFailed(store, command: "TIME", reply: reply.error))
        }
        return seconds / Self.periodSeconds
    }
}
