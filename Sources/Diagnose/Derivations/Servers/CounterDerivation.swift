import ClusterModel
import Deployment
import Facts
import GRDB
import Samples

/// Decides for each counter whether its events still occur, from the scan's two readings, a watch, the log and the uptime.
struct CounterDerivation {
    private struct Key: Hashable {
        let node: NodeName
        let name: String
    }

    /// In pasted text, a counter with a lower average is unlikely to be the reason for the paste.
    private static let minPastedPerSecond = 1.0 / 60

    /// The counters that the server also logs, by the kind of the line.
    private static let loggedCounters: [LogEventKind: String] = [
        .syncRequested: EventCounters.syncsField, .fullSyncRequested: "sync_full", .partialSyncRefused: "sync_full",
        .backlogTooShort: "sync_full", .saveStarted: "rdb_saves", .aofFsyncSlow: "aof_delayed_fsync",
        .busLinkOverflow: "bus_link_overflows", .slowScript: "errorstat_UNKILLABLE",
    ]

    private let uptimes: [NodeName: Int]
    private let pastedNodes: Set<NodeName>
    private var rates: [Key: (increase: Int, perSecond: Double, watched: Int?)] = [:]
    private var recentlyLogged: [Key: Int] = [:]

    static func derive(from db: Database, replies: InfoReplies) throws -> [CounterFact] {
        let derivation = try CounterDerivation(db)
        let ofInfo = replies.all.flatMap { reply in
            EventCounters.totals(in: reply.info, commandStats: reply.commandStats).sorted { $0.key < $1.key }
                .compactMap { derivation.counter(Key(node: reply.node, name: $0.key), total: $0.value) }
        }
        let ofBus = try db.rows(busTotals).compactMap { row in
            derivation.counter(Key(node: row["node"], name: row["name"]), total: row["total"])
        }
        return ofInfo + ofBus
    }

    private static let busTotals = """
        SELECT node, 'vote_requests' AS name, votes_asked AS total FROM cluster_info WHERE votes_asked > 0
        UNION ALL
        SELECT node, 'bus_link_overflows', links_over_limit FROM cluster_info WHERE links_over_limit > 0
        """

    private init(_ db: Database) throws {
        uptimes = try db.rows("SELECT node, uptime_seconds FROM node").reduce(into: [:]) {
            $0[$1["node"]] = $1.number("uptime_seconds")
        }
        pastedNodes = Set(try db.nodeNames("SELECT node FROM node WHERE origin = 'pasted'"))
        let measured =
            "SELECT node, name, cast(difference AS INTEGER) AS increase, per_second, watched_difference FROM rate"
        for row in try db.rows(measured) {
            rates[Key(node: row["node"], name: row["name"])] = (
                row["increase"], row["per_second"], row["watched_difference"]
            )
        }
        let events = """
            SELECT node, kind, recent_count FROM log_event
            WHERE node IS NOT NULL AND recent_count > 0 AND age_seconds < \(CounterFact.recentSeconds) AND since_start IS NOT 0
            """
        for row in try db.rows(events) {
            guard let kind = LogEventKind(rawValue: row["kind"]), let name = Self.loggedCounters[kind] else { continue }
            let key = Key(node: row["node"], name: name)
            recentlyLogged[key] = recentlyLogged[key, default: 0].plus(row["recent_count"])
        }
    }

    private func counter(_ key: Key, total: Int) -> CounterFact? {
        guard total > 0 else { return nil }
        let uptime = uptimes[key.node]
        let average = uptime.map { Double(total) / Double(max(1, $0)) }
        if pastedNodes.contains(key.node), let average, average >= Self.minPastedPerSecond {
            return CounterFact(
                node: key.node,
                name: key.name,
                total: total,
                trend: .unmeasured,
                increase: total,
                perSecond: average,
                recent: total
            )
        }
        let rate = rates[key]
        let increase = rate?.increase ?? 0
        let hasJustStarted = uptime.map { $0 <= CounterFact.recentSeconds } ?? false
        let witnessed = max(increase, rate?.watched ?? 0, recentlyLogged[key, default: 0])
        let recent = hasJustStarted ? total : min(total, witnessed)
        return CounterFact(
            node: key.node,
            name: key.name,
            total: total,
            trend: increase > 0 ? .growing : recent > 0 ? .recent : .past,
            increase: rate?.increase,
            perSecond: rate?.perSecond,
            recent: recent
        )
    }
}
