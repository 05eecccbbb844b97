package import ClusterModel
import Facts
package import GRDB
import Samples

/// What one Sentinel says about the master of a group, and about the other Sentinels that monitor it.
package struct SentinelReport: Sendable {
    /// Whether another Sentinel would vote.
    package enum Peer: Sendable {
        case voting, down
        /// It no longer monitors this master, although SENTINEL CKQUORUM counts it (Redis 7.2.11 and 8.8.0, Valkey 9.1.0).
        case former
        /// It rejects the credentials, or the request for its vote.
        case refusing
        /// It replies to PING with an error. If its ACL denies only PING, it votes, although SENTINEL CKQUORUM does not
        /// count it (Redis 6.2.6 and 8.6.2, Valkey 9.1.0).
        case unclear
    }

    package let sentinel: NodeName
    package let group: String
    package let master: NodeName
    let flags: String
    private let quorum: Int?
    /// The Sentinels that it knows, itself included.
    private let knownCount: Int?
    /// The reply to SENTINEL CKQUORUM.
    private let ownAnswer: Bool?
    private var peers: [(node: NodeName, state: Peer)] = []
    /// Whether the state of some peer is not the one that the Sentinel assumes.
    private var isMistaken = false

    /// The replicas that it counts, including those with `replica-announced no`, which it does not list.
    private(set) var replicaCount = 0
    private(set) var isInTilt = false
    /// The commands whose new names it has from `sentinel rename-command`; nil if its config file was not read.
    private(set) var renamedCommands: Set<String>?

    package func peers(in states: [Peer]) -> [NodeName] { peers.filter { states.contains($0.state) }.map(\.node) }

    /// A failover needs both the quorum and the votes of most known Sentinels (`sentinelGetLeader` in `sentinel.c`).
    package var votes: Votes? {
        knownCount.map { Votes($0.minus(peers(in: [.down, .former, .refusing]).count), of: $0, quorum: quorum ?? 0) }
    }

    /// Whether the Sentinel can get enough votes; nil if that is unknown.
    package var canLead: Bool? {
        guard peers(in: [.unclear]).isEmpty else { return nil }
        // Pasted replies may include the Sentinel's own answer, and lack its list of peers.
        let hasAllPeers = peers.count + 1 == knownCount
        return isMistaken || hasAllPeers && ownAnswer != nil ? votes?.areEnough : ownAnswer
    }
}

extension SentinelReport {
    /// A report for the partial model, which can't tell why a peer replies with an error.
    init?(_ group: SentinelView.Master, of sample: NodeSample, master: NodeName, names: NodeNames) {
        guard let name = group.line.text("name"), let flags = group.line.text("flags") else { return nil }
        self.init(
            sentinel: sample.name,
            group: name,
            master: master,
            flags: flags,
            quorum: group.line.integer("quorum"),
            knownCount: group.line.integer("num-other-sentinels")?.plus(1),
            ownAnswer: group.hasQuorum
        )
        peers = group.sentinels.compactMap { peer in
            let state: Peer = peer.repliesWithError == true ? .unclear : peer.hasFlag("s_down") ? .down : .voting
            return peer.endpoint.map { (names.name(of: $0, by: sample), state) }
        }
    }

    package static func all(in db: Database) throws -> [SentinelReport] {
        try db.rows(masterQuery).map { row in
            var report = SentinelReport(
                sentinel: row["node"],
                group: row["name"],
                master: row["master"],
                flags: row["flags"] ?? "",
                quorum: row["quorum"],
                knownCount: row["sentinels"],
                ownAnswer: row["has_quorum"]
            )
            report.replicaCount = row.number("replicas") ?? 0
            report.isInTilt = row.number("tilt") == 1
            report.renamedCommands = row.text("renames").map { Set($0.split(separator: " ").map(String.init)) }
            for peer in try db.rows(peerQuery, arguments: [report.sentinel, report.group]) {
                let state = state(of: peer)
                report.peers.append((peer["peer"], state))
                if (state == .voting) == (peer.number("down") == 1) { report.isMistaken = true }
            }
            return report
        }
    }

    private static func state(of peer: Row) -> Peer {
        let missing = peer.text("missing")
        if peer.number("down") == 1 { return missing == "+ping" ? .voting : .down }
        if peer.number("has_left") == 1 { return .former }
        let isRefused = AuthenticationFact.preventsFailover(missing: missing, isFailing: peer.number("failing") == 1)
        return isRefused ? .refusing : .voting
    }

    private static let masterQuery = """
        SELECT m.*, s.tilt, (SELECT max(iif(renames_for_sentinel, sentinel_renames, '')) FROM config_file
          WHERE node = m.node AND complete) AS renames
        FROM sentinel_master AS m LEFT JOIN sentinel AS s ON s.node = m.node ORDER BY m.node, m.name
        """

    private static let peerQuery = """
        SELECT p.peer, p.down, a.missing, a.failing, p.hello_age_ms > 6000 AND p.peer IN (SELECT node FROM sentinel)
          AND (p.peer, p.name) NOT IN (SELECT node, name FROM sentinel_master) AS has_left
        FROM sentinel_peer AS p
        LEFT JOIN authentication AS a ON (a.origin, a.target, a.name, a.variant) = (p.node, p.peer, p.name, 'running')
        WHERE p.node = ? AND p.name = ? GROUP BY p.rowid ORDER BY p.rowid
        """
}
