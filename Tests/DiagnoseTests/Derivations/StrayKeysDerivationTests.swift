import ClusterModel
import Facts
import TestSupport
import Testing

@testable import Derivations

@Suite struct StrayKeysDerivationTests {
    @Test("keys in a migrating or importing slot are not stray")
    func moving() throws {
        let store = try FactStore()
        var holder = Given.node("h:2")
        holder.role = .master
        try store.add([Given.node("h:1"), holder])
        try store.add([Given.member("h:1", slots: "0-9"), Given.member("h:2", slots: "10-16383")])
        try store.add((1...3).map { SlotKeysFact(node: "h:2", slot: $0, keys: 1) })
        try store.add([
            OpenHalfFact(node: "h:1", slot: 1, direction: "migrating", peerID: "gone"),
            OpenHalfFact(node: "h:2", slot: 2, direction: "importing", peerID: "gone"),
        ])
        let found = try store.read(StrayKeysDerivation.derive)
        #expect(Set(found.map { "\($0.slots) \($0.importing)" }) == ["1-2 true", "3 false"])
    }
}
