import Platform

/// The files below one directory, or the files that the user named, sorted by kind.
struct FileGroup {
    let paths: [String]
    /// The directory that contains all files.
    let root: String
    /// The directory within which the paths in these files are resolved on disk.
    let visibleRoot: String
    /// Whether the user named each file.
    let areNamed: Bool
    /// The config files at the top of a server's source distribution; its other files are ignored.
    private(set) var shippedConfigs: [String] = []
    private var pathsByKind: [FileKind: [String]] = [:]

    /// Nil if there are no files.
    init?(_ paths: [String], root: String, areNamed: Bool, loader: ConfigLoader) {
        guard let first = paths.first else { return nil }
        self.paths = paths
        self.root = root
        self.areNamed = areNamed
        // The loader expects the path of a file, so "." stands for any file directly in a scanned directory.
        let representative = areNamed ? first : root + "/."
        visibleRoot = loader.visibleRoot(from: representative, root: root)
        let distributions = areNamed ? [] : Layout.serverSources(among: paths, disk: loader.disk)
        for path in paths {
            guard let kind = FileKind(path, disk: loader.disk, isNamed: areNamed) else { continue }
            if Layout.isShipped(path, in: distributions) {
                let isTopLevelConfig = kind == .config && distributions.contains(FilePath.directory(of: path))
                if isTopLevelConfig { shippedConfigs.append(path) }
            } else {
                pathsByKind[kind, default: []].append(path)
            }
        }
    }

    subscript(kind: FileKind) -> [String] { pathsByKind[kind] ?? [] }
}

extension FileTree {
    /// Whether a text file contains the name of a server or of Sentinel; true if the file can't be read.
    func mentionsServer(in path: String) -> Bool {
        guard let text = startOfText(path, limit: FileKind.maxYAMLBytes) else { return true }
        return ["redis", "valkey", "Redis", "REDIS", "sentinel"].contains(where: text.mentions)
    }
}
