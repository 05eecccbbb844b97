package import Foundation
import Platform

/// The histories of all clusters that were watched from this account.
///
/// A cluster is recognized by its members' IDs: addresses change, and several names may lead to one cluster.
package struct HistoryDirectory: Sendable {
    private static let suffix = ".history"

    package let url: URL

    package init(_ url: URL) {
        self.url = url
    }

    package var files: [URL] {
        let names = StateDirectory.names(in: url)
        return names.filter { $0.hasSuffix(Self.suffix) }.sorted().map { url.appending(path: $0) }
    }

    /// The history that has seen most of these members; the latest wins a tie.
    package func history(of members: some Collection<String>, readonly: Bool = true) throws -> History? {
        let candidates = files.compactMap { file -> (file: URL, shared: Int, last: Date)? in
            guard let known = Self.read(file, using: { try $0.members() }) else { return nil }
            let shared = members.compactMap { known[$0] }
            return shared.max().map { (file, shared.count, $0) }
        }
        let best = candidates.max { ($0.shared, $0.last) < ($1.shared, $1.last) }
        // A node that moved here from another cluster does not bring its history along.
        guard let best, best.shared * 2 >= members.count || best.shared >= 3 else { return nil }
        return try History(best.file, readonly: readonly)
    }

    /// The history of a cluster, created if needed; its directory must exist.
    package func open(_ members: some Collection<String>) throws -> History {
        removeLeftovers()
        if let history = try history(of: members, readonly: false) { return history }
        let name = members.min().map { String($0.prefix(12)) } ?? "unknown"
        var file = url.appending(path: name + Self.suffix)
        var number = 2
        while FileManager.default.fileExists(atPath: file.path) {
            // Reuse an empty history left by a killed watch.
            if let begun = try? History(file), try begun.members().isEmpty { return begun }
            file = url.appending(path: "\(name)-\(number)\(Self.suffix)")
            number += 1
        }
        return try History(file)
    }

    /// All readable histories, most recently written last; throws if files exist but none is readable.
    package func histories() throws -> [History] {
        let files = files.sorted { Self.modificationDate(of: $0) < Self.modificationDate(of: $1) }
        let histories = files.compactMap { Self.read($0, using: \.self) }
        if histories.isEmpty, let last = files.last { _ = try History(last, readonly: true) }
        return histories
    }

    /// The last known address of each node, keyed by node ID, from all readable histories.
    package func addresses() -> [String: String] {
        var addresses: [String: String] = [:]
        for file in files {
            addresses.merge(Self.read(file) { try $0.addresses() } ?? [:]) { first, _ in first }
        }
        return addresses
    }

    /// Nil, with a warning, for a damaged history: it must not hide the others.
    private static func read<Value>(_ file: URL, using body: (History) throws -> Value) -> Value? {
        withWarningOnFailure(
            "the history \(file.path) is ignored; check its permissions, or delete it if it is damaged"
        ) {
            do {
                return try body(History(file, readonly: true))
            } catch let error as HistoryError where error.isUninitialized {
                return nil
            }
        }
    }

    /// Removes temporary snapshot files left by a watch that was killed.
    private func removeLeftovers() {
        let names = StateDirectory.names(in: url)
        for file in names.filter({ $0.hasSuffix(".tmp") }).map({ url.appending(path: $0) })
        where Self.modificationDate(of: file) < .now - 60 {
            unlink(file.path)
        }
    }

    private static func modificationDate(of file: URL) -> Date {
        // What was written last may still be in the write-ahead log.
        [file.path, file.path + "-wal"].compactMap { path in
            (try? FileManager.default.attributesOfItem(atPath: path))?[.modificationDate] as? Date
        }.max() ?? .distantPast
    }
}
