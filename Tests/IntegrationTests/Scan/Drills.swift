import Foundation
import RESP
import TestSupport
import Testing

extension ScanReport {
    /// Expects an answer, and for a "no" the rule of a finding that the report contains.
    func expect(
        _ question: String,
        is value: String,
        by rule: String? = nil,
        at source: SourceLocation = #_sourceLocation
    ) {
        let answer = answers?[question]
        let comment: Comment = "\(question): \(answer?.reason ?? "no answer")\n\(overview)"
        #expect(answer?.answer == value, comment, sourceLocation: source)
        guard let rule else { return }
        #expect(findings.first { $0.id == answer?.finding }?.rule == rule, comment, sourceLocation: source)
    }
}

extension TestServer {
    /// The error code of a write, or OK.
    func write(_ key: String = "probe") throws -> String {
        let reply = try ask("SET", key, "value")
        return reply.error?.code ?? reply.string ?? ""
    }

    /// Waits until the replica has either synced, or has been rejected by its master.
    func syncs(from master: TestServer) async throws -> Bool {
        func isUp() throws -> Bool { try info("master_port") == "\(master.port)" && info("master_link_status") == "up" }
        try await wait(for: "\(name) to sync or to be rejected") {
            try isUp() || log.contains("Unable to AUTH to ")
        }
        return try isUp()
    }
}

extension TestCluster {
    /// Kills a master, and returns the replica that the cluster or the Sentinels have promoted.
    func failOver(_ master: TestServer, to candidates: [TestServer]) async throws -> TestServer {
        master.kill()
        try await wait(for: "a promotion") { try candidates.contains { try $0.info("role") == "master" } }
        return try #require(try candidates.first { try $0.info("role") == "master" })
    }
}
