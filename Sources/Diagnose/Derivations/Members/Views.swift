import ClusterModel
import Deployment
import Facts
import GRDB

/// How the responding nodes see one another, still interned: shared by the derivations that compare views.
struct Views {
    struct NodeView {
        let number: Int
        let id: String
        let subject: NodeName
        let role: Role
        let health: String
        let connected: Bool
        let epoch: Int
        let slots: String
        let observers: Int

        /// Whether the observer flags the subject as `pfail` or `fail`.
        var isFailing: Bool { health == "pfail" || health == "fail" }
    }

    /// Nodes that reported their view, by address, in order.
    let observers: [NodeName]
    /// Each node's own view of itself, by ID.
    let own: [String: NodeView]
    /// The majority view of each node, by ID.
    let consensus: [String: NodeView]
    /// Observers that disagree, by subject ID.
    let disagreements: [String: [(observer: NodeName, nodeView: NodeView)]]
    /// Observers that don't know the subject, by subject ID.
    let unaware: [String: Set<NodeName>]

    init(_ db: Database) throws {
        var own: [String: NodeView] = [:]
        var consensus: [String: NodeView] = [:]
        var nodeViews: [Int: NodeView] = [:]
        let rows = try db.cursor("SELECT * FROM node_view ORDER BY observers DESC, node_view")
        while let row = try rows.next() {
            let nodeView = NodeView(row)
            nodeViews[nodeView.number] = nodeView
            if row["own"] == 1 {
                own[nodeView.id] = nodeView
            } else if row["is_consensus"] == 1 {
                consensus[nodeView.id] = nodeView
            }
        }
        var disagreements: [String: [(observer: NodeName, nodeView: NodeView)]] = [:]
        let disagreeing = try db.cursor("SELECT observer, subject_id, node_view FROM disagreement")
        while let row = try disagreeing.next() {
            guard let nodeView = nodeViews[row["node_view"]] else { continue }
            disagreements[row["subject_id"], default: []].append((row["observer"], nodeView))
        }
        unaware = try db.rows("SELECT observer, subject_id FROM unaware")
            .reduce(into: [:]) { $0[$1["subject_id"] as String, default: []].insert($1["observer"] as NodeName) }
        observers = own.values.map(\.subject).sorted()
        self.own = own
        self.consensus = consensus
        self.disagreements = disagreements
    }

    /// Observers that share the consensus about a node: all except those that disagree or are unaware.
    func agreeingObservers(about id: String) -> [NodeName] {
        let others = Set((disagreements[id] ?? []).map(\.observer))
        let lacking = unaware[id] ?? []
        let subject = own[id]?.subject
        return observers.filter { $0 != subject && !others.contains($0) && !lacking.contains($0) }
    }
}

extension Views.NodeView {
    init(_ row: Row) {
        number = row["node_view"]
        id = row["subject_id"]
        subject = row["subject"]
        role = row.role ?? .master
        health = row["health"]
        connected = row["connected"] == 1
        epoch = row["config_epoch"]
        slots = row["slots"]
        observers = row["observers"]
    }
}
