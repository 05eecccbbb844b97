import Foundation
import RESP
import TestSupport
import Testing

extension RealClusters {
    /// What maintenance and repaired faults leave in counters and logs is not an error.
    @Suite struct AfterMaintenanceTests {
        @Test("three passes of a rolling restart leave nothing to repair", .tags(.long), arguments: [nil, 3])
        func rollingRestart(sentinels: Int?) async throws {
            try await TestCluster.withDaemons(
                nodes: sentinels == nil ? 6 : 2,
                topology: sentinels.map { .replication(sentinels: $0) } ?? .cluster
            ) { group in
                for node in repeatElement(group.members, count: 3).joined() {
                    let drain = try await group.applyMaintenance("drain", node.name, "--wait", "2m")
                    try #require(drain.exit == 0, "\(drain.text)")
                    let check = try await group.doctor("ok-to-stop", group[0].name, node.name, "--wait", "1m")
                    try #require(check.exit == 0, "\(check.text)")
                    node.signal(SIGTERM)
                    try await wait(for: "the shutdown") { node.directory.processIDs.isEmpty }
                    try await node.start()
                    let spread = try await group.applyMaintenance("spread", "--wait", "2m")
                    try #require(spread.exit == 0, "\(spread.text)")
                }
                let scan = try await group.doctor("scan", group[0].name)
                #expect(scan.exit == 0, "\(scan.text)")
                let upgrade = try await group.doctor("upgrade", group[0].name, "--to", group[0].futureRelease())
                #expect(upgrade.output.contains("rcdoctor drain"), "\(upgrade.text)")
                #expect(!upgrade.output.contains(/Repair\s+this/), "\(upgrade.text)")
            }
        }

        @Test("the failures of Sentinels are not reported once auth-pass is correct", arguments: [false, true])
        func sentinelPassword(isManual: Bool) async throws {
            try await TestCluster.withDaemons(nodes: 2, topology: .replication(sentinels: 3)) { group in
                func setOnSentinels(_ name: String, to value: String) throws {
                    for sentinel in group.sentinels { try sentinel.execute("SENTINEL", "SET", "main", name, value) }
                }
                try setOnSentinels("down-after-milliseconds", to: "30000")
                try setOnSentinels("auth-pass", to: "outdated-secret")
                try await wait(for: "many failed authentications") {
                    try group[0].askAll(["normal", "pubsub"].map { ["CLIENT", "KILL", "TYPE", $0] })
                    return try group[0].ask("ACL", "LOG").array?.first?["count"]?.integer ?? 0 >= 20
                }
                if isManual {
                    try setOnSentinels("auth-pass", to: TestCluster.daemonPassword)
                } else {
                    let fix = try await group.doctor("fix", group.sentinels[0].name, "--apply", "--yes")
                    #expect(fix.exit == 0, "\(fix.text)")
                }
                let (run, report) = try await group.scan(from: [group.sentinels[0].name])
                #expect(run.exit == 0, "\(report.overview)")
                #expect(report.subjects(of: "auth/logins-refused") == [])

                // Together with the old counters, a client that publishes resembles a rejected Sentinel.
                let publisher = try await RepeatingClient(of: group[0], host: 9, pause: 0.05) { _ in
                    [["AUTH", TestCluster.daemonPassword], ["PUBLISH", "news", "text"]]
                }
                defer { publisher.stop() }
                let scan = try await group.doctor("scan", group[0].name)
                #expect(scan.exit == 0 && scan.output.contains("5 of 5 nodes"), "\(scan.text)")
            }
        }

        @Test("ACL denials are an error until the permission is granted")
        func grantedPermission() async throws {
            try await TestCluster.withDaemons(nodes: 2) { group in
                for node in group.members { try node.execute("ACL", "SETUSER", "app", "on", ">app-secret", "+get") }
                let client = try await RepeatingClient(of: group[0], host: 9, pause: 0.05, expectsErrors: true) { _ in
                    [["AUTH", "app", "app-secret"]] + Array(repeating: ["GET", "key"], count: 20)
                }
                defer { client.stop() }
                #expect(try await group.scan().report.serious.contains("clients/rights-missing"))
                for node in group.members { try node.execute("ACL", "SETUSER", "app", "~*") }
                #expect(try await !group.scan().report.serious.contains("clients/rights-missing"))
            }
        }
    }
}
