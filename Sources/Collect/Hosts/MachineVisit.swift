import Facts
import MachineAccess
import Nodes
import Platform

/// Examines one remote machine for the nodes on it.
struct MachineVisit: Sendable {
    /// The machine's host, as it appears in the nodes' addresses.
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

    /// Reruns the collectors until the machine has answered all their requests.
    func run(_ known: KnownServers) async -> (String, MachineSample) {
        let files = RemoteFiles(name)
        var seen = HostSample()
        do throws(ShellError) {
            let session = try ShellSession(command, within: timeout * 4, silence: timeout)
            defer { session.close() }
            for round in 0..<Self.maxRounds {
                let sample = await scan(FileTree(files), known: known)
                seen = sample.host
                let queries = files.drainPendingQueries()
                if queries.isEmpty { return (name, sample) }
                let (answers, failure) = await session.ask(queries, isFirst: round == 0)
                if let failure { throw failure }
                files.record(queries, answers: answers)
            }
            throw ShellError("too many levels of references between its files")
        } catch {
            var sample = MachineSample()
            // Unread files would look missing, so keep only network data and settings, which may explain the failure.
            (sample.host.cards, sample.host.paths, sample.host.probes) = (seen.cards, seen.paths, seen.probes)
            sample.host.settings = seen.settings
            sample.host.refusals = nodes.map { .refused($0.name, failure: error) }
            return (name, sample)
        }
    }

    private func scan(_ files: FileTree, known: KnownServers) async -> MachineSample {
        var sample = MachineSample()
        sample.host = await HostCollector(files: files, known: known).collect(nodes)
        sample.addStopped(nodes, of: peers, files: files, known: known)
        if let machine = sample.host.hosts.first?.machine {
            sample.host.firewall = FirewallReader(files: files).facts(machine)
            sample.host.kernelErrors = KernelLog(files: files).errors(on: machine)
        }
        sample.host.settings = HostSettingReader(files: files).facts(of: nodes, processes: sample.host.processes)
        let view = PeerView(from: sample.host.processes, in: peers, files: files)
        sample.host.probes = PeerProbe(files: files).facts(view)
        (sample.host.cards, sample.host.paths) = NetworkReader(files: files).facts(view)
        let running = nodes.filter { $0.info != nil }
        sample.files = await RunningFiles(files: files).collect(running, host: sample.host)
        sample.remoteNodes = Set(nodes.map(\.name))
        return sample
    }
}

extension CollectionFact {
    /// A machine that could not be examined.
    static func refused(_ node: String, failure: ShellError) -> CollectionFact {
        let detail = "the host of \(node): \(failure)"
        return CollectionFact(node: node, collector: .host, status: .unreachable, detail: detail)
    }
}
