package import ClusterModel
package import Facts
package import Foundation
package import Hosts
package import Nodes
import Platform

/// A saved scan.
package struct EarlierScan {
    package let file: URL
    package let title: SnapshotMetadata

    /// Whether the scan covers more than captured traffic.
    package var hasCluster: Bool { title.kind != "capture" }
    package var isFileScan: Bool { title.kind == "files" }
    /// Whether running nodes were queried; only then may the scan's addresses and paths be reused.
    package var isLive: Bool { title.kind == "live" }

    /// Whether both scans examined the same kind of source.
    package func isComparable(to other: EarlierScan) -> Bool { title.kind == other.title.kind }

    /// Its display name.
    package var summary: String { title.summary }

    package init(_ file: URL) throws {
        self.file = file
        title = try SnapshotMetadata(file)
    }
}

/// The snapshots of earlier scans: what `fix`, `diff` and `query` mean by "the last scan".
package enum ScanStore {
    private static let maxSnapshots = 20
    private static let suffix = ".rcd"

    static var directory: URL? { StateDirectory.url()?.appending(path: "snapshots") }

    /// Saves the facts of a scan, and deletes the oldest snapshots.
    ///
    /// - Returns: the path of the snapshot; nil if the environment names no state directory.
    package static func save(_ store: FactStore) throws -> String? {
        guard let directory else { return nil }
        try StateDirectory.create(directory)
        let stamp = Date.now.formatted(.iso8601.dateSeparator(.omitted).timeSeparator(.omitted))
        let milliseconds = Int(Date.now.timeIntervalSince1970 * 1000) % 1000
        let padded = String(milliseconds + 1000).dropFirst()
        let stems = StateDirectory.stems(in: directory, suffix: suffix)
        let name = StateDirectory.stem("\(stamp.dropLast())\(padded)Z", after: stems)
        let file = directory.appending(path: name + suffix)
        try store.save(to: file)
        var older = stems.map { directory.appending(path: $0 + suffix) }
        // A capture is often read many times, which must not displace the scans that a repair may need.
        if older.count >= maxSnapshots, isCapture(file), let oldestCapture = older.firstIndex(where: isCapture) {
            older.insert(older.remove(at: oldestCapture), at: 0)
        }
        for old in older.dropLast(maxSnapshots - 1) { _ = unlink(old.path) }
        return file.path
    }

    private static func isCapture(_ file: URL) -> Bool { (try? EarlierScan(file))?.hasCluster == false }

    /// Looks up a server's file paths in the newest live scan that has them.
    package static let knownServers = KnownServers { node in
        var newest: NodeLocations?
        for scan in liveScans() {
            guard let places = readOrWarn({ try NodeLocations(of: node, inSnapshot: scan.file) }) else { continue }
            var merged = newest ?? places
            // A scan without access to the host lacks the binary and the user; an older scan of that process may have them.
            guard merged.pid == places.pid else { break }
            merged.executable = places.executable
            merged.user = merged.user ?? places.user
            if merged.executable != nil { return merged }
            newest = merged
        }
        return newest
    }

    /// The replication groups of all live scans.
    package static let recordedGroups: GroupHistory.Scans = {
        scansWithoutGuesses().compactMap { scan in readOrWarn { try RecordedGroup(inSnapshot: scan.file) } }
    }

    /// Returns a locator that looks up nodes' last known addresses in earlier scans, then in watch histories.
    ///
    /// - Parameter watched: addresses by node ID, from the histories of watches.
    package static func lostNodes(alsoOnThisHost isHere: Bool, watched: @escaping @Sendable () -> [String: String])
        -> LostNodeLocator
    {
        let remembered: @Sendable (Set<NodeID>) -> [Endpoint] = { ids in
            var known: [String: String] = [:]
            for scan in scansWithoutGuesses() {
                known.merge(readOrWarn { try NodeLocations.addresses(inSnapshot: scan.file) } ?? [:]) { newer, _ in
                    newer
                }
                if ids.allSatisfy({ known[$0.text] != nil }) { break }
            }
            if ids.contains(where: { known[$0.text] == nil }) {
                known.merge(watched()) { scanned, _ in scanned }
            }
            return ids.compactMap { known[$0.text] }.compactMap { Endpoint($0) }
        }
        var locator =
            isHere
            ? LostNodeLocator(listeningPorts: LostNodeLocator.ownPorts, remembered: remembered)
            : LostNodeLocator(remembered: remembered)
        locator.lastScan = addresses
        return locator
    }

    /// Returns the newest scan that meets the condition, if any.
    ///
    /// - Parameter later: a stored snapshot; if given, only older ones are considered.
    /// - Throws: `InputError` if the search reaches a snapshot that cannot be read.
    package static func newest(
        before later: URL? = nil,
        where condition: (EarlierScan) -> Bool = \.hasCluster
    ) throws -> EarlierScan? {
        for file in snapshots().reversed().drop(while: { later != nil && $0 != later }) where file != later {
            do {
                let scan = try EarlierScan(file)
                if condition(scan) { return scan }
            } catch {
                throw InputError(
                    "the last scan can't be read: \(error). Specify a node or a snapshot, or delete that file."
                )
            }
        }
        return nil
    }

    /// Returns the other nodes of the newest live scan that included one of `seeds`.
    package static func neighbours(of seeds: [Endpoint]) -> [Endpoint] {
        let names = Set(seeds.map(\.description))
        let scan = scansWithoutGuesses().first { scan in
            !names.isDisjoint(with: scan.title.nodes + scan.title.targets)
        }
        return (scan?.title.nodes ?? []).filter { !names.contains($0) }.compactMap { Endpoint($0) }
    }

    /// Returns all addresses, including second ports, of the nodes in the newest live scan that included one of `seeds`.
    package static func addresses(beside seeds: [Endpoint]) -> [Endpoint] {
        for scan in scansWithoutGuesses() {
            guard let group = readOrWarn({ try RecordedGroup(inSnapshot: scan.file) }) else { continue }
            let addresses = group.addresses.values.joined().compactMap(\.endpoint)
            if addresses.contains(where: seeds.contains) { return addresses }
        }
        return []
    }

    /// The live scans whose addresses may be sent a password; storing a guessed address does not confirm it.
    private static func scansWithoutGuesses() -> some Sequence<EarlierScan> {
        liveScans().lazy.filter { !$0.title.hasGuessedNodes }
    }

    /// Newest first.
    private static func liveScans() -> some Sequence<EarlierScan> {
        snapshots().reversed().lazy.compactMap { file in readOrWarn { try EarlierScan(file) } }.filter(\.isLive)
    }

    private static func readOrWarn<Value>(_ read: () throws -> Value?) -> Value? {
        withWarningOnFailure("an earlier scan is ignored", do: read)
    }

    /// Oldest first.
    private static func snapshots() -> [URL] {
        guard let directory else { return [] }
        return StateDirectory.stems(in: directory, suffix: suffix).map { directory.appending(path: $0 + suffix) }
    }
}
