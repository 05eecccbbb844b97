import ClusterModel
import Diagnosis
import Foundation
package import History
package import Localization
package import Platform
package import Reports
import RuleFormat
import Synchronization

/// What a watch serves: the live page, its data, metrics, and its health.
///
/// Everything is read-only. Without a token it serves only requests for a loopback name, so that no page from elsewhere
/// can read it through the visitor's browser.
package final class WatchSite: Sendable {
    private struct ClusterState {
        var round: Watch.Round
        var rendered: RenderedReport?
        var history: History?
        var scans = 0
        var failures = 0
    }

    private struct Subscriber {
        let cluster: String
        let send: AsyncStream<Data>.Continuation
    }

    private struct State {
        var clusterStates: [String: ClusterState] = [:]
        var subscribers: [Int: Subscriber] = [:]
        var nextSubscriberID = 0
    }

    /// The data that the page shows for one point in time.
    private struct PageState: Encodable {
        var cluster: String
        var time: Date
        var status: Status
        /// HTML fragments of the report, keyed by element id.
        var parts: [String: String]
        /// Seconds between two scans.
        var every: Double
        var hasEvents = false
        var numbers: [NodeMetrics] = []
        /// The measured causes of the load at that time.
        var measurements: [Entry] = []
    }

    /// One entry of the overview.
    private struct Card: Encodable {
        let cluster: String
        let time: Date
        let verdict: String
        let status: Status
        let summary: JSONValue?
        /// A sentence for each problem, worst first.
        let problems: [String]
    }

    /// The verdict: its class, its name, and the sentence.
    private struct Status: Encodable {
        let verdict: String
        let name: String
        let headline: String

        init(_ report: Report, language: Language) {
            verdict = report.diagnosis.verdict.rawValue
            name = language.name(of: report.diagnosis.verdict)
            headline = report.headline(language)
        }

        init(_ round: Watch.Round, language: Language) {
            if let report = round.report, round.hasAnswer {
                self.init(report, language: language)
            } else {
                let reason = round.open.first { $0.rule == Watch.noAnswerRuleID }?.message
                self.init(unreachable: round.report?.headline(language) ?? reason, language: language)
            }
        }

        private init(unreachable reason: String?, language: Language) {
            verdict = "unreachable"
            name = language.localized("no response")
            headline = reason ?? language.localized("No node could be examined.")
        }
    }

    private static let heartbeat: Duration = .seconds(15)
    private static let maxSubscribers = 64
    private static let maxNodes = 1000

    private let state = Mutex(State())
    private let token: String?
    private let names: [String]
    private let every: Duration
    private let clock: any MonotonicClock
    private let language: Language
    /// Re-evaluates a snapshot from the history.
    private let reevaluate: @Sendable (History.Snapshot) async throws -> Report

    /// - Parameter clusters: names of all clusters, including those not scanned yet.
    package init(
        clusters: [String],
        token: String?,
        every: Duration,
        language: Language = .english,
        clock: any MonotonicClock = ContinuousClock(),
        reevaluate: @escaping @Sendable (History.Snapshot) async throws -> Report
    ) {
        names = clusters
        self.token = token
        self.every = every
        self.clock = clock
        self.language = language
        self.reevaluate = reevaluate
    }

    /// Stores a round and pushes it to the subscribers of its cluster and of the overview.
    package func consume(_ round: Watch.Round, of cluster: String, history: History?) {
        let (board, subscribers) = state.withLock { state in
            var board = state.clusterStates[cluster] ?? ClusterState(round: round)
            board.round = round
            if !round.isPoll { board.rendered = round.report.map(RenderedReport.init) }
            board.history = history
            board.scans += 1
            board.failures += round.hasAnswer ? 0 : 1
            state.clusterStates[cluster] = board
            return (board, Array(state.subscribers.values))
        }
        func send(to name: String, value: () throws -> some Encodable) {
            let readers = subscribers.filter { $0.cluster == name }
            guard !readers.isEmpty else { return }
            do {
                let message = try Self.message(value())
                for reader in readers { reader.send.yield(message) }
            } catch {
                Warnings.report("the live page can't be updated", error: error)
            }
        }
        send(to: cluster) { try pageState(board, cluster: cluster) }
        send(to: "", value: overview)
    }

    /// Handles a request; only `/healthz`, the login page and static files are served without authorization.
    package func response(to request: HTTPRequest) async -> HTTPResponse {
        guard request.method == "GET" || request.method == "HEAD" else {
            return HTTPResponse(405, text: "only GET and HEAD are supported")
        }
        if request.path == "/healthz" { return health() }
        guard isAuthorized(request) else {
            // The page itself asks for the token; it holds no data.
            if request.path == "/" { return page(.login) }
            if request.path.hasPrefix("/page/") { return Self.file(String(request.path.dropFirst(6))) }
            return token == nil
                ? HTTPResponse(403, text: "request this page at a loopback address")
                : HTTPResponse(401, text: "send the token: Authorization: Bearer TOKEN")
        }
        do {
            return try await serve(request)
        } catch {
            return HTTPResponse(500, text: "\(error)")
        }
    }

    private func serve(_ request: HTTPRequest) async throws -> HTTPResponse {
        let cluster = request.query["cluster"] ?? (names.count == 1 ? names[0] : "")
        switch request.path {
        case "/": return page(.page)
        case "/login": return login(request)
        case "/metrics":
            return Self.addingSecurityHeaders(
                to: HTTPResponse(type: "text/plain; version=0.0.4; charset=utf-8", data: Data(metrics().utf8))
            )
        case "/live": return live(cluster)
        case "/clusters": return try Self.json(overview())
        case "/api":
            guard let board = clusterState(of: cluster) else {
                return HTTPResponse(404, text: "no such cluster has been scanned")
            }
            guard let report = board.round.report else { return HTTPResponse(503, text: "no node responds") }
            return Self.addingSecurityHeaders(
                to: HTTPResponse(type: "application/json", data: try JSONReport.data(report))
            )
        case "/past": return try past(cluster, query: request.query)
        case "/at": return try await pastPageState(cluster, at: request.query["time"])
        default:
            guard request.path.hasPrefix("/page/") else {
                return HTTPResponse(404, text: "there is nothing at \(request.path)")
            }
            return Self.file(String(request.path.dropFirst(6)))
        }
    }

    private func clusterState(of cluster: String) -> ClusterState? { state.withLock { $0.clusterStates[cluster] } }
}

// MARK: Authorization

extension WatchSite {
    private func isAuthorized(_ request: HTTPRequest) -> Bool {
        guard let token else {
            return Self.isLoopback(request.headers["host"] ?? "")
        }
        let given = request.headers["authorization"].map { $0.replacing("Bearer ", with: "", maxReplacements: 1) }
        if let given, Self.isEqual(SHA256.hex(given.utf8), SHA256.hex(token.utf8)) { return true }
        let cookies = (request.headers["cookie"] ?? "").split(separator: ";").map {
            $0.trimmingCharacters(in: .whitespaces)
        }
        return cookies.contains {
            $0.hasPrefix("rcdoctor=") && Self.isEqual(String($0.dropFirst(9)), SHA256.hex(token.utf8))
        }
    }

    /// Whether the host of a request, with or without a port, is a loopback address.
    private static func isLoopback(_ host: String) -> Bool {
        let endpoint = Endpoint(host) ?? Endpoint("\(host):80")
        return endpoint?.isLoopback == true
    }

    /// Turns the token of a header into a cookie, so that it never appears in a URL.
    private func login(_ request: HTTPRequest) -> HTTPResponse {
        var response = Self.addingSecurityHeaders(to: HTTPResponse(200, text: "welcome"))
        if let token {
            response.headers.append(
                ("Set-Cookie", "rcdoctor=\(SHA256.hex(token.utf8)); HttpOnly; SameSite=Strict; Path=/")
            )
        }
        return response
    }

    /// Constant-time comparison.
    private static func isEqual(_ left: String, _ right: String) -> Bool {
        let left = Array(left.utf8)
        let right = Array(right.utf8)
        return left.count == right.count && zip(left, right).reduce(0) { $0 | ($1.0 ^ $1.1) } == 0
    }

    private static func addingSecurityHeaders(to response: HTTPResponse) -> HTTPResponse {
        var response = response
        response.headers += [
            (
                "Content-Security-Policy",
                "default-src 'none'; style-src 'self'; script-src 'self'; connect-src 'self'; img-src 'self' data:; "
                    + "base-uri 'none'; form-action 'none'; frame-ancestors 'none'"
            ),
            ("X-Content-Type-Options", "nosniff"), ("Referrer-Policy", "no-referrer"), ("Cache-Control", "no-store"),
        ]
        return response
    }

    private static func file(_ name: String) -> HTTPResponse {
        guard let file = PageFile(rawValue: name) else { return HTTPResponse(404, text: "there is no such file") }
        return addingSecurityHeaders(to: HTTPResponse(type: file.type, data: file.data))
    }

    /// The script of a page takes its language from the `lang` attribute.
    private func page(_ file: PageFile) -> HTTPResponse {
        let text = String(decoding: file.data, as: UTF8.self)
            .replacing("<html lang=\"en\">", with: "<html lang=\"\(language.localized("en"))\">")
        return Self.addingSecurityHeaders(to: HTTPResponse(type: file.type, data: Data(text.utf8)))
    }

    private static func json(_ value: some Encodable) throws -> HTTPResponse {
        addingSecurityHeaders(to: HTTPResponse(type: "application/json", data: try JSONText.line(value)))
    }
}

// MARK: The live page

extension WatchSite {
    /// Sends the current state at once, and each further round as it comes (server-sent events).
    private func live(_ cluster: String) -> HTTPResponse {
        let (stream, continuation) = AsyncStream<Data>.makeStream(bufferingPolicy: .bufferingNewest(4))
        let number = state.withLock { state -> Int? in
            guard state.subscribers.count < Self.maxSubscribers else { return nil }
            state.nextSubscriberID += 1
            state.subscribers[state.nextSubscriberID] = Subscriber(cluster: cluster, send: continuation)
            return state.nextSubscriberID
        }
        guard let number else { return HTTPResponse(503, text: "too many clients") }
        continuation.yield(
            withWarningOnFailure("the live page can't be updated") { try initialMessage(for: cluster) }
                ?? Data(": waiting for the first scan\n\n".utf8)
        )
        // A disconnected client is detected only on write.
        let heartbeatTask = Task { [clock] in
            while await clock.wait(for: Self.heartbeat) {
                continuation.yield(Data(": still here\n\n".utf8))
            }
        }
        continuation.onTermination = { [weak self] _ in
            heartbeatTask.cancel()
            self?.removeSubscriber(number)
        }
        var response = Self.addingSecurityHeaders(to: HTTPResponse(type: "text/event-stream", data: Data()))
        response.body = .stream(stream)
        return response
    }

    private func removeSubscriber(_ reader: Int) { state.withLock { $0.subscribers[reader] = nil } }

    /// The current state; nil before the first scan.
    private func initialMessage(for cluster: String) throws -> Data? {
        if cluster.isEmpty { return try Self.message(overview()) }
        return try clusterState(of: cluster).map { try Self.message(pageState($0, cluster: cluster)) }
    }

    private static func message(_ value: some Encodable) throws -> Data {
        Data("data: ".utf8) + (try JSONText.line(value)) + Data("\n".utf8)
    }

    private func pageState(_ board: ClusterState, cluster: String) throws -> PageState {
        let round = board.round
        var parts = try board.rendered?.parts() ?? [:]
        if let nodes = round.nodes { parts["topology"] = nodes.html(language: language) }
        return PageState(
            cluster: cluster,
            time: round.time,
            status: Status(round, language: language),
            parts: parts,
            every: every / .seconds(1),
            hasEvents: !round.events.isEmpty,
            numbers: round.metrics,
            measurements: round.measurements.map { Entry($0, language: language) }
        )
    }

    /// The page as of an earlier moment.
    private func pastPageState(_ cluster: String, at text: String?) async throws -> HTTPResponse {
        guard let history = clusterState(of: cluster)?.history, let seconds = text.flatMap(Double.init) else {
            return HTTPResponse(404, text: "there is no history of this cluster")
        }
        let time = Date(timeIntervalSince1970: seconds)
        guard let snapshot = try history.snapshot(at: time) else {
            return HTTPResponse(404, text: "the history does not go back that far")
        }
        var report = try await reevaluate(snapshot)
        report.language = language
        return try Self.json(
            PageState(
                cluster: cluster,
                time: snapshot.time,
                status: Status(report, language: language),
                parts: try HTMLReport(report).parts,
                every: every / .seconds(1),
                measurements: try history.measurements(at: time).map { Entry($0, language: language) }
            )
        )
    }

    private func overview() -> [Card] {
        let boards = state.withLock { $0.clusterStates }
        return names.compactMap { name in
            guard let round = boards[name]?.round else { return nil }
            let status = Status(round, language: language)
            return Card(
                cluster: name,
                time: round.time,
                verdict: status.verdict,
                status: status,
                summary: round.report.map { JSONReport.cluster($0.diagnosis.cluster) },
                problems: Self.problems(round)
            )
        }
    }

    private static func problems(_ round: Watch.Round) -> [String] {
        round.report?.diagnosis.problems.compactMap(\.findings.first?.message)
            ?? round.open.filter { $0.rule == Watch.noAnswerRuleID }.map(\.message)
    }

    /// An event, worded as in the terminal.
    private struct Entry: Encodable {
        let time: Date
        let kind: Event.Kind
        let severity: Severity?
        let rule: String?
        let label: String
        let text: String

        init(_ event: Event, language: Language) {
            time = event.time
            kind = event.kind
            severity = event.severity
            rule = event.rule
            label = event.label(language)
            text = event.sentence(language)
        }
    }

    /// Data for the timeline and charts.
    private struct Past: Encodable {
        let since: Date
        let until: Date
        let episodes: [Episode]
        let events: [Entry]
        /// Nil if no history is kept.
        let watched: [[Date]]?
        /// Rows of `[time, memory, operations, clients, lag, latency]` by node; a pod has one series for all addresses.
        let numbers: [String: [[Double?]]]
    }

    private func past(_ cluster: String, query: [String: String]) throws -> HTTPResponse {
        let until = query["until"].flatMap(Double.init).map { Date(timeIntervalSince1970: $0) } ?? .now
        let since = query["since"].flatMap(Double.init).map { Date(timeIntervalSince1970: $0) } ?? until - 3600
        guard let history = clusterState(of: cluster)?.history, since < until else {
            return try Self.json(Past(since: since, until: until, episodes: [], events: [], watched: nil, numbers: [:]))
        }
        var numbers: [String: [[Double?]]] = [:]
        for (time, point) in try history.metrics(in: since..<until, points: 240) {
            numbers[point.pod ?? point.node, default: []].append([
                time.timeIntervalSince1970, point.memory.map(Double.init), point.operations,
                point.clients.map(Double.init),
                point.lag.map(Double.init), point.latency,
            ])
        }
        return try Self.json(
            Past(
                since: since,
                until: until,
                episodes: try history.episodes(since..<until).filter { $0.cause == nil }.suffix(500),
                events: Event.collapsed(try history.events(since..<until, maxCount: 500)).map {
                    Entry($0, language: language)
                },
                watched: try history.watchedPeriods().filter { $0.upperBound > since }.map {
                    [$0.lowerBound, $0.upperBound]
                },
                numbers: numbers
            )
        )
    }
}

// MARK: Metrics

extension WatchSite {
    /// 200 while rounds run on schedule.
    private func health() -> HTTPResponse {
        let boards = state.withLock { $0.clusterStates }
        let late = names.filter { name in
            guard let round = boards[name]?.round else { return true }
            return Date.now.timeIntervalSince(round.time) > every / .seconds(1) * 3 + 60
        }
        return late.isEmpty
            ? HTTPResponse(200, text: "ok")
            : HTTPResponse(503, text: "no recent scan of \(late.count) of \(names.count) clusters")
    }

    private func metrics() -> String {
        let boards = state.withLock { $0.clusterStates }
        var page = MetricPage(common: [])
        for (name, board) in boards.sorted(by: { $0.key < $1.key }) {
            page.common = [("cluster", String(name.prefix(256)))]
            let round = board.round
            page.addGauge(
                "rcdoctor_up",
                help: "1 if any node responded to the last scan.",
                samples: [([], round.hasAnswer ? 1 : 0)]
            )
            page.addCounter(
                "rcdoctor_scans_total",
                help: "Scans of the cluster since the watch began.",
                samples: [([], Double(board.scans))]
            )
            page.addCounter(
                "rcdoctor_failed_scans_total",
                help: "Scans in which no node responded.",
                samples: [([], Double(board.failures))]
            )
            page.addGauge(
                "rcdoctor_last_scan_timestamp_seconds",
                help: "When the last scan began.",
                samples: [([], round.time.timeIntervalSince1970.rounded(.down))]
            )
            var open: [String: (labels: [MetricPage.Label], count: Double)] = [:]
            for episode in round.open {
                let labels = [("rule", episode.rule), ("severity", episode.severity.rawValue)]
                open["\(episode.rule) \(episode.severity)", default: (labels, 0)].count += 1
            }
            page.addGauge(
                "rcdoctor_open_problems",
                help: "Findings that two scans have confirmed, excluding consequences.",
                samples: open.sorted { $0.key < $1.key }.map { ($0.value.labels, $0.value.count) }
            )
            if let rendered = board.rendered { page.add(contentsOf: rendered.metrics(labels: page.common)) }
            addNodeMetrics(round.metrics.prefix(Self.maxNodes), to: &page)
        }
        return page.text
    }

    private func addNodeMetrics(_ numbers: some Collection<NodeMetrics>, to page: inout MetricPage) {
        func gauge(_ name: String, help: String, value: (NodeMetrics) -> Double?) {
            page.addGauge(
                name,
                help: help,
                samples: numbers.compactMap { node in value(node).map { ([("node", node.node)], $0) } }
            )
        }
        gauge("rcdoctor_node_memory_bytes", help: "Memory that the node uses.") { $0.memory.map(Double.init) }
        gauge("rcdoctor_node_clients", help: "Clients that are connected.") { $0.clients.map(Double.init) }
        gauge("rcdoctor_node_replication_lag_bytes", help: "How far a replica is behind its master.") {
            $0.lag.map(Double.init)
        }
        gauge("rcdoctor_node_commands_per_second", help: "Application commands.") { $0.operations }
        gauge("rcdoctor_node_answer_seconds", help: "Time the node took to reply to all queries.") {
            $0.latency.map { $0 / 1000 }
        }
    }
}
