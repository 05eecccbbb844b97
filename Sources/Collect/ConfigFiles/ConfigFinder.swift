import ClusterModel
package import Platform
import SavedData

/// Finds the config files of nodes below a directory.
package enum ConfigFinder {
    private static let maxEntries = 20_000
    private static let ignoredDirectories: Set = ["node_modules", "vendor", "__pycache__", "lost+found"]

    /// What a search of a directory tree has found.
    struct Listing {
        var paths: [String] = []
        /// The directories that could not be opened, and the files whose names can't be represented.
        var unreadable: [(path: String, error: FileError)] = []
        /// False if the tree has too many entries.
        var isComplete = true
    }

    /// Returns the sorted paths below a directory, without hidden files, dependencies and backups.
    ///
    /// A link to a directory is not followed, since it may form a cycle.
    static func paths(below root: String, maxDepth: Int = .max, in files: FileTree) -> Listing {
        var found = Listing()
        var directories = [(path: root, depth: 0)][...]
        var count = 0
        // Breadth first, so that a large tree of sources does not hide the nodes next to it.
        while count < maxEntries, let (directory, depth) = directories.popFirst() {
            let entries = files.entries(in: directory)
            if entries.isEmpty, !files.isRemote, let error = files.failure(toOpen: directory) {
                found.unreadable.append((directory, error))
            }
            for entry in entries.prefix(maxEntries - count) {
                count += 1
                guard !entry.name.hasPrefix("."), !ignoredDirectories.contains(entry.name), !isBackup(entry.name)
                else {
                    continue
                }
                let path = FilePath.absolute(entry.name, in: directory)
                if FileError.isUndecodable(entry.name), let error = files.failure(toOpen: path) {
                    found.unreadable.append((path, error))
                } else if !entry.isDirectory {
                    found.paths.append(path)
                } else if depth < maxDepth {
                    directories.append((path, depth + 1))
                }
            }
        }
        found.paths.sort()
        found.isComplete = count < maxEntries
        return found
    }

    /// Whether a repair has saved the file or directory.
    private static func isBackup(_ name: String) -> Bool {
        name.hasPrefix(SavedDirectory.repairPrefix)
            || [".before-", ".edited-"].contains(where: name.contains) && name.contains(/-\d{8}T\d{6}Z/)
    }

    /// Returns the sorted paths of server config files, excluding included files and Sentinel configs.
    package static func files(below directory: String, in files: FileTree) -> [String] {
        var seen: Set<String> = []
        let unique = paths(below: directory, maxDepth: 3, in: files).paths.filter {
            $0.hasSuffix(".conf") && !files.isDirectory($0) && seen.insert(files.identity($0)).inserted
        }
        return nodes(among: unique.map { ConfigSample($0, files: files) }).filter { !$0.isSentinel }.map(\.file)
    }

    /// Filters the configs to those that a server or Sentinel would be started with.
    static func nodes(among configs: [ConfigSample]) -> [ConfigSample] {
        let included = Set(configs.flatMap(\.lines.included))
        let names = ["port", "tls-port", "cluster-enabled", "sentinel", "replicaof", "slaveof"]
        return configs.filter { config in
            // A master on the default port needs none of these directives.
            let isMaster = FilePath.name(of: config.file).contains(#/^(redis.|valkey.)?(master|primary)\.conf$/#)
            let isNode =
                hasStandardName(config) || isMaster && config.lines.lines.count > config.lines.problems.count
                || config.lines.problems.contains { $0.text == ConfigLines.utf16Refusal }
                || config.lines.lines.contains { names.contains($0.directive.name) }
            let isIncluded = included.contains(config.files.identity(config.file))
            return isNode && !(isIncluded && configs.contains { isPart(config, of: $0) })
        }
    }

    /// Files with these names are always examined, so that a damaged one is not missed.
    private static func hasStandardName(_ config: ConfigSample) -> Bool {
        ["redis.conf", "valkey.conf"].contains(FilePath.name(of: config.file))
    }

    /// Whether one file includes another; if two include each other, one must still count as a node.
    private static func isPart(_ part: ConfigSample, of whole: ConfigSample) -> Bool {
        let inner = part.files.identity(part.file)
        let outer = whole.files.identity(whole.file)
        guard inner != outer, whole.lines.included.contains(inner) else { return false }
        guard part.lines.included.contains(outer) else { return true }
        return hasStandardName(whole) == hasStandardName(part) ? whole.file < part.file : hasStandardName(whole)
    }

    /// Where packages, images and guides put config files.
    private static let usualDirectories = [
        "/etc/redis", "/etc/valkey", "/usr/local/etc", "/opt/redis", "/opt/valkey", "/var/lib/redis", "/var/lib/valkey",
        "/data",
    ]

    /// The config files in the places where packages and images put them.
    package static func usualConfigs(_ files: FileTree) -> [String] {
        usualDirectories.flatMap { Self.files(below: $0, in: files) }
            + ["/etc/redis*.conf", "/etc/valkey*.conf"].flatMap(files.paths)
    }
}
