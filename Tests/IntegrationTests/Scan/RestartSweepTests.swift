import ClusterModel
import Foundation
import Platform
import RESP
import TestSupport
import Testing
import UserText

extension RealClusters {
    /// Puts each line of ``DirectiveSamples`` into the files of a running master and its replica, and tries each yes.
    @Suite(.only(in: .restarts)) struct RestartSweepTests {
        private static let keyCount = 50
        /// Its slot belongs to the first master, whose replica is the last server.
        private static let tag = "{b}"

        /// The directives that share a master and its replica; those of a cluster get a cluster.
        private static let batches = DirectiveSamples.names.filter(SlowRun.includesCase)
            .grouped { $0.hasPrefix("cluster-") }
            .flatMap { names in stride(from: 0, to: names.count, by: 10).map { Array(names[$0...].prefix(10)) } }

        @Test("after a yes, the servers come back with all keys", .tags(.long), arguments: batches)
        func sweep(names: [String]) async throws {
            let isCluster = names[0].hasPrefix("cluster-")
            try await TestCluster.withDaemons(
                nodes: isCluster ? 4 : 2,
                topology: isCluster ? .cluster : .replication(),
                executables: [TestServer.executable],
                settings: { _ in ["save 3600 1"] }
            ) { group in
                try group[0].writeKeys(count: Self.keyCount, prefix: Self.tag, replicas: 1)
                try await group.scan().report.expect("restart", is: "yes")
                let files = try group.members.map { try #require($0.directory.read("redis.conf")) }
                func edit(adding line: String) throws {
                    for (server, text) in zip(group.members, files) {
                        try server.directory.write(text + line + "\n", to: "redis.conf")
                    }
                }

                var lines: [String: [String]] = [:]
                for name in names {
                    let running = try group[0].ask("CONFIG", "GET", name).array?.last?.string
                    for line in DirectiveSamples.lines(for: name, running: running) {
                        try edit(adding: line)
                        let answer = try #require(try await group.scan().report.answers?["restart"])
                        lines[answer.answer, default: []].append(line)
                        print("\(answer.answer): \(line)")
                    }
                }
                let counts = ["yes", "no", "not_known"].map { "\(lines[$0]?.count ?? 0) \($0)" }
                print("answers: " + counts.joined(separator: " "))

                // Each start begins with the files that the one clean stop has left.
                try await stop(group)
                try await copyDirectories(of: group) { ($0, $0 + ".stopped") }
                for line in lines["yes"] ?? [] {
                    try await copyDirectories(of: group) { ($0 + ".stopped", $0) }
                    try edit(adding: line)
                    await #expect(throws: Never.self, "\(line)") { try await requireService(of: group) }
                    for server in group.members { server.kill() }
                }
            }
        }

        private func stop(_ group: TestCluster) async throws {
            for server in group.members.reversed() {
                server.signal(SIGTERM)
                try await wait(for: "\(server.name) to stop") { server.processID == nil }
            }
        }

        private func copyDirectories(of group: TestCluster, paths: (String) -> (from: String, to: String)) async throws
        {
            for (from, to) in group.members.map({ paths($0.path) }) {
                try #require(try await group.shell("rm -rf '\(to)' && cp -a '\(from)' '\(to)'").exit == 0)
            }
        }

        private func requireService(of group: TestCluster) async throws {
            for server in group.members where try await !server.restartCleanly() {
                throw TestError("\(server.name) does not start: \(server.log.suffix(400))")
            }
            guard try group[0].keyCount() == Self.keyCount else { throw TestError("keys are lost") }
            try await wait(for: "a write to reach the replica") {
                try group[0].write(Self.tag) == "OK" && group.members.last?.keyCount() == Self.keyCount + 1
            }
        }
    }
}
