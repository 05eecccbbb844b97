import ClusterModel
import Diagnosis
import Facts
import RuleFormat
import RuleLoading
import Rules
import TestSupport
import Testing

@Suite struct AnswersTests {
    private static let master = NodeName("h:1")

    private func diagnose(_ rows: [OutlookFact], firing ids: [String] = [], ignoring ignored: Set<String> = []) throws
        -> Diagnosis
    {
        let store = try FactStore()
        try store.add(rows)
        let rules = StockRules.all.filter { ids.contains($0.id) }
        var policy = ReportPolicy()
        policy.ignoredRules = ignored
        return try Diagnosis(outcomes: RuleEngine(store: store).evaluate(rules), store: store, policy: policy)
    }

    private func row(_ question: Question, obstacle: OutlookObstacle? = nil, gap: OutlookGap? = nil) -> OutlookFact {
        OutlookFact(question: question, subject: Self.master, obstacle: obstacle, gap: gap, node: Self.master)
    }

    @Test("an obstacle outweighs a gap, a gap outweighs passed checks, and a lone server has no failover")
    func precedence() throws {
        let rows = [
            row(.clients), row(.clients, gap: .unexamined), row(.restart, gap: .filesUnread),
            row(.restart, obstacle: .noPersistence),
        ]
        #expect(try diagnose(rows).answers.map(\.value) == [.notKnown, .notApplicable, .no])
        #expect(
            try diagnose([row(.clients), row(.failover), row(.restart)]).answers.map(\.value) == [.yes, .yes, .yes]
        )
        #expect(try diagnose([]).answers.isEmpty)
    }

    @Test("ignoring a rule removes its finding, but not the answer")
    func ignoredRule() throws {
        let rule = "persistence/restart-loses-keys"
        let diagnosis = try diagnose([row(.restart, obstacle: .noPersistence)], firing: [rule], ignoring: [rule])
        #expect(diagnosis.findings.isEmpty)
        #expect(diagnosis.answers.last?.value == .no)
        #expect(diagnosis.answers.last?.finding?.rule.id == rule)
    }

    @Test("rules declare only obstacles that exist, and each obstacle of a later event has a rule")
    func obstaclesHaveRules() throws {
        let rules = StockRules.all
        let declared = Set(rules.flatMap(\.obstacles))
        #expect(declared.subtracting(OutlookObstacle.allCases.map(\.rawValue)).isEmpty)

        let general = rules.filter { $0.sql.contains("o.obstacle AS outlook") }.map(\.id)
        for obstacle in OutlookObstacle.allCases where obstacle != .notServed && !declared.contains(obstacle.rawValue) {
            let findings = try diagnose([row(.restart, obstacle: obstacle)], firing: general).findings
            #expect(findings.count == 1, "\(obstacle)")
        }
    }
}
