import TestSupport
import Testing

extension RealClusters {
    /// Behaviour of recent servers that rules and symptoms depend on.
    @Suite(.requires(.server(.valkey91))) struct RecentServerTests {
        private let valkey = ServerExecutable.valkey91.path

        private func settings(for certificates: TestCertificates) -> [String] {
            [
                "tls-ca-cert-file \(certificates.authority)", "tls-cert-file \(certificates.certificate)",
                "tls-key-file \(certificates.key)",
            ]
        }

        private func options(for certificates: TestCertificates) -> [String] {
            [
                "--tls", "--cacert", certificates.authority, "--cert", certificates.certificate, "--key",
                certificates.key,
            ]
        }

        /// Opens a TLS port, and returns its address.
        private func enableTLS(on server: TestServer) throws -> String {
            let port = try #require(try Ports.claim(1).first)
            try server.ask("CONFIG", "SET", "tls-port", "\(port)")
            return "127.0.0.1:\(port)"
        }

        @Test("a master without a TLS port explains a redirect to port 0")
        func redirectToPortZero() async throws {
            let certificates = try await TestCertificates(hosts: "IP:127.0.0.1", days: 400)
            defer { certificates.directory.remove() }
            try await TestCluster.with(executable: valkey, settings: settings(for: certificates)) { cluster in
                let target = [try enableTLS(on: cluster[0])] + options(for: certificates)
                // A TLS port on one node alone may be meant only for administration.
                let single = try await cluster.doctor(["scan"] + target)
                #expect(single.output.contains("WARNING network/moved-port-zero"), "\(single.text)")
                _ = try enableTLS(on: cluster[1])
                try await wait(for: "the only master without a TLS port to be reported as critical") {
                    try await cluster.doctor(["scan"] + target).output.contains("CRITICAL network/moved-port-zero")
                }
                let answer = try await cluster.doctor(["why", "MOVED 15495 127.0.0.1:0"] + target)
                #expect(answer.output.contains(/CONFIRMED +A node has no port/), "\(answer.text)")
            }
        }

        @Test("the expiry of the CA is reported, and a missed reload is the first possible cause of its rejection")
        func certificateAuthority() async throws {
            let certificates = try await TestCertificates(hosts: "IP:127.0.0.1", days: 400, authorityDays: 5)
            defer { certificates.directory.remove() }
            let settings = settings(for: certificates) + ["tls-auto-reload-interval 1"]
            try await TestCluster.withDaemons(nodes: 1, executables: [valkey], settings: { _ in settings }) { group in
                let target = [try enableTLS(on: group[0])] + options(for: certificates)
                let scan = try await group.doctor(["scan"] + target)
                #expect(scan.output.contains("tls_ca_cert_expires_in_seconds"), "\(scan.text)")
                let answer = try await group.doctor(["why", "tlsv1 alert unknown ca"] + target)
                #expect(answer.output.contains("1. The server has not loaded"), "\(answer.text)")
            }
        }

        @Test("an AOF is a possible cause of full syncs only on a replica", arguments: [0, 1])
        func fullSync(nodeWithAOF: Int) async throws {
            try await TestCluster.withDaemons(
                nodes: 2,
                executables: [valkey],
                settings: { $0 == nodeWithAOF ? ["appendonly yes"] : [] }
            ) { group in
                let answer = try await group.doctor("why", "full sync after every restart", group[0].name)
                #expect(
                    answer.output.contains("1. A replica restarted from its AOF") == (nodeWithAOF == 1),
                    "\(answer.text)"
                )
            }
        }
    }
}
