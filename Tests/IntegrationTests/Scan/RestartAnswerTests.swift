import Foundation
import RESP
import TestSupport
import Testing

extension RealClusters {
    /// Each test scans, then restarts the server, and compares what happens with the answer.
    @Suite struct RestartAnswerTests {
        private func withPair(_ settings: [String], body: (TestCluster) async throws -> Void) async throws {
            try await TestCluster.withDaemons(nodes: 2, settings: { _ in settings }) { group in
                try group[0].writeKeys(count: 50, prefix: "key", replicas: 1)
                try await body(group)
            }
        }

        /// Uptime is in whole seconds, so an edit in a server's first seconds can't be told from one before its start.
        private func rename(_ command: String, inFileOf group: TestCluster) async throws {
            try await wait(for: "an uptime of 5 s") { try Int(group[0].info("uptime_in_seconds") ?? "") ?? 0 >= 5 }
            try group[0].appendToConfig("rename-command \(command) \"\"")
        }

        @Test("a sound pair comes back with its keys", arguments: ["save 3600 1", "appendonly yes"])
        func sound(persistence: String) async throws {
            try await withPair([persistence]) { group in
                let report = try await group.scan().report
                for question in ["clients", "failover", "restart"] { report.expect(question, is: "yes") }

                for server in group.members { #expect(try await server.restartCleanly()) }
                #expect(try await group[1].syncs(from: group[0]))
                #expect(try group[0].keyCount() == 50)
                #expect(try group[0].write() == "OK")
            }
        }

        @Test("without the files the answer is not known, and the exit status is 0")
        func unreadFiles() async throws {
            try await withPair(["save 3600 1"]) { group in
                let (run, report) = try await group.scan(options: "--no-host")
                report.expect("restart", is: "not_known")
                #expect(report.answers?["restart"]?.reason == "the config files were not read (add --ssh)")
                #expect(run.exit == 0)
            }
        }

        @Test(
            "a master that would load another file than the one with its keys",
            arguments: [
                (["save 3600 1"], "appendonly yes"), (["appendonly yes"], "appendonly no"),
                (["save 3600 1"], "dbfilename other.rdb"), (["save 3600 1"], "dir {dir}/other"),
            ]
        )
        func otherDataFile(settings: [String], edit: String) async throws {
            try await withPair(settings) { group in
                mkdir(group[0].directory.file("other"), 0o700)
                try group[0].appendToConfig(edit.replacing("{dir}", with: group[0].path))
                try await group.scan().report.expect("restart", is: "no", by: "persistence/restart-loses-keys")

                #expect(try await group[0].restartCleanly())
                #expect(try group[0].keyCount() == 0)
            }
        }

        @Test("a dir that was edited in place, to a directory that looks the same")
        func similarDirectory() async throws {
            try await withPair(["save 3600 1"]) { group in
                let other = group.directory.file("other")
                let text = try #require(group[0].directory.read("redis.conf"))
                try group[0].directory.write(
                    text.replacing("dir \(group[0].path)", with: "dir \(other)"),
                    to: "redis.conf"
                )
                try #require(try await group.shell("cp -a \(group[0].path) \(other)").exit == 0)
                try await group.scan().report.expect("restart", is: "no", by: "persistence/restart-loses-keys")
            }
        }

        @Test(
            "a server without persistence is a warning, and a notice if it is a cache",
            arguments: [("noeviction", "warning"), ("allkeys-lru", "notice")]
        )
        func noPersistence(policy: String, severity: String) async throws {
            try await TestCluster.withDaemons(nodes: 1, settings: { _ in ["maxmemory-policy \(policy)"] }) { group in
                try group[0].writeKeys(count: 50, prefix: "key")
                let defaults = ["XDG_CONFIG_HOME": group.directory.path]
                let report = try ScanReport(
                    try await group.doctor(["scan", group[0].name, "--json"], environment: defaults)
                )
                report.expect("failover", is: "not_applicable")
                report.expect("restart", is: "no", by: "persistence/no-persistence-in-shard")
                #expect(report.findings(of: "persistence/no-persistence-in-shard").map(\.severity) == [severity])

                #expect(try await group[0].restartCleanly())
                #expect(try group[0].keyCount() == 0)
            }
        }

        @Test(
            "a server that would not start",
            arguments: ["logfile {dir}/gone/redis.log", "bind 127.0.0.1 192.0.2.1", "aclfile {dir}/gone.acl"]
        )
        func cannotStart(edit: String) async throws {
            try await withPair(["save 3600 1"]) { group in
                try group[1].appendToConfig(
                    "daemonize no\nlogfile \"\"\n" + edit.replacing("{dir}", with: group[1].path)
                )
                try await group.scan().report.expect("restart", is: "no")
                #expect(try await group.doctor("ok-to-stop", group[0].name, group[1].name).exit == 1)

                #expect(try await group[1].restartCleanly() == false)
            }
        }

        @Test("a replica whose REPLICAOF was never saved comes back as a master")
        func unsavedRole() async throws {
            try await TestCluster.withDaemons(nodes: 2, topology: .unconnected, settings: { _ in ["save 3600 1"] }) {
                group in
                try group[1].execute("REPLICAOF", "127.0.0.1", "\(group[0].port)")
                #expect(try await group[1].syncs(from: group[0]))
                try await group.scan().report.expect("restart", is: "no", by: "config/restart-would-fail")

                #expect(try await group[1].restartCleanly())
                #expect(try group[1].info("role") == "master")
            }
        }

        @Test(
            "a master that would reject its clients",
            arguments: [
                ("maxmemory 512", "OOM"), ("min-replicas-to-write 2", "NOREPLICAS"),
                ("user default on >\(TestCluster.daemonPassword) ~* &* +@all -@write", "NOPERM"),
            ]
        )
        func rejectsClients(edit: String, error: String) async throws {
            try await withPair(["save 3600 1"]) { group in
                try group[0].appendToConfig(edit)
                try await group.scan().report.expect("restart", is: "no")

                #expect(try await group[0].restartCleanly())
                #expect(try group[0].write() == error)
            }
        }

        @Test("a replica whose file has an old masterauth")
        func savedPassword() async throws {
            try await withPair(["save 3600 1"]) { group in
                try group[1].appendToConfig("masterauth former-pass")
                try await group.scan().report.expect("restart", is: "no", by: "auth/password-not-persisted")

                #expect(try await group[1].restartCleanly())
                #expect(try await group[1].syncs(from: group[0]) == false)
            }
        }

        @Test("a saved change is not known to last if the command line may override it")
        func commandLine() async throws {
            try await TestCluster.withDaemons(nodes: 1, settings: { _ in ["save 3600 1"] }) { group in
                let server = group[0].starting(with: ["--maxmemory", "1"])
                #expect(try await server.restartCleanly())
                try server.execute("CONFIG", "SET", "maxmemory", "0")
                try server.execute("CONFIG", "REWRITE")
                try await group.scan().report.expect("restart", is: "not_known")

                #expect(try await server.restartCleanly())
                #expect(try server.write() == "OOM")
            }
        }

        @Test(
            "a new rename-command matters if the command is in use",
            arguments: [("SET", "not_known", "ERR"), ("FLUSHALL", "yes", "OK")]
        )
        func renamedCommand(command: String, answer: String, reply: String) async throws {
            try await withPair(["save 3600 1"]) { group in
                #expect(try group[0].write() == "OK")
                try await rename(command, inFileOf: group)
                try await group.scan().report.expect("restart", is: answer)

                #expect(try await group[0].restartCleanly())
                #expect(try group[0].write() == reply)
            }
        }

        @Test("a master whose file removes PSYNC")
        func renamedSync() async throws {
            try await withPair(["save 3600 1"]) { group in
                try await rename("PSYNC", inFileOf: group)
                try await group.scan().report.expect("restart", is: "no", by: "config/restart-would-fail")

                #expect(try await group[0].restartCleanly())
                #expect(try group[0].ask("PSYNC", "?", "-1").error?.code == "ERR")
            }
        }

        @Test("a relative dir hides whether CONFIG SET has moved the data")
        func relativeDirectory() async throws {
            let settings = ["save 3600 1", "enable-protected-configs yes", "dir ./"]
            try await TestCluster.withDaemons(nodes: 1, settings: { _ in settings }) { group in
                let other = group[0].directory.file("other")
                mkdir(other, 0o700)
                try group[0].execute("CONFIG", "SET", "dir", other)
                try group[0].writeKeys(count: 50, prefix: "key")
                try await group.scan().report.expect("restart", is: "not_known")

                #expect(try await group[0].restartCleanly())
                #expect(try group[0].keyCount() == 0)
            }
        }

        @Test("the files of a server that has only a Unix socket are read", arguments: [false, true])
        func onlySocket(losesKeys: Bool) async throws {
            let settings = ["save 3600 1", "unixsocket s"]
            try await TestCluster.withDaemons(nodes: 1, settings: { _ in settings }) { group in
                try group[0].writeKeys(count: 50, prefix: "key")
                try group[0].execute("CONFIG", "SET", "port", "0")
                if losesKeys { try group[0].appendToConfig("appendonly yes") }
                let report = try ScanReport(try await group.doctor(["scan", group[0].directory.file("s"), "--json"]))
                // The file would open a port again, which another process may have taken.
                report.expect("restart", is: losesKeys ? "no" : "not_known")
                #expect(report.findings(of: "auth/default-user-open-and-exposed").isEmpty)

                #expect(try await group[0].restartCleanly())
                #expect(try group[0].keyCount() == (losesKeys ? 0 : 50))
            }
        }

        @Test("a difference without a consequence is a notice, and the answer stays yes")
        func harmlessDifference() async throws {
            try await withPair(["save 3600 1"]) { group in
                try group[0].appendToConfig("tcp-keepalive 60\nmaxmemory 1gb")
                let report = try await group.scan().report
                report.expect("restart", is: "yes")
                #expect(report.findings(of: "config/running-differs-from-file").map(\.severity) == ["notice"])

                #expect(try await group[0].restartCleanly())
                #expect(try group[0].keyCount() == 50)
                #expect(try group[0].write() == "OK")
            }
        }
    }
}
