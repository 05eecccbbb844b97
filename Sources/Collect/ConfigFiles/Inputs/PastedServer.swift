import ClusterModel
import Facts
import Nodes
import RESP
import Samples

/// The pasted replies of one server.
struct PastedServer: Sendable {
    var speaker: Speaker
    /// The input that holds its first reply.
    let source: String
    private(set) var name = Endpoint(host: PlaceholderHost.unnamed.text, port: 0)
    private(set) var commands: [String] = []
    /// By command.
    private(set) var lists: [String: NodeList] = [:]
    private(set) var info = InfoText([])
    private(set) var clusterInfo = InfoText([])
    private var config: [String] = []
    private var sentinel: [[String: String]] = []
    /// By command.
    private var details: [String: RESPValue] = [:]

    init(_ speaker: Speaker, source: String) {
        self.speaker = speaker
        self.source = source
    }

    private var ownEntry: ClusterNode? { lists.values.lazy.flatMap(\.nodes).first(where: \.isMyself) }

    /// The list that shows the whole cluster, if one does.
    var view: [ClusterNode]? {
        ["CLUSTER NODES", "CLUSTER SHARDS", Self.check].lazy.compactMap { lists[$0] }.first(where: \.isComplete)?.nodes
    }

    static let check = "--cluster check"

    /// Whether an ID or an address proves that the reply came from this server.
    func isSource(of reply: PastedServer) -> Bool {
        if let ownEntry, let other = reply.ownEntry { return ownEntry.id == other.id }
        if let id = info["run_id"], let other = reply.info["run_id"] { return id == other && NodeID(id) != nil }
        // A promoted replica gets a new replication ID, so no two masters have the same one.
        if info.role == .master, reply.info.role == .master, let id = info["master_replid"].flatMap({ NodeID($0) }),
            id.text == reply.info["master_replid"], speaker == Speaker() || reply.speaker == Speaker()
        {
            return true
        }
        let ownEndpoint = speaker.endpoint ?? ownEntry?.endpoint
        return reply.speaker.endpoint != nil && reply.speaker.endpoint == ownEndpoint
    }

    /// Whether the other is this server at an earlier time, when it had another node ID.
    func replaces(_ other: PastedServer) -> Bool {
        guard let ownEntry, let former = other.ownEntry, ownEntry.id != former.id, ownEntry.port == former.port,
            speaker == other.speaker,
            ownEntry.endpoint == nil || ownEntry.endpoint == former.endpoint, let now = lists["CLUSTER NODES"],
            let then = other.lists["CLUSTER NODES"], then.nodes.count > 1,
            !then.nodes.contains(where: { $0.id == ownEntry.id })
        else { return false }
        // In pods, all nodes have one port and one prompt.
        let isOneServer =
            speaker.endpoint != nil || speaker.label != nil || ownEntry.endpoint?.isOnlyLocal == false
            || then.nodes.count { $0.port == ownEntry.port } == 1
        return isOneServer && (now.nodes.count == 1 || now.time > then.time)
    }

    /// Whether the reply may come from this server too; any server can have the prompt `127.0.0.1:6379>`.
    func mayContinue(with reply: PastedServer) -> Bool {
        let isRepeated =
            reply.lists.keys.contains { lists[$0] != nil } || reply.info.entries.contains { info[$0.field] != nil }
            || !clusterInfo.entries.isEmpty && !reply.clusterInfo.entries.isEmpty
            || reply.config.first.map(config.contains) == true || reply.sentinel.contains(where: hasRecord)
        let isSameKind = isSentinel == reply.isSentinel
        return source == reply.source && !isRepeated && isSameKind
    }

    private func hasRecord(_ record: [String: String]) -> Bool { sentinel.contains { $0["name"] == record["name"] } }

    private var isSentinel: Bool {
        !sentinel.isEmpty || info["sentinel_masters"] != nil || info["master0"] != nil
            || (info["server_mode"] ?? info["redis_mode"]) == "sentinel"
    }

    mutating func add(_ command: String, content: PastedReply.Content) {
        if !commands.contains(command) { commands.append(command) }
        switch content {
        case .nodes(let list): lists[command] = list
        case .info(let entries): info = InfoText(entries)
        case .clusterInfo(let entries): clusterInfo = InfoText(entries)
        case .config(let pairs): config = pairs
        case .sentinel(let records): sentinel = records
        case .detail(let reply): details[command] = reply
        }
    }

    /// Adds later replies; they replace the sections and records that they repeat.
    mutating func merge(_ later: PastedServer) {
        if speaker == Speaker() { speaker = later.speaker }
        commands += later.commands.filter { !commands.contains($0) }
        // Replies may be pasted out of order, so keep the newer list.
        lists.merge(later.lists) { (1..<max($0.time, 1)).contains($1.time) ? $0 : $1 }
        details.merge(later.details) { $1 }
        let repeated = Set(later.info.entries.filter { info[$0.field] != nil }.map(\.section))
        info = InfoText(info.entries.filter { !repeated.contains($0.section) } + later.info.entries)
        if !later.clusterInfo.entries.isEmpty { clusterInfo = later.clusterInfo }
        config = later.config + config
        // A bare address must not replace the complete record of the same master.
        let changes = later.sentinel.filter { record in
            !sentinel.contains { known in record.allSatisfy { known[$0.key] == $0.value } }
        }
        sentinel = sentinel.filter { known in !changes.contains { $0["name"] == known["name"] } } + changes
    }

    /// Accepts a view of one line as complete if another node is still trying to meet this node.
    ///
    /// - Parameter lines: those of all views in the text.
    mutating func confirmLoneView(_ lines: [ClusterNode]) {
        guard lists["CLUSTER NODES"]?.hasOnlyOwnLine == true, let address = ownEntry?.endpoint,
            lines.contains(where: { $0.flags.contains(.handshake) && $0.endpoint == address })
        else { return }
        lists["CLUSTER NODES"]?.isComplete = true
    }

    /// The time of the view, as Unix time in milliseconds; nil unless all other nodes respond to this node.
    var viewTime: Int64? {
        guard let nodes = lists["CLUSTER NODES"]?.nodes, nodes.allSatisfy(\.isResponsive) else { return nil }
        return nodes.map(\.pongReceived).max().flatMap { $0 > 0 ? $0 : nil }
    }

    /// Names the server from its own replies, or else from another node's view, or else from its prompt.
    ///
    /// - Parameter lines: those of all views in the text.
    mutating func chooseName(_ lines: [ClusterNode], taken: Set<Endpoint>) {
        let own = ownEntry
        let listed = own.flatMap { own in
            own.endpoint ?? lines.first { $0.id == own.id && $0.endpoint != nil }?.endpoint
                // A node that reaches a peer on loopback is on the same host.
                ?? view?.compactMap(\.endpoint).first(where: \.isOnlyLocal).map {
                    Endpoint(host: $0.host, port: own.port)
                }
        }
        let port = speaker.port ?? own.flatMap { $0.port > 0 ? $0.port : nil } ?? info.integer("tcp_port") ?? 0
        // If all nodes run on one host, the port identifies the node that replied.
        let hosts = Set(lines.compactMap(\.endpoint?.host))
        let isLocal = speaker.port != nil && hosts.allSatisfy { Endpoint(host: $0, port: 0).isOnlyLocal }
        let byPort = hosts.count == 1 && own == nil ? lines.first { $0.port == port }?.endpoint : nil
        // Loopback addresses that it reports would otherwise seem to be those of another host.
        let reported = watched.compactMap(\.endpoint?.host) + [info["master_host"]].compactMap(\.self)
        let isAlone = !reported.isEmpty && reported.allSatisfy { Endpoint(host: $0, port: 0).isOnlyLocal }
        let local = port > 0 ? "127.0.0.1" : "localhost"
        let host = isAlone ? local : speaker.label ?? (isLocal ? local : PlaceholderHost.unnamed.text)
        let wanted =
            listed ?? speaker.endpoint ?? byPort ?? Endpoint(host: host, port: (0...65_535).contains(port) ? port : 0)
        name = Self.unused(wanted, taken: taken)
    }

    /// The name itself, or one with a number if another server has it.
    static func unused(_ wanted: Endpoint, taken: Set<Endpoint>) -> Endpoint {
        let stem = wanted.hostIsAddress ? PlaceholderHost.unnamed.text : wanted.host
        let numbered = (2...taken.count + 2).lazy.map { Endpoint(host: "\(stem)-\($0)", port: wanted.port) }
        return taken.contains(wanted) ? numbered.first { !taken.contains($0) } ?? wanted : wanted
    }

    /// Returns the server's pod, if a prompt names a pod of a StatefulSet or a Deployment.
    ///
    /// - Parameter podNames: the pods in which commands were run.
    func pod(among podNames: Set<String>) -> PodFact? {
        var pod = speaker.label.flatMap { podNames.contains($0) ? $0 : nil }
        if let host = speaker.endpoint?.host {
            // A headless Service gives each pod the name POD.SERVICE.NAMESPACE.svc.
            let domain = host.split(separator: ".").dropFirst()
            let isOfPod = domain.dropFirst(2).first == "svc" || domain.first?.hasSuffix("headless") == true
            pod = isOfPod ? String(host.prefix { $0 != "." }) : nil
        }
        guard let pod, let workload = pod.wholeMatch(of: /(.+?)-(?:\d+|[0-9a-f]{8,10}-[0-9a-z]{5})/)?.1 else {
            return nil
        }
        return PodFact(
            node: NodeName(name),
            pod: pod,
            namespace: "",
            container: "",
            restarts: 0,
            workload: String(workload)
        )
    }

    /// Its replies in the form of a live scan's sample.
    var sample: NodeSample {
        var node = NodeSample(endpoint: name, seed: false, state: .answered)
        node.origin = .pasted
        node.nodes = view.map { ClusterNodes(nodes: $0) }
        let mode = isSentinel ? [InfoText.Entry(section: "Server", field: "redis_mode", value: "sentinel")] : []
        let entries = info.entries + mode.filter { info[$0.field] == nil }
        node.info = entries.isEmpty ? nil : InfoText(entries)
        // The fact table cannot represent unknown counts.
        if ["cluster_state", "cluster_slots_assigned", "cluster_known_nodes"].allSatisfy({ clusterInfo[$0] != nil }) {
            node.clusterInfo = ClusterInfo.parse(clusterInfo.entries.map { "\($0.field):\($0.value)\n" }.joined())
        }
        node.config = config.isEmpty ? nil : ConfigReply(flat: config)
        node.sentinel = isSentinel ? sentinelView : nil
        let advertised = (lists["CLUSTER SLOTS"]?.nodes ?? []).map { line in
            AdvertisedEndpointFact(
                source: "CLUSTER SLOTS",
                id: line.id.text,
                endpoint: line.host,
                port: line.port,
                role: line.isMaster ? .master : .replica,
                observers: 1,
                observer: NodeName(name)
            )
        }
        if !advertised.isEmpty || !details.isEmpty {
            node.details = DetailFacts(pasted: details, node: node.name)
            node.details?.advertisedEndpoints = advertised
        }
        return node
    }

    /// Each server that it reports as a Sentinel, those of INFO sentinel included.
    var watched: [SentinelEntry] {
        // `master0:name=main,status=ok,address=10.0.0.1:6379,slaves=2,sentinels=3`
        let summaries = info.entries(in: "Sentinel").filter { $0.field.hasPrefix("master") }.compactMap {
            entry -> [String: String]? in
            let pairs = InfoPairs(entry.value)
            guard let name = pairs["name"], let address = pairs["address"].flatMap({ Endpoint($0) }) else { return nil }
            let flags = ["sdown": "s_down,master", "odown": "s_down,o_down,master"][pairs["status"] ?? ""]
            return [
                "name": name, "ip": address.host, "port": "\(address.port)", "flags": flags ?? "master",
                "num-slaves": "\(pairs.integer("slaves") ?? 0)",
                "num-other-sentinels": "\((pairs.integer("sentinels") ?? 1).minus(1))",
            ]
        }
        return (sentinel + summaries.filter { !hasRecord($0) }).filter { Endpoint.plainHost($0["ip"] ?? "") != nil }
            .map { SentinelEntry($0) }
    }

    /// The masters with complete replica and Sentinel lists; a partial list would look like missing members.
    var sentinelView: SentinelView {
        let lines = watched
        let masters = lines.filter { $0.role == .master }
        return SentinelView(
            masters: masters.compactMap { line in
                var master = SentinelView.Master(line)
                // The lists don't name their master.
                if masters.count == 1 {
                    master.replicas = lines.filter { $0.role == .replica }
                    master.sentinels = lines.filter { $0.role == .sentinel }
                }
                let isComplete =
                    line.integer("num-slaves") == master.replicas.count
                    && line.integer("num-other-sentinels") == master.sentinels.count
                return isComplete ? master : nil
            }
        )
    }
}
