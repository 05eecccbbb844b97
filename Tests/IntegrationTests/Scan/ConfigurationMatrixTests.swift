import RESP
import TestSupport
import Testing

extension RealClusters {
    /// Healthy clusters in which every valid pair of common settings occurs.
    @Suite struct ConfigurationMatrixTests {
        private static let sample = [
            ClusterConfiguration([.redis62, .bothPortsPlainBus, .password, .rdb]),
            ClusterConfiguration([.redis88, .bothPortsTLSBus, .aclUsers, .hostNames, .explicitBusPort, .dualChannel]),
            ClusterConfiguration([
                .valkey91, .bothPortsPlainBus, .replicationUnlikeBus, .aclUsers, .ipv6, .severalDatabases, .dualChannel,
                .aof,
            ]),
        ]
        private static let configurations = Variants.of(
            sample,
            more: ClusterConfiguration.coveringAllPairs(besides: sample)
        )

        @Test(
            "by each open port, scan finds no error, and fix repairs an open slot and a missing masterauth",
            .requires(.server(.redis62), .server(.redis72), .server(.redis88), .server(.valkey91)),
            arguments: configurations
        )
        func scanAndFix(configuration: ClusterConfiguration) async throws {
            try await ConfiguredCluster.with(configuration) { cluster in
                for (slot, tls) in cluster.transports.enumerated() {
                    let databases = configuration.has(.severalDatabases) ? ["0", "3"] : ["0"]
                    let keys = (0..<20).map { "\(TestCluster.key(inSlot: slot))\($0)" }
                    for database in databases {
                        try cluster.send([["SELECT", database]] + keys.map { ["SET", $0, database] }, to: 0)
                    }
                    try await expectHealthy(cluster, tls: tls)

                    try cluster.openSlot(slot)
                    let moved = TestCluster.key(inSlot: slot)
                    try cluster.send([["ASKING"], ["SET", moved, "0"]], to: 1)
                    try await repair(cluster, tls: tls)
                    for database in databases {
                        let expected = database == "0" ? keys + [moved] : keys
                        let values = try cluster.send([["SELECT", database]] + expected.map { ["GET", $0] }, to: 1)
                        #expect(values.dropFirst().allSatisfy { $0.string == database })
                    }

                    guard !configuration.has(.noPassword) else { continue }
                    try cluster.send(
                        [["CONFIG", "SET", "masterauth", ""], ["CLIENT", "KILL", "TYPE", "master"]],
                        to: 5
                    )
                    try await cluster.waitForLink(of: 5, toBe: "down")
                    try await repair(cluster, tls: tls)
                    #expect(try cluster.ask(5, "INFO").contains("master_link_status:up"))
                }
                let log = try cluster.send([["ACL", "LOG"]], to: 0)[0].array ?? []
                #expect(log.compactMap { $0["object"]?.string } == [], "commands were denied")
            }
        }

        private func expectHealthy(_ cluster: ConfiguredCluster, tls: Bool) async throws {
            let report = try await cluster.scan(tls: tls)
            #expect(report.cluster.nodes == 6 && report.cluster.reachable == 6 && report.verdict != "incomplete")
            // Redis 6.2 really can't serve TLS clients in this configuration.
            let redirectsToPlain = tls && cluster.configuration.has(.redis62) && !cluster.busUsesTLS
            let findings = report.findings.filter { $0.severity != "notice" && !$0.rule.hasPrefix("host/") }
            #expect(
                findings.map { "\($0.severity) \($0.rule)" }
                    == (redirectsToPlain ? ["warning auth/clients-fail-tls"] : []),
                "\(findings.map(\.message))"
            )
        }

        private func repair(_ cluster: ConfiguredCluster, tls: Bool) async throws {
            let run = try await cluster.doctor(["fix", "--apply", "--yes"], tls: tls)
            guard run.exit == 0 else { throw TestError("fix exits with \(run.exit): \(run.text)") }
        }
    }
}
