import Facts
import TestSupport
import Testing

@testable import Derivations

@Suite struct OpenSlotDerivationTests {
    private func open(
        _ halves: [OpenHalfFact],
        target: String = "answered",
        keys: [SlotKeysFact] = [],
        rates: [RateFact] = []
    ) throws
        -> [OpenSlotFact]
    {
        let store = try FactStore()
        try store.add([Given.node("h:1"), Given.node("h:2", state: target)])
        try store.add([Given.member("h:1", slots: "0-9"), Given.member("h:2", slots: "10-16383")])
        try store.add([
            Given.nodeView("h:1", slots: "0-9", own: true), Given.nodeView("h:2", slots: "10-16383", own: true),
        ])
        try store.add(halves)
        try store.add(keys)
        try store.add(rates)
        return try store.read(OpenSlotDerivation.derive)
    }

    private let migrating = OpenHalfFact(node: "h:1", slot: 5, direction: "migrating", peerID: "id-h:2")
    private let importing = OpenHalfFact(node: "h:2", slot: 5, direction: "importing", peerID: "id-h:1")

    @Test("both sides of a slot migration are paired, with their key counts")
    func both() throws {
        let keys = [SlotKeysFact(node: "h:1", slot: 5, keys: 7), SlotKeysFact(node: "h:2", slot: 5, keys: 2)]
        let found = try open([migrating, importing], keys: keys)
        #expect(found.map(\.node) == ["h:1", "h:2"] && found.map(\.peer) == ["h:2", "h:1"])
        #expect(found.map(\.partnerOpen) == [true, true] && found.map(\.owner) == ["h:1", "h:1"])
        #expect(found.map(\.keysHere) == [7, 2] && found.map(\.keysThere) == [2, 7])
    }

    @Test("new TRYAGAIN replies of either side count as failing requests", arguments: [0.0, 3.0])
    func failingRequests(count: Double) throws {
        let rates = [
            RateFact(
                node: "h:1",
                name: "errorstat_TRYAGAIN",
                difference: count,
                perSecond: count,
                windowMilliseconds: 1000
            ),
            RateFact(node: "h:2", name: "errorstat_MOVED", difference: 9, perSecond: 9, windowMilliseconds: 1000),
        ]
        #expect(try open([migrating, importing], rates: rates).map(\.failsRequests) == [count > 0, count > 0])
    }

    @Test("one side only: the peer was queried and has no open slot")
    func oneHalf() throws {
        let found = try open([migrating])
        #expect(found.map(\.partnerOpen) == [false] && found.map(\.keysHere) == [nil] && found.map(\.owner) == ["h:1"])
    }

    @Test("the state of an unresponsive peer is unknown", arguments: ["timed_out", "no_password", "refused"])
    func unknown(state: String) throws {
        #expect(try open([migrating], target: state).map(\.partnerOpen) == [nil])
    }

    @Test("a partner that is not a member has no address")
    func foreignNode() throws {
        let found = try open([OpenHalfFact(node: "h:1", slot: 5, direction: "migrating", peerID: "gone")])
        #expect(found.map(\.peer) == [nil] && found.map(\.peerID) == ["gone"] && found.map(\.partnerOpen) == [nil])
    }

    @Test("sides with a different slot, the same direction or a different peer are not paired")
    func noPair() throws {
        let others = [
            OpenHalfFact(node: "h:2", slot: 6, direction: "importing", peerID: "id-h:1"),
            OpenHalfFact(node: "h:2", slot: 5, direction: "migrating", peerID: "id-h:1"),
            OpenHalfFact(node: "h:2", slot: 5, direction: "importing", peerID: "id-h:3"),
        ]
        for other in others {
            #expect(try open([migrating, other]).first { $0.node == "h:1" }?.partnerOpen == false)
        }
    }
}
