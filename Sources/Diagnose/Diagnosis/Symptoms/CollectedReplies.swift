import Facts
import GRDB
import Localization
import RuleFormat

/// The replies that an examination has read from running nodes, so that no check asks the user for them.
struct CollectedReplies {
    private var collectors: Set<String> = []

    /// The collector that reads each command, or another one with the same information.
    private static let commands: [(name: String, collector: CollectorName)] =
        (CollectorName.answeredByNodes + CollectorName.queries).map { ($0.rawValue, $0) } + [
            ("ROLE", .info), ("ACL USERS", .aclUsers), ("SENTINEL CKQUORUM", .sentinel),
            ("SENTINEL REPLICAS", .sentinel),
        ]

    init() {}

    /// A reply that any node refused is left out: the user may be able to read it with other credentials.
    init(_ store: FactStore) throws {
        let sql = """
            SELECT collector FROM collection GROUP BY collector
            HAVING MAX(status = 'ok') AND NOT MAX(status IN ('denied', 'renamed'))
            """
        collectors = try store.read { try String.fetchSet($0, sql: sql) }
    }

    /// Returns the steps that are left for the user to check.
    func check(of candidate: Candidate, hasEvidence: Bool, in language: Language) -> [AdviceStep] {
        let asked = candidate.check.filter { $0.kind == .run }.map { $0.arguments.joined(separator: " ") }
            .flatMap { command in Self.commands.filter { command.hasPrefix($0.name) } }
        let needed = [CollectorName.info] + asked.map(\.collector)
        guard collectors.isSuperset(of: needed.map(\.rawValue)) else { return candidate.check }
        if let remaining = candidate.remainingCheck { return remaining }
        guard let command = asked.first?.name else { return candidate.check }
        // Rules cover only some of what a reply can show, so the reply may still show the cause.
        let text =
            hasEvidence
            ? language.localized(
                "To see whether this problem coincides with the error, record when the problem begins and ends:"
            )
            : language.localized(
                "The output of \(command) did not confirm this cause. If the problem is intermittent, record it:"
            )
        return [AdviceStep(text, kind: .rcdoctor, arguments: ["watch", "{seed}"])]
    }
}
