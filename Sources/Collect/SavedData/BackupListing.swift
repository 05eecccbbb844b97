package import ClusterModel
import Foundation
import Keyspace
package import Localization
import Platform

/// The files that a backup should have, by the manifest of `rcdoctor backup` or the nodes.json of `redis-cli`.
package struct BackupListing: Sendable {
    /// The RDB file of one master.
    package struct Shard: Sendable {
        package let path: String
        /// The slots that the master owned.
        package let slots: SlotSet
        /// What the manifest records of the file; nodes.json has only its name.
        fileprivate var record: BackupManifest.Shard?

        package var hasDigest: Bool { record?.sha256 != nil }
    }

    /// The path of the manifest or of nodes.json.
    package let path: String
    package private(set) var shards: [Shard] = []
    /// The slots whose keys may be in any file, because they were migrating or had no owner.
    package private(set) var sharedSlots = SlotSet()
    package private(set) var origin: ClusterIdentity?
    /// Why keys may be missing, by the backup's own account, as sentences.
    package private(set) var gaps: [String] = []
    /// The differences that show without reading the files; `mismatch(of:in:withKeysIn:)` finds the others.
    package private(set) var mismatches: [BackupMismatch] = []

    private static let nodesName = "nodes.json"

    /// The names by which a backup is recognized.
    package static let names = [BackupManifest.name, BackupManifest.name + BackupManifest.unfinishedSuffix, nodesName]

    /// Nil if the directory has no listing.
    ///
    /// - Parameter names: the entries of the directory.
    package init?(in directory: String, names: [String], language: Language = .current) {
        let hasFilesOfNodes = names.contains { $0.contains("-node-") && $0.hasSuffix(".rdb") }
        guard let name = Self.names.first(where: names.contains) else { return nil }
        path = directory.appendingFileName(name)
        do {
            switch name {
            case BackupManifest.name: add(try BackupManifest.read(in: directory), in: directory, language: language)
            case Self.nodesName:
                let nodes = try JSONDecoder().decode([ListedNode].self, from: StoredFormat.contents(of: path))
                add(nodes, in: directory, names: names, language: language)
            default:
                mismatches = [BackupMismatch(.unfinished, at: path)]
                return
            }
        } catch {
            // Other programs have files of this name too.
            if name == Self.nodesName, !hasFilesOfNodes { return nil }
            mismatches = [BackupMismatch(.unreadable(reason: "\(error)"), at: path)]
            return
        }
        compare(with: names.filter { $0.hasSuffix(".rdb") }.map(directory.appendingFileName))
    }

    private var unownedSlots: SlotSet { shards.reduce(SlotSet.all) { $0.subtracting($1.slots) } }

    private mutating func add(_ manifest: BackupManifest, in directory: String, language: Language) {
        origin = manifest.cluster
        shards = manifest.shards.map { Shard(path: directory.appendingFileName($0.file), slots: $0.slots, record: $0) }
        sharedSlots = unownedSlots.union(manifest.unsettledSlots ?? SlotSet())
        // Release 3.0.0 accepted such a file from a master.
        gaps =
            manifest.gaps
            + manifest.shards.filter { $0.offset < $0.masterOffset }.map {
                language.localized("\($0.file) lacks writes from before the backup began.")
            }
        if manifest.gaps.isEmpty, !unownedSlots.isEmpty {
            mismatches.append(BackupMismatch(.uncoveredSlots, at: path, slots: unownedSlots))
        }
    }

    private mutating func add(_ nodes: [ListedNode], in directory: String, names: [String], language: Language) {
        for node in nodes where node.replicate == nil {
            let ending = "-node-\(node.host)-\(node.port)-\(node.name).rdb"
            let name = names.first { $0.hasSuffix("-\(node.name).rdb") }
            guard name != nil || !node.ownedSlots.isEmpty else { continue }
            shards.append(Shard(path: directory.appendingFileName(name ?? "redis" + ending), slots: node.ownedSlots))
        }
        let open = nodes.reduce(SlotSet()) { $0.union($1.openSlots) }
        sharedSlots = unownedSlots.union(open)
        if !sharedSlots.isEmpty {
            gaps = [language.localized("These slots were migrating, or had no master: \(sharedSlots.shortened).")]
        }
    }

    private mutating func compare(with files: [String]) {
        for shard in shards {
            let size = (try? FileTree().status(shard.path))?.size
            guard let size else {
                let isPacked = [".gz", ".xz", ".zst", ".bz2", ".lz4"].contains { FileTree().isFile(shard.path + $0) }
                mismatches.append(mismatch(isPacked ? .compressed : .missing, of: shard))
                continue
            }
            if let listed = shard.record?.bytes, listed != size {
                mismatches.append(mismatch(.size(size, listed: listed), of: shard))
            }
        }
        let listed = Set(shards.map(\.path))
        mismatches += files.filter { !listed.contains($0) }.map { BackupMismatch(.unlisted, at: $0, slots: SlotSet()) }
    }

    private func mismatch(_ kind: BackupMismatch.Kind, of shard: Shard) -> BackupMismatch {
        BackupMismatch(kind, at: shard.path, slots: shard.slots.union(sharedSlots))
    }

    /// Why a file is not the one that is listed; nil if nothing shows that.
    ///
    /// - Parameters:
    ///   - check: must have the digest if the shard has one.
    ///   - slots: those in which the file has keys.
    package func mismatch(of shard: Shard, in check: RDBCheck, withKeysIn slots: SlotSet) -> BackupMismatch? {
        if let digest = shard.record?.sha256 { return digest == check.sha256 ? nil : mismatch(.digest, of: shard) }
        if let damage = check.damage { return mismatch(.damaged(damage), of: shard) }
        guard let record = shard.record else {
            let hasOnlyForeignKeys = !slots.isEmpty && slots.intersection(shard.slots.union(sharedSlots)).isEmpty
            return hasOnlyForeignKeys && !shard.slots.isEmpty ? mismatch(.otherDataset, of: shard) : nil
        }
        let position = check.header?.position ?? (record.replicationID, record.offset)
        let hasListedKeys = check.error != nil || check.keys == record.keys
        return hasListedKeys && position == (record.replicationID, record.offset)
            ? nil : mismatch(.otherDataset, of: shard)
    }
}

/// An entry of the nodes.json that `redis-cli --cluster backup` writes (`clusterManagerNodeGetJSON`).
private struct ListedNode: Decodable {
    let name: String
    let host: String
    let port: Int
    let replicate: String?
    /// Each is a single slot, or the first and the last slot of a range.
    let slots: [[Int]]
    let migrating: [String: String]?
    let importing: [String: String]?

    var ownedSlots: SlotSet {
        SlotSet(slots.compactMap { ends in ends.min().flatMap { first in ends.max().map { first...$0 } } })
    }

    var openSlots: SlotSet {
        SlotSet(slots: [migrating, importing].compactMap(\.self).flatMap(\.keys).compactMap { Int($0) })
    }
}

extension String {
    /// The path of a file in this directory, which stays as the operator has written it.
    func appendingFileName(_ name: String) -> String { hasSuffix("/") ? self + name : self + "/" + name }
}
