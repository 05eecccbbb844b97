import ClusterModel
import Foundation
import TestSupport
import Testing

extension RealClusters {
    /// The commands in advice are run as they are printed.
    @Suite struct PrintedAdviceTests {
        /// The redis-cli commands in which a person has nothing to fill in.
        private func commands(_ report: ScanReport) -> [String] {
            let placeholder =
                /BYTES|FILE|HOST|PORT|PASSWORD|NAME|REPLICA\s|MASTER|\sSLOT\s|KEY1|FIRST|[-_]OF[-_]|MILLISECONDS|APPLICATION|…/
            return report.findings.compactMap(\.fix?.advice).flatMap { $0.split(separator: "\n") }
                .filter { $0.hasPrefix("  redis-cli ") && !$0.split(separator: "#")[0].contains(placeholder) }.map(
                    String.init
                )
        }

        private func run(_ commands: [String], environment: [String: String], mustSucceed: Bool = true) async throws {
            for command in commands {
                let run = try await ProgramRun.start(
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

        @Test("for a fault of the lab; `make watched` goes through all")
        func lab() async throws {
            try await TestCluster.withLab { lab in
                try await lab.inject("replica-maxmemory-smaller")
                try await followAdvice(in: lab, mustSucceed: true)
            }
        }

        /// - Parameter mustSucceed: false if there may be no command, or one for a node that a person has to start first.
        func followAdvice(in lab: TestCluster, mustSucceed: Bool) async throws {
            let call = ["scan"] + lab.names + ["--format", "json"]
            var scan = try await lab.folder.doctor(call)
            let password =
                scan.exit == 77 || scan.text.contains("requires a password") ? ["REDISCLI_AUTH": "tutorial"] : [:]
            if !password.isEmpty { scan = try await lab.folder.doctor(call, environment: password) }
            // Some faults stop all nodes, and show in their files.
            if scan.exit == 69 {
                scan = try await lab.folder.doctor(["scan", lab.folder.file("lab"), "--format", "json"])
            }
            let report = try ScanReport(scan)
            #expect(!mustSucceed || !commands(report).isEmpty, "\(report.overview)")
            try await run(
                commands(report),
                environment: lab.folder.environment.merging(password) { $1 },
                mustSucceed: mustSucceed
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
                let scan = try await files.folder.doctor(
                    ["scan", server.description, "--format", "json"] + options,
                    environment: password
                )
                let printed = commands(try ScanReport(scan))
                #expect(!printed.isEmpty && !scan.text.contains("ops-pass"), "\(scan.text)")
                // This server has no config file to rewrite.
                let filled = printed.filter { !$0.hasSuffix("CONFIG REWRITE") }.map {
                    $0.replacing("VALUE", with: "100mb")
                }
                #expect(filled.contains { $0.hasSuffix("CONFIG SET maxmemory 100mb") }, "\(printed)")
                try await run(filled, environment: files.folder.environment.merging(password) { $1 })
            }
        }
    }
}
