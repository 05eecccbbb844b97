import ClusterModel
import Facts
import TestSupport
import Testing

@testable import Deployment
@testable import Derivations

@Suite struct TakeoverDerivationTests {
    private func link(_ node: String, status: String, down: Int? = nil, never: Bool = false, sync: Bool = false)
        -> ReplicaLinkFact
    {
        ReplicaLinkFact(
            node: NodeName(node),
            master: "h:1",
            status: status,
            downSeconds: down,
            neverConnected: never,
            syncing: sync
        )
    }

    private func takeover(
        _ link: ReplicaLinkFact? = nil,
        config: [(String, String)] = [],
        change: (inout MemberFact) -> Void = { _ in },
        owners: Int = 3
    ) throws -> [TakeoverFact] {
        let store = try FactStore()
        var replica = Given.member("h:4", role: .replica, master: "h:1")
        change(&replica)
        let slots = ["0-9", "10-19", "20-29"].prefix(owners)
        try store.add(slots.enumerated().map { Given.member("h:\($0 + 1)", slots: $1) } + [replica])
        var node = Given.node("h:4")
        node.nodeTimeoutMilliseconds = 2000
        try store.add([node])
        try store.add([link ?? self.link("h:4", status: "up")])
        try store.add(config.map { ConfigFact(node: "h:4", name: $0.0, value: $0.1, origin: "live") })
        try store.add(try store.read(ShardDerivation.derive))
        return try store.read { try Deployment($0).takeovers["h:1"] ?? [] }
    }

    private let factor = [("cluster-replica-validity-factor", "10"), ("repl-ping-replica-period", "10")]

    @Test("a healthy replica can be promoted with the votes of the other slot owners")
    func eligible() throws {
        let found = try #require(try takeover(config: factor).first)
        #expect(found.eligible && found.obstacle == nil && found.votes == 2 && found.votesNeeded == 2)
        #expect(found.dataAgeSeconds == 0 && found.allowedAgeSeconds == 32 && found.standsAlone)
    }

    @Test("extreme numbers from a node or a snapshot cause no crash")
    func extreme() throws {
        let most = String(Int.max)
        let config = [("cluster-replica-validity-factor", most), ("repl-ping-replica-period", most)]
        let found = try #require(try takeover(config: config).first)
        #expect(found.allowedAgeSeconds == .max && found.eligible)
        #expect(
            try takeover(change: { ($0.failVotes, $0.observers) = (.max, .max) }).first?.obstacle == "failed-in-view"
        )
    }

    @Test("each obstacle by name, and what is not an obstacle")
    func obstacles() throws {
        #expect(try takeover(change: { $0.answered = false }).map(\.obstacle) == ["not-answering"])
        #expect(
            try takeover(change: { ($0.answered, $0.elsewhere) = (false, true) }).map(\.obstacle) == ["out-of-reach"]
        )
        #expect(try takeover(change: { $0.failVotes = 3 }).map(\.obstacle) == ["failed-in-view"])
        #expect(try takeover(config: [("cluster-replica-no-failover", "yes")]).map(\.obstacle) == ["failover-disabled"])
        #expect(try takeover(link("h:4", status: "down", never: true)).map(\.obstacle) == ["no-data"])
        #expect(try takeover(link("h:4", status: "down", down: 1, sync: true)).map(\.obstacle) == ["syncing"])
        #expect(try takeover(link("h:4", status: "down", down: 33), config: factor).map(\.obstacle) == ["too-old"])
        #expect(try takeover(link("h:4", status: "down", down: 32), config: factor).map(\.obstacle) == [nil])
        let endless = [("cluster-replica-validity-factor", "0"), ("repl-ping-replica-period", "10")]
        #expect(try takeover(link("h:4", status: "down", down: 9999), config: endless).map(\.obstacle) == [nil])
        #expect(try takeover(owners: 2).map(\.obstacle) == ["no-majority"])
        #expect(try takeover(owners: 1).map { "\($0.votes) of \($0.votesNeeded)" } == ["0 of 1"])
    }
}
