import ClusterModel
import Examination
import RuleFormat
import SampleCluster
import TestSupport
import Testing

@testable import Gate
@testable import RepairPlanning

@Suite struct ConfirmationPolicyTests {
    private func step(_ risk: Risk) -> RepairStep {
        RepairStep(
            origin: .rule(id: "a/b"),
            findings: ["\(risk)"],
            title: "",
            node: "127.0.0.1:9002",
            action: .unpause,
            risk: risk
        )
    }

    private func decisions(of policy: ConfirmationPolicy) -> [ConfirmationPolicy.Decision] {
        [Risk.safe, .disruptive, .destructive].map {
            policy.decision(on: ConfirmationRequest(for: [step($0)], target: "h:1"))
        }
    }

    @Test func `without options every change needs a prompt, and a destructive one is refused`() {
        let policy = ConfirmationPolicy(assumesYes: false)
        #expect(decisions(of: policy) == [.needsYes, .needsYes, .destructiveNotAllowed(word: "127.0.0.1:9002")])
        #expect(policy.unattendedPart(of: .findings(nil)) == .exactPlan)
    }

    @Test func `yes never confirms a destructive step`() {
        let policy = ConfirmationPolicy(assumesYes: true, allowsDestructive: true)
        #expect(decisions(of: policy) == [.confirmed, .confirmed, .needsAddresses("127.0.0.1:9002")])
        #expect(
            policy.decision(onEditsOf: RepairPlan(steps: [step(.destructive)])) == .needsAddresses("127.0.0.1:9002")
        )
    }

    @Test func `the word of a script confirms only the risk that it was meant for`() {
        let policy = ConfirmationPolicy(assumesYes: true, allowsDestructive: true, givenWord: "h:1")
        #expect(
            decisions(of: policy) == [
                .wrongWord(given: "h:1", required: "yes"), .confirmed,
                .wrongWord(given: "h:1", required: "127.0.0.1:9002"),
            ]
        )
    }

    @Test func `the safe part of a plan runs alone, unless the plan was reviewed or confirmed as a unit`() throws {
        let examination = try Examining(SampleCluster()).examination
        let plan = RepairPlan(steps: [step(.destructive), step(.safe)])
        func part(givenWord: String? = nil, isReviewed: Bool = false) -> RepairPlan? {
            let policy = ConfirmationPolicy(assumesYes: true, givenWord: givenWord)
            return policy.permittedPart(of: plan, scope: RepairScope(of: plan, isReviewed: isReviewed), in: examination)
        }
        #expect(part()?.steps.map(\.findings) == [step(.safe).findings])
        #expect(part(givenWord: "yes") == nil)
        #expect(part(isReviewed: true) == nil)
    }

    @Test func `maintenance is followed by no other repair`() {
        #expect(RepairScope(of: RepairPlan(maintenance: .spread), isReviewed: false) == .exactPlan)
    }
}
