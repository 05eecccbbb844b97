import ClusterModel
import Foundation
import RESP
import TestSupport
import Testing

extension RealClusters {

    /// What happens to config files that rcdoctor has or has not read.
    @Suite struct UnreadFileTests {
        private struct File: Equatable {
            let text: String
            let mode: Int?

            init(of server: TestServer) throws {
                text = try String(contentsOfFile: server.configFile, encoding: .utf8)
                mode = try FileManager.default.attributesOfItem(atPath: server.configFile)[.posixPermissions] as? Int
            }
        }

        /// Runs a command without access to the hosts, and without consent to rewrites.
        private func blind(_ arguments: String, in group: TestCluster) async throws -> ProcessRun {
            try await group.shell("rcdoctor \(arguments) --no-host")
        }

        private func makePrivate(_ servers: [TestServer]) throws -> [File] {
            for server in servers { chmod(server.configFile, 0o600) }
            return try servers.map(File.init)
        }

        @Test("a private config file is edited by rcdoctor, because a rewrite would widen its mode")
        func privateFiles() async throws {
            try await TestCluster.withDaemons(nodes: 2) { group in
                _ = try makePrivate(group.members)
                try group.directory.write("second-pass", to: "new")
                let new = group.directory.file("new")
                let changes = [
                    ["set", group[0].name, "save", "3600 1 300 100"], ["drain", group[0].name, group[0].name],
                    ["password", group[0].name, "--new-password-file", new],
                ]
                for change in changes {
                    let run = try await group.doctor(change + ["--apply", "--yes"])
                    try #require(run.exit == 0, "\(run.text)")
                }
                #expect(try group.members.map { try $0.calls(of: "config|rewrite") } == [0, 0])
                #expect(try group.members.map { try File(of: $0).mode } == [0o600, 0o600])
                for server in group.members.reversed() { #expect(try await server.restartCleanly()) }
                #expect(try group.members.map { try $0.info("role", password: "second-pass") } == ["slave", "master"])
                #expect(try group[0].ask("CONFIG", "GET", "save")["save"]?.string == "3600 1 300 100")
            }
        }

        @Test("a private ACL file is written by rcdoctor too")
        func privateACLFile() async throws {
            let directory = try TemporaryDirectory("acl")
            defer { directory.remove() }
            let users = "user default on nopass ~* &* +@all\nuser app on >first-pass ~* &* +@all\n"
            try directory.write(users, to: "users.acl")
            try directory.write("second-pass", to: "new")
            let file = directory.file("users.acl")
            chmod(file, 0o600)
            try await TestCluster.withDaemons(nodes: 1, settings: { _ in ["aclfile \(file)"] }) { group in
                let run = try await group.doctor([
                    "password", group[0].name, "--for", "app", "--new-password-file", directory.file("new"), "--apply",
                    "--yes",
                ])
                try #require(run.exit == 0, "\(run.text)")
                #expect(try group[0].calls(of: "acl|save") == 0)
                #expect(try FileManager.default.attributesOfItem(atPath: file)[.posixPermissions] as? Int == 0o600)
                #expect(try await group[0].restartCleanly())
                #expect(try group[0].ask("AUTH", "app", "second-pass").string == "OK")
            }
        }

        @Test("the line of a user is replaced in a private config file, even if it quotes the name")
        func quotedUser() async throws {
            try await TestCluster.withDaemons(nodes: 1, settings: { _ in [#"user "app" on >first ~* +@all"#] }) {
                group in
                _ = try makePrivate(group.members)
                try group.directory.write("second-pass", to: "new")
                let change = ["--for", "app", "--new-password-file", group.directory.file("new"), "--apply", "--yes"]
                let run = try await group.doctor(["password", group[0].name] + change)
                try #require(run.exit == 0, "\(run.text)")
                #expect(try await group[0].restartCleanly())
                #expect(try group[0].ask("AUTH", "app", "second-pass").string == "OK")
            }
        }

        private func setting(_ name: String, of server: TestServer) throws -> String? {
            try server.ask("CONFIG", "GET", name)[name]?.string
        }

        @Test("a change reaches only the running servers, until it is resumed with access to the files")
        func notSaved() async throws {
            try await TestCluster.withDaemons(nodes: 2) { group in
                let before = try makePrivate(group.members)
                let set = try await blind("set \(group.names[0]) maxmemory 1gb --apply --yes", in: group)
                #expect(set.exit == 1, "\(set.text)")
                #expect(set.nextStep.contains(/--resume \S+ --ssh/), "\(set.text)")
                #expect(try setting("maxmemory", of: group[1]) == "1073741824")
                #expect(try group.members.map(File.init) == before)

                let resume = try await group.doctor("fix", "--resume", "--yes")
                #expect(resume.exit == 0, "\(resume.text)")
                let saved = try group.members.map(File.init)
                #expect(saved.allSatisfy { $0.text.contains("maxmemory 1073741824") && $0.mode == 0o600 })
            }
        }

        @Test("an undo needs the consent too")
        func undo() async throws {
            try await TestCluster.withDaemons(nodes: 1) { group in
                let change = "set \(group.names[0]) maxmemory 1gb --apply --yes --rewrite-unread-files"
                try #require(try await blind(change, in: group).exit == 0)
                let saved = try File(of: group[0])
                let undo = try await blind("fix --undo --yes", in: group)
                #expect(undo.exit == 1, "\(undo.text)")
                #expect(try setting("maxmemory", of: group[0]) == "0")
                #expect(try File(of: group[0]) == saved)
            }
        }

        @Test("a repair and a saved plan report that nothing was saved", arguments: [false, true])
        func repair(isFromFile: Bool) async throws {
            try await TestCluster.withDaemons(nodes: 2) { group in
                try await group[1].lockOut()
                let before = try makePrivate(group.members)
                let targets = group.names.joined(separator: " ")
                let plan = group.directory.file("plan.json")
                _ = try await blind("fix \(targets) --plan-out \(plan)", in: group)
                let fix = try await blind("fix \(isFromFile ? "--plan \(plan)" : targets) --apply --yes", in: group)
                #expect(fix.exit == 1, "\(fix.text)")
                #expect(fix.nextStep.contains("--ssh"), "\(fix.text)")
                #expect(try group[1].info("master_link_status") == "up")
                #expect(try group.members.map(File.init) == before)
            }
        }

        @Test(
            "a change that is unsafe unless it is saved does not begin",
            arguments: [
                "drain TARGET TARGET", "password TARGET --new-password-file FILE",
                "set TARGET appendonly no --allow destructive", "set TARGET save ''",
            ]
        )
        func refused(command: String) async throws {
            try await TestCluster.withDaemons(nodes: 2, settings: { _ in ["appendonly yes", "save 900 1"] }) { group in
                try group.directory.write("another-pass\n", to: "new")
                chmod(group.directory.file("new"), 0o600)
                let arguments = command.replacing("TARGET", with: group.names[0])
                    .replacing("FILE", with: group.directory.file("new"))
                let run = try await blind(arguments + " --apply --yes", in: group)
                #expect(run.exit == 3, "\(run.text)")
                #expect(run.nextStep.contains("--ssh"), "\(run.text)")
                #expect(try group[0].info("role") == "master")
                #expect(
                    try group.members.map { try $0.calls(of: "config|set") + $0.calls(of: "acl|setuser") } == [0, 0]
                )
            }
        }

        @Test("a promotion ends an outage, and is reported as not saved")
        func outage() async throws {
            try await TestCluster.withDaemons(nodes: 2) { group in
                try group[0].writeKeys(count: 5, prefix: "key", replicas: 1)
                group[0].kill()
                let before = try File(of: group[1])
                let run = try await blind("fix \(group.names[1]) --gone \(group.names[0]) --apply --yes", in: group)
                #expect(run.exit == 1, "\(run.text)")
                #expect(run.output.contains("not saved"), "\(run.text)")
                #expect(try group[1].info("role") == "master")
                #expect(try File(of: group[1]) == before)
            }
        }

        @Test("the rewrite has a question of its own", arguments: ["rewrite", "no"])
        func prompt(answer: String) async throws {
            try await TestCluster.withDaemons(nodes: 1) { group in
                let command = "rcdoctor set \(group.names[0]) maxmemory 1gb --no-host --apply"
                let run = try await group.shell("printf '\(answer)\\nyes\\n' | script -qfec '\(command)' /dev/null")
                #expect(run.output.contains("readable by all users"), "\(run.text)")
                #expect(run.exit == (answer == "rewrite" ? 0 : 1), "\(run.text)")
                #expect(try File(of: group[0]).text.contains("maxmemory 1gb") == (answer == "rewrite"))
            }
        }

        @Test("persistence is not turned on in an unread directory", arguments: ["appendonly yes", "save '60 1'"])
        func unreadDirectory(change: String) async throws {
            try await TestCluster.withDaemons(nodes: 1) { group in
                let run = try await blind(
                    "set \(group.names[0]) \(change) --apply --yes --rewrite-unread-files",
                    in: group
                )
                #expect(run.errors.contains("--allow destructive"), "\(run.text)")
                #expect(try group[0].calls(of: "config|set") == 0)
            }
        }

        @Test(
            "an earlier CONFIG REWRITE does not vouch for a later change",
            arguments: [["CONFIG", "SET", "maxmemory", "1gb"], ["ACL", "SETUSER", "app", "on"]]
        )
        func laterChange(command: [String]) async throws {
            try await TestCluster.withDaemons(nodes: 2) { group in
                let question = "ok-to-stop \(group.names[0]) \(group.names[1])"
                for server in group.members { try server.execute("CONFIG", "REWRITE") }
                let unchanged = try await blind(question + " --wait 20s", in: group)
                #expect(unchanged.exit == 0, "\(unchanged.text)")
                #expect(unchanged.output.contains(/not\s+checked/), "\(unchanged.text)")
                let change = "set \(group.names[0]) maxmemory 2gb --apply --yes --rewrite-unread-files"
                try #require(try await blind(change, in: group).exit == 0)
                let saved = try await blind(question + " --wait 20s", in: group)
                #expect(saved.exit == 0, "\(saved.text)")
                for server in group.members { try server.askAll([command]) }
                let changed = try await blind(question, in: group)
                #expect(changed.exit == 1, "\(changed.text)")
                #expect(changed.nextStep.contains("--ssh"), "\(changed.text)")
            }
        }

        @Test("the files of Sentinels keep their modes")
        func sentinelModes() async throws {
            try await TestCluster.withDaemons(nodes: 2, topology: .replication(sentinels: 3)) { group in
                try group.directory.write("another-pass\n", to: "new")
                _ = try makePrivate(group.sentinels)
                let file = group.directory.file("new")
                let run = try await group.doctor(
                    ["password", group.sentinels[0].name, "--new-password-file", file, "--apply", "--yes"]
                )
                #expect(run.exit == 0, "\(run.text)")
                let files = try group.sentinels.map(File.init)
                #expect(files.allSatisfy { $0.text.contains("another-pass") && $0.mode == 0o600 })
            }
        }

        @Test("a password of the command line stays out of the file", arguments: ServerExecutable.sample)
        func commandLinePassword(executable: ServerExecutable) async throws {
            try await TestCluster.withDaemons(nodes: 1, executables: [executable.path]) { group in
                let server = group[0]
                server.kill()
                let lines = try File(of: server).text.split(separator: "\n")
                let others = lines.filter { !$0.contains(TestCluster.daemonPassword) }
                try server.directory.write(others.joined(separator: "\n") + "\n", to: "redis.conf")
                _ = try await group.shell(
                    "cd \(server.path) && \(executable.path) redis.conf --requirepass \(TestCluster.daemonPassword)"
                )
                try await wait(for: "the server") { server.isRunning }
                try server.execute("CONFIG", "SET", "maxmemory-policy", "allkeys-lru")
                let requests = [["set", server.name, "maxmemory", "1gb"], ["set", server.name, "save", "900 1 60 5"]]
                for request in requests {
                    let run = try await group.doctor(request + ["--apply", "--yes"])
                    #expect(run.exit == 0, "\(run.text)")
                }
                let fix = try await group.doctor("fix", server.name, "--apply", "--yes")
                let text = try File(of: server).text
                #expect(!text.contains(TestCluster.daemonPassword), "\(fix.text)")
                #expect(!text.contains("user default"))

                server.kill()
                try await server.start()
                #expect(try setting("maxmemory", of: server) == "1073741824")
                #expect(try setting("maxmemory-policy", of: server) == "allkeys-lru")
                #expect(try setting("save", of: server) == "900 1 60 5")
            }
        }
    }
}
