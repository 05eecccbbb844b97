import Testing

@testable import ClusterModel

@Suite struct SettingTableTests {
    private func expectation(_ line: String) throws -> String? {
        SettingTable.expectation(of: try #require(ConfigFile(text: line).directives.first))
    }

    @Test(
        "lines that prevent startup",
        arguments: [
            "maxmemory 12parsecs", "maxmemory 2 gb", "maxmemory -1", "repl-timeout 60s", "appendfsync every-sec",
            "appendonly maybe", "port 70000", "save 900", "client-output-buffer-limit replica 256mb 64mb",
            "requirepass two words", "notify-keyspace-events KEQ", "cluster-announce-hostname under_score",
            "unixsocketperm 999", "databases 0", "dbfilename /data/dump.rdb", "proto-max-bulk-len 512k",
            "loglevel notice warning", "bind 10.0.0.1,10.0.0.2", "bind 10.0.0.1:6379", "bind 10.0.0.0/8",
            "replicaof 10.0.0.1:6379", "save 0 1", "cluster-slot-stats-enabled cpu disk",
        ]
    )
    func wrong(line: String) throws { #expect(try expectation(line) != nil) }

    @Test(
        "lines that some version accepts",
        arguments: [
            "maxmemory 1GB", "maxmemory \"\"", "maxmemory-clients 5%", "appendonly \"YES\"", "save \"\"",
            "save 3600 1 300 100", "bind 127.0.0.1 -::1", "requirepass \"two words\"", "loglevel Notice",
            "client-output-buffer-limit normal 0 0 0 slave 256mb 64mb 60", "shutdown-on-sigterm save force",
            "module.setting 1 2 3", "loadmodule /a.so x y", "bind fe80::1%eth0 redis-0.local", "slaveof no one",
            "bind \"127.0.0.1 ::1\"", "save \"900 1\"", "save",
            "slot-migration-max-failover-repl-bytes -1", "cluster-slot-stats-enabled cpu net",
            "cluster-slot-stats-enabled yes",
        ]
    )
    func right(line: String) throws { #expect(try expectation(line) == nil) }
}
