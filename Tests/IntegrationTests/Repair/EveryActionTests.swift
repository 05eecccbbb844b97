import ClusterModel
import Deployment
import Examination
import Foundation
import Gate
import Nodes
import RESP
import RuleFormat
import TestSupport
import Testing

@testable import RepairExecution
@testable import RepairPlanning

extension RealClusters {

    /// Sends every kind of action as a repair does, without the gate, to masters that have replicas.
    @Suite struct EveryActionTests {
        @Test(
            "no action makes a server exit",
            arguments: [ServerExecutable.redis62, .redis88, .valkey91].filter(\.isHere)
        )
        func everyAction(executable: ServerExecutable) async throws {
            var kinds: Set<ActionKind> = []
            try await TestCluster.withDaemons(nodes: 6, topology: .cluster, executables: [executable.path]) { cluster in
                var sender = try await ActionSender(in: cluster)
                try await sendClusterActions(by: &sender, in: cluster)
                kinds.formUnion(sender.kinds)
            }
            try await TestCluster.withDaemons(
                nodes: 2,
                topology: .replication(sentinels: 3),
                executables: [executable.path],
                settings: { _ in ["repl-ping-replica-period 1"] }
            ) { group in
                var sender = try await ActionSender(in: group)
                try await sendServerActions(by: &sender, in: group, executable: executable)
                try await sendReplicationActions(by: &sender, in: group)
                kinds.formUnion(sender.kinds)
            }
            #expect(kinds == Set(ActionKind.allCases))
        }

        private func sendClusterActions(by sender: inout ActionSender, in cluster: TestCluster) async throws {
            let (owner, other) = try cluster.ownerAndOther(of: 0)
            let replica = try #require(try cluster.shards().first { $0.master == owner }?.replicas.first)
            let (source, target) = try (peer(owner, in: cluster), peer(other, in: cluster))
            let slots = SlotSet(range: 0...2)
            try owner.execute("SET", TestCluster.key(inSlot: 3), "value")

            try await sender.send(.openSlots(slots, isImporting: true, peer: source.id), to: other)
            try await sender.send(.openSlots(slots, isImporting: false, peer: target.id), to: owner)
            for master in [owner, other] { try await sender.send(.closeSlots(slots), to: master) }
            try await sender.send(.assignSlot(0, source.id), to: owner)
            try await sender.send(
                .move(SlotMove(.slots, slots: SlotSet(range: 3...4), source: source, target: target)),
                to: owner
            )
            try await sender.send(.addSlots(slots), after: [.deleteSlots(slots)], to: owner)
            try await sender.send(.addSlotRange(0...2), to: owner, mayBeRejected: true)
            try await sender.send(.bumpEpoch, to: owner)
            try await sender.send(.saveNodesConf, to: owner)
            try await sender.send(.meet(target.address, busPort: nil), to: owner)
            try await sender.send(.replicate(source.id), to: replica)
            try await sender.send(.forget(try #require(NodeID(String(repeating: "a", count: 40)))), to: owner)
            // The servers reject these for a master that has keys or peers.
            for action in [Action.setEpoch(99), .flushSlots, .reset(isHard: false)] {
                try await sender.send(action, to: other, mayBeRejected: true)
            }
            try await sender.send(.failover(.coordinated), to: replica)
            try await wait(for: "the failover") { try replica.info("role") == "master" }
            try sender.expectAllRunning()
        }

        private func sendServerActions(
            by sender: inout ActionSender,
            in group: TestCluster,
            executable: ServerExecutable
        )
            async throws
        {
            let code = "#!lua name=library\nredis.register_function('one', function() return 1 end)"
            let accepted: [Action] = [
                .set("maxmemory-samples", .text("7")), .setUser("app", rules: .plain("on")), .deleteUser("app"),
                .rewriteConfig, .unpause, .flushScripts, .erase(.plain("FLUSHALL")), .unknown(.plain("PING")),
                .saveCopy, .saveKeys, .clearFile(.rdb), .clearFile(.aof), .disconnectSubscribers,
            ]
            for action in accepted { try await sender.send(action, to: group[0]) }
            // There is no aclfile and no script, and Redis 6.2 has no functions.
            let others: [Action] = [
                .saveUsers, .killScript(isFunction: false), .loadLibrary(.text(code)), .deleteLibrary("library"),
            ]
            for action in others { try await sender.send(action, to: group[0], mayBeRejected: true) }

            let replica = group[1]
            try await sender.send(.shutDown(.plain("SHUTDOWN", "NOSAVE")), to: replica, mayBeRejected: true)
            try await wait(for: "the exit") { replica.processID == nil }
            let start = StartCommand(executable: executable.path, config: replica.configFile, directory: replica.path)
            try await sender.send(.onHost(.start(start)), to: replica)
            try await wait(for: "the sync") { try replica.info("master_link_status") == "up" }
        }

        private func sendReplicationActions(by sender: inout ActionSender, in group: TestCluster) async throws {
            let sentinel = group.sentinels[0]
            try await sender.send(.sentinelSet(group: "main", name: "parallel-syncs", .text("2")), to: sentinel)
            try await sender.send(.sentinelFailover("main"), to: sentinel)
            try await wait(for: "the promotion") { try group[1].info("role") == "master" }
            try await sender.send(.sentinelReset(group: "main"), to: sentinel)
            for sentinel in group.sentinels { try await sender.send(.sentinelRemove(group: "main"), to: sentinel) }
            try await sender.send(.replicaOf(address(of: group[1])), after: [.promote], to: group[0])
            try await wait(for: "the sync") { try group[1].info("slave0")?.contains("state=online") == true }
            try await sender.send(.switchOver(address(of: group[0])), to: group[1])
            try await wait(for: "the failover") { try group[0].info("role") == "master" }
            try await sender.send(.sentinelMonitor(group: "main", address(of: group[0]), quorum: 2), to: sentinel)
            try sender.expectAllRunning()
        }

        private func address(of server: TestServer) -> PeerAddress { PeerAddress(parsedFromCommand: server.endpoint) }

        private func peer(_ server: TestServer, in cluster: TestCluster) throws -> SlotMove.MigrationPeer {
            let id = try #require(NodeID(try cluster.id(of: server)))
            return SlotMove.MigrationPeer(node: NodeName(server.name), id: id, address: address(of: server))
        }
    }
}

private struct ActionSender {
    private(set) var kinds: Set<ActionKind> = []
    private let runner: ActionRunner
    private let servers: [TestServer]

    init(in group: TestCluster) async throws {
        servers = group.members + group.sentinels
        let access = ClusterAccess(password: Secret(TestCluster.daemonPassword), timeout: BusyHost.timeout)
        let sources = Sources(seeds: servers.map(\.endpoint), access: access)
        let examination = try await Examiner(rules: [], toolVersion: "test").examine(sources)
        runner = ActionRunner(
            connections: RepairConnections(access: access, examination: examination),
            journal: try Journal(in: URL(fileURLWithPath: group.directory.file("journals")), targets: [], tool: ""),
            options: RepairOptions()
        )
    }

    mutating func send(
        _ action: Action,
        after others: [Action] = [],
        to server: TestServer,
        mayBeRejected: Bool = false
    )
        async throws
    {
        var step = RepairStep(request: .request(.set), on: NodeName(server.name), title: "", action: action)
        step.precedingActions = others
        kinds.formUnion(step.actions.map(ActionKind.init))
        guard case .failure(let error) = try await runner.run(step, number: 1, report: { _ in }) else { return }
        #expect(mayBeRejected, "\(action.argv.shown): \(error)")
    }

    func expectAllRunning() throws {
        for server in servers { #expect(server.isRunning, "\(server.name)") }
    }
}

/// The cases of `Action`; the compiler requires a new case here, and the test then requires that it is sent.
private enum ActionKind: CaseIterable {
    case set, rewriteConfig, setUser, deleteUser, saveUsers, sentinelSet, sentinelReset
    case sentinelRemove, sentinelMonitor, failover, replicate, promote, replicaOf, switchOver
    case sentinelFailover, meet, forget, reset, addSlots, addSlotRange, deleteSlots
    case flushSlots, assignSlot, openSlots, closeSlots, setEpoch, bumpEpoch, saveNodesConf
    case unpause, killScript, flushScripts, loadLibrary, deleteLibrary, erase, shutDown
    case move, onHost, saveCopy, saveKeys, clearFile, disconnectSubscribers, unknown

    init(_ action: Action) {
        self =
            switch action {
            case .set: .set
            case .rewriteConfig: .rewriteConfig
            case .setUser: .setUser
            case .deleteUser: .deleteUser
            case .saveUsers: .saveUsers
            case .sentinelSet: .sentinelSet
            case .sentinelReset: .sentinelReset
            case .sentinelRemove: .sentinelRemove
            case .sentinelMonitor: .sentinelMonitor
            case .failover: .failover
            case .replicate: .replicate
            case .promote: .promote
            case .replicaOf: .replicaOf
            case .switchOver: .switchOver
            case .sentinelFailover: .sentinelFailover
            case .meet: .meet
            case .forget: .forget
            case .reset: .reset
            case .addSlots: .addSlots
            case .addSlotRange: .addSlotRange
            case .deleteSlots: .deleteSlots
            case .flushSlots: .flushSlots
            case .assignSlot: .assignSlot
            case .openSlots: .openSlots
            case .closeSlots: .closeSlots
            case .setEpoch: .setEpoch
            case .bumpEpoch: .bumpEpoch
            case .saveNodesConf: .saveNodesConf
            case .unpause: .unpause
            case .killScript: .killScript
            case .flushScripts: .flushScripts
            case .loadLibrary: .loadLibrary
            case .deleteLibrary: .deleteLibrary
            case .erase: .erase
            case .shutDown: .shutDown
            case .move: .move
            case .onHost: .onHost
            case .saveCopy: .saveCopy
            case .saveKeys: .saveKeys
            case .clearFile: .clearFile
            case .disconnectSubscribers: .disconnectSubscribers
            case .unknown: .unknown
            }
    }
}
