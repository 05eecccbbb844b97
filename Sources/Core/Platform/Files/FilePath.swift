/// Lexical operations on paths; none of them accesses the file system.
package enum FilePath {
    /// Resolves a relative path against `directory`; an absolute path is returned unchanged.
    package static func absolute(_ path: String, in directory: String) -> String {
        if path.hasPrefix("/") { return path }
        let path = path.hasPrefix("./") ? String(path.dropFirst(2)) : path
        if path.isEmpty || path == "." { return directory }
        return directory == "/" ? "/" + path : directory + "/" + path
    }

    /// Removes the `/./` that `redis-server ./redis.conf` leaves in a path.
    package static func removingDotComponents(_ path: String) -> String {
        let parts = path.split(separator: "/", omittingEmptySubsequences: false)
        return parts.enumerated().filter { $0.offset == 0 || $0.element != "." }.map { String($0.element) }
            .joined(separator: "/")
    }

    /// The parent directory; `.` if the path has no slash.
    package static func directory(of path: String) -> String {
        guard let slash = path.lastIndex(of: "/") else { return "." }
        return slash == path.startIndex ? "/" : String(path[..<slash])
    }

    package static func name(of path: String) -> String {
        path.split(separator: "/").last.map(String.init) ?? path
    }

    package static func parts(_ path: String) -> [String] { path.split(separator: "/").map(String.init) }

    /// Removes `.`, `..` and repeated slashes, without resolving symbolic links.
    package static func normalized(_ path: String) -> String {
        var kept: [String] = []
        for part in parts(path) where part != "." {
            if part == ".." { _ = kept.popLast() } else { kept.append(part) }
        }
        return (path.hasPrefix("/") ? "/" : "") + kept.joined(separator: "/")
    }

    /// Whether `path` is `directory` itself or lies below it.
    package static func isWithin(_ path: String, of directory: String) -> Bool {
        path == directory || path.hasPrefix(directory == "/" ? directory : directory + "/")
    }
}
