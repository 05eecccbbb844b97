import Foundation
import RESP
import TestSupport
import Testing

/// What `why` reports about lists, consumer groups and subscribers while clients work on them.
@Suite(.scheduled) struct StuckQueueTests {
    private typealias Candidates = [String: (status: String, text: String)]

    /// Runs `why` while a client repeats a transaction, in which `#` stands for a new number each time.
    private func why(_ complaint: String, on server: TestServer, beside commands: [String], seconds: Int = 1)
        async throws -> Candidates
    {
        @Sendable func transaction(_ number: Int) -> [[String]] {
            (["MULTI"] + commands + ["EXEC"]).map { $0.replacing("#", with: "\(number)").components(separatedBy: " ") }
        }
        let replies = try server.askAll(transaction(0)).last?.array
        try #require(replies?.allSatisfy { $0.error == nil } == true)
        // A thread, because other tests can block the cooperative pool for the whole measurement.
        let client = try await RepeatingClient(of: server, host: 1, pause: 0.02) { transaction($0 + 1) }
        defer { client.stop() }
        let run = try await server.directory.doctor([
            "why", complaint, server.name, "--for", "\(seconds)s", "--no-host",
            "--include-user-data", "--format", "json",
        ])
        let all = try #require(JSON(parsing: Data(run.output.utf8))["candidates"]?.array, "\(run.text)")
        return all.reduce(into: [:]) { result, cause in
            let evidence = (cause["evidence"]?.array ?? []).compactMap { $0["text"]?.string }
            let text = ([cause["summary"]?.string ?? ""] + evidence).joined(separator: "\n")
            result[cause["cause"]?.string ?? ""] = (cause["status"]?.string ?? "", text)
        }
    }

    private static func send(_ lines: [String], to server: TestServer) throws {
        _ = try server.askAll(lines.map { $0.components(separatedBy: " ") })
    }

    /// The texts of the confirmed candidates, by name.
    private func confirmed(_ candidates: Candidates) -> [String: String] {
        candidates.filter { $0.value.status == "confirmed" }.mapValues(\.text)
    }

    @Test(
        "a list is not called unread while jobs may leave it at the producer's end",
        arguments: [
            (["LPOP jobs", "LPOP jobs"], " LPOP"), (["LPOP jobs 2"], " LPOP"), (["BLPOP jobs 1"], " BLPOP"),
            (["LMOVE jobs done LEFT LEFT"], " LMOVE"), (["LMPOP 1 jobs LEFT COUNT 2"], " LMPOP"),
            (["LREM jobs 1 b#"], " LREM"), (["LTRIM jobs 2 -1"], " LTRIM"),
            (["EVAL redis.call('LPOP',KEYS[1]) 1 jobs"], " LPOP"), (["LPOP jobs", "CONFIG RESETSTAT"], "was reset"),
        ]
    )
    func unaccounted(worker: [String], evidence: String) async throws {
        try await TestServer.with { server in
            let found = try await why("stuck jobs", on: server, beside: ["LPUSH jobs a# b# c#"] + worker)
            #expect(confirmed(found).isEmpty && found["queue-unread"]?.text.contains(evidence) == true, "\(found)")
        }
    }

    @Test(
        "a list that grows is distinguished from its neighbours",
        arguments: [
            (["LPUSH jobs a# b#", "LPUSH other #", "BRPOP other 1"], "queue-unread"),
            (["LPUSH jobs #", "LPUSH other #", "RPOPLPUSH other active", "LREM active 1 #"], "queue-unread"),
            (["LPUSH jobs a#", "RPUSH jobs b#"], "queue-unread"), (["RPUSH jobs same"], "queue-unread"),
            (["LPUSH jobs" + String(repeating: " #", count: 100), "RPOP jobs 60"], "queue-grows"),
            (["RPUSH jobs a# b#", "RPOPLPUSH jobs other", "DEL other"], nil),
            (["LPUSH jobs #", "LTRIM jobs 0 4"], nil),
        ] as [([String], String?)]
    )
    func lists(commands: [String], cause: String?) async throws {
        try await TestServer.with { server in
            let found = confirmed(try await why("missing messages", on: server, beside: commands))
            #expect(Array(found.keys) == [cause].compactMap(\.self), "\(found)")
            #expect(found.values.allSatisfy { $0.contains("`jobs`") }, "\(found)")
        }
    }

    @Test("a worker that blocks does not read a list that has entries")
    func blockedWorker() async throws {
        try await TestServer.with { server in
            let command = "-p \(server.port) -r -1 BLMOVE other active LEFT RIGHT 0".components(separatedBy: " ")
            let worker = try ProcessRun.start(
                "redis-cli",
                arguments: command,
                environment: server.directory.environment
            )
            defer { worker.process.signal(SIGKILL) }
            try await wait(for: "the worker") { try server.info("blocked_clients") == "1" }
            let found = try await why("stuck jobs", on: server, beside: ["RPUSH jobs a# b#", "RPUSH other #"])
            #expect(confirmed(found)["queue-unread"]?.contains("`jobs`") == true, "\(found)")
        }
    }

    @Test("each group of a stream is judged by itself", arguments: ServerExecutable.sample)
    func groups(executable: ServerExecutable) async throws {
        try await TestServer.with(executable: executable.path) { server in
            let ids = (1...10).map { "0-\($0)" }
            let names = ["healthy", "noack", "batches", "unread", "forgetful", "crashed"]
            func read(_ group: String, as consumer: String = "one") -> String {
                "XREADGROUP GROUP \(group) \(consumer) \(group == "noack" ? "NOACK " : "")STREAMS events >"
            }
            func age(_ group: String, seconds: Int) -> String {
                "XCLAIM events \(group) one 0 \(ids.joined(separator: " ")) IDLE \(seconds * 1000)"
            }
            var setup = names.map { "XGROUP CREATE events \($0) 0 MKSTREAM" } + ids.map { "XADD events \($0) a b" }
            setup += names.filter { $0 != "unread" }.map { read($0) } + ids.map { "XACK events healthy \($0)" }
            setup += ["XACK events batches 0-1", age("batches", seconds: 60), age("crashed", seconds: 400)]
            // Before 7.0, nothing shows that one group has never acknowledged.
            setup.append(age("forgetful", seconds: executable.name == ServerExecutable.redis62.name ? 400 : 20))
            setup.append("XGROUP CREATE capped noack 0 MKSTREAM")
            try Self.send(setup, to: server)
            let work = [
                "XADD events 1-# a b", read("healthy"), "XACK events healthy 1-#", read("noack"), read("batches"),
                read("forgetful"), read("crashed", as: "two"), "XACK events crashed 1-#", "XADD log MAXLEN 5 * a b",
                "XADD capped MAXLEN 5 * a b", "XREADGROUP GROUP noack one NOACK STREAMS capped >",
            ]
            let found = confirmed(try await why("missing messages", on: server, beside: work, seconds: 2))
            let blamed = found.mapValues { text in (names + ["log", "capped"]).filter { text.contains("`\($0)`") } }
            #expect(
                blamed == [
                    "group-unread": ["unread"], "group-unacknowledged": ["forgetful"], "consumer-dead": ["crashed"],
                ],
                "\(found)"
            )
        }
    }

    @Test("a consumer with a recent job is dead only if its connection is closed", arguments: [true, false])
    func silentConsumer(isConnected: Bool) async throws {
        try await TestServer.with { server in
            try Self.send(["XADD events 0-1 a b", "XGROUP CREATE events workers 0"], to: server)
            var consumer = try NodeClient(port: server.port)
            let lines = ["XREADGROUP GROUP workers one STREAMS events >", "XCLAIM events workers one 0 0-1 IDLE 20000"]
            _ = try consumer.send(lines.map { $0.components(separatedBy: " ") })
            if !isConnected { try server.ask("CLIENT", "KILL", "TYPE", "normal") }
            try await wait(for: "the consumer to be idle") {
                try server.ask("XINFO", "CONSUMERS", "events", "workers").array?.first?["idle"]?.integer ?? 0 > 3000
            }
            let found = try await why("missing messages", on: server, beside: ["XADD events * a b"])
            #expect(Array(confirmed(found).keys) == (isConnected ? [] : ["consumer-dead"]), "\(found)")
            #expect(found["consumer-dead"]?.text.contains("held 1 entry") == true, "\(found)")
            if isConnected { _ = try consumer.send([["PING"]]) }
        }
    }

    @Test("a subscriber whose buffer grows is named")
    func subscriber() async throws {
        try await TestServer.with(settings: ["client-output-buffer-limit pubsub 0 0 0"]) { server in
            var subscriber = try NodeClient(port: server.port)
            _ = try subscriber.send([["SUBSCRIBE", "prices"]])
            let publish = "EVAL redis.call('PUBLISH','prices',string.rep('x',1e5)) 0"
            try Self.send(Array(repeating: publish, count: 200), to: server)
            // The socket buffers of the kernel fill first.
            try await wait(for: "unsent messages") {
                try Self.send([publish], to: server)
                return try server.ask("CLIENT", "LIST", "TYPE", "pubsub").string?.contains(/omem=\d{7}/) == true
            }
            let found = try await why("missing messages", on: server, beside: [publish], seconds: 3)
            #expect(confirmed(found)["subscriber-behind"]?.contains("from 127.0.0.1") == true, "\(found)")
            _ = consume subscriber
        }
    }

    @Test("a server is measured for missing messages only if it may have queues")
    func withoutQueues() async throws {
        try await TestServer.with { server in
            for (command, isMeasured) in [("SET", false), ("LPUSH", true)] {
                try server.ask(command, command, "a")
                _ = try await server.directory.doctor(["why", "missing messages", server.name, "--no-host"])
                #expect(try server.ask("INFO", "commandstats").string?.contains("cmdstat_scan") == isMeasured)
            }
        }
    }
}
