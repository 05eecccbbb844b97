import ClusterModel
import Platform
import RESP
import SampleCluster
import ServerConnection
import Synchronization
import TestSupport

@testable import RepairExecution

/// Servers in memory that execute the commands of a few plans on a `SampleCluster`, and fail on request.
///
/// Gossip is instant, all keys are in one slot, and the time is virtual.
final class SimulatedServers: Sendable {
    /// What happens to a command that changes something.
    enum Fault: CaseIterable {
        case errorReply, requestLost, replyLost
        /// The reply is OK, but nothing changes, so the step's check fails.
        case noEffect
    }

    struct State {
        let clock: VirtualClock
        var cluster: SampleCluster
        var fault: Fault?
        /// The commands that change something, as `port: command`, in the order in which they were sent.
        var writes: [String] = []
        /// The servers' `timeout`.
        var idleTimeout: Duration?
        /// How long commands take, by name.
        var durations: [String: Duration] = [:]
        var pausedUntil: ContinuousClock.Instant?
        /// A client writes whenever no pause keeps it from doing so.
        var clientWrites = 0
        var ignoresPauses = false
    }

    let clock = VirtualClock()
    let state: Mutex<State>

    init(_ cluster: SampleCluster) { state = Mutex(State(clock: clock, cluster: cluster)) }

    var cluster: SampleCluster { state.withLock { $0.cluster } }
    var writes: [String] { state.withLock { $0.writes } }

    func connect(to endpoint: Endpoint) throws -> any RepairConnection {
        let member = cluster[endpoint.port]
        guard member.answers else { throw ConnectionError(.refused, address: .tcp(endpoint)) }
        return Connection(servers: self, endpoint: endpoint, isAuthenticated: member.requirepass.isEmpty)
    }

    private actor Connection: RepairConnection {
        private let servers: SimulatedServers
        private let endpoint: Endpoint
        private var isAuthenticated: Bool
        private var lastUse: ContinuousClock.Instant

        init(servers: SimulatedServers, endpoint: Endpoint, isAuthenticated: Bool) {
            self.servers = servers
            self.endpoint = endpoint
            self.isAuthenticated = isAuthenticated
            lastUse = servers.clock.now
        }

        func send(_ commands: [RESPCommand], deadline: ContinuousClock.Instant, permission: Permission)
            async throws(ConnectionError) -> [RESPValue]
        {
            let closed = ConnectionError(.closedByPeer, address: .tcp(endpoint))
            if let timeout = servers.state.withLock({ $0.idleTimeout }), servers.clock.now - lastUse > timeout {
                throw closed
            }
            var replies: [RESPValue] = []
            for command in commands {
                servers.clock.advance(by: servers.state.withLock { $0.durations[command.name] } ?? .zero)
                guard let reply = reply(to: command) else { throw closed }
                replies.append(reply)
            }
            lastUse = servers.clock.now
            return replies
        }

        func close() {}

        /// Nil if the connection is lost.
        private func reply(to command: RESPCommand) -> RESPValue? {
            let argv = command.argv.map { String(decoding: $0.bytes, as: UTF8.self) }
            let port = endpoint.port
            if command.name == "AUTH" {
                let password = servers.cluster[port].requirepass
                if password.isEmpty { return .failure("ERR AUTH called without any password configured") }
                guard argv.last == password else { return .failure("WRONGPASS invalid password") }
                isAuthenticated = true
                return .ok
            }
            guard isAuthenticated else { return .failure("NOAUTH Authentication required") }
            return servers.state.withLock { state in
                if state.pausedUntil.map({ $0 < servers.clock.now }) ?? true { state.clientWrites += 1 }
                if Permission.observe.allows(command) || command.name == "DUMP" { return state.answer(argv, at: port) }
                state.writes.append("\(port): \(command)")
                if state.fault == nil || state.fault == .replyLost { state.execute(argv, at: port) }
                return switch state.fault {
                case .errorReply: .failure("ERR simulated")
                case .requestLost, .replyLost: nil
                case .noEffect, nil: .ok
                }
            }
        }
    }
}

extension SimulatedServers.State {
    fileprivate func answer(_ argv: [String], at port: Int) -> RESPValue {
        var member = cluster[port]
        switch (argv[0], argv.dropFirst().first ?? "") {
        case ("INFO", _):
            member.infoLines = [
                "# Memory", "maxmemory:0", "# Persistence", "rdb_changes_since_last_save:\(clientWrites)",
                "# Commandstats", "cmdstat_set:calls=\(clientWrites)",
            ]
            return .text(cluster.info(of: member))
        case ("CLUSTER", "NODES"): return .text(cluster.nodes(seenBy: member))
        case ("CLUSTER", "MYID"): return .text(member.id.text)
        case ("CLUSTER", "INFO"): return .text("cluster_state:ok\r\ncluster_slots_assigned:16384")
        case ("CLUSTER", "COUNTKEYSINSLOT"): return .integer(Int64(member.keys))
        case ("CLUSTER", "GETKEYSINSLOT"): return .array((0..<member.keys).map { .text("key\($0)") })
        case ("CONFIG", "GET"):
            let value = ["requirepass": member.requirepass, "masterauth": member.masterauth][argv[2]]
            return .array(value.map { [.text(argv[2]), .text($0)] } ?? [])
        case ("SCAN", let cursor):
            let next = ((Int(cursor) ?? 0) + 1) % member.keys
            return .array([.text("\(next)"), .array([.text("key\(next)")])])
        case ("PTTL", _): return .integer(-1)
        case ("DUMP", _): return .text("payload")
        default: return .null
        }
    }

    fileprivate mutating func execute(_ argv: [String], at port: Int) {
        switch (argv[0], argv[1]) {
        case ("CONFIG", "SET"):
            if argv[2] == "requirepass" {
                cluster[port].requirepass = argv[3]
            } else {
                cluster[port].masterauth = argv[3]
            }
            if let master = master(of: port) {
                cluster[port].linkStatus = cluster[master].requirepass == cluster[port].masterauth ? "up" : "down"
            }
        case ("CLUSTER", "FAILOVER"):
            guard let old = master(of: port) else { return }
            (cluster[port].master, cluster[port].slots, cluster[old].slots) = (nil, cluster[old].slots, "")
            if cluster[old].answers { cluster[old].master = cluster[port].id }
        case ("CLUSTER", "FORGET"): cluster[port].forgotten.formUnion([NodeID(argv[2])].compactMap(\.self))
        case ("CLUSTER", "SETSLOT") where argv[3] == "NODE":
            let slot = SlotSet(text: argv[2]) ?? SlotSet()
            cluster[port].openSlots = []
            for (index, member) in cluster.members.enumerated() {
                let old = SlotSet(text: member.slots.replacing(" ", with: ",")) ?? SlotSet()
                let new = member.id.text == argv[4] ? old.union(slot) : old.subtracting(slot)
                cluster.members[index].slots = new.isEmpty ? "" : new.description.replacing(",", with: " ")
            }
        case ("CLUSTER", "SETSLOT"):
            cluster[port].openSlots = ["[\(argv[2])\(argv[3] == "IMPORTING" ? "-<-" : "->-")\(argv[4])]"]
        case ("MIGRATE", _):
            let count = argv.drop { $0 != "KEYS" }.count - 1
            cluster[port].keys -= count
            cluster[Int(argv[2]) ?? port].keys += count
        case ("CLIENT", "PAUSE") where !ignoresPauses: pausedUntil = clock.now + .milliseconds(Int(argv[2]) ?? 0)
        case ("CLIENT", "UNPAUSE"): pausedUntil = nil
        default: break
        }
    }

    private func master(of port: Int) -> Int? { cluster.members.first { $0.id == cluster[port].master }?.endpoint.port }
}

extension RESPValue {
    fileprivate static let ok = simpleString("OK")

    fileprivate static func text(_ text: String) -> RESPValue { .bulk(Array(text.utf8)) }
    fileprivate static func failure(_ line: String) -> RESPValue { .error(RESPServerError(line: line)) }
}
