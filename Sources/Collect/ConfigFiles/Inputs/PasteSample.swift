import ClusterModel
import Facts
import Nodes
import Platform
import Samples

/// The parsed contents of pasted replies and logs, before conversion to facts.
///
/// Replies become node samples, as in a live scan. Live data takes precedence: pasted text is used only for servers
/// that did not respond.
struct PasteSample: Sendable {
    private var servers: [PastedServer] = []
    private var logs: [LogSample] = []
    private var entries: [LogEntryFact] = []
    private var faults: [ReportedFaultFact] = []
    private var pods: [PodFact] = []
    private var inputs: [InputFact] = []
    private let live: LiveSample
    private let nodesWithLogs: Set<NodeName>

    /// A view that is this much older than another shows an earlier state, in milliseconds.
    private static let maxViewAge: Int64 = 60_000

    /// - Parameters:
    ///   - pastes: each with the name of its input.
    ///   - live: the replies of running nodes; empty if none was queried.
    init(_ pastes: [(name: String, paste: Paste)], beside live: LiveSample, nodesWithLogs: Set<NodeName>) {
        self.nodesWithLogs = nodesWithLogs
        self.live = live
        for (name, paste) in pastes { addReplies(of: paste, source: name) }
        servers = servers.filter { server in !servers.contains { $0.replaces(server) } }
        if let newest = servers.compactMap(\.viewTime).max() {
            servers.removeAll { $0.viewTime.map { newest - $0 > Self.maxViewAge } == true }
        }
        var taken: Set<Endpoint> = []
        let lines = servers.flatMap { $0.lists.values.flatMap(\.nodes) }
        for place in servers.indices {
            servers[place].confirmLoneView(lines)
            servers[place].chooseName(lines, taken: taken)
            taken.insert(servers[place].name)
        }
        faults = servers.flatMap { $0.faults(among: servers) }
        let logged = LoggedServers(pastes, beside: servers)
        let nodes = logged.logs.map { addLog($0, of: logged) }
        entries = logs.flatMap(\.entries).map(logged.named)
        for (name, paste) in pastes {
            let names = zip(logged.logs, nodes).filter { $0.0.sources.contains(name) }.map(\.1)
            let checked = paste.check.nodes.first?.name ?? paste.check.seed ?? PlaceholderHost.unnamed.text
            faults += paste.check.faults.map {
                ReportedFaultFact($0, of: checked, source: "\(name), redis-cli --cluster")
            }
            for (speaker, fault) in paste.faults + (name == InputFact.messageName ? [] : newErrors(in: paste)) {
                let known = servers.first { $0.speaker == speaker }?.name ?? speaker.endpoint
                let node = known?.description ?? speaker.label ?? PlaceholderHost.unnamed.text
                faults.append(ReportedFaultFact(fault, of: node, source: name))
            }
            pods += paste.pods.containers.map { container in
                PodFact(
                    node: NodeName(
                        servers.first { $0.speaker.label == container.pod }?.name.description ?? container.pod
                    ),
                    pod: container.pod,
                    namespace: container.namespace,
                    container: container.name,
                    restarts: container.restarts,
                    reason: container.reason,
                    exitCode: container.exitCode,
                    state: container.state.map { $0 == "running" ? $0 : "waiting" },
                    memoryLimit: container.memoryLimit.flatMap(ResourceQuantity.value).map { Int($0) }
                )
            }
            inputs.append(input(name, paste: paste, logs: names))
        }
        let podNames = Set(pastes.flatMap(\.paste.podNames))
        let described = Set(pods.map(\.node))
        if hasNodes { pods += servers.compactMap { $0.pod(among: podNames) }.filter { !described.contains($0.node) } }
        let answered = Set(live.nodes.filter { $0.state == .answered }.map(\.name))
        // Running nodes are a better source for cluster-wide faults.
        let speakers = answered.isEmpty ? [] : servers.map { NodeName($0.name) }
        faults.removeAll { answered.contains($0.node) || speakers.contains($0.node) }
    }

    /// The error replies that state a fault about which the other text has nothing more exact.
    private func newErrors(in paste: Paste) -> [(speaker: Speaker, fault: StatedFault)] {
        let hasClusterState = servers.contains { $0.view != nil || !$0.clusterInfo.entries.isEmpty }
        let kinds = Set(faults.map(\.kind))
        return paste.errors.filter { _, fault in
            !kinds.contains(fault.kind) && !(hasClusterState && fault.text.hasPrefix("CLUSTERDOWN"))
        }
    }

    private mutating func addReplies(of paste: Paste, source: String) {
        var last: Int?
        for reply in paste.replies {
            var new = PastedServer(reply.speaker, source: source)
            new.add(reply.command, content: reply.content)
            let guess = reply.speaker == Speaker() ? last : servers.lastIndex { $0.speaker == reply.speaker }
            last =
                servers.firstIndex { $0.isSource(of: new) }
                ?? guess.flatMap { servers[$0].mayContinue(with: new) ? $0 : nil }
            if let last {
                servers[last].merge(new)
            } else {
                last = servers.count
                servers.append(new)
            }
        }
        // The check output has no epochs, so it can't be compared with another view.
        guard paste.check.isComplete, servers.allSatisfy({ $0.view == nil }) else { return }
        var nodes = paste.check.nodes
        nodes[0].flags.insert(.myself)
        var asked = PastedServer(Speaker(), source: source)
        asked.speaker.host = nodes[0].host
        asked.speaker.port = nodes[0].port
        asked.add(PastedServer.check, content: .nodes(NodeList(nodes: nodes, isComplete: true)))
        if let known = servers.firstIndex(where: { $0.isSource(of: asked) }) {
            servers[known].merge(asked)
        } else {
            servers.append(asked)
        }
    }

    /// Returns the name of its server.
    private mutating func addLog(_ log: LoggedServers.Log, of logged: LoggedServers) -> String {
        func sample(of node: NodeName, clock: HostClock?) -> LogSample {
            LogSample(node: node, source: log.source, summary: log.summary, bytes: log.text.utf8.count, clock: clock)
        }
        let running = live.nodes.filter { node in
            log.summary.identity.id.map { $0 == node.id }
                ?? (node.name == log.node || log.label.map(node.ownHosts.contains) == true)
        }
        if let node = running.first, running.count == 1, node.state == .answered {
            // The log may already have been read on its host.
            if !nodesWithLogs.contains(node.name), !logs.contains(where: { $0.node == node.name }) {
                logs.append(sample(of: node.name, clock: .current))
            }
            return node.name.text
        }
        logs.append(sample(of: log.node, clock: nil))
        faults += logged.faults(of: log, except: Set(servers.flatMap { $0.lists.values.flatMap(\.nodes) }.map(\.id)))
        return log.node.text
    }

    private func input(_ name: String, paste: Paste, logs: [String]) -> InputFact {
        func list(_ names: [String]) -> String {
            names.count > 3 ? "\(names.count) servers" : names.joined(separator: ", ")
        }
        var speakers: [String: [String]] = [:]
        for server in servers where server.source == name && server.commands != [PastedServer.check] {
            speakers[server.commands.joined(separator: ", "), default: []].append(server.name.description)
        }
        var parts = speakers.sorted { $0.key < $1.key }.map { "\($0.key) of \(list($0.value))" }
        if parts.isEmpty, !paste.replies.isEmpty {
            parts = [Set(paste.replies.map(\.command)).sorted().joined(separator: ", ")]
        }
        if paste.check.isFound { parts.append("output of redis-cli --cluster") }
        if !paste.pods.containers.isEmpty { parts.append("output of kubectl describe pod") }
        if !paste.faults.isEmpty || !paste.errors.isEmpty { parts.append("an error message") }
        if !parts.isEmpty, !live.nodes.isEmpty { parts.append("used only for nodes that did not respond") }
        let lines = paste.logs.reduce(0) { $0 + $1.count }
        let ofLogs = logs.isEmpty ? [] : ["\(lines) log line\(lines == 1 ? "" : "s") of \(list(logs))"]
        return InputFact(
            path: name,
            kind: parts.isEmpty ? "log" : "paste",
            detail: (parts + ofLogs).joined(separator: "; ")
        )
    }

    /// Up to two commands whose output would help the diagnosis, the most useful first.
    private func suggestedCommands(hasConfig: Bool) -> [String] {
        let kinds = Set(faults.compactMap { StatedFault.Kind(rawValue: $0.kind) })
        let lines = servers.flatMap { $0.lists.values.flatMap(\.nodes) }
        let first = servers.first.map { NodeName($0.name) } ?? logs.first?.node
        let replica = servers.first { $0.info["master_link_status"] == "down" }
        let isCluster =
            !lines.isEmpty || servers.contains { !$0.clusterInfo.entries.isEmpty }
            || !kinds.isDisjoint(with: [
                .masterFailed, .identityLost, .idReplaced, .slotsOpen, .slotsUncovered, .viewsDiffer, .notEmpty,
                .joinHangs,
            ])
        var commands: [String] = []
        if kinds.contains(.exits) { return hasConfig ? [] : [RequestedOutput.config.command()] }
        if let replica, logs.isEmpty {
            let place = PlaceholderHost.matches(replica.name.host) ? "the replica" : replica.name.description
            commands.append(RequestedOutput.log.command() + "   # on \(place)")
        }
        if let link = replica.flatMap({ ReplicationInfo($0.info) }), let host = link.masterHost,
            let port = link.masterPort
        {
            commands.append(RequestedOutput.replication.command(on: Endpoint(host: host, port: port)))
        } else if isCluster {
            // The peer involved in an open slot or a failure is the most useful node to query.
            let heard = Set(servers.map(\.name.description))
            let unheard = lines.filter { !heard.contains($0.name) && $0.endpoint != nil }
            let open = faults.first { $0.kind == StatedFault.Kind.slotsOpen.rawValue }?.peer
            let other = open ?? (unheard.first { !$0.isResponsive } ?? unheard.first)?.name
            let hasView = servers.contains { $0.view != nil }
            if !hasView || other != nil {
                commands.append(
                    RequestedOutput.nodes.command(on: hasView ? other.flatMap { Endpoint($0) } : first?.endpoint)
                )
            }
        } else if !servers.contains(where: { $0.info["used_memory"] != nil && $0.info.role != nil }) {
            commands.append(RequestedOutput.info.command(on: first?.endpoint))
        }
        if logs.isEmpty, replica == nil { commands.append(RequestedOutput.log.command()) }
        return Array(commands.prefix(2))
    }

    /// Whether replies of servers were found, and no running node takes their place.
    var hasNodes: Bool { live.nodes.isEmpty && !servers.isEmpty }

    func write(to store: FactStore, hasConfig: Bool, numbers: inout SampleOrdinals) throws {
        if hasNodes { try LiveSample(nodes: servers.map(\.sample)).writeNodes(to: store, numbers: &numbers) }
        try store.add { writer in
            try writer.add(inputs)
            try writer.add(logs.map(\.fact))
            try writer.add(logs.flatMap(\.events))
            try writer.add(entries)
            try writer.add(logs.flatMap(\.warnings))
            try writer.add(logs.map(\.collection))
            try writer.add(faults)
            try writer.add(pods)
            guard live.nodes.isEmpty, !inputs.isEmpty else { return }
            try writer.add(suggestedCommands(hasConfig: hasConfig).map { MissingOutputFact(command: $0) })
            guard servers.isEmpty else { return }
            let node = logs.first?.node ?? NodeName(PlaceholderHost.unnamed.text)
            try writer.add(CollectorName.live.map { CollectionFact(node: node, collector: $0, status: .notAsked) })
        }
    }
}
