import RESP
import TestSupport
import Testing

extension RealClusters {
    /// Faults of the practice cluster, each found by a scan under its own name and on the right node.
    @Suite struct LabFaultScanTests {
        @Test("settings: nine faults at once, each named on its node; the printed commands set them back", .tags(.long))
        func settings() async throws {
            try await BrokenLab.with { lab in
                #expect(try await lab.scan().findings.isEmpty)
                let rules = [
                    ("min-replicas-blocks-writes", "replication/min-replicas-blocks-writes"),
                    ("backlog-too-small", "replication/repl-backlog-too-small"),
                    ("moved-question-mark", "network/moved-question-mark"),
                    ("failover-disabled", "topology/failover-disabled"),
                    ("announce-bus-port-wrong", "network/announce-bus-port-wrong"),
                    ("replica-maxmemory-smaller", "replication/replica-maxmemory-smaller"),
                    ("replica-writable", "replication/replica-writable"),
                    ("moved-empty-host", "network/moved-empty-host"),
                ]
                var touched: [String: String] = [:]
                for (fault, rule) in rules { touched[rule] = try await lab.inject(fault).first }
                // The others lose their links to the wrong bus port within a ping or two.
                let broken = try await lab.scan(until: { report in
                    rules.allSatisfy { report.names($0.1, touched[$0.1]) }
                })
                for (_, rule) in rules {
                    #expect(broken.names(rule, touched[rule]), "\(rule) on \(touched[rule] ?? "")\n\(broken.overview)")
                    #expect(broken.findings(of: rule).count == 1, "\(rule)")
                }
                let disabled = broken.finding(
                    "topology/failover-disabled",
                    on: touched["topology/failover-disabled"] ?? ""
                )
                #expect(disabled?.causes.isEmpty == false, "the probe is a consequence")
                let fix = try await lab.fix()
                for choice in Set(fix.choices.map { $0.prefix { $0 != "=" } }).sorted()
                where !choice.hasSuffix("maxmemory-smaller") {
                    let chosen = try await lab.fix("--only", String(choice))
                    #expect(chosen.exit != 3, "\(chosen.text)")
                }
                let fixed = try await lab.scan(until: { $0.findings.count == 1 })
                // A limit is never taken away by a repair, even if the master has none.
                #expect(fixed.findings.map(\.rule) == ["replication/replica-maxmemory-smaller"], "\(fixed.overview)")
            }
        }

        @Test(
            "an owner drops a slot, a slot is nobody's while the state is ok: both are found and repaired",
            .variant(of: "FixUndoTests and FixSlotsTests.strays")
        )
        func slots() async throws {
            try await BrokenLab.with { lab in
                let owner = try await lab.inject("slot-owner-dropped").first
                let dropped = try await lab.scan()
                #expect(dropped.names("slots/slot-owner-dropped", owner), "\(dropped.overview)")
                #expect(dropped.problems.map(\.rule) == ["slots/slot-owner-dropped"], "\(dropped.overview)")
                let fix = try await lab.fix()
                #expect(fix.exit == 0, "\(fix.text)")

                let holder = try await lab.inject("keys-in-unowned-slot").first
                let stray = try await lab.scan()
                #expect(stray.names("slots/keys-in-unowned-slot", holder), "\(stray.overview)")
                #expect(stray.problems.map(\.rule) == ["slots/keys-in-unowned-slot"], "\(stray.overview)")
                try lab.order(holder ?? "", "FLUSHALL")
                // FLUSHALL also saves, which on a busy disk takes long enough to be reported.
                try lab.order(holder ?? "", "SLOWLOG", "RESET")

                try await lab.inject("partial-coverage")
                let partial = try await lab.scan()
                #expect(partial.problems.map(\.rule) == ["slots/slot-uncovered"], "\(partial.overview)")
                #expect(partial.findings(of: "slots/partial-coverage-served").first?.causedBy != nil)
                #expect(partial.cluster.state == "ok")
                let again = try await lab.fix()
                #expect(again.exit == 0, "\(again.text)")
            }
        }

        // Each in a lab of its own: a replica that has once taken over its master's wrong address may keep it, and is named for
        // it, with reason, ten seconds later.
        @Test(
            "a node that announces a wrong address is found and named, whoever is asked",
            .variant(of: "FixRareTests.resetAnnouncedAddress"),
            arguments: [
                ("announce-port-wrong", "cluster-announce-port", "0"), ("announce-ip-wrong", "cluster-announce-ip", ""),
            ]
        )
        func liar(fault: String, setting: String, value: String) async throws {
            try await BrokenLab.with { lab in
                let liar = try await lab.inject(fault).first ?? ""
                let other = lab.ports.map(lab.name).first { $0 != liar } ?? ""
                // Asked itself, and found through the others, who have only the wrong address.
                for target in [other, liar] {
                    let named = try await lab.scan([target], until: { $0.names("network/announce-ip-wrong", liar) })
                    #expect(named.problems.map(\.rule) == ["network/announce-ip-wrong"], "\(target)\n\(named.overview)")
                }
                try lab.order(liar, "CONFIG", "SET", setting, value)
                let reported = try await lab.scan(until: \.isQuietAboutAddresses)
                #expect(reported.isQuietAboutAddresses, "\(reported.overview)")
            }
        }

        @Test(
            "who is no longer a member: forgotten, without its id, without cluster mode",
            .variant(of: "FixTopologyTests")
        )
        func members() async throws {
            try await BrokenLab.with { lab in
                let observer = try await lab.inject("member-forgotten").first
                let forgotten = try await lab.scan()
                #expect(forgotten.problems.map(\.rule) == ["topology/membership-asymmetric"], "\(forgotten.overview)")
                let finding = try #require(forgotten.findings(of: "topology/membership-asymmetric").first)
                #expect(finding.nodes.last == observer)
                let missing = finding.nodes[0].split(separator: ":")
                try lab.order(observer ?? "", "CLUSTER", "MEET", String(missing[0]), String(missing[1]))
                #expect(try await lab.scan(until: \.findings.isEmpty).findings.isEmpty)

                let reset = try await lab.inject("identity-lost").first ?? ""
                let other = lab.ports.map(lab.name).first { $0 != reset } ?? ""
                // Found by its old address, or named.
                for targets in [[other], [other, reset]] {
                    let identity = try await lab.scan(targets)
                    #expect(identity.problems.map(\.rule) == ["topology/node-identity-lost"], "\(identity.overview)")
                    #expect(identity.names("topology/node-identity-lost", reset))
                }

                let lone = try await lab.inject("cluster-mode-off").first ?? ""
                let rest = lab.ports.map(lab.name).first { $0 != reset && $0 != lone } ?? ""
                let off = try await lab.scan([rest])
                #expect(off.names("topology/member-not-in-cluster-mode", lone), "\(off.overview)")
            }
        }
    }
}

extension ScanReport {
    /// Whether nothing is wrong with where nodes say that they are.
    fileprivate var isQuietAboutAddresses: Bool { findings.allSatisfy { !$0.rule.hasPrefix("network/") } }
}
