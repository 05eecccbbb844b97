package import ClusterModel
package import Facts
import Samples

/// The servers, Sentinels, datasets and hosts that one scan has found, or what an event would make of them.
///
/// It is a value without I/O, and has the only answer to each question about a deployment. Rules read the answers as
/// tables, and the gate and the planners ask for them:
///
/// | question | answer |
/// |---|---|
/// | Are writes accepted? | `Server.writeRefusals`; `impact` for whole shards |
/// | Is the link up, and does the replica keep up? | `link(of:)`, `lag(of:)` |
/// | Are there enough votes, and who would be elected? | `Electorate`, `SentinelReport.votes`, `failover(of:service:)` |
/// | What would a start give? | `restart(of:)`, `keepsKeys(throughRestartOf:)` |
/// | What holds afterwards? | `after(_:)` |
package struct Deployment: Sendable {
    /// All nodes that were queried or are listed; an outdated node ID can have the same address as a running node.
    package private(set) var nodes: [Server] = []
    private var indices: [NodeName: Int] = [:]
    private var listedCount = 0
    /// The nodes that the scan has queried, in its order.
    private(set) var queriedIndices: [Int] = []

    package var copies = Copies()
    package internal(set) var authentication = AuthenticationModel()
    package internal(set) var impact = ClientImpact()
    /// The simulated election of each replica in a cluster, by its master.
    package internal(set) var takeovers: [NodeName: [TakeoverFact]] = [:]
    /// Whether running nodes were queried, so that a failover and a restart can be predicted.
    package internal(set) var isPredictable = false
    var electorate = Electorate([])
    var listings = ReplicaListings()
    var network = NetworkEvidence()
    var startup = StartupEvidence()
    /// The direct replicas of each server at the time of the scan, sorted.
    var replicaNames: [NodeName: [NodeName]] = [:]
    /// The connections that each node opens or receives.
    var connections: [NodeName: [AuthenticationModel.Link]] = [:]

    /// What only plans need; see `prepareForPlanning`.
    package var scan = ScanRecord()
    package var hosts = HostInventory()
    package internal(set) var files = ConfigEdits()

    // MARK: - The traces of events

    /// The servers that are known to run as masters.
    package internal(set) var runningMasters: Set<NodeName> = []
    /// The replicas whose next sync an earlier event has caused, while the replication IDs still showed the order.
    package internal(set) var superseded: Set<NodeName> = []
    /// The settings and users that events have changed.
    package internal(set) var changedEntries: [NodeName: Set<ConfigEntry>] = [:]

    /// A deployment of which only the datasets are known.
    package init(copies: Copies = Copies()) {
        self.copies = copies
        runningMasters = Set(copies.all.filter { $0.process?.isMaster == true }.map(\.node))
    }

    // MARK: - Looking up servers

    /// A server or a Sentinel that has replied to INFO, even while it loads its data; nil in most snapshots.
    package subscript(name: NodeName) -> Server? {
        get { indices[name].flatMap { nodes[$0].hasReplied ? nodes[$0] : nil } }
        set { if let newValue { put(newValue) } }
    }

    /// A node that has replied to all queries of the scan.
    package func running(_ name: NodeName?) -> Server? {
        name.flatMap { isRunning($0) ? known($0) : nil }
    }

    package func isRunning(_ name: NodeName) -> Bool {
        indices[name].map { nodes[$0].wasQueried && nodes[$0].isExamined } == true
    }

    /// Any node that the facts list.
    func known(_ name: NodeName) -> Server? { indices[name].map { nodes[$0] } }

    /// The nodes that the scan has tried to query, the seeds first.
    package var queried: [Server] { queriedIndices.map { nodes[$0] } }

    /// The nodes that the facts list, without a server that has taken the address of a member.
    package var listed: [Server] { Array(nodes.prefix(listedCount)) }

    /// False if only the facts of a scan are known, as in most snapshots.
    package var hasReplies: Bool { !queriedIndices.isEmpty }

    /// The nodes that have replied to INFO.
    package var responders: [Server] { nodes.filter(\.hasReplied) }

    /// Returns the address of the node that reported this ID as its own, if any.
    package func name(of id: NodeID) -> NodeName? {
        nodes.indices.first { nodes[$0].clusterID ?? nodes[$0].id == id }.map { nodes[$0].name }
    }

    /// The direct replicas of a server at the time of the scan, running or not.
    func knownReplicas(of master: NodeName) -> [Server] { replicaNames[master, default: []].compactMap(known) }

    // MARK: - Adding servers

    mutating func add(_ listed: [Server], samples: [NodeSample]) {
        nodes = listed
        listedCount = listed.count
        for index in nodes.indices where indices[nodes[index].name].map({ nodes[$0].isExamined }) != true {
            indices[nodes[index].name] = index
        }
        var matched: Set<Int> = []
        for sample in samples {
            if let index = indices[sample.name], nodes[index].connection == sample.state, matched.insert(index).inserted
            {
                queriedIndices.append(index)
                continue
            }
            // The facts describe a member whose address another server has taken.
            if running(sample.name) == nil { indices[sample.name] = nodes.count }
            matched.insert(nodes.count)
            queriedIndices.append(nodes.count)
            nodes.append(Server(sample))
        }
    }

    mutating func put(_ server: Server) {
        guard let index = indices[server.name] else {
            indices[server.name] = nodes.count
            return nodes.append(server)
        }
        nodes[index] = server
    }
}
