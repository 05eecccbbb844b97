import ClusterModel
import Foundation
import RESP
import TestSupport
import Testing

extension RealClusters {

    /// The servers change while `fix` waits for an answer.
    @Suite struct ConsentTests {
        /// Runs `fix` at a terminal, and types the word that it asks for once `meanwhile` has run.
        private func answer(_ options: String, in group: TestCluster, meanwhile: () async throws -> Void) async throws
            -> ProcessRun
        {
            let command =
                "rcdoctor fix \(group.names.joined(separator: " ")) --no-host --rewrite-unread-files \(options)"
            let (shown, word) = (group.directory.file("shown"), group.directory.file("word"))
            async let run = group.shell(
                "timeout 90 sh -c 'until [ -s \(word) ]; do sleep 0.1; done; cat \(word)' | script -qfec '\(command)' \(shown)"
            )
            func asked() -> Substring? { group.directory.read("shown")?.firstMatch(of: /Type (\S+) to continue/)?.1 }
            try await wait(for: "the question") { asked() != nil }
            try await meanwhile()
            try group.directory.write("\(asked() ?? "")\n", to: "word")
            return try await run
        }

        @Test("nothing runs if a lost node has returned", arguments: [false, true])
        func lostNodeReturns(isCluster: Bool) async throws {
            try await TestCluster.withDaemons(
                nodes: 3,
                topology: isCluster ? .cluster : .replication(),
                settings: { _ in ["cluster-node-timeout 5000"] }
            ) { group in
                try group[0].writeKeys(count: 50, prefix: "{b}", replicas: isCluster ? 0 : 2)
                try group[0].save()
                group[0].kill()
                try await wait(for: "the loss to be noticed") {
                    try !isCluster || group[1].ask("CLUSTER", "NODES").string?.contains("master,fail ") == true
                }
                let run = try await answer("--gone \(group.names[0]) --apply --allow destructive", in: group) {
                    try await group[0].start()
                }
                #expect(
                    run.exit == 3 && run.output.contains(/responding\s+again/)
                        && run.output.contains("Nothing was changed"),
                    "\(run.text)"
                )
                #expect(try group[0].keyCount() == 50 && (isCluster || group[1].info("role") == "slave"))
            }
        }

        @Test("new writes stop a plan only where it would discard them", arguments: [0, 1])
        func newWrites(server: Int) async throws {
            try await TestCluster.withDaemons(nodes: 2, settings: { _ in ["replica-read-only no"] }) { group in
                try group[0].writeKeys(count: 1, prefix: "key", replicas: 1)
                try await group[1].lockOut()
                try group[1].ask("MSET", "a", "1", "b", "1")
                let run = try await answer("--apply --allow destructive", in: group) {
                    try group[server].ask("SET", "a", "2")
                }
                #expect(run.output.contains("will change \(group.names[1])."), "\(run.text)")
                #expect(
                    (run.exit == 3) == (server == 1) && run.output.contains("new writes") == (server == 1),
                    "\(run.text)"
                )
                #expect(try group[1].ask("GET", "a").string == "2")
            }
        }

        @Test("a restore writes only the keys that it showed, as they were then")
        func restore() async throws {
            try await TestCluster.withDaemons(nodes: 2) { group in
                let stream = [
                    ["XADD", "stream", "1-1", "a", "1"], ["XGROUP", "CREATE", "stream", "g", "0"],
                    ["XGROUP", "CREATECONSUMER", "stream", "g", "c"],
                ]
                try group[0].askAll(stream + [["SET", "session", "1", "EX", "9000"]])
                try group[0].writeKeys(count: 30, prefix: "key", size: 1, replicas: 1)
                try await group[1].lockOut()
                try group[0].ask("FLUSHALL")
                let fix = try await group.doctorOnAll(
                    "fix",
                    "--apply",
                    "--allow",
                    "destructive",
                    "--confirm",
                    group.names[1]
                )
                // The flush may have been intended, so the backup is named, but restoring it is not the next step.
                #expect(fix.output.contains("Backups:"), "\(fix.text)")
                #expect(!fix.nextStep.contains("--restore"), "\(fix.text)")
                let file = try #require(fix.output.firstMatch(of: /--restore (\S+)/)).1
                try group[0].askAll(
                    stream + [
                        ["SET", "session", "1", "EX", "900"],
                        ["MSET", "key0", "v", "key1", "x", "key2", "x", "key4", "v"],
                    ]
                )
                let run = try await answer("--restore \(file) --replace --allow destructive", in: group) {
                    try group[0].askAll([["MSET", "key0", "new", "key1", "new", "key3", "new"], ["DEL", "key4"]])
                }
                #expect(run.exit == 1 && run.output.contains("26 missing, 3 equal, 3 different"), "\(run.text)")
                let values = try group[0].ask("MGET", "key0", "key1", "key2", "key3", "key4", "key5").array?.map(
                    \.string
                )
                #expect(values == ["new", "new", "v", "new", nil, "v"])
                #expect(try group[0].ask("TTL", "session").integer ?? 0 > 900)
            }
        }
    }
}
