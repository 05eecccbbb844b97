import ClusterModel
import Diagnosis
import Examination
import Facts
import Localization
import RuleFormat
import SampleCluster
import TestSupport
import Testing

@testable import Deployment
@testable import Derivations
@testable import Gate
@testable import RepairPlanning

@Suite struct GateTests {
    /// A replica `h:2` with 190 keys and a broken link, and its master `h:1`, which is empty or can't be examined.
    private func gate(masterAnswers: Bool = true) -> Gate {
        let common = "uptime_in_seconds:9\nrdb_last_load_keys_loaded:0\n"
        let text = "role:slave\nmaster_link_status:down\nmaster_link_down_since_seconds:60\nmaster_replid:aa\n"
        var replica = DataCopy(
            node: "h:2",
            info: InfoText(common + text + "master_repl_offset:5\n# Keyspace\ndb0:keys=190\n")
        )
        replica.master = "h:1"
        let master = DataCopy(
            node: "h:1",
            info: InfoText(common + "role:master\nmaster_replid:bb\nmaster_repl_offset:0\n")
        )
        return Gate(Deployment(copies: Copies([replica, masterAnswers ? master : DataCopy(node: "h:1")])))
    }

    private func plan(_ commands: [(node: String, argv: String)], through gate: Gate) -> RepairPlan {
        var plan = RepairPlan()
        plan.steps = commands.map { node, argv in
            let run = argv.split(separator: " ").map { CommandWord.text(String($0)) }
            return RepairStep(
                origin: .rule(id: "a/b"),
                findings: [argv],
                title: "",
                node: NodeName(node),
                action: Action(run),
                risk: .safe
            )
        }
        plan.assessRisks(with: gate)
        return plan
    }

    @Test(
        "a step that may overwrite the only dataset is destructive, even if its rule calls it safe",
        arguments: [
            ("h:2", "CONFIG SET masterauth x"), ("h:1", "CONFIG SET requirepass x"), ("h:1", "ACL SETUSER sync on"),
            ("h:1", "CONFIG SET a-setting-of-the-future 1"), ("h:1", "A-COMMAND-OF-THE-FUTURE"), ("h:2", "FLUSHALL"),
            ("h:2", "REPLICAOF elsewhere 6379"), ("h:2", "CLUSTER REPLICATE " + String(repeating: "a", count: 40)),
            ("h:2", "SHUTDOWN NOSAVE"), ("h:26379", "SENTINEL SET main auth-pass x"),
        ]
    )
    func destructive(node: String, argv: String) {
        let step = plan([(node, argv)], through: gate()).steps[0]
        #expect(step.risk == .destructive && step.impact.dataAtRisk?.contains("190 keys") == true)
    }

    @Test("a command that is not in the list is destructive, wherever it runs")
    func unknown() {
        let steps = plan(
            [("h:3", "CLIENT KILL TYPE normal"), ("h:3", "CONFIG SET a 1 b 2")],
            through: Gate(Deployment(copies: Copies()))
        )
        .steps
        #expect(steps.map(\.risk) == [.destructive, .destructive])
    }

    @Test(
        "a sequence of advice that may lose data is commented out as a whole",
        arguments: [
            "run: FLUSHALL", "on: ANY_NODE, run: FLUSHALL", "server: restart", "server: stop",
            "kubectl: delete pod redis-0",
            "set: masterauth x", "run: 'REPLICAOF {NEW_HOST} {NEW_PORT}'",
        ]
    )
    func advice(action: String) throws {
        var advising = AdviceGate(AdviceFacts(try Examining(SampleCluster()).examination), gate: gate())
        let steps = try advising.render(
            yaml: "[{ text: A, run: PING }, { \(action) }, { text: B, run: PING }]",
            node: "h:2"
        )
        #expect(steps.map(\.risk) == [.destructive, .safe] && steps.text.contains("190 keys"), "\(steps.text)")
        #expect(steps.map { $0.commands.allSatisfy { $0.hasPrefix("# ") } } == [true, false])
    }

    @Test("a step is judged by what the steps before it leave")
    func order() {
        let steps = [
            ("h:2", "CLUSTER FAILOVER FORCE"), ("h:2", "CONFIG SET masterauth x"), ("h:1", "CONFIG SET masterauth x"),
        ]
        #expect(plan(steps, through: gate()).steps.map(\.risk) == [.disruptive, .safe, .safe])
    }

    @Test(
        "no failover, forced or merely allowed, from a master that can't be examined",
        arguments: ["CLUSTER FAILOVER FORCE", "CONFIG SET cluster-replica-no-failover no"]
    )
    func unknownMaster(argv: String) {
        let step = plan([("h:2", argv)], through: gate(masterAnswers: false)).steps[0]
        #expect(step.risk == .destructive && step.impact.dataAtRisk?.contains("rcdoctor can't back up") == true)
    }

    @Test("advice with an unspecified new master is checked too, and an unreadable dataset is not overwritten")
    func newMaster() {
        var gate = gate()
        #expect(
            gate.evaluateNewMaster(of: "h:2").risk == .destructive && gate.evaluateNewMaster(of: "h:2").refusal == nil
        )
        let (own, master) = (String(repeating: "a", count: 40), String(repeating: "b", count: 40))
        let view = ClusterNodes.parse("\(own) h:2@9 myself,slave \(master) 0 0 1 connected\n")
        gate.add("h:2", info: InfoText("role:slave\n"), view: view)
        guard case .impossibleBackup(let copy) = gate.evaluateNewMaster(of: "h:2").refusal else {
            Issue.record("the gate must refuse to overwrite a replica that can't be backed up")
            return
        }
        #expect(copy.node == "h:2")
        let plan = plan([("h:2", "CLUSTER REPLICATE " + String(repeating: "c", count: 40))], through: gate)
        #expect(plan.steps.isEmpty && plan.advice.first?.text.contains("190 keys") == true)
    }

    @Test("advice with an unspecified replica names each one that must not be picked")
    func anyReplica() {
        var gate = gate()
        #expect(gate.evaluateNewMasterOfAnyReplica().mayLoseData)
        #expect(gate.evaluateNewMasterOfAnyReplica().warning(in: .english).contains("h:2 (190 keys"))
        let linked = InfoText("role:slave\nmaster_link_status:up\n# Keyspace\ndb0:keys=190\n")
        gate.deployment.copies["h:2"] = DataCopy(node: "h:2", info: linked)
        gate.deployment.copies["h:2"].master = "h:1"
        #expect(!gate.evaluateNewMasterOfAnyReplica().mayLoseData)
    }

    @Test("advice to start a master with unreadable files names the replica that would sync from it")
    func startOutOfSight() {
        let verdict = gate(masterAnswers: false).evaluateStart(of: "h:1")
        #expect(verdict.mayLoseData && verdict.warning(in: .english).contains("h:2 (190 keys"))
        #expect(!gate(masterAnswers: false).evaluateStart(of: "h:3").mayLoseData)
    }

    @Test(
        "persistence is not turned on over a data file that the server has not loaded",
        arguments: [("aof", "appendonly", "yes"), ("rdb", "save", "60 1")]
    )
    func unloadedFile(kind: String, setting: String, value: String) {
        var files = DataFiles()
        files.facts = [DataFileFact(node: "h:1", kind: kind, path: "/data", ageSeconds: 60, state: "ok", hasKeys: true)]
        let info = InfoText("role:master\nuptime_in_seconds:9\nrdb_last_load_keys_loaded:0\naof_enabled:0\n")
        let gate = Gate(Deployment(copies: Copies([DataCopy(node: "h:1", info: info, files: files)])))
        #expect(gate.evaluate(.set(setting, .text(value)), on: "h:1").refusal != nil)
    }

    @Test(
        "saves are not turned on over an RDB file that is newer than the server's last save",
        arguments: [(60, true), (500, false)]
    )
    func foreignRDB(fileAgeSeconds: Int, isRefused: Bool) {
        var files = DataFiles()
        files.facts = [
            DataFileFact(
                node: "h:1",
                kind: "rdb",
                path: "/data",
                ageSeconds: fileAgeSeconds,
                state: "ok",
                hasKeys: true
            )
        ]
        let info = InfoText(
            """
            role:master
            uptime_in_seconds:900
            server_time_usec:2000000000
            rdb_last_save_time:1500
            rdb_bgsave_in_progress:0
            """
        )
        let gate = Gate(Deployment(copies: Copies([DataCopy(node: "h:1", info: info, files: files)])))
        #expect((gate.evaluate(.set("save", .text("60 1")), on: "h:1").refusal != nil) == isRefused)
    }

    @Test(
        "a replica whose master has no slots is not overwritten, because it can't be backed up",
        arguments: ["", "0-9"]
    )
    func replicaWithoutSlots(slots: String) {
        var gate = gate()
        let master = String(repeating: "a", count: 40)
        let replica = String(repeating: "b", count: 40)
        let view = ClusterNodes.parse(
            "\(master) h:1@9 master - 0 0 1 connected \(slots)\n\(replica) h:2@9 myself,slave \(master) 0 0 1 connected\n"
        )
        gate.add("h:2", info: InfoText("role:slave\n"), view: view)
        let isRefused = gate.evaluate(.set("masterauth", .text("x")), on: "h:2").refusal != nil
        #expect(isRefused == slots.isEmpty)
    }

    @Test("a full disk prevents the backup of a stopped server", arguments: [0, 1 << 30])
    func fullDisk(freeBytes: Int) throws {
        let examination = try Examining(SampleCluster()).examination
        try examination.store.add([DiskFact(node: "h:1", path: "/data", freeBytes: freeBytes)])
        var files = DataFiles()
        files.facts = [DataFileFact(node: "h:1", kind: "rdb", path: "/data/d", bytes: 900, state: "ok", hasKeys: true)]
        var gate = Gate(examination)
        gate.deployment.copies["h:1"] = DataCopy(node: "h:1", files: files)
        #expect((gate.evaluate(.saveCopy, on: "h:1").refusal != nil) == (freeBytes == 0))
    }

    @Test(
        "a promotion that ends an outage may cost a replica that can't save nodes.conf, but not a master",
        arguments: [(9001, false), (9005, false), (9004, true)]
    )
    func unwritableNodesConf(port: Int, isPermitted: Bool) throws {
        var cluster = try SampleCluster()
        cluster[9002].answers = false
        let made = try Examining(cluster, row: [("node", .text("127.0.0.1:\(port)"))], blocks: [.topology])
        let verdict = Gate(made.examination).evaluate(.failover(.force), on: "127.0.0.1:9005")
        #expect((verdict.refusal == nil) == isPermitted)
        #expect(verdict.warnings.count == (isPermitted ? 1 : 0))
    }

    @Test("Valkey 9.1 can sync an older replica, unless a hash field has a TTL", arguments: [0, 1])
    func rollback(keysWithFieldTTLs: Int) {
        var gate = gate()
        let keyspace = "# Keyspace\ndb0:keys=9,keys_with_volatile_items=\(keysWithFieldTTLs)\n"
        gate.add("h:1", info: InfoText("valkey_version:9.1.0\n" + keyspace))
        gate.add("h:2", info: InfoText("redis_version:7.2.11\n"))
        #expect(plan([("h:2", "REPLICAOF h 1")], through: gate).steps.isEmpty == (keysWithFieldTTLs > 0))
    }

    @Test("no server gets a master whose data format it can't read", arguments: [("6.2.6", true), ("7.2.11", false)])
    func dataFormat(version: String, isRefused: Bool) {
        var gate = gate()
        gate.add("h:1", info: InfoText("redis_version:7.2.11\n"))
        gate.add("h:2", info: InfoText("redis_version:\(version)\n"))
        #expect(plan([("h:2", "REPLICAOF h 1")], through: gate).steps.isEmpty == isRefused)
    }

    @Test("no slot leaves a shard whose replica has keys that its master lacks")
    func slotOfOnlyCopy() throws {
        var gate = gate()
        gate.deployment.copies["h:3"] = DataCopy(node: "h:3")
        let ids = try ["a", "b"].map { try #require(NodeID(String(repeating: $0, count: 40))) }
        for (name, id, slots) in [("h:1", ids[0], "0-100"), ("h:3", ids[1], "101-16383")] {
            let view = ClusterNodes.parse("\(id.text) \(name)@9 myself,master - 0 0 1 connected \(slots)\n")
            gate.add(NodeName(name), info: InfoText("role:master\n"), view: view)
        }
        #expect(gate.evaluate(.assignSlot(100, ids[1]), on: "h:3").endangered.map(\.node) == ["h:2"])
        #expect(gate.evaluate(.assignSlot(101, ids[0]), on: "h:1").endangered.isEmpty)
    }

    @Test("redis-cli must not rebalance into a master that may evict", arguments: ["allkeys-lru", "noeviction"])
    func rebalance(policy: String) {
        var gate = gate()
        let text = "role:master\nused_memory:9000000\nmaxmemory:12000000\nmaxmemory_policy:\(policy)\n"
        for (name, letter, slots) in [("h:1", "a", "0-100"), ("h:3", "b", "101-16383")] {
            let line = "\(String(repeating: letter, count: 40)) \(name)@9 myself,master - 0 0 1 connected \(slots)\n"
            gate.add(NodeName(name), info: InfoText(text + "# Keyspace\ndb0:keys=9\n"), view: ClusterNodes.parse(line))
        }
        let shortage = MemoryShortage.noRoom("h:1", needed: 9_000_000, used: 9_000_000, limit: 12_000_000, evicts: true)
        #expect(gate.evictionByRebalancing == (policy == "noeviction" ? nil : shortage))
    }

    @Test(
        "no keys are moved by hand to a version that may delete them",
        arguments: [("7.0.10", 9, false), ("7.0.15", 9, true), ("7.0.15", 0, false), ("7.2.4", 9, false)]
    )
    func moveByHand(version: String, keys: Int, mayLose: Bool) throws {
        var gate = gate()
        for (name, letter, slots, version, keys) in [
            ("h:1", "a", "0-100", version, 0), ("h:3", "b", "101-16383", "7.2.11", keys),
        ] {
            let line = "\(String(repeating: letter, count: 40)) \(name)@9 myself,master - 0 0 1 connected \(slots)\n"
            let info = InfoText("redis_version:\(version)\nrole:master\n# Keyspace\ndb0:keys=\(keys)\n")
            gate.add(NodeName(name), info: info, view: ClusterNodes.parse(line))
        }
        let refusal = SlotRefusal.mayDropImportedSlot("h:1", version: try #require(gate.deployment["h:1"]?.version))
        #expect(gate.migrationLossReason() == (mayLose ? refusal : nil))
        #expect(gate.migrationLossReason { $0.slots.contains(101) } == nil)
    }

    @Test(
        "a maxmemory below the used memory is refused, whatever policy an earlier step sets",
        arguments: ["allkeys-lru": "evict", "noeviction": "reject"]
    )
    func lowLimit(policy: String, effect: String) {
        var gate = gate()
        let info = InfoText(
            "role:master\nused_memory:5000000\nmaxmemory:0\nmaxmemory_policy:noeviction\n# Keyspace\ndb0:keys=9\n"
        )
        gate.deployment.copies["h:3"] = DataCopy(node: "h:3", info: info)
        gate.add("h:3", info: info)
        let plan = plan(
            [("h:3", "CONFIG SET maxmemory-policy \(policy)"), ("h:3", "CONFIG SET maxmemory 4mb")],
            through: gate
        )
        #expect(plan.steps.map(\.setting) == ["maxmemory-policy"])
        #expect(plan.advice.first?.text.contains("would \(effect)") == true)
    }

    @Test("the replica of a full cache can be promoted, unless its data is far above its limit", arguments: [404, 800])
    func fullCache(used: Int) {
        var gate = gate(masterAnswers: false)
        let info =
            "role:slave\nused_memory:\(used)\nmaxmemory:400\nmaxmemory_policy:allkeys-lru\n# Keyspace\ndb0:keys=9\n"
        gate.add("h:2", info: InfoText(info))
        #expect((gate.evaluate(.failover(.force), on: "h:2").refusal == nil) == (used == 404))
    }

    @Test("a server on another host is given no loopback address that it does not use already")
    func loopback() throws {
        var cluster = try SampleCluster()
        cluster[9001].endpoint = Endpoint(host: "10.0.0.1", port: 9001)
        let gate = Gate(try Examining(cluster).examination)
        let knownMember = Action(.plain("CLUSTER", "MEET", "127.0.0.1", "9002"))
        #expect(gate.evaluate(knownMember, on: "10.0.0.1:9001").refusal == nil)
        let action = Action(.plain("REPLICAOF", "127.0.0.1", "9007"))
        guard case .loopbackAddress(_, receiver: "10.0.0.1:9001") = gate.evaluate(action, on: "10.0.0.1:9001").refusal
        else {
            Issue.record("the gate must refuse a loopback address for a node on another host")
            return
        }
        #expect(gate.evaluate(action, on: "127.0.0.1:9003").refusal == nil)
    }

    @Test("advice makes one master for a shard, and none beside a running one", arguments: [false, true])
    func oneMaster(masterAnswers: Bool) throws {
        var gate = gate(masterAnswers: masterAnswers)
        let link = "role:slave\nmaster_link_status:down\nmaster_replid:aa\nmaster_repl_offset:5\n"
        for (node, priority) in [("h:3", 0), ("h:4", 100)] {
            gate.deployment.copies[NodeName(node)] = DataCopy(
                node: NodeName(node),
                info: InfoText(link + "slave_priority:\(priority)\n# Keyspace\ndb0:keys=190\n")
            )
            gate.deployment.copies[NodeName(node)].master = "h:1"
        }
        var advising = AdviceGate(AdviceFacts(try Examining(SampleCluster()).examination), gate: gate)
        let passed = try ["h:3", "h:4", "h:2"].filter {
            try advising.render(yaml: "[{ text: A, run: REPLICAOF NO ONE }]", node: $0)[0].risk != .destructive
        }
        #expect(passed == (masterAnswers ? [] : ["h:4"]))
    }
}

extension Gate {
    fileprivate mutating func add(_ name: NodeName, info: InfoText, view: ClusterNodes? = nil) {
        var server = Server(name: name, info: info)
        server.update(info, view: view)
        deployment[name] = server
    }
}
