import Foundation
import RESP
import TestSupport
import Testing

extension RealClusters {
    /// A server that was reset is a stranger to its cluster, and its command statistics record each AUTH.
    @Suite struct GuessedAddressTests {
        /// The number of AUTH commands that a server receives during the body.
        private func authentications(at server: TestServer, during body: () async throws -> Void) async throws -> Int {
            try server.execute("CONFIG", "RESETSTAT")
            try await body()
            let statistics = try #require(try server.ask("INFO", "commandstats").string)
            let calls = try #require(statistics.firstMatch(of: /cmdstat_auth:calls=(\d+)/).flatMap { Int($0.1) })
            // The query for the statistics has authenticated, too.
            return calls - 1
        }

        /// Resets a replica, and returns it with the address of a master.
        private func resetReplica(of cluster: TestCluster) async throws -> (stranger: TestServer, seed: String) {
            let stranger = try #require(try cluster.replicas().last)
            let seed = try #require(try cluster.masters().first).name
            try stranger.execute("CLUSTER", "RESET", "HARD")
            try await wait(for: "the cluster to lose the address") {
                try cluster.members.filter { $0 != stranger }.allSatisfy {
                    try $0.ask("CLUSTER", "NODES").string?.contains("noaddr") == true
                }
            }
            return (stranger, seed)
        }

        @Test("a server on a nearby port gets no password until the operator names it", arguments: [true, false])
        func nearbyPort(requiresPassword: Bool) async throws {
            try await TestCluster.withDaemons(nodes: 6, topology: .cluster) { cluster in
                let (stranger, seed) = try await resetReplica(of: cluster)
                if !requiresPassword { try stranger.execute("ACL", "SETUSER", "default", "nopass") }
                let count = try await authentications(at: stranger) {
                    // The second scan would use an address that the first one has stored.
                    for command in [["scan"], ["scan"], ["fix", "--apply", "--yes"]] {
                        let run = try await cluster.doctor(command + [seed])
                        #expect(run.nextStep.contains("rcdoctor scan \(seed) \(stranger.name)"), "\(run.text)")
                    }
                    _ = try await cluster.doctor("status", seed)
                }
                #expect(count == 0)

                try stranger.execute("ACL", "SETUSER", "default", ">\(TestCluster.daemonPassword)")
                let fix = try await cluster.doctor("fix", seed, stranger.name, "--apply", "--yes")
                #expect(try stranger.info("role") == "slave", "\(fix.text)")
            }
        }

        @Test("if the target is a bus port, the client port gets no password, and the error names it")
        func busPort() async throws {
            try await TestCluster.withDaemons(nodes: 3, topology: .cluster) { cluster in
                let count = try await authentications(at: cluster[0]) {
                    let scan = try await cluster.doctor("scan", "127.0.0.1:\(cluster.ports[0] + 10_000)")
                    #expect(scan.errors.contains("rcdoctor scan \(cluster.names[0])"), "\(scan.text)")
                }
                #expect(count == 0)
            }
        }

        @Test("an address that a scan without a password has guessed gets no password from the next scan")
        func storedGuess() async throws {
            try await TestCluster.withDaemons(nodes: 6, topology: .cluster) { cluster in
                for server in cluster.members {
                    try server.askAll([["CONFIG", "SET", "masterauth", ""], ["ACL", "SETUSER", "default", "nopass"]])
                }
                let (stranger, seed) = try await resetReplica(of: cluster)
                let first = try ScanReport(try await cluster.shell("env -u REDISCLI_AUTH rcdoctor scan --json \(seed)"))
                try #require(first.collection.contains { $0.node == stranger.name })
                let count = try await authentications(at: stranger) { _ = try await cluster.doctor("scan", seed) }
                #expect(count == 0)
            }
        }

        @Test("a repair does not give the master's password to a Sentinel at a guessed port")
        func sentinel() async throws {
            try await TestCluster.withDaemons(nodes: 1) { group in
                let port = group.ports[0] + 1
                let settings = "port \(port)\nbind 127.0.0.1\nsentinel monitor main 127.0.0.1 \(group.ports[0]) 1\n"
                try group.directory.write(settings, to: "sentinel.conf")
                _ = try await group.shell(
                    "cd \(group.directory.path) && redis-server sentinel.conf --sentinel --daemonize yes --pidfile sentinel.pid"
                )
                _ = try await group.scan { !$0.findings(of: "auth/guessed-address").isEmpty }
                let fix = try await group.doctorOnAll("fix", "--apply", "--yes")
                #expect(fix.nextStep.contains("127.0.0.1:\(port)"), "\(fix.text)")
                #expect(group.directory.read("sentinel.conf")?.contains(TestCluster.daemonPassword) == false)
            }
        }
    }
}
