import Foundation
package import History
package import Localization
package import Platform
package import Reports
import Synchronization

/// What a watch serves: the live page, its data, metrics, and its health.
///
/// Everything is read-only. ``SiteAccess`` decides who may read it.
package final class WatchSite: Sendable {
    /// The name under which a client asks for the overview instead of one cluster.
    private static let overviewName = ""
    private static let filePathPrefix = "/page/"
    /// How far back the timeline goes if the request has no `since`.
    private static let defaultTimelineLength: TimeInterval = 3600

    /// The clusters that have been scanned, by name.
    private let scannedClusters = Mutex<[String: ScannedCluster]>([:])
    private let clusterNames: [String]
    private let access: SiteAccess
    private let subscribers: LiveSubscribers
    private let secondsBetweenRounds: TimeInterval
    private let language: Language
    /// Re-evaluates a snapshot from the history.
    private let reevaluate: @Sendable (History.Snapshot) async throws -> Report

    /// Creates a site that has no data until the first round is consumed.
    ///
    /// - Parameter clusters: names of all clusters, including those not scanned yet.
    package init(
        clusters: [String],
        token: String?,
        every: Duration,
        language: Language = .english,
        clock: any MonotonicClock = ContinuousClock(),
        reevaluate: @escaping @Sendable (History.Snapshot) async throws -> Report
    ) {
        clusterNames = clusters
        access = SiteAccess(token: token)
        subscribers = LiveSubscribers(clock: clock)
        secondsBetweenRounds = every / .seconds(1)
        self.language = language
        self.reevaluate = reevaluate
    }

    /// Stores a round and pushes it to the subscribers of its cluster and of the overview.
    package func consume(_ round: Watch.Round, of name: String, history: History?) {
        let cluster = scannedClusters.withLock { clusters in
            var cluster = clusters[name] ?? ScannedCluster(name: name, round: round)
            cluster.record(round, history: history)
            clusters[name] = cluster
            return cluster
        }
        subscribers.publish(to: name) { try currentState(of: cluster) }
        subscribers.publish(to: Self.overviewName) { overview() }
    }

    /// Handles a request; only `/healthz`, the login page and static files are served without authorization.
    package func response(to request: HTTPRequest) async -> HTTPResponse {
        guard request.method == "GET" || request.method == "HEAD" else {
            return HTTPResponse(405, text: "only GET and HEAD are supported")
        }
        if request.path == "/healthz" { return health() }
        if request.path.hasPrefix(Self.filePathPrefix) { return staticFile(at: request.path) }
        guard access.isAuthorized(request) else {
            // The login page asks for the token, and holds no data.
            return request.path == "/" ? page(.login) : access.refusal
        }
        do {
            return try await response(toAuthorized: request)
        } catch {
            return HTTPResponse(500, text: "\(error)")
        }
    }

    private func response(toAuthorized request: HTTPRequest) async throws -> HTTPResponse {
        let defaultName = clusterNames.count == 1 ? clusterNames[0] : Self.overviewName
        let name = request.query["cluster"] ?? defaultName
        switch request.path {
        case "/": return page(.page)
        case "/login": return access.loginResponse
        case "/metrics": return metrics()
        case "/live": return liveStream(of: name)
        case "/clusters": return try .json(overview())
        case "/api": return try jsonReport(of: name)
        case "/past": return try timeline(of: name, query: request.query)
        case "/at": return try await pastState(of: name, query: request.query)
        default: return HTTPResponse(404, text: "there is nothing at \(request.path)")
        }
    }

    // MARK: - Files

    private func staticFile(at path: String) -> HTTPResponse {
        let name = String(path.dropFirst(Self.filePathPrefix.count))
        guard let file = PageFile(rawValue: name) else { return HTTPResponse(404, text: "there is no such file") }
        return .content(file.data, type: file.type)
    }

    /// Serves an HTML file with its `lang` attribute set, from which the script of the page takes its language.
    private func page(_ file: PageFile) -> HTTPResponse {
        // Each language translates "en" to its own language tag.
        let languageTag = language.localized("en")
        let html = String(decoding: file.data, as: UTF8.self)
            .replacing("<html lang=\"en\">", with: "<html lang=\"\(languageTag)\">")
        return .content(Data(html.utf8), type: file.type)
    }

    // MARK: - The current state

    private func cluster(named name: String) -> ScannedCluster? { scannedClusters.withLock { $0[name] } }

    private func currentState(of cluster: ScannedCluster) throws -> PageState {
        try PageState(of: cluster, every: secondsBetweenRounds, language: language)
    }

    private func overview() -> [OverviewCard] {
        let clusters = scannedClusters.withLock { $0 }
        return clusterNames.compactMap { name in
            guard let cluster = clusters[name] else { return nil }
            return OverviewCard(of: cluster, language: language)
        }
    }

    /// Sends the current state at once, and each further round as it comes.
    private func liveStream(of name: String) -> HTTPResponse {
        let stream = subscribers.subscribe(to: name) {
            if name == Self.overviewName { return overview() }
            guard let cluster = cluster(named: name) else { return nil }
            return try currentState(of: cluster)
        }
        guard let stream else { return HTTPResponse(503, text: "too many clients") }
        var response = HTTPResponse.content(Data(), type: "text/event-stream")
        response.body = .stream(stream)
        return response
    }

    private func jsonReport(of name: String) throws -> HTTPResponse {
        guard let cluster = cluster(named: name) else {
            return HTTPResponse(404, text: "no such cluster has been scanned")
        }
        if cluster.round.isBlind { return HTTPResponse(503, text: "the watch is blind: the servers deny it access") }
        guard let report = cluster.round.report else { return HTTPResponse(503, text: "no node responds") }
        return .content(try JSONReport.data(report), type: "application/json")
    }

    private func metrics() -> HTTPResponse {
        let clusters = scannedClusters.withLock { $0 }
        let text = WatchMetrics(of: clusters.values.sorted { $0.name < $1.name }).text
        return .content(Data(text.utf8), type: "text/plain; version=0.0.4; charset=utf-8")
    }

    /// Responds with 200 while rounds run on schedule.
    private func health() -> HTTPResponse {
        // Three intervals, plus a minute for a slow scan.
        let maxRoundAge = secondsBetweenRounds * 3 + 60
        let clusters = scannedClusters.withLock { $0 }
        let lateCount = clusterNames.count { name in
            guard let round = clusters[name]?.round else { return true }
            return Date.now.timeIntervalSince(round.time) > maxRoundAge
        }
        if lateCount == 0 { return HTTPResponse(200, text: "ok") }
        return HTTPResponse(503, text: "no recent scan of \(lateCount) of \(clusterNames.count) clusters")
    }

    // MARK: - The history

    private func timeline(of name: String, query: [String: String]) throws -> HTTPResponse {
        let until = Self.date(fromUnixTime: query["until"]) ?? .now
        let since = Self.date(fromUnixTime: query["since"]) ?? until - Self.defaultTimelineLength
        guard let history = cluster(named: name)?.history, since < until else {
            return try .json(PageTimeline(emptyFrom: since, until: until))
        }
        return try .json(PageTimeline(of: history, in: since..<until, language: language))
    }

    /// The page as of an earlier moment.
    private func pastState(of name: String, query: [String: String]) async throws -> HTTPResponse {
        guard let history = cluster(named: name)?.history, let time = Self.date(fromUnixTime: query["time"]) else {
            return HTTPResponse(404, text: "there is no history of this cluster")
        }
        guard let moment = try PastMoment(time, in: history) else {
            return HTTPResponse(404, text: "the history does not go back that far")
        }
        var state = PageState(
            cluster: name,
            time: time,
            status: PageStatus(withoutScanAt: moment, language: language),
            parts: [:],
            every: secondsBetweenRounds,
            measurements: try history.measurements(at: time).map { PageEvent($0, language: language) }
        )
        for snapshot in moment.candidates {
            var report = try await reevaluate(snapshot)
            guard moment.isShown(by: report.diagnosis) else { continue }
            report.language = language
            state.time = snapshot.time
            state.status = PageStatus(report, language: language)
            state.parts = try HTMLReport(report).parts
            break
        }
        return try .json(state)
    }

    private static func date(fromUnixTime text: String?) -> Date? {
        guard let text, let seconds = Double(text) else { return nil }
        return Date(timeIntervalSince1970: seconds)
    }
}
