import ClusterModel
import Collectors
import Facts
import Foundation
import History
import Repair

/// A saved scan.
struct EarlierScan {
    let file: URL
    let title: SnapshotTitle

    /// Nodes or their config files were looked at, not captured traffic alone.
    var hasCluster: Bool { title.kind != "capture" }
    var isOfFiles: Bool { title.kind == "files" }
    /// Running nodes were asked: only then may its addresses and paths be used again.
    var isLive: Bool { title.kind == "live" }

    func isComparable(_ other: EarlierScan) -> Bool { title.kind == other.title.kind }

    /// Its display name.
    var words: String { title.words }

    init(_ file: URL) throws {
        self.file = file
        title = try SnapshotTitle(file)
    }
}

/// The snapshots of earlier scans: what `fix`, `diff` and `query` mean by "the last scan".
enum LastScan {
    private static let kept = 20
    private static let suffix = ".rcd"

    static var folder: URL? { StateFolder.url()?.appending(path: "snapshots") }

    /// Saves the facts of a scan.
    ///
    /// An unwritable folder is only a warning: the scan itself is what counts.
    static func remember(_ store: FactStore) -> String? {
        guard let folder else {
            Output.error("rcdoctor: neither XDG_STATE_HOME nor HOME is set, so this scan is not saved for fix.")
            return nil
        }
        do {
            try StateFolder.create(folder)
            let stamp = Date.now.formatted(.iso8601.dateSeparator(.omitted).timeSeparator(.omitted))
            let milliseconds = Int(Date.now.timeIntervalSince1970 * 1000) % 1000
            let padded = String(milliseconds + 1000).dropFirst()
            let stems = StateFolder.stems(in: folder, suffix: suffix)
            let name = StateFolder.stem("\(stamp.dropLast())\(padded)Z", after: stems)
            let file = folder.appending(path: name + suffix)
            try store.save(to: file)
            for old in stems.dropLast(kept - 1) { _ = unlink(folder.appending(path: old + suffix).path) }
            return file.path
        } catch {
            Output.error("rcdoctor: this scan is not saved for fix: \(error)")
            return nil
        }
    }

    /// Where servers had their files when they last answered.
    static let known = KnownServers { node in
        for snapshot in liveSnapshots() {
            if let places = try? NodePlaces(of: node, inSnapshot: snapshot) { return places }
        }
        return nil
    }

    /// Where nodes were when they last answered a scan or a watch.
    static func lostNodes(alsoOnThisMachine isHere: Bool) -> LostNodes {
        let remembered: @Sendable (Set<NodeID>) -> [Endpoint] = { ids in
            var known: [String: String] = [:]
            for snapshot in liveSnapshots() {
                known.merge((try? NodePlaces.addresses(inSnapshot: snapshot)) ?? [:]) { newer, _ in newer }
                if ids.allSatisfy({ known[$0.text] != nil }) { break }
            }
            if ids.contains(where: { known[$0.text] == nil }), let folder = try? HistoryCommand.folder() {
                known.merge(folder.addresses()) { scanned, _ in scanned }
            }
            return ids.compactMap { known[$0.text] }.compactMap { Endpoint($0) }
        }
        guard isHere else { return LostNodes(remembered: remembered) }
        return LostNodes(listeningPorts: LostNodes.ownPorts, remembered: remembered)
    }

    /// The newest scan that meets the condition.
    static func newest(
        before later: URL? = nil,
        where condition: (EarlierScan) -> Bool = \.hasCluster
    ) throws -> EarlierScan? {
        for file in snapshots().reversed().drop(while: { later != nil && $0 != later }) where file != later {
            do {
                let scan = try EarlierScan(file)
                if condition(scan) { return scan }
            } catch {
                throw Failure(
                    .unreadableInput,
                    "the last scan can't be read: \(error). Name a node or a snapshot, or delete that file."
                )
            }
        }
        return nil
    }

    /// Other nodes of the cluster that one of these belonged to when it was last scanned.
    static func neighbours(of seeds: [Endpoint]) -> [Endpoint] {
        let names = Set(seeds.map(\.description))
        let scan = try? newest { scan in
            scan.isLive && !names.isDisjoint(with: scan.title.nodes + scan.title.targets)
        }
        return (scan?.title.nodes ?? []).filter { !names.contains($0) }.compactMap { Endpoint($0) }
    }

    /// Newest first.
    private static func liveSnapshots() -> some Sequence<URL> {
        snapshots().reversed().lazy.filter { (try? EarlierScan($0))?.isLive == true }
    }

    /// Oldest first.
    private static func snapshots() -> [URL] {
        guard let folder else { return [] }
        return StateFolder.stems(in: folder, suffix: suffix).map { folder.appending(path: $0 + suffix) }
    }
}
