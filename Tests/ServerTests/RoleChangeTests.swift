import RESP
import Synchronization
import TestSupport
import Testing

/// A recovery and a drain, each beside a client that keeps writing.
@Suite(.scheduled) struct RoleChangeTests {
    @Test("a master with an old RDB file accepts no write until it has the replica's data")
    func oldSnapshot() async throws {
        try await TestCluster.withDaemons(nodes: 2) { group in
            try group[0].writeKeys(count: 20, prefix: "old", replicas: 1)
            try group[0].execute("SAVE")
            try group[0].writeKeys(count: 20, prefix: "new", replicas: 1)
            let original = try #require(group[0].directory.read("redis.conf"))
            group[0].kill()
            let writer = RetryingWriter(to: group[0])
            defer { writer.stop() }

            let fix = try await group.doctorOnAll("fix", "--apply", "--yes")
            try await wait(for: "a write: \(fix.text)") { !writer.acknowledged.isEmpty }
            #expect(try writer.keysMissing(on: group[0]) == [])
            #expect(try group[0].ask("EXISTS", "old19", "new19").integer == 2, "\(fix.text)")
            #expect(try group[1].info("role") == "slave", "\(fix.text)")
            #expect(group[0].directory.read("redis.conf")?.split(separator: "\n") == original.split(separator: "\n"))
        }
    }

    @Test("a drain loses no acknowledged write, and the former master can then be stopped")
    func drain() async throws {
        try await TestCluster.withDaemons(nodes: 2) { group in
            let writer = AllTypesWriter(group)
            let drain = try await writer.writing {
                try await group.applyMaintenance("drain", group[0].name, "--wait", "1m")
            }
            try #require(drain.exit == 0, "\(drain.text)")
            #expect(try group[1].info("role") == "master")
            #expect(writer.acknowledged.withLock(\.count) > 0)
            #expect(try writer.lost() == [])
            let check = try await group.doctor("ok-to-stop", group[1].name, group[0].name, "--wait", "1m")
            #expect(check.exit == 0, "\(check.text)")
        }
    }
}
