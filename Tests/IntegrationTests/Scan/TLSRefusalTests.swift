import ClusterModel
import Foundation
import TestSupport
import Testing

/// Invalid certificates of a real server are reported, and no command is sent over the connection.
@Suite(.scheduled) struct TLSRefusalTests {
    @Test("verification is on by default, and rejects an unknown CA also with the system's trust store")
    func unknown() async throws {
        try await with(hosts: "DNS:localhost,IP:127.0.0.1", days: 2) { node, certificates in
            for trust in [[], ["--cacert", certificates.otherAuthority]] {
                let run = try await scan(node, ["--tls"] + trust)
                #expect(
                    run.exit == 69
                        && run.errors.contains("is signed by “Test authority”, which rcdoctor does not trust")
                )
                #expect(run.errors.contains("--cacert"), "\(run.text)")
            }
            for trust in [["--cacert", certificates.authority], ["--insecure"]] {
                let run = try await scan(node, ["--tls"] + trust)
                #expect(run.exit == 1 && !run.errors.contains("TLS"), "\(run.text)")
            }
        }
    }

    @Test("an expired certificate is reported with its date, and one for other hosts with their names")
    func expiredAndWrong() async throws {
        try await with(hosts: "DNS:localhost,IP:127.0.0.1", days: -1) { node, certificates in
            let run = try await scan(node, ["--tls", "--cacert", certificates.authority])
            #expect(run.exit == 69 && run.errors.contains("its certificate expired on 20"), "\(run.text)")
        }
        try await with(hosts: "DNS:other.example", days: 2) { node, certificates in
            let run = try await scan(node, ["--tls", "--cacert", certificates.authority, "--sni", "redis.example"])
            #expect(
                run.exit == 69 && run.errors.contains("its certificate is valid for other.example, not for"),
                "\(run.text)"
            )
        }
    }

    private func scan(_ node: String, _ options: [String]) async throws -> ProcessRun {
        let directory = try TemporaryDirectory("tls")
        defer { directory.remove() }
        return try await directory.doctor(["scan", node, "--no-host"] + options)
    }

    private func with(hosts: String, days: Int, _ body: (String, TestCertificates) async throws -> Void) async throws {
        // Without tls-cluster the bus port is `port` + 10000, which is 10000 for every such server.
        try await TestServer.withTLS(
            hosts: hosts,
            days: days,
            settings: ["cluster-enabled yes", "tls-cluster yes"]
        ) {
            try await body("\($0)", $1)
        }
    }
}
