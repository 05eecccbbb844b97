import Testing

@testable import DevTool

@Suite struct TrialConditionsTests {
    private let trials = Trial.all(StageSettings(rcdoctor: "", firstPort: 0))
    private let servers = ["redis-6.2.6", "valkey-9.1.0"]

    private func draw(seed: UInt64) -> [TrialConditions] {
        trials.map { TrialConditions(for: $0, seed: seed, forced: nil, servers: servers) }
    }

    @Test("the seed determines the conditions, and each condition applies to many trials")
    func seeds() {
        #expect(draw(seed: 1).map(\.text) == draw(seed: 1).map(\.text))
        #expect(draw(seed: 1).map(\.text) != draw(seed: 2).map(\.text))
        for condition in ProductionCondition.allCases {
            #expect(draw(seed: 1).count { $0.contains(condition) } > trials.count / 3, "\(condition)")
        }
    }

    @Test("a condition that makes a fault impossible is listed, and the other conditions still apply")
    func ruledOut() throws {
        let trial = try #require(trials.first { $0.name == "port-used-twice" })
        let conditions = TrialConditions(for: trial, seed: 1, forced: [.busy, .onePort], servers: servers)
        #expect(conditions.text == "busy; ruled out: one-port")
    }

    @Test("the exceptions name existing trials")
    func exceptions() {
        let named = ProductionCondition.needRedis7.union(ProductionCondition.allCases.flatMap(\.impossibleTrials))
        #expect(named.subtracting(trials.map(\.name)) == [])
    }
}
