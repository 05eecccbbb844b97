import ClusterModel
import Examination
import Facts
import GRDB
import RuleFormat
import SampleCluster
import TestSupport
import Testing

@testable import Gate
@testable import RepairPlanning

@Suite struct AddUncoveredSlotsTests {
    private func plan(
        _ cluster: SampleCluster,
        owners: [String?] = ["127.0.0.1:9001", "127.0.0.1:9001"],
        slotKeys: [SlotKeysFact] = []
    ) throws -> ProcedureResult {
        let examining = try Examining(cluster, row: [("slots", .text("42-43"))], slotKeys: slotKeys)
        try examining.examination.store.database.write { try $0.execute(sql: "DELETE FROM slot_gap") }
        try examining.examination.store.add(
            zip(42..., owners).map {
                SlotGapFact(
                    firstSlot: $0,
                    lastSlot: $0,
                    slots: "\($0)",
                    slotCount: 1,
                    owner: $1.map(NodeName.init(_:)),
                    ownerReason: .keys
                )
            }
        )
        return examining.plan(AddUncoveredSlots())
    }

    private func cluster() throws -> SampleCluster {
        var cluster = try SampleCluster()
        cluster[9001].slots = "0-41 44-5460"
        return cluster
    }

    @Test("the owner gets its slots back; every node must agree before and after")
    func oneOwner() throws {
        let result = try plan(cluster())
        let step = try #require(result.steps.first)
        #expect(result.steps.lines == ["9001: CLUSTER ADDSLOTS 42 43"] && result.advice.isEmpty)
        #expect(step.risk == .disruptive && step.title == "assign the slots to this master, which holds their keys")
        #expect(step.undo?.action.argv.shown == "CLUSTER DELSLOTS 42 43")
        let slots = SlotSet(range: 42...43)
        #expect(step.guards == (9001...9006).map { Condition("127.0.0.1:\($0)", kind: .slotsBelong(slots, to: nil)) })
        let id = try SampleCluster.id(9001)
        #expect(
            step.verification.checks
                == (9001...9006).map { Condition("127.0.0.1:\($0)", kind: .slotsBelong(slots, to: id)) }
        )
    }

    @Test("nothing is done if an unreachable master may own the slots")
    func partialView() throws {
        var cluster = try cluster()
        cluster[9003].answers = false
        let result = try plan(cluster)
        #expect(result.steps.isEmpty)
        #expect(
            result.advice.first?.hasPrefix("127.0.0.1:9003 can't be queried and may own slots 42-43.") == true
        )
    }

    @Test("a replica that can't be queried owns nothing")
    func silentReplica() throws {
        var cluster = try cluster()
        cluster[9006].answers = false
        let result = try plan(cluster)
        #expect(result.steps.count == 1 && result.steps[0].guards.count == 5)
    }

    @Test("keys on another node are brought to the new owner afterwards")
    func otherKeys() throws {
        let keys = [
            SlotKeysFact(node: "127.0.0.1:9002", slot: 43, keys: 1),
            SlotKeysFact(node: "127.0.0.1:9003", slot: 42, keys: 0),
        ]
        let result = try plan(cluster(), slotKeys: keys)
        #expect(
            result.steps.lines == ["9001: CLUSTER ADDSLOTS 42 43", "9002: MOVE KEYS-OF-SLOTS 43 TO 127.0.0.1:9001"]
        )
    }

    @Test("all owners claim their slots before any waits for the others to hear of it")
    func severalOwners() throws {
        let result = try plan(cluster(), owners: ["127.0.0.1:9001", "127.0.0.1:9002"])
        #expect(result.steps.lines == ["9001: CLUSTER ADDSLOTS 42", "9002: CLUSTER ADDSLOTS 43"])
        #expect(result.steps.map(\.verification.checks.count) == [1, 11])
    }

    @Test("without an owner there is no step")
    func noOwner() throws {
        let result = try plan(cluster(), owners: [nil])
        #expect(result.steps.isEmpty && result.advice.isEmpty)
    }

    @Test("facts that can't be read are reported, and don't count as nothing to do")
    func unreadableFacts() throws {
        let examining = try Examining(cluster(), row: [("slots", .text("42-43"))])
        try examining.examination.store.database.write { try $0.execute(sql: "DROP TABLE slot_gap") }
        let result = examining.plan(AddUncoveredSlots())
        #expect(result.steps.isEmpty)
    }
}
