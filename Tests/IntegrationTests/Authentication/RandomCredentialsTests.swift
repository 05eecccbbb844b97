import RESP
import TestSupport
import Testing

extension RealClusters {
    /// Compares the table `authentication` with real connections, for eight combinations on each of five servers.
    @Suite struct RandomCredentialsTests {
        private enum Answer { case accepted, refused, unknown }

        private static let combinationsPerServer = 8

        @Test("no answer is wrong, after a reconnect or a restart", .tags(.long), arguments: ServerExecutable.here)
        func matchesServers(server: ServerExecutable) async throws {
            let position = try #require(ServerExecutable.others.firstIndex { $0.name == server.name })
            let seeds = (0..<Self.combinationsPerServer).map { UInt64(position * Self.combinationsPerServer + $0) }
            var answers: [Answer] = []
            try await TestCluster.withDaemons(
                nodes: 2,
                topology: .replication(sentinels: 2),
                executables: [server.path]
            ) { cluster in
                for seed in seeds { answers += try await compare(seed: seed, in: cluster) }
            }
            let accepted = answers.count { $0 == .accepted }
            let refused = answers.count { $0 == .refused }
            let unknown = answers.count { $0 == .unknown }
            print("authentication on \(server.name): \(accepted) accepted, \(refused) refused, \(unknown) unknown")
            #expect(accepted >= answers.count / 10)
            #expect(refused >= answers.count / 10)
            #expect(unknown <= answers.count / 10)
        }

        /// Sets up one combination, checks both variants of a single scan, and returns the table's answers.
        private func compare(seed: UInt64, in cluster: TestCluster) async throws -> [Answer] {
            let nodes = (cluster.members + cluster.sentinels).map {
                $0.authenticating(as: RandomCredentials.administrator)
            }
            let oracle = ConnectionOracle(master: nodes[0], replica: nodes[1], sentinel: nodes[2], peer: nodes[3])
            var random = RandomCredentials(seed: seed)
            let drawn = [
                random.server(isReplica: false), random.server(isReplica: true), random.sentinel(), random.sentinel(),
            ]
            let setups = Array(zip(nodes, drawn))
            for (node, setup) in setups {
                try node.directory.write((setup.aclLines ?? []).joined(separator: "\n") + "\n", to: "users.acl")
            }
            try await restart(nodes, configs: setups.map { config(of: $0, with: $1, in: cluster) })
            for (node, setup) in setups {
                for reply in try node.askAll(setup.changes) { try #require(reply.isOK, "seed \(seed): \(setup)") }
            }
            let scan = try await cluster.doctor(
                ["scan", "--user", RandomCredentials.administrator] + nodes.map(\.name)
            )
            try #require(scan.exit <= 2, "seed \(seed): \(scan.text)")
            let table = try await cluster.doctor(
                "query",
                "SELECT variant, purpose, origin, target, result FROM authentication"
            )
            let rows = table.output.split(separator: "\n").map { $0.split(separator: " ").map(String.init) }
            let savedConfigs = try nodes.map { try #require($0.directory.read("redis.conf")) }

            var answers: [Answer] = []
            for variant in ["running", "saved"] {
                if variant == "saved" { try await restart(nodes, configs: savedConfigs) }
                for observation in try await oracle.observe() {
                    let key = [variant, observation.purpose, observation.origin.name, observation.target.name]
                    let result = rows.first { $0.starts(with: key) }?.last
                    let ends = setups.filter { [observation.origin, observation.target].contains($0.0) }
                    let context: Comment = "seed \(seed): \(key) \(result ?? "") \(ends.map { ($0.name, $1) })"
                    #expect(result != nil, context)
                    let answer: Answer = result == "unknown" ? .unknown : result == "accepted" ? .accepted : .refused
                    #expect(answer != (observation.works ? .refused : .accepted), context)
                    answers.append(answer)
                }
            }
            return answers
        }

        private func restart(_ nodes: [TestServer], configs: [String]) async throws {
            for node in nodes { node.kill() }
            for (node, config) in zip(nodes, configs) {
                try node.directory.write(config, to: "redis.conf")
                try node.directory.write("", to: "redis.log")
                try await node.start()
            }
        }

        /// The config file of a node; the Sentinels already know all members, and never fail over by themselves.
        private func config(of node: TestServer, with setup: RandomCredentials.Setup, in cluster: TestCluster) -> String
        {
            var lines = ["port \(node.port)", "bind 127.0.0.1", "dir \(node.path)", "daemonize yes"]
            lines += ["logfile redis.log", "pidfile \(node.path)/pid"]
            if setup.aclLines != nil { lines.append("aclfile \(node.directory.file("users.acl"))") }
            if cluster.sentinels.contains(node) {
                lines += [
                    "sentinel monitor main 127.0.0.1 \(cluster[0].port) 2",
                    "sentinel down-after-milliseconds main 600000",
                    "sentinel known-replica main 127.0.0.1 \(cluster[1].port)",
                ]
                lines += cluster.sentinels.enumerated().map { index, other in
                    let id = String(repeating: "\(index + 1)", count: 40)
                    return other == node
                        ? "sentinel myid \(id)" : "sentinel known-sentinel main 127.0.0.1 \(other.port) \(id)"
                }
            } else {
                lines += ["save \"\"", "repl-diskless-sync-delay 0"]
                if node != cluster[0] { lines.append("replicaof 127.0.0.1 \(cluster[0].port)") }
            }
            return (lines + setup.configLines).joined(separator: "\n") + "\n"
        }
    }
}
