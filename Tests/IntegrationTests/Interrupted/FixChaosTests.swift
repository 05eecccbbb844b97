import ClusterModel
import Foundation
import Glibc
import RESP
import TestSupport
import Testing

/// Kills rcdoctor repeatedly: at its first journal line, at its second, and after timed delays.
///
/// `make procedures` multiplies the rounds.
extension RealClusters {
    @Suite struct FixChaosTests {
        private static let rounds = SlowRun.current == .procedures ? 10 : 1

        @Test(
            "forming a cluster, killed before and after each of its first steps, ends healthy by --resume",
            .only(in: .procedures)
        )
        func forming() async throws {
            try await TestCluster.with(nodes: Self.rounds > 1 ? 6 : 3, formed: false) { cluster in
                let kills = try await killAndResume(cluster, first: ["fix"] + cluster.names, kills: 8 * Self.rounds)
                #expect(kills >= 8)
                try await cluster.waitUntilSettled()
                #expect(try await cluster.scan().report.serious.isEmpty)
            }
        }

        @Test(
            "slots that move, killed at any moment: no key is lost, and the next fix or --resume ends it",
            .tags(.long)
        )
        func moving() async throws {
            try await TestCluster.with(nodes: 3) { cluster in
                let keys = try cluster.writeKeys(count: 6_000)
                var killed = 0
                for round in 0..<4 * Self.rounds - 2 {
                    try await cluster.unbalance()
                    let call = ["fix", cluster.names[0], "--apply", "--yes"]
                    cluster.dropJournals()
                    let doctor = try cluster.startDoctor(call + ["--only", "slots/slots-unbalanced"])
                    try await wait(for: "the first step") {
                        !doctor.process.isRunning || (try? cluster.journals().contains("\"event\":\"begin\"")) == true
                    }
                    // From there to the middle of the slot migrations.
                    try await Task.sleep(for: .milliseconds(137 * (round % 11)))
                    if doctor.process.isRunning {
                        killed += 1
                    }
                    doctor.process.signal(SIGKILL)
                    _ = try await doctor.end()
                    // Both outcomes are final, because a repair that never began can't be resumed.
                    let argv = round.isMultiple(of: 2) ? ["fix", "--resume", "--yes"] : call
                    var run = try await cluster.doctor(argv)
                    if run.exit != 0 || argv == call {
                        run = try await cluster.doctor(call + ["--only", "slots/slots-unbalanced"])
                    }
                    #expect(run.exit == 0, "round \(round): \(run.text)")
                    #expect(try cluster.lostKeys(keys).isEmpty)
                    for member in cluster.members {
                        #expect(try cluster.view(of: member).myself?.openSlots.isEmpty == true)
                    }
                    #expect(try cluster.members.reduce(0) { try $0 + Int($1.ask("DBSIZE").integer ?? 0) } == 6_000)
                }
                print("chaos: \(killed) kills of moving")
                #expect(killed > 0)
            }
        }

        // MARK: -

        /// Kills a repair at its third journal line and resumed runs at their first and second, then lets one finish.
        private func killAndResume(_ cluster: TestCluster, first: [String], kills wanted: Int) async throws -> Int {
            var kills = 0
            defer { print("chaos: \(kills) kills of forming") }
            var argv = first + ["--apply", "--yes"]
            while kills < wanted {
                // The third line of a new journal is the begin of its first step.
                let lines = kills == 0 ? 3 : 1 + kills % 2
                let run = try await cluster.doctor(argv, environment: ["RCDOCTOR_TEST_DIE_AFTER": "\(lines)"])
                guard run.exit == -Int(SIGKILL) else {
                    // The last kill may have come right after the last line.
                    #expect(run.exit == 0 || run.errors.contains("was completed"), "\(run.text)")
                    return kills
                }
                kills += 1
                argv = ["fix", "--resume", "--yes"]
            }
            let reminder = try await cluster.doctor(["fix"] + cluster.names)
            #expect(reminder.errors.contains("rcdoctor fix --resume"), "\(reminder.text)")
            let run = try await cluster.doctor(argv)
            #expect(run.exit == 0, "after \(kills) kills: \(run.text)")
            return kills
        }
    }
}
