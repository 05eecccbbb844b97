import Foundation
import RESP
import TestSupport
import Testing

/// Scans of a healthy cluster.
@Suite(.scheduled) struct ScanTests {
    @Test("one password everywhere, in memory and in the files: healthy")
    func equalPasswords() async throws {
        let password = "the same for all"
        let settings = ["requirepass \"\(password)\"", "masterauth \"\(password)\""]
        try await TestCluster.with(settings: settings, password: password) { cluster in
            let scan = try await cluster.scan(password: password)
            #expect(scan.run.exit == 0)
            #expect(scan.report.verdict == "healthy")
            #expect(scan.report.findings.isEmpty)
            #expect(scan.report.cluster.reachable == 6)
        }
    }

    @Test("the JSON has every key of the contract, on standard output and in the report file alike")
    func keys() async throws {
        try await TestCluster.with(nodes: 3) { cluster in
            cluster.members[2].kill()
            let file = cluster.directory.file("report.json")
            let scan = try await cluster.scan(options: "--report", "json=\(file)")
            #expect(scan.run.exit == 1)
            let document = try object(Data(scan.run.output.utf8))
            let written = try object(try #require(FileManager.default.contents(atPath: file)))
            #expect(NSDictionary(dictionary: document) == NSDictionary(dictionary: written))

            try expect(
                document,
                keys: ["schema", "tool", "source", "cluster", "verdict", "findings", "rules", "collection"]
            )
            #expect(document["schema"] as? Int == 1)
            try expect(document["tool"], keys: ["name", "version"])
            try expect(document["source"], keys: ["kind", "targets", "started", "seconds"])
            try expect(
                document["cluster"],
                keys: ["state", "nodes", "reachable", "masters", "replicas", "slots_served"]
            )
            try expect(document["rules"], keys: ["evaluated", "fired", "clean", "notEvaluated"])
            let findings = try #require(document["findings"] as? [[String: Any]])
            #expect(!findings.isEmpty)
            for finding in findings {
                try expect(
                    finding,
                    keys: [
                        "rule", "severity", "title", "message", "impact", "nodes", "key", "data", "evidence",
                        "causedBy", "causes", "id", "muted", "fix",
                    ]
                )
                try expect(finding["fix"], keys: ["available", "risk", "steps", "advice"])
            }
            let collection = try #require(document["collection"] as? [[String: Any]])
            #expect(!collection.isEmpty)
            for entry in collection { try expect(entry, keys: ["node", "collector", "status", "ms"]) }
            let schema = JSONSchema(
                try JSON(parsing: Data(ProjectDirectory.text("fixtures/schema/report-1.schema.json").utf8))
            )
            #expect(schema.problems(in: try JSON(parsing: Data(scan.run.output.utf8))) == [])
            #expect((try? Date(scan.report.source.started, strategy: .iso8601)) != nil)
        }
    }

    private func object(_ data: Data) throws -> [String: Any] {
        try #require(try JSONSerialization.jsonObject(with: data) as? [String: Any])
    }

    private func expect(_ value: Any?, keys: Set<String>) throws {
        let object = try #require(value as? [String: Any])
        #expect(keys.subtracting(object.keys).isEmpty, "\(keys.subtracting(object.keys)) missing")
    }
}
