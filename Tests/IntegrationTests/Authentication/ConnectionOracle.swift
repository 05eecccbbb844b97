import ClusterModel
import Foundation
import RESP
import TestSupport

/// Closes the connections between real servers and Sentinels, and observes whether the new ones work.
///
/// The oracle reads no passwords, users or permissions.
struct ConnectionOracle {
    struct Observation {
        /// A value of the column `authentication.purpose`.
        let purpose: String
        let origin: TestServer
        let target: TestServer
        let works: Bool
    }

    let master: TestServer
    let replica: TestServer
    let sentinel: TestServer
    let peer: TestServer

    /// Observes each kind of connection, which changes roles and files, and stops both servers.
    func observe() async throws -> [Observation] {
        // The servers' command statistics must count a single Sentinel, and no replication.
        try peer.execute("SENTINEL", "REMOVE", "main")
        let replicates = try await replicates(replica, from: master)
        try replica.execute("REPLICAOF", "127.0.0.1", "1")
        async let monitorsMaster = monitors(master)
        let monitorsBoth = try await (replica: monitors(replica), master: monitorsMaster)
        let promotes = monitorsBoth.replica ? try await promotesReplica() : false
        try replica.execute("REPLICAOF", "NO", "ONE")
        let replicatesAfterFailover = try await self.replicates(master, from: replica)
        let agrees = try await reachesQuorum()
        return [
            Observation(purpose: "replication", origin: replica, target: master, works: replicates),
            Observation(purpose: "replication", origin: master, target: replica, works: replicatesAfterFailover),
            Observation(purpose: "sentinel_server", origin: sentinel, target: master, works: monitorsBoth.master),
            Observation(purpose: "sentinel_server", origin: sentinel, target: replica, works: promotes),
            Observation(purpose: "sentinel_peer", origin: sentinel, target: peer, works: agrees),
        ]
    }

    /// Whether the origin acknowledges a write over a new replication link.
    private func replicates(_ origin: TestServer, from target: TestServer) async throws -> Bool {
        try closeConnections(of: target)
        try origin.ask("REPLICAOF", "127.0.0.1", "\(target.port)")
        let offset = try target.info("master_repl_offset").flatMap { Int($0) } ?? 0
        func handshakes() -> Int { origin.log.components(separatedBy: "connect for SYNC fired").count }
        let earlierHandshakes = handshakes()
        return try await outcome(of: "replication") {
            try target.execute("SET", "key", "value")
            if let acknowledged = try target.info("slave0")?.number(named: "offset"), acknowledged > offset {
                return true
            }
            // Without REPLCONF the link stays up, and the replica never acknowledges a write.
            let isRejected = try count("rejected_calls", of: "replconf", on: target) > 0
            return isRejected || handshakes() > earlierHandshakes + 2 ? false : nil
        }
    }

    /// Whether the server runs all of the Sentinel's periodic commands over new connections.
    private func monitors(_ server: TestServer) async throws -> Bool {
        try closeConnections(of: server)
        let closed = ContinuousClock.now
        let commands = ["ping", "info", "subscribe", "publish"]
        return try await outcome(of: "monitoring") {
            if try commands.contains(where: { try count("rejected_calls", of: $0, on: server) > 0 }) { return false }
            let hasRunAll = try commands.allSatisfy { try count("calls", of: $0, on: server) > 0 }
            let hasInfo = try hasEvent("info-refresh", in: server == master ? "MASTER" : "REPLICAS", since: closed)
            return hasRunAll && hasInfo ? true : nil
        }
    }

    private func promotesReplica() async throws -> Bool {
        try await wait(for: "the failover to start") { try sentinel.ask("SENTINEL", "FAILOVER", "main").isOK }
        return try await outcome(of: "the promotion") {
            if try replica.info("role") == "master" { return true }
            return try replica.info("errorstat_EXECABORT") == nil ? nil : false
        }
    }

    /// Whether the peer replies to PING, and confirms over a new connection that the master is down.
    private func reachesQuorum() async throws -> Bool {
        try peer.ask("CLIENT", "KILL", "TYPE", "normal")
        // Either server may be the master by now. A Sentinel looks up the master by address, and ignores its name.
        for server in [master, replica] {
            server.kill()
            try peer.execute("SENTINEL", "MONITOR", "\(server.port)", "127.0.0.1", "\(server.port)", "2")
            try peer.execute("SENTINEL", "SET", "\(server.port)", "down-after-milliseconds", "100")
        }
        try sentinel.execute("SENTINEL", "SET", "main", "down-after-milliseconds", "1000")
        let closed = ContinuousClock.now
        var asksSince = closed
        return try await outcome(of: "the quorum") {
            let flags = try field("flags", in: "MASTER") ?? ""
            if flags.contains("o_down"), try hasEvent("last-ok-ping-reply", in: "SENTINELS", since: closed) {
                return true
            }
            let isTilted = try [sentinel, peer].contains { try $0.info("sentinel_tilt") == "1" }
            if isTilted || !flags.contains("s_down") { asksSince = .now }
            // The Sentinel asks at least once a second, and reports no refusal.
            return asksSince.duration(to: .now) > .seconds(5) ? false : nil
        }
    }

    /// Polls until the probe returns a value; an error is retried, because a Sentinel closes client connections.
    private func outcome(of event: String, probe: () throws -> Bool?) async throws -> Bool {
        var result: Bool?
        try await wait(for: "\(event) to succeed or fail") {
            result = try? probe()
            return result != nil
        }
        return result == true
    }

    private func closeConnections(of server: TestServer) throws {
        let kills = ["normal", "pubsub", "replica"].map { ["CLIENT", "KILL", "TYPE", $0] }
        try server.askAll(kills + [["CONFIG", "RESETSTAT"]])
    }

    private func count(_ counter: String, of command: String, on server: TestServer) throws -> Int {
        let lines = try server.ask("INFO", "commandstats").string?.split(whereSeparator: \.isNewline) ?? []
        return lines.first { $0.hasPrefix("cmdstat_\(command):") }?.number(named: counter) ?? 0
    }

    /// A field of the only entry in the reply to SENTINEL MASTER, REPLICAS or SENTINELS.
    private func field(_ name: String, in subcommand: String) throws -> String? {
        let reply = try sentinel.ask("SENTINEL", subcommand, "main")
        return (subcommand == "MASTER" ? reply : reply.array?.first)?[name]?.string
    }

    /// Whether a field with an age in milliseconds has been reset since the given time.
    private func hasEvent(_ name: String, in subcommand: String, since start: ContinuousClock.Instant) throws -> Bool {
        let elapsed = start.duration(to: .now)
        // An age of 0 also stands for an event that has never happened.
        guard let age = try field(name, in: subcommand).flatMap({ Int($0) }), age > 0 else { return false }
        return .milliseconds(age) < elapsed
    }
}

extension StringProtocol {
    /// A number in an INFO line of the form `field:name=1,other=2`.
    fileprivate func number(named name: String) -> Int? {
        let pair = split { ":,".contains($0) }.first { $0.hasPrefix("\(name)=") }
        return pair.flatMap { Int($0.dropFirst(name.count + 1)) }
    }
}
