import ClusterModel
import Derivations
import Diagnosis
import Facts
import GRDB
import Nodes
import Samples
import TestSupport
import Testing

@testable import Examination
@testable import RepairPlanning

@Suite struct UpgradePlanTests {
    private struct Server {
        var node: String
        var master: String?
        var version = (Flavour.valkey, 90_000)
        var slots = 0
        var cluster = true
        var link = "up"
        var hasConfigFile = true
        var settings: [String: String] = [:]
    }

    private func plan(
        _ target: String,
        executable: String? = nil,
        servers: [Server],
        connection: ConnectionArguments = ConnectionArguments(),
        rewritesUnreadFiles: Bool = true,
        adding: (FactStore) throws -> Void = { _ in }
    ) throws -> UpgradePlan {
        var connection = connection
        connection.rewritesUnreadFiles = rewritesUnreadFiles
        let store = try FactStore()
        try adding(store)
        try store.add(
            servers.map { server in
                let (flavour, number) = server.version
                return NodeFact(
                    node: NodeName(server.node),
                    host: "h",
                    port: 1,
                    state: "answered",
                    seed: false,
                    flavour: flavour.rawValue,
                    versionNumber: number,
                    clusterEnabled: server.cluster,
                    role: server.master == nil ? .master : .replica,
                    configFile: server.hasConfigFile ? "/etc/valkey/\(server.node.suffix(1)).conf" : nil
                )
            }
        )
        try store.add(
            servers.map { server in
                MemberFact(
                    id: server.node,
                    node: NodeName(server.node),
                    role: server.master == nil ? .master : .replica,
                    master: server.master.map(NodeName.init(_:)),
                    slotCount: server.slots,
                    slots: server.slots > 0 ? "0-\(server.slots - 1)" : "",
                    configEpoch: 1,
                    observers: 1,
                    failVotes: 0,
                    pfailVotes: 0,
                    disconnectedVotes: 0,
                    answered: true
                )
            }
        )
        try store.add(
            servers.compactMap { server in
                server.master.map {
                    ReplicaLinkFact(
                        node: NodeName(server.node),
                        master: NodeName($0),
                        status: "up",
                        neverConnected: false,
                        syncing: false
                    )
                }
            }
        )
        for server in servers {
            let settings = server.settings.merging(["dir": "/data", "dbfilename": "dump.rdb"]) {
                own,
                _ in own
            }
            try store.add(settings.map { ConfigFact(node: NodeName(server.node), name: $0, value: $1, origin: "live") })
            var info = server.master == nil ? ["role": "master"] : ["role": "slave", "master_link_status": server.link]
            info["slave_priority"] = settings["replica-priority"]
            let (flavour, number) = server.version
            info["\(flavour.rawValue)_version"] = "\(number / 10_000).\(number / 100 % 100).\(number % 100)"
            info["cluster_enabled"] = server.cluster ? "1" : "0"
            info["config_file"] = server.hasConfigFile ? "/etc/valkey/\(server.node.suffix(1)).conf" : ""
            try store.add(
                info.map { InfoFact(node: NodeName(server.node), section: "replication", field: $0, value: $1) }
                    + [
                        InfoFact(
                            node: NodeName(server.node),
                            section: "keyspace",
                            field: "db0",
                            value: "keys=5,expires=0"
                        )
                    ]
            )
        }
        var sample = LiveSample()
        sample.commandLine = connection
        let examination = Examination(
            store: store,
            diagnosis: try Diagnosis(outcomes: [], store: store),
            sample: sample,
            started: "",
            targets: [],
            seconds: 0
        )
        return UpgradePlanner.plan(to: try #require(UpgradeTarget(target)), executable: executable, in: examination)
    }

    private let cluster = [
        Server(node: "h:1", slots: 8192), Server(node: "h:2", slots: 8192), Server(node: "h:3", master: "h:1"),
        Server(node: "h:4", master: "h:2"),
    ]

    private func order(_ plan: UpgradePlan) -> [String] { plan.steps.map { "\($0.kind) \($0.node)" } }

    private func movesRDBFile(_ step: UpgradeStep) -> Bool {
        step.instructions.text.contains("if present: /data/dump.rdb")
    }

    @Test("the plan ends before the rewrite of an unread file")
    func unreadFile() throws {
        let plan = try plan("valkey-9.1", servers: [Server(node: "h:1", cluster: false)], rewritesUnreadFiles: false)
        #expect(plan.isBlocked)
        #expect(plan.steps.isEmpty)
    }

    @Test("a binary that INFO reports outside a bin directory may have come from the PATH")
    func programFromPath() throws {
        let plan = try plan("valkey-9.1", servers: cluster) {
            try $0.add([InfoFact(node: "h:3", section: "server", field: "executable", value: "/data/valkey-server")])
        }
        #expect(plan.preparation.text.contains("\"$(command -v /data/valkey-server || echo valkey-server)\" FILE"))
    }

    @Test func `replicas come first, then each shard fails over and its former master restarts`() throws {
        let plan = try plan("valkey-9.1", executable: "/opt/new/valkey-server", servers: cluster)
        #expect(
            order(plan) == [
                "restart h:3", "restart h:4", "failover h:3", "restart h:1", "failover h:4", "restart h:2",
            ]
        )
        #expect(plan.preparation.last?.commands == ["/opt/new/valkey-server FILE --end-of-file"])
        #expect(
            plan.steps[0].instructions.text == """
                rcdoctor ok-to-stop h:3 h:3 --wait 2m
                Restart this server with the binary of Valkey 9.1.
                """
        )
        #expect(plan.steps[2].instructions.text == "rcdoctor drain h:1 h:1 --wait 2m --for-upgrade --apply --yes")
        #expect(plan.steps[3].instructions.text.hasPrefix("rcdoctor ok-to-stop h:1 h:1"))
        #expect(plan.steps.filter(movesRDBFile).map(\.node) == ["h:1", "h:2"])
        #expect(plan.rollback == .sameOrder)
    }

    @Test func `an upgrade that can't be rolled back begins with a backup of the data`() throws {
        let redis = [Server(node: "h:1", version: (.redis, 70_200), cluster: false)]
        #expect(try plan("redis-8.8", servers: redis).preparation.text.contains("rcdoctor backup"))
        #expect(try !plan("valkey-9.1", servers: redis).preparation.text.contains("rcdoctor backup"))
    }

    @Test func `a failover has the options of the upgrade command`() throws {
        var connection = ConnectionArguments()
        connection.options = ["--tls", "--askpass"]
        connection.passwordFile = "secret.txt"
        connection.hostOptions = ["--ssh"]
        connection.scopeOptions = ["--ignore", "a/b"]
        let steps = try plan("valkey-9.1", servers: cluster, connection: connection).steps
        let options = "--ignore a/b --tls --password-file secret.txt --ssh"
        #expect(steps[2].instructions.text.contains(options))
        #expect(steps[3].instructions.text.contains(options))
    }

    @Test func `the plan names no successor if the drain has a choice`() throws {
        let failover = try plan("valkey-9.1", servers: cluster + [Server(node: "h:5", master: "h:1")]).steps[3]
        #expect(failover.reason == .replacedInCluster)
        #expect(failover.node == "h:1")
    }

    @Test func `a half-done upgrade has its rest as plan`() throws {
        var servers = cluster
        servers[2].version = (.valkey, 90_102)
        servers[3].version = (.valkey, 90_102)
        servers[0].version = (.valkey, 90_102)
        #expect(order(try plan("valkey-9.1", servers: servers)) == ["failover h:4", "restart h:2"])
    }

    @Test func `without a replica a master keeps its data and clients wait`() throws {
        let plan = try plan("valkey-9.1", servers: [Server(node: "h:1", slots: 16384)])
        #expect(plan.steps.map(\.reason) == [.alone])
        #expect(plan.steps[0].instructions.text.contains(/(?s)CLIENT PAUSE \d+ WRITE.* SAVE\n.*Restart this server/))
    }

    @Test func `outside a cluster the master is drained, and roles are written down`() throws {
        let servers = [
            Server(node: "h:1", version: (.redis, 70_015), cluster: false),
            Server(node: "h:2", master: "h:1", version: (.redis, 70_015), cluster: false),
        ]
        let plan = try plan("redis-8.2", servers: servers)
        #expect(order(plan) == ["restart h:2", "failover h:1", "restart h:1"])
        #expect(plan.steps[1].instructions.text.contains("rcdoctor drain h:1 h:1"))
        #expect(plan.steps[2].instructions.text.contains("redis-cli -u redis://h:1 CONFIG REWRITE"))
        #expect(plan.rollback == .backupOnly)
    }

    @Test func `a former master without a config file gets its role from the start command`() throws {
        let servers = [
            Server(node: "h:1", cluster: false, hasConfigFile: false),
            Server(node: "h:2", master: "h:1", cluster: false, hasConfigFile: false),
        ]
        let restart = try #require(try plan("valkey-9.1", servers: servers).steps.last)
        #expect(restart.reason == .formerMaster)
        #expect(restart.instructions.text.contains(/(?s)--replicaof.*--no-restart-check/))
    }

    @Test func `the clients of a lone server that can't pause writes are stopped before it saves`() throws {
        let settings = ["save": "", "appendonly": "no"]
        let server = Server(node: "h:1", version: (.redis, 60_016), cluster: false, settings: settings)
        let plan = try plan("valkey-9.1", servers: [server])
        #expect(plan.steps[0].instructions.text.contains(/(?s)Stop all writing clients.* SAVE\n.*Restart this server/))
        #expect(plan.notes.first?.hasPrefix("h:1 has no persistence") == true)
    }

    @Test func `the plan ends before the restart of a replica that may have the only copy`() throws {
        var servers = cluster
        servers[3].link = "down"
        let plan = try plan("valkey-9.1", servers: servers)
        #expect(order(plan) == ["restart h:3"] && plan.isBlocked)
        #expect(plan.notes.first?.hasPrefix("The plan ends before SHUTDOWN on h:4") == true)
    }

    @Test func `an old replica of a new master syncs in full after its upgrade`() throws {
        var servers = cluster
        servers[0].version = (.valkey, 90_102)
        #expect(
            try plan("valkey-9.1", servers: servers).steps.prefix(2).map(movesRDBFile) == [true, false]
        )
    }

    @Test func `moving slots and an unknown version are said`() throws {
        let plan = try plan("valkey-12.0", servers: cluster) {
            try $0.add([OpenHalfFact(node: "h:1", slot: 7, direction: "migrating", peerID: "b")])
        }
        #expect(plan.isBlocked && plan.rollback == .backupOnly)
        #expect(plan.notes.map { $0.prefix(22) } == ["rcdoctor has no compat", "A slot migration is in"])
    }

    @Test func `the rollback back depends on what the old version reads`() throws {
        func rollback(from: (Flavour, Int), to: String) throws -> UpgradePlan.Rollback {
            try plan(to, servers: [Server(node: "h:1", version: from, slots: 1)]).rollback
        }
        #expect(try rollback(from: (.valkey, 80_108), to: "valkey-9.1") == .byReplication)
        #expect(try rollback(from: (.valkey, 80_108), to: "valkey-9.0") == .backupOnly)
        #expect(try rollback(from: (.redis, 70_200), to: "valkey-8.1") == .sameOrder)
        #expect(try rollback(from: (.redis, 70_015), to: "valkey-9.1") == .backupOnly)
    }

    @Test func `a rollback converts the config file, the ACL file and nodes conf`() throws {
        let settings = ["aclfile": "/etc/users.acl", "cluster-config-file": "nodes.conf"]
        let server = Server(node: "h:1", version: (.valkey, 90_100), slots: 1, settings: settings)
        let step = try plan("valkey-9.0", servers: [server]).steps[0].instructions.text
        #expect(step.contains(#/sed -i .*alldbs.* /etc/valkey/1.conf /etc/users.acl\n/#))
        #expect(step.contains(#/sed -i .*availability-zone.* /data/nodes.conf\n/#))
    }

    @Test func `the plan announces the full sync of a replica with an AOF`() throws {
        var servers = cluster
        servers[2].settings = ["appendonly": "yes"]
        #expect(try plan("valkey-9.1", servers: servers).notes.first?.contains("needs a full sync") == true)
    }

    @Test func `the plan has a rollback command only if a rollback is possible`() throws {
        #expect(try plan("valkey-9.1", servers: cluster).rollbackCommand == "rcdoctor upgrade h:1 --to valkey-9.0.0")
        let redis = Server(node: "h:1", version: (.redis, 70_211), slots: 1)
        #expect(try plan("valkey-9.0", servers: [redis]).rollbackCommand == nil)
    }

    @Test(arguments: [
        ("+get", true), ("-@all", true), ("+select|0", true), ("-hexpire", false), ("+client|capa", false),
        ("db=1", false),
    ])
    func `an old version rejects the ACL rules of newer versions`(rule: String, isSupported: Bool) {
        let version = ServerVersion(.redis, major: 7, minor: 2, patch: 11)
        #expect(ACLSyntax.acceptance(of: rule, by: version, hasModules: true) == (isSupported ? .accepted : .rejected))
    }

    @Test func `there is no order where the new version can't read the data`() throws {
        let plan = try plan("valkey-9.1", servers: [Server(node: "h:1", version: (.redis, 80_203), slots: 1)])
        #expect(!plan.isPossible)
        #expect(plan.steps.isEmpty)
    }

    @Test(arguments: ["9.1", "valkey", "valkey-9", "valkey-9.1.2.3", "valkey-9.x", "keydb-6.3", "redis--1.2", ""])
    func `words without server and version are refused`(text: String) { #expect(UpgradeTarget(text) == nil) }

    @Test func `a release is only itself, a version is all its releases`() throws {
        let server = ServerVersion(.valkey, major: 9, minor: 1, patch: 1)
        #expect(try #require(UpgradeTarget("valkey-9.1")).isReached(by: server))
        #expect(try !#require(UpgradeTarget("valkey-9.1.2")).isReached(by: server))
        #expect(try #require(UpgradeTarget("Valkey-9.1")).description == "Valkey 9.1")
    }

    @Test(arguments: [["replica-priority": "0"], ["cluster-enabled": "yes", "cluster-replica-no-failover": "yes"]])
    func `a replica that must not take over is passed over`(settings: [String: String]) throws {
        let servers = [Server(node: "h:1", slots: 16384), Server(node: "h:2", master: "h:1", settings: settings)]
        #expect(
            order(try plan("valkey-9.1", servers: servers + [Server(node: "h:3", master: "h:1")])).contains(
                "failover h:3"
            )
        )
        let alone = try plan("valkey-9.1", servers: servers)
        #expect(alone.steps.last?.reason == .alone && alone.notes.first?.contains("will not be promoted") == true)
    }
}

extension [UpgradeInstruction] {
    /// One line for each sentence and command.
    fileprivate var text: String {
        flatMap { instruction in [instruction.text].compactMap(\.self) + instruction.commands }.joined(separator: "\n")
    }
}
