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

        @Test("an uncommented restart moves the master role away first, and does not run if that is impossible")
        func restart() async throws {
            try await TestCluster.withLab { lab in
                try await lab.inject("dangerous-commands-open")
                let rule = "auth/dangerous-commands-open"
                let report = try await lab.scan(from: lab.names) { !$0.findings(of: rule).isEmpty }
                let finding = try #require(report.findings(of: rule).first)
                let line = try #require(finding.fix?.adviceSteps.flatMap(\.commands).last)
                try #require(line.hasPrefix("# rcdoctor drain "), "\(line)")
                let node = try #require(lab.members.first { finding.nodes.contains($0.name) })
                // The lab has no systemd.
                let pasted = """
                    systemctl() { echo "$1 $2 as $(redis-cli -p \(node.port) ROLE | head -n 1)"; }
                    UNIT_OF_\(node.port)=unit
                    \(line.dropFirst(2).replacing("--apply", with: "--apply --yes").replacing("1m", with: "10s"))
                    """
                let safe = try await lab.shell(pasted)
                #expect(safe.output.hasSuffix("restart unit as slave\n"), "\(safe.text)")

                let master = try #require(try lab.shards().first { $0.replicas.contains(node) }).master
                master.freeze()
                defer { master.thaw() }
                let unsafe = try await lab.shell(pasted.replacing(" --wait 10s", with: ""))
                #expect(unsafe.exit != 0 && !unsafe.output.contains("restart unit"), "\(unsafe.text)")
            }
        }

        @Test("the next step makes an idle node the replica of a master that has none")
        func idleNode() async throws {
            try await TestCluster.withLab { lab in
                let shard = try #require(try lab.shards().first)
                let idle = try #require(shard.replicas.first)
                let oldID = try lab.id(of: idle)
                try idle.execute("CLUSTER", "RESET", "HARD")
                for member in lab.members where member != idle { try member.execute("CLUSTER", "FORGET", oldID) }
                try idle.execute("CLUSTER", "MEET", "127.0.0.1", "\(shard.master.port)")
                try await wait(for: "the node to join") { try lab.view(of: idle).nodes.count == lab.members.count }
                // Until it restarts, a former replica is recognized by its replication ID.
                idle.kill()
                try await lab.runLab("up")
                _ = try await lab.scan(from: lab.names) { !$0.findings(of: "topology/empty-master").isEmpty }
                try await lab.waitUntilSettled()
                let scan = try await lab.doctor("scan", shard.master.name)
                let next = try #require(scan.output.split(separator: "\n").last)
                try #require(next.contains("--only topology/orphaned-master --apply"), "\(scan.text)")
                #expect(try await lab.doctor("fix", shard.master.name, "--apply", "--yes").exit == 1)
                let run = try await lab.shell(next + " --yes")
                #expect(try lab.linkStatus(of: idle) == "up", "\(run.text)")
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
