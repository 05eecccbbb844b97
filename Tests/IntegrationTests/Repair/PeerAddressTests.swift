import ClusterModel
import Deployment
import Examination
import Gate
import HostAccess
import Nodes
import RESP
import RuleFormat
import Samples
import TestSupport
import Testing

@testable import RepairPlanning

/// Every action that gives the address of one server to another, for each way in which rcdoctor may reach the two.
@Suite(.scheduled) struct PeerAddressTests {
    /// How rcdoctor reaches a server; the raw value is the host in the server's name.
    enum Route: String {
        case loopback = "127.0.0.1"
        case mapped = "192.0.2.1"
        case mappedToOtherHost = "192.0.2.2"
    }

    private struct Outcome {
        let action: Action
        let refusal: GateRefusal?

        var isAddressRefused: Bool {
            switch refusal {
            case .loopbackAddress, .tunnelAddress: true
            default: false
            }
        }
    }

    @Test("a server that was reached by --map is given to others under its inside address", arguments: [false, true])
    func mapped(inClusterMode: Bool) async throws {
        try await tryActions(server: .mapped, receiver: .mappedToOtherHost, inClusterMode: inClusterMode) {
            outcome,
            _ in
            #expect(outcome.action.address?.host == Route.mapped.rawValue, "\(outcome.action)")
            #expect(!outcome.isAddressRefused, "\(outcome.action)")
        }
    }

    @Test("a loopback address may be given to a server on the same host", arguments: [false, true])
    func sameHost(inClusterMode: Bool) async throws {
        try await tryActions(server: .loopback, receiver: .loopback, inClusterMode: inClusterMode) { outcome, _ in
            #expect(outcome.action.address?.host == Route.loopback.rawValue, "\(outcome.action)")
            #expect(!outcome.isAddressRefused, "\(outcome.action)")
        }
    }

    @Test("a loopback address is refused for a server on another host", arguments: [false, true])
    func otherHost(inClusterMode: Bool) async throws {
        try await tryActions(server: .loopback, receiver: .mappedToOtherHost, inClusterMode: inClusterMode) {
            outcome,
            receiver in
            if case .switchOver = outcome.action {
                // The gate leaves this check to the server.
                let replies = try receiver.askAll([outcome.action.argv.map(\.shown)])
                #expect(replies.first?.error != nil)
            } else {
                #expect(outcome.isAddressRefused, "\(outcome.action)")
            }
        }
    }

    /// Scans two servers, and passes the gate's answer on each action to `check`, together with the receiver.
    private func tryActions(
        server serverRoute: Route,
        receiver receiverRoute: Route,
        inClusterMode: Bool,
        check: (Outcome, TestServer) throws -> Void
    ) async throws {
        let settings = ["cluster-enabled \(inClusterMode ? "yes" : "no")"]
        try await TestServer.with(settings: settings) { server in
            try await TestServer.with(settings: settings) { receiver in
                let seeds = [
                    Endpoint(host: serverRoute.rawValue, port: server.port),
                    Endpoint(host: receiverRoute.rawValue, port: receiver.port),
                ]
                let examination = try await examine(seeds)
                let subject = try #require(examination.deployment.running(NodeName(seeds[0])))
                let target = try #require(examination.deployment.running(NodeName(seeds[1])))
                var gate = Gate(examination)
                // The two nodes form no cluster, so no planned work could begin.
                gate.isBeginning = false
                for action in try actions(giving: subject, to: target, in: examination) {
                    #expect(action.address?.port == server.port)
                    let verdict = gate.evaluate(action, on: target.name)
                    try check(Outcome(action: action, refusal: verdict.refusal), receiver)
                }
            }
        }
    }

    private func examine(_ seeds: [Endpoint]) async throws -> Examination {
        var access = ClusterAccess(timeout: BusyHost.timeout)
        for route in [Route.mapped, .mappedToOtherHost] {
            let isValid = access.routes.add("\(route.rawValue)=127.0.0.1")
            try #require(isValid)
        }
        var sources = Sources(seeds: seeds, access: access)
        sources.examinesHost = false
        return try await Examiner(rules: [], toolVersion: "test").examine(sources)
    }

    /// The cases for which `Action.address` is not nil.
    private func actions(giving server: Server, to receiver: Server, in examination: Examination) throws
        -> [Action]
    {
        if server.view != nil {
            let address = examination.deployment.peerAddress(of: server, for: receiver.name, purpose: .membership)
            let move = try #require(
                examination.deployment.move(.slots, slots: SlotSet(slots: [0]), from: receiver, to: server)
            )
            return [.meet(server, at: address), .move(move)]
        }
        let address = examination.deployment.peerAddress(of: server, for: receiver.name, purpose: .replication)
        let edit = FileStep(
            rule: "a/b",
            finding: "1",
            title: "",
            file: "redis.conf",
            edit: .startAsReplica(of: address),
            risk: .safe
        )
        return [
            .replicaOf(address), .switchOver(address), .sentinelMonitor(group: "main", address, quorum: 1),
            .onHost(.edit(edit, backup: nil)),
        ]
    }
}
