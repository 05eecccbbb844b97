import ClusterModel
import Facts
import TestSupport
import Testing

@testable import Deployment
@testable import Derivations

@Suite struct DataCopyTests {
    /// A running node; the fields that are given replace those of an idle master that started empty 100 s ago.
    private func copy(_ node: String, keys: Int, fields: String, files: [DataFileFact] = []) -> DataCopy {
        let usual =
            "role:master uptime_in_seconds:100 aof_enabled:0 rdb_last_load_keys_loaded:0 rdb_changes_since_last_save:0 "
            + "aof_last_rewrite_time_sec:-1"
        let lines = (fields + " " + usual).split(separator: " ").joined(separator: "\n")
        let writes = fields.contains("written") ? "cmdstat_set:calls=3\n" : ""
        let keyspace = keys > 0 ? "db0:keys=\(keys),expires=0\n" : ""
        let info = InfoText("\(lines)\n# Commandstats\ncmdstat_info:calls=1\n\(writes)# Keyspace\n\(keyspace)")
        var copy = DataCopy(node: NodeName(node), info: info, files: DataFiles(facts: files))
        if node == "replica" { copy.master = "master" }
        return copy
    }

    private func replica(keys: Int = 190, down: Int = 200) -> DataCopy {
        let link = "role:slave master_link_status:down master_link_down_since_seconds:\(down) uptime_in_seconds:9000"
        return copy("replica", keys: keys, fields: "\(link) master_replid:aa master_repl_offset:500 written:1")
    }

    @Test(
        "replication IDs decide which dataset contains which, not offsets or key counts",
        arguments: [
            // Deletions under one replication ID.
            (99, "master_replid:aa master_repl_offset:900 written:1", Containment.contained, Containment.lacking),
            // If most keys were deleted, the other dataset is backed up first.
            (3, "master_replid:aa master_repl_offset:900 written:1", .superseded, .lacking),
            // A promoted replica that had all writes.
            (
                99, "master_replid:bb master_repl_offset:900 master_replid2:aa second_repl_offset:501 written:1",
                .contained, .lacking
            ),
            // An old RDB file, without and with later writes; its offset is the higher one.
            (
                300, "master_replid:bb master_repl_offset:900 master_replid2:aa second_repl_offset:101", .lacking,
                .contained
            ),
            (
                300, "master_replid:bb master_repl_offset:900 master_replid2:aa second_repl_offset:101 written:1",
                .lacking, .lacking
            ),
            // Started empty.
            (0, "master_replid:bb master_repl_offset:0", .lacking, .contained),
            (999, "master_replid:bb master_repl_offset:900 sync_full:1 written:1", .lacking, .unknown),
            // Restarted from its AOF, and with a new one.
            (
                190, "master_replid:bb master_repl_offset:0 aof_enabled:1 aof_base_size:88 aof_current_size:999",
                .unknown, .unknown
            ),
            (
                5, "master_replid:bb master_repl_offset:0 aof_enabled:1 aof_base_size:0 aof_current_size:999 written:1",
                .lacking, .unknown
            ),
        ]
    )
    func history(keys: Int, fields: String, holds: Containment, isHeld: Containment) {
        let master = copy("master", keys: keys, fields: fields)
        #expect(master.containment(of: replica()) == holds)
        #expect(replica().containment(of: master) == isHeld)
    }

    @Test("a master changes its replication ID after an hour without replicas, and has lost nothing")
    func backlogFreed() {
        let master = copy(
            "master",
            keys: 200,
            fields: "uptime_in_seconds:9000 master_replid:bb master_repl_offset:900 written:1"
        )
        #expect(master.containment(of: replica(down: 4_000)) == .superseded)
        #expect(master.containment(of: replica(down: 60)) == .lacking)
    }

    /// A stopped master whose AOF was last written 100 s ago.
    private var stoppedMaster: DataCopy {
        let file = DataFileFact(node: "master", kind: "aof", path: "/d/a.aof", bytes: 999, ageSeconds: 100, state: "ok")
        return DataCopy(node: "master", files: DataFiles(facts: [file], readsAOF: true))
    }

    @Test("the times of files don't relate an AOF to a replica", arguments: [60, 100, 200])
    func fileTimes(down: Int) {
        #expect(replica(down: down).containment(of: stoppedMaster) == .unknown)
        #expect(stoppedMaster.containment(of: replica(down: down)) == .unknown)
    }

    @Test("a comparison holds until the contained dataset changes, and outlasts the start of the other server")
    func comparison() throws {
        var replica = replica()
        let pair = try #require(Copies([stoppedMaster, replica]).uncomparedPairs.first)
        replica.comparisons = [pair.fact(.contained), pair.reversed.fact(.contained)]
        #expect(stoppedMaster.containment(of: replica) == .contained)

        let loaded = "master_replid:bb master_repl_offset:0 aof_enabled:1 aof_base_size:88 aof_current_size:999"
        #expect(copy("master", keys: 190, fields: loaded).containment(of: replica) == .contained)
        #expect(copy("master", keys: 0, fields: "master_replid:bb").containment(of: replica) == .lacking)
        replica.process?.writes += 1
        #expect(stoppedMaster.containment(of: replica) == .unknown)
    }

    @Test("a successor supersedes the old master's AOF, unless the log shows a write after their link was lost")
    func successor() {
        let promoted = "master_replid:bb master_repl_offset:900 master_replid2:aa second_repl_offset:501"
        let successor = copy("new", keys: 5, fields: "\(promoted) total_net_repl_input_bytes:500 written:1")
        var old = stoppedMaster
        (old.master, old.wasReplaced) = ("new", true)
        old.disconnections["new"] = -60
        #expect(successor.containment(of: old) == .superseded)
        old.disconnections["new"] = -200
        #expect(successor.containment(of: old) == .unknown)
    }

    @Test("a dataset that can't be examined is contained in nothing, and contains nothing")
    func unknown() {
        #expect(replica().containment(of: DataCopy(node: "master")) == .unknown)
        #expect(DataCopy(node: "master").containment(of: replica()) == .unknown)
    }

    @Test(
        "the header of an RDB file gives the replication ID and offset of a stopped node",
        arguments: [(100, Containment.lacking), (500, .contained)]
    )
    func snapshot(offset: Int, holds: Containment) {
        let file = DataFileFact(
            node: "master",
            kind: "rdb",
            path: "/d/dump.rdb",
            bytes: 999,
            ageSeconds: 1,
            state: "ok",
            replid: "aa",
            offset: offset,
            hasKeys: true
        )
        #expect(DataCopy(node: "master", files: DataFiles(facts: [file])).containment(of: replica()) == holds)
    }
}
