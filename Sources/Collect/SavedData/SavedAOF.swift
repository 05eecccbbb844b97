import ClusterModel
import Keyspace
import Platform

/// The files of an AOF on this host.
package struct SavedAOF: Sendable {
    /// Its manifest, or its only file.
    package let path: String
    /// The files with data, in the order of loading.
    package private(set) var parts: [String]
    /// Why a server would refuse the manifest.
    package private(set) var problem: String?

    package static let manifestSuffix = ".manifest"
    private static let beginnings = ["*2\r\n$6\r\nSELECT", "#TS:"]

    package var hasManifest: Bool { path.hasSuffix(Self.manifestSuffix) }

    /// Whether all its files exist, and its manifest is valid.
    package var isWhole: Bool { problem == nil && parts.allSatisfy(FileTree().isFile) }

    /// When it was last written or copied, Unix time in seconds.
    package var modificationTime: Int? { parts.compactMap(FileTree().modificationTime).max() }

    package init(path: String) {
        self.path = path
        parts = [path]
        guard hasManifest else { return }
        do {
            let manifest = AOFManifest(String(decoding: try FileTree().read(path), as: UTF8.self))
            let directory = String(path.dropLast(FilePath.name(of: path).count))
            parts = ([manifest.base].compactMap(\.self) + manifest.incremental).map { directory + $0.name }
            problem = manifest.problem ?? newerPart(than: manifest.incremental.last?.sequence ?? 0, in: directory)
        } catch {
            problem = error.isMissing ? "the file is missing" : error.description
        }
    }

    /// A copy that was made during a rewrite may have the old manifest beside the new files.
    private func newerPart(than sequence: Int, in directory: String) -> String? {
        let disk = FileTree()
        let newer = disk.names(in: directory + ".").first { name in
            guard let match = name.wholeMatch(of: /(.*)\.(\d+)\.incr\.aof/), owns(directory + name) else {
                return false
            }
            return Int(match.2) ?? 0 > sequence && (try? disk.status(directory + name))?.size ?? 0 > 0
        }
        return newer.map { "it does not list the newer file \($0)" }
    }

    /// Whether these first bytes of a file are commands as a server appends them.
    package static func beginsWithCommands(_ head: [UInt8]) -> Bool {
        beginnings.contains { head.starts(with: $0.utf8) }
    }

    /// Whether a file is a part of this AOF, or is left over from an earlier rewrite.
    package func owns(_ file: String) -> Bool {
        guard hasManifest else { return file == path }
        let stem = path.dropLast(Self.manifestSuffix.count)
        return file == path || parts.contains(file)
            || file.hasPrefix(stem) && file.dropFirst(stem.count).wholeMatch(of: /\.\d+\.(base|incr)\..*/) != nil
    }
}
