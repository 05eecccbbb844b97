import Capture
import ClusterModel
import Diagnosis
import Examination
import Facts
package import Foundation
package import History
import Nodes
import Reports
import RuleFormat
import Rules
import Samples

/// Repeated examinations, with history.
///
/// Each call of `scan` is one round; the caller shows, serves and sends the result. A failed scan is an event like any
/// other. While nothing changes, a round only polls the nodes and repeats the last report.
package struct Watch {
    /// What the examination of a round has produced; after an error, the parts that were not reached stay empty.
    private struct Outcome {
        var examination: Examination?
        var report: Report?
        var events: [Event] = []
        var repetitions: [Event] = []
        var metrics: [NodeMetrics] = []
        var notes: [String] = []
    }

    /// The state of a watch whose last examination found nothing new.
    private struct Polling {
        var lastRound: Round
        var poller: ClusterPoller
    }

    private static let maxBufferedOutageEvents = 1000
    private static let maxFallbackSeeds = 5

    /// The beginning and end of each outage as soon as they are known; the next round repeats them in its events.
    package let outageEvents: AsyncStream<Event>

    private let plan: Plan
    /// The number of the current round, counted from 1.
    private var number = 0
    private var timing: RoundTiming
    private var schedule: ExaminationSchedule
    /// Nil if the next round must be a full examination.
    private var polling: Polling?

    /// How the nodes were last reached, for measurements and suggested commands.
    private var access = ClusterAccess()
    private var credentials: RenewableCredentials
    /// The nodes that denied the last examination access.
    private var blindness = Blindness()
    private var examinesHost = false
    /// Members that responded last, as a fallback if the seeds are lost.
    private var fallbackSeeds: [String] = []
    private var sentinels = KnownSentinels()
    private var hostData = HostDataCache()
    private let earlierScans = WatchState()

    private var tracker = ProblemTracker()
    private var hold = RepairHold()
    private var changes: ClusterChanges
    private var load: LoadMonitor
    private let outages: OutageMonitor
    private var metricsReader = MetricsReader()
    private var recorder: HistoryRecorder

    package init(_ plan: Plan) {
        self.plan = plan
        timing = RoundTiming(every: plan.every)
        schedule = ExaminationSchedule(every: plan.every)
        credentials = RenewableCredentials(read: plan.readCredentials)
        changes = ClusterChanges(plan.style)
        load = LoadMonitor(plan)
        recorder = HistoryRecorder(plan)
        let channel = AsyncStream<Event>.makeStream(bufferingPolicy: .bufferingNewest(Self.maxBufferedOutageEvents))
        outageEvents = channel.stream
        outages = OutageMonitor { [earlierScans] outage in
            channel.continuation.yield(Event(outage, labels: earlierScans.labels, language: plan.style.language))
        }
    }

    /// The history of the cluster; nil until the cluster is identified, and if the plan keeps no history.
    package var history: History? { recorder.history }

    /// Runs one round; returns nil if it was cancelled, because a partial scan could wrongly close problems.
    package mutating func scan(at time: Date = .now) async -> Round? {
        number += 1
        let start = plan.clock.now
        timing.beginRound(at: time)
        let slowRoundTimer = outages.pollIfRoundIsSlow()
        defer { slowRoundTimer?.cancel() }

        let poll = await pollUnlessExaminationIsDue(at: time)
        if Task.isCancelled { return nil }
        if let poll {
            outages.record(poll, at: time)
            if let round = repeatLastRound(after: poll, at: time) { return finish(round, since: start) }
        }

        let pollFoundChange = poll?.change == .state
        let wasQuiet = polling?.lastRound.isPoll ?? false
        // The first change after a quiet time probably has new findings, and these need new logs and files.
        if pollFoundChange, wasQuiet { hostData.discard() }
        polling = nil

        guard let outcome = await examineAndEvaluate(at: time) else { return nil }
        let round = recordRound(with: outcome, at: time)
        updateSchedule(after: round, pollFoundChange: pollFoundChange)
        if let examination = outcome.examination { startPollingIfQuiet(after: round, sample: examination.sample) }
        return finish(round, since: start)
    }

    /// Saves the outages that no round has recorded yet.
    ///
    /// - Returns: an error message if saving failed.
    package mutating func end() -> String? {
        let events = takeOutageEvents()
        guard !events.isEmpty else { return nil }
        return save(
            Round(number: number, time: .now, report: nil, events: events, metrics: [], measurements: load.measurements)
        )
    }

    // MARK: - Polling

    /// Returns nil if this round has to examine the nodes anyway; a changed config file also discards the host data.
    private mutating func pollUnlessExaminationIsDue(at time: Date) async -> ClusterPoller.Poll? {
        if hostData.haveConfigFilesChanged {
            hostData.discard()
            return nil
        }
        guard polling != nil, load.allowsPolling, !schedule.isDue(at: time) else { return nil }
        if await credentials.renew(access) { return nil }
        return await polling?.poller.poll()
    }

    /// Records the last report with new metrics; nil if the poll calls for an examination.
    private mutating func repeatLastRound(after poll: ClusterPoller.Poll, at time: Date) -> Round? {
        if poll.change == .minor { schedule.recordMinorChange() }
        guard let lastRound = polling?.lastRound, poll.change <= .minor else { return nil }
        // The minor change may have made an examination due.
        if outages.hasChanges || schedule.isDue(at: time) { return nil }

        // Both calls record the poll, or return false to ask for an examination. The load monitor is updated on a
        // copy, so that it does not keep a poll that the second call rejects.
        let sample = poll.sample
        var updatedLoad = load
        guard updatedLoad.consumeIfQuiet(sample), earlierScans.recordIfQuiet(poll, at: time) else { return nil }
        load = updatedLoad

        var round = Round(
            number: number,
            time: time,
            report: lastRound.report,
            metrics: metricsReader.update(lastRound.metrics, with: sample, counters: poll.counters),
            measurements: load.measurements,
            isPoll: true
        )
        if let failure = save(round) { round.notes.append(failure) }
        round.setNodes(lastRound.nodes, updatedWith: sample)
        polling?.lastRound = round
        return round
    }

    private mutating func startPollingIfQuiet(after round: Round, sample: LiveSample) {
        let isQuiet = round.events.isEmpty && !needsRecheck && hold.isEmpty
        guard isQuiet, round.report != nil, let poller = ClusterPoller(after: sample, access: access) else { return }
        polling = Polling(lastRound: round, poller: poller)
    }

    // MARK: - Examining

    /// Returns nil if the round was cancelled; any other error becomes the problem that no node responds.
    private mutating func examineAndEvaluate(at time: Date) async -> Outcome? {
        var outcome = Outcome()
        blindness = Blindness()
        do {
            let examination = try await examine(at: time)
            if Task.isCancelled { return nil }
            blindness = Blindness(of: examination.sample)
            try Self.requireResult(examination)
            try evaluate(examination, at: time, into: &outcome)
        } catch {
            if Task.isCancelled { return nil }
            hold = RepairHold()
            let detections = accessProblems(noAnswerReason: "\(error)", at: time)
            // A failed scan does not show that any other problem has ended.
            outcome.events += tracker.consume(detections, at: time) { episode, _ in
                episode.isAboutWatch ? .conclusive : .unobserved
            }
        }
        return outcome
    }

    /// The problems of the watch itself: nodes deny it access, or no node responds.
    ///
    /// - Parameter noAnswerReason: why no node could be examined; nil if a node has responded.
    private func accessProblems(noAnswerReason: String?, at time: Date) -> [ProblemTracker.Detection] {
        let denials = blindness.detections(
            labels: earlierScans.labels,
            readFailure: credentials.readFailure,
            language: plan.style.language,
            at: time
        )
        guard let noAnswerReason, !blindness.isTotal else { return denials }
        return denials + [.noAnswer(noAnswerReason, access: access, style: plan.style, at: time)]
    }

    /// Examines as a plain scan does, except that files, hosts and keys are reused while nothing changes.
    private mutating func examine(at time: Date) async throws -> Examination {
        if let reading = hostData.reusableReading(at: time, hasRecentError: hasRecentError(at: time)) {
            let examination = try await examine(reusing: reading.samples)
            // Old logs and files would give a new finding no cause, or a wrong one.
            if reading.hasSameFindings(as: examination) { return examination }
        }
        let examination = try await examine(reusing: nil)
        hostData.store(examination, at: time, watchingConfigFiles: examinesHost)
        schedule.recordHostReading(at: time)
        return examination
    }

    /// Scans the cluster, and scans it again if nodes deny access and the credential files have better credentials.
    private mutating func examine(reusing cachedHostData: CachedSamples?) async throws -> Examination {
        var examination = try await examineOnce(reusing: cachedHostData)
        if await credentials.renew(access) { examination = try await examineOnce(reusing: cachedHostData) }
        if !Task.isCancelled { outages.record(examination.sample, access: access) }
        return examination
    }

    /// Scans from the seeds; if no node or no Sentinel responds, from the last known ones as well.
    private mutating func examineOnce(reusing cachedHostData: CachedSamples?) async throws -> Examination {
        var sources = try await plan.sources()
        sources.access = credentials.applied(to: sources.access)
        access = sources.access
        examinesHost = sources.examinesHost

        var context = WatchContext(state: earlierScans)
        context.measuredNodes = load.measuredNodes
        context.cachedSamples = cachedHostData
        sources.watch = context
        // Only the first round waits to measure rates; later rounds compute them from earlier counters.
        sources.awaitedRates = number == 1 ? .errorsAndCommands : .none
        sources.history.fallback = .watchedNodes { [fallbackSeeds, sentinels] sample in
            let hasAnswer = sample.nodes.contains { $0.state == .answered }
            let lastKnownMembers = hasAnswer ? [] : fallbackSeeds.compactMap { Endpoint($0) }
            return lastKnownMembers + sentinels.missing(from: sample)
        }
        let examination = try await plan.examiner.examine(sources)
        credentials.record(examination.sample)
        return examination
    }

    /// Throws the errors of the nodes if the examination has nothing to report.
    private static func requireResult(_ examination: Examination) throws {
        guard hasAnswer(examination) || examination.hasResult else { throw HistoryError(failures(in: examination)) }
    }

    /// Why each node could not be queried, in one line.
    private static func failures(in examination: Examination) -> String {
        let labels = examination.diagnosis.labels
        return examination.sample.nodes.map { labels.applied(toError: $0.failure) }.joined(separator: "; ")
    }

    /// Whether any node responded; true if the examination has only read files or other offline inputs.
    private static func hasAnswer(_ examination: Examination) -> Bool {
        examination.kind != .live || examination.sample.nodes.contains { $0.state == .answered }
    }

    // MARK: - Evaluating an examination

    /// Fills the outcome with the report, events and metrics, and opens the history once the members are known.
    ///
    /// The outcome keeps what was set before an error.
    private mutating func evaluate(_ examination: Examination, at time: Date, into outcome: inout Outcome) throws {
        outcome.examination = examination
        var report = try plan.report(examination)
        report.language = plan.style.language

        var changeEvents: [Event] = []
        if Self.hasAnswer(examination) {
            let sample = examination.sample
            let cluster = try ComparedCluster(examination.store)
            recorder.updateMembers(of: cluster, from: sample)
            if let failure = recorder.openHistoryIfNeeded(resuming: &tracker) { outcome.notes.append(failure) }
            // A round may wait for seconds, and a change must not be dated before it happened.
            let observedAt = max(time, timeOfLastReply(in: sample))
            changeEvents = changes.consume(cluster, labels: examination.diagnosis.labels, at: observedAt)
            // The packet capture must include the ports of newly discovered nodes.
            plan.packets?.addPorts(Set(sample.nodes.flatMap(\.allPorts)))
        }
        outcome.events =
            trackProblems(in: report, of: examination, at: time) + changeEvents.filter { $0.isRepetition != true }
        outcome.repetitions = changeEvents.filter { $0.isRepetition == true }
        outcome.metrics = try metricsReader.read(examination)
        outcome.report = report
    }

    /// The wall-clock time of the last reply; the current time if no node has replied.
    private func timeOfLastReply(in sample: LiveSample) -> Date {
        let replyInstants = sample.nodes.filter { $0.info != nil }.compactMap(\.answeredAt)
        guard let lastReply = replyInstants.max() else { return .now }
        let secondsAgo = (access.clock.now - lastReply) / .seconds(1)
        return Date.now - secondsAgo
    }

    /// Passes the findings to the tracker, and returns the events of the problems that began or ended.
    ///
    /// Also updates the known Sentinels and the fallback seeds.
    private mutating func trackProblems(in report: Report, of examination: Examination, at time: Date) -> [Event] {
        let detector = ProblemDetector(report, sample: examination.sample, earlierScans: earlierScans)
        let isRepairRunning = examination.sample.nodes.contains { $0.details?.hasRepairLock == true }
        var detections = hold.filter(
            detector.detections(at: time),
            isRepairRunning: isRepairRunning,
            knownTo: tracker,
            at: time
        )
        sentinels.update(with: examination.sample)
        let hasAnswer = !detector.respondingNodes.isEmpty
        detections += accessProblems(noAnswerReason: hasAnswer ? nil : Self.failures(in: examination), at: time)
        if hasAnswer {
            fallbackSeeds = Array(detector.respondingNodes.sorted().prefix(Self.maxFallbackSeeds))
            detections += sentinels.detections(in: examination, at: time, language: plan.style.language)
        }
        tracker.failedMasters = outages.failedMasters
        return tracker.consume(detections, at: time, absence: detector.absence)
    }

    // MARK: - Completing a round

    /// Adds the outages and the measurements of load to the outcome of an examination, and saves the round.
    private mutating func recordRound(with outcome: Outcome, at time: Date) -> Round {
        let events = takeOutageEvents() + outcome.events
        if !events.isEmpty { timing.recordEvent(at: time) }
        let loadUpdate = load.consume(outcome.examination, access: access)
        for (finding, measurement) in loadUpdate.attachments { tracker.attach(measurement, to: finding) }

        var round = Round(
            number: number,
            time: time,
            report: outcome.report,
            events: events + loadUpdate.events,
            repetitions: outcome.repetitions,
            metrics: outcome.metrics,
            measurements: load.measurements,
            notes: outcome.notes + loadUpdate.notes
        )
        recorder.savePackets(for: &round)
        if let failure = save(round) { round.notes.append(failure) }
        // A round with an unconfirmed finding may already show the next problem, so it is not a baseline.
        if let facts = round.report?.facts, !needsRecheck { recorder.setBaseline(facts, at: time) }
        hostData.recordRound(at: time, needsRecheck: needsRecheck)
        if let sample = outcome.examination?.sample { round.setNodes(round.report?.nodeTable(), updatedWith: sample) }
        return round
    }

    private func takeOutageEvents() -> [Event] {
        outages.takeChanges().map { Event($0, labels: earlierScans.labels, language: plan.style.language) }
    }

    /// Writes a round to the history, and returns an error message if there is a new one.
    private mutating func save(_ round: Round) -> String? {
        // Only an examination finds new members, and polling is suspended while one is recorded.
        let isExamination = polling == nil
        return recorder.save(
            round,
            changedEpisodes: &tracker.changed,
            watchingSince: timing.watchingSince,
            membersMayHaveChanged: isExamination
        )
    }

    private mutating func updateSchedule(after round: Round, pollFoundChange: Bool) {
        // The events of the first round describe the initial state, and a measurement is not a change either.
        let reportsChange = round.number > 1 && round.events.contains { $0.kind != .measured }
        schedule.recordExamination(
            at: round.time,
            foundChange: pollFoundChange || reportsChange,
            hasError: hasOpenError
        )
        // Only an examination can close a problem, so the next one should be as early as after a minor change.
        if tracker.hasPendingClosures { schedule.recordMinorChange() }
    }

    /// Adds the state of the problems, and sets the time of the next round.
    private mutating func finish(_ round: Round, since start: ContinuousClock.Instant) -> Round {
        var round = round
        let elapsed = plan.clock.now - start
        let interval = timing.interval(
            needsRecheck: needsRecheck,
            isUrgent: hasRecentError(at: round.time) || outages.isChanging,
            isMeasuring: !load.measuredNodes.isEmpty
        )
        round.open = tracker.open
        round.ended = tracker.ended
        round.isBlind = blindness.isTotal
        round.pause = timing.pause(toKeep: interval, after: elapsed)
        round.seconds = elapsed / .seconds(1)
        timing.endRound(round)
        return round
    }

    /// Whether a prompt recheck would settle a finding.
    private var needsRecheck: Bool { tracker.needsRecheck || earlierScans.hasUnconfirmedFindings || hold.hasError }

    private var hasOpenError: Bool { tracker.open.contains { $0.severity >= .error } }

    private func hasRecentError(at time: Date) -> Bool { hasOpenError && timing.hasRecentEvent(at: time) }
}
