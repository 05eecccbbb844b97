import ClusterModel
import ConfigFiles
import Facts
import Nodes
import Platform
import Samples

/// Matches running nodes to the config files that they were started with.
struct RunningFiles: Sendable {
    /// Config files that the operator passed along with the nodes.
    private let given: [ConfigSample]
    private var loose = FileSample()
    /// The files of the examined host.
    private let files: FileTree

    init(given: FileCollector? = nil, files: FileTree = FileTree()) {
        self.given = given?.configs ?? []
        self.files = files
        if let given {
            loose = given.loose
            loose.inputs = given.inputs
        }
    }

    /// - Parameter host: identifies the nodes on the host, whose files are read at the paths that they report.
    func collect(_ nodes: [NodeSample], host: SystemSample) async -> FileSample {
        var files = loose
        var left = given
        var local: [(node: LocalNode, config: ConfigSample?)] = []
        let processes = Dictionary(host.processes.map { ($0.node, $0) }) { first, _ in first }
        for node in nodes where node.info != nil {
            let here = processes[node.name].map { LocalNode(node, process: $0, host: self.files) }
            let reportedPath = node.info?["config_file"].map(FilePath.removingDotComponents)
            var config = removeConfig(of: node, among: nodes, local: here, word: reportedPath, from: &left)
            // If a local process was started with a file, the paths in that file refer to this host.
            if config == nil || config?.lines.isPartial == true, let here, let reportedPath, !reportedPath.isEmpty {
                config = here.config(reportedPath)
            }
            config?.runningNode = node.name
            config?.runningVersion = node.info.flatMap { ServerVersion(info: $0) }
            config?.runningSettings = node.config
            if let reportedPath { files.runsFrom.append(Self.runsFrom(node.name, word: reportedPath, config: config)) }
            // An unreadable file provides no further facts.
            let readable = config.flatMap { $0.isReadable ? $0 : nil }
            if let here {
                local.append((here, readable))
            } else if let readable {
                files.add(FileSample(readable))
            }
        }
        let lines = SharedLines(keepsAllPongTimes: false)
        // Logs are slow to read.
        for found in await local.concurrentMap({ $0.node.files($0.config, sharing: lines) }) { files.add(found) }
        // Without running nodes, the files stand for the nodes that they describe.
        if nodes.isEmpty { for place in left.indices { left[place].runningNode = left[place].node } }
        for config in left { files.add(FileSample(config)) }
        let names = Set(nodes.map(\.name))
        let answered = nodes.isEmpty ? NodeSample.answeredByFiles : []
        files.collections += left.filter { !names.contains($0.node) }
            .flatMap { FileCollector.skippedCollections(for: $0.node, except: answered) }
        if nodes.isEmpty, left.isEmpty, let path = loose.inputs.first?.path {
            files.collections += FileCollector.skippedCollections(for: NodeName(path))
        }
        files.monitors = SentinelMonitorFact.all(left)
        files.addresses = ConfiguredAddresses.facts(of: left, among: given)
        let deployments = Dictionary(grouping: given, by: \.deployment)
        files.containers = given.compactMap { $0.containerFact(among: deployments[$0.deployment] ?? []) }
        files.relations = deployments.values.flatMap { ServerRelations(of: $0).facts }.sorted { $0.file < $1.file }
        return files
    }

    private static func runsFrom(_ node: NodeName, word: String, config: ConfigSample?) -> RunsFromFact {
        if word.isEmpty {
            return RunsFromFact(node: node, read: false, reason: "the server was started without a config file")
        }
        guard let config else {
            return RunsFromFact(
                node: node,
                file: word,
                read: false,
                reason: "the file is on another host, or the process is not visible to rcdoctor"
            )
        }
        if config.isReadable { return RunsFromFact(node: node, file: word, origin: config.file, read: true) }
        let failure = config.lines.failure
        return RunsFromFact(
            node: node,
            file: word,
            read: false,
            reason: failure?.description,
            missing: failure.map { $0.isMissing && !$0.mayExistElsewhere }
        )
    }

    /// Removes a node's file from the given files and returns it.
    ///
    /// A local node is matched by the path that it reports. For a remote node the files are copies, matched by the node
    /// ID in the adjacent nodes.conf, then by address, then by a unique port.
    private func removeConfig(
        of node: NodeSample,
        among nodes: [NodeSample],
        local: LocalNode?,
        word: String?,
        from left: inout [ConfigSample]
    ) -> ConfigSample? {
        guard !left.isEmpty else { return nil }
        let index =
            if let local {
                left.firstIndex { config in word.map { local.isSame($0, as: config) } == true }
            } else {
                left.firstIndex { config in
                    guard let id = node.id?.text else { return false }
                    return NodesConfSample(config)?.myID == id
                } ?? left.firstIndex { $0.describedNode == node.name }
                    ?? uniqueIndex(left, port: node.endpoint.port, nodes: nodes)
            }
        return index.map { left.remove(at: $0) }
    }

    private func uniqueIndex(_ left: [ConfigSample], port: Int, nodes: [NodeSample]) -> Int? {
        guard nodes.count(where: { $0.endpoint.port == port }) == 1, given.count(where: { $0.listens(on: port) }) == 1
        else {
            return nil
        }
        return left.firstIndex { $0.listens(on: port) }
    }
}
