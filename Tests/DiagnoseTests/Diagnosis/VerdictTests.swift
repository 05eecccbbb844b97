import Facts
import RuleFormat
import Rules
import SampleCluster
import TestSupport
import Testing

@testable import Diagnosis

@Suite struct VerdictTests {
    @Test(
        "the most severe finding decides the verdict, and missing data affects only a healthy verdict",
        arguments: [
            (nil, true, .healthy), (nil, false, .incomplete), (.notice, true, .notices), (.notice, false, .incomplete),
            (.warning, true, .warnings), (.warning, false, .incomplete), (.error, true, .errors),
            (.error, false, .errors),
            (.critical, true, .critical), (.critical, false, .critical),
        ] as [(Severity?, Bool, Verdict)]
    )
    func table(worst: Severity?, complete: Bool, verdict: Verdict) {
        #expect(Verdict(worst: worst, complete: complete) == verdict)
    }

    @Test(
        "which replies make a scan incomplete",
        arguments: [
            (.ok, .healthy), (.unsupported, .healthy), (.notAsked, .healthy), (.denied, .incomplete),
            (.unreachable, .incomplete), (.timedOut, .incomplete),
        ] as [(CollectionStatus, Verdict)]
    )
    func collection(status: CollectionStatus, verdict: Verdict) throws {
        let fact = CollectionFact(node: "h:1", collector: .config, status: status)
        #expect(try Diagnosing.diagnosis([], collection: [fact]).verdict == verdict)
    }

    @Test("a broken rule also makes a scan incomplete")
    func broken() throws {
        let outcome = RuleOutcome(rule: SampleRule.rule("a/b"), status: .broken("no such table"))
        #expect(try Diagnosis(outcomes: [outcome], store: FactStore()).verdict == .incomplete)
    }
}
