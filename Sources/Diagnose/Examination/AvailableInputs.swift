import Facts
import GRDB
import RuleFormat
import Rules

/// The kinds of input that a store has facts from, which decide the queries that are evaluated.
struct AvailableInputs {
    private let hasTraffic: Bool
    /// Whether there is more than a capture.
    private let hasServers: Bool
    private let hasPastedText: Bool
    /// Whether there are events in order of time, from a capture or from logs.
    private let hasSequences: Bool
    private let hasMeasurement: Bool
    private let hasComplaint: Bool
    private let preparesUpgrade: Bool

    init(in store: FactStore, from sources: Sources) throws {
        hasTraffic = try store.containsTraffic()
        hasServers = try store.run()?.kind != Examination.Kind.capture.rawValue
        hasPastedText = try store.inputs().contains { input in input.kind == "paste" || input.kind == "log" }
        hasSequences = try hasTraffic || store.hasCollected(.serverLog)
        let measured = "SELECT 1 FROM ping_series UNION ALL SELECT 1 FROM measurement_gap"
        hasMeasurement = try store.read { try Row.fetchOne($0, sql: measured) != nil }
        hasComplaint = sources.complaint != nil
        preparesUpgrade = sources.upgrade != nil
    }

    /// Whether a query is about the available kinds of input.
    func areRelevant(to query: Rule) -> Bool {
        // Custom rules always run; they report missing data themselves.
        guard let tables = query.tableUsage?.needed else { return true }
        if tables.contains(SequenceFact.table.name) { return hasSequences }
        if query.readsTraffic { return hasTraffic }
        // All other queries are about servers.
        guard hasServers else { return false }
        if tables.contains(ComplaintFact.table.name), !hasComplaint { return false }
        if query.readsMeasurement { return hasMeasurement }
        if tables.contains(ReportedFaultFact.table.name) { return hasPastedText }
        let isAboutUpgrade = tables.contains { table in table.hasPrefix(UpgradeFact.table.name) }
        if isAboutUpgrade { return preparesUpgrade }
        return true
    }
}
