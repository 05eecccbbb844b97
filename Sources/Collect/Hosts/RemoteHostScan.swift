import ClusterModel
import Facts
import HostAccess
import Platform
import Samples

/// Examines one remote host for the nodes on it.
struct RemoteHostScan: Sendable {
    /// The host name or IP address, as it appears in the nodes' addresses.
    let name: String
    var nodes: [NodeSample] = []
    /// All nodes of the cluster.
    private let peers: [NodeSample]
    private let command: [String]
    private let timeout: Duration

    /// Each round follows one level of references between files, so a few are normally enough.
    private static let maxRounds = 20

    init(_ command: [String], name: String, peers: [NodeSample], timeout: Duration) {
        self.command = command
        self.name = name
        self.peers = peers
        self.timeout = timeout
    }

    /// Reruns the collectors until the host has replied to all their requests.
    func run(_ known: KnownServers) async -> (String, HostSample) {
        let files = RemoteFiles(name)
        var seen = SystemSample()
        do throws(ShellError) {
            return try await ShellSession.with(command, within: timeout * 4, silence: timeout) {
                session throws(ShellError) in
                for _ in 0..<Self.maxRounds {
                    var sample = await scan(FileTree(files), known: known)
                    if files.wasDenied { sample.nodesWithDeniedFiles = sample.remoteNodes }
                    seen = sample.system
                    let queries = files.drainPendingQueries()
                    if queries.isEmpty { return (name, sample) }
                    files.record(queries, answers: try await session.ask(queries))
                }
                throw ShellError("the includes of the config files are nested too deeply")
            }
        } catch {
            var sample = HostSample()
            // Unread files would look missing, so keep only network data and settings, which may explain the failure.
            sample.system.cards = seen.cards
            sample.system.paths = seen.paths
            sample.system.probes = seen.probes
            sample.system.settings = seen.settings
            sample.system.refusals = nodes.map { .refused($0.name, failure: error) }
            return (name, sample)
        }
    }

    private func scan(_ files: FileTree, known: KnownServers) async -> HostSample {
        var sample = HostSample()
        sample.system = await SystemCollector(files: files, known: known).collect(nodes)
        sample.addStopped(nodes, of: peers, files: files, known: known)
        if let host = sample.system.hosts.first?.host {
            if let rules = FirewallReader(files: files).facts(host) {
                sample.system.firewall = rules
            } else {
                let failure = ShellError("the firewall has too many rules to be examined")
                sample.system.refusals += nodes.map { .refused($0.name, failure: failure) }
            }
            sample.system.kernelErrors = KernelLog(files: files).errors(on: host)
        }
        sample.system.settings = HostSettingReader(files: files).facts(of: nodes, processes: sample.system.processes)
        let view = PeerView(from: sample.system.processes, in: peers, files: files)
        sample.system.probes = PeerProbe(files: files).facts(view)
        (sample.system.cards, sample.system.paths) = NetworkReader(files: files).facts(view)
        let running = nodes.filter { $0.info != nil }
        sample.files = await RunningFiles(files: files).collect(running, host: sample.system)
        sample.remoteNodes = Set(nodes.map(\.name))
        return sample
    }
}

extension CollectionFact {
    /// A host that could not be examined.
    static func refused(_ node: NodeName, failure: ShellError) -> CollectionFact {
        let detail = "the host of \(node): \(failure)"
        return CollectionFact(node: node, collector: .host, status: .unreachable, detail: detail)
    }

    /// The error of the shell, in a fact from `refused(_:failure:)`.
    var reasonForRefusedHost: String { String((detail ?? "").trimmingPrefix("the host of \(node): ")) }
}
