import Examination
import Facts
import Foundation

/// A snapshot as the target of a command.
enum SavedScan {
    /// Loads the snapshots that the targets name, merging several into one; nil if no target is a file.
    static func load(from targets: [String], forRepair: Bool = false) throws -> Snapshot? {
        let files = targets.filter(isFile)
        guard !files.isEmpty else { return nil }
        guard files.count == targets.count else { throw CommandError(.usage, "use snapshots or nodes, not both") }
        guard files.count == 1 || !forRepair else {
            throw CommandError(
                .usage,
                "fix accepts only one snapshot. To examine several together, use rcdoctor scan"
            )
        }
        do {
            let scans = try files.map { try Snapshot(URL(fileURLWithPath: $0), forRepair: forRepair) }
            return scans.count == 1 ? scans[0] : try Snapshot(joining: scans)
        } catch let error as SnapshotError {
            throw CommandError(.unreadableInput, "\(error)")
        }
    }

    private static func isFile(_ target: String) -> Bool {
        (FileManager.default.fileExists(atPath: target) || target.hasSuffix(".rcd")) && !FileTargets.isSocket(target)
    }
}
