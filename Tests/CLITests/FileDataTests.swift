import CommandSupport
import Foundation
import TestSupport
import Testing

/// The logs, data files and ACL files of stopped nodes.
@Suite struct FileDataTests {
    private static let rdb = Array("REDIS0010".utf8) + [0xFF, 1, 2, 3, 4, 5, 6, 7, 8]

    private func write(_ bytes: [UInt8], in cluster: FileClusterDirectory, port: Int, name: String) throws {
        let url = URL(fileURLWithPath: cluster.file(port, name: name))
        try FileManager.default.createDirectory(at: url.deletingLastPathComponent(), withIntermediateDirectories: true)
        try Data(bytes).write(to: url)
    }

    @Test("corrupt AOF and RDB files are found; complete files, truncated ends and RDB files beside an AOF pass")
    func data() async throws {
        try await FileClusterDirectory.with { cluster in
            let set = Array("*3\r\n$3\r\nSET\r\n$1\r\nk\r\n$1\r\nv\r\n".utf8)
            try write(set + set, in: cluster, port: 9001, name: "appendonly.aof")
            try write(set + Array("junk".utf8), in: cluster, port: 9002, name: "appendonly.aof")
            try write(Array(set.dropLast(2)), in: cluster, port: 9003, name: "appendonly.aof")
            try write(Array(Self.rdb.dropLast(4)), in: cluster, port: 9003, name: "dump.rdb")
            try cluster.append(9004, line: "appendonly no")
            try write(Array(Self.rdb.dropLast(4)), in: cluster, port: 9004, name: "dump.rdb")
            let manifest = "file a.1.base.rdb seq 1 type b\nfile a.1.incr.aof seq 1 type i\n"
            try write(Array(manifest.utf8), in: cluster, port: 9005, name: "appendonlydir/appendonly.aof.manifest")
            try write(Self.rdb, in: cluster, port: 9005, name: "appendonlydir/a.1.base.rdb")
            try write(Array(manifest.utf8), in: cluster, port: 9006, name: "appendonlydir/appendonly.aof.manifest")
            try write(Self.rdb, in: cluster, port: 9006, name: "appendonlydir/a.1.base.rdb")
            try write(set, in: cluster, port: 9006, name: "appendonlydir/a.1.incr.aof")
            let (run, report) = try await cluster.scan()
            #expect(run.exit == 1 && report.verdict == "critical")
            #expect(report.subjects(of: "persistence/aof-corrupt") == ["127.0.0.1:9002", "127.0.0.1:9005"])
            #expect(report.subjects(of: "persistence/rdb-corrupt") == ["127.0.0.1:9004"])
            #expect(report.findings.count { $0.severity == "critical" } == 3, "\(report.findings)")
        }
    }

    @Test("two nodes that share a directory are one problem, however many files collide")
    func shared() async throws {
        try await FileClusterDirectory.with { cluster in
            try cluster.append(9002, line: "dir \(cluster.path)/9001")
            let report = try await cluster.scan().report
            #expect(
                report.subjects(of: "persistence/persistence-files-shared") == ["127.0.0.1:9001", "127.0.0.1:9001"]
            )
            #expect(report.subjects(of: "topology/nodes-conf-shared") == ["127.0.0.1:9001"])
            #expect(report.problems.count == 1, "\(report.problems)")
        }
    }

    @Test("servers in one directory may have separate AOF directories", arguments: ["aof", "aof-$port"])
    func aofDirectories(name: String) async throws {
        let options = "--port $port --dbfilename $port.rdb --appendonly yes --appenddirname \(name)"
        let files = ProjectFiles(texts: ["up.sh": "for port in 7001 7002; do redis-server \(options) & done"])
        #expect(try await files.scan().serious == (name == "aof" ? ["persistence/persistence-files-shared"] : []))
    }

    @Test("logs show why a node did not start; a failure before the last start is ignored")
    func logs() async throws {
        try await FileClusterDirectory.with { cluster in
            let head = "7:M 22 Nov 2026 21:28:36.404 #"
            let start = "\(head) oO0OoO0OoO0Oo Redis is starting oO0OoO0OoO0Oo\n"
            for port in 9001...9003 { try cluster.append(port, line: "logfile node.log") }
            try cluster.write(
                9001,
                text: start + "\(head) Redis port number too high. Cluster communication\n",
                to: "node.log"
            )
            try cluster.write(9002, text: "\(head) Redis port number too high.\n" + start, to: "node.log")
            try cluster.write(9003, text: start + "\(head) Fatal: can't update cluster config file.\n", to: "node.log")
            let report = try await cluster.scan().report
            #expect(report.subjects(of: "host/server-ends-at-start") == ["127.0.0.1:9001"])
            #expect(report.subjects(of: "topology/nodes-conf-unwritable") == ["127.0.0.1:9003"])
            #expect(report.findings.count == 2, "\(report.findings)")
            #expect(report.collection.count { $0.collector == "server log" && $0.status == "ok" } == 3)
        }
    }

    @Test("only the end of a 150 MB log is read, and repeated lines are grouped")
    func long() async throws {
        try await FileClusterDirectory.with { cluster in
            try cluster.append(9001, line: "logfile node.log")
            let path = cluster.file(9001, name: "node.log")
            let line =
                "7:S 22 Nov 2026 21:28:36.404 # Unexpected reply to PSYNC from master: -NOAUTH Authentication required.\n"
            let block = Data(String(repeating: line, count: 10_000).utf8)
            _ = FileManager.default.createFile(atPath: path, contents: nil)
            let file = try #require(FileHandle(forWritingAtPath: path))
            for _ in 0..<150 { try file.write(contentsOf: block) }
            try file.close()
            let snapshot = cluster.directory.file("long.rcd")
            let run = try await cluster.doctor("scan", cluster.path, "--save", snapshot)
            #expect(run.exit == 0, "\(run.text)")
            let rows = try await cluster.doctor(
                "query",
                snapshot,
                "SELECT bytes > 150000000 AS big, read_bytes FROM server_log"
            )
            #expect(rows.output.contains("2097152"), "\(rows.output)")
            let events = try await cluster.doctor(
                "query",
                snapshot,
                "SELECT count(*) AS kinds, sum(count) > 10000 AS many FROM log_event"
            )
            #expect(events.output.contains("1      1"), "\(events.output)")
        }
    }

    @Test("a wrong line in an aclfile is named, its passwords are not")
    func acl() async throws {
        try await FileClusterDirectory.with { cluster in
            try cluster.append(9001, line: "aclfile users.acl")
            try cluster.write(9001, text: "user default on >S3cret-one ~* +@all\n# S3cret-two\n", to: "users.acl")
            let snapshot = cluster.directory.file("acl.rcd")
            let run = try await cluster.doctor("scan", cluster.path, "--format", "json", "--save", snapshot)
            let report = try ScanReport(run)
            let finding = try #require(report.findings(of: "config/bad-acl-file").first)
            #expect(finding.message.contains("Line 2 of") && finding.message.contains("users.acl may be invalid"))
            let bytes = try #require(FileManager.default.contents(atPath: snapshot))
            #expect(!run.text.contains("S3cret") && bytes.range(of: Data("S3cret".utf8)) == nil)
        }
    }
}
