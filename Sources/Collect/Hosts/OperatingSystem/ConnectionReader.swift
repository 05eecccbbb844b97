import ClusterModel
import Facts
import Platform
import Samples

/// Who is connected to a port of this host, from `/proc/net/tcp` and `tcp6`.
struct ConnectionReader {
    private struct Connection {
        let local: (host: String, port: Int)
        let remote: (host: String, port: Int)
        let inode: Int

        /// Nil unless the connection is established.
        init?(_ line: Substring) {
            let fields = line.split(separator: " ")
            guard fields.count > 9, fields[3] == "01", let local = Self.parseAddress(fields[1]),
                let remote = Self.parseAddress(fields[2]),
                let inode = Int(fields[9])
            else { return nil }
            self.local = local
            self.remote = remote
            self.inode = inode
        }

        private static func parseAddress(_ text: Substring) -> (String, Int)? {
            let parts = text.split(separator: ":")
            guard parts.count == 2, let port = Int(parts[1], radix: 16), let host = ListeningSocket.address(parts[0])
            else {
                return nil
            }
            return (Endpoint.unmapped(host), port)
        }
    }

    let files: FileTree

    func holder(of node: NodeSample) -> ConnectionHolderFact? {
        // A socket takes 150 bytes, also in TIME_WAIT; another host has to send them within its timeout.
        let part = FilePart.start(files.isRemote ? 4 << 20 : 64 << 20)
        let all = ["/proc/net/tcp", "/proc/net/tcp6"].flatMap { path in
            String(decoding: (try? files.read(path, part: part)) ?? [], as: UTF8.self)
                .split(separator: "\n").dropFirst().compactMap { Connection($0) }
        }
        let clientPorts = node.clientEndpoints.map(\.port)
        let clients = all.filter { clientPorts.contains($0.local.port) }
        let hosts = Dictionary(grouping: clients, by: \.remote.host)
        guard let most = hosts.max(by: { $0.value.count < $1.value.count }) else { return nil }
        // The client ends of local connections, and their owners.
        let ports = Set(most.value.map(\.remote.port))
        let ends = Set(
            all.filter { ports.contains($0.local.port) && clientPorts.contains($0.remote.port) }.map(\.inode)
        )
        let owner = ends.isEmpty ? nil : self.owner(of: ends)
        return ConnectionHolderFact(
            node: node.name,
            clientHost: most.key,
            executable: owner?.executable,
            connections: owner?.count ?? most.value.count,
            total: clients.count
        )
    }

    /// The process that has most of these sockets.
    private func owner(of inodes: Set<Int>) -> (executable: String, count: Int)? {
        var best: (executable: String, count: Int)?
        for pid in files.names(in: "/proc").compactMap({ Int($0) }) {
            let directory = "/proc/\(pid)/fd"
            var count = 0
            files.withLinks(in: directory) { link in
                for name in files.names(in: directory) {
                    guard let text = link(name), text.hasPrefix("socket:["),
                        let inode = Int(text.dropFirst(8).dropLast())
                    else {
                        continue
                    }
                    count += inodes.contains(inode) ? 1 : 0
                }
            }
            let highestCount = best?.count ?? 0
            guard count > highestCount else { continue }
            best = (files.line("/proc/\(pid)/comm") ?? "process \(pid)", count)
            if count * 2 > inodes.count { break }
        }
        return best
    }
}
