import ClusterModel
import Keyspace
package import Platform

/// The datasets in a directory on this host: a backup, or the data directory of a server or a copy of it.
package struct SavedDirectory: Sendable {
    /// If there is one, it alone says which files make up the dataset.
    package let listing: BackupListing?
    /// The RDB files that are not part of an AOF.
    package private(set) var dumps: [String] = []
    /// RDB files whose names don't end in .rdb, and that may matter more than `dumps`.
    package private(set) var rivals: [String] = []
    package private(set) var aofs: [SavedAOF] = []

    /// Begins the name of the directory in which a repair saves data files, within the data directory.
    package static let repairPrefix = "rcdoctor-copy-"

    /// The directory that a path stands for: its own, or that of a listing; nil for any other file.
    package static func path(for location: String) -> String? {
        if FileTree().isDirectory(location) { return location }
        guard BackupListing.names.contains(FilePath.name(of: location)), FileTree().isFile(location) else { return nil }
        return location.contains("/") ? FilePath.directory(of: location) : "."
    }

    package init(_ path: String) throws(FileError) {
        let disk = FileTree()
        if let error = disk.failure(toOpen: path) { throw error }
        func entries(in directory: String) -> [String] {
            disk.names(in: directory).filter { !$0.hasPrefix("temp-") }.sorted().map(directory.appendingFileName)
        }
        listing = BackupListing(in: path, names: disk.names(in: path).sorted())
        let own = entries(in: path)
        let subdirectories = own.filter { disk.isDirectory($0) && !FilePath.name(of: $0).hasPrefix(Self.repairPrefix) }
        // An incremental file shows that there was an AOF, even if its manifest was lost.
        aofs = (own + subdirectories.flatMap(entries))
            .map { $0.replacing(/\.\d+\.incr\.aof(\.\w+)?$/, with: SavedAOF.manifestSuffix) }
            .filter { $0.hasSuffix(SavedAOF.manifestSuffix) }.withoutDuplicates.map(SavedAOF.init)
        var dumpsWithOtherNames: [String] = []
        var headers: [String: RDBHeader] = [:]
        for file in own where disk.isFile(file) && !aofs.contains(where: { $0.owns(file) }) {
            // `dbfilename` and `appendfilename` may be anything.
            let head = (try? disk.read(file, part: .start(RDBHeader.length))) ?? []
            let header = RDBHeader(head)
            headers[file] = header
            if file.hasSuffix(".rdb") {
                dumps.append(file)
            } else if file.contains(/\.aof(\.(gz|xz|zst|bz2|lz4))?$/)
                || header?.isAOFBase ?? SavedAOF.beginsWithCommands(head)
            {
                aofs.append(SavedAOF(path: file))
            } else if header != nil, !file.hasSuffix(BackupManifest.unfinishedSuffix) {
                dumpsWithOtherNames.append(file)
            }
        }
        guard !dumps.isEmpty else {
            dumps = dumpsWithOtherNames
            return
        }
        // Usually these are older copies of a dump.
        let latest = dumps.compactMap { headers[$0] }.filter { !$0.isEmpty }.compactMap(\.created).max() ?? 0
        rivals = dumpsWithOtherNames.filter { headers[$0]?.isEmpty == false && headers[$0]?.created ?? .max >= latest }
    }
}
