import ClusterModel
import Facts
import TestSupport
import Testing

@testable import Deployment
@testable import RepairPlanning

/// The table of outages: the master `m:1` is down, and `r:1` and `r:2` are its replicas.
@Suite struct ShardOutageTests {
    enum Files: Sendable {
        case unread
        case rdb(history: String = "aa", offset: Int)
    }

    struct Row: Sendable, CustomTestStringConvertible {
        let testDescription: String
        let files: Files
        /// The offset of each running replica in the history `aa`; 0 for a replica without keys.
        let replicas: [Int]
        let adjust: @Sendable (inout ShardOutage.Evidence) -> Void
        let outage: ShardOutage
        let remedy: Remedy

        init(
            _ title: String,
            files: Files,
            replicas: [Int],
            is outage: ShardOutage,
            so remedy: Remedy,
            where adjust: @escaping @Sendable (inout ShardOutage.Evidence) -> Void = { _ in }
        ) {
            (testDescription, self.files, self.replicas) = (title, files, replicas)
            (self.outage, self.remedy, self.adjust) = (outage, remedy, adjust)
        }
    }

    private static let rows = [
        Row("the files are ahead", files: .rdb(offset: 90), replicas: [50], is: .filesAreNewest, so: .startMaster),
        Row("the files are as recent", files: .rdb(offset: 50), replicas: [50], is: .filesAreNewest, so: .startMaster),
        Row("there is no replica", files: .rdb(offset: 50), replicas: [], is: .filesAreNewest, so: .startMaster),
        Row(
            "one replica is ahead",
            files: .rdb(offset: 50),
            replicas: [60, 90],
            is: .replicaIsNewest("r:2"),
            so: .promote("r:2")
        ),
        Row(
            "the newest replica can't be promoted",
            files: .rdb(offset: 50),
            replicas: [90],
            is: .bestDataUnavailable,
            so: .hold
        ) {
            $0.canPromote = { _ in false }
        },
        Row("nothing is left to start", files: .unread, replicas: [], is: .bestDataUnavailable, so: .hold) {
            $0.canStart = false
        },
        Row(
            "the files were not read",
            files: .unread,
            replicas: [50],
            is: .diverged(leastLoss: "r:1", isReplica: true),
            so: .promote("r:1")
        ) {
            $0.canStart = false
        },
        Row("the only replica is empty", files: .unread, replicas: [0], is: .bestDataUnavailable, so: .hold) {
            $0.canStart = false
        },
        Row(
            "the histories differ",
            files: .rdb(history: "bb", offset: 50),
            replicas: [50],
            is: .diverged(leastLoss: "r:1", isReplica: true),
            so: .promote("r:1")
        ),
        Row(
            "the histories differ, and clients know only the master",
            files: .rdb(history: "bb", offset: 50),
            replicas: [50],
            is: .diverged(leastLoss: "m:1", isReplica: false),
            so: .startMaster
        ) {
            $0.isCluster = false
        },
        Row("a member may be running unseen", files: .rdb(offset: 90), replicas: [50], is: .membersUnqueried, so: .hold)
        {
            $0.hasUnqueriedMembers = true
        },
        Row(
            "the master is declared lost",
            files: .unread,
            replicas: [90, 60],
            is: .declaredLost(successor: "r:1"),
            so: .promote("r:1")
        ) {
            $0.isLost = true
        },
        Row(
            "the operator has chosen a replica",
            files: .unread,
            replicas: [90, 60],
            is: .declaredLost(successor: "r:2"),
            so: .promote("r:2")
        ) {
            ($0.isLost, $0.chosen) = (true, "r:2")
        },
        Row(
            "the whole shard is declared lost",
            files: .unread,
            replicas: [],
            is: .declaredLost(successor: nil),
            so: .reassignSlots
        ) {
            $0.isLost = true
        },
    ]

    @Test("each situation of a shard has one remedy", arguments: rows)
    func situation(row: Row) {
        var evidence = evidence(files: row.files, replicas: row.replicas)
        row.adjust(&evidence)
        #expect(ShardOutage(evidence) == row.outage)
        #expect(ShardOutage(evidence).remedy == row.remedy)
    }

    @Test(
        "an election is awaited, unless it would lose writes and the master can start before it",
        arguments: [(50, 30, true), (90, 2, true), (90, 30, false)]
    )
    func election(offsetOfFiles: Int, seconds: Int, isAwaited: Bool) throws {
        var evidence = evidence(files: .rdb(offset: offsetOfFiles), replicas: [50])
        let election = try #require(Election(master: "m:1", replica: "r:1", delay: .seconds(seconds)))
        evidence.election = election
        #expect(ShardOutage(evidence).remedy == (isAwaited ? .wait(election) : .startMaster))
    }

    private func evidence(files: Files, replicas offsets: [Int]) -> ShardOutage.Evidence {
        var stored = DataFiles()
        if case .rdb(let history, let offset) = files {
            stored.facts = [
                DataFileFact(
                    node: "m:1",
                    kind: "rdb",
                    path: "/d",
                    ageSeconds: 60,
                    state: "ok",
                    replid: history,
                    offset: offset,
                    hasKeys: true
                )
            ]
        }
        let replicas = offsets.enumerated().map { index, offset in
            let text = """
                uptime_in_seconds:900
                role:slave
                master_link_status:down
                master_link_down_since_seconds:60
                master_replid:aa
                master_repl_offset:\(offset)
                slave_repl_offset:\(offset)
                # Keyspace
                \(offset == 0 ? "" : "db0:keys=9")
                """
            var replica = DataCopy(node: NodeName("r:\(index + 1)"), info: InfoText(text))
            replica.master = "m:1"
            return replica
        }
        let copies = Copies([DataCopy(node: "m:1", files: stored)] + replicas)
        return ShardOutage.Evidence(master: "m:1", copies: copies, candidates: replicas.map(\.node))
    }
}
