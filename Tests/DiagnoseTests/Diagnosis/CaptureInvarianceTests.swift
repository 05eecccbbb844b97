import Capture
import Diagnosis
import Examination
import Facts
import Foundation
import RuleFormat
import RuleLoading
import TestSupport
import Testing

/// How a capture was made does not change what it shows.
@Suite struct CaptureInvarianceTests {
    private struct Result: Equatable {
        let first: String?
        /// Warnings and worse, with their nodes.
        let findings: Set<String>
        let counts: [Int]

        init(_ paths: [String]) async throws {
            let traffic = try CaptureRun(paths: paths).analyze()
            var sources = Sources()
            sources.traffic = traffic
            let all = try await Examiner(rules: StockRules.all, toolVersion: "test").examine(sources).diagnosis.findings
            first = all.first?.rule.id
            findings = Set(all.filter { $0.severity >= .warning }.map { "\($0.rule.id) \($0.nodes)" })
            let quality = traffic.quality
            counts = [quality.connections, quality.commands, quality.replies, quality.busMessages]
        }
    }

    private static let captures = TrafficFixtureTests.expected.map(\.capture).filter(SlowRun.includesCase)

    private static func path(_ capture: String) throws -> String {
        try ProjectDirectory.url().appending(path: "\(TrafficFixtureTests.directory)/\(capture).pcap.gz").path
    }

    private static func compare(_ capture: String, transformations: [String]) async throws {
        let directory = try TemporaryDirectory("invariance")
        defer { directory.remove() }
        let original = try await Result([path(capture)])
        for name in transformations {
            let result = try await Result(CaptureTransformation.apply(name, to: path(capture), in: directory))
            #expect(result == original, "\(capture), \(name)")
        }
    }

    private static let combinations = [
        ("wrong-password", ["vxlan-8472-ipv6", "gre", "erspan", "nested", "nat"]),
        ("node-failed", ["vxlan-vni-by-sender", "hosts-5s", "cat", "ring"]),
        ("retransmissions", ["any-with-vxlan", "interfaces", "merged"]),
        ("epoch-collision", ["vxlan-vni-by-sender"]),
        ("connect-unanswered", ["any", "appended"]),
    ]

    @Test("tunnels, duplicates, several hosts and joined files", arguments: Sweep.of(combinations))
    func some(_ capture: String, transformations: [String]) async throws {
        try await Self.compare(capture, transformations: transformations)
    }

    @Suite(.only(in: .captures), .scheduled) struct FullIntegration {
        @Test("every transformation of every capture", arguments: captures)
        func all(_ capture: String) async throws {
            try await compare(capture, transformations: CaptureTransformation.names())
        }

        @Test("the formats of editcap", .requires(.editcap), arguments: captures)
        func converted(_ capture: String) async throws {
            let directory = try TemporaryDirectory("invariance")
            defer { directory.remove() }
            let original = try await Result([path(capture)])
            for format in ["pcapng", "nsecpcap", "modpcap"] {
                let file = directory.file(format)
                try await SpawnedProcess.run(
                    Requirement.editcap.path,
                    arguments: ["-F", format, path(capture), file],
                    in: directory
                )
                #expect(try await Result([file]) == original, "\(capture), \(format)")
            }
        }
    }
}
