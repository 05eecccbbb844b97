import RESP
import TestSupport
import Testing

extension RealClusters {
    /// Scans and maintenance follow the ACL users of a server, not its requirepass or its open connections.
    @Suite struct ServerUsersTests {
        private static let old = TestCluster.daemonPassword
        private static let new = "rotated-pass"

        @Test(
            "a rotation with ACL SETUSER causes no finding, although requirepass keeps the old password",
            .requires(.server(.redis72), .server(.redis88), .server(.valkey91)),
            arguments: [ServerExecutable.redis72, .redis88, .valkey91]
        )
        func rotation(server: ServerExecutable) async throws {
            try await TestCluster.withDaemons(nodes: 6, topology: .cluster, executables: [server.path]) { cluster in
                for node in cluster.members {
                    try node.execute("CONFIG", "SET", "masterauth", Self.new)
                    try node.execute("ACL", "SETUSER", "default", ">\(Self.new)", "<\(Self.old)")
                }
                try cluster[1].execute("CONFIG", "SET", "requirepass", Self.new, password: Self.new)
                for node in cluster.members { try node.execute("CONFIG", "REWRITE", password: Self.new) }
                #expect(Set(try cluster.settings("requirepass", password: Self.new)) == [Self.old, Self.new])

                let running = try await cluster.scan(password: Self.new).report
                for node in cluster.members { node.kill() }
                let files = try await cluster.scan(from: cluster.members.map(\.configFile), password: Self.new).report
                for report in [running, files] {
                    let rules = report.findings.map(\.rule).filter {
                        $0.contains("password") || $0.contains("masterauth")
                    }
                    #expect(rules == [])
                }
            }
        }

        @Test(
            "a changed password is reported while the link is up, and blocks a restart",
            arguments: ["default", "repl"]
        )
        func changedPassword(user: String) async throws {
            let settings = [
                "user default on >\(Self.old) >link-pass ~* &* +@all", "user repl on >link-pass +psync +replconf",
                "masteruser \(user)", "masterauth link-pass",
            ]
            try await TestCluster.withDaemons(nodes: 2, settings: { _ in settings }) { group in
                let question = ["ok-to-stop", group[0].name, group[1].name]
                let before = try await group.doctor(question)
                #expect(before.exit == 0, "\(before.text)")
                for node in group.members {
                    try node.execute("ACL", "SETUSER", user, ">\(Self.new)", "<link-pass")
                    try node.execute("CONFIG", "REWRITE")
                }

                let report = try await group.scan().report
                #expect(report.subjects(of: "replication/masterauth-latent") == group.names.sorted())
                for options in [[], ["--no-host"]] {
                    let answer = try await group.doctor(question + options)
                    #expect(answer.exit == 1, "\(answer.text)")
                    #expect(answer.text.contains("masterauth"))
                }
                #expect(try group.linkStatus(of: group[1]) == "up")

                group[1].kill()
                try await group[1].start()
                try await wait(for: "the master to reject the replica") { group[1].log.contains("WRONGPASS") }
            }
        }

        @Test("a drain does not succeed if the Sentinels' password is outdated", arguments: [true, false])
        func outdatedSentinels(readsFiles: Bool) async throws {
            try await TestCluster.withDaemons(nodes: 2, topology: .replication(sentinels: 3)) { group in
                for node in group.members {
                    try node.execute("CONFIG", "SET", "masterauth", Self.new)
                    try node.execute("CONFIG", "SET", "requirepass", Self.new)
                    try node.execute("CONFIG", "REWRITE", password: Self.new)
                }
                let command = ["drain", group.sentinels[0].name, group[0].name, "--apply", "--yes"]
                let drain = try await group.doctor(command + (readsFiles ? [] : ["--no-host"]), password: Self.new)
                #expect(drain.exit != 0, "\(drain.text)")
                #expect(drain.text.contains("auth-pass"))
                let roles = try group.members.map { try $0.info("role", password: Self.new) }
                #expect(roles == (readsFiles ? ["master", "slave"] : ["slave", "master"]), "\(drain.text)")
            }
        }

        @Test("a password that ACL SETUSER has added to the default user is reported until it is saved")
        func unsavedPassword() async throws {
            try await TestCluster.withDaemons(nodes: 2) { group in
                for node in group.members { try node.execute("ACL", "SETUSER", "default", ">\(Self.new)") }
                try group[0].execute("CONFIG", "REWRITE")
                #expect(try await group.scan().report.subjects(of: "auth/acl-not-persisted") == [group[1].name])
                let answer = try await group.doctor("ok-to-stop", group[0].name, group[1].name)
                #expect(answer.exit == 1, "\(answer.text)")
            }
        }

        @Test(
            "a replica on which a user has another database is reported, and not promoted",
            .requires(.server(.valkey91))
        )
        func databases() async throws {
            try await TestCluster.withDaemons(
                nodes: 3,
                executables: [ServerExecutable.valkey91.path],
                settings: { ["user app on >app-pass ~* +@all db=\($0 == 1 ? 1 : 2)"] }
            ) { group in
                let select = [["AUTH", "app", "app-pass"], ["SELECT", "2"]]
                #expect(try group[1].askAll(select).last?.error != nil)
                #expect(try await group.scan().report.subjects(of: "auth/acl-users-drift") == [group[1].name])

                let drain = try await group.applyMaintenance("drain", group[0].name)
                #expect(try group[2].info("role") == "master", "\(drain.text)")
                #expect(try group[2].askAll(select).last?.error == nil)
            }
        }
    }
}
