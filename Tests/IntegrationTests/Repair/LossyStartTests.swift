import Foundation
import RESP
import TestSupport
import Testing

extension RealClusters {
    /// Servers whose next start would not load all that their files hold.
    @Suite struct LossyStartTests {
        private static let rule = "persistence/start-skips-transactions"
        private static let keyCount = 40

        /// A master and its replica, with transactions in their AOFs, and without a default user.
        private func withTransactions(
            on executable: ServerExecutable,
            defaultUser: String = "off",
            body: (TestCluster, _ master: TestServer, _ replica: TestServer) async throws -> Void
        ) async throws {
            let user = "user app on >\(TestCluster.daemonPassword) ~* &* +@all"
            try await TestCluster.withDaemons(nodes: 2, executables: [executable.realPath]) { _ in
                ["appendonly yes", "masteruser app", user]
            } body: { group in
                let servers = group.members.map { $0.authenticating(as: "app") }
                for server in servers {
                    try server.appendToConfig("user default \(defaultUser)")
                    #expect(try await server.restartCleanly())
                }
                #expect(try await servers[1].syncs(from: servers[0]))
                try await servers[1].waitForAOF()
                let sets = (0..<Self.keyCount).map { ["SET", "key\($0)", "value"] }
                try servers[0].write([["MULTI"]] + sets + [["EXEC"]])
                try await body(group, servers[0], servers[1])
            }
        }

        @Test(
            "a release that skips transactions gets a no, until the advice is followed",
            .requires(.server(.redis72), .server(.valkey91), .server(.redis88)),
            arguments: [(ServerExecutable.redis72, true), (.valkey91, true), (.redis88, false)]
        )
        func running(executable: ServerExecutable, hasBug: Bool) async throws {
            try await withTransactions(on: executable) { group, master, _ in
                let report = try await group.scan(options: "--user", "app").report
                report.expect("restart", is: hasBug ? "no" : "yes", by: hasBug ? Self.rule : nil)
                if hasBug {
                    try await group.pasteAdvice(of: Self.rule, in: report)
                    try await group.scan(options: "--user", "app").report.expect("restart", is: "yes")
                }
                #expect(try await master.restartCleanly())
                #expect(try master.keyCount() == Self.keyCount)
            }
        }

        @Test("a crashed master is started only once it would load its transactions", .requires(.server(.redis72)))
        func crashed() async throws {
            try await withTransactions(on: .redis72) { group, master, replica in
                master.kill()
                let command = ["fix"] + group.names + ["--user", "app", "--apply", "--yes"]
                let held = try await group.doctor(command)
                #expect(master.processID == nil, "\(held.text)")
                #expect(!held.nextStep.contains("--allow destructive"), "\(held.text)")
                let edit = try #require(
                    held.output.split(separator: "\n").first { $0.contains("sed -i") },
                    "\(held.text)"
                )
                #expect(try await group.shell(String(edit)).exit == 0)

                let fix = try await group.doctor(command)
                #expect(try master.keyCount() == Self.keyCount, "\(fix.text)")
                #expect(try await replica.syncs(from: master))
                #expect(try replica.keyCount() == Self.keyCount)
            }
        }

        @Test(
            "an AOF that continues that of the replica is no proof if the master would skip a part",
            .requires(.server(.redis72)),
            arguments: ["~* +@all -@dangerous", "~* +@read +@write", "%W~* +@all"]
        )
        func restrictedDefaultUser(rules: String) async throws {
            try await withTransactions(on: .redis72, defaultUser: "on >other \(rules)") { group, master, replica in
                let copy = "redis.call('RESTORE', KEYS[2], 0, redis.call('DUMP', KEYS[1])) redis.call('INCR', KEYS[3])"
                try master.write([["EVAL", copy, "3", "key0", "restored", "counter"]])
                master.kill()
                let fix = try await group.doctor(["fix"] + group.names + ["--user", "app", "--apply", "--yes"])
                #expect(try replica.keyCount() == Self.keyCount + 2, "\(fix.text)")
                #expect(try !master.isRunning || master.keyCount() == Self.keyCount + 2, "\(fix.text)")
            }
        }

        /// A server that has loaded 10 keys by preload-file, and has got 10 more since.
        private func withPreload(isInFile: Bool, body: (TestCluster) async throws -> Void) async throws {
            try await TestCluster.withDaemons(nodes: 1, executables: [ServerExecutable.redis810.realPath]) { _ in
                ["appendonly yes"]
            } body: { group in
                try group[0].writeKeys(count: 10, prefix: "old")
                try group[0].save()
                let value = "rdb:" + group[0].directory.file("dump.rdb")
                if isInFile { try group[0].appendToConfig("preload-file \(value)") }
                #expect(try await group[0].starting(with: isInFile ? [] : ["--preload-file", value]).restartCleanly())
                try group[0].writeKeys(count: 10, prefix: "new")
                try await body(group)
            }
        }

        @Test("preload-file in the file is a no, and keeps `fix` from starting the server", .built(.redis810))
        func preloadInFile() async throws {
            try await withPreload(isInFile: true) { group in
                let report = try await group.scan().report
                report.expect("restart", is: "no", by: "persistence/preload-file")
                group[0].kill()
                let held = try await group.doctorOnAll("fix", "--apply", "--yes")
                #expect(group[0].processID == nil, "\(held.text)")

                try await group.pasteAdvice(of: "persistence/preload-file", in: report)
                let fix = try await group.doctorOnAll("fix", "--apply", "--yes")
                #expect(try group[0].keyCount() == 20, "\(fix.text)")
            }
        }

        @Test("`set` never saves the option --preload-file", .built(.redis810), arguments: [true, false])
        func preloadAsOption(readsFiles: Bool) async throws {
            try await withPreload(isInFile: false) { group in
                let command = ["set", group[0].name, "slowlog-max-len", "256", "--apply", "--yes"]
                let set = try await group.doctor(command + (readsFiles ? [] : ["--no-host"]))
                #expect((set.exit == 0) == readsFiles, "\(set.text)")

                #expect(try await group[0].restartCleanly())
                #expect(try group[0].keyCount() == 20)
                #expect(
                    try group[0].ask("CONFIG", "GET", "slowlog-max-len").array?.last?.string
                        == (readsFiles ? "256" : "128")
                )
            }
        }
    }
}
