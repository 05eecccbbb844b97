import ClusterModel
import Facts
import TestSupport
import Testing

@testable import Derivations

@Suite struct ConnectionAttemptDerivationTests {
    /// A replica h:4 of h:1, with the given facts.
    private func cause(_ fill: (FactStore) throws -> Void) throws -> BrokenConnectionFact? {
        let store = try FactStore()
        try fill(store)
        try store.add(store.read(AuthenticationDerivation.derive))
        try store.add(store.read(ConnectionAttemptDerivation.derive))
        return try store.read(BrokenConnectionDerivation.derive).first {
            $0.purpose == .replication && $0.origin == "h:4"
        }
    }

    private func link(_ status: String) -> ReplicaLinkFact {
        ReplicaLinkFact(
            node: "h:4",
            master: "h:1",
            status: status,
            downSeconds: status == "up" ? nil : 42,
            neverConnected: false,
            syncing: false
        )
    }

    private func login(_ result: ProbeResult) -> ProbeFact {
        ProbeFact(
            kind: .replicationLogin,
            origin: "h:4",
            node: "h:1",
            target: "h:1",
            ok: result == .accepted,
            result: result
        )
    }

    private func log(_ kind: String, text: String = "", age: Int) -> LogEventFact {
        LogEventFact(node: "h:4", file: "/l", kind: kind, count: 3, ageSeconds: age, text: text)
    }

    @Test(
        "a bus link shows that connections open only if it was created after the unanswered ping",
        arguments: [(2_000, true), (600_000, false)]
    )
    func oldBusLink(linkAge: Int, opens: Bool) throws {
        let store = try FactStore()
        try store.add([Given.node("h:2")])
        try store.add([BusSilenceFact(observer: "h:2", node: "h:1", pingAgeMilliseconds: 20_000)])
        try store.add([
            BusLinkFact(
                observer: "h:2",
                peerID: "a",
                peer: "h:1",
                direction: "to",
                made: true,
                ageMilliseconds: linkAge
            )
        ])
        try store.add(store.read(ConnectionAttemptDerivation.derive))
        #expect(try store.read(BrokenConnectionDerivation.derive).map(\.holds) == [opens ? .packets : nil])
    }

    @Test("the code of a TLS failure is the result, not its text")
    func tlsFailure() throws {
        let store = try FactStore()
        var node = NodeFact(node: "h:1", host: "h", port: 1, state: "tls", detail: "certificate expired", seed: true)
        node.tlsFailure = .tlsWrongName
        try store.add([node])
        #expect(try store.read(ConnectionAttemptDerivation.derive).map(\.result) == [.tlsWrongName])
    }

    @Test("a link that is up and carries no ACK is broken", arguments: [1, 16])
    func silent(seconds: Int) throws {
        let replica = AttachedReplicaFact(
            node: "h:1",
            replica: "h:4",
            host: "h",
            port: 4,
            state: "online",
            lagSeconds: seconds,
            member: true
        )
        let cause = try cause {
            try $0.add([link("up")])
            try $0.add([replica])
        }
        #expect(cause?.result == (seconds == 1 ? nil : .silent))
    }

    @Test("the lowest failing layer is the cause, and the link status only supplies the duration")
    func lowest() throws {
        let cause = try #require(
            try cause {
                try $0.add([link("down")]); try $0.add([login(.wrongPassword)])
            }
        )
        #expect(cause.layer == .login && cause.result == .wrongPassword && cause.sinceSeconds == 42)
    }

    @Test("what works now is not broken, whatever was tried or logged")
    func works() throws {
        let cause = try cause {
            try $0.add([link("up")])
            try $0.add([login(.wrongPassword)])
            try $0.add([log("master-refuses-password", age: 60)])
        }
        #expect(cause == nil)
    }

    @Test("successful authentication clears a password error in an old log, but no other layer")
    func refuted() throws {
        let cause = try #require(
            try cause {
                try $0.add([link("down")])
                try $0.add([login(.accepted)])
                try $0.add([log("master-refuses-password", age: 600)])
                try $0.add([log("sync-failed", text: "Error condition on socket for SYNC: Connection refused", age: 1)])
            }
        )
        #expect(cause.layer == .packets && cause.result == .refused)
    }

    @Test("every result but ok belongs to one layer, and layers have an order")
    func layerOrder() {
        #expect(ConnectionResult.allCases.filter { $0.layer == nil } == [.ok])
        #expect(ConnectionLayer.allCases == ConnectionLayer.allCases.sorted())
    }

    /// The result of a Sentinel's connection to a master that it marks as down.
    private func watched(_ state: String, refuses: Bool = false, locked: Bool = false) throws -> BrokenConnectionFact? {
        let store = try FactStore()
        var node = Given.node("h:1", state: state)
        node.authRequired = locked
        try store.add([node])
        try store.add([
            SentinelMasterFact(
                node: "s:1",
                name: "main",
                master: "h:1",
                host: "h",
                port: 1,
                flags: "master,s_down",
                down: true,
                agreedDown: false,
                sentinels: 1,
                replicas: 0,
                replyAgeMilliseconds: refuses ? 100 : 60_000,
                okReplyAgeMilliseconds: 60_000
            )
        ])
        try store.add(store.read(AuthenticationDerivation.derive))
        try store.add(store.read(ConnectionAttemptDerivation.derive))
        return try store.read(BrokenConnectionDerivation.derive).first { $0.purpose == .watch }
    }

    @Test("a server that a Sentinel can't use is down, rejects authentication, or is unreachable from there")
    func sentinel() throws {
        #expect(try watched("refused")?.result == .refused)
        #expect(try watched("answered", refuses: true, locked: true)?.layer == .login)
        #expect(try watched("answered")?.result == .silent)
    }

    @Test("a replica that its master cuts off in each sync is distinguished from a link that is only down")
    func cutOff() throws {
        let cause = try cause {
            try $0.add([link("down")])
            try $0.add([
                LogEventFact(
                    node: "h:1",
                    file: "/l",
                    kind: "replica-buffer-overflow",
                    count: 2,
                    ageSeconds: 8,
                    text: "closed"
                )
            ])
        }
        #expect(cause?.result == .cutOff)
    }

    @Test(
        "the buffer overflow of a replica that has recovered does not explain the outage of a replica on another host",
        arguments: [("g", "up", ConnectionResult.down), ("g", "down", .cutOff), ("h", "up", .cutOff)]
    )
    func overflowOfOtherReplica(host: String, status: String, expected: ConnectionResult) throws {
        var other = link(status)
        other.node = NodeName("\(host):5")
        var overflow = log("replica-buffer-overflow", text: "Client id=70 addr=\(host):32829 laddr=h:1", age: 8)
        overflow.node = other.master
        let cause = try cause {
            try $0.add([link("down"), other])
            try $0.add([overflow])
        }
        #expect(cause?.result == expected)
    }
}
