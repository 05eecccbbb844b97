import ClusterModel
import Deployment
package import Facts
package import GRDB

/// Derives cluster membership: one row per known node ID, with the other nodes' view of it.
package enum MemberDerivation: Derivation {
    /// Node states in which the process is known to run: it replied, even if with an error.
    private static let alive: Set<String> = [
        "answered", "no_password", "wrong_password", "no_permission", "protected", "max_clients", "busy", "loading",
        "not_cluster",
    ]

    /// What rcdoctor found at an address.
    private struct Listener {
        let id: String?
        let state: String
        /// False if the facts come from files or pasted text.
        let isObserved: Bool

        /// Whether a running server that is not this cluster member has responded.
        func isOtherServer(than memberID: String) -> Bool {
            isObserved && (state == "not_cluster" || state == "answered" && id != nil && id != memberID)
        }
    }

    package static func derive(from db: Database) throws -> [MemberFact] {
        let nodes = try db.rows("SELECT node, id, state, origin IS 'observed' AS observed FROM node")
            .reduce(into: [NodeName: Listener]()) { nodes, row in
                nodes[row["node"]] = Listener(id: row["id"], state: row["state"], isObserved: row["observed"])
            }
        let nodeViews = try db.rows("SELECT * FROM node_view ORDER BY subject_id, observers DESC")
        let groups = Dictionary(grouping: nodeViews) { $0["subject_id"] as String }
        let silences = try silences(db)
        // Among predicted nodes, a member without files counts as alive like the rest.
        let isPredicted =
            try Bool.fetchOne(db, sql: "SELECT EXISTS (SELECT 1 FROM node WHERE origin = 'predicted')") ?? false
        let addresses = groups.compactMapValues { $0.first?["subject"] as NodeName? }
        let members: [MemberFact] = groups.keys.sorted().compactMap { id in
            let rows = groups[id] ?? []
            // A handshake entry has a made-up ID that changes; it is not a member yet.
            guard rows.contains(where: { $0["health"] != "handshake" }) else { return nil }
            var member = member(id, nodeViews: rows, nodes: nodes, silences: silences, addresses: addresses)
            if isPredicted, let node = member?.node, nodes[node] == nil { member?.answered = true }
            return member
        }
        let isPasted = try Bool.fetchOne(db, sql: "SELECT EXISTS (SELECT 1 FROM node WHERE origin = 'pasted')") ?? false
        return try (members + ReplicationMembers.all(db)).map { member in
            // The node was not contacted, so rely on the other nodes' view.
            guard isPasted, nodes[member.node] == nil else { return member }
            var member = member
            member.answered = member.failVotes.plus(member.pfailVotes) * 2 <= member.observers
            return member
        }
    }

    private static func member(
        _ id: String,
        nodeViews: [Row],
        nodes: [NodeName: Listener],
        silences: [NodeName: Bool],
        addresses: [String: NodeName]
    ) -> MemberFact? {
        let others = nodeViews.filter { $0["own"] == 0 }
        let own = nodeViews.first { $0["own"] == 1 }
        guard let consensus = others.first(where: { $0["is_consensus"] == 1 }) ?? own else { return nil }
        let address: NodeName = consensus["subject"]
        let role = (own ?? consensus).role ?? .master
        let masterID: String? = role == .replica ? (own ?? consensus)["master_id"] : nil
        let slots: String = consensus["slots"]
        let process = nodes[address]
        func votes(_ condition: (Row) -> Bool) -> Int {
            others.filter(condition).reduce(0) { $0.plus($1["observers"]) }
        }
        var fact = MemberFact(
            id: id,
            node: address,
            role: role,
            masterID: masterID,
            master: masterID.flatMap { addresses[$0] },
            slotCount: SlotText.count(slots),
            slots: slots,
            configEpoch: consensus["config_epoch"],
            observers: votes { _ in true },
            failVotes: votes { ["fail", "noaddr"].contains($0["health"] as String) },
            pfailVotes: votes { $0["health"] == "pfail" },
            disconnectedVotes: votes { $0["connected"] == 0 },
            answered: alive.contains(process?.state ?? "") && (process?.id == nil || process?.id == id)
        )
        fact.elsewhere = runsAtAnotherAddress(fact, state: process?.state, silence: silences[address])
        // Through a tunnel, an address such as 127.0.0.1:7000 leads rcdoctor to another server than it leads the peers.
        if process?.isOtherServer(than: id) == true, isLinkedToAllPeers(fact, silence: silences[address]) {
            fact.answered = false
            fact.elsewhere = true
        }
        return fact
    }

    private static func isLinkedToAllPeers(_ member: MemberFact, silence: Bool?) -> Bool {
        member.observers > 0 && silence == nil
            && member.failVotes == 0 && member.pfailVotes == 0 && member.disconnectedVotes == 0
    }

    /// Nodes with a pending ping, and whether one has waited for longer than its node timeout plus a second.
    private static func silences(_ db: Database) throws -> [NodeName: Bool] {
        let sql = """
            SELECT s.node, max(coalesce(s.ping_age_ms > o.node_timeout_ms + 1000, 0)) AS long
            FROM bus_silence AS s LEFT JOIN node AS o ON o.node = s.observer GROUP BY s.node
            """
        return try db.rows(sql).reduce(into: [:]) { $0[$1["node"] as NodeName] = $1["long"] as Bool }
    }

    /// A node that is absent from its address, but that no other node flags PFAIL, runs at another address.
    ///
    /// Either all links to the node are up, or a ping has been pending for so long that only the node's own pings
    /// prevent the PFAIL flag (`clusterCron` treats any data from a node as proof that it is alive).
    private static func runsAtAnotherAddress(_ member: MemberFact, state: String?, silence: Bool?) -> Bool {
        guard ConnectionResult.isConnectFailure(state), member.observers > 0,
            member.failVotes == 0, member.pfailVotes * 2 < member.observers
        else { return false }
        // Some peers may briefly flag the node PFAIL between two of its pings.
        return silence ?? isLinkedToAllPeers(member, silence: nil)
    }
}
