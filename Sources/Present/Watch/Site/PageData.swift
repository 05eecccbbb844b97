import ClusterModel
import Deployment
import Diagnosis
import Foundation
import History
import Localization
import Reports
import RuleFormat

// These types are sent as JSON, and watch.js reads their properties by name.

/// The data that the page shows for one point in time.
struct PageState: Encodable {
    var cluster: String
    var time: Date
    var status: PageStatus
    /// HTML fragments of the report, keyed by element id.
    var parts: [String: String]
    /// Seconds between two scans.
    var every: Double
    var hasEvents = false
    var numbers: [NodeMetrics] = []
    /// The distinct values of maxmemory.
    var memoryLimits: [Int] = []
    /// The measured causes of the load at that time.
    var measurements: [PageEvent] = []
}

extension PageState {
    /// The state after the latest round.
    init(of cluster: ScannedCluster, every seconds: TimeInterval, language: Language) throws {
        let round = cluster.round
        var parts = try cluster.renderedReport?.parts() ?? [:]
        // A poll keeps the last report, but has new figures for the table of nodes.
        if let nodes = round.nodes { parts["topology"] = nodes.html(language: language) }
        self.init(
            cluster: cluster.name,
            time: round.time,
            status: PageStatus(round, language: language),
            parts: parts,
            every: seconds,
            hasEvents: !round.events.isEmpty,
            numbers: round.metrics,
            memoryLimits: round.nodes?.nodes.compactMap(\.maxMemory).withoutDuplicates ?? [],
            measurements: round.measurements.map { PageEvent($0, language: language) }
        )
    }
}

/// One cluster in the overview.
struct OverviewCard: Encodable {
    let cluster: String
    let time: Date
    let verdict: String
    let status: PageStatus
    let summary: JSONValue?
    /// A sentence for each problem, worst first.
    let problems: [String]

    init(of scanned: ScannedCluster, language: Language) {
        let round = scanned.round
        cluster = scanned.name
        time = round.time
        status = PageStatus(round, language: language)
        verdict = status.verdict
        if let report = round.report {
            summary = JSONReport.cluster(report.diagnosis.cluster)
            problems = report.diagnosis.problems.compactMap(\.findings.first?.message)
        } else {
            summary = nil
            problems = round.noAnswerProblems.map(\.message)
        }
    }
}

/// The verdict, as the page shows it.
struct PageStatus: Encodable {
    /// The untranslated verdict, `unreachable` or `blind`.
    let verdict: String
    /// The verdict in the language of the page.
    let name: String
    let headline: String

    init(_ report: Report, language: Language) {
        // The finding that describes an outage may be muted, or not confirmed yet.
        let verdict = report.diagnosis.cluster.impact.failing.isEmpty ? report.diagnosis.verdict : .critical
        self.init(verdict: verdict.rawValue, name: language.name(of: verdict), headline: report.headline(language))
    }

    init(_ round: Watch.Round, language: Language) {
        if round.isBlind {
            let title = language.localized("The watch is blind, because it is denied access")
            let headline = language.sentences([
                language.localized("\(title)."),
                language.localized("Problems and outages are not detected. The servers may be healthy."),
            ])
            self.init(verdict: "blind", name: language.localized("blind"), headline: headline)
        } else if let report = round.report, round.hasAnswer {
            self.init(report, language: language)
        } else {
            // Logs and hosts may explain the outage even if no node responded.
            let reason = round.report?.headline(language) ?? round.noAnswerProblems.first?.message
            let headline = reason ?? language.localized("No node could be examined.")
            self.init(verdict: "unreachable", name: language.localized("no response"), headline: headline)
        }
    }

    init(withoutScanAt moment: PastMoment, language: Language) {
        let verdict: Verdict = moment.outages.isEmpty ? .incomplete : .critical
        let sentences = [moment.reasonForMissingScan(in: language)] + moment.events.prefix(1).map(\.text)
        self.init(verdict: verdict.rawValue, name: language.name(of: verdict), headline: language.sentences(sentences))
    }

    private init(verdict: String, name: String, headline: String) {
        self.verdict = verdict
        self.name = name
        self.headline = headline
    }
}

/// An event, worded as in the terminal.
struct PageEvent: Encodable {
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

/// The data for the timeline and the charts.
struct PageTimeline: Encodable {
    struct OutageBar: Encodable {
        let opened: Date
        let closed: Date?
        let message: String
    }

    /// How long before the start of the timeline an outage may have begun.
    private static let maxOutageLead: TimeInterval = 86_400
    private static let maxEpisodes = 500
    private static let maxEvents = 500
    private static let maxChartPoints = 240

    let since: Date
    let until: Date
    private(set) var outages: [OutageBar] = []
    /// The episodes of root causes; notices appear only as events.
    private(set) var episodes: [Episode] = []
    private(set) var events: [PageEvent] = []
    /// The start and end of each period that was watched; nil if no history is kept.
    private(set) var watched: [[Date]]?
    /// Rows of `[time, memory, operations, clients, lag, latency]` by node; a pod has one series for all addresses.
    private(set) var numbers: [String: [[Double?]]] = [:]

    init(emptyFrom since: Date, until: Date) {
        self.since = since
        self.until = until
    }

    init(of history: History, in range: Range<Date>, language: Language) throws {
        since = range.lowerBound
        until = range.upperBound
        for (time, metrics) in try history.metrics(in: range, points: Self.maxChartPoints) {
            let series = metrics.pod ?? metrics.node
            numbers[series, default: []].append(Self.chartRow(of: metrics, at: time))
        }

        outages = try RecordedOutage.all(in: history, since: since - Self.maxOutageLead)
            .filter { $0.overlaps(range.lowerBound...range.upperBound) }.suffix(Self.maxEpisodes)
            .map { OutageBar(opened: $0.beginning.time, closed: $0.end, message: $0.beginning.text) }

        let rootCauses = try history.episodes(range).filter { $0.cause == nil && $0.severity > .notice }
        episodes = rootCauses.suffix(Self.maxEpisodes)

        let newestEvents = try history.events(range, maxCount: Self.maxEvents)
        events = Event.collapsed(newestEvents).map { PageEvent($0, language: language) }

        let periods = try history.watchedPeriods().filter { $0.upperBound > range.lowerBound }
        watched = periods.map { [$0.lowerBound, $0.upperBound] }
    }

    private static func chartRow(of metrics: NodeMetrics, at time: Date) -> [Double?] {
        [
            time.timeIntervalSince1970,
            metrics.memory.map(Double.init),
            metrics.operations,
            metrics.clients.map(Double.init),
            metrics.lag.map(Double.init),
            metrics.latency,
        ]
    }
}
