import Foundation
import RESP
import TestSupport
import Testing

extension RealClusters {
    /// The exit status, the severities, `status` and `watch` follow what clients get.
    struct ClientImpactTests {
        @Test("nodes that own slots and return CLUSTERDOWN are an error, even before they have met")
        func clusterDown() async throws {
            try await TestCluster.with(nodes: 3, formed: false) { cluster in
                for (slot, member) in cluster.members.enumerated() {
                    try member.execute("CLUSTER", "ADDSLOTS", "\(slot)")
                }
                let run = try await cluster.doctorOnAll("scan")
                #expect(run.exit == 1, "\(run.text)")
                #expect(run.output.contains("\nThe cluster is down"), "\(run.text)")
            }
        }

        @Test("an outage fails the scan even if its own rule is ignored, and status shows it")
        func rejectedWrites() async throws {
            try await TestCluster.withDaemons(nodes: 2) { group in
                try group[0].execute("CONFIG", "SET", "min-replicas-to-write", "2")
                let run = try await group.doctor(
                    "scan",
                    group.names[0],
                    "--ignore",
                    "replication/min-replicas-blocks-writes"
                )
                #expect(run.exit == 1, "\(run.text)")
                #expect(run.output.contains("CRITICAL clients/shard-unavailable"), "\(run.text)")
                let status = try await group.doctor("status", group.names[0])
                #expect(status.output.contains("!NOREPLICAS"), "\(status.text)")
            }
        }

        @Test("an open slot is an error if clients get TRYAGAIN, and status shows it")
        func stalledMigration() async throws {
            try await TestCluster.with { cluster in
                let key = TestCluster.key(inSlot: 5)
                let target = try cluster.ownerAndOther(of: 5).other
                try cluster.cutOffMove(of: 5)
                #expect(try await cluster.doctor("status", cluster.names[0]).output.contains("!open slot"))
                let scan = try cluster.startDoctor(["scan", cluster.names[0]])
                try await wait(for: "the report") {
                    let reply = try target.askAll([["ASKING"], ["MGET", "\(key)absent", "\(key)missing"]]).last
                    #expect(reply?.error?.code == "TRYAGAIN")
                    return !scan.output.isEmpty
                }
                let run = try await scan.end()
                #expect(run.exit == 1, "\(run.text)")
                #expect(run.output.contains("ERROR slots/slot-migration-interrupted"), "\(run.text)")
            }
        }

        @Test("what prevents the failover of a dead master is critical")
        func noFailover() async throws {
            let settings: (Int) -> [String] = { _ in ["replica-priority 0"] }
            try await TestCluster.withDaemons(nodes: 2, topology: .replication(sentinels: 3), settings: settings) {
                group in
                group[0].kill()
                let run = try await group.doctor("scan", group.sentinels[0].name)
                #expect(run.output.contains("CRITICAL sentinel/no-replica-to-promote"), "\(run.text)")
            }
        }

        @Test("a pause and a group without a master are outages", arguments: ["paused", "not_master"])
        func watchedWriteOutage(reason: String) async throws {
            try await TestCluster.withDaemons(nodes: 2) { group in
                let watch = try group.startDoctor(["watch", group.names[0], "--every", "1s", "--no-host"])
                let fault =
                    reason == "paused"
                    ? ["CLIENT", "PAUSE", "600000", "WRITE"] : ["REPLICAOF", "127.0.0.1", "\(group[1].port)"]
                _ = try group[0].askAll([fault])
                try await wait(for: "the outage") { watch.output.contains(#""reason":"\#(reason)""#) }
                _ = try group[0].askAll([["CLIENT", "UNPAUSE"], ["REPLICAOF", "NO", "ONE"]])
                try await wait(for: "the end of the outage") { watch.output.contains(#""kind":"restored""#) }
                watch.process.signal(SIGTERM)
                #expect(try await watch.end().exit == 0)
                #expect(try await group.doctor("history").output.contains("the outage of"))
            }
        }

        @Test("the outage of a killed or frozen master lasts until the promotion", arguments: [false, true])
        func watchedOutage(isFrozen: Bool) async throws {
            try await TestCluster.withDaemons(nodes: 2) { group in
                let port = try Ports.claim()
                let watch = try group.startDoctor(
                    [
                        "watch", group.names[1], "--every", "1s", "--no-host", "--timeout", "5", "--listen",
                        "127.0.0.1:\(port)",
                    ]
                )
                func outage(in kind: String) -> JSON? {
                    let events = watch.output.split(separator: "\n").compactMap { try? JSON(parsing: Data($0.utf8)) }
                    return events.last { $0["kind"]?.string == kind }?["outage"]
                }
                func period(of action: () throws -> Void) rethrows -> ClosedRange<TimeInterval> {
                    let start = Date.now.timeIntervalSince1970
                    try action()
                    // The replies of one poll are of slightly different moments.
                    return (start - 0.5)...(Date.now.timeIntervalSince1970 + 0.5)
                }
                try await wait(for: "the first scan") { LoopbackHTTP.get("/healthz", port: port)?.status == 200 }
                let failure = period { isFrozen ? group[0].freeze() : group[0].kill() }
                try await wait(for: "the outage") { outage(in: "outage") != nil }
                let promotion = try period { try group[1].execute("REPLICAOF", "NO", "ONE") }
                try await wait(for: "the end of the outage") { outage(in: "restored") != nil }
                for (name, actual) in ["began": failure, "ended": promotion] {
                    let earliest = try #require(outage(in: "restored")?[name]?["earliest"]?.number)
                    let latest = try #require(outage(in: "restored")?[name]?["latest"]?.number)
                    #expect(actual.overlaps(earliest...latest), "\(watch.output)")
                }
                watch.process.signal(SIGTERM)
                #expect(try await watch.end().exit == 0)
            }
        }

        @Test("watch reports the loss of all Sentinels, and their return", arguments: [false, true])
        func watchedSentinels(isSeedSentinel: Bool) async throws {
            try await TestCluster.withDaemons(nodes: 2, topology: .replication(sentinels: 3)) { group in
                let port = try Ports.claim()
                let seed = isSeedSentinel ? group.sentinels[0] : group[0]
                let watch = try group.startDoctor(
                    ["watch", seed.name, "--every", "1s", "--no-host", "--listen", "127.0.0.1:\(port)"]
                )
                defer { watch.process.signal(SIGKILL) }
                func hasEvent(_ kind: String) -> Bool {
                    watch.output.split(separator: "\n").compactMap { try? JSON(parsing: Data($0.utf8)) }
                        .contains { $0["kind"]?.string == kind && $0["rule"]?.string == "watch/no-sentinel" }
                }
                try await wait(for: "the first scan") { LoopbackHTTP.get("/healthz", port: port)?.status == 200 }
                #expect(!hasEvent("opened"))
                for sentinel in group.sentinels { sentinel.kill() }
                try await wait(for: "the problem") { hasEvent("opened") }
                for sentinel in group.sentinels { try await sentinel.start() }
                try await wait(for: "the end of the problem") { hasEvent("closed") }
            }
        }
    }
}
