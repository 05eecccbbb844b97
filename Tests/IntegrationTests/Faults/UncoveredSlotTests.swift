import ClusterModel
import RESP
import TestSupport
import Testing

extension RealClusters {
    @Suite struct UncoveredSlotTests {
        @Test(
            "lost slots go back to the master that holds their keys, else to the one beside them; all views agree"
        )
        func uncovered() async throws {
            try await TestCluster.with { cluster in
                let masters = try cluster.masters()
                let border = try #require(try cluster.view(of: masters[1]).myself?.slots.ranges.first?.lowerBound)
                // The first slot of the second master: only its key shows that it was not the first master's.
                let key = TestCluster.key(inSlot: border)
                try masters[1].execute("SET", key, "value of \(key)")
                let inside = border + 1_000...border + 1_009
                try await lose([border] + Array(inside), in: cluster)

                let scan = try await cluster.scan()
                #expect(scan.run.exit == 1)
                #expect(scan.report.problems.map(\.rule) == ["slots/slot-uncovered"])
                #expect(scan.report.cluster.state == "fail")
                #expect(scan.report.cluster.slots_served == 16384 - 11)
                let findings = scan.report.findings(of: "slots/slot-uncovered")
                #expect(findings.map(\.nodes) == [[masters[1].name]])
                #expect(findings.allSatisfy { $0.severity == "critical" && $0.fix?.available == true })
                let evidence = findings.flatMap(\.evidence).map(\.source)
                #expect(evidence.contains { $0.contains("(neighbours)") })

                for member in cluster.members { try member.execute("CONFIG", "RESETSTAT") }
                let fix = try await cluster.apply()
                #expect(fix.exit == 0 && fix.output.contains("this master, which holds their keys"), "\(fix.text)")
                // MEET would hasten the gossip, but drop the first Pub/Sub messages of the returning clients.
                for member in cluster.members {
                    #expect(try member.ask("INFO", "commandstats").string?.contains("cluster|meet") == false)
                }
                let id = try cluster.id(of: masters[1])
                for member in cluster.members {
                    let owner = try cluster.view(of: member).nodes.first { $0.slots.contains(border) }
                    #expect(owner?.id.text == id, "in the view of \(member.name)")
                    #expect(try cluster.view(of: member).nodes.reduce(0) { $0 + $1.slots.count } == 16384)
                }
                try await cluster.waitUntilSettled()
                #expect(try cluster.lostKeys([key]).isEmpty)
                let check = try await cluster.redisCLI("--cluster", "check", cluster.names[0])
                #expect(check.exit == 0, "\(check.text)")
            }
        }

        @Test("lost slots are not assigned while a master can't be queried")
        func partialView() async throws {
            try await TestCluster.with(nodes: 3) { cluster in
                let masters = try cluster.masters()
                try await lose([0], in: cluster)
                masters[2].freeze()
                let fix = try await cluster.apply()
                #expect(fix.exit == 1)
                #expect(fix.output.contains("\(masters[2].name) can't be queried and may own slots"))
                #expect(try cluster.view(of: masters[0]).nodes.allSatisfy { !$0.slots.contains(0) })
                masters[2].thaw()
            }
        }

        /// Unassigns slots on all nodes, and repeats that until gossip no longer restores them.
        private func lose(_ slots: [Int], in cluster: TestCluster) async throws {
            let owners = try cluster.members.sorted { left, _ in
                try cluster.view(of: left).myself?.slots.contains(slots[0]) == true
            }
            let lost = { try cluster.members.allSatisfy { try isUncovered(slots, member: $0, in: cluster) } }
            var quiet = 0
            try await wait(for: "slots \(slots) to be nobody's") {
                if try lost() {
                    quiet += 1
                } else {
                    quiet = 0
                    for member in owners { try member.askAll(slots.map { ["CLUSTER", "DELSLOTS", "\($0)"] }) }
                }
                return quiet > 10
            }
        }

        private func isUncovered(_ slots: [Int], member: TestServer, in cluster: TestCluster) throws -> Bool {
            try cluster.view(of: member).nodes.allSatisfy { line in !slots.contains { line.slots.contains($0) } }
        }
    }
}
