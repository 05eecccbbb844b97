import Foundation
import TestSupport
import Testing

extension RealClusters {
    @Suite struct ShortWriteTests {
        @Test("after a short write, a server may stop only when its AOF is rewritten", .requires(.server(.redis72)))
        func shortWrite() async throws {
            // With SIGXFSZ ignored, a file size limit acts like a full disk.
            let directory = try TemporaryDirectory("launcher")
            defer { directory.remove() }
            try directory.write(
                "#!/bin/sh\ntrap '' XFSZ\nexec '\(ServerExecutable.redis72.path)' \"$@\"\n",
                to: "server"
            )
            try #require(chmod(directory.file("server"), 0o755) == 0)

            try await TestCluster.withDaemons(nodes: 2, executables: [directory.file("server")]) { _ in
                // A replica exits if its master sends a command while the AOF can't be written.
                ["appendonly yes", "replica-ignore-disk-write-errors yes"]
            } body: { group in
                let replica = group[1]
                let question = ["ok-to-stop", group[0].name, replica.name]
                try await rewriteAOF(of: replica)
                try await causeShortWrite(on: replica, in: group)

                let refusal = try await group.doctor(question)
                #expect(refusal.exit == 1, "\(refusal.text)")
                #expect(refusal.text.contains("AOF"), "\(refusal.text)")
                let scan = try await group.doctor("scan", group[0].name)
                #expect(scan.text.contains("BGREWRITEAOF"), "\(scan.text)")

                try await rewriteAOF(of: replica)
                let consent = try await group.doctor(question)
                #expect(consent.exit == 0, "\(consent.text)")
                replica.kill()
                try await replica.start()
                try await wait(for: "the key to be loaded") { try replica.keyCount() == 1 }
            }
        }

        private func causeShortWrite(on replica: TestServer, in group: TestCluster) async throws {
            let process = try #require(try replica.info("process_id"))
            try #require(try await group.shell("prlimit --pid \(process) --fsize=100000:").exit == 0)
            try group[0].writeKeys(count: 1, prefix: "large", size: 200_000)
            try await wait(for: "the write to fail") { try replica.info("aof_last_write_status") == "err" }
            try #require(try await group.shell("prlimit --pid \(process) --fsize=unlimited:").exit == 0)
            try await wait(for: "the write to succeed") { try replica.info("aof_last_write_status") == "ok" }
        }

        private func rewriteAOF(of server: TestServer) async throws {
            func isIdle() throws -> Bool {
                try ["aof_rewrite_scheduled", "aof_rewrite_in_progress"].allSatisfy { try server.info($0) == "0" }
            }
            try await wait(for: "an earlier rewrite to finish", until: isIdle)
            _ = try server.ask("BGREWRITEAOF")
            try await wait(for: "the rewrite to finish", until: isIdle)
        }
    }
}
