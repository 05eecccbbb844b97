package import Examination
import Foundation
package import History

extension Examiner {
    /// Re-evaluates a snapshot from a history like any other.
    package func examine(_ kept: History.Snapshot) async throws -> Examination {
        let name = "rcdoctor-\(UInt64.random(in: .min ... .max)).rcd"
        let file = FileManager.default.temporaryDirectory.appending(path: name)
        defer { try? FileManager.default.removeItem(at: file) }
        let attributes: [FileAttributeKey: Any] = [.posixPermissions: 0o600]
        guard FileManager.default.createFile(atPath: file.path, contents: kept.data, attributes: attributes) else {
            throw HistoryError("the snapshot can't be unpacked into \(file.path)")
        }
        var snapshot = try Snapshot(file)
        snapshot.file = nil
        return try await examine(Sources(snapshot))
    }
}
