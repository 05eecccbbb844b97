import ClusterModel
import Diagnosis
import Examination
import Foundation
import HTTP
import History
import Localization
import Nodes
import Platform
import RESP
import Reports
import RuleFormat
import RuleLoading
import TestSupport
import Testing
import Watch

/// A watch measures who causes the load, and remembers it.
@Suite(.scheduled) struct WatchLoadTests {
    private static let slowLog = ["slowlog-log-slower-than 10000"]

    /// Runs the body beside a server on which KEYS is slow, and which has an innocent client on 127.0.0.2.
    private func withServer(
        executable: String = TestServer.executable,
        settings: [String] = [],
        keys: Int = 700_000,
        body: (TestServer) async throws -> Void
    )
        async throws
    {
        // In protected mode, Redis 7.0 accepts no loopback address but 127.0.0.1.
        try await TestServer.with(
            executable: executable,
            settings: ["enable-debug-command local", "protected-mode no"] + settings
        ) { server in
            for part in 0..<(keys / 100_000) { try server.execute("DEBUG", "POPULATE", "100000", "key\(part)") }
            try server.execute("SLOWLOG", "RESET")
            let innocent = RepeatingClient(of: server, host: 2, pause: 0.02) { [["GET", "key0:\($0)"]] }
            defer { innocent.stop() }
            try await wait(for: "the client") {
                try server.ask("INFO", "commandstats").string?.contains("cmdstat_get:") == true
            }
            try await WaitClock.skippingWaits { try await body(server) }
        }
    }

    private func runKeys(on server: TestServer, host: UInt32 = 7, name: String = "nightly-export") -> RepeatingClient {
        RepeatingClient(of: server, host: host, name: name, pause: 0.7) { _ in [["KEYS", "*invoice:*"]] }
    }

    @Test("after a client has run KEYS and left, alerts, history and the page name it", .requires(.chromium))
    func remembered() async throws {
        try await withServer(settings: Self.slowLog) { server in
            let directory = try TemporaryDirectory("watch")
            defer { directory.remove() }
            let port = try Ports.claim()
            let call = [
                "watch", server.name, "--listen", "127.0.0.1:\(port)", "--on-change",
                "cat >> \(directory.file("hook"))",
            ]
            var watch = try directory.startDoctor(call)
            defer { watch.process.signal(SIGKILL) }
            try await wait(for: "the first scan") { LoopbackHTTP.get("/healthz", port: port)?.status == 200 }
            let (client, sentence) = (runKeys(on: server), "KEYS, from 127.0.0.7 (counted)")
            try await wait(for: "the hook", atMost: .seconds(180)) {
                directory.read("hook")?.contains(sentence) == true
            }
            client.stop()
            watch.process.signal(SIGTERM)
            #expect(try await watch.end().output.contains(sentence))

            let file = try #require(
                FileManager.default.subpaths(atPath: directory.path)?.first { $0.hasSuffix(".history") }
            )
            let history = try History(URL(filePath: directory.file(file)), readonly: true)
            let time = try #require(try history.events().first { $0.text.contains(sentence) }).time + 1
            watch = try directory.startDoctor(call)
            try await wait(for: "the next watch") { LoopbackHTTP.get("/healthz", port: port)?.status == 200 }
            for options in [[], ["--at", "\(Event.day(time)) \(Event.timeOfDay(time))"]] {
                let text = try await directory.doctor(["history"] + options).output.replacing(/\s+/, with: " ")
                #expect(text.contains(sentence) && !text.contains("127.0.0.2"), "\(text)")
            }
            let past = LoopbackHTTP.get("/at?time=\(time.timeIntervalSince1970)", port: port)
            #expect(past?.body.contains(sentence) == true)
            #expect(try await page(port: port).contains(sentence))
            for name in [file, file + "-wal"] {
                let bytes = try Data(contentsOf: URL(filePath: directory.file(name)))
                #expect(["nightly-export", "invoice"].allSatisfy { bytes.range(of: Data($0.utf8)) == nil })
            }
        }
    }

    @Test(
        "with --include-user-data names are shown as plain text, and can be withheld from a reader",
        .requires(.chromium)
    )
    func userData() async throws {
        try await withServer(settings: Self.slowLog) { server in
            let directory = try TemporaryDirectory("watch")
            defer { directory.remove() }
            let port = try Ports.claim()
            let client = RepeatingClient(of: server, host: 7, name: "<i>export</i>", pause: 0.7) { _ in
                [["KEYS", "*\u{1b}[2J"]]
            }
            defer { client.stop() }
            let watch = try directory.startDoctor([
                "watch", server.name, "--listen", "127.0.0.1:\(port)", "--include-user-data", "--format", "terminal",
            ])
            defer { watch.process.signal(SIGKILL) }
            try await wait(for: "the name", atMost: .seconds(180)) { watch.output.contains("<i>export</i>") }
            client.stop()
            #expect(watch.output.contains("[2J") && !watch.output.contains("\u{1b}[2J"), "\(watch.output)")
            let page = try await page(port: port)
            #expect(page.contains("&lt;i&gt;export") && !page.contains("<i>export"))
            let file = try #require(
                FileManager.default.subpaths(atPath: directory.path)?.first { $0.hasSuffix(".history") }
            )
            let history = try History(URL(filePath: directory.file(file)), readonly: true)
            for isIncluded in [true, false] {
                let text = try history.text(
                    .distantPast ..< .now,
                    style: WatchRounds.style,
                    includesUserData: isIncluded
                )
                #expect(text.contains("export") == isIncluded, "\(text)")
            }
        }
    }

    @Test("the next client is measured after a minute, and does not get the name of the first until then")
    func secondClient() async throws {
        try await withServer(settings: Self.slowLog) { server in
            var rounds = try WatchRounds(of: server, rules: ["clients/slow-commands"])
            var client = runKeys(on: server)
            defer { client.stop() }
            try await rounds.run(until: "the first client") {
                $0.open.first?.measurement?.text.contains("127.0.0.7") == true
            }
            client.stop()
            client = runKeys(on: server, host: 8)
            try await rounds.run(until: "the first name to go") { round in
                !(round.measurements + round.open.compactMap(\.measurement)).contains { $0.text.contains("127.0.0.7") }
            }
            try await rounds.run(until: "the second client") {
                $0.open.first?.measurement?.text.contains("127.0.0.8") == true
            }
            let times = rounds.measured.map(\.time)
            #expect(times.count == 2 && zip(times, times.dropFirst()).allSatisfy { $1.timeIntervalSince($0) > 55 })
        }
    }

    @Test("without a slow log, a node is measured too, but not near maxclients, nor soon after a failure")
    func backOff() async throws {
        try await withServer(settings: ["slowlog-log-slower-than -1", "maxclients 10"]) { server in
            var rounds = try WatchRounds(of: server)
            let client = runKeys(on: server)
            defer { client.stop() }
            try await rounds.run(serverSeconds: 8)
            #expect(try rounds.calls(of: "client|id") == 0)

            try server.execute("CONFIG", "SET", "maxclients", "100")
            await WaitClock.wait(for: .seconds(60))
            try await rounds.run(until: "a measurement") { [rounds] _ in try rounds.calls(of: "client|id") > 0 }
            // Rounds continue during a measurement.
            #expect(rounds.measured.isEmpty)
            client.stop()
            server.freeze()
            try await rounds.run(until: "the failure") { $0.notes.contains { $0.contains("suspended for 2 min") } }
            server.thaw()
            let (next, before) = (runKeys(on: server, host: 8), try rounds.calls(of: "client|id"))
            defer { next.stop() }
            await WaitClock.wait(for: .seconds(60))
            try await rounds.run(serverSeconds: 8)
            #expect(try rounds.calls(of: "client|id") == before)

            await WaitClock.wait(for: .seconds(60))
            // Naming the client takes three samples, and on a loaded host KEYS may run only twice per measurement.
            try await rounds.run(until: "the cause") {
                $0.events.contains { $0.kind == .measured && $0.text.contains("KEYS") }
            }
        }
    }

    @Test("a quiet server is not measured, and gets no further full examination")
    func quiet() async throws {
        try await withServer(keys: 0) { server in
            var rounds = try WatchRounds(of: server)
            for _ in 1...3 {
                let uptime = try rounds.uptime()
                // Each query opens a connection, and a server with twenty new connections per second is not quiet.
                while try rounds.uptime() <= uptime + 5 { try await Task.sleep(for: .milliseconds(500)) }
                try await rounds.run(until: "one round") { _ in true }
            }
            #expect(try rounds.calls(of: "client|list") == 1)
            #expect(try rounds.calls(of: "client|id") == 0)
        }
    }

    @Test(
        "the writer of growing data is named; the measurement causes no finding and no further measurement",
        .requires(.server(.redis88))
    )
    func growth() async throws {
        // Older servers do not count the bytes of each connection.
        try await withServer(executable: ServerExecutable.redis88.path, keys: 0) { server in
            // The rule takes three connections of such a user for an application.
            try server.execute("ACL", "SETUSER", "admin", "on", ">secret", "~*", "+@all")
            let operators = (3...4).map { host in
                RepeatingClient(of: server, host: UInt32(host), pause: 1) { _ in [["AUTH", "admin", "secret"]] }
            }
            let client = RepeatingClient(of: server, host: 7, pause: 0.02) { number in
                (0..<10).map { ["SET", "upload:\(number * 10 + $0)", String(repeating: "v", count: 4000)] }
            }
            defer { for client in operators + [client] { client.stop() } }
            var rounds = try WatchRounds(of: server, rules: ["auth/dangerous-commands-open"], user: "admin")
            try await rounds.run(until: "the writer") { round in
                #expect(round.report?.diagnosis.findings.map(\.message) == [])
                return round.events.contains { $0.subject == "memory" && $0.text.contains("from 127.0.0.7") }
            }
            client.stop()
            try await rounds.run(until: "the end of the growth") { $0.measurements.isEmpty }
            let before = try rounds.calls(of: "client|id")
            await WaitClock.wait(for: .seconds(60))
            try await rounds.run(serverSeconds: 7)
            #expect(try rounds.calls(of: "client|id") == before)
        }
    }

    /// The page of a watch as Chromium renders it, through a proxy that ends its endless stream after one scan.
    private func page(port: Int) async throws -> String {
        let proxy = try await HTTPServer(host: "127.0.0.1", port: 0)
        let work = Task {
            await proxy.run { request in
                let isStream = request.path == "/live"
                let query = request.query.map { "\($0.key)=\($0.value)" }.joined(separator: "&")
                let path = isStream ? "/at?time=\(Date.now.timeIntervalSince1970)" : "\(request.path)?\(query)"
                guard let reply = LoopbackHTTP.get(path, port: port),
                    let type = reply.head.firstMatch(of: /(?i)content-type: ([\w\/+]+)/)?.1
                else { return HTTPResponse(502, text: "the watch does not answer") }
                return isStream
                    ? HTTPResponse(type: "text/event-stream", data: Data("data: \(reply.body)\n".utf8))
                    : HTTPResponse(reply.status, type: "\(type); charset=utf-8", data: Data(reply.body.utf8))
            }
        }
        defer { work.cancel() }
        let loaded = try await Browser.load("http://127.0.0.1:\(proxy.port)/", appearance: .light)
        #expect(loaded.console == [])
        // The page puts addresses into elements of their own.
        return loaded.page.replacing(/<\/?span[^>]*>/, with: "")
    }
}

/// A watch within the test's process, whose waits between measurements can be skipped.
struct WatchRounds {
    static let style = TerminalStyle(color: false, unicode: false, width: 200)

    private let server: TestServer
    private var watch: Watch
    private(set) var measured: [Event] = []

    init(of server: TestServer, rules: [String] = [], user: String? = nil, examinesHost: Bool = false) throws {
        self.server = server
        let access = ClusterAccess()
        let plan = Watch.Plan(
            sources: {
                var sources = Sources(seeds: [server.endpoint], access: access)
                sources.examinesHost = examinesHost
                if let user { (sources.access.username, sources.access.password) = (user, Secret("secret")) }
                return sources
            },
            examiner: Examiner(rules: RuleBook().rules.filter { rules.contains($0.id) }, toolVersion: "0"),
            symptoms: try SymptomBook.read(directories: []).book,
            report: {
                let source = ReportSource(kind: "live", targets: [], started: "", seconds: 0)
                return Report(diagnosis: $0.diagnosis, source: source, toolVersion: "0", fixes: [:], facts: $0.store)
            },
            every: .seconds(1),
            style: Self.style,
            histories: nil
        )
        watch = Watch(plan)
    }

    mutating func run(until goal: String, condition: (Watch.Round) throws -> Bool) async throws {
        for _ in 1...150 {
            guard let round = await watch.scan() else { break }
            measured += round.events.filter { $0.kind == .measured }
            if try condition(round) { return }
            try await Task.sleep(for: round.pause)
        }
        throw TestError("waited without success for \(goal); measured: \(measured.map(\.text))")
    }

    /// Runs one round at once, and throws unless it meets the condition.
    mutating func expectNext(_ goal: String, condition: (Watch.Round) -> Bool) async throws {
        try await run(until: goal) { round in
            guard condition(round) else { throw TestError("the next round did not show \(goal)") }
            return true
        }
    }

    /// Runs rounds until the server's uptime has risen by that much.
    mutating func run(serverSeconds: Int) async throws {
        let end = try uptime() + serverSeconds
        try await run(until: "a later uptime") { [self] _ in try uptime() >= end }
    }

    func uptime() throws -> Int { try server.info("uptime_in_seconds").flatMap { Int($0) } ?? 0 }

    /// Only a measurement sends CLIENT ID; a full examination sends CLIENT LIST once.
    func calls(of command: String) throws -> Int {
        let statistics = InfoText(try server.ask("INFO", "commandstats").string ?? "")
        return InfoPairs(statistics["cmdstat_\(command)"] ?? "").integer("calls") ?? 0
    }
}
