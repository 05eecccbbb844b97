import RESP
import TestSupport
import Testing

extension RealClusters {
    /// The user with which one server connects to another.
    @Suite struct ReplicationUserTests {
        @Test(
            "a replica that authenticates by certificate needs no masterauth",
            .requires(.server(.redis86), .server(.valkey91)),
            arguments: [ServerExecutable.redis86, .valkey91]
        )
        func certificate(server: ServerExecutable) async throws {
            let files = try await TestCertificates(hosts: "IP:127.0.0.1", days: 365, commonName: "replica")
            defer { files.directory.remove() }
            let ports = try Ports.claim(2)
            let settings = [
                "tls-ca-cert-file \(files.authority)", "tls-cert-file \(files.certificate)",
                "tls-key-file \(files.key)",
                "tls-replication yes", "tls-auth-clients-user CN", "user replica on +psync +replconf +ping",
                "tls-auth-clients optional", "masterauth \"\"",
            ]
            try await TestCluster.withDaemons(
                nodes: 2,
                topology: .unconnected,
                executables: [server.path],
                settings: {
                    settings + ["tls-port \(ports[$0])"] + ($0 == 0 ? [] : ["replicaof 127.0.0.1 \(ports[0])"])
                }
            ) { cluster in
                #expect(try await cluster.scan(from: cluster.names).report.credentialRules == [])
                func scanWithTLS() async throws -> ScanReport {
                    let targets = ports.map { "127.0.0.1:\($0)" }
                    return try await cluster.scan(from: targets, options: "--tls", "--cacert", files.authority).report
                }
                #expect(try await scanWithTLS().credentialRules == [])

                // The certificate of a disabled user is ignored, but the open link survives.
                try cluster[0].execute("ACL", "SETUSER", "replica", "off")
                let report = try await scanWithTLS()
                #expect(report.credentialRules.contains { $0.hasPrefix("replication/") }, "\(report.overview)")
                try cluster[0].ask("CLIENT", "KILL", "TYPE", "replica")
                try await wait(for: "the master to reject the replica") { cluster[1].log.contains("NOAUTH") }
            }
        }

        @Test(
            "the advice for a failed slot migration grants the missing permission",
            .requires(.server(.valkey91)),
            arguments: ["~*", "+cluster|syncslots", "+@write", "alldbs"]
        )
        func migration(missing: String) async throws {
            let permissions = [
                "+psync", "+replconf", "+ping", "+cluster|syncslots", "+select", "+@write", "~*", "resetdbs", "alldbs",
            ]
            let user = "user replica on >\(TestCluster.daemonPassword) "
            let settings = [user + permissions.filter { $0 != missing }.joined(separator: " "), "masteruser replica"]
            try await TestCluster.withDaemons(
                nodes: 3,
                topology: .cluster,
                executables: [ServerExecutable.valkey91.path],
                settings: { _ in settings }
            ) { cluster in
                let (source, target) = try cluster.ownerAndOther(of: 100)
                try source.writeKeys(count: 5, prefix: TestCluster.key(inSlot: 100))
                func migrate(expecting state: String) async throws {
                    try source.execute(
                        "CLUSTER",
                        "MIGRATESLOTS",
                        "SLOTSRANGE",
                        "100",
                        "100",
                        "NODE",
                        cluster.id(of: target)
                    )
                    try await wait(for: "the migration to reach the state \(state)") {
                        try source.ask("CLUSTER", "GETSLOTMIGRATIONS").array?.contains { $0["state"]?.string == state }
                            == true
                    }
                }
                try await migrate(expecting: "failed")
                let report = try await cluster.scan().report
                let finding = try #require(report.findings(of: "slots/migration-failed").first)
                #expect(finding.message.contains("\"\(missing)\""))

                try await cluster.pasteAdvice(of: "slots/migration-failed", in: report)
                let granted = try await cluster.scan().report
                #expect(granted.credentialRules == [])
                #expect(!granted.findings.contains { $0.message.contains("malformed") })
                try await migrate(expecting: "success")
                #expect(try target.keyCount() == 5)
            }
        }
    }
}
