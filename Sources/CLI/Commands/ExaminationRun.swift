import ArgumentParser
import CSQLite
import ClusterModel
import Diagnosis
import Examination
import Facts
import Foundation
import HostAccess
import Hosts
import Localization
import Nodes
import Platform
import RepairExecution
import RuleFormat
import RuleLoading

/// Examinations as the commands run them: interruptible, with the exit codes for targets that can't be reached.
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
    /// Whether the examinations include the leases of drained nodes.
    var readsLeases = false

    /// Makes the examinations include what a plan needs besides the findings.
    mutating func prepareForPlanning() {
        comparer = DatasetComparer()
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
            try Self.requireAnswer(examination)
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
            guard readsLeases else { return examination }
            let leases = await Leases(in: examination, access: access).asScanned()
            examination.leasedNodes = leases.leased
            examination.nodesWithUnknownLease = leases.refusing.union(leases.silent)
            return examination
        }
        let examination = try await scanWithResults()
        guard let comparer, !InterruptHandler.wasInterrupted else { return examination }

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
        return hasNewResults ? try await scanWithResults() : examination
    }

    func sources(_ seeds: [Endpoint]) -> Sources {
        var sources = Sources(seeds: seeds, access: access)
        sources.examinesHost = examinesHost
        sources.history = Self.savedHistory(examinesHost: examinesHost)
        sources.history.lostNodes.knownMembers = knownMembers
        return sources
    }

    /// What the saved scans and the histories of watches have recorded about servers.
    static func savedHistory(examinesHost: Bool) -> ServerHistory {
        var history = ServerHistory()
        history.knownServers = ScanStore.knownServers
        history.recordedGroups = ScanStore.recordedGroups
        history.restores = RepairHistory().completedRestores
        history.lostNodes = ScanStore.lostNodes(alsoOnThisHost: examinesHost, watched: HistoryCommand.addresses)
        return history
    }

    /// Disables SQLite's memory statistics, whose global lock costs parallel rules a seventh of a scan.
    ///
    /// Only untrusted rules and snapshots need the statistics, for their budget. Has no effect once SQLite is in use.
    static func prepareSQLite(for book: RuleBook) {
        let hasCustomRules = book.rules.contains(where: \.isCustom)
        if Program.ownsProcess, !hasCustomRules { sqlite_disable_memory_statistics() }
    }

    /// Examines the given sources.
    ///
    /// - Parameter allowsUnreachable: whether to return a result instead of throwing when no seed can be examined.
    static func examine(_ sources: Sources, with book: RuleBook, allowsUnreachable: Bool = false) async throws
        -> Examination
    {
        prepareSQLite(for: book)
        Heap.configureForScan()
        if sources.seeds.isEmpty { return try await examineWithoutNodes(sources, with: book.examiner) }

        let examination = try await examineNodes(sources, with: book.examiner, keepsTargets: allowsUnreachable)
        if !allowsUnreachable { try requireAnswer(examination) }
        return examination
    }

    /// Examines inputs without running nodes; reading files is quick, so Ctrl-C may simply end the command.
    private static func examineWithoutNodes(_ sources: Sources, with examiner: Examiner) async throws -> Examination {
        let examination = try await examiner.examine(sources)
        if examination.kind == .files, examination.snapshot == nil {
            // The configured addresses connect the files with a later scan of their running servers.
            let configFiles = examination.diagnosis.collection.filter { $0.collector == .configFile }
            let configuredAddresses = configFiles.map(\.node.text)
            RecentClusters.record(examination.targets + configuredAddresses)
        }
        return examination
    }

    /// Examines running nodes, and adds what earlier repairs have recorded; after Ctrl-C, the result is partial.
    ///
    /// - Parameter keepsTargets: whether targets that are down remain seeds when nodes of the last scan are tried.
    private static func examineNodes(_ given: Sources, with examiner: Examiner, keepsTargets: Bool) async throws
        -> Examination
    {
        let repairs = RepairHistory()
        var sources = given
        if sources.memory == nil { sources.memory = .persistent() }
        sources.history.lostNodes.knownMembers.formUnion(repairs.handoverMembers(near: sources.seeds))
        sources.history.fallback = .lastScan(
            neighbors: ScanStore.neighbours(of:),
            keepsTargets: keepsTargets,
            announce: announceFallback
        )
        // The addresses of containers are reassigned.
        let lost = sources.access.containers == nil ? repairs.recentlyLost(near: sources.seeds) : []
        let work = Task { [sources] in try await examine(sources, lookingFor: lost, with: examiner) }
        let interrupt = InterruptHandler { work.cancel() }
        defer { interrupt.end() }

        var examination = try await work.value
        RecentClusters.record(sources.seeds, nodes: examination.sample.nodes)
        repairs.add(to: &examination)
        await BackupRecords().add(to: &examination, access: sources.access)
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

    private static func announceFallback(failed: [NodeSample], others: [Endpoint]) {
        let addresses = others.map(\.description).joined(separator: " ")
        let fallback = Language.current.localized("Trying other nodes from the last scan: ") + addresses
        Output.error("rcdoctor: " + FailedTargets.reasons(failed) + FailedTargets.newLine + fallback)
    }

    /// Exits with 69 or 77 if no node could be examined at all, with 130 if interrupted first.
    static func requireAnswer(_ examination: Examination) throws {
        try requireAnswer(
            examination.sample.nodes,
            hasResult: examination.hasResult,
            arguments: examination.sample.commandLine
        )
    }

    /// Throws if there is nothing to report, or if the seeds belong to two complete clusters with no member in common.
    static func requireAnswer(_ nodes: [NodeSample], hasResult: Bool, arguments: ConnectionArguments) throws {
        if let (first, other) = nodes.seedsOfSeparateClusters {
            throw CommandError(
                .usage,
                localized:
                    """
                    \(first.name) and \(other.name) belong to different clusters. Specify the nodes of one cluster at \
                    a time.
                    """
            )
        }
        if !hasResult { throw FailedTargets(nodes: nodes, arguments: arguments).error }
    }

    /// Queries the nodes without evaluating rules; throws `CommandError` if no node responds.
    static func sample(
        _ seeds: [Endpoint],
        access: ClusterAccess,
        query: (LiveCollector, [Endpoint]) async -> LiveSample
    )
        async throws -> LiveSample
    {
        var collector = LiveCollector(access: access)
        if access.containers == nil { collector.lostNodes.lastScan = ScanStore.addresses }
        var sample = await query(collector, seeds)
        // A refused connection fails at once, so there is time to query the other nodes of the last scan.
        if access.containers == nil, sample.nodes.allSatisfy({ $0.state == .refused }) {
            sample = await query(collector, seeds + ScanStore.neighbours(of: seeds).prefix(3))
        }
        RecentClusters.record(seeds, nodes: sample.nodes)
        let hasResult = sample.nodes.contains { $0.isExamined && $0.state != .unresponsive }
        try requireAnswer(sample.nodes, hasResult: hasResult, arguments: access.commandLine)
        return sample
    }
}

extension ExaminationRun {
    /// Connects to a cluster; the commands that an examination prints will select the same rules and hosts.
    init(_ cluster: ClusterOptions, book: RuleBook, rules: RuleFlags) async throws {
        var access = try await cluster.connect().access
        access.commandLine.scopeOptions.insert(contentsOf: rules.arguments, at: 0)
        self.init(access: access, book: book, examinesHost: cluster.examinesHost)
    }

    /// The nodes that the operator has named, or else the containers of the platform.
    func seeds(of cluster: ClusterOptions) -> [Endpoint] {
        cluster.namedNodes.isEmpty ? access.containers?.seeds ?? [] : cluster.namedNodes
    }
}

extension ClusterAccess {
    /// The name of each node's pod or container, keyed by address.
    func containerNames(in sample: LiveSample) -> [String: String] {
        sample.nodes.reduce(into: [:]) { $0[$1.name.text] = containers?.container(of: $1)?.name }
    }
}
