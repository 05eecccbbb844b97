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
        if top == "home", parts.count == 2 { return true }
        if isDataFile(path) || isNamedAfterServer(path) { return false }
        return systemTrees.contains(top) || parts.count == 1 && sharedDirectories.contains(top)
    }

    /// Whether the name of the path shows that it was made for a server's data, and not for its programs.
    static func isServersOwn(_ path: String) -> Bool {
        let isInstallation = ["/opt", "/usr/local", "/root"].contains(FilePath.directory(of: FilePath.normalized(path)))
        return isDataFile(path) || isNamedAfterServer(path) && !isInstallation
    }

    private static func isDataFile(_ path: String) -> Bool {
        [".rdb", ".aof", ".aof.manifest", "/appendonlydir", "/nodes.conf"].contains(where: path.hasSuffix)
    }

    private static func isNamedAfterServer(_ path: String) -> Bool {
        ["redis", "valkey", "sentinel"].contains(where: FilePath.normalized(path).lowercased().contains)
    }
}
