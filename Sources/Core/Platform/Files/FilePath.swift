/// Paths as a server sees them from the folder that it was started in.
package enum FilePath {
    package static func absolute(_ path: String, in folder: String) -> String {
        if path.hasPrefix("/") { return path }
        let path = path.hasPrefix("./") ? String(path.dropFirst(2)) : path
        if path.isEmpty || path == "." { return folder }
        return folder == "/" ? "/" + path : folder + "/" + path
    }

    /// Without the `/./` that `redis-server ./redis.conf` leaves in a path.
    package static func tidy(_ path: String) -> String {
        let parts = path.split(separator: "/", omittingEmptySubsequences: false)
        return parts.enumerated().filter { $0.offset == 0 || $0.element != "." }.map { String($0.element) }
            .joined(separator: "/")
    }

    package static func folder(of path: String) -> String {
        guard let slash = path.lastIndex(of: "/") else { return "." }
        return slash == path.startIndex ? "/" : String(path[..<slash])
    }

    package static func name(of path: String) -> String {
        path.split(separator: "/").last.map(String.init) ?? path
    }

    package static func parts(_ path: String) -> [String] { path.split(separator: "/").map(String.init) }

    /// Without `.`, `..` and repeated slashes; links are not looked at.
    package static func normal(_ path: String) -> String {
        var kept: [String] = []
        for part in parts(path) where part != "." {
            if part == ".." { _ = kept.popLast() } else { kept.append(part) }
        }
        return (path.hasPrefix("/") ? "/" : "") + kept.joined(separator: "/")
    }

    /// Whether a path is that of a folder, or below it.
    package static func isWithin(_ path: String, of folder: String) -> Bool {
        path == folder || path.hasPrefix(folder == "/" ? folder : folder + "/")
    }
}
