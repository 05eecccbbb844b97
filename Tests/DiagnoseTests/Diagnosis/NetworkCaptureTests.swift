import Capture
import Diagnosis
import Examination
import Foundation
import RuleFormat
import RuleLoading
import Rules
import TestSupport
import Testing

/// Captures of overlays, several interfaces and hosts, load balancers and client libraries.
@Suite struct NetworkCaptureTests {
    private func diagnosis(_ start: String) async throws -> Diagnosis {
        let directory = "fixtures/captures/networks"
        let files = try ProjectDirectory.files(below: directory, ending: ".gz").filter { $0.hasPrefix(start) }
        try #require(!files.isEmpty)
        var sources = Sources()
        let paths = try files.map { try ProjectDirectory.url().appending(path: "\(directory)/\($0)").path }
        sources.traffic = try CaptureRun(paths: paths).analyze()
        return try await Examiner(rules: StockRules.all, toolVersion: "test").examine(sources).diagnosis
    }

    @Test(
        "each capture has exactly the expected problems of severity warning or higher",
        arguments: Sweep.of(
            [
                ("acl-lacks-command", ["clients/rights-missing"]),
                ("bus-blocked-seen-from-isolated-host", ["network/partition"]),
                ("failover-files-concatenated", ["traffic/server-gone"]),
                ("geneve-wrong-password", ["auth/logins-refused"]),
                ("healthy-host", []), ("healthy-without-setinfo", []), ("ipv6-any-over-a-bridge", []),
                ("master-dead-before-fail", ["traffic/server-gone"]),
                ("moved-to-question-mark", ["network/moved-question-mark"]),
                ("one-failed-login", ["auth/logins-refused"]),
                ("one-of-two-clients-loses-packets", ["network/packet-loss"]),
                ("out-of-memory-snap-length-128", ["memory/oom-noeviction"]),
                ("reconnects-only-during-keys", ["traffic/dangerous-command"]),
                ("proxy-protocol-v1", ["traffic/proxy-header-unexpected"]),
                ("three-interfaces-idle", []),
                ("tls-retry-request-no-client-certificate", ["auth/clients-fail-tls"]),
                ("vxlan-master-killed", ["traffic/server-gone"]),
                ("accept-queue-full-during-slow-script", ["clients/slow-commands"]),
                ("healthy-redis-among-other-services", []),
                ("hot-key-on-standalone-server", ["clients/hot-key-or-slot"]),
                ("mtu-black-hole-seen-from-client", ["network/large-packets-lost"]),
                ("nat-resets-idle-connections", ["traffic/closed-without-reply"]),
                (
                    "sentinel-failover-loses-writes",
                    ["traffic/closed-without-reply", "traffic/keys-missing", "traffic/old-master-address"]
                ),
                ("tls-server-stalls-three-times", ["traffic/server-stall"]),
            ] as [(String, [String])]
        )
    )
    func problems(_ capture: String, rules: [String]) async throws {
        let causes = try await diagnosis(capture).findings.filter { $0.causedBy == nil && $0.severity >= .warning }
        #expect(Set(causes.map(\.rule.id)).sorted() == rules)
    }

    @Test(
        "a finding states what happened",
        arguments: [
            ("one-of-two-clients-loses-packets", "path between 10.61.0.21 and 10.61.0.11:7000 is losing packets"),
            ("out-of-memory-snap-length-128", "309 OOM errors"),
            ("reconnects-only-during-keys", "to 10.61.0.11:7000 while waiting for a reply"),
            ("valkey-9.1-automatic-failover", "elected after its master had failed"),
            ("nat-resets-idle-connections", "reset 10 connections after at least 65 s of idle time"),
            ("one-value-is-all-the-bytes", "accounts for 99% of the bytes"),
            ("sentinel-failover-succeeds", "10.81.0.13:6379 was promoted by Sentinel"),
            ("three-stalls-seen-from-client", "stalled 3 times"),
        ]
    )
    func message(_ capture: String, text: String) async throws {
        let messages = try await diagnosis(capture).findings.map(\.message)
        #expect(messages.contains { $0.contains(text) }, "\(messages)")
    }

    @Test("with TLS only, no rule is clean")
    func encrypted() async throws {
        let diagnosis = try await diagnosis("tls-only-wrong-password")
        #expect(diagnosis.verdict == .incomplete)
        #expect(diagnosis.outcomes.contains { $0.rule.id == "auth/logins-refused" })
        for outcome in diagnosis.outcomes {
            let reason: String? = if case .notEvaluated(let reason) = outcome.status { reason } else { nil }
            #expect(reason?.contains("TLS") == true, "\(outcome.rule.id)")
        }
    }

    @Test("a health check in plain text does not vouch for the clients that use TLS")
    func partlyEncrypted() async throws {
        var capture = CaptureBuilder()
        var (check, client) = (TCPScript(), TCPScript(clientPort: 40000, serverPort: 7001))
        check.handshake(&capture)
        check.request(in: &capture, bytes: TCPScript.command("PING"))
        check.reply(in: &capture, text: "+PONG\r\n")
        client.handshake(&capture)
        for _ in 0..<9 { client.request(in: &capture, bytes: [0x17, 3, 3, 0, 1, 7]) }
        let directory = try TemporaryDirectory("capture")
        defer { directory.remove() }
        try Data(capture.pcap()).write(to: URL(filePath: directory.file("a.pcap")))
        var sources = Sources()
        sources.traffic = try CaptureRun(paths: [directory.file("a.pcap")]).analyze()
        let outcomes = try await Examiner(rules: StockRules.all, toolVersion: "test").examine(sources).diagnosis
            .outcomes
        let status = try #require(outcomes.first { $0.rule.id == "auth/logins-refused" }).status
        let reason: String? = if case .notEvaluated(let reason) = status { reason } else { nil }
        #expect(reason?.contains("TLS") == true)
    }
}
