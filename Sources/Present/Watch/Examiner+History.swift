package import Examination
import Foundation
package import History
import Platform

extension Examiner {
    /// Re-evaluates a snapshot from a history like any other.
    package func examine(_ kept: History.Snapshot) async throws -> Examination {
        let scratch = try ScratchDirectory(inMemory: false)
        defer { withExtendedLifetime(scratch) {} }
        let file = URL(fileURLWithPath: try scratch.write(Array(kept.data), as: "snapshot.rcd"))
        var snapshot = try Snapshot(file)
        snapshot.file = nil
        return try await examine(Sources(snapshot))
    }
}
