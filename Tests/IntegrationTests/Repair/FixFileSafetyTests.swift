import CommandSupport
import Foundation
import RESP
import TestSupport
import Testing

extension RealClusters {
    /// A repair changes only the files, and the lines in them, that it has shown.
    @Suite struct FixFileSafetyTests {
        @Test("a link beside a config file is not written to")
        func link() async throws {
            try await FileClusterDirectory.with { cluster in
                try cluster.append(9001, line: "appendonyl yes")
                try cluster.directory.write("harmless\n", to: "other")
                symlink(cluster.directory.file("other"), cluster.file(9001) + ".rcdoctor-new")
                let fix = try await cluster.directory.doctor(["fix", cluster.file(9001), "--apply", "--yes"])
                #expect(
                    cluster.directory.read("redis-cluster/9001/redis.conf")?.contains("appendonyl") == false,
                    "\(fix.text)"
                )
                #expect(cluster.directory.read("other") == "harmless\n")
            }
        }

        @Test("root keeps the owner of a file, and a member of its group changes nothing", .requires(.root))
        func owner() async throws {
            try await FileClusterDirectory.with { cluster in
                try cluster.append(9001, line: "appendonyl yes")
                let (file, executable) = (cluster.file(9001), cluster.directory.file("rcdoctor"))
                try FileManager.default.copyItem(atPath: BuiltBinary.path(), toPath: executable)
                for directory in [cluster.directory.path, cluster.path + "/9001"] { chmod(directory, 0o777) }
                try #require(chown(file, 999, 999) == 0 && chmod(file, 0o660) == 0)
                for (user, isEdited) in [(1234, false), (0, true)] {
                    let fix = try await ProcessRun.start(
                        "setpriv",
                        arguments: [
                            "--reuid=\(user)", "--regid=\(user)", "--groups=999", executable, "fix", file, "--apply",
                            "--yes",
                        ],
                        environment: cluster.directory.environment.merging([
                            "XDG_STATE_HOME": cluster.directory.file("\(user)")
                        ]) { $1 }
                    ).end()
                    #expect(fix.errors.contains("(999:999) can't be preserved") != isEdited, "\(fix.text)")
                    #expect(try String(contentsOfFile: file, encoding: .utf8).contains("appendonyl") != isEdited)
                    var status = stat()
                    stat(file, &status)
                    #expect([status.st_uid, status.st_gid, status.st_mode & 0o777] == [999, 999, 0o660])
                }
            }
        }

        @Test("the command offered for files keeps --only and quotes the path; the plan is also JSON")
        func offeredCommand() async throws {
            try await FileClusterDirectory.with { cluster in
                try cluster.append(9001, line: "appendonyl yes")
                try cluster.append(9002, line: "requirepass s3cr3t")
                let (path, rule) = (cluster.directory.file("my cluster"), "config/masterauth-missing-in-file")
                try FileManager.default.moveItem(atPath: cluster.path, toPath: path)
                let plan = try await cluster.directory.doctor(["fix", path, "--only", rule])
                #expect(plan.output.contains("rcdoctor fix '\(path)' --only \(rule) --apply\n"), "\(plan.text)")
                #expect(try await cluster.directory.doctor(["fix", "--only", rule]).output == plan.output)
                let json = try await cluster.directory.doctor(["fix", path, "--only", rule, "--format", "json"])
                let object = try JSONSerialization.jsonObject(with: Data(json.output.utf8)) as? [String: Any]
                let steps = (object?["plan"] as? [String: Any])?["steps"] as? [[String: Any]]
                #expect(steps?.map { $0["rule"] as? String } == [rule])
                #expect(!json.output.contains("s3cr3t"))
            }
        }

        /// A server with one setting for `SlowLogRule` to change.
        private func withServer(_ body: (TestCluster, TestServer) async throws -> Void) async throws {
            try await TestCluster.withDaemons(nodes: 1, settings: { _ in ["slowlog-log-slower-than -1", "hz 20"] }) {
                try await body($0, $0[0])
            }
        }

        private func edit(_ server: TestServer, replacing old: String, with new: String) throws -> String {
            let text = try #require(server.directory.read("redis.conf"))
            try #require(text.contains(old), "\(text)")
            try server.directory.write(text.replacing(old, with: new), to: "redis.conf")
            return text.replacing(old, with: new)
        }

        @Test(
            "undo keeps a later edit, and is complete once the file has been edited by hand",
            arguments: ["hz 20\nmaxmemory 2gb", "hz 20\nmaxclients 50", "hz 20\nuser app on nopass +ping", ""]
        )
        func undo(replacement: String) async throws {
            try await withServer { group, server in
                try #require(try await group.apply(SlowLogRule.option, SlowLogRule.selection).exit == 0)
                let edited = try edit(server, replacing: "hz 20", with: replacement)
                let undo = try await group.doctor("fix", "--undo", "--yes")
                #expect(undo.exit == 3, "\(undo.text)")
                #expect(server.directory.read("redis.conf") == edited)
                #expect(try group.settings("slowlog-log-slower-than") == ["-1"])
                let corrected = try edit(server, replacing: "slower-than 10000", with: "slower-than -1")
                #expect(try await group.doctor("fix", "--undo", "--yes").exit == 0)
                #expect(server.directory.read("redis.conf") == corrected)
            }
        }

        @Test("undo with --no-host does not read the config file, and so does not rewrite it")
        func undoWithoutHost() async throws {
            try await withServer { group, server in
                try #require(try await group.apply(SlowLogRule.option, SlowLogRule.selection).exit == 0)
                let repaired = server.directory.read("redis.conf")
                let undo = try await group.doctor("fix", "--undo", "--yes", "--no-host")
                #expect(undo.output.contains("can't be checked for pending edits"), "\(undo.text)")
                #expect(server.directory.read("redis.conf") == repaired)
            }
        }

        @Test("the directories of a new journal and of an edited file are synced", .requires(.compiler))
        func syncedDirectories() async throws {
            let directory = try TemporaryDirectory("sync")
            defer { directory.remove() }
            let source = #"""
                #include <stdio.h>
                #include <unistd.h>
                int fsync(int descriptor) {
                    char link[64], path[4096] = "";
                    snprintf(link, sizeof link, "/proc/self/fd/%d", descriptor);
                    if (readlink(link, path, sizeof path - 1) > 0) fprintf(stderr, "%s synced\n", path);
                    return 0;
                }
                """#
            try directory.write(source, to: "fsync.c")
            let library = directory.file("fsync.so")
            let arguments = ["-shared", "-fPIC", "-o", library, directory.file("fsync.c")]
            try await SpawnedProcess.run(Requirement.compiler.path, arguments: arguments, in: directory)
            let node = directory.file("node")
            mkdir(node, 0o700)
            try directory.write("port 9001\nappendonyl yes\n", to: "node/redis.conf")
            let fix = try await directory.doctor(
                ["fix", node, "--apply", "--yes"],
                environment: ["LD_PRELOAD": library]
            )
            for path in ["/rcdoctor", "/rcdoctor/journals", node] {
                #expect(fix.errors.contains("\(path) synced"), "\(fix.text)")
            }
        }

        @Test("undo keeps a later edit of the repaired setting itself, however often it is run")
        func undoSameSetting() async throws {
            try await withServer { group, server in
                try #require(try await group.apply(SlowLogRule.option, SlowLogRule.selection).exit == 0)
                let edited = try edit(server, replacing: "slower-than 10000", with: "slower-than 500")
                // The original value is restored, but is not saved.
                for _ in 1...2 { #expect(try await group.doctor("fix", "--undo", "--yes").exit == 3) }
                #expect(try group.settings("slowlog-log-slower-than") == ["-1"])
                #expect(server.directory.read("redis.conf") == edited)
            }
        }

        @Test(
            "resume keeps an edit that was made after the interruption, also if it can't read the file"
        )
        func resume() async throws {
            try await withServer { group, server in
                _ = try await group.doctor(
                    ["fix", server.name, "--apply", "--yes", SlowLogRule.option, SlowLogRule.selection],
                    environment: ["RCDOCTOR_TEST_DIE_AFTER": "4"]
                )
                let edited = try edit(server, replacing: "hz 20", with: "hz 30")
                for (options, reason) in [
                    ([], "has not loaded: hz (line"), (["--no-host"], "can't be checked for pending edits"),
                ] {
                    let resumed = try await group.doctor(["fix", "--resume", "--yes"] + options)
                    #expect(resumed.exit != 0)
                    #expect(resumed.text.replacing(/\s+/, with: " ").contains(reason), "\(resumed.text)")
                    #expect(server.directory.read("redis.conf") == edited)
                }
                let corrected = try edit(server, replacing: "slower-than -1", with: "slower-than 10000")
                let finished = try await group.doctor("fix", "--resume", "--yes")
                #expect(finished.exit == 0, "\(finished.text)")
                #expect(server.directory.read("redis.conf") == corrected)
            }
        }

        @Test("a repair keeps a new password and the removal of a user that wait in config files")
        func pendingAccessChanges() async throws {
            try await TestCluster.withDaemons(nodes: 3, settings: { _ in ["user app on >a +ping"] }) { group in
                try await group[1].lockOut()
                let edited = [
                    try edit(group[0], replacing: "requirepass ", with: "requirepass new-"),
                    try edit(group[1], replacing: "user app on >a +ping", with: ""),
                ]
                let fix = try await group.doctorOnAll("fix", "--apply", "--yes")
                #expect(fix.output.contains("--only auth/password-not-persisted"), "\(fix.text)")
                #expect([0, 1].map { group[$0].directory.read("redis.conf") } == edited, "\(fix.text)")
            }
        }

        @Test(
            "ACL SAVE keeps a user who was added, changed or removed in the file, and runs where there is no such edit",
            arguments: ["user app on >a ~* +@read\nuser new on >b +ping\n", "user app on >a ~* +@read +set\n", ""]
        )
        func aclFile(users: String) async throws {
            let files = try TemporaryDirectory("acl")
            defer { files.remove() }
            let password = TestCluster.daemonPassword
            let common = "user default on >\(password) ~* &* +@all\nuser repl on >\(password) +ping\n"
            for index in 0...1 { try files.write(common + "user app on >a ~* +@read\n", to: "\(index)") }
            try await TestCluster.withDaemons(nodes: 2, settings: { ["aclfile \(files.file("\($0)"))"] }) { group in
                try group[1].askAll([["CONFIG", "SET", "masteruser", "repl"], ["CLIENT", "KILL", "TYPE", "master"]])
                try files.write(common + users, to: "0")
                let plan = try await group.doctorOnAll("fix")
                let rule = try #require(plan.choices.first { $0.contains("replication-user") }, "\(plan.text)")
                let fix = try await group.doctorOnAll("fix", "--only", rule, "--apply", "--yes")
                #expect(files.read("0") == common + users, "\(fix.text)")
                let saved = try #require(files.read("1"))
                #expect(saved.contains("+psync"), "\(fix.text)")
                try files.write(saved + "user later on nopass +ping\n", to: "1")
                let undo = try await group.doctor("fix", "--undo", "--yes")
                #expect(undo.output.contains("has not loaded: user later"), "\(undo.text)")
                #expect(files.read("1")?.contains("user later") == true)
            }
        }
    }
}
