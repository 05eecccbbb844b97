import ClusterModel
import Platform
import Samples

/// A node's process on the examined host.
///
/// A node runs here if the process whose ID it reports listens on the node's port.
///
/// A process ID alone says nothing, since a container has its own pids, and neither does the executable's name:
/// Debian's redis-server is a link to redis-check-rdb.
struct LocalProcess: Sendable {
    let node: NodeName
    let pid: Int
    let executable: String
    /// Inodes of the sockets on which it listens.
    let sockets: [Int]
    let dataDirectory: String?

    /// A server opens its listeners first, consecutively; after this many descriptors without one, the rest are clients
    /// and files.
    private static let maxListenerGap = 16
    /// Try this many descriptors directly; if none is a listener, list the directory.
    private static let maxProbedDescriptors = 256

    /// Nil for a node that does not run here.
    ///
    /// - Parameter formerPID: the pid to use if the node reports none.
    init?(_ node: NodeSample, files: FileTree, listeners: [Int: ListeningSocket], formerPID: Int? = nil) {
        guard let pid = node.info?.integer("process_id") ?? formerPID else { return nil }
        let wanted = Set([node.endpoint.port, node.busEndpoint?.port].compactMap { $0 })
        let own = Self.sockets(of: pid, files: files, among: listeners, wanted: wanted)
        let executable = files.link("/proc/\(pid)/exe").map(FilePath.name)
        guard
            own.contains(where: { $0.port == node.endpoint.port })
                || own.isEmpty && Self.titleMatches(node, pid: pid, files: files)
        else { return nil }
        self.node = node.name
        self.pid = pid
        self.executable = executable ?? files.line("/proc/\(pid)/comm") ?? "redis-server"
        sockets = own.map(\.inode)
        dataDirectory = node.config?["dir"]?.text
    }

    /// Whether the process title names the node's port, as in `redis-server *:7000 [cluster]`, or its only socket.
    ///
    /// Unlike its descriptors, the title of another user's process is readable.
    private static func titleMatches(_ node: NodeSample, pid: Int, files: FileTree) -> Bool {
        guard let title = address(of: pid, files: files) else { return false }
        guard HostKind(node.endpoint.host) == .unixSocket else { return title.hasSuffix(":\(node.endpoint.port)") }
        return title == "unixsocket:\(node.config?["unixsocket"]?.text ?? node.endpoint.host)"
    }

    private static func address(of pid: Int, files: FileTree) -> Substring? {
        (files.text("/proc/\(pid)/cmdline") ?? "").split { $0 == " " || $0 == "\0" }.dropFirst().first
    }

    /// The process whose title names this address of the host, or the port on all addresses.
    static func findPID(byTitle endpoint: Endpoint, files: FileTree) -> Int? {
        let names = [endpoint.description, "*:\(endpoint.port)", "0.0.0.0:\(endpoint.port)"]
        let found = files.names(in: "/proc").compactMap { Int($0) }.compactMap { pid in
            address(of: pid, files: files).flatMap { names.firstIndex(of: String($0)) }.map { (rank: $0, pid: pid) }
        }
        // A server in a container may have the same title.
        let network = files.link("/proc/self/ns/net")
        let own = found.filter { files.link("/proc/\($0.pid)/ns/net") == network }
        return (own.isEmpty ? found : own).min { ($0.rank, $0.pid) < ($1.rank, $1.pid) }?.pid
    }

    /// The sockets on which a process listens.
    private static func sockets(
        of pid: Int,
        files: FileTree,
        among listeners: [Int: ListeningSocket],
        wanted: Set<Int>
    ) -> [ListeningSocket] {
        let directory = "/proc/\(pid)/fd"
        var own: [ListeningSocket] = []
        files.withLinks(in: directory) { link in
            func listener(_ descriptor: Int) -> ListeningSocket? {
                guard let text = link("\(descriptor)"), text.hasPrefix("socket:[") else { return nil }
                return Int(text.dropFirst(8).dropLast()).flatMap { listeners[$0] }
            }
            var last = 0
            for descriptor in 0..<maxProbedDescriptors {
                if let socket = listener(descriptor) {
                    own.append(socket)
                    last = descriptor
                } else if descriptor - last >= maxListenerGap, wanted.isSubset(of: own.map(\.port)) {
                    return
                }
            }
            own = files.names(in: directory).compactMap { Int($0) }.sorted().compactMap(listener)
        }
        return own
    }
}
