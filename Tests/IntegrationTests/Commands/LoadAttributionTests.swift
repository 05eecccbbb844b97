import Foundation
import RESP
import Synchronization
import TestSupport
import Testing

/// The measurement of `why` beside counters that mislead.
///
/// The load comes from 127.0.0.3, harmless commands from 127.0.0.2.
@Suite(.scheduled) struct LoadAttributionTests {
    /// Repeats a pipeline on a thread of its own, until it is deallocated.
    private final class Client: Sendable {
        let rounds = Atomic(0)

        init(_ commands: [[String]], to server: TestServer, from host: UInt32 = 3, pause: Double = 0.02) async throws {
            Thread.detachNewThread { [weak self, port = server.port] in
                while self != nil {
                    do {
                        var client = try NodeClient(port: port, source: 0x7F00_0000 + host)
                        while self != nil {
                            _ = try client.send(commands)
                            self?.rounds.add(1, ordering: .relaxed)
                            Thread.sleep(forTimeInterval: pause)
                        }
                    } catch {
                        Thread.sleep(forTimeInterval: 0.05)
                    }
                }
            }
            try await wait(for: "the client's first reply") { self.rounds.load(ordering: .relaxed) > 0 }
        }
    }

    private struct Answer: Decodable {
        struct Candidate: Decodable {
            let cause: String
            let status: String
            let summary: String?
        }

        let candidates: [Candidate]
        let observations: [String]
        let gaps: [String]

        /// The text about the load, which is a cause or only an observation depending on the host.
        var text: String {
            (candidates.compactMap(\.summary) + observations).joined(separator: " ").replacing("probably ", with: "")
        }
    }

    private static let script = ["EVAL", "for i=1,2e7 do end", "0"]
    private static let settings = ["slowlog-log-slower-than 10000", "protected-mode no"]

    private func why(
        _ server: TestServer,
        beside clients: [Client],
        _ options: [String] = ["--for", "2s"],
        about complaint: String = "slow"
    ) async throws -> Answer {
        defer { withExtendedLifetime(clients) {} }
        let run = try await server.directory.doctor(
            ["why", complaint, server.name, "--no-host", "--include-user-data", "--format", "json"] + options
        )
        return try JSONDecoder().decode(Answer.self, from: Data(run.output.utf8))
    }

    private func waitForMeasurement(of server: TestServer) async throws {
        try await wait(for: "the measurement to begin") {
            try server.ask("INFO", "commandstats").string?.contains(/cmdstat_client\|list:calls=([4-9]|\d\d)/) == true
        }
    }

    @Test("a loop of SCANs that leaves the server idle ranks above the network")
    func idleScans() async throws {
        try await TestServer.with(settings: Self.settings) { server in
            // Without keys, all calls together may take less than the 1 ms from which a command is listed.
            try server.ask("EVAL", "for i=1,1000 do redis.call('SET', i, i) end", "0")
            let client = try await Client(Array(repeating: ["SCAN", "0", "COUNT", "50"], count: 20), to: server)
            let possible = try await why(server, beside: [client]).candidates.filter { $0.status == "open" }
            #expect(possible.first?.cause == "costly-command")
        }
    }

    @Test("a replica is not blamed for a slow write that it receives from its master")
    func replicatedWrite() async throws {
        try await TestServer.with(settings: Self.settings) { master in
            try master.ask("EVAL", "for i=1,5e4 do redis.call('ZADD', 'scores', i, i) end", "0")
            try await TestServer.with(settings: Self.settings + ["replicaof 127.0.0.1 \(master.port)"]) { replica in
                try await wait(for: "the sync") { try replica.info("master_link_status") == "up" }
                let client = try await Client([["ZUNIONSTORE", "sum", "1", "scores"]], to: master, pause: 0.2)
                let answer = try await why(replica, beside: [client])
                let sentences = (answer.candidates.compactMap(\.summary) + answer.observations).filter {
                    $0.contains("ZUNIONSTORE")
                }
                #expect(!sentences.isEmpty && sentences.allSatisfy { $0.hasPrefix(master.name) }, "\(answer.text)")
            }
        }
    }

    @Test(
        "Valkey 9.1.0 charges an INCR within MULTI the reply of the GET before it; the GET is named",
        .requires(.server(.valkey91))
    )
    func transactionBytes() async throws {
        try await TestServer.with(executable: ServerExecutable.valkey91.path) { server in
            try server.ask("SETRANGE", "catalogue", "4000000", "x")
            let client = try await Client([["MULTI"], ["GET", "catalogue"], ["INCR", "views"], ["EXEC"]], to: server)
            let newest = try server.ask("COMMANDLOG", "GET", "1", "large-reply").array?.first?.array
            #expect(newest?[3].array?.first?.string == "INCR")
            let text = try await why(server, beside: [client]).text
            #expect(text.contains("GET `catalogue`, from 127.0.0.3") && !text.contains("INCR"), "\(text)")
        }
    }

    @Test(
        "KEYS within MULTI or a script counts once, and for its sender",
        .requires(.server(.redis88)),
        arguments: ServerExecutable.sample
    )
    func nested(executable: ServerExecutable) async throws {
        try await TestServer.with(executable: executable.path, settings: Self.settings) { server in
            // A single script for all keys can exceed the reply timeout on a busy host.
            for batch in 0..<20 {
                try server.ask("EVAL", "for i=1,2e4 do redis.call('SET', \(batch * 20_000) + i, 1) end", "0")
            }
            let innocent = try await Client([["GET", "1"]], to: server, from: 2)
            let transaction = [["MULTI"], ["KEYS", "*x"], ["EXEC"]]
            var text = try await why(server, beside: [innocent, Client(transaction, to: server)]).text
            #expect(text.contains("KEYS `*x`, from 127.0.0.3") && !text.contains("EXEC"), "\(text)")
            text = try await why(
                server,
                beside: [innocent, Client([["EVAL", "redis.call('KEYS', '*x')", "0"]], to: server)]
            ).text
            #expect(text.contains("EVAL, from 127.0.0.3") && !text.contains("127.0.0.2"), "\(text)")
        }
    }

    @Test(
        "after CONFIG RESETSTAT, Redis 8.8.0 and Valkey 9.1.0 are measured again",
        .requires(.server(.redis88)),
        arguments: [ServerExecutable.redis88, .valkey91]
    )
    func reset(executable: ServerExecutable) async throws {
        try await TestServer.with(executable: executable.path, settings: Self.settings) { server in
            // More calls than follow the reset, so that a plain difference would hide the script.
            _ = try server.askAll(Array(repeating: ["EVAL", "return 1", "0"], count: 1000))
            let client = try await Client([Self.script], to: server, pause: 0.2)
            async let once = why(server, beside: [client])
            try await waitForMeasurement(of: server)
            try server.execute("CONFIG", "RESETSTAT")
            let text = try await once.text
            #expect(text.contains("EVAL, from 127.0.0.3"), "\(text)")
            let always = try await why(
                server,
                beside: [client, Client([["CONFIG", "RESETSTAT"]], to: server, pause: 0.3)]
            )
            #expect(always.text.isEmpty && always.gaps.contains { $0.contains("RESETSTAT") }, "\(always)")
        }
    }

    @Test("a node that restarts is measured again")
    func restart() async throws {
        try await TestServer.with(settings: Self.settings) { server in
            async let answer = why(server, beside: [Client([Self.script], to: server, pause: 0.2)], ["--for", "3s"])
            try await waitForMeasurement(of: server)
            server.kill()
            try await server.start()
            let (text, gaps) = try await (answer.text, answer.gaps)
            #expect(text.contains("EVAL, from 127.0.0.3") && gaps.isEmpty, "\(text) \(gaps)")
        }
    }

    @Test("with few connections the busiest node comes first, and those that are not measured are named")
    func everyNode() async throws {
        try await TestCluster.with(nodes: 8, settings: Self.settings) { cluster in
            cluster[6].kill()
            let client = try await Client([Self.script], to: cluster[7])
            let all = try await why(cluster[0], beside: [client], ["--parallel", "4", "--for", "1s"])
            #expect(all.text.hasPrefix(cluster[7].name) && all.gaps.count == 1, "\(all)")
            #expect(all.gaps.first?.hasPrefix("\(cluster[6].name) did not respond") == true)
            let some = try await why(cluster[0], beside: [client], ["--parallel", "1", "--for", "1s"])
            #expect(
                some.text.hasPrefix(cluster[7].name) && some.gaps.contains { $0.contains("skipped 1 node with") },
                "\(some)"
            )
        }
    }

    @Test("refused commands are named")
    func refused() async throws {
        try await TestServer.with(settings: Self.settings) { server in
            try server.execute("SET", "key", "1")
            try server.execute("ACL", "SETUSER", "default", "-client", "-slowlog", "-scan")
            let gaps = try await why(server, beside: [], ["--for", "1s"], about: "memory full").gaps
            #expect(gaps.first?.contains("rejected CLIENT ID, CLIENT LIST, SCAN, SLOWLOG GET") == true, "\(gaps)")
        }
    }

    @Test("on servers that are not slow, a flood of SCAN and a node with most commands stand out")
    func notSlow() async throws {
        try await TestCluster.with(settings: Self.settings) { cluster in
            let client = try await Client(Array(repeating: ["SCAN", "0"], count: 100), to: cluster[1])
            let text = try await why(cluster[0], beside: [client]).text
            #expect(text.contains(/ran SCAN [\d,]+ times in \d s, from 127.0.0.3/), "\(text)")
            #expect(text.contains("\(cluster[1].name) runs") && text.contains("% are SCAN, from 127.0.0.3"), "\(text)")
        }
    }

    @Test("connections that keep growing stand out, and causes that were not seen come last")
    func growing() async throws {
        try await TestServer.with(settings: Self.settings) { server in
            let leak = Task {
                var clients: [Client] = []
                while true {
                    clients.append(try await Client([["PING"]], to: server, pause: 1))
                    try await Task.sleep(for: .milliseconds(50))
                }
            }
            defer { leak.cancel() }
            let answer = try await why(server, beside: [])
            #expect(answer.text.contains(/gained \d+ connections in \d s, from 127.0.0.3/), "\(answer)")
            let later = answer.candidates.map(\.cause).drop { $0 != "client-busy" }
            #expect(later.contains("stalling-command"), "\(answer)")
        }
    }

    @Test("a client that is seen to write is not named for keys that another writes within a pipeline")
    func hiddenWriter() async throws {
        try await TestServer.with(settings: Self.settings) { server in
            let writer = try await RepeatingClient(of: server, host: 3, pause: 0.01) {
                [["SET", "upload:\($0)", String(repeating: "v", count: 20_000)], ["GET", "other"]]
            }
            defer { writer.stop() }
            try await wait(for: "the keys") { try server.keyCount() > 300 }
            let innocent = try await Client([["SET", "other", "1"]], to: server, from: 2)
            let file = server.directory.file("measured.rcd")
            _ = try await why(server, beside: [innocent], ["--for", "2s", "--save", file], about: "memory full")
            let rows = try await server.directory.doctor([
                "query", file, "SELECT keys, client_host FROM load_share WHERE part = 'keys'",
            ])
            #expect(rows.output.contains("upload:"), "\(rows.text)")
            #expect(!rows.output.contains("127.0.0.2"), "\(rows.text)")
        }
    }

    @Test("counters that were reset rule out no loss of keys")
    func resetBefore() async throws {
        try await TestServer.with { server in
            _ = try server.askAll([["FLUSHALL"], ["CONFIG", "RESETSTAT"]])
            let open = try await why(server, beside: [], [], about: "data lost").candidates.filter {
                $0.status == "open"
            }
            #expect(Set(open.map(\.cause)).isSuperset(of: ["evicted", "flushed", "expired"]))
        }
    }
}
