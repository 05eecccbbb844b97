import Examination
import Facts
import Foundation
import Platform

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

    /// The snapshot in a file, or else the newest stored scan of the cluster with this name or node.
    ///
    /// - Parameters:
    ///   - target: a path, a name or an address.
    ///   - clusters: the value of `--clusters`.
    ///   - later: a stored snapshot; if given, only older scans count.
    /// - Throws: `CommandError` if the file can't be read, or the cluster has no such scan.
    static func find(_ target: String, clusters: String?, before later: URL? = nil) throws -> EarlierScan {
        if isSnapshot(target, clusters: clusters) {
            do {
                return try EarlierScan(URL(fileURLWithPath: target))
            } catch {
                throw CommandError(.unreadableInput, "\(error)")
            }
        }
        let addresses = Set(try NamedCluster.addresses(of: target, in: clusters))
        let scan = try ScanStore.newest(before: later) {
            $0.isLive && !addresses.isDisjoint(with: $0.title.nodes + $0.title.targets)
        }
        if let scan { return scan }
        // A URI may contain a password.
        let name = target.contains("://") ? addresses.joined() : target
        throw CommandError(
            .unreadableInput,
            "there are not enough earlier scans of \(name). Run: rcdoctor scan \(name)"
        )
    }

    /// Whether a target is a path rather than a name or an address.
    static func isSnapshot(_ target: String, clusters: String?) -> Bool {
        let hasDirectory = target.contains("/") && !target.contains("://") && !FileTargets.isSocket(target)
        return hasDirectory || isFile(target) && !NamedCluster.isName(target, in: clusters)
    }

    static func isFile(_ target: String) -> Bool {
        (FileManager.default.fileExists(atPath: target) || target.hasSuffix(".rcd")) && !FileTargets.isSocket(target)
    }
}
