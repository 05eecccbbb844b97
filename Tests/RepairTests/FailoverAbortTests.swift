import ClusterModel
import Nodes
import RESP
import SampleCluster
import ServerConnection
import Synchronization
import TestSupport
import Testing

@testable import Gate
@testable import RepairExecution
@testable import RepairPlanning

@Suite struct FailoverAbortTests {
    private static let abortAndPause = ["MULTI", "FAILOVER ABORT", "CLIENT PAUSE 600000 WRITE", "EXEC"]
    private static let closeHandshake = "CLIENT KILL ID 7"

    /// What the target reports in INFO.
    enum Target: String {
        case replica = "role:slave"
        case promoted = "role:master\r\nmaster_replid2:aaaa"
        case restarted = "role:master\r\nmaster_replid2:0000"
    }

    /// A master on port 9001 that is in the handshake of a FAILOVER, and its target on port 9004.
    private final class StalledGroup: Sendable {
        private static let master = [
            "role:slave", "master_host:127.0.0.1", "master_port:9004", "master_replid:aaaa",
            "master_failover_state:failover-in-progress",
        ]

        /// The states of the target, one for each INFO; afterwards it does not answer INFO.
        let targetStates: Mutex<[Target]>
        /// The commands that change a server, in the order in which they were sent.
        let writes = Mutex<[String]>([])

        init(targetStates: [Target]) { self.targetStates = Mutex(targetStates) }

        func reply(to command: RESPCommand, at port: Int) -> RESPValue? {
            switch command.description {
            case "PING":
                return .simpleString("PONG")
            case "CLIENT LIST TYPE normal":
                return .bulk(Array("id=5 flags=N cmd=get\nid=7 flags=N cmd=replconf\n".utf8))
            case "INFO replication" where port == 9001:
                return .bulk(Array(Self.master.joined(separator: "\r\n").utf8))
            case "INFO replication":
                return targetStates.withLock { $0.isEmpty ? nil : .bulk(Array($0.removeFirst().rawValue.utf8)) }
            default:
                writes.withLock { $0.append(command.description) }
                return command.name == "EXEC" ? .array([.simpleString("OK")]) : .simpleString("OK")
            }
        }
    }

    private struct Connection: RepairConnection {
        let group: StalledGroup
        let endpoint: Endpoint

        func send(_ commands: [RESPCommand], deadline: ContinuousClock.Instant, permission: Permission)
            async throws(ConnectionError) -> [RESPValue]
        {
            let replies = commands.compactMap { group.reply(to: $0, at: endpoint.port) }
            guard replies.count == commands.count else { throw ConnectionError(.closedByPeer, address: .tcp(endpoint)) }
            return replies
        }

        func close() {}
    }

    /// Returns the outcome as text, and the commands that have changed a server.
    private func abort(targetStates: [Target]) async throws -> (outcome: String, writes: [String]) {
        let cluster = try SampleCluster()
        let group = StalledGroup(targetStates: targetStates)
        var access = ClusterAccess()
        access.options.clock = VirtualClock()
        let connections = RepairConnections(access: access, examination: try Examining(cluster).examination) {
            _,
            endpoint,
            _ in Connection(group: group, endpoint: endpoint)
        }
        let action = Action([.text("FAILOVER"), .text("TO"), .text("127.0.0.1"), .text("9004")])
        var step = RepairStep(request: .request(.failover), on: NodeName(cluster[9001].name), title: "", action: action)
        step.verification.checks = [Condition(NodeName(cluster[9004].name), kind: .isMaster)]

        let outcome = try await #require(FailoverAbort(of: step, connections: connections)).run()
        let text = if case .failed(let rollback) = outcome { rollback.description } else { "\(outcome)" }
        return (text, group.writes.withLock { $0 })
    }

    @Test(arguments: [Target.replica, .restarted])
    func `the old master resumes writes if the target has not been promoted`(state: Target) async throws {
        let result = try await abort(targetStates: [.replica, state])
        #expect(result.outcome.contains("127.0.0.1:9001 is the master again"))
        #expect(result.writes == Self.abortAndPause + [Self.closeHandshake, "CLIENT UNPAUSE"])
    }

    @Test func `the old master follows a target that was promoted despite the abort`() async throws {
        let result = try await abort(targetStates: [.replica, .promoted])
        let demotion = ["REPLICAOF 127.0.0.1 9004", "CLIENT UNPAUSE"]
        #expect(result.outcome == "promoted")
        #expect(result.writes == Self.abortAndPause + [Self.closeHandshake] + demotion)
    }

    @Test func `the old master stays a paused master if the target stops responding after the abort`() async throws {
        let result = try await abort(targetStates: [.replica])
        #expect(result.outcome.contains("writes to 127.0.0.1:9001 stay paused for 10 minutes"))
        #expect(result.writes == Self.abortAndPause + [Self.closeHandshake])
    }

    @Test(arguments: [([], "--gone 127.0.0.1:9004"), ([Target.promoted], "promoted")])
    func `nothing is aborted if the target may be the master already`(states: [Target], outcome: String) async throws {
        let result = try await abort(targetStates: states)
        #expect(result.outcome.contains(outcome))
        #expect(result.writes.isEmpty)
    }
}
