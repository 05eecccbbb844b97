import ClusterModel
import Foundation
import RESP
import TestSupport
import Testing

extension RealClusters {

    /// Plans, undo and advice in view of all servers of a shard.
    @Suite struct WholeShardTests {
        private func roles(_ group: DaemonGroup) throws -> [String?] {
            try group.ports.indices.map { try group.info($0, "role") }
        }

        /// Restarts a server without its data.
        private func empty(_ index: Int, of group: DaemonGroup) async throws {
            try await group.kill(index)
            unlink(group.path(index) + "/dump.rdb")
            try await group.start(index)
        }

        @Test("a replica that was stopped during a flush is not started unsaved", arguments: [false, true])
        func stoppedReplica(isRefilled: Bool) async throws {
            try await DaemonGroup.with(DaemonGroup.servers(2)) { group in
                try group.write(215, "key", to: 0, replicas: 1)
                try group.ask(1, "SAVE")
                _ = try await group.doctor("scan")
                try await group.kill(1)
                try group.askAll(
                    0,
                    [["FLUSHALL"]] + (isRefilled ? [["SET", "new", "1"], ["CONFIG", "RESETSTAT"]] : [])
                )
                let fix = try await group.doctor("fix", "--apply", "--yes")
                if isRefilled {
                    let command = try #require(fix.output.firstMatch(of: /rcdoctor fix .* --restore .*/), "\(fix.text)")
                        .0
                    let restore = try await group.shell(command + " --yes")
                    #expect(try group.keys(0) == 216, "\(restore.text)")
                } else {
                    #expect(fix.exit == 3 && (try? group.keys(1)) == nil, "\(fix.text)")
                }
            }
        }

        @Test("keys that can't be measured don't move to a server that would evict")
        func unknownSizes() async throws {
            let renamed = ["rename-command CONFIG \"\"", "rename-command MEMORY \"\""]
            let limit = ["maxmemory 6mb", "maxmemory-policy allkeys-lru"]
            try await DaemonGroup.with(
                DaemonGroup.servers(3),
                cluster: true,
                settings: { renamed + ($0 == 1 ? limit : []) }
            ) { group in
                try group.write(60, "{b}", to: 0, size: 100_000)
                try group.write(20_000, "{f}", to: 0)
                try group.write(400, "{c}", to: 1)
                let ids = try [0, 1].map { try #require(try group.ask($0, "CLUSTER", "MYID").string) }
                try group.ask(1, "CLUSTER", "SETSLOT", "3300", "IMPORTING", ids[0])
                try group.ask(0, "CLUSTER", "SETSLOT", "3300", "MIGRATING", ids[1])
                try group.askAll(1, [["ASKING"], ["SET", "{b}moved", "1"]])
                let fix = try await group.doctor("fix", "--apply", "--yes")
                #expect(
                    try group.info(1, "evicted_keys") == "0" && fix.output.contains("refuses MEMORY USAGE"),
                    "\(fix.text)"
                )
            }
        }

        @Test("a failover that needs a user waits for the choice to create it")
        func failoverNeedsUser() async throws {
            try await DaemonGroup.with(DaemonGroup.servers(2)) { group in
                for index in 0...1 {
                    try group.ask(index, "ACL", "SETUSER", "sync", "on", ">" + DaemonGroup.password, "+@all")
                }
                try group.ask(1, "CONFIG", "SET", "masteruser", "sync")
                try group.write(50, "key", to: 0, replicas: 1)
                try await empty(0, of: group)
                let fix = try await group.doctor("fix", "--apply", "--yes")
                try #require(try roles(group) == ["master", "slave"] && group.keys(1) == 50, "\(fix.text)")
                let chosen = try await group.doctor(
                    "fix",
                    "--only",
                    try #require(fix.choices.first),
                    "--apply",
                    "--yes"
                )
                #expect(
                    try chosen.exit != 3 && roles(group) == ["master", "slave"] && group.keys(0) == 50,
                    "\(chosen.text)"
                )
            }
        }

        @Test("undo does not stop the server that is the master by now")
        func undoStart() async throws {
            try await DaemonGroup.with(DaemonGroup.servers(2), settings: { _ in ["appendonly yes"] }) { group in
                _ = try await group.doctor("scan")
                try await group.kill(1)
                let fix = try await group.doctor("fix", "--apply", "--yes")
                try await group.wait("the link, after \(fix.text)") { try group.info(1, "master_link_status") == "up" }
                try await group.kill(0)
                try group.askAll(1, [["REPLICAOF", "NO", "ONE"], ["SET", "a", "1"]])
                let undo = try await group.shell("rcdoctor fix --undo --yes")
                #expect(
                    undo.exit == 3 && undo.output.contains("is a master") && (try? group.keys(1)) == 1,
                    "\(undo.text)"
                )
            }
        }

        @Test("undo does not unassign slots that have keys by now")
        func undoSlots() async throws {
            try await DaemonGroup.with(DaemonGroup.servers(3), cluster: true) { group in
                for index in 0...2 { try group.ask(index, "CLUSTER", "DELSLOTS", "3300") }
                _ = try await group.doctor("fix", "--apply", "--yes")
                try await group.wait("service") { try group.ask(0, "SET", "{b}", "1").isOK }
                let undo = try await group.shell("rcdoctor fix --undo --yes")
                #expect(try undo.exit == 3 && group.ask(0, "GET", "{b}").string == "1", "\(undo.text)")
            }
        }

        @Test("undo ends once the old password has been set by hand")
        func undoPassword() async throws {
            try await DaemonGroup.with(DaemonGroup.servers(2)) { group in
                try await group.lockOut(1)
                _ = try await group.doctor("fix", "--apply", "--yes")
                #expect(try await group.shell("rcdoctor fix --undo --yes").exit == 3)
                try await group.lockOut(1)
                #expect(try await group.shell("rcdoctor fix --undo --yes").exit == 0)
            }
        }

        @Test("servers that follow themselves get one master", arguments: [0, 1])
        func followThemselves(sentinels count: Int) async throws {
            try await DaemonGroup.with(DaemonGroup.servers(3)) { group in
                try await SentinelGroup.with(count, program: "redis-server", watching: group) { sentinels in
                    try group.write(20, "key", to: 0, replicas: 2)
                    for index in count == 0 ? [2, 1, 0] : [2] {
                        try group.ask(index, "REPLICAOF", "127.0.0.1", "\(group.ports[index])")
                    }
                    let fix = (["rcdoctor fix"] + group.names + sentinels.ports.map { "127.0.0.1:\($0)" }).joined(
                        separator: " "
                    )
                    let plan = try await group.shell(fix)
                    #expect(!plan.output.contains("NO ONE"), "\(plan.text)")
                    let run = try await group.shell(fix + " --only masters-follow-each-other --apply --yes")
                    #expect(
                        try roles(group) == ["master", "slave", "slave"] && group.info(0, "connected_slaves") == "2",
                        "\(run.text)"
                    )
                }
            }
        }

        @Test("the last replica of a chain gives its data to the master", arguments: [1, 2])
        func chain(lockedOut: Int) async throws {
            try await DaemonGroup.with(DaemonGroup.servers(3)) { group in
                try group.ask(2, "REPLICAOF", "127.0.0.1", "\(group.ports[1])")
                try group.write(50, "key", to: 0, replicas: 1)
                try await group.wait("the keys") { try group.keys(2) == 50 }
                try await group.lockOut(lockedOut)
                try group.ask(1, "CONFIG", "REWRITE")
                for index in 0...1 { try await empty(index, of: group) }
                let fix = try await group.doctor("fix", "--apply", "--yes")
                #expect(
                    try fix.exit != 3 && roles(group) == ["master", "slave", "slave"]
                        && !fix.output.contains("data-lost"),
                    "\(fix.text)"
                )
                #expect(try (0...2).map(group.keys) == [50, 50, 50], "\(fix.text)")
            }
        }

        @Test("in a rotation, a masterauth that works stays", arguments: [false, true])
        func rotation(isRevoked: Bool) async throws {
            try await DaemonGroup.with(DaemonGroup.servers(3)) { group in
                for index in 0...2 {
                    try group.askAll(
                        index,
                        [["ACL", "SETUSER", "default", ">next"], ["CONFIG", "SET", "masterauth", "next"]]
                    )
                }
                try await group.lockOut(2)
                for index in 0...2 where isRevoked {
                    try group.ask(index, "ACL", "SETUSER", "default", "<" + DaemonGroup.password)
                }
                let fix = try await group.shell(
                    "REDISCLI_AUTH=next rcdoctor fix \(group.names.joined(separator: " ")) --apply --yes"
                )
                for port in group.ports {
                    var client = try NodeClient(port: port, password: "next")
                    _ = try client.send([["ACL", "SETUSER", "default", ">" + DaemonGroup.password]])
                }
                let values = try (0...2).map { try group.ask($0, "CONFIG", "GET", "masterauth").array?.last?.string }
                #expect(values == ["next", "next", isRevoked ? "next" : DaemonGroup.password], "\(fix.text)")
            }
        }

        @Test("a replica with priority 0 is promoted only for newer data, and on request", arguments: [false, true])
        func priority(isNewer: Bool) async throws {
            try await DaemonGroup.with(
                DaemonGroup.servers(3),
                settings: { [$0 == 1 ? "replica-priority 0" : "repl-ping-replica-period 50"] }
            ) { group in
                try group.write(10, "old", to: 0, replicas: 2)
                if isNewer { try await group.lockOut(2) }
                try group.write(10, "new", to: 0, replicas: isNewer ? 1 : 2)
                try await group.kill(0)
                let command =
                    "rcdoctor fix \(group.names[1]) \(group.names[2]) --no-host --gone \(group.names[0]) --apply --yes"
                var fix = try await group.shell(command)
                if isNewer {
                    #expect(fix.exit == 3 && fix.errors.contains("--promote \(group.names[2])"), "\(fix.text)")
                    fix = try await group.shell(command + " --promote \(group.names[1])")
                }
                #expect(try group.info(isNewer ? 1 : 2, "role") == "master" && group.keys(2) == 20, "\(fix.text)")
            }
        }

        @Test("Sentinels follow the choice of a replica with priority 0", arguments: [2, 3])
        func priorityUnderSentinel(servers count: Int) async throws {
            try await DaemonGroup.with(DaemonGroup.servers(count), settings: { $0 == 1 ? ["replica-priority 0"] : [] })
            { group in
                try await SentinelGroup.with(1, program: "redis-server", watching: group) { sentinels in
                    if count == 3 { try await group.lockOut(2) }
                    try group.write(10, "key", to: 0, replicas: 1)
                    try await group.kill(0)
                    try await group.wait("the Sentinel to notice") {
                        try sentinels.ask(0, "MASTER", "main")["flags"]?.string?.contains("s_down") == true
                    }
                    let fix = try await group.shell(
                        "rcdoctor fix 127.0.0.1:\(sentinels.ports[0]) --no-host --gone \(group.names[0]) --promote \(group.names[1]) --apply --yes"
                    )
                    let port = try sentinels.ask(0, "GET-MASTER-ADDR-BY-NAME", "main").array?.last?.string
                    #expect(fix.exit != 3 && port == "\(group.ports[1])", "\(fix.text)")
                    #expect(try group.ask(1, "CONFIG", "GET", "replica-priority").array?.last?.string == "0")
                }
            }
        }

        @Test("a Sentinel is started as one")
        func startSentinel() async throws {
            try await DaemonGroup.with(DaemonGroup.servers(2)) { group in
                try await SentinelGroup.with(3, program: "redis-server", watching: group) { sentinels in
                    _ = try await group.shell("rcdoctor scan 127.0.0.1:\(sentinels.ports[0])")
                    sentinels.kill(1)
                    let fix = try await group.shell("rcdoctor fix 127.0.0.1:\(sentinels.ports[0]) --apply --yes")
                    #expect((try? sentinels.ask(1, "MYID")) != nil, "\(fix.text)")
                }
            }
        }
    }
}
