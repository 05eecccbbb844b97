import Foundation
import RESP
import TestSupport
import Testing

extension RealClusters {
    /// A restart is yes only if each line is accounted for; `RestartSweepTests` tries all directives.
    @Suite struct AccountedLineTests {
        private func withPair(
            on executable: String = "redis-server",
            _ settings: [String] = [],
            body: (TestCluster) async throws -> Void
        ) async throws {
            try await TestCluster.withDaemons(nodes: 2, executables: [executable]) { _ in
                ["save 3600 1"] + settings
            } body: { group in
                try group[0].writeKeys(count: 50, prefix: "key", replicas: 1)
                try await body(group)
            }
        }

        private func okToStop(_ group: TestCluster) async throws -> ProcessRun {
            try await group.doctor("ok-to-stop", group[0].name, group[1].name)
        }

        @Test(
            "a line that this server would not start with",
            .requires(.server(.redis72)),
            arguments: [
                ("loadmodule /missing/json.so", "no"), ("user app on +@read +@json", "no"),
                ("locale-collate xx_YY.UTF-8", "no"), ("repl-diskless-load flush-before-load", "no"),
                ("dir /missing\ndir {dir}", "no"), ("search-timeout 500", "not_known"),
                ("user app on <old", "not_known"),
                ("proc-title-template {none}", "not_known"), ("bind 127.0.0.1 2001:db8::1", "not_known"),
            ]
        )
        func rejectedLine(edit: String, answer: String) async throws {
            try await withPair(on: ServerExecutable.redis72.realPath) { group in
                try group[1].appendToConfig(
                    "daemonize no\nlogfile \"\"\n" + edit.replacing("{dir}", with: group[1].path)
                )
                try await group.scan().report.expect("restart", is: answer)
                let stop = try await okToStop(group)
                #expect(stop.exit == 1, "\(stop.text)")

                #expect(try await group[1].restartCleanly() == false)
            }
        }

        @Test("the answer names the line that is not accounted for")
        func namedLine() async throws {
            try await withPair { group in
                try group[1].appendToConfig("repl-timeout 1")
                let line = try #require(group[1].directory.read("redis.conf")).count { $0 == "\n" }
                let reason = try await group.scan().report.answers?["restart"]?.reason
                #expect(reason == "the new value of repl-timeout at \(group[1].configFile):\(line) is untested")
            }
        }

        @Test("a module is accounted for while the file loads it as it runs", .requires(.compiler))
        func module() async throws {
            try await withPair(["enable-module-command yes"]) { group in
                let path = try await group.buildModule()
                try group[1].execute("MODULE", "LOAD", path)
                try await group.scan().report.expect("restart", is: "not_known")
                #expect(try await okToStop(group).exit == 1)

                try group[1].appendToConfig("loadmodule \(path)")
                #expect(try await group[1].restartCleanly())
                #expect(try await group[1].syncs(from: group[0]))
                try group[1].appendToConfig("timeout 300")
                try await group.scan().report.expect("restart", is: "yes")

                try FileManager.default.removeItem(atPath: path)
                try await group.scan().report.expect("restart", is: "no", by: "config/refused-by-server")
            }
        }

        @Test("an unknown line that the process has started with is only a note of ok-to-stop")
        func loadedLine() async throws {
            try await withPair(["watchdog-period 0"]) { group in
                let old = Date(timeIntervalSinceNow: -3600)
                try FileManager.default.setAttributes([.modificationDate: old], ofItemAtPath: group[1].configFile)
                try await group.scan().report.expect("restart", is: "not_known")
                let stop = try await okToStop(group)
                #expect(stop.exit == 0, "\(stop.text)")
                #expect(stop.output.contains("watchdog-period"), "\(stop.text)")
            }
        }

        @Test("a user that an empty ACL file lacks, and an unsaved maxclients, are reported")
        func unsavedChanges() async throws {
            try await TestCluster.withDaemons(nodes: 1, settings: { _ in ["save 3600 1"] }) { group in
                try group[0].directory.write("", to: "users.acl")
                try group[0].appendToConfig("aclfile \(group[0].directory.file("users.acl"))")
                group[0].kill()
                let server = group[0].authenticating(as: "default", password: "any")
                try await server.start()
                try server.execute("ACL", "SETUSER", "app", "on", ">secret", "~*", "+@all")
                try server.execute("CONFIG", "SET", "maxclients", "500")

                let report = try await group.scan().report
                report.expect("restart", is: "no")
                #expect(report.findings.contains { $0.message.contains("app") }, "\(report.overview)")
                #expect(
                    report.findings(of: "config/running-differs-from-file").first?.message.hasSuffix("maxclients")
                        == true
                )
            }
        }

        @Test("a server whose aclfile line was removed would lose its users")
        func removedACLFile() async throws {
            try await withPair { group in
                let text = try #require(group[1].directory.read("redis.conf"))
                try group[1].directory.write(
                    "user default on >\(TestCluster.daemonPassword) ~* &* +@all\n",
                    to: "users.acl"
                )
                try group[1].appendToConfig("aclfile \(group[1].directory.file("users.acl"))")
                #expect(try await group[1].restartCleanly())
                #expect(try await group[1].syncs(from: group[0]))
                try await group.scan().report.expect("restart", is: "yes")

                try await wait(for: "an uptime of 3 s") { try Int(group[1].info("uptime_in_seconds") ?? "") ?? 0 >= 3 }
                try group[1].directory.write(text, to: "redis.conf")
                try await group.scan().report.expect("restart", is: "not_known")
                #expect(try await okToStop(group).exit == 1)
            }
        }

        @Test("an event class that the server does not report is no edit, and survives `set`")
        func omittedEvents() async throws {
            try await withPair(["notify-keyspace-events EAn"]) { group in
                try group[0].appendToConfig("# an edit")
                let set = try await group.applyMaintenance("set", "slowlog-max-len", "256")
                #expect(set.exit == 0, "\(set.text)")
                #expect(group[0].directory.read("redis.conf")?.contains(/notify-keyspace-events "?[EAn]{3}/) == true)
            }
        }

        @Test("a cluster node of Redis 8.12 needs its waiver in the file", .built(.redis812))
        func protectedBus() async throws {
            let executables = [ServerExecutable.redis812.realPath]
            try await TestCluster.withDaemons(nodes: 2, topology: .cluster, executables: executables) { _ in
                ["save 3600 1"]
            } body: { group in
                try await group.scan().report.expect("restart", is: "yes")
                let text = try #require(group[1].directory.read("redis.conf"))
                try group[1].directory.write(
                    text.replacing("cluster-bus-port-protected-mode no", with: ""),
                    to: "redis.conf"
                )
                try await group.scan().report.expect("restart", is: "no", by: "config/restart-would-fail")

                #expect(try await group[1].restartCleanly() == false)
            }
        }
    }
}
