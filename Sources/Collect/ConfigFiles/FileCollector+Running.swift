package import ClusterModel
import Platform

extension FileCollector {
    /// The addresses of servers that run on this host from one of these directories, on a port that a file here names.
    ///
    /// They are taken from the sockets that those processes listen on, never from a file, so none leads elsewhere.
    ///
    /// - Parameter directories: absolute paths.
    package func runningServers(from directories: [String]) -> [Endpoint] {
        let files = FileTree()
        let ports = Set(configs.filter { $0.container == nil && !$0.isForeign }.compactMap(\.port))
        let listeners = ports.isEmpty ? [] : ListeningSocket.all(files).filter { ports.contains($0.port) }
        guard !listeners.isEmpty else { return [] }
        let roots = Set(directories.map(files.identity))
        let held = files.names(in: "/proc").filter { Int($0) != nil }.flatMap { pid -> [String] in
            // A server's working directory is its data directory.
            guard let parts = files.link("/proc/\(pid)/cwd").map(FilePath.parts) else { return [] }
            let above = (0...parts.count).map { files.identity("/" + parts.prefix($0).joined(separator: "/")) }
            guard !roots.isDisjoint(with: above) else { return [] }
            return files.names(in: "/proc/\(pid)/fd").compactMap { files.link("/proc/\(pid)/fd/\($0)") }
        }
        let sockets = Set(held)
        let own = listeners.filter { sockets.contains("socket:[\($0.inode)]") }
        // A server that listens on IPv4 and IPv6 has two sockets.
        let hosts = Dictionary(own.map { ($0.port, Self.localAddress($0.address)) }) { $0.contains(":") ? $1 : $0 }
        return hosts.map { Endpoint(host: $1, port: $0) }.sorted()
    }

    private static func localAddress(_ bound: String) -> String {
        ["0.0.0.0": "127.0.0.1", "::": "::1"][bound] ?? bound
    }
}
