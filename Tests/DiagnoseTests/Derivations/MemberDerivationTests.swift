import ClusterModel
import Facts
import TestSupport
import Testing

@testable import Derivations

@Suite struct MemberDerivationTests {
    private func members(_ nodeViews: [NodeViewFact], nodes: [NodeFact] = []) throws -> [MemberFact] {
        let store = try FactStore()
        try store.add(nodeViews)
        try store.add(nodes)
        return try store.read(MemberDerivation.derive)
    }

    @Test("votes are counted over the others' views, not the node's own")
    func votes() throws {
        let member = try #require(
            members([
                Given.nodeView("h:1", health: "ok", observers: 1, own: true),
                Given.nodeView("h:1", health: "fail", connected: false, slots: "0-99", observers: 4, consensus: true),
                Given.nodeView("h:1", health: "pfail", connected: false, slots: "0-99", observers: 2),
                Given.nodeView("h:1", health: "ok", slots: "0-99", observers: 1),
            ]).first
        )
        #expect(member.observers == 7 && member.failVotes == 4 && member.pfailVotes == 2)
        #expect(member.disconnectedVotes == 6 && member.slotCount == 100 && member.slots == "0-99")
    }

    @Test("a node's own report of its role and master overrides the other views")
    func ownRole() throws {
        let found = try members([
            Given.nodeView("h:1", slots: "0-16383", observers: 2, consensus: true),
            Given.nodeView("h:2", role: .master, observers: 2, consensus: true),
            Given.nodeView("h:2", role: .replica, masterID: "id-h:1", own: true),
        ])
        #expect(found.map(\.node) == ["h:1", "h:2"] && found.map(\.role) == [.master, .replica])
        #expect(found[1].masterID == "id-h:1" && found[1].master == "h:1" && found[0].masterID == nil)
    }

    @Test("a master whose address nobody knows is named by its node ID alone")
    func unknownMaster() throws {
        let member = try #require(
            members([Given.nodeView("h:2", role: .replica, masterID: "gone", consensus: true)]).first
        )
        #expect(member.masterID == "gone" && member.master == nil)
    }

    @Test("an entry in handshake is not a member yet, one that some know already is")
    func handshake() throws {
        let found = try members([
            Given.nodeView("h:1", id: "new", health: "handshake", consensus: true),
            Given.nodeView("h:2", health: "handshake", observers: 1),
            Given.nodeView("h:2", health: "ok", observers: 3, consensus: true),
        ])
        #expect(found.map(\.node) == ["h:2"])
    }

    @Test("a lone node is a member according to its own view")
    func alone() throws {
        let member = try #require(members([Given.nodeView("h:1", slots: "5", own: true)]).first)
        #expect(member.observers == 0 && member.slotCount == 1)
    }

    @Test(
        "a node that rejects us is alive, and the state of a silent node is unknown",
        arguments: [
            ("answered", true), ("no_password", true), ("wrong_password", true), ("busy", true), ("loading", true),
            ("max_clients", true), ("protected", true), ("refused", false), ("timed_out", false),
            ("unresponsive", false), ("closed", false),
        ]
    )
    func alive(state: String, answered: Bool) throws {
        let found = try members([Given.nodeView("h:1", consensus: true)], nodes: [Given.node("h:1", state: state)])
        #expect(found.map(\.answered) == [answered])
    }

    @Test(
        "an unreachable node without PFAIL runs elsewhere if its links are up or a ping is overdue",
        arguments: [
            (connected: true, pingAge: nil, elsewhere: true), (connected: false, pingAge: nil, elsewhere: false),
            (connected: false, pingAge: 1_500, elsewhere: false), (connected: false, pingAge: 16_500, elsewhere: true),
            (connected: true, pingAge: 1_500, elsewhere: false),
        ] as [(connected: Bool, pingAge: Int?, elsewhere: Bool)]
    )
    func elsewhere(connected: Bool, pingAge: Int?, elsewhere: Bool) throws {
        let store = try FactStore()
        try store.add([Given.nodeView("h:1", connected: connected, observers: 5, consensus: true)])
        var observer = Given.node("h:2")
        observer.nodeTimeoutMilliseconds = 15_000
        try store.add([Given.node("h:1", state: "refused"), observer])
        if let pingAge { try store.add([BusSilenceFact(observer: "h:2", node: "h:1", pingAgeMilliseconds: pingAge)]) }
        #expect(try store.read(MemberDerivation.derive).map(\.elsewhere) == [elsewhere])
    }

    @Test(
        "another server at a member's address has replaced the member only if the peers have lost it",
        arguments: ["answered", "not_cluster"],
        [true, false]
    )
    func otherServer(state: String, isConnected: Bool) throws {
        var other = Given.node("h:1", state: state)
        other.id = "other"
        other.origin = .observed
        let view = Given.nodeView("h:1", connected: isConnected, consensus: true)
        #expect(try members([view], nodes: [other]).map(\.elsewhere) == [isConnected])
    }

    @Test("a node that is marked PFAIL, or that responds, is not considered to run elsewhere")
    func notElsewhere() throws {
        let suspected = [
            Given.nodeView("h:1", health: "pfail", observers: 1), Given.nodeView("h:1", observers: 4, consensus: true),
        ]
        #expect(try members(suspected, nodes: [Given.node("h:1", state: "refused")]).map(\.elsewhere) == [false])
        let answering = [Given.nodeView("h:1", observers: 5, consensus: true)]
        #expect(try members(answering, nodes: [Given.node("h:1")]).map(\.elsewhere) == [false])
    }
}
