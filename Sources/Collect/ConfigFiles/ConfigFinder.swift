import ClusterModel
package import Platform

/// Finds the config files of nodes below a folder.
package struct ConfigFinder {
    private static let maxDepth = 3
    private static let maxEntries = 20_000
    private let files: FileTree
    private var entries = 0
    private var found: [String] = []

    /// Returns the sorted paths of server config files, excluding included files and Sentinel configs.
    package static func files(below folder: String, in files: FileTree) -> [String] {
        var finder = ConfigFinder(files: files)
        finder.search(in: folder, depth: 0)
        var seen: Set<String> = []
        let unique = finder.found.sorted().filter { seen.insert(files.identity($0)).inserted }
        return nodes(among: unique.map { ConfigSample($0, files: files) }).filter { !$0.isSentinel }.map(\.file)
    }

    /// Filters the configs to those that a server or Sentinel would be started with.
    static func nodes(among configs: [ConfigSample]) -> [ConfigSample] {
        let candidates = configs.map(Candidate.init)
        return zip(configs, candidates).filter { _, candidate in
            candidate.isNode && !candidates.contains { $0.includes(candidate) }
        }.map(\.0)
    }

    private struct Candidate {
        let path: String
        let real: String
        let lines: ConfigLines

        init(_ config: ConfigSample) {
            path = config.file
            real = config.files.identity(path)
            lines = config.lines
        }

        /// Files with these names are always included, so that a damaged one is not missed.
        var hasStandardName: Bool { ["redis.conf", "valkey.conf"].contains(FilePath.name(of: path)) }

        var isNode: Bool {
            let names = ["port", "tls-port", "cluster-enabled", "sentinel", "replicaof", "slaveof"]
            return hasStandardName || lines.lines.contains { names.contains($0.directive.name) }
        }

        /// Whether the other file is a part of this one; of two that include each other, one must stay a node.
        func includes(_ other: Candidate) -> Bool {
            guard real != other.real, lines.included.contains(other.real) else { return false }
            guard other.lines.included.contains(real) else { return true }
            return hasStandardName == other.hasStandardName ? path < other.path : hasStandardName
        }
    }

    private init(files: FileTree) { self.files = files }

    private mutating func search(in folder: String, depth: Int) {
        for entry in files.entries(in: folder) {
            guard entries < Self.maxEntries else { return }
            entries += 1
            guard !entry.name.hasPrefix(".") else { continue }
            let path = FilePath.absolute(entry.name, in: folder)
            // A link to a folder is not followed: it may form a cycle. A link to a file is a file.
            if entry.isFolder {
                if depth < Self.maxDepth { search(in: path, depth: depth + 1) }
            } else if entry.name.hasSuffix(".conf"), !files.isFolder(path) {
                found.append(path)
            }
        }
    }

    /// Where packages, images and guides put config files.
    private static let usualFolders = [
        "/etc/redis", "/etc/valkey", "/usr/local/etc", "/opt/redis", "/opt/valkey", "/var/lib/redis", "/var/lib/valkey",
        "/data",
    ]

    /// The config files in the places where packages and images put them.
    package static func usualConfigs(_ files: FileTree) -> [String] {
        usualFolders.flatMap { Self.files(below: $0, in: files) }
            + ["/etc/redis*.conf", "/etc/valkey*.conf"].flatMap(files.paths)
    }
}
