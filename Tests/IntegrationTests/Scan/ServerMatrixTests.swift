import Foundation
import RESP
import TestSupport
import Testing

extension RealClusters {
    /// The tutorial's fault is diagnosed and repaired on other server versions.
    @Suite struct ServerMatrixTests {
        private let password = "tutorial-pass"

        @Test("the tutorial's fault is named and repaired on other versions", arguments: ServerExecutable.sample)
        func tutorial(_ server: ServerExecutable) async throws {
            try await TestCluster.with(executable: server.path, examinesHost: true) { cluster in
                let healthy = try await cluster.scan()
                #expect(healthy.run.exit == 0, "\(healthy.run.text)")
                #expect(healthy.report.findings.isEmpty, "\(healthy.report.findings)")

                try await cluster.lockMasters(password: password)
                let replicas = try cluster.replicas(password: password)
                let broken = try await cluster.scan(password: password)
                #expect(broken.run.exit == 1)
                #expect(broken.report.problems.map(\.rule) == ["replication/masterauth-missing"])
                #expect(broken.report.subjects(of: "replication/masterauth-missing") == replicas.map(\.name).sorted())

                let fix = try await cluster.apply(password: password)
                #expect(fix.exit == 0, "\(fix.text)")
                for replica in replicas { #expect(try cluster.linkStatus(of: replica, password: password) == "up") }
                let healed = try await cluster.scan(password: password)
                #expect(healed.run.exit == 0)
                // A busy host may leave a notice of its pauses.
                #expect(["healthy", "notices"].contains(healed.report.verdict), "\(healed.report.findings)")
            }
        }

        @Test("all nodes of a TLS-only cluster are found on other versions", arguments: ServerExecutable.sample)
        func tls(_ server: ServerExecutable) async throws {
            let certificates = try await TestCertificates(hosts: "IP:127.0.0.1", days: 400)
            defer { certificates.directory.remove() }
            let settings = [
                "port 0", "tls-port {port}", "tls-cluster yes", "tls-replication yes", "tls-auth-clients no",
                "tls-ca-cert-file \(certificates.authority)", "tls-cert-file \(certificates.certificate)",
                "tls-key-file \(certificates.key)",
            ]
            try await TestCluster.with(nodes: 3, executable: server.path, settings: settings, formed: false) {
                cluster in
                let trust = ["--tls", "--cacert", certificates.authority]
                let formed = try await cluster.doctor(["fix"] + cluster.names + ["--apply", "--yes"] + trust)
                #expect(formed.exit == 0, "\(formed.text)")
                let run = try await cluster.doctor(["scan", cluster.names[0], "--format", "json"] + trust)
                let report = try ScanReport(run)
                #expect(report.cluster.reachable == 3 && report.cluster.slots_served == 16384, "\(run.text)")
                #expect(report.serious.isEmpty, "\(report.findings.map(\.message))")
            }
        }

        @Test(
            "in CI no server is missing",
            .enabled(if: ProcessInfo.processInfo.environment["CI"] == "true", "only with CI=true")
        )
        func complete() {
            #expect(ServerExecutable.absent.map(\.name) == [], "run .ci/servers")
        }
    }
}
