import ClusterModel
import Facts
import TestSupport
import Testing

@testable import Derivations

@Suite struct ReplicationMembersTests {
    private func server(_ node: String, state: String = "answered") -> NodeFact {
        let answered = state == "answered"
        return NodeFact(
            node: NodeName(node),
            host: "10.0.0.1",
            port: 1,
            id: answered ? "id-\(node)" : nil,
            state: state,
            seed: false,
            clusterEnabled: answered ? false : nil
        )
    }

    private func replica(_ node: String, of host: String, link: String = "up") -> [InfoFact] {
        Given.info(
            node,
            fields: [("role", "slave"), ("master_host", host), ("master_port", "1"), ("master_link_status", link)]
        )
    }

    private func members(_ store: FactStore) throws -> [String: MemberFact] {
        let rows = try store.read(MemberDerivation.derive)
        return Dictionary(rows.map { ($0.node.text, $0) }) { first, _ in first }
    }

    @Test("a chain of replicas, and a replica that only its master names")
    func chain() throws {
        let store = try FactStore()
        try store.add([
            server("10.0.0.1:1"), server("10.0.0.2:1"), server("10.0.0.3:1"), server("10.0.0.4:1", state: "timed_out"),
        ])
        try store.add(
            Given.info(
                "10.0.0.1:1",
                fields: [("role", "master"), ("slave0", "ip=10.0.0.4,port=1,state=online,offset=1,lag=0")]
            )
                + replica("10.0.0.2:1", of: "10.0.0.1") + replica("10.0.0.3:1", of: "10.0.0.2")
        )
        let members = try members(store)
        #expect(members["10.0.0.1:1"]?.role == .master && members["10.0.0.1:1"]?.slotCount == 16384)
        #expect(members["10.0.0.3:1"]?.masterID == "id-10.0.0.2:1" && members["10.0.0.2:1"]?.role == .replica)
        #expect(members["10.0.0.4:1"]?.master == "10.0.0.1:1" && members["10.0.0.4:1"]?.elsewhere == true)
    }

    @Test("a lost master is known from its replica, under the same name as in other tables")
    func deadMaster() throws {
        let store = try FactStore()
        try store.add([server("10.0.0.1:1", state: "refused"), server("10.0.0.2:1")])
        try store.add([AliasFact(address: "redis-master:1", node: "10.0.0.1:1")])
        try store.add(replica("10.0.0.2:1", of: "redis-master", link: "down"))
        let master = try #require(try members(store)["10.0.0.1:1"])
        #expect(master.role == .master && !master.answered && master.failVotes == 1 && master.elsewhere == false)
    }

    @Test("a master that has accepted a replica's connection is running, although rcdoctor can't connect")
    func firstSyncFromHiddenMaster() throws {
        let store = try FactStore()
        try store.add([server("10.0.0.1:1", state: "timed_out"), server("10.0.0.2:1")])
        try store.add(replica("10.0.0.2:1", of: "10.0.0.1", link: "down"))
        try store.add([
            ProbeFact(kind: .replicationState, node: "10.0.0.2:1", target: "10.0.0.1:1", ok: false, result: .handshake)
        ])
        #expect(try members(store)["10.0.0.1:1"]?.elsewhere == true)
    }

    @Test("Sentinels list a replica that its master no longer lists")
    func remembered() throws {
        let store = try FactStore()
        try store.add([server("10.0.0.1:1"), server("10.0.0.2:1", state: "refused")])
        try store.add(Given.info("10.0.0.1:1", fields: [("role", "master")]))
        try store.add([
            SentinelMasterFact(
                node: "s:1",
                name: "main",
                master: "10.0.0.1:1",
                host: "10.0.0.1",
                port: 1,
                flags: "master",
                down: false,
                agreedDown: false,
                sentinels: 1,
                replicas: 1
            )
        ])
        try store.add([SentinelReplicaFact(node: "s:1", name: "main", replica: "10.0.0.2:1", down: true)])
        let replica = try #require(try members(store)["10.0.0.2:1"])
        #expect(replica.role == .replica && replica.master == "10.0.0.1:1" && replica.failVotes == 1)
    }
}
