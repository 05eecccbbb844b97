import ClusterModel
import Deployment
package import Facts
package import GRDB

/// Lists the answers of ``AuthenticationModel`` for the connections that a deployment needs now, or may need later.
package struct AuthenticationDerivation {
    private typealias Link = AuthenticationModel.Link

    /// Bounds the table, which would otherwise have a row for each pair of a thousand nodes.
    private static let maxTargets = 16

    private let model: AuthenticationModel
    private let variant: SettingsVariant
    private var listed: Set<Link> = []
    private var facts: [AuthenticationFact] = []

    package static func derive(from db: Database) throws -> [AuthenticationFact] {
        try answers(of: AuthenticationModel(db), in: db)
    }

    static func answers(of model: AuthenticationModel, in db: Database) throws -> [AuthenticationFact] {
        let members = try db.rows("SELECT node, master, slot_count FROM member ORDER BY node")
        let shards = shards(of: members)
        let masters = members.filter { ($0["slot_count"] as Int) > 0 }.map { $0["node"] as NodeName }
        let isCluster = try !db.rows("SELECT 1 FROM member JOIN node USING (node) WHERE cluster_enabled LIMIT 1")
            .isEmpty
        let groups = isCluster ? [members.map { $0["node"] as NodeName }] : shards

        func table(in variant: SettingsVariant) -> Self {
            var table = Self(model: model, variant: variant)
            for link in model.links { table.add(link) }
            for shard in shards { table.addPairs(among: shard, for: .replication, relation: .failover) }
            for group in groups { table.addClients(of: group, masters: Set(masters)) }
            guard isCluster else { return table }
            table.addPairs(among: groups[0], for: .replication, relation: .otherShard)
            table.addPairs(among: masters.filter(table.migratesAsUser), for: .migration, relation: .otherShard)
            return table
        }
        var saved = table(in: .saved)
        try saved.addFiles(db)
        return table(in: .running).facts + saved.facts
    }

    /// Each master with its direct and indirect replicas.
    private static func shards(of members: [Row]) -> [[NodeName]] {
        var masters: [NodeName: NodeName] = [:]
        for member in members { masters[member["node"]] = member.nodeName("master") }
        let shards = Dictionary(grouping: members.map { $0["node"] as NodeName }) { node in
            // Replication may form a cycle.
            Array(sequence(first: node) { masters[$0] }.prefix(16)).last ?? node
        }
        return shards.sorted { $0.key < $1.key }.map(\.value)
    }

    /// Valkey 9 migrates slots as masteruser; Redis 8.8 uses an internal secret instead, and needs no permissions.
    private func migratesAsUser(_ node: NodeName) -> Bool {
        guard let version = model.credentials(of: node, in: .running).version else { return false }
        return version.flavour == .valkey && version.major >= 9
    }

    /// Adds the answer for a link, unless the link is already listed with another relation.
    @discardableResult
    private mutating func add(_ link: Link) -> AuthenticationResult? {
        var key = link
        key.relation = .current
        guard listed.insert(key).inserted else { return nil }
        let fact = model.check(link, restarted: variant == .saved ? [link.origin, link.target] : [])
        facts.append(fact)
        return fact.result
    }

    private mutating func addPairs(
        among nodes: [NodeName],
        for purpose: AuthenticationPurpose,
        relation: ConnectionRelation
    ) {
        var classes = nodes.map { [$0] }
        if nodes.count > Self.maxTargets {
            let alike = Dictionary(grouping: nodes) { model.credentials(of: $0, in: variant).access }
            classes = Array(alike.values.sorted { $0[0] < $1[0] }.prefix(Self.maxTargets))
        }
        for origin in nodes {
            for targets in classes {
                for target in targets.lazy.filter({ $0 != origin }).prefix(Self.maxTargets) {
                    let result = add(Link(purpose: purpose, origin: origin, target: target, relation: relation))
                    if result?.isRefusal == false { break }
                }
            }
        }
    }

    /// Adds the servers that are known by their files, also those of other deployments than the examined one.
    private mutating func addFiles(_ db: Database) throws {
        let sql = """
            SELECT node, deployment, cluster_enabled FROM config_file
            WHERE complete AND cluster_enabled IS NOT NULL ORDER BY node
            """
        let files = try db.rows(sql)
        for file in files {
            add(Link(purpose: .replication, origin: file["node"], target: file["node"], relation: .identical))
        }
        let clusters = Dictionary(grouping: files.filter { $0["cluster_enabled"] }) { $0.text("deployment") ?? "" }
        for (_, cluster) in clusters.sorted(by: { $0.key < $1.key }) {
            addPairs(among: cluster.map { $0["node"] }, for: .replication, relation: .otherShard)
        }
    }

    /// Clients use one password on all nodes, which is taken to be the one that most masters accept.
    private mutating func addClients(of nodes: [NodeName], masters: Set<NodeName>) {
        var votes: [PasswordValue: (masters: Int, nodes: Int)] = [:]
        for node in nodes {
            let users = model.credentials(of: node, in: variant).access.users
            guard let user = users[AccessControl.defaultUser], user.isOn else { continue }
            for password in user.passwords {
                votes[password, default: (0, 0)].masters += masters.contains(node) ? 1 : 0
                votes[password, default: (0, 0)].nodes += 1
            }
        }
        // In a tie, a password wins over none, then the password of most nodes, then the lowest number.
        func rank(_ password: PasswordValue) -> (Int, Int, Int, Int) {
            let count = votes[password] ?? (0, 0)
            let order = if case .number(let number) = password { ~number } else { Int.min }
            return (count.masters, password == .unset ? 0 : 1, count.nodes, order)
        }
        guard let usual = votes.filter({ $0.value.masters > 0 }).keys.max(by: { rank($0) < rank($1) }) else { return }
        facts += nodes.map { model.checkClient(with: usual, at: $0, in: variant) }
    }
}
