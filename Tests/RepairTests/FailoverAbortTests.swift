import ClusterModel
import Nodes
import RESP
import SampleCluster
import ServerConnection
import Synchronization
import TestSupport
import Testing

@testable import RepairExecution
@testable import RepairPlanning

@Suite struct FailoverAbortTests {
    private static let abortAndPause = ["MULTI", "FAILOVER ABORT", "CLIENT PAUSE 15000 WRITE", "EXEC"]
    private static let demotion = "REPLICAOF 127.0.0.1 9004"

    /// A master on port 9001 that is in the handshake of a FAILOVER, and its target on port 9004.
    private final class StalledGroup: Sendable {
        /// The roles that the target reports, one for each query; afterwards it does not respond.
        let targetRoles: Mutex<[String]>
        /// The commands that change the master, in the order in which they were sent.
        let writes = Mutex<[String]>([])

        init(targetRoles: [String]) { self.targetRoles = Mutex(targetRoles) }

        func reply(to command: RESPCommand, at port: Int) -> RESPValue? {
            if command.name == "PING" { return .simpleString("PONG") }
            guard command.name == "INFO" else {
                writes.withLock { $0.append(command.description) }
                return command.name == "EXEC" ? .array([.simpleString("OK")]) : .simpleString("OK")
            }
            let handshake = "master_host:127.0.0.1\r\nmaster_port:9004\r\nmaster_failover_state:failover-in-progress"
            if port == 9001 { return .bulk(Array("role:slave\r\n\(handshake)".utf8)) }
            return targetRoles.withLock { $0.isEmpty ? nil : .bulk(Array("role:\($0.removeFirst())".utf8)) }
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

    /// Returns the outcome as text, and the commands that have changed the master.
    private func abort(targetRoles: [String]) async throws -> (outcome: String, writes: [String]) {
        let cluster = try SampleCluster()
        let group = StalledGroup(targetRoles: targetRoles)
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

    @Test func `the old master takes writes again once the target has remained a replica`() async throws {
        let result = try await abort(targetRoles: ["slave", "slave", "slave"])
        #expect(result.outcome.contains("127.0.0.1:9001 is the master again"))
        #expect(result.writes == Self.abortAndPause + ["CLIENT UNPAUSE"])
    }

    @Test(arguments: [["slave", "master", "master"], ["slave", "slave", "master"]])
    func `the old master follows a target that was promoted despite the abort`(roles: [String]) async throws {
        let result = try await abort(targetRoles: roles)
        #expect(result.outcome == "promoted")
        #expect(result.writes == Self.abortAndPause + [Self.demotion, "CLIENT UNPAUSE"])
    }

    @Test(arguments: [["slave"], ["slave", "slave"]])
    func `the old master takes no writes if the target stops responding`(roles: [String]) async throws {
        let result = try await abort(targetRoles: roles)
        #expect(result.outcome.contains("--gone 127.0.0.1:9004"))
        #expect(result.writes == Self.abortAndPause + [Self.demotion, "CLIENT UNPAUSE"])
    }

    @Test(arguments: [([], "no server accepts writes"), (["master"], "promoted")])
    func `nothing is aborted if the target may be the master already`(roles: [String], outcome: String) async throws {
        let result = try await abort(targetRoles: roles)
        #expect(result.outcome.contains(outcome))
        #expect(result.writes.isEmpty)
    }
}
