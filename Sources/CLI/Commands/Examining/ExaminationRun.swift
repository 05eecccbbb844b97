import ArgumentParser
import ClusterModel
import Diagnosis
import Examination
import HostAccess
import Localization
import Nodes
import Platform
import RepairExecution
import RepairPlanning
import Reports
import RuleLoading
import Samples

/// Examinations as the commands run them, which Ctrl-C can interrupt.
struct ExaminationRun {
    var access: ClusterAccess
    var book = RuleBook()
    var examinesHost = true
    /// See `Examination.lost`.
    var lost: Set<NodeName>?
    /// The members that each scan of a repair examines, even while no running node lists them.
    var knownMembers: Set<Endpoint> = []
    let memory = ScanMemory.persistent()
    /// Set for a command that plans repairs, and therefore compares the datasets that replication IDs don't relate.
    var comparer: DatasetComparer?
    /// What may confirm a comparison that changes a setting; nil in a dry run.
    var comparisonConsent: (policy: ConfirmationPolicy, style: TerminalStyle)?
    /// Whether the examinations include the leases of drained nodes.
    var readsLeases = false
    /// Set if the examinations include the sizes of the slots.
    var census: SlotCensus?

    /// Makes the examinations include what a plan needs besides the findings.
    ///
    /// - Parameter confirmation: nil for a dry run, which only reads.
    mutating func prepareForPlanning(applyingWith confirmation: ConfirmationPolicy?, flags: ReportFlags) {
        comparer = DatasetComparer(startsServers: confirmation != nil)
        comparisonConsent = confirmation.map { ($0, ReportWriter(flags: flags).style) }
        readsLeases = true
    }

    /// Examines a running cluster.
    ///
    /// - Parameter isOnlyForPlan: whether the result is neither reported nor saved, and so needs no command rates.
    func examine(_ seeds: [Endpoint], isOnlyForPlan: Bool = false) async throws -> Examination {
        var sources = sources(seeds)
        sources.awaitedRates = isOnlyForPlan ? .errors : .errorsAndCommands
        sources.memory = memory
        return try await examine(sources, isInterruptible: true) { try await Self.examine($0, with: book) }
    }

    /// Like `examine`, but during a repair, which handles interruptions itself.
    func rescan(_ seeds: [Endpoint], settling: Settling = .awaited) async throws -> Examination {
        var sources = sources(seeds)
        sources.memory = memory
        sources.settling = settling
        return try await examine(sources, isInterruptible: false) { sources in
            let examination = try await book.examiner.examine(sources) { Output.progress($0) }
            try AnswerCheck.require(in: examination)
            return examination
        }
    }

    /// Scans, and scans again if a comparison of datasets has given the rules and the planner new facts.
    ///
    /// - Parameter isInterruptible: whether Ctrl-C during a comparison ends the command.
    private func examine(_ given: Sources, isInterruptible: Bool, scan: (Sources) async throws -> Examination)
        async throws -> Examination
    {
        func scanWithResults() async throws -> Examination {
            var sources = given
            sources.comparisons = await comparer?.results ?? []
            var examination = try await scan(sources)
            examination.lost = lost
            examination.hasComparedDatasets = comparer != nil
            if let census, !InterruptHandler.wasInterrupted {
                if await census.isPending { Output.progress(Language.current.localized("measuring the slots")) }
                examination.slotSizes = await census.sizes(in: examination, access: access)
            }
            guard readsLeases else { return examination }
            let leases = await Leases(in: examination, access: access).asScanned()
            examination.leasedNodes = leases.leased
            examination.nodesLeasedByOthers = leases.leasedByOthers
            examination.nodesWithUnknownLease = leases.refusing.union(leases.silent)
            return examination
        }
        var examination = try await scanWithResults()
        guard let comparer, !InterruptHandler.wasInterrupted else { return examination }

        if try await compare(in: examination, with: comparer, isInterruptible: isInterruptible) {
            examination = try await scanWithResults()
        }
        if let (policy, style) = comparisonConsent, isInterruptible || policy.skipsPrompt {
            let (labels, target) = (examination.diagnosis.labels, examination.targets.first)
            let isConfirmed = await comparer.requestSettings {
                ComparisonStep($0, labels: labels, style: style).confirm(with: policy, target: target)
            }
            // The servers may have changed during a prompt.
            if isConfirmed { return try await examine(given, isInterruptible: isInterruptible, scan: scan) }
        }
        examination.unmetComparisonNeeds = await comparer.unmetNeeds
        examination.hasComparedDatasets = examination.unmetComparisonNeeds.isEmpty
        return examination
    }

    /// Returns whether there are new results.
    private func compare(in examination: Examination, with comparer: DatasetComparer, isInterruptible: Bool)
        async throws -> Bool
    {
        let line = ProgressLine()
        let work = Task { [access] in await comparer.compare(in: examination, access: access, progress: line.show) }
        let interrupt = isInterruptible ? InterruptHandler { work.cancel() } : nil
        let hasNewResults = await withTaskCancellationHandler {
            await work.value
        } onCancel: {
            work.cancel()
        }
        interrupt?.end()
        line.end()
        if isInterruptible, InterruptHandler.wasInterrupted { throw ExitCode(ExitStatus.interrupted.rawValue) }
        return hasNewResults
    }

    func sources(_ seeds: [Endpoint]) -> Sources {
        var sources = Sources(seeds: seeds, access: access)
        sources.examinesHost = examinesHost
        sources.history = EarlierRuns.serverHistory(examinesHost: examinesHost)
        sources.history.lostNodes.knownMembers = knownMembers
        return sources
    }

    /// Examines the given sources.
    ///
    /// - Parameter allowsUnreachable: whether to return a result instead of throwing when no seed can be examined.
    static func examine(_ sources: Sources, with book: RuleBook, allowsUnreachable: Bool = false) async throws
        -> Examination
    {
        ProcessTuning.prepareSQLite(for: book)
        Heap.configureForScan()
        if sources.seeds.isEmpty {
            // Reading files is quick, so Ctrl-C may simply end the command.
            let examination = try await book.examiner.examine(sources)
            EarlierRuns.recordFiles(of: examination)
            return examination
        }
        let examination = try await examineNodes(sources, with: book.examiner, keepsTargets: allowsUnreachable)
        if !allowsUnreachable { try AnswerCheck.require(in: examination) }
        return examination
    }

    /// Examines running nodes, and adds what earlier repairs have recorded; after Ctrl-C, the result is partial.
    ///
    /// - Parameter keepsTargets: whether targets that are down remain seeds when nodes of the last scan are tried.
    private static func examineNodes(_ given: Sources, with examiner: Examiner, keepsTargets: Bool) async throws
        -> Examination
    {
        let earlier = EarlierRuns()
        let sources = earlier.completing(given, keepsTargets: keepsTargets)
        let lost = earlier.lostNodes(near: sources)
        let work = Task { try await examine(sources, lookingFor: lost, with: examiner) }
        let interrupt = InterruptHandler { work.cancel() }
        defer { interrupt.end() }

        var examination = try await work.value
        await earlier.exchangeRecords(with: &examination, of: sources)
        return examination
    }

    /// Examines running nodes, and includes the servers that were declared lost if they run as masters with data again.
    private static func examine(_ given: Sources, lookingFor lost: Set<Endpoint>, with examiner: Examiner) async throws
        -> Examination
    {
        async let masters = LiveCollector.mastersWithData(among: lost, access: given.access)
        let examination = try await examiner.examine(given) { Output.progress($0) }
        let returned = await masters.subtracting(examination.sample.nodes.flatMap(\.clientEndpoints))
        guard !returned.isEmpty, !Task.isCancelled else { return examination }
        var sources = given
        sources.history.lostNodes.knownMembers.formUnion(returned)
        return try await examiner.examine(sources) { Output.progress($0) }
    }
}

extension ExaminationRun {
    /// Connects to a cluster; the commands that an examination prints will select the same rules and hosts.
    init(_ cluster: ClusterOptions, book: RuleBook, rules: RuleFlags) async throws {
        try book.requireAllBlockers()
        var access = try await cluster.connect().access
        access.commandLine.scopeOptions.insert(contentsOf: rules.arguments, at: 0)
        self.init(access: access, book: book, examinesHost: cluster.examinesHost)
    }

    /// The nodes that the operator has named, or else the containers of the platform.
    func seeds(of cluster: ClusterOptions) -> [Endpoint] {
        cluster.namedNodes.isEmpty ? access.containers?.seeds ?? [] : cluster.namedNodes
    }
}
