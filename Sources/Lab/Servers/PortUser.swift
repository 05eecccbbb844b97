import Platform

/// Finds the process that listens on a port, as far as this user may see.
enum PortUser {
    /// For example `redis-server (pid 4711)`; nil if the process belongs to another user.
    static func find(_ port: Int) -> String? {
        let files = FileTree()
        let inodes = ListeningSocket.all(files).filter { $0.port == port }.map(\.inode)
        guard !inodes.isEmpty else { return nil }
        let sockets = Set(inodes.map { "socket:[\($0)]" })
        for pid in files.names(in: "/proc").compactMap({ Int32($0) }) {
            let directory = "/proc/\(pid)/fd"
            for name in files.names(in: directory) {
                guard let target = files.link("\(directory)/\(name)"), sockets.contains(target) else { continue }
                return "\(files.line("/proc/\(pid)/comm") ?? "a process") (pid \(pid))"
            }
        }
        return nil
    }
}
