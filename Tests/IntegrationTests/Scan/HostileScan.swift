import ClusterModel
import Foundation
import TestSupport
import Testing

/// A scan of malicious nodes, with the invariants that must always hold.
struct HostileScan {
    let run: ProcessRun
    let megabytes: Int

    /// Scans from the node, and expects an orderly end in bounded time and memory with nothing raw on the terminal.
    static func of(
        _ node: ScriptedNode,
        megabytes: Int = 400,
        options: [String] = []
    ) async throws -> HostileScan {
        let directory = try TemporaryDirectory("hostile")
        defer { directory.remove() }
        let (run, peak) = try await directory.startDoctor(
            ["scan", node.endpoint.description, "--no-host"] + options
        ).endMeasured()
        #expect([0, 1, 2, 69, 77].contains(run.exit), "\(run.exit): \(run.text.prefix(2000))")
        #expect(peak < megabytes, "peak of \(peak) MB")
        #expect(run.text.utf8.count < 1_000_000)
        let raw = run.text.unicodeScalars.filter { scalar in
            switch scalar.properties.generalCategory {
            case .control, .format, .lineSeparator, .paragraphSeparator: scalar != "\n"
            default: false
            }
        }
        #expect(raw.isEmpty, "\(raw.map { String($0.value, radix: 16) })")
        return HostileScan(run: run, megabytes: peak)
    }

    static func of(_ behaviour: ScriptedBehaviour) async throws -> HostileScan {
        try await ScriptedNode.with(behaviour) { try await of($0) }
    }
}
