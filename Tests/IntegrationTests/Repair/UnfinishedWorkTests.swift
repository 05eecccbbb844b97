import Foundation
import RESP
import TestSupport
import Testing

extension RealClusters {
    /// Restores, migrations and undos that must not pass for more than they have done.
    @Suite struct UnfinishedWorkTests {
        private func command(in run: ProcessRun) throws -> String {
            String(try #require(run.nextStep.firstMatch(of: /rcdoctor fix .*/), "\(run.text)").0)
        }

        private func maxmemory(of server: TestServer) throws -> String? {
            try server.ask("CONFIG", "GET", "maxmemory")["maxmemory"]?.string
        }

        /// Changes a setting of the first server, and returns the journal.
        private func change(_ group: TestCluster) async throws -> String {
            let run = try await group.doctor("set", group.names[0], "maxmemory", "1gb", "--apply", "--yes")
            return String(try #require(run.output.firstMatch(of: /--undo (\S+)/), "\(run.text)").1)
        }

        @Test("a backup stays the next step until its skipped keys are restored under a prefix; no TTL gets longer")
        func skippedKeys() async throws {
            try await TestCluster.withDaemons(nodes: 2) { group in
                try group[0].write([["RPUSH", "queue", "old"], ["SET", "session", "value"], ["SET", "key", "value"]])
                group[0].kill()
                try group[0].appendToConfig("repl-diskless-sync yes\nrepl-diskless-sync-delay 600")
                try await group[0].start()
                try group[0].askAll([["RPUSH", "queue", "new"], ["SET", "session", "value", "EX", "500"]])
                try await wait(for: "the replica to connect") { try group[0].info("connected_slaves") == "1" }

                let fix = try await group.doctorOnAll("fix", "--apply", "--yes")
                let first = try await group.shell(try command(in: fix) + " --yes")
                #expect(first.exit == 1, "\(first.text)")
                #expect((1...500).contains(try group[0].ask("TTL", "session").integer ?? 0))

                let scan = try await group.doctorOnAll("scan")
                let second = try await group.shell(try command(in: scan) + " --yes")
                #expect(try group[0].ask("LINDEX", "restored:queue", "0").string == "old", "\(second.text)")
                #expect(!(try await group.doctorOnAll("scan").nextStep.contains("--restore")))
            }
        }

        @Test("stray keys move with a plain yes only if no client can have deleted them", arguments: [false, true])
        func strayKeys(hasDeleted: Bool) async throws {
            try await TestCluster.with(nodes: 3) { cluster in
                let key = TestCluster.key(inSlot: 100)
                try cluster.strand(slot: 100, key: key)
                let owner = try cluster.ownerAndOther(of: 100).owner
                if hasDeleted { try owner.askAll([["SET", key, "value"], ["DEL", key]]) }
                let fix = try await cluster.apply()
                #expect(fix.exit == (hasDeleted ? 3 : 0), "\(fix.text)")
                #expect(try owner.ask("EXISTS", key).integer == (hasDeleted ? 0 : 1))
            }
        }

        @Test(
            "an undo for another address changes nothing, whether a server runs there or not",
            arguments: [true, false]
        )
        func otherAddress(isRunning: Bool) async throws {
            try await TestCluster.withDaemons(nodes: 2, topology: .unconnected) { group in
                let journal = try await change(group)
                if !isRunning { group[1].kill() }
                let undo = try await group.doctor("fix", "--undo", journal, group.names[1], "--yes")
                #expect(undo.exit != 0, "\(undo.text)")
                #expect(try maxmemory(of: group[0]) != "0", "\(undo.text)")

                group[0].kill()
                try await group[0].start()
                let own = try await group.doctor("fix", "--undo", journal, group.names[0], "--yes")
                #expect(try maxmemory(of: group[0]) == "0", "\(own.text)")
            }
        }

        @Test(
            "a bare undo does not guess if the last request could not be recorded, and a truncated journal is an error"
        )
        func damagedRecords() async throws {
            try await TestCluster.withDaemons(nodes: 1) { group in
                let journal = try await change(group)
                try #require(truncate(group.stateDirectory + "/rcdoctor/last-request.json", 0) == 0)
                let bare = try await group.doctor("fix", "--undo", "--yes")
                #expect(bare.exit == 3, "\(bare.text)")

                let firstLine = try Data(contentsOf: URL(fileURLWithPath: journal)).prefix { $0 != UInt8(ascii: "\n") }
                try #require(truncate(journal, off_t(firstLine.count + 50)) == 0)
                let cut = try await group.doctor("fix", "--undo", journal, "--yes")
                #expect(cut.exit == 3, "\(cut.text)")
                #expect(try maxmemory(of: group[0]) != "0")
            }
        }

        @Test("a master that rejects the pause is not replaced")
        func rejectedPause() async throws {
            try await TestCluster.withDaemons(nodes: 2) { group in
                try group[0].writeKeys(count: 20, prefix: "key", replicas: 1)
                try group[1].execute("CONFIG", "SET", "masterauth", "wrong")
                group[0].kill()
                try await group[0].start()
                try group[0].execute("ACL", "SETUSER", "default", "-client|pause")
                let fix = try await group.doctorOnAll("fix", "--apply", "--yes")
                #expect(fix.output.contains("can't be paused"), "\(fix.text)")
                #expect(try group[0].info("role") == "master")
                #expect(try group[1].keyCount() == 20)
            }
        }
    }
}
