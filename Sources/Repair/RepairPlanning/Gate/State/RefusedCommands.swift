import ClusterModel
import Examination
import Facts
import GRDB
import Platform
import Samples

/// The commands that servers are known to refuse, because they lack them or have rejected them during the scan.
struct RefusedCommands {
    private let examination: Examination
    private var refusals: [NodeName: [RefusedCommand]] = [:]

    init(_ examination: Examination) {
        self.examination = examination
        let found = withWarningOnFailure("the disabled commands of the nodes can't be checked") {
            try examination.store.read { try Row.fetchAll($0, sql: Self.query) }
        }
        for row in found ?? [] {
            refusals[row["node"], default: []].append(RefusedCommand(name: row["name"], isDenied: row["is_denied"]))
        }
    }

    /// Why a node would refuse a command with these arguments; nil if nothing shows that it would.
    func refusal(of command: [String], on node: NodeName) -> RefusedCommand? {
        guard let known = refusals[node] else { return nil }
        let words = command.prefix(2).map { $0.uppercased() }
        return known.first { words.starts(with: $0.name.split(separator: " ").map(String.init)) }
    }

    func refusal(of step: RepairStep) -> RefusedCommand? {
        guard step.hostOperation == nil, step.action != .saveCopy, !step.ordering.isBestEffort else { return nil }
        if let move = step.move {
            guard let refusal = refusal(of: ["MIGRATE"], on: move.source.node) else { return nil }
            // Empty slots need no MIGRATE, and recent servers can migrate slots that are not open by themselves.
            let hasKeys = examination.sample.slotKeys.contains {
                $0.node == move.source.node && $0.keys > 0 && move.slots.contains($0.slot)
            }
            return hasKeys ? refusal : nil
        }
        return step.actions.compactMap { refusal(of: $0.argv.prefix(2).map(\.shown), on: step.node) }.first
    }

    /// The collectors that are named after their commands.
    private static let collectors = (CollectorName.answeredByNodes + CollectorName.queries).map { "'\($0.rawValue)'" }

    /// A disabled query stands for its whole command, unless another subcommand has worked.
    ///
    /// Permissions are granted by subcommand, but a user who may not read settings may not change them either.
    private static let query = """
        WITH asked AS (
            SELECT node, collector, status, substr(collector, 1, instr(collector || ' ', ' ') - 1) AS command
            FROM collection WHERE collector IN (\(collectors.joined(separator: ", ")))
        )
        SELECT node, upper(command) AS name, 0 AS is_denied FROM missing_command
        UNION ALL
        SELECT node, CASE
                WHEN command = 'CONFIG' THEN command
                WHEN status = 'denied' THEN collector
                WHEN (node, command) IN (SELECT node, command FROM asked WHERE status = 'ok') THEN collector
                ELSE command END,
            status = 'denied'
        FROM asked WHERE status IN ('renamed', 'denied')
        """
}
