import ClusterModel
import Foundation
import TestSupport
import Testing

extension RealClusters {
    /// The commands in advice are run as they are printed.
    @Suite struct PrintedAdviceTests {
        /// The redis-cli commands in which a person has nothing to fill in.
        private func commands(_ report: ScanReport) -> [String] {
            report.findings.flatMap { $0.fix?.adviceSteps ?? [] }.flatMap(\.commands).filter {
                $0.contains(/^(redis|valkey)-cli\s/) && !$0.contains(/[A-Z]_[A-Z]|HOST:PORT/)
            }
        }

        private func run(_ commands: [String], environment: [String: String], mustSucceed: Bool = true) async throws {
            for command in commands {
                let run = try await ProcessRun.start(
                    "/bin/sh",
                    arguments: ["-c", "timeout 20 \(command)"],
                    environment: environment
                ).end()
                if mustSucceed {
                    #expect(run.exit == 0 && !run.output.contains(#/(?m)^(ERR|NOPERM) /#), "\(command)\n\(run.text)")
                }
                let mistake =
                    /(?i)syntax|unknown (sub)?command|wrong number|unrecognized|not found|NOAUTH|WRONGPASS|reset by peer|Invalid/
                #expect(
                    run.errors.contains(mistake) == false && !run.output.prefix(200).contains(mistake),
                    "\(command)\n\(run.text)"
                )
            }
        }

        @Test(
            "pasting the advice clears a fault that has no repair",
            arguments: [
                ("maxmemory-near", "memory/maxmemory-near"), ("maxmemory-over-ram", "memory/maxmemory-over-ram"),
                ("replica-maxmemory-smaller", "replication/replica-maxmemory-smaller"),
                ("failover-waits", "topology/failover-waits"),
                ("node-timeout-too-high", "config/node-timeout-too-high"),
                ("maxclients-below-cluster-need", "clients/maxclients-below-cluster-need"),
                ("node-frozen", "host/process-stopped"),
            ]
        )
        func clears(fault: String, rule: String) async throws {
            try await TestCluster.withLab { lab in
                try await lab.inject(fault)
                let before = try await lab.scan(from: lab.names) { $0.findings.contains { $0.rule == rule } }
                let fixes = before.findings.filter { $0.rule == rule }.compactMap(\.fix)
                let commands = fixes.flatMap(\.adviceSteps).flatMap(\.commands)
                try #require(!commands.isEmpty, "\(before.overview)")
                #expect(fixes.allSatisfy { !$0.available })
                #expect(!commands.contains { $0.hasPrefix("rcdoctor fix") })
                let confirmed = commands.map { $0.hasPrefix("rcdoctor set ") ? $0 + " --yes" : $0 }
                let run = try await lab.shell((["NEW_HOSTNAME=localhost"] + confirmed).joined(separator: "\n"))
                try await wait(for: "the finding to go after \(commands)\n\(run.text)") {
                    try await lab.scan(from: lab.names).report.findings(of: rule).isEmpty
                }
            }
        }

        /// Checks that the servers understand the commands; one may be for a node that a person has to start first.
        func followAdvice(in lab: TestCluster) async throws {
            let call = ["scan"] + lab.names + ["--format", "json"]
            var scan = try await lab.directory.doctor(call)
            let password =
                scan.exit == 77 || scan.text.contains("requires a password") ? ["REDISCLI_AUTH": "tutorial"] : [:]
            if !password.isEmpty { scan = try await lab.directory.doctor(call, environment: password) }
            // Some faults stop all nodes, and show in their files.
            if scan.exit == 69 {
                scan = try await lab.directory.doctor(["scan", lab.directory.file("lab"), "--format", "json"])
            }
            let report = try ScanReport(scan)
            try await run(
                commands(report),
                environment: lab.directory.environment.merging(password) { $1 },
                mustSucceed: false
            )
        }

        @Test("with TLS, a user and a password")
        func tls() async throws {
            let user = ["user default off", "user ops on >ops-pass ~* &* +@all"]
            try await TestServer.withTLS(authenticatesClients: true, settings: user + ["maxmemory 1"]) {
                server,
                files in
                let options = [
                    "--tls", "--cacert", files.authority, "--cert", files.certificate, "--key", files.key, "--user",
                    "ops",
                ]
                let password = ["REDISCLI_AUTH": "ops-pass"]
                let scan = try await files.directory.doctor(
                    ["scan", server.description, "--format", "json"] + options,
                    environment: password
                )
                let printed = try ScanReport(scan).findings.flatMap { $0.fix?.adviceSteps ?? [] }.flatMap(\.commands)
                    .filter { !$0.hasPrefix("rcdoctor") }
                #expect(!printed.isEmpty && !scan.text.contains("ops-pass"), "\(scan.text)")
                #expect(printed.contains { $0.contains("CONFIG SET maxmemory") }, "\(printed)")
                try await run(
                    printed,
                    environment: files.directory.environment.merging(password) { $1 }.merging(["MEMORY_LIMIT": "100mb"])
                    {
                        $1
                    }
                )
            }
        }
    }
}
