import ClusterModel
import Diagnosis
import Examination
import Foundation
import History
import Localization
import Nodes
import Platform
import RESP
import Reports
import RuleFormat
import RuleLoading
import Synchronization
import TestSupport
import Testing
import Watch

/// A watch measures who causes the load, and remembers it.
@Suite(.scheduled) struct WatchLoadTests {
    private static let slowLog = ["slowlog-log-slower-than 10000"]

    /// Runs the body beside a server with that many keys and an innocent client on 127.0.0.2.
    private func withServer(
        executable: String = TestServer.executable,
        settings: [String] = [],
        keys: Int = 0,
        hasInnocentClient: Bool = true,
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
            guard hasInnocentClient else { return try await body(server) }
            let innocent = try await RepeatingClient(of: server, host: 2, pause: 0.02) { [["GET", "key0:\($0)"]] }
            defer { innocent.stop() }
            try await body(server)
        }
    }

    /// Starts a client whose scripts take 40 ms of CPU time on any host; `os.clock` needs Redis 7.4.
    private func runScripts(on server: TestServer, from host: UInt32) async throws -> RepeatingClient {
        let script = "local start = os.clock() while os.clock() - start < 0.04 do end"
        return try await RepeatingClient(of: server, host: host, pause: 0.01) { _ in [["EVAL", script, "0"]] }
    }

    /// Starts a client that blocks the server most of the time, equally on any host and without using a CPU.
    ///
    /// Servers count this time as busy since 7.2.
    private func block(_ server: TestServer, from host: UInt32) async throws -> RepeatingClient {
        try await RepeatingClient(of: server, host: host, pause: 0.02) { _ in [["DEBUG", "SLEEP", "0.15"]] }
    }

    @Test("after a client has run KEYS and left, alerts, history and the page name it", .requires(.chromium))
    func remembered() async throws {
        try await withServer(settings: Self.slowLog, keys: 500_000) { server in
            let directory = try TemporaryDirectory("watch")
            defer { directory.remove() }
            let port = try Ports.claim()
            let call = [
                "watch", server.name, "--every", "6s", "--no-host", "--listen", "127.0.0.1:\(port)", "--on-change",
                "cat >> \(directory.file("hook"))",
            ]
            var watch = try directory.startDoctor(call)
            defer { watch.process.signal(SIGKILL) }
            try await wait(for: "the first scan") { LoopbackHTTP.get("/healthz", port: port)?.status == 200 }
            let client = try await RepeatingClient(of: server, host: 7, name: "nightly-export", pause: 0.1) { _ in
                [["KEYS", "*invoice:*"]]
            }
            defer { client.stop() }
            let sentence = "KEYS, from 127.0.0.7 (counted)"
            try await wait(for: "the hook") {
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
                #expect(text.contains(sentence), "\(text)")
                #expect(!text.contains("127.0.0.2"), "\(text)")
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
        try await withServer(settings: Self.slowLog, keys: 500_000) { server in
            let directory = try TemporaryDirectory("watch")
            defer { directory.remove() }
            let port = try Ports.claim()
            let client = try await RepeatingClient(of: server, host: 7, name: "<i>export</i>", pause: 0.1) { _ in
                [["KEYS", "*\u{1b}[2J"]]
            }
            defer { client.stop() }
            let watch = try directory.startDoctor([
                "watch", server.name, "--every", "6s", "--no-host", "--listen", "127.0.0.1:\(port)",
                "--include-user-data", "--format", "terminal",
            ])
            defer { watch.process.signal(SIGKILL) }
            try await wait(for: "the name") { watch.output.contains("<i>export</i>") }
            client.stop()
            #expect(watch.output.contains("[2J"), "\(watch.output)")
            #expect(!watch.output.contains("\u{1b}[2J"), "\(watch.output)")
            let page = try await page(port: port)
            #expect(page.contains("&lt;i&gt;export"))
            #expect(!page.contains("<i>export"))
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

    @Test(
        "the next client is measured after a minute, and does not get the name of the first until then",
        .requires(.server(.redis88))
    )
    func secondClient() async throws {
        try await withServer(executable: ServerExecutable.redis88.path, settings: Self.slowLog) { server in
            let rounds = try WatchRounds(of: server, rules: ["clients/slow-commands"])
            var client = try await runScripts(on: server, from: 7)
            defer { client.stop() }
            try await rounds.run(until: "the first client") {
                $0.open.first?.measurement?.text.contains("127.0.0.7") == true
            }
            let before = try rounds.measurementCalls()
            client.stop()
            client = try await runScripts(on: server, from: 8)
            try await rounds.run(until: "the first name to go") { round in
                !(round.measurements + round.open.compactMap(\.measurement)).contains { $0.text.contains("127.0.0.7") }
            }
            try await rounds.runOnce()
            #expect(try rounds.measurementCalls() == before)

            rounds.clock.advance(by: .seconds(60))
            try await rounds.run(until: "the second client") {
                $0.open.first?.measurement?.text.contains("127.0.0.8") == true
            }
            #expect(rounds.measured.count == 2)
        }
    }

    @Test(
        "without a slow log, a node is measured too, but not near maxclients, nor soon after a failure",
        .requires(.server(.redis88))
    )
    func backOff() async throws {
        let settings = ["slowlog-log-slower-than -1", "maxclients 8", "enable-debug-command yes"]
        let executable = ServerExecutable.redis88.path
        // Another client could time out while the server is frozen.
        try await withServer(executable: executable, settings: settings, hasInnocentClient: false) { server in
            let rounds = try WatchRounds(of: server)
            var client = try await block(server, from: 7)
            defer { client.stop() }
            try await rounds.runThroughWindow()
            #expect(try rounds.measurementCalls() == 0)

            try server.execute("CONFIG", "SET", "maxclients", "100")
            rounds.clock.advance(by: .seconds(60))
            try await rounds.waitForWindow()
            let round = try await rounds.runAndFreezeBeforeMeasurement()
            client.stop()
            #expect(round.notes.isEmpty, "a round does not wait for its measurement")
            try await rounds.run(until: "the failure") { round in
                try #require(server.isFrozen, "the server must not run during the measurement")
                return round.notes.contains { $0.contains("suspended for 2 min") }
            }
            server.thaw()
            client = try await block(server, from: 8)
            let before = try rounds.measurementCalls()
            rounds.clock.advance(by: .seconds(60))
            try await rounds.runThroughWindow()
            #expect(try rounds.measurementCalls() == before)

            rounds.clock.advance(by: .seconds(60))
            try await rounds.run(until: "the next measurement") { _ in try rounds.measurementCalls() > before }
            try await rounds.run(until: "the cause") { _ in
                // On a busy host, a measurement may name the wait for a CPU instead, and is then repeated.
                rounds.clock.advance(by: .seconds(10))
                return rounds.measured.contains { $0.text.contains("DEBUG") }
            }
        }
    }

    @Test("a quiet server is not measured, and gets no further full examination")
    func quiet() async throws {
        try await withServer { server in
            let rounds = try WatchRounds(of: server)
            for _ in 1...3 {
                try await rounds.waitForWindow()
                try await rounds.runOnce()
            }
            #expect(try server.calls(of: "client|list") == 1)
            #expect(try rounds.measurementCalls() == 0)
        }
    }

    @Test(
        "the writer of growing data is named; the measurement causes no further measurement",
        .requires(.server(.redis88))
    )
    func growth() async throws {
        // Older servers do not count the bytes of each connection.
        try await withServer(executable: ServerExecutable.redis88.path) { server in
            let client = try await RepeatingClient(of: server, host: 7, pause: 0.02) { number in
                (0..<10).map { ["SET", "upload:\(number * 10 + $0)", String(repeating: "v", count: 4000)] }
            }
            defer { client.stop() }
            let rounds = try WatchRounds(of: server)
            try await rounds.run(until: "the writer") { round in
                // A measurement that can't name the writer is repeated.
                rounds.clock.advance(by: .seconds(10))
                return round.events.contains { $0.subject == "memory" && $0.text.contains("from 127.0.0.7") }
            }
            client.stop()
            try await rounds.runThroughWindow()
            try await rounds.run(until: "the end of the growth") { round in
                rounds.clock.advance(by: .seconds(10))
                return round.measurements.isEmpty
            }
            let before = try rounds.measurementCalls()
            rounds.clock.advance(by: .seconds(60))
            try await rounds.runThroughWindow()
            #expect(try rounds.measurementCalls() == before)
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
final class WatchRounds {
    private final class Flag: Sendable {
        let value = Atomic(false)
    }

    static let style = TerminalStyle(color: false, unicode: false, width: 200)

    /// Schedules the measurements, which themselves take real time.
    let clock = VirtualClock()
    private let server: TestServer
    private let freezes = Flag()
    private var watch: Watch
    private(set) var measured: [Event] = []

    init(of server: TestServer, rules: [String] = [], user: String? = nil, examinesHost: Bool = false) throws {
        self.server = server
        let access = ClusterAccess()
        let rules = rules + ["clients/main-thread-occupied", "clients/demanding-client", "memory/main-consumer"]
        var plan = Watch.Plan(
            sources: { [freezes] in
                var sources = Sources(seeds: [server.endpoint], access: access)
                // A measurement inherits the timeout of its round.
                sources.access.timeout = freezes.value.load(ordering: .relaxed) ? .seconds(8) : BusyHost.currentTimeout
                sources.examinesHost = examinesHost
                if let user { (sources.access.username, sources.access.password) = (user, Secret("secret")) }
                return sources
            },
            examiner: Examiner(rules: RuleBook().rules.filter { rules.contains($0.id) }, toolVersion: "0"),
            symptoms: try SymptomBook.read(directories: []).book,
            report: { [freezes] in
                if freezes.value.exchange(false, ordering: .relaxed) { server.freeze() }
                let source = ReportSource(kind: "live", targets: [], started: "", seconds: 0)
                return Report(diagnosis: $0.diagnosis, source: source, toolVersion: "0", fixes: [:], facts: $0.store)
            },
            every: .seconds(1),
            style: Self.style,
            histories: nil
        )
        plan.clock = clock
        watch = Watch(plan)
    }

    @discardableResult
    func runOnce() async throws -> Watch.Round {
        guard let round = await watch.scan() else { throw CancellationError() }
        measured += round.events.filter { $0.kind == .measured }
        return round
    }

    func run(until goal: String, condition: (Watch.Round) async throws -> Bool) async throws {
        try await wait(for: goal, every: .seconds(1)) {
            guard try await condition(runOnce()) else { throw NotYetError("measured: \(measured.map(\.text))") }
            return true
        }
    }

    /// Runs one round at once, and throws unless it meets the condition.
    func expectNext(_ goal: String, condition: (Watch.Round) -> Bool) async throws {
        guard condition(try await runOnce()) else { throw TestError("the next round did not show \(goal)") }
    }

    /// Runs one round, and freezes the server between the examination and the start of a measurement.
    func runAndFreezeBeforeMeasurement() async throws -> Watch.Round {
        freezes.value.store(true, ordering: .relaxed)
        return try await runOnce()
    }

    /// Waits until the server has run for the five seconds over which the next round judges its load.
    func waitForWindow() async throws {
        let start = try uptime()
        // Each query opens a connection, and a server with twenty new connections per second is not quiet.
        try await wait(for: "a later uptime", every: .milliseconds(500)) { try uptime() > start + 5 }
    }

    /// Runs a round at each end of such a window, and a third during which a measurement would begin.
    func runThroughWindow() async throws {
        try await runOnce()
        try await waitForWindow()
        try await runOnce()
        try await runOnce()
    }

    /// The number of CLIENT ID calls, which only a measurement sends.
    func measurementCalls() throws -> Int { try server.calls(of: "client|id") }

    private func uptime() throws -> Int { try server.info("uptime_in_seconds").flatMap { Int($0) } ?? 0 }
}
