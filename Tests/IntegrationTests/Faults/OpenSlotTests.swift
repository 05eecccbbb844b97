import ClusterModel
import RESP
import TestSupport
import Testing

extension RealClusters {
    @Suite struct OpenSlotTests {
        private let slot = 100

        @Test("a slot open on one side only is closed; keys on the importing side are brought to the owner first")
        func halves() async throws {
            try await TestCluster.with(nodes: 3) { cluster in
                let (owner, other) = (cluster.members[0], cluster.members[1])
                let (ownerID, otherID) = (try cluster.id(of: owner), try cluster.id(of: other))

                try owner.execute("CLUSTER", "SETSLOT", "\(slot)", "MIGRATING", otherID)
                try await expectFoundAndClosed(on: owner, in: cluster, exit: 1)
                let undo = try await cluster.doctor("fix", "--undo", "--yes")
                #expect(undo.exit == 0)
                #expect(try cluster.view(of: owner).myself?.openSlots.map(\.slot) == [slot])
                try owner.execute("CLUSTER", "SETSLOT", "\(slot)", "STABLE")

                try other.execute("CLUSTER", "SETSLOT", "\(slot)", "IMPORTING", ownerID)
                // No key has moved, so this is only a warning.
                try await expectFoundAndClosed(on: other, in: cluster, exit: 0)

                try other.execute("CLUSTER", "SETSLOT", "\(slot)", "IMPORTING", ownerID)
                let key = TestCluster.key(inSlot: slot)
                try other.askAll([["ASKING"], ["SET", key, "moved already"]])
                let fix = try await cluster.apply()
                #expect(fix.exit == 0, "\(fix.text)")
                #expect(try cluster.view(of: other).myself?.openSlots.isEmpty == true)
                #expect(try owner.ask("GET", key).string == "moved already")
            }
        }

        @Test("a running reshard and a paused reshard with both sides open are not faults")
        func reshard() async throws {
            try await TestCluster.with(nodes: 3) { cluster in
                try cluster.writeKeys(count: 20_000)
                let (source, target) = (cluster.members[0], cluster.members[1])
                let ids = (from: try cluster.id(of: source), to: try cluster.id(of: target))
                let reshard = try ProcessRun.start(
                    "redis-cli",
                    arguments: [
                        "--cluster", "reshard", source.name, "--cluster-from", ids.from, "--cluster-to", ids.to,
                        "--cluster-slots", "4000", "--cluster-yes", "--cluster-pipeline", "1",
                    ]
                )
                var scansDuring = 0
                while reshard.process.isRunning {
                    let scan = try await cluster.scan()
                    #expect(scan.run.exit == 0)
                    #expect(scan.report.serious.isEmpty)
                    scansDuring += 1
                }
                let end = try await reshard.end()
                #expect(end.exit == 0, "\(end.errors)")
                #expect(scansDuring > 0)

                let resting = try cluster.view(of: source).myself?.slots.ranges.first?.lowerBound ?? 0
                try target.execute("CLUSTER", "SETSLOT", "\(resting)", "IMPORTING", ids.from)
                try source.execute("CLUSTER", "SETSLOT", "\(resting)", "MIGRATING", ids.to)
                let scan = try await cluster.scan()
                #expect(scan.run.exit == 0)
                #expect(scan.report.serious.isEmpty)
            }
        }

        @Test("a migration is not stalled while a script moves its keys; once idle, it needs no second scan")
        func idleMigration() async throws {
            try await TestCluster.with(nodes: 3) { cluster in
                let rule = "slots/slot-migration-interrupted"
                let (source, target) = try cluster.ownerAndOther(of: slot)
                try cluster.cutOffMove(of: slot, keys: 2000)
                let keys = (2..<2000).map { "\(TestCluster.key(inSlot: slot))\($0)" }
                // Like a shell script, this connects anew for each key, and pauses in between.
                let script = Task {
                    for key in keys {
                        _ = try source.ask("MIGRATE", "127.0.0.1", "\(target.port)", key, "0", "5000")
                        try await Task.sleep(for: .milliseconds(300))
                    }
                }
                let during = try await cluster.scan()
                script.cancel()
                #expect(during.report.findings(of: rule).isEmpty)

                try await wait(for: "the connection of MIGRATE to be closed") {
                    let clients = ClientLine.parse(try target.ask("CLIENT", "LIST").string ?? "")
                    return clients.allSatisfy { $0["cmd"] != "restore-asking" }
                }
                let after = try await cluster.scan()
                #expect(after.report.findings(of: rule).count == 1)
                #expect(after.run.output.contains(#""lasting" : 1"#), "\(after.run.text)")
            }
        }

        @Test("finishing a migration keeps the bus links of a cluster that uses Pub/Sub", arguments: [false, true])
        func pubSub(hasPublished: Bool) async throws {
            try await TestCluster.with(nodes: 3) { cluster in
                let (_, target) = try cluster.ownerAndOther(of: slot)
                try cluster.cutOffMove(of: slot, keys: 20)
                var subscriber = try NodeClient(port: target.port)
                for node in cluster.members { try node.execute("CONFIG", "RESETSTAT") }
                if hasPublished {
                    for node in cluster.members { try #require(try node.ask("PUBLISH", "news", "1").integer == 0) }
                } else {
                    _ = try subscriber.send([["SUBSCRIBE", "news"]])
                }
                let fix = try await cluster.apply()
                #expect(fix.exit == 0, "\(fix.text)")
                #expect(try target.ask("CLUSTER", "COUNTKEYSINSLOT", "\(slot)").integer == 20)
                for node in cluster.members {
                    #expect(try node.ask("INFO", "commandstats").string?.contains("cluster|meet") == false)
                }
                _ = consume subscriber
            }
        }

        private func expectFoundAndClosed(on node: TestServer, in cluster: TestCluster, exit: Int) async throws {
            let rule = "slots/slot-half-open"
            let scan = try await cluster.scan()
            #expect(scan.run.exit == exit)
            #expect(scan.report.problems.filter { $0.severity != "notice" }.map(\.rule) == [rule])
            #expect(scan.report.finding(rule, on: node.name)?.fix?.risk == "safe")
            let fix = try await cluster.apply()
            #expect(fix.exit == 0, "\(fix.text)")
            #expect(try cluster.view(of: node).myself?.openSlots.isEmpty == true)
        }
    }
}
