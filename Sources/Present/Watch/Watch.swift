package import Capture
import ClusterModel
import Diagnosis
package import Examination
import Facts
package import Foundation
package import History
import Localization
import Nodes
package import Platform
package import Reports
package import RuleFormat
import Rules

/// Repeated examinations, with history.
///
/// Each call of `scan` is one round; the caller shows, serves and sends the result. A failed scan is an event like any
/// other.
package struct Watch {
    /// What a watch does, and how often.
    package struct Plan: Sendable {
        /// The sources, rebuilt for each round.
        package var sources: @Sendable () async throws -> Sources
        package var examiner: Examiner
        /// The candidates that explain a measurement.
        package var symptoms: SymptomBook
        /// Whether measurements name keys and clients; findings and snapshots never do.
        package var includesUserData = false
        /// Adds what can be done about each finding.
        package var report: @Sendable (Examination) throws -> Report
        /// The normal interval between the starts of two rounds.
        package var every: Duration
        package var style: TerminalStyle
        /// Where histories are kept; nil keeps none.
        package var histories: HistoryDirectory?
        /// The packets of the last few seconds, which are saved to a file when a critical problem begins.
        package var packets: PacketRing?
        /// Times the rounds, and the intervals between measurements.
        package var clock: any MonotonicClock = ContinuousClock()

        package init(
            sources: @escaping @Sendable () async throws -> Sources,
            examiner: Examiner,
            symptoms: SymptomBook,
            report: @escaping @Sendable (Examination) throws -> Report,
            every: Duration,
            style: TerminalStyle,
            histories: HistoryDirectory?
        ) {
            self.sources = sources
            self.examiner = examiner
            self.symptoms = symptoms
            self.report = report
            self.every = every
            self.style = style
            self.histories = histories
        }
    }

    /// The result of one scan.
    package struct Round: Sendable {
        package let number: Int
        package let time: Date
        /// The complete report; nil if nothing could be examined.
        package let report: Report?
        package var events: [Event] = []
        /// Problems that are open, consequences left out.
        package var open: [Episode] = []
        /// Problems that were resolved.
        package var ended: [Episode] = []
        package let metrics: [NodeMetrics]
        /// The measured causes of the ongoing load.
        package var measurements: [Event] = []
        /// Failures of the watch itself, such as a history that can't be written.
        package let notes: [String]
        /// How long to wait before the next scan.
        package var pause = Duration.zero
        /// The duration of this round.
        package var seconds = 0.0
        /// Whether the nodes were only polled: the metrics are new, and the report is that of the round before.
        package var isPoll = false
        /// The nodes with the figures of this round; nil without a report.
        package var nodes: NodeTable?

        fileprivate mutating func setNodes(_ table: NodeTable?, updatedWith sample: LiveSample) {
            let rates = metrics.reduce(into: [String: Double]()) { $0[$1.node] = $1.operations }
            nodes = table
            nodes?.update(with: sample, rates: rates)
        }

        /// Whether any node responded; logs and hosts may produce a report even if no node did.
        package var hasAnswer: Bool {
            let reachable = report?.diagnosis.cluster.reachable ?? 0
            return reachable > 0
        }
    }

    /// The problem raised when no node responds.
    static let noAnswerRuleID = "watch/no-answer"
    /// The delay before a recheck.
    private static let recheckDelay: Duration = .seconds(1)
    /// For this long after a change, scan more often while something is wrong.
    private static let fastScanWindow: TimeInterval = 300
    /// The snapshot interval when nothing changes.
    private static let snapshotInterval: TimeInterval = 6 * 3600
    private static let maxUnwritten = 1000
    /// The interval for reading hosts, logs, config files and keys while the findings stay the same, because these cost
    /// more than querying the nodes.
    private static let hostInterval: TimeInterval = 60
    /// The shorter interval after a recent error, and how long every scan reads the hosts after a new finding.
    private static let hostIntervalAfterChange: TimeInterval = 10
    /// A longer delay counts as a gap in the history: the process was stopped, or the host was suspended.
    private static let maxDelay: TimeInterval = 30

    private let plan: Plan
    private var began = Date.now
    private var due = Date.distantFuture
    private var number = 0
    private var tracker = ProblemTracker()
    private var changes: ClusterChanges
    private var load: LoadMonitor
    private let outages: OutageMonitor
    /// The beginning and end of each outage as soon as they are known; the next round repeats them in its events.
    package let outageEvents: AsyncStream<Event>
    private let earlierScans = WatchState()
    private var lastEvent = Date.distantPast
    /// How the nodes were last reached, for measurements and suggested commands.
    private var access = ClusterAccess()
    private var examinesHost = false
    /// Members that responded last, as a fallback if the seeds are lost.
    private var fallbackSeeds: [String] = []
    private var sentinels = KnownSentinels()

    private var members: [String: String] = [:]
    /// The scan that last read the host and the files.
    private var cachedHostData: (time: Date, sample: CachedSamples, findings: Set<String>)?
    /// The scan since which a finding has been unconfirmed.
    private var unconfirmedSince: Date?

    package private(set) var history: History?
    /// What happened before there was a history, or while it could not be written.
    private var unwritten: [Event] = []
    /// The counters of the last round, by node.
    private var lastCounters: [NodeName: Counters] = [:]
    /// The counters that the history has, by node.
    private var writtenCounters: [String: [String: Int]] = [:]
    private var lastFailure: String?
    private var lastSnapshot = Date.distantPast
    private var lastDownsampling = Date.distantPast
    private var lastPackets = Date.distantPast
    /// The last round and the baseline for polling; nil if the next round must be a full examination.
    private var settled: (round: Round, poller: ClusterPoller)?
    private var schedule: ExaminationSchedule
    private var configFiles = ConfigFileTimes(of: [])
    /// The last scan before anything new was seen.
    private var baseline: (time: Date, store: FactStore)?

    package init(_ plan: Plan) {
        self.plan = plan
        changes = ClusterChanges(plan.style)
        load = LoadMonitor(plan)
        schedule = ExaminationSchedule(every: plan.every)
        let channel = AsyncStream<Event>.makeStream(bufferingPolicy: .bufferingNewest(Self.maxUnwritten))
        outageEvents = channel.stream
        outages = OutageMonitor { [earlierScans] in
            channel.continuation.yield(Event($0, labels: earlierScans.labels, language: plan.style.language))
        }
    }

    /// Saves the outages that no round has recorded yet.
    ///
    /// - Returns: an error message if saving failed.
    package mutating func end() -> String? {
        let events = takeOutageEvents()
        return events.isEmpty ? nil : record(nil, events: events, numbers: [], at: .now)
    }

    private func takeOutageEvents() -> [Event] {
        outages.takeChanges().map { Event($0, labels: earlierScans.labels, language: plan.style.language) }
    }

    /// Runs one round; returns nil if it was cancelled, because a partial scan could wrongly close problems.
    package mutating func scan(at time: Date = .now) async -> Round? {
        number += 1
        let start = plan.clock.now
        var report: Report?
        var events: [Event] = []
        var numbers: [NodeMetrics] = []
        var notes: [String] = []
        var examined: Examination?
        if time.timeIntervalSince(due) > Self.maxDelay { began = time }
        let timer = outages.pollIfRoundIsSlow()
        defer { timer?.cancel() }
        let poll = await poll(at: time)
        if Task.isCancelled { return nil }
        if let poll { outages.record(poll, at: time) }
        if let poll, let round = repeatedRound(after: poll, at: time) { return finish(round, since: start) }
        // The first change after a quiet time probably has new findings, and these need new logs and files.
        if poll?.change == .state, settled?.round.isPoll == true { cachedHostData = nil }
        settled = nil
        do {
            let examination = try await examine(time)
            if Task.isCancelled { return nil }
            examined = examination
            let labels = examination.diagnosis.labels
            var newReport = try plan.report(examination)
            newReport.language = plan.style.language
            if Self.hasAnswer(examination) {
                let picture = try ComparedCluster(examination.store)
                notes += openHistory(picture, sample: examination.sample)
                // A round may wait for seconds, and a change must not be dated before it happened.
                let lastReply =
                    examination.sample.nodes.filter { $0.info != nil }.compactMap(\.answeredAt).max()
                    ?? access.clock.now
                let observed = max(time, Date.now - (access.clock.now - lastReply) / .seconds(1))
                events = changes.consume(picture, labels: labels, at: observed)
                plan.packets?.addPorts(Set(examination.sample.nodes.flatMap(\.allPorts)))
            }
            events = evaluate(newReport, in: examination, at: time) + events
            numbers = try NodeMetrics.all(examination.store, pod: labels.pod)
            setCommandRates(in: &numbers, from: examination.sample.counters)
            report = newReport
        } catch {
            if Task.isCancelled { return nil }
            events += tracker.consume([noAnswerDetection("\(error)", at: time)], at: time) { _, _ in true }
        }
        events = takeOutageEvents() + events
        if !events.isEmpty { lastEvent = time }
        let update = load.consume(examined, access: access)
        for (finding, measurement) in update.attachments { tracker.attach(measurement, to: finding) }
        events += update.events
        notes += update.notes
        do {
            if let event = try savePackets(events, at: time) { events.append(event) }
        } catch {
            if let failure = reportOnce("the captured packets can't be saved: \(error)") { notes.append(failure) }
        }
        if let failure = record(report, events: events, numbers: numbers, at: time) {
            notes.append(failure)
        }
        if let store = report?.facts, !needsRecheck { baseline = (time, store) }
        unconfirmedSince = needsRecheck ? unconfirmedSince ?? time : nil
        var round = Round(
            number: number,
            time: time,
            report: report,
            events: events,
            metrics: numbers,
            measurements: load.measurements,
            notes: notes
        )
        if let examined { round.setNodes(report?.nodeTable(), updatedWith: examined.sample) }
        schedule.recordExamination(
            at: time,
            foundChange: poll?.change == .state || number > 1 && events.contains { $0.kind != .measured },
            hasError: tracker.open.contains { $0.severity >= .error }
        )
        if tracker.hasPendingClosures { schedule.recordMinorChange() }
        if events.isEmpty, !needsRecheck, report != nil, let examined {
            settled = ClusterPoller(after: examined.sample, access: access).map { (round, $0) }
        }
        return finish(round, since: start)
    }

    /// Polls the nodes; nil if this round has to examine them anyway.
    private mutating func poll(at time: Date) async -> ClusterPoller.Poll? {
        if configFiles.haveChanged {
            cachedHostData = nil
            return nil
        }
        return load.allowsPolling && !schedule.isDue(at: time) ? await settled?.poller.poll() : nil
    }

    /// Records the last report with new metrics; nil if the poll calls for an examination.
    private mutating func repeatedRound(after poll: ClusterPoller.Poll, at time: Date) -> Round? {
        if poll.change == .minor { schedule.recordMinorChange() }
        let sample = poll.sample
        var load = load
        guard let last = settled?.round, poll.change <= .minor, !outages.hasChanges, !schedule.isDue(at: time),
            load.consumeIfQuiet(sample),
            earlierScans.recordIfQuiet(poll, at: time)
        else { return nil }
        self.load = load
        var numbers = Self.metrics(last.metrics, updatedWith: sample)
        setCommandRates(in: &numbers, from: poll.counters)
        let failure = record(last.report, events: [], numbers: numbers, at: time)
        var round = Round(
            number: number,
            time: time,
            report: last.report,
            metrics: numbers,
            measurements: load.measurements,
            notes: failure.map { [$0] } ?? [],
            isPoll: true
        )
        round.setNodes(last.nodes, updatedWith: sample)
        settled?.round = round
        return round
    }

    /// The server's own instantaneous_ops_per_sec would include the commands of rcdoctor.
    private mutating func setCommandRates(in metrics: inout [NodeMetrics], from counters: [NodeName: Counters]) {
        for (index, node) in metrics.map(\.node).enumerated() {
            metrics[index].operations = lastCounters[NodeName(node)].flatMap {
                counters[NodeName(node)]?.commandsPerSecond(since: $0)
            }?
            .rounded()
        }
        lastCounters = counters
    }

    private static func metrics(_ earlier: [NodeMetrics], updatedWith sample: LiveSample) -> [NodeMetrics] {
        let nodes = Dictionary(sample.nodes.map { ($0.name, $0) }) { first, _ in first }
        let lags = sample.nodes.reduce(into: [String: Int]()) { $0.merge($1.lags, uniquingKeysWith: max) }
        return earlier.map { old in
            let info = nodes[NodeName(old.node)]?.info
            return NodeMetrics(
                node: old.node,
                pod: old.pod,
                memory: info?.integer("used_memory"),
                clients: info?.clientCount(ownConnections: 1),
                lag: nodes[NodeName(old.node)].flatMap { lags[$0.addressAsReplica.description] } ?? old.lag,
                latency: nodes[NodeName(old.node)]?.replyMilliseconds,
                counters: NodeMetrics.counterFields.compactMapValues { info?.integer($0) }
            )
        }
    }

    /// Adds the state of the problems, and sets the time of the next round.
    private mutating func finish(_ round: Round, since start: ContinuousClock.Instant) -> Round {
        var round = round
        let elapsed = plan.clock.now - start
        round.open = tracker.open
        round.ended = tracker.ended
        round.pause = pause(round.time, after: elapsed)
        round.seconds = elapsed / .seconds(1)
        // A scan that took minutes was interrupted, too.
        due = round.time + min(round.seconds, Self.hostInterval) + round.pause / .seconds(1)
        return round
    }

    /// Whether a prompt recheck would settle a finding.
    private var needsRecheck: Bool { tracker.needsRecheck || earlierScans.hasUnconfirmedFindings }

    /// Examines as a plain scan does, except that files, hosts and keys are reused while nothing changes.
    private mutating func examine(_ time: Date) async throws -> Examination {
        let isNew = unconfirmedSince.map { time.timeIntervalSince($0) < Self.hostIntervalAfterChange } ?? false
        let maxAge = hasRecentError(time) ? Self.hostIntervalAfterChange : Self.hostInterval
        // A round that is due after that time may begin a moment early.
        if let last = cachedHostData, time.timeIntervalSince(last.time) < maxAge - 1, !isNew {
            let examination = try await examine(reusing: last.sample)
            // Old logs and files would give a new finding no cause, or a wrong one.
            if Self.findings(examination) == last.findings { return try Self.requireResult(examination) }
        }
        let examination = try await examine(reusing: nil)
        cachedHostData = (time, CachedSamples(of: examination), Self.findings(examination))
        schedule.recordHostReading(at: time)
        configFiles = ConfigFileTimes(of: examinesHost ? examination.sample.nodes : [])
        return try Self.requireResult(examination)
    }

    /// Scans from the seeds; if no node or no Sentinel responds, from the last known ones as well.
    private mutating func examine(reusing cachedHostData: CachedSamples?) async throws -> Examination {
        var sources = try await plan.sources()
        access = sources.access
        examinesHost = sources.examinesHost
        var context = WatchContext(state: earlierScans)
        context.measuredNodes = load.measuredNodes
        context.cachedSamples = cachedHostData
        sources.watch = context
        // Later scans compute rates from the previous scan.
        sources.awaitedRates = number == 1 ? .errorsAndCommands : .none
        sources.history.fallback = .watchedNodes { [fallbackSeeds, sentinels] sample in
            let hasAnswer = sample.nodes.contains { $0.state == .answered }
            let members = hasAnswer ? [] : fallbackSeeds.compactMap { Endpoint($0) }
            return members + sentinels.missing(from: sample)
        }
        let examination = try await plan.examiner.examine(sources)
        if !Task.isCancelled { outages.record(examination.sample, access: access) }
        return examination
    }

    private static func findings(_ examination: Examination) -> Set<String> {
        Set(examination.diagnosis.findings.map(\.id))
    }

    private static func requireResult(_ examination: Examination) throws -> Examination {
        guard hasAnswer(examination) || examination.hasResult else { throw HistoryError(failures(examination)) }
        return examination
    }

    private static func failures(_ examination: Examination) -> String {
        examination.sample.nodes.map { examination.diagnosis.labels.applied(toError: $0.failure) }.joined(
            separator: "; "
        )
    }

    private static func hasAnswer(_ examination: Examination) -> Bool {
        examination.kind != .live || examination.sample.nodes.contains { $0.state == .answered }
    }
}

// MARK: Evaluating a scan

extension Watch {
    private mutating func evaluate(_ report: Report, in examination: Examination, at time: Date) -> [Event] {
        let nodes = examination.sample.nodes
        let named = Set(nodes.map(\.name.text))
        let answered = Set(nodes.filter { $0.state == .answered }.map(\.name.text))
        if !answered.isEmpty { fallbackSeeds = Array(answered.sorted().prefix(5)) }
        let unevaluated = Set(
            report.diagnosis.outcomes.compactMap { outcome -> String? in
                switch outcome.status {
                case .fired, .clean: nil
                case .notEvaluated, .broken: outcome.rule.id
                }
            }
        )
        sentinels.update(with: examination.sample)
        let silence =
            answered.isEmpty
            ? [noAnswerDetection(Self.failures(examination), at: time)]
            : sentinels.detections(in: examination, at: time, language: plan.style.language)
        tracker.failedMasters = outages.failedMasters
        return tracker.consume(detections(report, answered: answered, at: time) + silence, at: time) {
            episode,
            hadAnswer in
            if unevaluated.contains(episode.rule) || hadAnswer && answered.isEmpty { return true }
            guard hadAnswer, let node = episode.nodes.first else { return false }
            return named.contains(node) && !answered.contains(node)
        }
    }

    /// Short if a recheck is pending; reduced while something is wrong and changing.
    private func pause(_ time: Date, after elapsed: Duration) -> Duration {
        // Measured from start to start, with a minimum pause to limit the load on this host.
        max(interval(time) - elapsed, min(plan.every, elapsed / 4))
    }

    private func interval(_ time: Date) -> Duration {
        if needsRecheck { return min(plan.every, Self.recheckDelay) }
        let isUrgent = hasRecentError(time) || outages.isChanging
        let usual = isUrgent ? min(plan.every, max(Self.recheckDelay, plan.every / 5)) : plan.every
        // Report the result of a measurement soon, however long the interval is.
        return load.measuredNodes.isEmpty ? usual : min(usual, NodeMeasurement.duration * 1.5)
    }

    /// Whether an error is open, and something has happened recently.
    private func hasRecentError(_ time: Date) -> Bool {
        tracker.open.contains { $0.severity >= .error } && time.timeIntervalSince(lastEvent) < Self.fastScanWindow
    }

    private func detections(
        _ report: Report,
        answered: Set<String>,
        at time: Date
    ) -> [ProblemTracker.Detection] {
        report.diagnosis.problems.flatMap { problem in
            (problem.findings + problem.consequences).map { finding -> ProblemTracker.Detection in
                let beginning = min(earlierScans.startDate(of: finding.id) ?? time, time)
                let episode = Episode(
                    finding: finding.id,
                    rule: finding.rule.id,
                    severity: finding.severity,
                    title: finding.rule.title,
                    message: finding.message,
                    impact: finding.impact,
                    nodes: finding.nodes.map(\.text),
                    pod: finding.nodes.first.flatMap { report.diagnosis.labels.pod(of: $0.text) },
                    remedy: report.fixes[finding.id].flatMap { Self.remedy($0, for: finding, in: report) },
                    cause: finding.causedBy ?? earlierScans.cause(of: finding.id),
                    opened: beginning
                )
                return ProblemTracker.Detection(
                    episode,
                    hasAnswer: finding.nodes.first.map { answered.contains($0.text) } ?? true,
                    consequences: finding.causedBy == nil ? problem.consequences.count : 0,
                    isCertain: beginning < time,
                    isRaised: finding.severity > finding.ownSeverity
                )
            }
        }
    }

    private static func remedy(_ fix: FixSummary, for finding: Finding, in report: Report) -> String? {
        guard !fix.steps.isEmpty else {
            return fix.advice.isEmpty
                ? nil : report.diagnosis.labels.forAdvice(on: [finding]).applied(to: fix.advice).text
        }
        // Without a target, fix would take whichever cluster was shown last on that host.
        return (["rcdoctor fix"] + report.repairTargets + ["--apply"] + report.repairOptions).joined(separator: " ")
    }

    /// The most severe problem, which is raised when no node responds.
    private func noAnswerDetection(_ reason: String, at time: Date) -> ProblemTracker.Detection {
        let style = plan.style
        let scan = access.commandLine.command("scan", arguments: ["HOST:PORT"])
        return .init(
            Episode(
                finding: "0000000000000000",
                rule: Self.noAnswerRuleID,
                severity: .critical,
                title: style.localized("The cluster can't be examined"),
                message: style.localized("no node could be examined: ") + reason,
                impact: style.localized("The cluster is down or unreachable from this host."),
                nodes: [],
                remedy: style.localized("run \(scan) on this host and on another host"),
                opened: time
            )
        )
    }
}

// MARK: History

extension Watch {
    /// Opens the history as soon as the cluster is identified, and resumes where the last watch ended.
    private mutating func openHistory(_ picture: ComparedCluster, sample: LiveSample) -> [String] {
        // Scans look for a lost member at its last working address, so keep that address if the cluster drops it.
        let answered = Dictionary(sample.nodes.compactMap { node in node.id.map { ($0.text, node.name.text) } }) { $1 }
        let before = members
        members = picture.members.reduce(into: [:]) { members, member in
            let listed = ClusterChanges.isAddress(member.value.node) ? member.value.node : nil
            members[member.key] = answered[member.key] ?? before[member.key] ?? listed
        }
        // A server outside a cluster has no ID that survives a restart.
        if members.isEmpty { members = Dictionary(uniqueKeysWithValues: picture.nodes.keys.map { ($0, $0) }) }
        guard history == nil, let histories = plan.histories else { return [] }
        do {
            let history = try histories.open(members.keys)
            tracker.resume(try history.openEpisodes())
            self.history = history
            return []
        } catch {
            return reportOnce("the history can't be opened: \(error)").map { [$0] } ?? []
        }
    }

    /// Saves one scan.
    ///
    /// - Returns: an error message if saving failed, unless the same error was just reported.
    private mutating func record(
        _ report: Report?,
        events: [Event],
        numbers: [NodeMetrics],
        at time: Date
    ) -> String? {
        guard plan.histories != nil else { return nil }
        unwritten = (unwritten + events).suffix(Self.maxUnwritten)
        guard let history else { return nil }
        var moment = History.Entry(time, watchingSince: began)
        // Members change only in an examination.
        if settled == nil || lastFailure != nil { moment.members = members }
        moment.events = unwritten
        moment.episodes = tracker.changed
        moment.metrics = numbers.map { node in
            var node = node
            if node.counters == writtenCounters[node.node] { node.counters = [:] }
            return node
        }
        moment.measurements = unwritten.filter { $0.kind == .measured } + load.measurements
        do {
            if let report { moment.snapshots = try snapshots(report, events: events, at: time, history: history) }
            try history.record(moment)
            unwritten = []
            writtenCounters = numbers.reduce(into: [:]) { $0[$1.node] = $1.counters }
            tracker.changed = []
            if !moment.snapshots.isEmpty { lastSnapshot = time }
            if time.timeIntervalSince(lastDownsampling) >= 3600 {
                try history.downsample(at: time)
                lastDownsampling = time
            }
            lastFailure = nil
            return nil
        } catch {
            return reportOnce("the history can't be written, but the watch continues: \(error)")
        }
    }

    /// The snapshots to save: one if there are events or one is due, plus the preceding state for critical events.
    private func snapshots(
        _ report: Report,
        events: [Event],
        at time: Date,
        history: History
    ) throws -> [History.Snapshot] {
        guard !events.isEmpty || time.timeIntervalSince(lastSnapshot) >= Self.snapshotInterval, let store = report.facts
        else { return [] }
        let directory = history.file.deletingLastPathComponent()
        let isCritical = events.contains(where: Self.isCritical)
        try store.add(report.fixes.keys.sorted().flatMap { try report.fixes[$0]?.facts(of: $0) ?? [] })
        var snapshots = [History.Snapshot(time, isCritical: isCritical, data: try store.compactSnapshot(in: directory))]
        if isCritical, let baseline, baseline.time < time {
            snapshots.append(
                History.Snapshot(
                    baseline.time,
                    isCritical: true,
                    data: try baseline.store.compactSnapshot(in: directory)
                )
            )
        }
        return snapshots
    }

    private static func isCritical(_ event: Event) -> Bool { event.kind == .opened && event.severity == .critical }

    /// Saves the packets that led to a critical event, if the last file does not hold them yet.
    private mutating func savePackets(_ events: [Event], at time: Date) throws -> Event? {
        guard let packets = plan.packets, let history, events.contains(where: Self.isCritical),
            time.timeIntervalSince(lastPackets) >= Double(packets.seconds)
        else { return nil }
        let file = history.prepareCaptureFile(at: time).path
        guard let seconds = try packets.write(to: file) else { return nil }
        lastPackets = time
        let message = plan.style.localized("saved the last \(seconds) s of traffic")
        return Event(time, kind: .packets, text: "\(message): rcdoctor pcap \(file)")
    }

    /// Reports the same error only once.
    private mutating func reportOnce(_ failure: String) -> String? {
        defer { lastFailure = failure }
        return lastFailure == failure ? nil : failure
    }
}
