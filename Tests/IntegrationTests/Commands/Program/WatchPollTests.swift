import ClusterModel
import Diagnosis
import Foundation
import History
import Nodes
import RESP
import Reports
import TestSupport
import Testing
import Watch

/// A watch only polls while nothing changes, and the first poll after a change shows it.
@Suite(.scheduled) struct WatchPollTests {
    /// Waits until polls show nothing urgent, makes the change, and expects the very next poll to show it.
    private func expect(
        _ expected: ClusterPoller.Change,
        after name: String,
        from seed: TestServer,
        password: String? = nil,
        change: () async throws -> Void
    ) async throws {
        let access = ClusterAccess(password: password.map { Secret($0) }, timeout: BusyHost.shortTimeout)
        var poller: ClusterPoller?
        try await wait(for: "a quiet poll before \"\(name)\"", every: .milliseconds(300)) {
            if let poll = await poller?.poll(), poll.change <= .minor { return true }
            let sample = await LiveCollector(access: access).collect(from: [seed.endpoint]).first
            poller = ClusterPoller(after: sample, access: access)
            return false
        }
        try await change()
        let found = await poller?.poll().change
        #expect(try #require(found) >= expected, "\(name)")
    }

    @Test("the outages of a cluster, and their ends")
    func outages() async throws {
        try await TestCluster.with(nodeTimeout: 3000) { cluster in
            let seed = try cluster.ownerAndOther(of: 0).owner
            let replica = try #require(try cluster.shards().first { $0.master != seed }?.replicas.first)
            try await expect(.state, after: "SIGSTOP", from: seed) { replica.freeze() }
            replica.thaw()
            try await cluster.waitUntilSettled()
            try await expect(.state, after: "kill -9", from: seed) { replica.kill() }
            try await expect(.state, after: "restart", from: seed) { try await replica.start() }
            try await cluster.waitUntilSettled()
            try await expect(.state, after: "lost slot", from: seed) { try seed.execute("CLUSTER", "DELSLOTS", "0") }
            try await expect(.state, after: "slot back", from: seed) { try seed.execute("CLUSTER", "ADDSLOTS", "0") }
            try await expect(.state, after: "failover", from: seed) {
                try replica.execute("CLUSTER", "FAILOVER", "TAKEOVER")
            }
        }
    }

    @Test("a broken link, and commands sent to a Sentinel")
    func replication() async throws {
        try await TestCluster.withDaemons(nodes: 2, topology: .replication(sentinels: 1)) { group in
            let (sentinel, password) = (group.sentinels[0], TestCluster.daemonPassword)
            try await expect(.state, after: "quorum", from: sentinel, password: password) {
                try sentinel.execute("SENTINEL", "SET", "main", "quorum", "5")
            }
            try group[1].execute("CONFIG", "SET", "masterauth", "wrong")
            try await expect(.state, after: "broken link", from: sentinel, password: password) {
                try group[0].ask("CLIENT", "KILL", "TYPE", "replica")
            }
        }
    }

    @Test(
        "settings, users, refused writes and connections, errors and stalls",
        .requires(.server(.redis62)),
        .requires(.server(.valkey91)),
        arguments: [ServerExecutable.redis62, .valkey91]
    )
    func server(executable: ServerExecutable) async throws {
        try await TestServer.with(executable: executable.path, settings: ["slowlog-log-slower-than 10000"]) { server in
            let stall = "local t = redis.call('TIME')[1] + 2 while redis.call('TIME')[1] + 0 < t do end"
            let bySubcommand: ClusterPoller.Change = executable.path == ServerExecutable.redis62.path ? .minor : .state
            let changes: [(ClusterPoller.Change, [String])] = [
                (.state, ["CONFIG", "SET", "min-replicas-to-write", "1"]),
                (.load, ["SET", "first", "refusal"]),
                (.load, ["SET", "second", "refusal"]),
                (.state, ["CONFIG", "SET", "min-replicas-to-write", "0"]),
                (.state, ["CONFIG", "SET", "timeout", "500"]),
                (bySubcommand, ["ACL", "SETUSER", "app", "on"]),
                (bySubcommand, ["CLIENT", "PAUSE", "1", "WRITE"]),
                (.load, ["EVAL", stall, "0"]),
                (.load, ["SETRANGE", "large", "50000000", "x"]),
                (.state, ["FLUSHALL"]),
                (.state, ["CONFIG", "SET", "maxclients", "8"]),
            ]
            for (change, command) in changes {
                try await expect(change, after: "\(command)", from: server) { _ = try server.askAll([command]) }
            }
            var clients: [RepeatingClient] = []
            try await expect(.state, after: "maxclients", from: server) {
                try await wait(for: "a refusal") {
                    guard
                        let client = try? await RepeatingClient(
                            of: server,
                            host: 1,
                            pause: 0.1,
                            batch: { _ in [["PING"]] }
                        )
                    else { return clients.count >= 7 }
                    clients.append(client)
                    return false
                }
            }
            try await expect(.state, after: "free connections", from: server) {
                for client in clients { client.stop() }
                try await wait(for: "the clients to leave") { (try? server.info("connected_clients")) == "1" }
            }
            try await expect(.state, after: "SIGSTOP", from: server) { server.freeze() }
            try await expect(.state, after: "SIGCONT", from: server) { server.thaw() }
            try await expect(.state, after: "password", from: server) {
                try server.execute("ACL", "SETUSER", "default", ">new")
            }
            try await expect(.state, after: "no password", from: server) {
                try server.execute("ACL", "SETUSER", "default", "nopass", password: "new")
            }
        }
    }

    @Test("evictions, redirections and a persistent error need only polls, whose metrics are current")
    func steady() async throws {
        let settings = ["maxmemory 6mb", "maxmemory-policy allkeys-lru"]
        try await TestCluster.with(nodeTimeout: 3000, settings: settings) { cluster in
            let master = try cluster.masters()[0]
            let replica = try #require(try cluster.shards().first { $0.master != master }?.replicas.first)
            // Two thirds of the keys belong to other masters.
            let client = try await RepeatingClient(of: master, host: 1, pause: 0.05, expectsErrors: true) { number in
                (0..<30).map { ["SET", "key:\(number):\($0)", String(repeating: "v", count: 2000)] }
            }
            defer { client.stop() }
            let rounds = try WatchRounds(of: master, rules: ["topology/replica-node-down"])
            try await rounds.run(until: "a poll") { $0.isPoll }
            replica.kill()
            try await rounds.expectNext("the dead replica") { $0.report?.diagnosis.cluster.reachable == 5 }

            var evictions: Set<Int?> = []
            try await rounds.run(until: "four polls in a row, each with more evictions") { round in
                evictions.insert(round.metrics.first { $0.node == master.name }?.counters["evicted_keys"])
                if !round.isPoll || round.open.isEmpty { evictions = [] }
                return evictions.count == 4
            }
            try await replica.start()
            try await rounds.expectNext("the restart") { !$0.isPoll }
            try await rounds.run(until: "the end of the problem") { $0.open.isEmpty }
        }
    }

    @Test("an edited config file is read in the next round")
    func configFile() async throws {
        try await TestCluster.withDaemons(nodes: 1) { try await editConfigFile(of: $0[0]) }
    }

    private func editConfigFile(of server: TestServer) async throws {
        try server.execute("ACL", "SETUSER", "admin", "on", ">secret", "~*", "+@all")
        let rounds = try WatchRounds(of: server, user: "admin", examinesHost: true)
        try await rounds.run(until: "a poll") { $0.isPoll }
        #expect(truncate(server.configFile, 0) == 0)
        try await rounds.expectNext("the edit") { !$0.isPoll }
        try await rounds.run(until: "the next poll") { $0.isPoll }
    }
}
