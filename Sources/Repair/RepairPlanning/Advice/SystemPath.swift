import Platform

/// Tells the paths of the operating system and of people from those that a server's user may own.
enum SystemPath {
    /// Everything below these belongs to the system or to root.
    private static let systemTrees: Set = [
        "bin", "boot", "dev", "etc", "lib", "lib32", "lib64", "proc", "root", "run", "sbin", "sys", "usr", "var",
    ]
    /// These hold the directories of unrelated programs.
    private static let sharedDirectories: Set = ["home", "media", "mnt", "opt", "snap", "srv", "tmp"]

    /// Whether a new owner of this path could harm the system or other programs; a relative path may be any path.
    static func contains(_ path: String) -> Bool {
        let parts = FilePath.parts(FilePath.normalized(path))
        guard path.hasPrefix("/"), let top = parts.first else { return true }
        if parts.contains(where: { $0.hasPrefix(".") || ["bin", "sbin"].contains($0) }) { return true }
        if isServersOwn(path) { return false }
        let isHome = top == "home" && parts.count == 2
        return systemTrees.contains(top) || isHome || parts.count == 1 && sharedDirectories.contains(top)
    }

    /// Whether the path is a data file, or its name or that of a directory above it shows that it was made for a server.
    static func isServersOwn(_ path: String) -> Bool {
        [".rdb", ".aof", "/nodes.conf"].contains(where: path.hasSuffix)
            || ["redis", "valkey", "sentinel"].contains(where: FilePath.normalized(path).lowercased().contains)
    }
}
