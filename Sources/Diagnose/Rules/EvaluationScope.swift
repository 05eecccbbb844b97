import Facts
import GRDB
import RuleFormat

/// What was collected, and from which versions: decides whether a rule can be evaluated at all.
struct EvaluationScope {
    private let newestVersion: Int64?
    /// The topologies examined; both if unknown.
    private let topologies: Set<Topology>
    /// Tables that nothing could fill, and why.
    private let unfillable: [String: String]
    let emptyTables: Set<String>
    /// If set, the reason why no rule can be reported as clean: the input can prove a fault, but not its absence.
    let partialInputReason: String?
    /// For each host table, on how many hosts collection was attempted.
    private let hosts: [String: HostCount]
    /// Cluster or Sentinel tables that don't apply to this deployment, with the reason; they are empty, not unknown.
    private let inapplicable: [String: String]

    /// Tables that can be filled only with access to a node's host or files.
    static let local = Set(
        FactCatalogue.tables.filter { table in
            !table.filledBy.isEmpty
                && table.filledBy.allSatisfy((CollectorName.files + CollectorName.hostCollectors).contains)
        }.map(\.name)
    )

    init(_ db: Database) throws {
        newestVersion = try Int64.fetchOne(db, sql: "SELECT max(version_num) FROM node")
        let modes = try Set(
            Int.fetchAll(db, sql: "SELECT DISTINCT cluster_enabled FROM node WHERE cluster_enabled IS NOT NULL")
        )
        topologies = modes.isEmpty ? Set(Topology.allCases) : Set(modes.map { $0 == 0 ? .replication : .cluster })
        var failureReasons: [CollectorName: String] = [:]
        var unused: Set<CollectorName> = []
        var skipReasons: [CollectorName: String] = [:]
        let sql = """
            SELECT collector, min(coalesce(detail, status)), sum(status <> 'not_asked'), min(detail) FROM collection
            GROUP BY collector HAVING sum(status = 'ok') = 0
            """
        for row in try Row.fetchAll(db, sql: sql) {
            guard let name = (row[0] as String?).flatMap(CollectorName.init(rawValue:)) else { continue }
            if row[2] == 0 { unused.insert(name) } else { failureReasons[name] = row[1] as String? }
            skipReasons[name] = row[3] as String?
        }
        // If no node responded, none was queried: node facts are unknown, not clean.
        if let connectFailure = failureReasons[.connect] {
            for name in CollectorName.answeredByNodes where failureReasons[name] == nil {
                failureReasons[name] = connectFailure
            }
        }
        // A collector with no record was not tried; an empty store, as in tests, blocks no rule.
        let recorded = try String.fetchSet(db, sql: "SELECT DISTINCT collector FROM collection")
        if !recorded.isEmpty {
            let optional =
                CollectorName.files + CollectorName.hostCollectors + CollectorName.queries
                + CollectorName.traffic
            unused.formUnion(optional.filter { !recorded.contains($0.rawValue) })
        }
        let coverage = CollectorCoverage(failureReasons: failureReasons, unused: unused, skipReasons: skipReasons)
        let hasCluster = topologies.contains(.cluster)
        let hasSentinels = recorded.isEmpty || recorded.contains(CollectorName.sentinel.rawValue)
        var inapplicable: [String: String] = [:]
        var unfillable: [String: String] = [:]
        for table in FactCatalogue.tables where !table.filledBy.isEmpty {
            if !hasCluster, table.filledBy.allSatisfy(CollectorName.ofClusters.contains) {
                inapplicable[table.name] = Self.noCluster
            } else if !hasSentinels, table.filledBy == [.sentinel] {
                inapplicable[table.name] = "a Sentinel is required, and none was found"
            } else {
                unfillable[table.name] = coverage.reasonForMissingRows(from: table.filledBy)
            }
        }
        self.inapplicable = inapplicable
        self.unfillable = unfillable
        emptyTables = try FactCatalogue.emptyTables(in: db)
        let isPasted = try String.fetchOne(db, sql: "SELECT kind FROM run") == "pasted"
        partialInputReason = isPasted ? Self.pastedTextReason : nil
        hosts = recorded.isEmpty || isPasted ? [:] : try Self.countHosts(db)
    }

    private static func countHosts(_ db: Database) throws -> [String: HostCount] {
        // A node that is predicted from its files has no host to look at.
        let sql = "SELECT count(DISTINCT host) FROM node WHERE origin IS NOT 'predicted'"
        let all = try Int.fetchOne(db, sql: sql) ?? 0
        guard all > 0 else { return [:] }
        let scans = """
            SELECT c.collector, count(DISTINCT n.host) FROM collection AS c JOIN node AS n ON n.node = c.node
            WHERE c.status = 'ok' GROUP BY c.collector
            """
        let seen = try Row.fetchAll(db, sql: scans).map { (($0[0] as String?) ?? "", ($0[1] as Int?) ?? 0) }
        let counts = Dictionary(seen) { first, _ in first }
        let fromWithin: Set<CollectorName> = [.host, .configFile, .nodesConf, .serverLog, .dataFiles]
        let tables = FactCatalogue.tables.filter { !$0.filledBy.isEmpty && fromWithin.isSuperset(of: $0.filledBy) }
        return Dictionary(
            tables.map { table in
                let most = table.filledBy.map { counts[$0.rawValue] ?? 0 }.max() ?? 0
                return (table.name, HostCount(seen: min(most, all), all: all))
            }
        ) { first, _ in first }
    }

    /// The lowest host coverage among these tables; nil where none is about hosts.
    func hosts(_ tables: [String]) -> HostCount? {
        hosts.isEmpty ? nil : tables.compactMap { hosts[$0] }.min { $0.seen < $1.seen }
    }

    /// Merges the outcomes of each rule's queries; a rule is clean only if all applicable queries are clean.
    func outcomes(of rules: [Rule], from queries: [RuleOutcome]) -> [RuleOutcome] {
        let byRule = Dictionary(grouping: queries, by: \.rule.id)
        return rules.map { rule in
            let all = byRule[rule.id] ?? []
            let parts = all.filter { topologyReason($0.rule) == nil }
            let rows = parts.flatMap(\.rows)
            let broken = parts.first { if case .broken = $0.status { true } else { false } }
            let open = parts.first { if case .notEvaluated = $0.status { true } else { false } }
            let status = broken?.status ?? (rows.isEmpty ? (open ?? parts.first ?? all.first)?.status : .fired(rows))
            let hosts = (all.count == 1 ? all : parts).lazy.compactMap(\.hosts).first
            let aboutNodes = parts.filter { Self.local.isDisjoint(with: $0.rule.tableUsage?.needed ?? []) }
            let coversNodes = aboutNodes.isEmpty ? nil : aboutNodes.allSatisfy(\.isEvaluated)
            return RuleOutcome(rule: rule, status: status ?? .clean, hosts: hosts, coversNodes: coversNodes)
        }
    }

    func versionReason(_ rule: Rule) -> String? {
        guard let newestVersion, let least = VersionBound(rule.applies), newestVersion < least.number,
            !rule.readsTraffic
        else {
            return nil
        }
        return "server version \(rule.applies) is required, and all nodes are older"
    }

    static let pastedTextReason = "the pasted text does not contain enough information"
    private static let noCluster = "applicable only in cluster mode"

    /// Why the rule does not apply to this topology: it declares so, or its query needs a table that only another
    /// topology fills.
    func topologyReason(_ rule: Rule) -> String? {
        if let topology = rule.topology, !topologies.contains(topology), !rule.readsTraffic {
            return topology == .cluster ? Self.noCluster : "not applicable in cluster mode"
        }
        guard !inapplicable.isEmpty else { return nil }
        let reasons = (rule.tableUsage ?? TableUsage(rule)).rowSources.map { tables in
            tables.lazy.compactMap { inapplicable[$0] }.first
        }
        return reasons.contains(nil) ? nil : reasons.compactMap(\.self).first
    }

    /// - Parameter tables: the tables that the query needs to return a row.
    func reasonNotToEvaluate(_ tables: [String]) -> String? {
        unfillable.isEmpty ? nil : tables.lazy.compactMap { unfillable[$0] }.first
    }
}

/// Which collectors returned no data.
private struct CollectorCoverage {
    /// Collectors that were tried and succeeded nowhere, with the first error.
    let failureReasons: [CollectorName: String]
    /// Collectors that did not run for this kind of input.
    let unused: Set<CollectorName>
    /// Why a collector did not run, if that depends on the node, such as its number of clients.
    let skipReasons: [CollectorName: String]

    /// Why a table filled by these collectors is empty; nil if one of them could have filled it, or if it needs none.
    func reasonForMissingRows(from fillers: [CollectorName]) -> String? {
        guard !fillers.isEmpty, fillers.allSatisfy(couldNotFill) else { return nil }
        let tried = fillers.filter { !unused.contains($0) }
        guard !tried.isEmpty else {
            return fillers.compactMap { skipReasons[$0] }.first ?? Self.requirement(for: fillers)
        }
        if tried.allSatisfy(CollectorName.traffic.contains) {
            return tried.compactMap { failureReasons[$0] }.first ?? "the capture does not contain the required traffic"
        }
        let names = tried.map(\.rawValue).joined(separator: " and ")
        return "\(names) did not succeed on any node: \(tried.compactMap { failureReasons[$0] }.first ?? "no response")"
    }

    /// What a person must do so that these collectors are used.
    private static func requirement(for fillers: [CollectorName]) -> String {
        if fillers == [.tools] {
            return "the tools installed on this host were not examined: scan a directory, or use --host"
        }
        if fillers.contains(where: CollectorName.hostCollectors.contains) {
            return "access to a node's host is required, and no node runs on this host"
        }
        if fillers.allSatisfy(CollectorName.files.contains) {
            return
                "required input was not read (\(fillers.map(\.rawValue).joined(separator: " or ")))"
        }
        if fillers.allSatisfy(CollectorName.traffic.contains) {
            return "a packet capture is required: rcdoctor pcap FILE"
        }
        return "running nodes are required"
    }

    /// Even a failed connection adds a row to `node`, so `connect` counts only if it was never tried.
    private func couldNotFill(_ name: CollectorName) -> Bool {
        unused.contains(name) || (name != .connect && failureReasons[name] != nil)
    }
}

/// The `>=7.0` of a rule's `applies`.
struct VersionBound {
    let number: Int64

    init?(_ text: String) {
        guard text.hasPrefix(">=") else { return nil }
        let parts = text.utf8.dropFirst(2).split(separator: UInt8(ascii: ".")).compactMap { Int64(Substring($0)) }
        guard let major = parts.first else { return nil }
        number = major * 10_000 + (parts.count > 1 ? parts[1] : 0) * 100 + (parts.count > 2 ? parts[2] : 0)
    }
}
