package import ClusterModel
package import Facts

/// An obstacle or a gap in the answer to a question about a deployment.
package struct Concern: Hashable, Sendable {
    package var obstacle: OutlookObstacle?
    package var gap: OutlookGap?
    package let node: NodeName
    package var peer: NodeName?
    package var setting: String?
    package var value: String?
    package var detail: String?
    package var isMitigated = false
}

extension Deployment {
    /// Whether clients are served now, after a failover, and after a restart; a subject without concerns is fine.
    ///
    /// An event replaces one server with another state of a server: a master with its promoted replica, or a running
    /// server with what its files would make of it. `Deployment+Service.swift` then asks the same of each state.
    package var outlook: [(question: Question, subject: NodeName, concerns: [Concern])] {
        guard isPredictable else { return [] }
        let masters = impact.shards.compactMap { shard in shard.master.flatMap(known).map { (shard, $0) } }
        var answers = masters.map { (Question.clients, $1.name, clients(of: $1, service: $0.service)) }
        for (shard, master) in masters {
            if let concerns = failover(of: master, service: shard.service) {
                answers.append((.failover, master.name, concerns))
            }
        }
        let sorted = Set(nodes.map(\.name)).sorted().compactMap(known)
        if let any = sorted.first(where: \.isExamined) ?? sorted.first {
            answers += concernsWithoutMaster(reportedBy: any, hasMasters: !masters.isEmpty).map { ($0, any.name, [$1]) }
        }
        // A server that has not joined the cluster serves no clients.
        for server in sorted where masters.isEmpty || !server.isUnjoined {
            answers.append((.restart, server.name, restart(of: server)))
        }
        return answers
    }

    /// Slots without an owner, or a deployment in which no master was found.
    private func concernsWithoutMaster(reportedBy server: Server, hasMasters: Bool) -> [(Question, Concern)] {
        let lacksOwners = impact.shards.contains { $0.master == nil } || !hasMasters && server.isUnjoined
        let unserved = Concern(obstacle: .notServed, node: server.name, detail: OutageReason.unassigned.rawValue)
        if hasMasters { return lacksOwners ? [(.clients, unserved)] : [] }
        let unknown = Concern(gap: server.isExamined ? .noMaster : .unexamined, node: server.name)
        return [(.clients, lacksOwners ? unserved : unknown), (.failover, unknown)]
    }
}
