import ClusterModel
import TestSupport
import Testing

/// A master whose keys can't be counted per slot must not be assumed to have no stray keys.
@Suite(.scheduled) struct UncountedKeysTests {
    @Test("a node that stalls when its keys are counted is named, and nothing is called healthy")
    func stalling() async throws {
        let script = ServerScript(port: 7_000, ["DBSIZE": ":5\r\n"])
        let stalls = ScriptedBehaviour.answer { argv in
            argv.first == "CLUSTER" && argv.dropFirst().first == "COUNTKEYSINSLOT" ? nil : script.answer(argv)
        }
        try await ScriptedNode.with(stalls) { node in
            let scan = try await HostileScan.of(node, options: ["--timeout", "5"])
            #expect(scan.run.exit == 2, "\(scan.run.text)")
            #expect(scan.run.output.contains("not examined"), "\(scan.run.text)")
            #expect(scan.run.output.contains("Its keys were not counted"), "\(scan.run.text)")

            let json = try await HostileScan.of(node, options: ["--format", "json", "--timeout", "5"])
            let report = try ScanReport(json.run)
            let row = try #require(report.collection.first { $0.collector == "CLUSTER COUNTKEYSINSLOT" })
            #expect(row.status == "timed_out", "\(row)")
            #expect(row.node == node.endpoint.description, "\(row)")
            let unasked = report.rules.notEvaluated.filter { $0.rule == "slots/keys-in-unowned-slot" }
            #expect(unasked.first?.because.contains("Its keys were not counted") == true, "\(unasked)")

            let directory = try TemporaryDirectory("uncounted")
            defer { directory.remove() }
            let fix = try await directory.doctor([
                "fix", node.endpoint.description, "--no-host", "--timeout", "5", "--only", "slots/keys-in-unowned-slot",
            ])
            #expect(fix.exit == 2, "\(fix.text)")
            #expect(fix.output.contains("Not everything could be examined"), "\(fix.text)")
        }
    }

    @Test("a node that rejects the count is not treated as counted")
    func refusing() async throws {
        let refusal = "NOPERM this user has no permissions to run the 'cluster|countkeysinslot' command"
        let id = String(repeating: "a", count: 40)
        let script = ServerScript(
            port: 7_000,
            id: id,
            [
                // Only a few slots, because thousands of queries could time out on a busy host.
                "CLUSTER NODES": ServerScript.bulk("\(id) 127.0.0.1:7000@17000 myself,master - 0 0 1 connected 0-9"),
                "DBSIZE": ":5\r\n", "CLUSTER COUNTKEYSINSLOT": "-\(refusal)\r\n",
            ]
        )
        try await ScriptedNode.with(script.behaviour) { node in
            let json = try await HostileScan.of(node, options: ["--format", "json", "--timeout", "20"])
            let row = try #require(
                try ScanReport(json.run).collection.first { $0.collector == "CLUSTER COUNTKEYSINSLOT" }
            )
            #expect(row.status == "denied", "\(row)")
            let scan = try await HostileScan.of(node, options: ["--timeout", "20"])
            #expect(scan.run.output.contains("not allowed"), "\(scan.run.text)")
            #expect(scan.run.output.contains("+cluster|countkeysinslot"), "\(scan.run.text)")
        }
    }
}
