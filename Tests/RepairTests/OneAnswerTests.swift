import ClusterModel
import Derivations
import Facts
import GRDB
import Localization
import SampleCluster
import TestSupport
import Testing

@testable import Deployment
@testable import Examination
@testable import Gate
@testable import RepairPlanning
@testable import Samples

/// Asks the tables of a scan and the gate the same question, about the same servers.
@Suite struct OneAnswerTests {
    private func column(_ sql: String, in examination: Examination) throws -> [String] {
        try examination.store.read { try String.fetchAll($0, sql: sql) }
    }

    // MARK: - Writes

    @Test(
        "a full server rejects writes unless it can evict a key, and only then does more memory add a writer",
        arguments: [
            ("volatile-lru", 0, true), ("volatile-lru", 5, false), ("noeviction", 5, true), ("allkeys-lru", 0, false),
        ]
    )
    func fullServer(policy: String, expiringKeys: Int, rejectsWrites: Bool) throws {
        var cluster = try SampleCluster()
        cluster[9001].infoLines = [
            "used_memory:2000000", "maxmemory:1000000", "maxmemory_policy:\(policy)", "# Keyspace",
            "db0:keys=9,expires=\(expiringKeys)",
        ]
        // A second master serves some of the same slots.
        cluster[9002].slots = "5000-10922"
        let examination = try Examining(cluster).examination
        #expect(
            try column("SELECT reason FROM write_refusal", in: examination) == (rejectsWrites ? ["out_of_memory"] : [])
        )
        let verdict = Gate(examination).evaluate(.set("maxmemory", .text("9000000")), on: "127.0.0.1:9001")
        #expect(verdict.refusals.contains { if case .secondMaster = $0 { true } else { false } } == rejectsWrites)
    }

    @Test("a higher maxmemory has a warning if the data exceeds it too", arguments: [1_500_000, 9_000_000])
    func higherLimit(bytes: Int) throws {
        var cluster = try SampleCluster()
        cluster[9001].infoLines = ["used_memory:2000000", "maxmemory:1000000", "maxmemory_policy:noeviction"]
        let verdict = Gate(try Examining(cluster).examination).evaluate(
            .set("maxmemory", .text("\(bytes)")),
            on: "127.0.0.1:9001"
        )
        #expect(verdict.refusal == nil)
        #expect(verdict.warning(in: .english).contains("still be rejected") == (bytes < 2_000_000))
    }

    // MARK: - Votes

    @Test("a server that has restarted without its nodes.conf is no voter", arguments: [false, true])
    func clusterVotes(isSecondMasterDown: Bool) throws {
        var cluster = try SampleCluster()
        for port in isSecondMasterDown ? [9001, 9002] : [9001] {
            (cluster[port].answers, cluster[port].failure) = (false, "fail")
        }
        var restarted = try SampleCluster.member(9007, slots: "3300")
        restarted.forgotten = .init(cluster.members.map(\.id))
        for port in 9001...9006 { cluster[port].forgotten = [restarted.id] }
        cluster.members.append(restarted)
        let examination = try Examining(cluster).examination
        let votes = try column(
            "SELECT votes || '/' || votes_needed || ' ' || eligible FROM takeover WHERE replica GLOB '*4'",
            in: examination
        )
        #expect(votes == [isSecondMasterDown ? "1/2 0" : "2/2 1"])
        #expect(
            examination.deployment.votes(for: "127.0.0.1:9004", replacing: cluster[9001].id).areCertain
                != isSecondMasterDown
        )
    }

    @Test("the gate counts the votes that remain after a stop", arguments: [[9001], [9001, 9002]])
    func majorityAfterStop(ports: [Int]) throws {
        let verdict = Gate(try Examining(SampleCluster()).examination).evaluateStop(
            of: ports.map { NodeName("127.0.0.1:\($0)") }
        )
        #expect(
            verdict.refusals.contains { if case .stop(.noMajority) = $0 { true } else { false } } == (ports.count == 2)
        )
    }

    /// What the first of three Sentinels knows about the second one.
    enum SecondSentinel: CaseIterable {
        case voting, down, deniesOnlyPing, deniesVote, monitorsOtherMaster

        var votes: Bool { self == .voting || self == .deniesOnlyPing }
    }

    @Test("SENTINEL CKQUORUM is corrected for peers that it counts wrongly", arguments: SecondSentinel.allCases)
    func sentinelVotes(peer: SecondSentinel) throws {
        let store = try FactStore()
        let isFlagged = peer == .down || peer == .deniesOnlyPing
        let missing = [.deniesOnlyPing: "+ping", .deniesVote: "+sentinel|is-master-down-by-addr"][peer]
        let sql = """
            INSERT INTO sentinel (node) VALUES ('s:2');
            INSERT INTO sentinel_master (node, name, master, quorum, sentinels, has_quorum) VALUES ('s:1', 'main', 'm:1', 2, 3, ?);
            INSERT INTO sentinel_peer (node, name, peer, down, hello_age_ms) VALUES ('s:1', 'main', 's:2', ?, ?), ('s:1', 'main', 's:3', 1, 0);
            INSERT INTO authentication (origin, target, name, variant, missing) VALUES ('s:1', 's:2', 'main', 'running', ?)
            """
        let helloAge = peer == .monitorsOtherMaster ? 60_000 : 0
        try store.database.write { try $0.execute(sql: sql, arguments: [!isFlagged, isFlagged, helloAge, missing]) }
        let report = try #require(store.read(SentinelReport.all).first)
        #expect(report.votes?.count == (peer.votes ? 2 : 1))
        #expect(report.canLead == peer.votes)
    }

    @Test(
        "a Sentinel has only the votes of peers that it has listed, and that stay",
        arguments: [true, false],
        [1, 2]
    )
    func sentinelsAfterStop(listsPeers: Bool, stoppedCount: Int) throws {
        func node(_ port: Int, info: String) -> NodeSample {
            var node = NodeSample(endpoint: Endpoint(host: "127.0.0.1", port: port), seed: true, state: .answered)
            node.info = InfoText("redis_version:7.2.6\nrun_id:\(String(repeating: "\(port % 10)", count: 40))\n" + info)
            return node
        }
        func entry(_ port: Int, fields: [String: String]) -> SentinelEntry {
            SentinelEntry(fields.merging(["name": "main", "ip": "127.0.0.1", "port": "\(port)"]) { $1 })
        }
        let ports = [26_001, 26_002, 26_003]
        let sentinels = ports.map { port in
            var group = SentinelView.Master(
                entry(9000, fields: ["flags": "master", "quorum": "2", "num-other-sentinels": "2"])
            )
            if listsPeers {
                group.sentinels = ports.filter { $0 != port }.map { entry($0, fields: ["flags": "sentinel"]) }
            }
            var sentinel = node(port, info: "redis_mode:sentinel")
            sentinel.sentinel = SentinelView(masters: [group])
            if !listsPeers { sentinel.sentinel?.refusal = "NOPERM" }
            return sentinel
        }
        let master = node(9000, info: "# Replication\nrole:master\n# Cluster\ncluster_enabled:0")
        let examination = try Examining(SampleCluster()) { $0.nodes = [master] + sentinels }.examination
        let refusal = Gate(examination).evaluateStop(of: sentinels.prefix(stoppedCount).map(\.name)).refusal
        switch refusal {
        case .stop(.noQuorum(let quorum)): #expect(quorum.votes == 1 && listsPeers && stoppedCount == 2)
        case .service(.unexamined(_, state: .noPermission)): #expect(!listsPeers)
        default: #expect(refusal == nil && listsPeers && stoppedCount == 1)
        }
    }

    // MARK: - Restarts

    @Test(
        "a master keeps its keys through a restart only if a regular stop saves them",
        arguments: [("60 1", "default", true), ("60 1", "nosave", false), ("", "save", true), ("", "default", false)]
    )
    func restart(savePoints: String, atShutdown: String, keepsKeys: Bool) throws {
        var cluster = try SampleCluster()
        cluster[9001].keys = 9
        cluster[9001].infoLines = ["used_memory:2000000"]
        let settings = [
            ("port", "9001"), ("appendonly", "no"), ("save", savePoints), ("shutdown-on-sigterm", atShutdown),
        ]
        let examination = try Examining(cluster) { $0.nodes[0].config = ConfigReply(pairs: settings) }.examination
        let obstacles = try column(
            "SELECT obstacle FROM outlook WHERE question = 'restart' AND subject GLOB '*1' AND obstacle NOT NULL",
            in: examination
        )
        #expect(obstacles == (keepsKeys ? [] : ["no_persistence"]))
        #expect(Gate(examination).evaluateRestart(of: "127.0.0.1:9001", keepsFiles: true).mayLoseData != keepsKeys)
    }
}
