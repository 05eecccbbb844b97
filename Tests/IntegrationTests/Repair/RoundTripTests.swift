import Foundation
import RESP
import TestSupport
import Testing

extension RealClusters {
    /// A backup of every type and encoding, restored into the same version and into others.
    @Suite struct RoundTripTests {
        private static let servers = ServerExecutable.here + ServerExecutable.unpackaged.filter(\.isHere)

        /// Starts a server with the sample dataset and empty ones, and backs up the first.
        private func withBackup(
            of source: ServerExecutable,
            beside targets: [ServerExecutable],
            body: (TestCluster, _ backup: String) async throws -> Void
        ) async throws {
            let servers = [source] + targets
            try await TestCluster.withDaemons(
                nodes: servers.count,
                topology: .unconnected,
                executables: servers.map(\.path)
            ) { index in
                ["repl-diskless-sync yes"] + (servers[index].name == "redis-6.2.6" ? [] : ["enable-debug-command yes"])
            } body: { group in
                try SampleDataset.write(seed: 176, to: group[0])
                let backup = group.directory.file("backup")
                let run = try await group.doctor("backup", group[0].name, backup)
                try #require(run.exit == 0, "\(run.text)")
                try await body(group, backup)
            }
        }

        /// The keys must be the same after a save and a restart, too.
        private func expectDurable(_ expected: [String: [String]], at target: TestServer) async throws {
            #expect(try SampleDataset.contents(of: target) == expected)
            try target.save()
            target.kill()
            try await target.start()
            #expect(try SampleDataset.contents(of: target) == expected)
        }

        @Test("a backup restores exactly, and a second restore finds nothing to do", arguments: servers)
        func sameVersion(_ server: ServerExecutable) async throws {
            try await withBackup(of: server, beside: [server]) { group, backup in
                let (source, target) = (group[0], group[1])
                let scan = try await group.doctor("scan", backup)
                #expect(scan.exit == 0, "\(scan.text)")
                let run = try await group.doctor("fix", target.name, "--restore", backup, "--yes")
                try #require(run.exit == 0, "\(run.text)")
                let digest = try #require(try source.ask("DEBUG", "DIGEST").string)
                #expect(try target.ask("DEBUG", "DIGEST").string == digest)
                #expect(try target.ask("FUNCTION", "LIST", "WITHCODE") == source.ask("FUNCTION", "LIST", "WITHCODE"))
                try await expectDurable(try SampleDataset.contents(of: source), at: target)
                #expect(try target.ask("DEBUG", "DIGEST").string == digest)

                let again = try await group.doctor("fix", target.name, "--restore", backup, "--dry-run")
                #expect(again.exit == 0, "\(again.text)")
            }
        }

        @Test("another version gets equal keys, or none", arguments: servers)
        func otherVersions(_ server: ServerExecutable) async throws {
            let others = Self.servers.filter { $0.name != server.name }
            try await withBackup(of: server, beside: others) { group, backup in
                for (target, other) in zip(group.members.dropFirst(), others) {
                    for pattern in [nil, "boundary:*", "plain:*"] {
                        let selection = pattern.map { ["--match", $0] } ?? []
                        let arguments = ["fix", target.name, "--restore", backup, "--no-host"] + selection
                        let run = try await group.doctor(arguments + ["--yes"])
                        let subject: Comment = "\(pattern ?? "all") into \(other.name): \(run.text)"
                        guard run.exit == 0 else {
                            #expect(run.errors.contains("Nothing was changed"), subject)
                            #expect(try SampleDataset.contents(of: target).isEmpty, subject)
                            #expect(pattern != "plain:*" || other.name == "redis-6.2.6", subject)
                            continue
                        }
                        try await expectDurable(
                            try SampleDataset.contents(of: group[0], matching: pattern ?? "*"),
                            at: target
                        )
                        #expect(try await group.doctor(arguments + ["--dry-run"]).exit == 0, subject)
                        if pattern == nil { break }
                        try target.execute("FLUSHALL")
                    }
                }
            }
        }
    }
}
