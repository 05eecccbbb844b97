import ClusterModel
import Facts
import RuleFormat
import SampleCluster
import TestSupport
import Testing

@testable import Gate
@testable import RepairPlanning

@Suite struct CloseOpenSlotTests {
    private let row: [(String, FactValue)] = [("node", .text("127.0.0.1:9001")), ("slots", .text("10"))]

    private func cluster(_ mark: String) throws -> SampleCluster {
        var cluster = try SampleCluster()
        cluster[9001].openSlots = ["[10-\(mark)-\(try SampleCluster.id(9002).text)]"]
        return cluster
    }

    @Test(
        "a slot without migrated keys is closed, after a check that the importing node has no keys",
        arguments: [(">", "127.0.0.1:9002", "MIGRATING"), ("<", "127.0.0.1:9001", "IMPORTING")]
    )
    func plan(mark: String, importer: String, direction: String) throws {
        let keys = [SlotKeysFact(node: NodeName(importer), slot: 10, keys: 0)]
        let result = try Examining(cluster(mark), row: row, slotKeys: keys).plan(CloseOpenSlot())
        let step = try #require(result.steps.first)
        #expect(result.steps.lines == ["9001: CLUSTER SETSLOT 10 STABLE"] && step.risk == .safe)
        #expect(
            step.guards == [
                Condition("127.0.0.1:9001", kind: .slotOpen(SlotSet(slots: [10]))),
                Condition(NodeName(importer), kind: .keysInSlot(SlotSet(slots: [10]), 0)),
            ]
        )
        #expect(step.verification.checks == [Condition("127.0.0.1:9001", kind: .slotClosed(SlotSet(slots: [10])))])
        #expect(step.undo?.action.argv.shown == "CLUSTER SETSLOT 10 \(direction) \(try SampleCluster.id(9002).text)")
    }

    @Test("where nobody counted the keys, nothing is closed")
    func uncounted() throws {
        let result = try Examining(cluster(">"), row: row).plan(CloseOpenSlot())
        #expect(
            result.steps.isEmpty
                && result.advice.first?.hasPrefix("127.0.0.1:9002 can't be queried and may hold keys in slot 10.")
                    == true
        )
    }

    @Test("with keys on the importing side, a migration is finished, or the keys return if only that side is open")
    func keysMoved() throws {
        let row = row + [("peer", FactValue.text("127.0.0.1:9002"))]
        let there = [SlotKeysFact(node: "127.0.0.1:9002", slot: 10, keys: 3)]
        let forward = try Examining(cluster(">"), row: row, slotKeys: there).plan(CloseOpenSlot())
        #expect(forward.steps.lines == ["9001: MOVE SLOTS 10 TO 127.0.0.1:9002"])
        #expect(forward.steps.first?.undo?.action == forward.steps.first?.move.map { .move($0.reversed) })

        var cluster = try SampleCluster()
        cluster[9002].openSlots = ["[10-<-\(try SampleCluster.id(9001).text)]"]
        let other = [("node", FactValue.text("127.0.0.1:9002")), ("slots", .text("10"))]
        let home = try Examining(cluster, row: other, slotKeys: there).plan(CloseOpenSlot())
        #expect(home.steps.lines == ["9002: MOVE KEYS-OF-SLOTS 10 TO 127.0.0.1:9001"])
        #expect(home.steps.first?.undo == nil && home.steps.first?.risk == .disruptive)
    }

    @Test("a slot that is closed by now needs nothing")
    func closed() throws {
        let result = try Examining(SampleCluster(), row: row).plan(CloseOpenSlot())
        #expect(result.steps.isEmpty && result.advice.isEmpty)
    }

    @Test("nothing is closed if the peer is lost and can't be queried")
    func lost() throws {
        var cluster = try cluster(">")
        cluster[9002].answers = false
        let result = try Examining(cluster, row: row).plan(CloseOpenSlot())
        #expect(result.steps.isEmpty && result.advice.count == 1)
    }
}
