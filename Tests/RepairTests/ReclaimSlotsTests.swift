import ClusterModel
import Examination
import Facts
import RuleFormat
import SampleCluster
import Samples
import TestSupport
import Testing

@testable import Gate
@testable import Nodes
@testable import RepairPlanning

@Suite struct ReclaimSlotsTests {
    private let row: [(String, FactValue)] = [("node", .text("127.0.0.1:9001")), ("slots", .text("42-43"))]

    @Test("the owner claims the slots unless another node did first, and all nodes must agree afterwards")
    func plan() throws {
        var cluster = try SampleCluster()
        cluster[9001].slots = "0-41 44-5460"
        let result = try Examining(cluster, row: row).plan(ReclaimSlots())
        let step = try #require(result.steps.first)
        #expect(result.steps.lines == ["9001: CLUSTER ADDSLOTS 42 43"] && step.risk == .safe)
        #expect(step.undo?.action.argv.shown == "CLUSTER DELSLOTS 42 43")
        let slots = SlotSet(range: 42...43)
        #expect(step.guards == [Condition("127.0.0.1:9001", kind: .slotsBelong(slots, to: nil))])
        let id = try SampleCluster.id(9001)
        #expect(
            step.verification.checks.count == 6
                && step.verification.checks[1] == Condition("127.0.0.1:9002", kind: .slotsBelong(slots, to: id))
        )
    }

    @Test("slots that another master claims are not reclaimed")
    func disputed() throws {
        var cluster = try SampleCluster()
        cluster[9001].slots = "0-41 44-5460"
        cluster[9002].slots = "42 5461-10922"
        let result = try Examining(cluster, row: row).plan(ReclaimSlots())
        #expect(result.steps.isEmpty && result.advice.first?.contains("also claimed by 127.0.0.1:9002") == true)
    }

    @Test("a slot whose keys were all migrated is assigned to the node that has them")
    func handedOver() throws {
        var cluster = try SampleCluster()
        cluster[9001].slots = "0-41 43-5460"
        let row: [(String, FactValue)] = [("node", .text("127.0.0.1:9001")), ("slots", .text("42"))]
        let keys = [SlotKeysFact(node: "127.0.0.1:9002", slot: 42, keys: 3)]
        let made = try Examining(cluster, row: row, slotKeys: keys)
        var sample = made.examination.sample
        let successor = try SampleCluster.id(9002)
        let line = try #require(sample.nodes[0].nodes?.nodes.firstIndex { $0.id == successor })
        sample.nodes[0].nodes?.nodes[line].slots.insert(42)
        let steps = ReclaimSlots().plan(made.finding, in: made.with(sample)).steps
        #expect(steps.lines == ["9002: CLUSTER SETSLOT 42 NODE \(successor.text)"])
        #expect(
            steps[0].verification.checks.count == 6
                && steps[0].verification.checks[0].kind == .slotsBelong(SlotSet(range: 42...42), to: successor)
        )
    }
}
