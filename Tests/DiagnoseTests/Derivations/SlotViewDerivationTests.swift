import ClusterModel
import Facts
import TestSupport
import Testing

@testable import Derivations

@Suite struct SlotViewDerivationTests {
    private let disagreements =
        "SELECT observer, seen_owner, owner, slots, owner_epoch FROM slot_disagreement ORDER BY observer, slots"
    private let conflicts = "SELECT node, other, slots, epoch, other_epoch, keys, other_keys FROM slot_conflict"
    private let disowned = "SELECT node, slots, observers, keys FROM slot_disowned"

    private func expectNothing(in store: FactStore, _ tables: String...) throws {
        for table in tables { #expect(try store.lines("SELECT * FROM \(table)").isEmpty, "\(table)") }
    }

    @Test("a cluster in which all agree has no rows in any of these tables")
    func agreement() throws {
        let store = try NodeViewBuilder.six().derived()
        try expectNothing(
            in: store,
            "slot_conflict",
            "slot_disagreement",
            "slot_disowned",
            "unknown_member",
            "ghost_member",
            "blind_spot",
            "partition"
        )
    }

    @Test("one node assigns a slot to another owner, and one leaves it unassigned")
    func disagreement() throws {
        var six = NodeViewBuilder.six()
        six.say("h:5", of: "h:1") { $0.slots = "0-41,43-5460" }
        six.say("h:5", of: "h:2") { $0.slots = "42,5461-10922" }
        six.say("h:6", of: "h:3") { $0.slots = "10924-16383" }
        let store = try six.derived()
        #expect(try store.lines(disagreements) == ["h:5 h:2 h:1 42 1", "h:6 - h:3 10923 3"])
        try expectNothing(in: store, "slot_conflict", "slot_disowned", "slot_gap")
    }

    @Test("nodes that do not know the new owner yet are reported, even if they are the majority")
    func staleMajority() throws {
        var six = NodeViewBuilder.six()
        six.itself("h:2") {
            $0.slots = "5460-10922"; $0.epoch = 9
        }
        six.itself("h:1") { $0.slots = "0-5459" }
        six.say("h:4", of: "h:1") { $0.slots = "0-5459" }
        six.say("h:4", of: "h:2") {
            $0.slots = "5460-10922"; $0.epoch = 9
        }
        let store = try six.derived()
        let stale = ["h:3", "h:5", "h:6"].map { "\($0) h:1 h:2 5460 9" }
        // The new owner and the old owner know of the change, so they are not reported.
        #expect(try store.lines(disagreements).filter { $0.contains(" h:1 ") } == stale)
        try expectNothing(in: store, "slot_conflict", "slot_disowned")
    }

    @Test("two masters claim a slot: the lower epoch is named first, with the keys of both")
    func conflict() throws {
        var six = NodeViewBuilder.six()
        six.itself("h:2") { $0.slots = "42-43,5461-10922" }
        let store = try six.derived { store in
            try store.add([
                SlotKeysFact(node: "h:1", slot: 42, keys: 3), SlotKeysFact(node: "h:1", slot: 43, keys: 4),
                SlotKeysFact(node: "h:2", slot: 42, keys: 1),
            ])
        }
        #expect(try store.lines(conflicts) == ["h:1 h:2 42-43 1 2 7 -"])
        try expectNothing(in: store, "slot_disagreement", "slot_disowned")
    }

    @Test("an owner has dropped a slot that all other nodes still assign to it")
    func disownment() throws {
        var six = NodeViewBuilder.six()
        six.itself("h:1") { $0.slots = "0-41,43-5460" }
        let store = try six.derived { try $0.add([SlotKeysFact(node: "h:1", slot: 42, keys: 3)]) }
        #expect(try store.lines(disowned) == ["h:1 42 5 3"])
        try expectNothing(in: store, "slot_conflict", "slot_disagreement", "slot_gap")
    }

    @Test("during a failover, slots that pass from the old master to the new one are not disowned")
    func failover() throws {
        var six = NodeViewBuilder.six()
        six.itself("h:1") { $0 = NodeViewBuilder.Word(role: .replica, epoch: 9, master: "h:4") }
        six.itself("h:4") { $0 = NodeViewBuilder.Word(slots: "0-5460", epoch: 9) }
        let store = try six.derived()
        try expectNothing(in: store, "slot_conflict", "slot_disowned")
        #expect(try store.lines(disagreements).allSatisfy { $0.hasSuffix("h:1 h:4 0-5460 9") })
    }
}
