import Foundation
import RESP
import Synchronization
import TestSupport
import Testing

extension RealClusters {
    @Suite struct DrainTests {
        @Test("a drain loses no acknowledged write, and the new role survives a restart", arguments: [nil, 0, 3])
        func underLoad(sentinels: Int?) async throws {
            try await TestCluster.withDaemons(
                nodes: sentinels == nil ? 6 : 3,
                topology: sentinels.map { .replication(sentinels: $0) } ?? .cluster
            ) { group in
                let writer = AllTypesWriter(group)
                let run = try await writer.writing { try await group.apply("--drain", group[0].name, "--wait", "1m") }
                try #require(run.exit == 0, "\(run.text)")
                let check = try await group.shell(String(try #require(run.output.split(separator: "\n").last)))
                #expect(check.exit == 0 && check.output.hasPrefix("Yes"), "\(check.text)")
                group[0].kill()
                try await group[0].start()
                #expect(try group[0].info("role") == "slave")
                let spread = try await group.apply("--spread", "--wait", "1m")
                try #require(spread.exit == 0, "\(spread.text)")
                #expect(try writer.lost() == [] && writer.acknowledged.withLock(\.count) > 0)
                let again = try await group.apply("--drain", group[0].name)
                #expect(again.exit == 0 && again.output.hasPrefix("No master role is left"), "\(again.text)")
            }
        }

        @Test("a replica that has not synced is not promoted, and --wait waits for its sync")
        func waitsForSync() async throws {
            try await TestCluster.withDaemons(nodes: 6, topology: .cluster) { cluster in
                let (master, replicas) = try cluster.shards()[0]
                try await replicas[0].lockOut()
                let refused = try await cluster.apply("--drain", master.name)
                #expect(refused.exit == 3 && refused.errors.contains("has not synced"), "\(refused.text)")
                #expect(try master.info("role") == "master")
                let check = try cluster.startDoctor(["ok-to-stop", master.name, master.name, "--wait", "2m"])
                let drain = try cluster.startDoctor([
                    "fix", master.name, "--drain", master.name, "--wait", "2m", "--apply", "--yes",
                ])
                #expect(try await cluster.doctor("ok-to-stop", master.name, master.name, "--wait", "2s").exit == 1)
                try replicas[0].execute("CONFIG", "SET", "masterauth", TestCluster.daemonPassword)
                for run in [try await drain.end(), try await check.end()] { #expect(run.exit == 0, "\(run.text)") }
                #expect(try master.info("role") == "slave")
            }
        }

        @Test("a Sentinel handover is refused while it could erase an edit or fail halfway, but not for a dead replica")
        func sentinelRefusals() async throws {
            try await TestCluster.withDaemons(nodes: 3, topology: .replication(sentinels: 3)) { group in
                func expectRefusal(of names: String, because phrase: String) async throws {
                    let run = try await group.apply("--drain", names)
                    #expect(run.exit == 3 && run.text.contains(phrase), "\(run.text)")
                    try group[0].execute("SET", "key", "value")
                }
                try await expectRefusal(of: "\(group[0].name),\(group[1].name)", because: "replica-priority is 0")
                try group[0].execute("ACL", "SETUSER", "default", "-replicaof")
                try await expectRefusal(of: group[0].name, because: "NOPERM")
                try group[0].execute("ACL", "SETUSER", "default", "+@all")
                let config = try #require(group[2].folder.read("redis.conf"))
                try group[2].folder.write(config + "\nmaxmemory 1gb\n", to: "redis.conf")
                try await expectRefusal(of: group[0].name, because: "pending edits")
                group[2].kill()
                let run = try await group.apply("--drain", group[0].name, "--wait", "1m")
                #expect(try run.exit == 0 && group[1].info("role") == "master", "\(run.text)")
            }
        }
    }
}
