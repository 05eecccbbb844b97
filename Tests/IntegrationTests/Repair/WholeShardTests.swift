import ClusterModel
import Foundation
import RESP
import TestSupport
import Testing

extension RealClusters {

    /// Plans, undo and advice in view of all servers of a shard.
    @Suite struct WholeShardTests {
        private func roles(_ group: TestCluster) throws -> [String?] {
            try group.ports.indices.map { try group[$0].info("role") }
        }

        /// Restarts a server without its data.
        private func empty(_ index: Int, of group: TestCluster) async throws {
            group[index].kill()
            unlink(group[index].path + "/dump.rdb")
            try await group[index].start()
        }

        @Test("a replica that was stopped during a flush is not started without a backup", arguments: [false, true])
        func stoppedReplica(isRefilled: Bool) async throws {
            try await TestCluster.withDaemons(nodes: 2) { group in
                try group[0].writeKeys(count: 215, prefix: "key", replicas: 1)
                try group[1].save()
                _ = try await group.doctorOnAll("scan")
                group[1].kill()
                try group[0].askAll(
                    [["FLUSHALL"]] + (isRefilled ? [["SET", "new", "1"], ["CONFIG", "RESETSTAT"]] : [])
                )
                let fix = try await group.doctorOnAll("fix", "--apply", "--yes")
                if isRefilled {
                    let command = try #require(fix.output.firstMatch(of: /rcdoctor fix .* --restore .*/), "\(fix.text)")
                        .0
                    let restore = try await group.shell(command + " --yes")
                    #expect(try group[0].keyCount() == 216, "\(restore.text)")
                } else {
                    #expect(fix.exit == 3 && (try? group[1].keyCount()) == nil, "\(fix.text)")
                }
            }
        }

        @Test("keys that can't be measured don't move to a server that would evict")
        func unknownSizes() async throws {
            let renamed = ["rename-command CONFIG \"\"", "rename-command MEMORY \"\""]
            let limit = ["maxmemory 6mb", "maxmemory-policy allkeys-lru"]
            try await TestCluster.withDaemons(
                nodes: 3,
                topology: .cluster,
                settings: { renamed + ($0 == 1 ? limit : []) }
            ) { group in
                try group[0].writeKeys(count: 60, prefix: "{b}", size: 100_000)
                try group[0].writeKeys(count: 20_000, prefix: "{f}")
                try group[1].writeKeys(count: 400, prefix: "{c}")
                let ids = try [0, 1].map { try #require(try group[$0].ask("CLUSTER", "MYID").string) }
                try group[1].ask("CLUSTER", "SETSLOT", "3300", "IMPORTING", ids[0])
                try group[0].ask("CLUSTER", "SETSLOT", "3300", "MIGRATING", ids[1])
                try group[1].askAll([["ASKING"], ["SET", "{b}moved", "1"]])
                let fix = try await group.doctorOnAll("fix", "--apply", "--yes")
                #expect(
                    try group[1].info("evicted_keys") == "0" && fix.output.contains("rejected MEMORY USAGE"),
                    "\(fix.text)"
                )
            }
        }

        @Test("a failover that needs a user waits for the choice to create it")
        func failoverNeedsUser() async throws {
            try await TestCluster.withDaemons(nodes: 2) { group in
                for index in 0...1 {
                    try group[index].ask("ACL", "SETUSER", "sync", "on", ">" + TestCluster.daemonPassword, "+@all")
                }
                try group[1].ask("CONFIG", "SET", "masteruser", "sync")
                try group[0].writeKeys(count: 50, prefix: "key", replicas: 1)
                try await empty(0, of: group)
                let fix = try await group.doctorOnAll("fix", "--apply", "--yes")
                try #require(try roles(group) == ["master", "slave"] && group[1].keyCount() == 50, "\(fix.text)")
                let chosen = try await group.doctorOnAll(
                    "fix",
                    "--only",
                    try #require(fix.choices.first),
                    "--apply",
                    "--yes"
                )
                #expect(
                    try chosen.exit != 3 && roles(group) == ["master", "slave"] && group[0].keyCount() == 50,
                    "\(chosen.text)"
                )
            }
        }

        @Test("undo does not unassign slots that have keys by now")
        func undoSlots() async throws {
            try await TestCluster.withDaemons(nodes: 3, topology: .cluster) { group in
                for index in 0...2 { try group[index].ask("CLUSTER", "DELSLOTS", "3300") }
                _ = try await group.doctorOnAll("fix", "--apply", "--yes")
                try await wait(for: "service") { try group[0].ask("SET", "{b}", "1").isOK }
                let undo = try await group.shell("rcdoctor fix --undo --yes")
                #expect(try undo.exit == 3 && group[0].ask("GET", "{b}").string == "1", "\(undo.text)")
            }
        }

        @Test("undo ends once the old password has been set by hand")
        func undoPassword() async throws {
            try await TestCluster.withDaemons(nodes: 2) { group in
                try await group[1].lockOut()
                _ = try await group.doctorOnAll("fix", "--apply", "--yes")
                #expect(try await group.shell("rcdoctor fix --undo --yes").exit == 3)
                try await group[1].lockOut()
                #expect(try await group.shell("rcdoctor fix --undo --yes").exit == 0)
            }
        }

        @Test("servers that replicate from themselves get one master", arguments: [0, 1])
        func followThemselves(sentinels count: Int) async throws {
            try await TestCluster.withDaemons(nodes: 3, topology: .replication(sentinels: count)) { group in
                try group[0].writeKeys(count: 20, prefix: "key", replicas: 2)
                for index in count == 0 ? [2, 1, 0] : [2] {
                    try group[index].ask("REPLICAOF", "127.0.0.1", "\(group.ports[index])")
                }
                let fix = (["rcdoctor fix"] + group.names + group.sentinels.map(\.name)).joined(
                    separator: " "
                )
                let plan = try await group.shell(fix)
                #expect(!plan.output.contains("NO ONE"), "\(plan.text)")
                let run = try await group.shell(fix + " --only masters-follow-each-other --apply --yes")
                #expect(
                    try roles(group) == ["master", "slave", "slave"] && group[0].info("connected_slaves") == "2",
                    "\(run.text)"
                )
            }
        }

        @Test("the last replica of a chain gives its data to the master", arguments: [1, 2])
        func chain(lockedOut: Int) async throws {
            try await TestCluster.withDaemons(nodes: 3) { group in
                try group[2].ask("REPLICAOF", "127.0.0.1", "\(group.ports[1])")
                try group[0].writeKeys(count: 50, prefix: "key", replicas: 1)
                try await wait(for: "the keys") { try group[2].keyCount() == 50 }
                try await group[lockedOut].lockOut()
                try group[1].ask("CONFIG", "REWRITE")
                for index in 0...1 { try await empty(index, of: group) }
                let fix = try await group.doctorOnAll("fix", "--apply", "--yes")
                #expect(
                    try fix.exit != 3 && roles(group) == ["master", "slave", "slave"]
                        && !fix.output.contains("data-lost"),
                    "\(fix.text)"
                )
                #expect(try group.members.map { try $0.keyCount() } == [50, 50, 50], "\(fix.text)")
            }
        }

        @Test("in a rotation, a masterauth that works stays", arguments: [false, true])
        func rotation(isRevoked: Bool) async throws {
            try await TestCluster.withDaemons(nodes: 3) { group in
                for index in 0...2 {
                    try group[index].askAll([
                        ["ACL", "SETUSER", "default", ">next"], ["CONFIG", "SET", "masterauth", "next"],
                    ])
                }
                try await group[2].lockOut()
                for index in 0...2 where isRevoked {
                    try group[index].ask("ACL", "SETUSER", "default", "<" + TestCluster.daemonPassword)
                }
                let fix = try await group.shell(
                    "REDISCLI_AUTH=next rcdoctor fix \(group.names.joined(separator: " ")) --apply --yes"
                )
                for port in group.ports {
                    var client = try NodeClient(port: port, password: "next")
                    _ = try client.send([["ACL", "SETUSER", "default", ">" + TestCluster.daemonPassword]])
                }
                let values = try (0...2).map { try group[$0].ask("CONFIG", "GET", "masterauth").array?.last?.string }
                #expect(values == ["next", "next", isRevoked ? "next" : TestCluster.daemonPassword], "\(fix.text)")
            }
        }

        @Test("a replica with priority 0 is promoted only for newer data, and on request", arguments: [false, true])
        func priority(isNewer: Bool) async throws {
            try await TestCluster.withDaemons(
                nodes: 3,
                settings: { [$0 == 1 ? "replica-priority 0" : "repl-ping-replica-period 50"] }
            ) { group in
                try group[0].writeKeys(count: 10, prefix: "old", replicas: 2)
                if isNewer { try await group[2].lockOut() }
                try group[0].writeKeys(count: 10, prefix: "new", replicas: isNewer ? 1 : 2)
                group[0].kill()
                let command =
                    "rcdoctor fix \(group.names[1]) \(group.names[2]) --no-host --gone \(group.names[0]) --apply --yes"
                var fix = try await group.shell(command)
                if isNewer {
                    #expect(fix.exit == 3 && fix.errors.contains("--promote \(group.names[2])"), "\(fix.text)")
                    fix = try await group.shell(command + " --promote \(group.names[1])")
                }
                #expect(try group[isNewer ? 1 : 2].info("role") == "master" && group[2].keyCount() == 20, "\(fix.text)")
            }
        }

        @Test("Sentinels accept the choice of a replica with priority 0", arguments: [2, 3])
        func priorityUnderSentinel(servers count: Int) async throws {
            try await TestCluster.withDaemons(
                nodes: count,
                topology: .replication(sentinels: 1),
                settings: { $0 == 1 ? ["replica-priority 0"] : [] }
            ) { group in
                if count == 3 { try await group[2].lockOut() }
                try group[0].writeKeys(count: 10, prefix: "key", replicas: 1)
                group[0].kill()
                try await wait(for: "the Sentinel to notice") {
                    try group.sentinels[0].ask("SENTINEL", "MASTER", "main")["flags"]?.string?.contains("s_down")
                        == true
                }
                let fix = try await group.shell(
                    "rcdoctor fix \(group.sentinels[0].name) --no-host --gone \(group.names[0]) --promote \(group.names[1]) --apply --yes"
                )
                let port = try group.sentinels[0].ask("SENTINEL", "GET-MASTER-ADDR-BY-NAME", "main").array?.last?.string
                #expect(fix.exit != 3 && port == "\(group.ports[1])", "\(fix.text)")
                #expect(try group[1].ask("CONFIG", "GET", "replica-priority").array?.last?.string == "0")
            }
        }

        @Test("a Sentinel is started in Sentinel mode")
        func startSentinel() async throws {
            try await TestCluster.withDaemons(nodes: 2, topology: .replication(sentinels: 3)) { group in
                _ = try await group.shell("rcdoctor scan \(group.sentinels[0].name)")
                group.sentinels[1].kill()
                let fix = try await group.shell("rcdoctor fix \(group.sentinels[0].name) --apply --yes")
                #expect((try? group.sentinels[1].ask("SENTINEL", "MYID")) != nil, "\(fix.text)")
            }
        }
    }
}
