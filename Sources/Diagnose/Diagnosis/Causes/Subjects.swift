package import ClusterModel
import Facts
import GRDB
import Localization
package import RuleFormat
package import Rules

/// What a finding is about, by kind: used to match causes with consequences.
package struct Subjects: Sendable, Hashable {
    /// A link, or another ordered pair; the far end may be unknown.
    package struct Pair: Sendable, Hashable {
        package let from: String
        package let to: String?
    }

    package private(set) var nodes: Set<String> = []
    /// The affected shards, each identified by the address of its master.
    package private(set) var shards: Set<String> = []
    package private(set) var pair: Pair?
    package private(set) var slots: SlotSet?
    private var client: String?
    /// Settings or error codes; empty if the finding is not limited to any.
    let topics: Set<Substring>

    package init(_ rule: Rule, row: ResultRow) {
        let known = rule.topics.compactMap { try? Template($0) }.filter {
            $0.columns.allSatisfy { row[$0]?.isNull == false }
        }
        let lists = known.map { $0.filled(with: row, in: .english) }
        topics = Set(lists.flatMap { $0.split { $0 == "," || $0 == " " } })
        var from: String?
        var to: String?
        for subject in rule.subjects {
            guard let text = row[subject.column]?.text else { continue }
            switch subject.kind {
            case .node: nodes.insert(text)
            case .shard: shards.insert(text)
            case .slots: slots = SlotSet(text: text)
            case .from: from = text
            case .to: to = text
            case .client: client = text
            case .about: break
            }
        }
        if let from { pair = Pair(from: from, to: to) } else if let to { nodes.insert(to) }
    }

    /// Whether no particular node, shard, link or slot is named.
    package var isWholeCluster: Bool { nodes.isEmpty && shards.isEmpty && pair == nil && slots == nil }

    /// The servers that have the problem themselves; a finding about a shard alone is about its master.
    var servers: Set<String> {
        let named = nodes.union([pair?.from, pair?.to].compactMap(\.self))
        return named.isEmpty ? shards : named
    }

    func sharesTopic(with other: Subjects) -> Bool {
        topics.isEmpty || other.topics.isEmpty || !topics.isDisjoint(with: other.topics)
    }

    /// Whether the subjects of this cause overlap those of a possible consequence.
    ///
    /// If both sides have slots, only slots are compared.
    package func overlaps(_ other: Subjects, shardOf: (String) -> String?) -> Bool {
        if let from = pair?.from, let client = other.client, from != client, Endpoint(from)?.host != client {
            return false
        }
        if let slots, let others = other.slots { return !slots.intersection(others).isEmpty }
        func isIn(_ shard: String, node: String) -> Bool { node == shard || shardOf(node) == shard }
        func isIn(_ shard: String, pair: Pair) -> Bool { pair.to == shard || isIn(shard, node: pair.from) }
        if !nodes.isDisjoint(with: other.nodes) || !shards.isDisjoint(with: other.shards) { return true }
        if shards.contains(where: { shard in other.nodes.contains { isIn(shard, node: $0) } }) { return true }
        if other.shards.contains(where: { shard in nodes.contains { isIn(shard, node: $0) } }) { return true }
        if let link = other.pair {
            if nodes.contains(link.from) || link.to.map(nodes.contains) == true { return true }
            if shards.contains(where: { isIn($0, pair: link) }) { return true }
        }
        if let link = pair {
            if other.nodes.contains(link.from) || link.to.map(other.nodes.contains) == true { return true }
            if other.shards.contains(where: { isIn($0, pair: link) }) { return true }
            if let second = other.pair, link.from == second.from {
                return link.to == nil || second.to == nil || link.to == second.to
            }
        }
        return false
    }
}

/// Which replica belongs to which master, by the consensus.
package struct ShardMembers: Sendable {
    private let masters: [String: String]

    package init(_ masters: [String: String] = [:]) {
        self.masters = masters
    }

    init(_ db: Database) throws {
        let rows = try Row.fetchAll(
            db,
            sql: "SELECT node, master FROM member WHERE node IS NOT NULL AND master IS NOT NULL"
        )
        masters = Dictionary(rows.map { ($0["node"] as String, $0["master"] as String) }) { first, _ in first }
    }

    /// Address of the master of a replica.
    package func shard(of node: String) -> String? { masters[node] }
}
