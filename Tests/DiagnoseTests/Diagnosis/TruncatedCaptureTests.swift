import Capture
import ClusterModel
import Diagnosis
import Examination
import Foundation
import RuleFormat
import RuleLoading
import Rules
import TestSupport
import Testing

/// A short snap length may make a diagnosis vaguer or incomplete, but never clean or different.
@Suite struct TruncatedCaptureTests {
    private static let sample = ["out-of-memory", "masterauth-missing", "node-failed", "wrong-node-lookalike"]
        .map { "captures/traffic/\($0).pcap.gz" }

    /// Rules that state the same fault with less detail: without bus headers, a bus port looks like any other port.
    private static let vaguerRules = ["traffic/bus-port-refused": "traffic/connect-refused"]

    private static func diagnosis(of paths: [String]) async throws -> Diagnosis {
        var sources = Sources()
        sources.traffic = try CaptureRun(paths: paths).analyze()
        return try await Examiner(rules: StockRules.all, toolVersion: "test").examine(sources).diagnosis
    }

    /// Whether the findings are about the same fault on the same host.
    private static func matches(_ finding: Finding, original: Finding) -> Bool {
        guard [original.rule.id, vaguerRules[original.rule.id]].contains(finding.rule.id) else { return false }
        // Without the PROXY header, the finding names the load balancer instead of the server behind it.
        guard finding.rule.id != "traffic/proxy-header-unexpected", let node = finding.nodes.first else { return true }
        func host(_ address: String) -> String { Endpoint(address)?.host ?? address }
        return original.nodes.map(\.text).map(host).contains(host(node.text))
    }

    @Test("snap lengths of 96 and 128 bytes", arguments: sample)
    func truncated(_ fixture: String) async throws {
        let directory = try TemporaryDirectory("truncated")
        defer { directory.remove() }
        let path = try ProjectDirectory.url().appending(path: "fixtures/\(fixture)").path
        let originals = try await Self.diagnosis(of: [path]).findings
        for snap in ["snap-96", "snap-128"] {
            let diagnosis = try await Self.diagnosis(of: CaptureTransformation.apply(snap, to: path, in: directory))
            let added = diagnosis.findings.filter { new in !originals.contains { Self.matches(new, original: $0) } }
            #expect(added.map(\.message) == [], "\(snap)")
            let lost = Set(originals.map(\.rule.id)).subtracting(diagnosis.findings.map(\.rule.id))
            let clean = diagnosis.outcomes.filter { if case .clean = $0.status { true } else { false } }
            #expect(lost.intersection(clean.map(\.rule.id)) == [], "\(snap)")
            #expect(lost.isEmpty || !diagnosis.isComplete, "\(snap)")
        }
    }

    @Suite(.integration, .scheduled) struct Integration {
        private static func fixtures() throws -> [String] {
            try ProjectDirectory.files(below: "fixtures", ending: "").filter {
                $0.contains(".pcap") && !sample.contains($0)
            }
        }

        @Test(arguments: try fixtures())
        func truncated(_ fixture: String) async throws { try await TruncatedCaptureTests().truncated(fixture) }
    }
}
