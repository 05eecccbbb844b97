import ClusterModel
import Facts
import RuleFormat
import SampleCluster
import TestSupport
import Testing

@testable import RepairPlanning

@Suite struct CloseOrphanedSlotTests {
    private let lost = String(repeating: "f", count: 40)

    private func plan(_ port: Int, mark: String, keys: [Int: Int]) throws -> [RepairStep] {
        var cluster = try SampleCluster()
        cluster[port].openSlots = ["[10-\(mark)-\(lost)]"]
        let counted = keys.map { SlotKeysFact(node: "127.0.0.1:\($0)", slot: 10, keys: $1) }
        let row: [(String, FactValue)] = [("node", .text("127.0.0.1:\(port)")), ("slots", .text("10"))]
        return try Examining(cluster, row: row, slotKeys: counted).plan(CloseOrphanedSlot()).steps
    }

    @Test("the migration is finished with the lost node's promoted replica, which has the migrated keys")
    func successor() throws {
        #expect(try plan(9001, mark: ">", keys: [9001: 5, 9003: 2]).lines == ["9001: MOVE SLOTS 10 TO 127.0.0.1:9003"])
        #expect(try plan(9002, mark: "<", keys: [9001: 5, 9002: 2]).lines == ["9001: MOVE SLOTS 10 TO 127.0.0.1:9002"])
    }

    @Test(
        "a slot is closed if no other master has keys in it, which is checked again first",
        arguments: [0, 5]
    )
    func nothingMoved(keys: Int) throws {
        let migrating = try plan(9001, mark: ">", keys: [9001: keys])
        #expect(migrating.lines == ["9001: CLUSTER SETSLOT 10 STABLE"] && migrating[0].guards.count == 3)
        let importing = try plan(9002, mark: "<", keys: [9001: keys])
        #expect(importing.lines == ["9002: CLUSTER SETSLOT 10 STABLE"])
        #expect(importing[0].guards.last == Condition("127.0.0.1:9002", kind: .keysInSlot(SlotSet(slots: [10]), 0)))
    }
}
