import TestSupport
import Testing

extension RealClusters {
    /// Faults of servers that have both a plain-text port and a TLS port.
    @Suite(.requires(.server(.redis88), .server(.valkey91))) struct BothPortsTests {
        @Test(
            "after CONFIG SET tls-cluster yes, the wrong bus port is the root cause, and fix corrects it",
            arguments: Variants.of([ClusterConfiguration.Value.redis88], more: [.valkey91])
        )
        func switchedBus(server: ClusterConfiguration.Value) async throws {
            try await ConfiguredCluster.with(ClusterConfiguration([server, .bothPortsPlainBus])) { cluster in
                for node in 0..<6 { try cluster.ask(node, "CONFIG", "SET", "tls-cluster", "yes") }
                try await wait(for: "a link between each two nodes to break") {
                    let views = try (0..<6).map { try cluster.ask($0, "CLUSTER", "NODES") }.joined()
                    return views.ranges(of: "disconnected").count >= 15
                }
                let report = try await cluster.scan(tls: true)
                #expect(report.problems.first?.rule == "network/announce-bus-port-wrong", "\(report.overview)")
                #expect(report.findings(of: "auth/tls-refused").isEmpty)
                let run = try await cluster.doctor(["fix", "--apply", "--yes"], tls: true)
                #expect(run.exit == 0 && run.output.contains("In the config file, remove"), "\(run.text)")
                try await wait(for: "the links to recover") {
                    try (0..<6).allSatisfy { try !cluster.ask($0, "CLUSTER", "NODES").contains("disconnected") }
                }
            }
        }

        @Test("a reloaded certificate without clientAuth, or an expired one, is reported while the links are still up")
        func certificates() async throws {
            try await ConfiguredCluster.with(ClusterConfiguration([.bothPortsTLSBus])) { cluster in
                let cases = [
                    (days: 400, usage: "serverAuth", rule: "auth/certificate-lacks-client-auth"),
                    (days: -1, usage: "serverAuth,clientAuth", rule: "auth/tls-refused"),
                ]
                for (days, usage, rule) in cases {
                    let file = cluster.certificates.directory.file("renewed\(days).crt")
                    let extensions = ["subjectAltName=\(ConfiguredCluster.subjectNames)", "extendedKeyUsage=\(usage)"]
                    try await cluster.certificates.issue(file, days: days, extensions: extensions)
                    try cluster.ask(1, "CONFIG", "SET", "tls-cert-file", file)
                    let report = try await cluster.scan(tls: true, options: "--no-host")
                    #expect(report.serious == [rule], "\(report.overview)")
                    #expect(report.subjects(of: rule) == [cluster.address(of: 1, tls: true)])
                }
            }
        }

        @Test("CONFIG SET tls-replication leaves a replica at the wrong port, until fix starts the replica again")
        func switchedReplica() async throws {
            try await ConfiguredCluster.with(ClusterConfiguration([.valkey91, .bothPortsPlainBus])) { cluster in
                let rule = "replication/master-port-tls-mismatch"
                try cluster.send([["CONFIG", "SET", "tls-replication", "yes"], ["CONFIG", "REWRITE"]], to: 3)
                #expect(try await cluster.scan(tls: true).findings(of: rule).map(\.severity) == ["warning"])
                try cluster.ask(3, "CLIENT", "KILL", "TYPE", "master")
                for tls in cluster.transports {
                    let report = try await cluster.scan(tls: tls, options: "--no-host")
                    #expect(
                        report.problems.filter { $0.severity != "notice" }.map(\.rule) == [rule],
                        "\(report.overview)"
                    )
                }

                cluster.servers[3].kill()
                let run = try await cluster.doctor(["fix", "--apply", "--yes"], tls: true)
                #expect(run.exit == 0, "\(run.text)")
                try await cluster.waitForLink(of: 3, toBe: "up")
            }
        }

        @Test("if fix may not move keys, the MIGRATE in its advice has the port that the source needs")
        func advice() async throws {
            try await ConfiguredCluster.with(ClusterConfiguration([.bothPortsPlainBus, .aclUsers])) { cluster in
                try cluster.ask(0, "SET", TestCluster.key(inSlot: 0), "value")
                try cluster.openSlot(0)
                try cluster.ask(0, "ACL", "SETUSER", "repairer", "-migrate")
                let advice = try await cluster.doctor(["fix", "--apply", "--yes"], tls: true).text
                #expect(advice.contains("MIGRATE 127.0.0.1 \(cluster.port(of: 1, tls: false)) "), "\(advice)")
            }
        }

        @Test(
            "outside a cluster, scan and fix work by the port that replication does not use",
            arguments: [false, true]
        )
        func replication(tls: Bool) async throws {
            let configuration = ClusterConfiguration([tls ? .bothPortsPlainBus : .bothPortsTLSBus, .password, .rdb])
            try await ConfiguredCluster.with(configuration, isCluster: false) { group in
                try group.ask(0, "SET", "key", "value")
                for replica in 1...2 {
                    try group.ask(replica, "REPLICAOF", group.host, "\(group.port(of: 0, tls: !tls))")
                    try await group.waitForLink(of: replica, toBe: "up")
                }
                // The master lists only the replicas' other ports, and a guessed port gets no password.
                let replicas = (1...2).map { group.address(of: $0, tls: tls) }
                let guessed = try await group.scan(tls: tls, options: "--no-host")
                #expect(guessed.subjects(of: "auth/guessed-address") == replicas.sorted())
                let report = try await group.scan(tls: tls, options: "--no-host", replicas[0], replicas[1])
                #expect(report.cluster.nodes == 3, "\(report.overview)")
                #expect(report.cluster.reachable == 3)
                #expect(report.serious == [])

                group.servers[0].kill()
                let arguments = [
                    "--gone", group.address(of: 0, tls: !tls), group.address(of: 2, tls: tls), "--no-host",
                ]
                let plan = try await group.doctor(["fix"] + arguments, tls: tls, node: 1).text
                #expect(
                    (1...2).contains { plan.contains("REPLICAOF 127.0.0.1 \(group.port(of: $0, tls: !tls))") },
                    "\(plan)"
                )
            }
        }
    }
}
