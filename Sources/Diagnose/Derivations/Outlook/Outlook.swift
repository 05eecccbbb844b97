import ClusterModel
import Facts
package import GRDB

/// Predicts whether a deployment serves its clients now, after a failover, and after a restart.
///
/// An event replaces one server with another state of a server: a master with its promoted replica, or a running server
/// with what its files would make of it. `Outlook+Service.swift` then asks the same of each state. Rules read the
/// results in the table `outlook`.
package struct Outlook: Sendable {
    /// An obstacle or a gap, before it is assigned to a question.
    struct Concern: Hashable {
        var obstacle: OutlookObstacle?
        var gap: OutlookGap?
        let node: NodeName
        var peer: NodeName?
        var setting: String?
        var value: String?
        var detail: String?
        var isMitigated = false
    }

    let servers: [NodeName: ModelledServer]
    let impact: ClientImpact
    let authentication: AuthenticationModel
    let network: NetworkEvidence
    let elections: ElectionEvidence
    let files: StartupEvidence
    /// The direct replicas of each server, sorted.
    let replicas: [NodeName: [ModelledServer]]

    /// Nil unless running nodes were queried.
    ///
    /// - Throws: a database error if the facts can't be read.
    package init?(_ db: Database, authentication: AuthenticationModel) throws {
        let nodes = try ClientImpactDerivation.nodes(in: db, samples: [])
        try self.init(db, nodes: nodes, impact: ClientImpact(nodes: nodes), authentication: authentication)
    }

    init?(_ db: Database, nodes: [NodeStatus], impact: ClientImpact, authentication: AuthenticationModel) throws {
        let isPasted = try Bool.fetchOne(db, sql: "SELECT EXISTS (SELECT 1 FROM node WHERE origin = 'pasted')")
        guard !nodes.isEmpty, isPasted != true else { return nil }
        self.impact = impact
        self.authentication = authentication
        servers = try ModelledServer.all(nodes, in: db, authentication: authentication)
        network = try NetworkEvidence(db)
        elections = try ElectionEvidence(db)
        files = try StartupEvidence(db)
        let followers = servers.values.filter { $0.status.role == .replica }.sorted { $0.name < $1.name }
        replicas = Dictionary(grouping: followers) { NodeName($0.status.master ?? "") }
    }

    var facts: [OutlookFact] {
        let masters = impact.shards.compactMap { shard in shard.master.flatMap { servers[$0] }.map { (shard, $0) } }
        var facts = masters.flatMap { Self.facts(.clients, about: $1.name, clients(of: $1, service: $0.service)) }
        for (shard, master) in masters {
            if let concerns = failover(of: master, service: shard.service) {
                facts += Self.facts(.failover, about: master.name, concerns)
            }
        }
        let sorted = servers.values.sorted { $0.name < $1.name }
        if let any = sorted.first(where: \.isExamined) ?? sorted.first {
            facts += factsWithoutMaster(reportedBy: any, hasMasters: !masters.isEmpty)
        }
        let links = LinksByNode(authentication.links)
        // A server that has not joined the cluster serves no clients.
        for server in sorted where masters.isEmpty || !server.isUnjoined {
            facts += Self.facts(.restart, about: server.name, restart(of: server, links: links[server.name]))
        }
        return facts
    }

    /// Slots without an owner, or a deployment in which no master was found.
    private func factsWithoutMaster(reportedBy server: ModelledServer, hasMasters: Bool) -> [OutlookFact] {
        let lacksOwners = impact.shards.contains { $0.master == nil } || !hasMasters && server.isUnjoined
        let unserved = Concern(obstacle: .notServed, node: server.name, detail: OutageReason.unassigned.rawValue)
        if hasMasters { return lacksOwners ? Self.facts(.clients, about: server.name, [unserved]) : [] }
        let unknown = Concern(gap: server.isExamined ? .noMaster : .unexamined, node: server.name)
        return Self.facts(.clients, about: server.name, [lacksOwners ? unserved : unknown])
            + Self.facts(.failover, about: server.name, [unknown])
    }

    private static func facts(_ question: Question, about subject: NodeName, _ concerns: [Concern]) -> [OutlookFact] {
        var seen: Set<Concern> = []
        return (concerns.isEmpty ? [Concern(node: subject)] : concerns).filter { seen.insert($0).inserted }.map {
            OutlookFact(
                question: question,
                subject: subject,
                obstacle: $0.obstacle,
                gap: $0.gap,
                node: $0.node,
                peer: $0.peer,
                setting: $0.setting,
                value: $0.value,
                detail: $0.detail,
                mitigated: $0.isMitigated
            )
        }
    }
}

/// The connections that each node opens or receives.
private struct LinksByNode {
    private var links: [NodeName: [AuthenticationModel.Link]] = [:]

    init(_ all: [AuthenticationModel.Link]) {
        for link in all {
            links[link.origin, default: []].append(link)
            links[link.target, default: []].append(link)
        }
    }

    subscript(node: NodeName) -> [AuthenticationModel.Link] { links[node] ?? [] }
}
