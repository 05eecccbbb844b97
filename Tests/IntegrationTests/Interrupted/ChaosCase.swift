import ClusterModel
import Foundation
import RESP
import TestSupport
import Testing

/// A repair that is killed midway, and the fault that makes it necessary.
struct ChaosCase: Sendable, CustomTestStringConvertible {
    let name: String
    let members: Int
    let settings: [String]
    /// The targets of the repair, and its options.
    let targets: @Sendable (TestCluster) -> [String]
    let breakIt: @Sendable (TestCluster) async throws -> Void
    /// The minimum number of kills.
    let minKills: Int

    init(
        _ name: String,
        members: Int = 3,
        settings: [String] = [],
        targets: @escaping @Sendable (TestCluster) -> [String] = { [$0.names[0]] },
        minKills: Int = 4,
        _ breakIt: @escaping @Sendable (TestCluster) async throws -> Void
    ) {
        self.name = name
        self.members = members
        self.settings = settings
        self.targets = targets
        self.breakIt = breakIt
        self.minKills = minKills
    }

    var testDescription: String { name }

    static let slot = 100

    /// All cases, or those that match a prefix in RCDOCTOR_TEST_CASES.
    static let wanted = all.filter { SlowRun.includesCase(named: $0.name) }

    static let all: [ChaosCase] = [
        ChaosCase("finish-move") { try $0.cutOffMove(of: slot) },
        ChaosCase("close-open-slot") { try $0.openHalf(slot) },
        ChaosCase("migrate-stray-keys") { try $0.strand(slot: slot, key: TestCluster.key(inSlot: slot) + "stray") },
        ChaosCase("reclaim-slots") { try $0.dropAtOwner(slot) },
        ChaosCase("add-uncovered-slots") { try await $0.uncover([slot, slot + 1]) },
        ChaosCase("share-slots", targets: { [$0.names[0], "--only", "slots/slots-unbalanced"] }) {
            try await $0.unbalance(byServers: true)
        },
        ChaosCase("config drift", targets: { [$0.names[0], "--only", "config/critical-config-drift"] }) {
            try $0.set("cluster-node-timeout", to: "9000", on: [$0.members[1]])
        },
        ChaosCase("add-replica", members: 6, settings: ["cluster-allow-replica-migration no"]) {
            try await $0.orphan()
        },
        ChaosCase("meet-node (forgotten by one)", members: 6) { cluster in
            let replica = try cluster.shards()[2].replicas[0]
            try cluster.masters()[0].execute("CLUSTER", "FORGET", try cluster.id(of: replica))
        },
        ChaosCase("forget-node, meet-node, replicate", members: 6, targets: { $0.names }) { cluster in
            let lost = try cluster.shards()[1].replicas[0]
            let oldID = try cluster.id(of: lost)
            try lost.execute("CLUSTER", "RESET", "HARD")
            try lost.ask("FLUSHALL")
            let master = try cluster.shards()[1].master
            try await wait(for: "the others to notice") {
                try cluster.view(of: master).nodes.first { $0.id.text == oldID }?.linkConnected != true
            }
        },
        // A server may leave the chain by itself as soon as it hears gossip; then there is nothing to repair in that round.
        ChaosCase("follow-owner", members: 6, settings: ["enable-debug-command yes"], minKills: 1) { cluster in
            let shards = try cluster.shards()
            guard let replica = shards[0].replicas.first, let upstream = shards[1].replicas.first else { return }
            try? await cluster.chain(replica, to: upstream)
        },
        ChaosCase("reset-announced-address", members: 6, targets: { $0.names }) { cluster in
            let (liar, other) = (try cluster.shards()[0].replicas[0], try cluster.shards()[1].replicas[0])
            try liar.execute("CONFIG", "SET", "cluster-announce-port", "\(other.port)")
        },
    ]
}
