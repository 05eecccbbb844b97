import ClusterModel
import CommandSupport
import Foundation
import TestSupport
import Testing

extension RealClusters {
    /// Running nodes beside the files that they were started with.
    @Suite struct RunningFilesTests {
        private let password = "Only-in-memory-7"

        @Test("unsaved settings, a lost nodes.conf and a takeover are reported until the files are written")
        func differences() async throws {
            let settings = ["logfile node.log", "loglevel notice", "maxmemory 512mb", "slave-priority 90"]
            try await TestCluster.with(settings: settings, examinesHost: true) { cluster in
                let healthy = try await cluster.scan()
                #expect(healthy.report.verdict == "healthy", "\(healthy.report.findings)")

                let shard = try cluster.shards()[0]
                let other = try cluster.shards()[1].master
                try cluster.set("requirepass", to: password)
                try cluster.set("masterauth", to: password, password: password)
                try other.execute("CONFIG", "SET", "maxmemory", "100mb", password: password)
                try other.execute("CONFIG", "SET", "repl-timeout", "61", password: password)
                try other.execute("ACL", "SETUSER", "app", "on", ">\(password)", "~*", "+get", password: password)
                let lost = try cluster.shards(password: password)[2].replicas[0]
                try FileManager.default.removeItem(atPath: "\(lost.path)/nodes.conf")
                let snapshot = cluster.directory.file("differences.rcd")
                let (run, report) = try await cluster.scan(options: "--save", snapshot, password: password)
                #expect(report.subjects(of: "config/running-differs-from-file") == [other.name])
                let message = try #require(report.findings(of: "config/running-differs-from-file").first?.message)
                #expect(message.contains("2 settings") && message.contains("maxmemory, repl-timeout"), "\(message)")
                #expect(report.findings(of: "auth/password-not-persisted").count == 12)
                #expect(report.subjects(of: "auth/acl-not-persisted") == [other.name])
                #expect(report.subjects(of: "topology/nodes-conf-stale") == [lost.name], "\(run.text)")
                // No client uses the new user, so the difference is only a warning.
                #expect(report.serious == [] && !report.findings(of: "auth/acl-users-drift").isEmpty)
                let bytes = try #require(FileManager.default.contents(atPath: snapshot))
                #expect(bytes.range(of: Data(password.utf8)) == nil && !run.text.contains(password))
                let offline = try ScanReport(try await cluster.doctor("scan", snapshot, "--format", "json"))
                #expect(Set(offline.findings.map(\.id)) == Set(report.findings.map(\.id)))

                for member in cluster.members {
                    try member.execute("CLUSTER", "SAVECONFIG", password: password)
                    try member.execute("CONFIG", "REWRITE", password: password)
                }
                try other.ask("ACL", "DELUSER", "app", password: password)
                try other.execute("CONFIG", "REWRITE", password: password)
                try other.execute("CONFIG", "SET", "maxmemory", "512mb", password: password)
                try other.execute("CONFIG", "SET", "repl-timeout", "60", password: password)
                try other.execute("CONFIG", "REWRITE", password: password)
                try shard.replicas[0].execute("CLUSTER", "FAILOVER", "TAKEOVER", password: password)
                try await wait(for: "the old master to follow") {
                    try cluster.linkStatus(of: shard.master, password: password) == "up"
                }
                let after = try await cluster.scan(password: password)
                #expect(after.report.findings.isEmpty, "\(after.report.findings)")
            }
        }

        @Test("with a directory and a node, copied files match by node ID, and files identify a stopped node")
        func together() async throws {
            try await TestCluster.with(
                nodeTimeout: 2_000,
                settings: ["logfile node.log", "loglevel notice"],
                examinesHost: true
            ) { cluster in
                let replica = try cluster.replicas()[0]
                replica.kill()
                try await wait(for: "the others to notice") {
                    try cluster.view(of: cluster.members[0] == replica ? cluster.members[1] : cluster.members[0])
                        .nodes.contains { $0.endpoint == replica.endpoint && $0.flags.contains(.fail) }
                }
                try replica.directory.write("not an RDB file", to: "dump.rdb")

                let copies = cluster.directory.file("copies")
                try FileManager.default.createDirectory(atPath: copies, withIntermediateDirectories: true)
                for (index, member) in cluster.members.enumerated() {
                    // Copied under other names, as from other hosts, and with the port taken away.
                    try FileManager.default.copyItem(atPath: member.path, toPath: "\(copies)/node\(index)")
                    try Data("cluster-enabled yes\nport 7000\nmaxmemory \(index)mb\n".utf8)
                        .write(to: URL(fileURLWithPath: "\(copies)/node\(index)/redis.conf"))
                }
                let alive = try #require(cluster.members.first { $0 != replica })
                let snapshot = cluster.directory.file("copies.rcd")
                _ = try await cluster.doctor("scan", copies, alive.name, "--no-host", "--save", snapshot)
                let pairs = try await cluster.doctor(
                    "query",
                    snapshot,
                    "SELECT node || ' ' || substr(origin, -16) AS pair FROM runs_from WHERE read = 1 ORDER BY node"
                )
                for (index, member) in cluster.members.enumerated() where member != replica {
                    #expect(pairs.output.contains("\(member.name) node\(index)/redis.conf"), "\(pairs.output)")
                }

                let (_, report) = try await cluster.scan(from: [cluster.directory.path, alive.name])
                #expect(report.subjects(of: "persistence/rdb-corrupt").contains(replica.name), "\(report.overview)")
                #expect(report.findings(of: "topology/replica-node-down").count == 1)
            }
        }

        @Test("a named file is matched to a server that has other mounts than rcdoctor", .requires(.root))
        func otherMounts() async throws {
            try await TestCluster.with(settings: ["maxmemory 512mb"], examinesHost: true) { cluster in
                let node = cluster.members[0]
                try node.execute("CONFIG", "SET", "maxmemory", "100mb")
                let scan = [try BuiltBinary.path(), "scan", node.name, cluster.directory.path, "--format", "json"]
                let run = try await ProcessRun.start(
                    "unshare",
                    arguments: ["--mount"] + scan,
                    environment: cluster.directory.environment
                ).end()
                let messages = try ScanReport(run).findings(of: "config/running-differs-from-file").map(\.message)
                #expect(messages.map { $0.hasSuffix("in 1 setting: maxmemory") } == [true], "\(run.text)")
            }
        }

        @Test("a node that is not there is refused, whatever directory is named beside it")
        func refused() async throws {
            try await FileClusterDirectory.with { cluster in
                let empty = cluster.directory.file("empty")
                try FileManager.default.createDirectory(atPath: empty, withIntermediateDirectories: true)
                let none = try await cluster.doctor("scan", empty, "127.0.0.1:1")
                #expect(none.exit == 69 && none.errors.contains("no config file under \(empty)"), "\(none.text)")
                let lost = try await cluster.doctor("scan", cluster.path, "127.0.0.1:1")
                #expect(lost.exit == 69 && lost.errors.contains("127.0.0.1:1"), "\(lost.text)")
            }
        }
    }
}
