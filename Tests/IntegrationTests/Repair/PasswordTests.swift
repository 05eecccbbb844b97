import Foundation
import RESP
import TestSupport
import Testing

private let old = TestCluster.daemonPassword
private let new = "n3w-secret"

extension RealClusters {
    @Suite struct PasswordTests {
        @Test("a rotation in a cluster causes no client error, and survives a failover and restarts")
        func cluster() async throws {
            try await TestCluster.withDaemons(nodes: 6, topology: .cluster) { cluster in
                let writer = RetryingWriter(to: cluster[0], prefix: "{b}")
                defer { writer.stop() }
                let dryRun = try await cluster.password()
                #expect(dryRun.exit == 1, "\(dryRun.text)")
                #expect(try cluster.count(accepting: new) == 0)
                let json = try await cluster.password("--json")
                let rotation = try await cluster.follow(dryRun)
                writer.stop()
                #expect(writer.failureCount == 0)
                #expect(!writer.acknowledged.isEmpty)
                #expect(try await cluster.password().exit == 0, "a second run has nothing to do")

                let retirement = try await cluster.follow(rotation)
                try await cluster.expectNoSecrets(in: [dryRun, json, rotation, retirement])
                try cluster[3].execute("CLUSTER", "FAILOVER", password: new)
                try await wait(for: "the failover") { try cluster[3].info("role", password: new) == "master" }
                try await cluster.expectOnlyNewPasswordAfterRestart()
            }
        }

        @Test("a rotation under Sentinel causes no client error", arguments: ServerExecutable.sample)
        func sentinel(server: ServerExecutable) async throws {
            try await TestCluster.withDaemons(
                nodes: 2,
                topology: .replication(sentinels: 3),
                executables: [server.path]
            ) { group in
                let writer = RetryingWriter(to: group[0])
                defer { writer.stop() }
                let rotation = try await group.applyPassword()
                writer.stop()
                #expect(writer.failureCount == 0)
                #expect(!writer.acknowledged.isEmpty)
                try await group.follow(rotation)
                try await group.expectOnlyNewPasswordAfterRestart()
                try await group.expectSentinelFailover()
            }
        }

        @Test(
            "a killed rotation is resumed, also if a server has restarted",
            arguments: [
                (TestCluster.Topology.replication(sentinels: 1), 2), (.replication(sentinels: 1), 4),
                (.replication(sentinels: 1), 6), (.cluster, 12), (.cluster, 18),
            ]
        )
        func interrupted(topology: TestCluster.Topology, steps: Int) async throws {
            try await TestCluster.withDaemons(nodes: topology == .cluster ? 6 : 2, topology: topology) { group in
                let writer = RetryingWriter(to: group[0], prefix: "{b}")
                defer { writer.stop() }
                // Two lines open the journal, and each step has three.
                let killed = try await group.password("--apply", "--yes", dyingAfter: 2 + 3 * steps)
                try #require(killed.exit != 0, "\(killed.text)")
                try await group.restart(group.members.suffix(1), password: old)

                for other in ["mistyped", old] {
                    let file = try group.file("other", holding: other)
                    let refused = try await group.doctor("password", "--resume", "--new-password-file", file, "--yes")
                    #expect(refused.text.contains("is not the one that this change has set"), "\(refused.text)")
                }
                let resumed = try await group.follow(try await group.doctor("fix", "--resume"))
                writer.stop()
                #expect(writer.failureCount == 0)
                try await group.follow(resumed)
                try await group.expectOnlyNewPasswordAfterRestart()
                if topology != .cluster { try await group.expectSentinelFailover() }
            }
        }

        @Test("a killed retirement is resumed, although one server rejects rcdoctor's password")
        func interruptedRetirement() async throws {
            try await TestCluster.withDaemons(nodes: 2) { group in
                try await group.applyPassword()
                _ = try await group.password("--retire", "--apply", "--yes", dyingAfter: 11)
                try #require(try group.count(accepting: old) == 1)
                try await group.follow(try await group.doctor("fix", "--resume"))
                try await group.expectOnlyNewPasswordAfterRestart()
            }
        }

        @Test("both runs are undone, but only in reverse order")
        func undo() async throws {
            try await TestCluster.withDaemons(nodes: 2, topology: .replication(sentinels: 1)) { group in
                let rotation = try await group.applyPassword()
                let retirement = try await group.follow(rotation)
                let file = try group.file("old", holding: old)
                let undoRotation = try rotation.undoCommand() + " --old-password-file \(file)"
                let early = try await group.shell(undoRotation)
                #expect(early.text.contains("undo that removal first"), "\(early.text)")

                try await group.succeed(try retirement.undoCommand().replacing("FILE", with: file))
                #expect(try group.count(accepting: old) == 2)
                try await group.succeed(undoRotation)
                try await group.restart(group.members, password: old)
                #expect(try group.count(accepting: new) == 0)
                #expect(group.sentinels[0].unquotedConfig.contains("auth-pass main \(old)"))
            }
        }

        @Test("the printed undo needs no file with the old password, and the new one may have quotes")
        func printedUndo() async throws {
            try await TestCluster.withDaemons(nodes: 2) { group in
                let odd = #" a "b' \c "#
                let rotation = try await group.password("--apply", "--yes", to: odd)
                try await group.restart([group[1]], password: old)
                #expect(try group.count(accepting: odd) == 2, "\(rotation.text)")
                try await group.succeed(try rotation.undoCommand())
                try await group.restart(group.members, password: old)
                #expect(try group.count(accepting: odd) == 0)
            }
        }

        @Test("a third password survives, even a second --retire", arguments: ServerExecutable.sample)
        func thirdPassword(server: ServerExecutable) async throws {
            try await TestCluster.withDaemons(nodes: 2, executables: [server.path]) { group in
                for server in group.members { try server.execute("ACL", "SETUSER", "default", ">third") }
                let retirement = try await group.follow(try await group.applyPassword())
                let again = try await group.password("--retire", "--apply", "--yes")
                #expect(again.text.contains("can't identify the old one"), "\(again.text)")
                try await group.expectNoSecrets(in: [retirement])
                try await group.expectOnlyNewPasswordAfterRestart()
                #expect(try group.count(accepting: "third") == 2)
            }
        }

        @Test("--for changes a user of an aclfile, and leaves the Sentinels of another user alone")
        func aclFile() async throws {
            try await TestCluster.withDaemons(nodes: 2, topology: .replication(sentinels: 1)) { group in
                for server in group.members {
                    let users = "user default on >\(old) ~* &* +@all\nuser repl on >former +psync +replconf +ping\n"
                    try server.directory.write(users, to: "users.acl")
                    try server.appendToConfig("aclfile \(server.path)/users.acl\nmasteruser repl\nmasterauth former")
                }
                try await group.restart(group.members, password: old)
                let rotation = try await group.applyPassword("--for", "repl")
                #expect(!rotation.text.contains("auth-pass"))
                try await group.follow(rotation)
                try await group.restart(group.members, password: old)
                #expect(try group.count(accepting: new, for: "repl") == 2)
                #expect(try group.count(accepting: "former", for: "repl") == 0)
            }
        }

        @Test(
            "a first password reaches replicas and Sentinels before it is required",
            arguments: ServerExecutable.sample
        )
        func firstPassword(server: ServerExecutable) async throws {
            try await TestCluster.withDaemons(
                nodes: 2,
                topology: .replication(sentinels: 1),
                executables: [server.path]
            ) { group in
                for server in group.members {
                    try server.askAll([
                        ["CONFIG", "SET", "masterauth", ""], ["CONFIG", "SET", "requirepass", ""],
                        ["CONFIG", "REWRITE"],
                    ])
                }
                try group.sentinels[0].execute("SENTINEL", "SET", "main", "auth-pass", "")
                let file = try group.file("new", holding: new)
                let anonymous = "unset REDISCLI_AUTH; "
                let command = "rcdoctor password \(group.sentinels[0].name) --new-password-file \(file) --apply --yes"
                let first = try await group.succeed(anonymous + command)
                #expect(first.text.contains("new connections without the password will be refused"))
                try await group.succeed(anonymous + first.undoCommand())
                #expect(try group.count(accepting: "anything") == 2)

                // The first eight steps change and save only what the replicas and the Sentinel send.
                _ = try await group.shell(anonymous + "RCDOCTOR_TEST_DIE_AFTER=26 " + command)
                try await group.restart([group[1]], password: new)
                #expect(try group.count(accepting: "anything") == 2)
                try await group.succeed(anonymous + "rcdoctor password --resume --new-password-file \(file) --yes")
                try await group.expectOnlyNewPasswordAfterRestart()
                try await group.expectSentinelFailover()
            }
        }

        @Test("only the group of the target changes if a Sentinel monitors several")
        func severalGroups() async throws {
            try await TestCluster.withDaemons(nodes: 2, topology: .replication(sentinels: 1)) { group in
                try await TestServer.with { other in
                    try group.sentinels[0].execute("SENTINEL", "MONITOR", "other", "127.0.0.1", "\(other.port)", "1")
                    try await group.expectRefusal("several masters")
                    let rotation = try await group.applyPassword(group[0].name)
                    #expect(try group.count(accepting: new) == 2)
                    #expect(!rotation.text.contains("SET other"))
                    #expect(try other.ask("PING").string == "PONG")
                }
            }
        }

        @Test("an unusable password, an unknown user, or a stopped member changes nothing")
        func refusals() async throws {
            try await TestCluster.withDaemons(nodes: 2, topology: .replication(sentinels: 1)) { group in
                for text in ["", "two\nlines"] { #expect(try await group.password(to: text).exit == 64) }
                #expect(try await group.password(to: "two words").text.contains("spaces or quotes"))
                try await group.expectRefusal("missing or disabled", options: "--for", "nobody")
                group[1].kill()
                try await group.expectRefusal("needs every member")
                #expect(try !group[0].ask("AUTH", new).isOK)
            }
        }

        @Test("--retire is refused while a link uses the old password, now or after a restart")
        func retirementRefusals() async throws {
            try await TestCluster.withDaemons(nodes: 2, topology: .replication(sentinels: 1)) { group in
                try await group.expectRefusal("without --retire", options: "--retire")
                try await group.applyPassword()
                let setbacks: [() throws -> Void] = [
                    { try group[0].execute("CONFIG", "SET", "masterauth", old) },
                    { try group[1].appendToConfig("masterauth \(old)") },
                    { try group.sentinels[0].execute("SENTINEL", "SET", "main", "auth-pass", old) },
                ]
                for setback in setbacks {
                    try setback()
                    try await group.expectRefusal("without --retire", options: "--retire")
                    try await group.applyPassword()
                }
                try group[1].appendToConfig("include \(try group.file("auth.conf", holding: "masterauth \(old)"))")
                try await group.expectRefusal("included file", options: "--retire")
                #expect(try group.count(accepting: old) == 2)
            }
        }

        @Test("--retire is refused for a server without a config file")
        func withoutFile() async throws {
            try await TestCluster.withDaemons(nodes: 1) { group in
                group[0].kill()
                try await group.start(
                    group[0],
                    arguments: "--port \(group[0].port) --bind 127.0.0.1 --requirepass \(old)"
                )
                try await group.applyPassword()
                try await group.expectRefusal("A restart would undo", options: "--retire")
            }
        }

        @Test("--retire is refused until a server has restarted without the old password on its command line")
        func commandLine() async throws {
            try await TestCluster.withDaemons(nodes: 2) { group in
                group[1].kill()
                try group[1].appendToConfig("masterauth \"\"")
                try await group.start(group[1], arguments: "\(group[1].configFile) --masterauth \(old)")
                try await group.applyPassword()
                try await group.expectRefusal("A restart would undo", options: "--retire")
                try await group.restart([group[1]], password: old)
                try await group.applyPassword("--retire")
                #expect(try group.count(accepting: old) == 0)
            }
        }

        @Test("a rejected replica that no server lists blocks the change")
        func unlistedReplica() async throws {
            try await TestCluster.withDaemons(nodes: 2) { group in
                try await group[1].lockOut()
                try await wait(for: "a rejection") { try group[0].info("errorstat_NOAUTH") != nil }
                try await group.expectRefusal("An unknown replica", options: "--no-host")
            }
        }

        @Test("--retire is refused for a mistyped old password, and if a replica has stopped since the first run")
        func incompleteRetirement() async throws {
            try await TestCluster.withDaemons(nodes: 2) { group in
                try await group.applyPassword()
                let file = try group.file("old", holding: "mistyped")
                try await group.expectRefusal("Check that file", options: "--retire", "--old-password-file", file)
                group[1].kill()
                try await group.expectRefusal("needs every member", options: "--retire")
            }
        }

        @Test("fix prefers the password that all servers accept")
        func halfRetired() async throws {
            try await TestCluster.withDaemons(nodes: 2) { group in
                try group[0].execute("ACL", "SETUSER", "default", ">\(new)")
                try group[1].execute("ACL", "SETUSER", "default", ">\(new)", "<\(old)")
                let fix = try await group.doctor("fix", group[0].name, "--apply", "--yes", password: new)
                #expect(try group.settings("masterauth", password: new).first == new, "\(fix.text)")
            }
        }

        @Test("fix never sets a retired password that requirepass still shows")
        func staleRequirepass() async throws {
            try await TestCluster.withDaemons(
                nodes: 6,
                topology: .cluster,
                settings: { _ in ["user admin on >\(old) ~* &* +@all"] }
            ) { cluster in
                for server in cluster.members {
                    if server != cluster[4] { try server.execute("CONFIG", "SET", "masterauth", new) }
                    try server.execute("ACL", "SETUSER", "default", ">\(new)", "<\(old)")
                }
                try cluster[3].execute("CONFIG", "SET", "requirepass", new, password: new)
                let fix = try await cluster.doctor("fix", cluster[0].name, "--user", "admin", "--apply", "--yes")
                #expect(Set(try cluster.settings("masterauth", password: new)) == [new], "\(fix.text)")
                #expect(try cluster.count(accepting: old) == 0)
            }
        }
    }
}

extension ProcessRun {
    fileprivate func undoCommand() throws -> String {
        try #require(output.firstMatch(of: /rcdoctor password --undo.*/), "\(text)").0 + " --yes"
    }
}

extension TestCluster {
    fileprivate func file(_ name: String, holding text: String) throws -> String {
        try directory.write(text + "\n", to: name)
        return directory.file(name)
    }

    private func passwordArguments(to password: String = new) throws -> [String] {
        ["password", (sentinels + members)[0].name, "--new-password-file", try file("new", holding: password)]
    }

    /// - Parameter lines: the number of journal lines after which rcdoctor is killed.
    fileprivate func password(_ options: String..., to password: String = new, dyingAfter lines: Int? = nil)
        async throws -> ProcessRun
    {
        let environment = lines.map { ["RCDOCTOR_TEST_DIE_AFTER": "\($0)"] } ?? [:]
        return try await doctor(passwordArguments(to: password) + options, environment: environment)
    }

    @discardableResult
    fileprivate func applyPassword(_ options: String...) async throws -> ProcessRun {
        let run = try await doctor(passwordArguments() + options + ["--apply", "--yes"])
        try #require(run.exit == 0, "\(run.text)")
        return run
    }

    fileprivate func expectRefusal(_ reason: String, options: String...) async throws {
        let run = try await doctor(passwordArguments() + options + ["--apply", "--yes"])
        #expect(run.exit == 3, "\(run.text)")
        #expect(run.text.contains(reason), "\(run.text)")
    }

    @discardableResult
    fileprivate func succeed(_ command: String) async throws -> ProcessRun {
        let run = try await shell(command)
        try #require(run.exit == 0, "\(command): \(run.text)")
        return run
    }

    /// Runs the last command that was printed.
    @discardableResult
    fileprivate func follow(_ run: ProcessRun) async throws -> ProcessRun {
        let command = try #require(run.text.matches(of: /rcdoctor password .*/).last, "\(run.text)").0
        return try await succeed(command + " --yes")
    }

    fileprivate func count(accepting password: String, for user: String = "default") throws -> Int {
        try members.count { server in
            var client = try NodeClient(port: server.port, password: nil)
            return try client.send([["AUTH", user, password]])[0].isOK
        }
    }

    fileprivate func start(_ server: TestServer, arguments: String) async throws {
        try await succeed("cd \(server.path) && redis-server \(arguments) --daemonize yes")
        try await waitForLinks(password: old)
    }

    fileprivate func restart(_ servers: [TestServer], password: String) async throws {
        for server in servers {
            server.kill()
            try await server.start(password: password)
        }
        try await waitForLinks(password: password)
    }

    private func waitForLinks(password: String) async throws {
        try await wait(for: "all replication links") {
            members.allSatisfy { server in
                let info = (try? server.ask("INFO", "replication", password: password))?.string ?? ""
                return info.contains("role:master") || info.contains("master_link_status:up")
            }
        }
    }

    fileprivate func expectOnlyNewPasswordAfterRestart() async throws {
        #expect(try count(accepting: old) == 0)
        try await restart(members, password: new)
        #expect(try count(accepting: old) == 0)
        for server in members + sentinels { #expect(server.directory.read("redis.conf")?.contains(old) == false) }
    }

    /// Restarts the Sentinels, and lets them promote the replica.
    fileprivate func expectSentinelFailover() async throws {
        for sentinel in sentinels {
            sentinel.kill()
            try await sentinel.start()
        }
        try await wait(for: "a failover to begin") { try sentinels[0].ask("SENTINEL", "FAILOVER", "main").isOK }
        // The promotion closes the connections of all clients, which may include this query.
        try await wait(for: "the promotion") { (try? self[1].info("role", password: new)) == "master" }
    }

    fileprivate func expectNoSecrets(in runs: [ProcessRun]) async throws {
        for run in runs { #expect(try run.text.firstMatch(of: Regex("\(old)|\(new)|[0-9a-f]{64}")) == nil) }
        #expect(try await shell("grep -rE '\(old)|\(new)|#[0-9a-f]{64}' \(stateDirectory)").exit == 1)
    }
}
