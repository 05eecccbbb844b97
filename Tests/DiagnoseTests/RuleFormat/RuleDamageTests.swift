import RuleFormat
import TestSupport
import Testing

/// A damaged rule file yields a rule or errors with line numbers, and never causes a crash.
@Suite struct RuleDamageTests {
    @Test(arguments: Sweep.of([3_000], sample: [300]))
    func damaged(rounds: Int) {
        var damage = ByteDamage(11)
        var refused = 0
        for _ in 0..<rounds {
            let text = String(decoding: damage.damaged(Array(RuleTexts.good.utf8)), as: UTF8.self)
            do throws(InvalidRulesError) {
                _ = try RuleReader.read(text, id: "area/name", file: "name.yaml")
            } catch {
                refused += 1
                #expect(!error.problems.isEmpty)
            }
        }
        #expect((rounds / 6..<rounds).contains(refused), "\(refused)")
    }
}
