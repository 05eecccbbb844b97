import ClusterModel
import RESP
import TestSupport
import Testing

extension RealClusters {
    @Suite struct FixLockTests {
        private let rule = "config/critical-config-drift"

        @Test("a repair on another host is reported and not disturbed; a later claim yields; nothing is written")
        func twoDoctors() async throws {
            try await TestCluster.with(nodes: 3) { cluster in
                let member = cluster.members[2]
                let setting = { try member.execute("CONFIG", "SET", "cluster-node-timeout", "9000") }
                try setting()
                do {
                    var other = try NodeClient(port: member.port)
                    _ = try other.send([["CLIENT", "SETNAME", "rcdoctor-lock/db7.example/4711/1764000000000/1"]])
                    let fix = try await cluster.apply("--only", rule)
                    #expect(fix.exit == 3)
                    #expect(
                        fix.errors.contains(
                            "another rcdoctor is changing this cluster: process 4711 on db7.example, since 2025-11-24T"
                        ),
                        "\(fix.text)"
                    )
                    #expect(try cluster.settings("cluster-node-timeout").last == "9000")
                    _ = try other.send([["CLIENT", "SETNAME", "rcdoctor-claim/db7.example/4711/1764000000000/1"]])
                    #expect(try await cluster.apply("--only", rule).exit == 3, "an earlier claim goes first")

                    // A claim of the far future waits for us; the test then withdraws that claim.
                    _ = try other.send([["CLIENT", "SETNAME", "rcdoctor-claim/db7.example/4711/9764000000000/1"]])
                    let waiting = try cluster.startDoctor(["fix", cluster.names[0], "--only", rule, "--apply", "--yes"])
                    try await wait(for: "its own claim") {
                        let clients = try member.ask("CLIENT", "LIST").string ?? ""
                        return clients.split(separator: "\n").count { $0.contains("name=rcdoctor-claim/") } == 2
                    }
                    let checks = try member.calls(of: "client|list")
                    try await wait(for: "two more checks of the claims") {
                        try member.calls(of: "client|list") >= checks + 2
                    }
                    #expect(try cluster.settings("cluster-node-timeout").last == "9000")
                    _ = try other.send([["CLIENT", "SETNAME", ""]])
                    let run = try await waiting.end()
                    #expect(run.exit == 0, "\(run.text)")
                    #expect(try cluster.settings("cluster-node-timeout").last == "15000")
                }
                let clients = try member.ask("CLIENT", "LIST").string ?? ""
                #expect(!clients.contains("rcdoctor-"))
                for member in cluster.members { #expect(try member.ask("DBSIZE").integer == 0) }
            }
        }

        @Test("the lock of a holder that sends no heartbeat expires", .tags(.long))
        func deadHolder() async throws {
            try await TestCluster.with(nodes: 3) { cluster in
                try cluster[2].execute("CONFIG", "SET", "cluster-node-timeout", "9000")
                var holder = try NodeClient(port: cluster[2].port)
                _ = try holder.send([["CLIENT", "SETNAME", "rcdoctor-lock/db7.example/4711/1764000000000/1"]])
                try await wait(for: "the holder to be idle") {
                    let clients = ClientLine.parse(try cluster[2].ask("CLIENT", "LIST").string ?? "")
                    return clients.contains { $0["name"] != "" && ($0.integer("idle") ?? 0) >= 30 }
                }
                let fix = try await cluster.apply("--only", rule)
                #expect(fix.exit == 0, "\(fix.text)")
                _ = try holder.send([["PING"]])
            }
        }

        @Test("a client list of more than 16 MiB does not prevent a repair")
        func longClientList() async throws {
            try await TestCluster.with(nodes: 3) { cluster in
                try cluster[2].execute("CONFIG", "SET", "cluster-node-timeout", "9000")
                var client = try NodeClient(port: cluster[2].port)
                _ = try client.send([["CLIENT", "SETNAME", String(repeating: "x", count: 17 << 20)]])
                let fix = try await cluster.apply("--only", rule)
                #expect(try cluster.settings("cluster-node-timeout").last == "15000", "\(fix.text)")
                _ = try client.send([["PING"]])
            }
        }

        @Test("at most one of two concurrent repairs runs, and the cluster is healthy afterwards")
        func together() async throws {
            try await TestCluster.with(nodes: 3) { cluster in
                try cluster.members[0].execute("CONFIG", "SET", "cluster-node-timeout", "9000")
                let call = ["fix", cluster.names[0], "--only", rule, "--apply", "--yes"]
                // Different state directories stand for different hosts: the file lock does not help.
                let directories = ["one", "two"].map { cluster.directory.file($0) }
                let doctors = try directories.map { try cluster.startDoctor(call, environment: ["XDG_STATE_HOME": $0]) }
                var exits: [Int] = []
                for doctor in doctors { exits.append(try await doctor.end().exit) }
                #expect(exits.contains(0) || exits == [3, 3], "\(exits)")
                #expect(try await cluster.apply("--only", rule).exit == 0)
                #expect(try cluster.settings("cluster-node-timeout") == ["15000", "15000", "15000"])
            }
        }
    }
}
