package import ClusterModel
import Glibc
package import HostAccess
package import Samples

/// Captures traffic on the hosts of all nodes simultaneously.
package struct HostCapture: Sendable {
    private let access: HostAccess
    private let routes: Routes

    package init(_ access: HostAccess, routes: Routes) {
        self.access = access
        self.routes = routes
    }

    /// Captures the client and bus ports for the given time, skipping nodes on loopback addresses.
    ///
    /// - Returns: one recording for each host that succeeded, and one error message for each that failed.
    package func run(_ nodes: [NodeSample], seconds: Double) async -> (recordings: [Recording], failures: [String]) {
        let hosts = Dictionary(grouping: nodes.filter { !$0.endpoint.isOnlyLocal }, by: \.endpoint.host)
        let ports = Set(nodes.flatMap(\.allPorts))
        let wanted = "tcp and (" + ports.sorted().map { "port \($0)" }.joined(separator: " or ") + ")"
        // Each host captures what it sends, plus traffic from hosts outside this set.
        let own = hosts.keys.sorted().map { "src host \($0)" }.joined(separator: " or ")
        let query = ShellQuery.capture("\(wanted) and (outbound or not (\(own)))", seconds: seconds)
        return await withTaskGroup(of: (String, Result<Recording, ShellError>).self) { group in
            for (host, nodes) in hosts {
                guard let node = nodes.first else { continue }
                group.addTask { (host, await record(query, node: node.endpoint, seconds: seconds)) }
            }
            var recordings: [Recording] = []
            var failures: [String] = []
            for await (host, result) in group {
                switch result {
                case .success(let recording): recordings.append(recording)
                case .failure(let failure): failures.append("cannot capture traffic on host '\(host)': \(failure)")
                }
            }
            return (recordings.sorted { $0.host < $1.host }, failures.sorted())
        }
    }

    private func record(
        _ query: ShellQuery,
        node: Endpoint,
        seconds: Double
    ) async -> Result<Recording, ShellError> {
        do throws(ShellError) {
            let limit = access.timeout + .seconds(seconds)
            let answer = try await access.call([query], at: node, routes: routes, within: limit)[0]
            guard answer.status == 0 else {
                throw ShellError(
                    answer.text.split(separator: "\n").last.map(String.init)
                        ?? "the capture failed without an error message"
                )
            }
            return .success(try Recording(host: node.host, bytes: answer.bytes))
        } catch {
            return .failure(error)
        }
    }
}

/// What one host captured, in memory: traffic holds passwords, which must never be written to disk.
package final class Recording: Sendable {
    package let host: String
    private let descriptor: Int32

    /// A path for code that expects a file; valid only in this process, and while the recording exists.
    package var path: String { "/proc/self/fd/\(descriptor)" }

    init(host: String, bytes: [UInt8]) throws(ShellError) {
        self.host = host
        let name = "/rcdoctor-" + String(UInt64.random(in: .min ... .max), radix: 36)
        descriptor = shm_open(name, O_CREAT | O_EXCL | O_RDWR, 0o600)
        guard descriptor >= 0 else {
            throw ShellError("cannot buffer the capture: \(String(cString: strerror(errno)))")
        }
        shm_unlink(name)
        var written = 0
        while written < bytes.count {
            let count = bytes.withUnsafeBytes { raw in
                write(descriptor, raw.baseAddress.map { $0 + written }, raw.count - written)
            }
            guard count > 0 else { throw ShellError("cannot buffer the capture: \(String(cString: strerror(errno)))") }
            written += count
        }
    }

    deinit { close(descriptor) }
}
