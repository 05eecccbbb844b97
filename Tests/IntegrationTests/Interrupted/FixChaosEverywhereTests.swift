import ClusterModel
import Foundation
import Glibc
import RESP
import TestSupport
import Testing

/// Every procedure, killed before and after each of its steps and each of its commands; and with a node frozen or crashed
/// meanwhile.
///
/// These tests are slow, so only `make procedures` runs them.
extension RealClusters {
    @Suite(.serialized, .only(in: .procedures))
    struct FixChaosEverywhereTests {
        /// Side effects of the tests that no repair can remove: slow KEYS and MIGRATE calls, broken links, and DEBUG
        /// being enabled.
        private static let ignored = [
            "auth/dangerous-commands-open", "clients/event-loop-blocked", "clients/slow-commands",
            "config/node-timeout-too-low", "replication/link-flapping", "slots/migrate-big-key-stall",
        ].flatMap { ["--ignore", $0] }

        @Test(
            "killed at every point, the next fix or --resume ends it, and no key is lost",
            arguments: ChaosCase.wanted
        )
        func killed(chaos: ChaosCase) async throws {
            try await TestCluster.with(nodes: chaos.members, nodeTimeout: 2_000, settings: chaos.settings + databases) {
                cluster in
                let keys = try cluster.writeKeys(count: 900)
                if !databases.isEmpty { try cluster.writeKeys(count: 900, database: 2) }
                var kills = 0
                for variable in ["RCDOCTOR_TEST_DIE_AFTER", "RCDOCTOR_TEST_DIE_AFTER_COMMANDS"] {
                    // The first journal line begins no step; a slot migration has far more commands than are of
                    // interest.
                    for point in 1...(variable.hasSuffix("COMMANDS") ? 14 : 24) {
                        try await chaos.breakIt(cluster)
                        let call = ["fix"] + chaos.targets(cluster) + ["--apply", "--yes"] + Self.ignored
                        let run = try await cluster.doctor(call, environment: [variable: "\(point)"])
                        guard run.exit == -Int(SIGKILL) else {
                            #expect([0, 1].contains(run.exit), "\(chaos.name), not killed at \(point): \(run.text)")
                            try await expectWell(cluster, keys: keys, message: "\(chaos.name), not killed at \(point)")
                            break
                        }
                        kills += 1
                        try await recover(cluster, call: call, byResume: point.isMultiple(of: 2))
                        try await expectWell(
                            cluster,
                            keys: keys,
                            message: "\(chaos.name), killed at \(variable) \(point)"
                        )
                    }
                }
                print("chaos: \(kills) kills of \(chaos.name)")
                #expect(kills >= chaos.minKills)
            }
        }

        @Test(
            "a node frozen during it: it stops with the reason or ends, and the next fix ends it",
            arguments: ChaosCase.wanted
        )
        func frozen(chaos: ChaosCase) async throws {
            try await TestCluster.with(nodes: chaos.members, nodeTimeout: 2_000, settings: chaos.settings + databases) {
                cluster in
                let keys = try cluster.writeKeys(count: 900)
                if !databases.isEmpty { try cluster.writeKeys(count: 900, database: 2) }
                for victim in cluster.members.suffix(2) {
                    try await chaos.breakIt(cluster)
                    let call = ["fix"] + chaos.targets(cluster) + ["--apply", "--yes", "--timeout", "2"] + Self.ignored
                    cluster.dropJournals()
                    let doctor = try cluster.startDoctor(call)
                    try await wait(for: "the first step") {
                        !doctor.process.isRunning || (try? cluster.journals().contains("\"event\":\"begin\"")) == true
                    }
                    victim.freeze()
                    let run = try? await doctor.end(within: .seconds(120))
                    victim.thaw()
                    if let run, run.exit != 0 {
                        let reasons = [victim.name, "CLUSTERDOWN"]
                        #expect(
                            run.exit == 1 || reasons.contains { run.text.contains($0) },
                            "\(chaos.name): \(run.text)"
                        )
                    }
                    #expect(run != nil, "\(chaos.name) hangs on a frozen node")
                    try await cluster.waitUntilAllAnswer()
                    try await recover(cluster, call: call, byResume: false)
                    try await expectWell(cluster, keys: keys, message: "\(chaos.name), \(victim.name) frozen")
                }
            }
        }

        @Test("a server that crashes during a slot migration and restarts loses no acknowledged write")
        func crashed() async throws {
            let settings = ["enable-debug-command yes", "appendonly yes", "appendfsync always"]
            try await TestCluster.with(nodes: 3, settings: settings) { cluster in
                let keys = try cluster.writeKeys(count: 3_000)
                for victim in [cluster.members[0], cluster.members[1]] {
                    try await cluster.unbalance()
                    cluster.dropJournals()
                    let call =
                        ["fix", cluster.names[0], "--apply", "--yes", "--only", "slots/slots-unbalanced"] + Self.ignored
                    let doctor = try cluster.startDoctor(call)
                    try await wait(for: "the first step") {
                        !doctor.process.isRunning || (try? cluster.journals().contains("\"event\":\"begin\"")) == true
                    }
                    try await Task.sleep(for: .milliseconds(200))
                    try await cluster.restart(victim, downFor: 1_500)
                    _ = try await doctor.end()
                    try await cluster.waitUntilAllAnswer()
                    try await recover(cluster, call: call, byResume: true)
                    try await expectWell(cluster, keys: keys, message: "\(victim.name) crashed")
                }
            }
        }

        // MARK: -

        /// Where the server under test has several databases in cluster mode, keys lie in more than one.
        private var databases: [String] {
            TestServer.executable.contains("valkey-9") ? ["cluster-databases 4"] : []
        }

        /// Resumes an interrupted repair or else plans a new one, as an operator would.
        private func recover(_ cluster: TestCluster, call: [String], byResume: Bool) async throws {
            // Slots that an interrupted rebalancing has left open are another finding.
            if !byResume, let only = call.firstIndex(of: "--only") {
                _ = try await cluster.doctor(Array(call[..<only] + call[(only + 2)...]))
            }
            try await cluster.waitUntilAllAnswer()
            var run = try await cluster.doctor(byResume ? ["fix", "--resume", "--yes"] : call)
            var said = [run.text]
            for _ in 0..<3 where run.exit != 0 {
                // A new plan does not know what an old one had begun, and says so.
                let isCutOff = run.text.contains("an earlier change of this cluster did not finish")
                run = try await cluster.doctor(isCutOff ? ["fix", "--resume", "--yes"] : call)
                said.append(run.text)
            }
            // The repair may report gossip that is still spreading. The cluster's health is checked next.
            #expect(
                run.exit == 0 || run.output.contains("precondition failed"),
                "\(said.joined(separator: "\n----\n"))"
            )
        }

        private func expectWell(_ cluster: TestCluster, keys: [String], message context: String) async throws {
            try await cluster.waitUntilSettled()
            // A new role reaches the other nodes only with the next pong, and the next round picks nodes by role.
            try await wait(for: "\(context): all roles to be known") {
                let seen = try cluster.view(of: cluster.members[0]).nodes
                return try cluster.members.compactMap { try cluster.view(of: $0).myself }.allSatisfy { own in
                    seen.contains { $0.id == own.id && $0.masterID == own.masterID }
                }
            }
            #expect(try cluster.lostKeys(keys).isEmpty, "\(context)")
            if !databases.isEmpty { #expect(try cluster.lostKeys(keys, database: 2).isEmpty, "\(context), database 2") }
            for member in cluster.members {
                #expect(try cluster.view(of: member).myself?.openSlots.isEmpty == true, "\(context): \(member.name)")
            }
            // On the right node only: no master holds a key of a slot that it does not own.
            for master in try cluster.masters() {
                let slots = try cluster.view(of: master).myself?.slots ?? SlotSet()
                let held = try master.ask("KEYS", "*").array?.compactMap(\.string) ?? []
                #expect(held.allSatisfy { slots.contains(HashSlot.of(key: $0)) }, "\(context): \(master.name)")
            }
            for replica in try cluster.replicas() {
                try await wait(for: "\(context): the link of \(replica.name)") {
                    try cluster.linkStatus(of: replica) == "up"
                }
            }
        }
    }
}

extension TestCluster {
    func waitUntilAllAnswer() async throws {
        for member in members {
            try await wait(for: "\(member.name) to answer") { (try? member.ask("PING").string) == "PONG" }
        }
        try await waitUntilKnown()
    }

    /// Nobody is marked as failing any more.
    private func waitUntilKnown() async throws {
        try await wait(for: "no marks of failure") {
            try members.allSatisfy { member in
                try view(of: member).nodes.allSatisfy {
                    $0.flags.isDisjoint(with: [.fail, .pfail]) || $0.flags.contains(.noaddr)
                }
            }
        }
    }
}
