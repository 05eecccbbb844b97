import Foundation
import TestSupport
import Testing

extension RealClusters {
    /// Answers that depend on where a connection comes from, compared with a real client on that host.
    @Suite struct NetworkAnswerTests {
        private static let ports = [7000, 7001, 7002]

        /// Writes to all three masters, starting at the first one.
        private func clientWorks(on hosts: TestHosts) async throws -> Bool {
            for key in ["a", "b", "c"] {
                let run = try await hosts.run(["redis-cli", "-c", "-h", "10.78.0.1", "-p", "7000", "SET", key, "value"])
                if !run.output.contains("OK") { return false }
            }
            return true
        }

        private func createCluster(at address: String, on hosts: TestHosts) async throws {
            for port in Self.ports { try await hosts.restart(1, bind: "0.0.0.0", port: port) }
            let nodes = Self.ports.map { "\(address):\($0)" }.joined(separator: " ")
            try await wait(for: "the creation") {
                try await hosts.run(["sh", "-c", "redis-cli --cluster create \(nodes) --cluster-yes"], on: 1).exit == 0
            }
            try await wait(for: "the cluster") { try await hosts.scan(["10.78.0.1:7000"]).cluster.state == "ok" }
        }

        @Test(
            "a cluster that was created on loopback fails from another host, until it is repaired",
            .requires(.root, .ip)
        )
        func loopback() async throws {
            try await TestHosts.with(count: 1) { hosts in
                try await createCluster(at: "127.0.0.1", on: hosts)
                let all = Self.ports.map { "10.78.0.1:\($0)" }
                for targets in [[all[0]], all] {
                    let report = try await hosts.scan(targets)
                    report.expect("clients", is: "no", by: "topology/loopback-in-multihost")
                    #expect(report.problems.first?.severity == "error")
                }
                #expect(try await clientWorks(on: hosts) == false)
                let mapped = try await hosts.scan([all[0], "--map", "127.0.0.1=10.78.0.1"])
                mapped.expect("clients", is: "not_known")
                #expect(mapped.serious.isEmpty, "\(mapped.overview)")

                try await hosts.shell("rcdoctor fix \(all[0]) --apply --yes --rewrite-unread-files")
                for node in all { try await hosts.scan([node]).expect("clients", is: "yes") }
                #expect(try await clientWorks(on: hosts))
            }
        }

        @Test("a preferred host name that does not resolve on this host is an error", .requires(.root, .ip))
        func unresolvedName() async throws {
            try await TestHosts.with(count: 1) { hosts in
                try await createCluster(at: "10.78.0.1", on: hosts)
                #expect(try await clientWorks(on: hosts))
                for port in Self.ports {
                    let settings = "cluster-announce-hostname db1.invalid cluster-preferred-endpoint-type hostname"
                    try await hosts.shell("redis-cli -h 10.78.0.1 -p \(port) CONFIG SET \(settings)")
                }
                try await wait(for: "the names to spread") { try await !clientWorks(on: hosts) }
                let report = try await hosts.scan(["10.78.0.1:7000"])
                report.expect("clients", is: "no")
                #expect(report.serious.contains("network/hostname-unresolvable"), "\(report.overview)")
                #expect(report.findings.contains { $0.severity == "error" && $0.message.contains("from this host") })
            }
        }

        @Test("a firewall that only the open replication link survives", .tags(.long), .requires(.root, .ip, .nft))
        func firewall() async throws {
            try await withMasterAndReplica { hosts, arguments, _ in
                try await hosts.scan(arguments).expect("failover", is: "yes")

                let rule = "ip saddr 10.78.0.1 tcp dport 6379 tcp flags & (syn|ack) == syn reject with tcp reset;"
                try await hosts.shell(
                    "nft 'table inet t { chain c { type filter hook input priority 0; \(rule) }; }'",
                    on: 2
                )
                try await hosts.scan(arguments).expect(
                    "failover",
                    is: "no",
                    by: "replication/failover-would-fail"
                )

                try await hosts.shell("redis-cli -h 10.78.0.2 REPLICAOF NO ONE")
                let attempt = try await hosts.run(["redis-cli", "-h", "10.78.0.2", "PING"], on: 1)
                #expect(attempt.text.contains("Connection refused"))
            }
        }

        @Test("a long firewall is read to its end, or makes the scan incomplete", .requires(.root, .ip, .nft))
        func longFirewall() async throws {
            try await withMasterAndReplica { hosts, arguments, directory in
                func scan(bans: Int) async throws -> ScanReport {
                    let rules = (0..<bans).map { "ip saddr 198.18.\($0 / 256).\($0 % 256) drop" }
                    let file = directory.file("rules")
                    try """
                    flush ruleset
                    table inet t { chain c { type filter hook input priority 0;
                    \(rules.joined(separator: "\n"))
                    tcp dport 6379 reject with tcp reset
                    }; }
                    """.write(toFile: file, atomically: true, encoding: .utf8)
                    try await hosts.shell("nft -f \(file)", on: 2)
                    return try await hosts.scan(arguments)
                }

                let long = try await scan(bans: 3000)
                #expect(long.problems.contains { $0.rule == "network/firewall-drops" }, "\(long.overview)")

                let tooLong = try await scan(bans: 50_000)
                #expect(!tooLong.findings.contains { $0.rule == "network/firewall-drops" }, "\(tooLong.overview)")
                #expect(tooLong.collection.contains { $0.detail?.contains("firewall has too many rules") == true })
            }
        }

        /// Runs a master on the first host and its replica on the second, and passes the arguments that scan both hosts.
        private func withMasterAndReplica(
            _ body: (TestHosts, [String], TemporaryDirectory) async throws -> Void
        ) async throws {
            try await TestHosts.with(count: 2) { hosts in
                func replication(on host: Int) async throws -> String {
                    try await hosts.run(["redis-cli", "-h", "10.78.0.\(host)", "INFO", "replication"]).output
                }
                let start = "redis-server --save '' --protected-mode no --repl-diskless-sync-delay 0 --daemonize yes"
                let directory = try TemporaryDirectory("firewall")
                defer { directory.remove() }
                for host in 1...2 {
                    let options =
                        "--dir \(directory.path) --dbfilename \(host).rdb --pidfile \(directory.file("\(host).pid"))"
                    try await hosts.shell(
                        "\(start) \(options) \(host == 2 ? "--replicaof 10.78.0.1 6379" : "")",
                        on: host
                    )
                }
                try await wait(for: "the sync") { try await replication(on: 2).contains("master_link_status:up") }
                let prefix = try await hosts.run(["ip", "netns", "identify"]).output.dropLast(2)
                // The simulated hosts share their processes with this one.
                let via = ["--no-host", "--via", "sh -c 'exec ip netns exec \(prefix)${0##*.} $1' {host}"]
                try await body(hosts, ["10.78.0.1:6379"] + via, directory)
            }
        }
    }
}
