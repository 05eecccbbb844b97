package import ClusterModel
package import Facts
import GRDB
import RuleFormat
import Rules

/// The answer of a scan to one of the three questions; see docs/reference/verdict.md.
package struct QuestionAnswer: Sendable {
    /// The raw values appear in JSON and in metrics.
    package enum Value: String, Sendable, CaseIterable {
        case yes, no
        case notKnown = "not_known"
        case notApplicable = "not_applicable"
    }

    /// What the answer rests on.
    package enum Ground: Sendable {
        /// All checks have passed for so many masters or servers.
        case checked(count: Int)
        case obstacle(OutlookObstacle, setting: String?)
        case gap(OutlookGap, node: NodeName, setting: String?, value: String?)
        /// The place is `FILE:LINE`.
        case line(StartupDoubt, place: String, setting: String?)
        /// A finding reports a fault that the model does not simulate.
        case finding
        /// There is no replica, cluster or Sentinel.
        case loneServer
    }

    package let question: Question
    package let value: Value
    package let ground: Ground
    /// The finding that reports the obstacle or the fault; it may be muted or ignored.
    package var finding: Finding?
    /// The root cause of that finding.
    package var cause: Finding?
}

/// Sums up the table `outlook` and the findings as one answer to each question.
struct Answers {
    /// The result column in which a rule names the obstacle that one of its rows reports.
    private static let obstacleColumn = "outlook"
    private static let clientFailures: Set<ClientEffect> = [
        .clusterDown, .slotsDown, .writesFail, .connectionsFail, .wrongAddress, .requestsHang,
    ]
    /// These may concern only one misconfigured client, or a Sentinel.
    private static let partialFailures: Set<ClientEffect> = [.authenticationFails, .requestsFail]

    private let rows: [Question: [OutlookFact]]
    /// The worst comes first.
    private let findings: [Finding]
    private let sentinels: Set<NodeName>
    private let replicas: Set<NodeName>

    /// Empty unless running nodes were examined.
    ///
    /// - Parameter findings: without any filter, because muting a finding does not make a failover work.
    static func all(in store: FactStore, findings: [Finding]) throws -> [QuestionAnswer] {
        let answers = try store.read { try Answers($0, findings: findings) }
        return answers.rows.isEmpty ? [] : Question.allCases.map(answers.answer)
    }

    /// The findings of general rules for obstacles that a more specific rule reports as well.
    ///
    /// - Parameter unfiltered: the findings without any filter, so that ignoring one rule does not bring up the other.
    static func redundant(in findings: [Finding], unfiltered: [Finding]?) -> [Finding] {
        if let ids = unfiltered.map({ Set($0.map(\.id)) }) {
            return findings.filter { $0.row[obstacleColumn] != nil && !ids.contains($0.id) }
        }
        let specific = findings.filter { !$0.rule.obstacles.isEmpty }
        guard !specific.isEmpty else { return [] }
        let byNode = Dictionary(
            grouping: specific.flatMap { one in one.nodes.map { (node: $0, finding: one) } },
            by: \.node
        )
        let general = specific.filter(\.subjects.isWholeCluster)
        return findings.filter { finding in
            guard let code = finding.row[obstacleColumn]?.text else { return false }
            let nodes = ["node", "peer"].compactMap { finding.row[$0]?.nodeName }
            return (general + nodes.flatMap { byNode[$0] ?? [] }.map(\.finding)).contains { other in
                other.rule.id != finding.rule.id && other.rule.obstacles.contains(code)
                    && other.severity >= finding.severity
            }
        }
    }

    private init(_ db: Database, findings: [Finding]) throws {
        let facts = try Row.fetchAll(db, sql: "SELECT * FROM outlook ORDER BY rowid").compactMap { row in
            Question(rawValue: row["question"]).map { question in
                OutlookFact(
                    question: question,
                    subject: row["subject"],
                    obstacle: OutlookObstacle(rawValue: row["obstacle"] ?? ""),
                    gap: OutlookGap(rawValue: row["gap"] ?? ""),
                    node: row["node"],
                    peer: row["peer"],
                    setting: row["setting"],
                    value: row["value"],
                    detail: row["detail"],
                    mitigated: row["mitigated"] ?? false
                )
            }
        }
        rows = Dictionary(grouping: facts, by: \.question)
        self.findings = findings.filter { !$0.rule.readsTraffic }
        sentinels = try NodeName.fetchSet(db, sql: "SELECT node FROM sentinel WHERE node IS NOT NULL")
        replicas = try NodeName.fetchSet(db, sql: "SELECT node FROM member WHERE role = 'replica' AND node IS NOT NULL")
    }

    private func answer(to question: Question) -> QuestionAnswer {
        func answer(_ value: QuestionAnswer.Value, _ ground: QuestionAnswer.Ground, by finding: Finding? = nil)
            -> QuestionAnswer
        {
            QuestionAnswer(
                question: question,
                value: value,
                ground: ground,
                finding: finding,
                cause: finding.map(rootCause)
            )
        }
        let own = rows[question] ?? []
        let doubt = findings.first { castsDoubt($0, on: question) }
        guard !own.isEmpty else {
            return doubt == nil ? answer(.notApplicable, .loneServer) : answer(.notKnown, .finding, by: doubt)
        }

        let obstacles = OutlookObstacle.allCases.lazy.compactMap { code in
            own.filter { $0.obstacle == code }.min { !$0.mitigated && $1.mitigated }
        }
        let failure = findings.first { refutes($0, question) }
        if let row = obstacles.first(where: { !$0.mitigated }) ?? (failure == nil ? obstacles.first : nil),
            let code = row.obstacle
        {
            return answer(.no, .obstacle(code, setting: row.setting), by: finding(reporting: row))
        }
        if let failure { return answer(.no, .finding, by: failure) }
        if let row = OutlookGap.allCases.lazy.compactMap({ gap in own.first { $0.gap == gap } }).first,
            let gap = row.gap
        {
            if gap == .unverifiedLine, let doubt = row.detail.flatMap(StartupDoubt.init), let place = row.value {
                return answer(.notKnown, .line(doubt, place: place, setting: row.setting))
            }
            return answer(.notKnown, .gap(gap, node: row.node, setting: row.setting, value: row.value))
        }
        return doubt == nil ? answer(.yes, .checked(count: own.count)) : answer(.notKnown, .finding, by: doubt)
    }

    private func finding(reporting row: OutlookFact) -> Finding? {
        let code = row.obstacle?.rawValue
        let reporting = findings.filter { finding in
            if row.obstacle == .notServed {
                return Self.clientFailures.union(Self.partialFailures).contains(finding.clientEffect)
            }
            let isSameQuestion = finding.row["question"]?.text ?? row.question.rawValue == row.question.rawValue
            return finding.row[Self.obstacleColumn]?.text == code && isSameQuestion
                || finding.rule.obstacles.contains { $0 == code }
        }
        return reporting.first { $0.nodes.contains(row.node) }
            ?? reporting.first { $0.subjects.isWholeCluster || row.peer.map($0.nodes.contains) == true }
            ?? reporting.first { row.obstacle == .notServed && $0.clientEffect.isOutage }
    }

    /// Whether a finding shows by itself that the answer is no.
    private func refutes(_ finding: Finding, _ question: Question) -> Bool {
        switch question {
        case .clients:
            return Self.clientFailures.contains(finding.clientEffect) && concernsMasters(finding)
        case .failover:
            return false
        case .restart:
            return finding.blocks(.restart) && !finding.isLowered && !finding.isAssumed
        }
    }

    /// Whether a finding concerns something that the event depends on, so that there is no evidence for a yes.
    private func castsDoubt(_ finding: Finding, on question: Question) -> Bool {
        switch question {
        case .clients:
            return Self.partialFailures.contains(finding.clientEffect) && concernsMasters(finding)
        case .failover:
            let breaksFailover = finding.rule.breaks.contains { ["failover", "sentinel_failover"].contains($0) }
            let concernsReplica = finding.nodes.first.map(replicas.contains) == true
            let hasFailover = rows[.failover] != nil || finding.rule.breaks.contains("sentinel_discovery")
            return finding.ownSeverity >= .error && breaksFailover && hasFailover
                || finding.blocks(.promotion) && concernsReplica || finding.blocks(.maintenance)
        case .restart:
            let breaksLinks = finding.rule.breaks.contains { ["replication", "bus"].contains($0) }
            return finding.blocks(.anyRestart) || finding.ownSeverity >= .error && breaksLinks
        }
    }

    /// Whether the clients that a finding affects are those of a master, or of a Sentinel.
    private func concernsMasters(_ finding: Finding) -> Bool {
        guard !finding.clientEffect.isOutage, let server = finding.affectedServer.map({ NodeName($0) }) else {
            return true
        }
        return sentinels.contains(server) || rows[.clients]?.contains { $0.subject == server } == true
    }

    private func rootCause(of finding: Finding) -> Finding {
        findings.first { $0.id == finding.causedBy }.map(rootCause) ?? finding
    }
}
