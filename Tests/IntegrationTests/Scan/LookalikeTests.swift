import ClusterModel
import Examination
import Facts
import GRDB
import Nodes
import TestSupport
import Testing

/// States in which a total, an age or a port suggests something else than what is happening.
@Suite(.scheduled) struct LookalikeTests {
    private let syncRules = ["replication/full-sync-loop", "replication/replica-sync-frozen"]

    @Test("a restarted replica that waits for its sixth full sync is neither in a loop nor frozen")
    func repeatedRestarts() async throws {
        try await TestCluster.withDaemons(nodes: 2, settings: { _ in ["appendonly yes"] }) { cluster in
            let (master, replica) = (cluster[0], cluster[1])
            try master.writeKeys(count: 100, prefix: "key")
            try master.execute("CONFIG", "SET", "repl-diskless-sync-delay", "0")
            try await wait(for: "five full syncs") {
                guard try replica.info("master_link_status") == "up" else { return false }
                if try master.info("sync_full").flatMap({ Int($0) }) ?? 0 >= 5 { return true }
                replica.kill()
                try await replica.start()
                return false
            }
            try master.execute("CONFIG", "SET", "repl-diskless-sync-delay", "600")
            replica.kill()
            try await replica.start()
            try await wait(for: "the sixth sync") { try master.info("slave0")?.contains("wait_bgsave") == true }
            let report = try await cluster.scan().report
            #expect(
                report.findings.allSatisfy { !syncRules.contains($0.rule) || $0.severity == "notice" },
                "\(report.overview)"
            )
        }
    }

    @Test("a replica that has been loading its RDB file for 30 seconds is not frozen")
    func longLoading() async throws {
        try await TestCluster.withDaemons(nodes: 2) { cluster in
            let (master, replica) = (cluster[0], cluster[1])
            try replica.execute("REPLICAOF", "NO", "ONE")
            try replica.execute("CONFIG", "SET", "key-load-delay", "50000")
            try replica.execute("CONFIG", "SET", "loading-process-events-interval-bytes", "1024")
            try master.execute("CONFIG", "SET", "rdbcompression", "no")
            try master.writeKeys(count: 5_000, prefix: "key", size: 1_024)
            try replica.execute("REPLICAOF", "127.0.0.1", "\(master.port)")
            try await wait(for: "30 seconds of loading", every: .seconds(1)) {
                try replica.info("master_sync_last_io_seconds_ago").flatMap { Int($0) } ?? 0 >= 30
            }
            let report = try await cluster.scan().report
            #expect(report.subjects(of: "persistence/loading-long") == [replica.name], "\(report.overview)")
            #expect(report.findings.allSatisfy { !syncRules.contains($0.rule) }, "\(report.overview)")
        }
    }

    @Test("a watch remembers the errors that it has seen after they have stopped, and not the earlier ones")
    func watchedErrors() async throws {
        try await TestServer.with { server in
            let watch = WatchState()
            func watchedCount() async throws -> Int? {
                var sources = Sources(seeds: [server.endpoint], access: ClusterAccess(timeout: BusyHost.timeout))
                sources.examinesHost = false
                sources.watch = WatchContext(state: watch)
                let examination = try await Examiner(rules: [], toolVersion: "test").examine(sources)
                let sql = "SELECT watched_difference FROM rate WHERE name = 'errorstat_WRONGTYPE' AND difference = 0"
                return try examination.store.read { try Int.fetchOne($0, sql: sql) }
            }
            try server.askAll([["SET", "text", "1"]] + Array(repeating: ["LLEN", "text"], count: 50))
            #expect(try await watchedCount() == nil)
            try server.askAll(Array(repeating: ["LLEN", "text"], count: 3))
            try await wait(for: "a scan without new errors") { try await watchedCount() == 3 }
        }
    }

    @Test("an unknown replica is reported although it has the port of a member")
    func strangerWithSamePort() async throws {
        try await TestCluster.with { cluster in
            let shard = try #require(try cluster.shards().first)
            let port = try #require(shard.replicas.first).port
            try await TestServer.with { stranger in
                try stranger.execute("CONFIG", "SET", "replica-announce-ip", "127.0.0.9")
                try stranger.execute("CONFIG", "SET", "replica-announce-port", "\(port)")
                try stranger.execute("REPLICAOF", "127.0.0.1", "\(shard.master.port)")
                let rule = "replication/rogue-replica"
                let report = try await cluster.scan { !$0.findings(of: rule).isEmpty }
                #expect(report.findings(of: rule).map { $0.message.hasPrefix("127.0.0.9:\(port) ") } == [true])
            }
        }
    }
}
