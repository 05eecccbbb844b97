import CSQLite
import ClusterModel
import Diagnosis
import Examination
import Facts
import Foundation
import Hosts
import Localization
import Nodes
import RepairExecution
import RepairPlanning
import Reports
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

    /// Examines a running cluster.
    ///
    /// - Parameter isOnlyForPlan: whether the result is neither reported nor saved, and so needs no command rates.
    func examine(_ seeds: [Endpoint], isOnlyForPlan: Bool = false) async throws -> Examination {
        var sources = sources(seeds)
        sources.measuresRates = true
        sources.measuresCommandRate = !isOnlyForPlan
        sources.memory = memory
        var examination = try await Self.examine(sources, with: book)
        examination.lost = lost
        return examination
    }

    /// Like `examine`, but during a repair, which handles interruptions itself.
    func rescan(_ seeds: [Endpoint], settling: Settling = .awaited) async throws -> Examination {
        var sources = sources(seeds)
        sources.memory = memory
        sources.settling = settling
        var examination = try await book.examiner.examine(sources) { Output.progress($0) }
        examination.lost = lost
        try Self.requireAnswer(examination)
        return examination
    }

    func sources(_ seeds: [Endpoint]) -> Sources {
        var sources = Sources(seeds: seeds, access: access)
        sources.examinesHost = examinesHost
        sources.knownServers = ScanStore.knownServers
        sources.recordedGroups = ScanStore.recordedGroups
        sources.lostNodes = ScanStore.lostNodes(alsoOnThisHost: examinesHost, watched: HistoryCommand.addresses)
        sources.lostNodes.knownMembers = knownMembers
        return sources
    }

    /// Disables SQLite's memory statistics, whose global lock costs parallel rules a seventh of a scan.
    ///
    /// Only untrusted rules and snapshots need the statistics, for their budget. Has no effect once SQLite is in use.
    static func prepareSQLite(for book: RuleBook) {
        if Program.ownsProcess, !book.rules.contains(where: \.isCustom) { sqlite_disable_memory_statistics() }
    }

    /// Examines the given sources.
    ///
    /// - Parameter allowsUnreachable: whether to return a result instead of throwing when no seed can be examined.
    static func examine(_ sources: Sources, with book: RuleBook, allowsUnreachable: Bool = false) async throws
        -> Examination
    {
        prepareSQLite(for: book)
        // Keep freed memory for the next reply or query: fresh pages cost a tenth of a scan.
        mallopt(M_TRIM_THRESHOLD, 16 << 20)
        // The store of a large cluster is one block, which grows without a copy once it is mapped.
        mallopt(M_MMAP_THRESHOLD, 2 << 20)
        let examiner = book.examiner
        // Reading files is quick, so Ctrl-C may simply end the command.
        guard !sources.seeds.isEmpty else {
            let examination = try await examiner.examine(sources)
            if examination.kind == .files, examination.snapshot == nil {
                // The configured addresses connect the files with a later scan of their running servers.
                let servers = examination.diagnosis.collection.filter { $0.collector == .configFile }.map(\.node.text)
                RecentClusters.record(examination.targets + servers)
            }
            return examination
        }
        let memory = sources.memory ?? .persistent()
        let search = MemberSearch {
            ScanStore.neighbours(of: $0)
        } scan: { sources in
            var sources = sources
            sources.memory = memory
            return try await examiner.examine(sources) { Output.progress($0) }
        }
        let history = RepairHistory()
        var widened = sources
        widened.lostNodes.knownMembers.formUnion(history.handoverMembers(near: sources.seeds))
        let work = Task { [widened] in
            try await search.examine(widened, keepsSeeds: allowsUnreachable) { failed, others in
                Output.error(
                    "rcdoctor: \(reasons(failed))\n          "
                        + Language.current.localized("Trying other nodes from the last scan: ")
                        + others.map(\.description).joined(separator: " ")
                )
            }
        }
        let interrupt = InterruptHandler { work.cancel() }
        defer { interrupt.end() }
        var examination = try await work.value
        RecentClusters.record(sources.seeds, nodes: examination.sample.nodes)
        history.add(to: &examination)
        await BackupRecords().add(to: &examination, access: sources.access)
        if !allowsUnreachable { try requireAnswer(examination) }
        return examination
    }

    /// Throws a usage error if the seeds belong to two complete clusters with no member in common.
    private static func requireOneCluster(_ nodes: [NodeSample]) throws {
        if let (first, other) = MemberSearch.seedsOfSeparateClusters(in: nodes) {
            throw CommandError(
                .usage,
                localized:
                    """
                    \(first.name) and \(other.name) belong to different clusters. Specify the nodes of one cluster at \
                    a time.
                    """
            )
        }
    }

    private static func reasons(_ nodes: [NodeSample]) -> String {
        nodes.map(reason).joined(separator: "\n          ")
    }

    /// Describes why a node failed and what to do; common reasons are localized, and other errors are quoted verbatim.
    private static func reason(_ node: NodeSample) -> String {
        let language = Language.current
        return switch node.state {
        case .refused where node.endpoint.port != 0:
            language.localized("\(node.name) refuses connections. Check the port, and that the server is running.")
        case .wrongPassword: language.localized("\(node.name) rejected the password: \(node.detail ?? "WRONGPASS")")
        // The original English errors have more detail, such as the duration of a timeout.
        case _ where language == .english: node.failure
        case .timedOut: language.localized("Connecting to \(node.name) timed out. Check the host and the firewall.")
        case .unreachable: language.localized("There is no route to \(node.name). Check the address and the network.")
        case .unresolvable:
            language.localized(
                "The hostname of \(node.name) does not resolve. Correct the name, or use the IP address."
            )
        default: node.failure
        }
    }

    private static func passwordHint(for nodes: [NodeSample], arguments: ConnectionArguments) -> String {
        let language = Language.current
        if nodes.contains(where: \.isLockedSentinel) {
            if let file = arguments.sentinelPasswordFile {
                return language.localized("Correct the password in \(file), or name its user with --sentinel-user.")
            }
            return language.localized("Pass the Sentinels' password with --sentinel-password-file FILE.")
        }
        if let file = arguments.passwordFile {
            return language.localized("Correct the password in \(file), or use --askpass.")
        }
        return nodes.contains { $0.state == .wrongPassword }
            ? language.localized("Check the password (REDISCLI_AUTH or --askpass) and the user (--user).")
            : language.localized("Set REDISCLI_AUTH, or use --askpass (and --user).")
    }

    /// How to start stopped servers; nil unless all nodes refuse connections, or if the advice has been followed.
    private static func startAdvice(for nodes: [NodeSample], arguments: ConnectionArguments) -> String? {
        guard nodes.allSatisfy({ $0.state == .refused }) else { return nil }
        let language = Language.current
        let needsShell = !arguments.hasRemoteShell && nodes.contains { !$0.endpoint.isOnlyLocal }
        let seeds = nodes.filter(\.isSeed).map(\.name)
        let options = needsShell ? ["--ssh"] : seeds.flatMap { ["--server-config", ShellWord.quoted("\($0)=FILE")] }
        if Program.subcommand == "fix" {
            guard needsShell || !arguments.allOptions.contains("--server-config") else { return nil }
            return language.localized("To start stopped servers, add \(options.joined(separator: " "))")
        }
        let lead =
            needsShell
            ? language.localized("If all servers are stopped, start them safely over SSH:")
            : language.localized("If all servers are stopped, start them safely. FILE is the server's config file:")
        let command = arguments.command("fix", arguments: seeds.map { ShellWord.quoted($0.text) } + options)
        return "\(lead)\n            \(command)"
    }

    /// Exits with 69 or 77 if no node could be examined at all, with 130 if interrupted first.
    static func requireAnswer(_ examination: Examination) throws {
        try requireAnswer(
            examination.sample.nodes,
            hasResult: examination.hasResult,
            arguments: examination.sample.commandLine
        )
    }

    /// - Parameter hasResult: whether there is something to report.
    static func requireAnswer(_ nodes: [NodeSample], hasResult: Bool, arguments: ConnectionArguments) throws {
        try requireOneCluster(nodes)
        if hasResult { return }
        let message = reasons(nodes)
        if InterruptHandler.wasInterrupted {
            throw CommandError(.interrupted, localized: "interrupted before any node was examined. \(message)")
        }
        let hint = "\n          " + passwordHint(for: nodes, arguments: arguments)
        if nodes.contains(where: { $0.state == .wrongPassword }) {
            throw CommandError(.authentication, message + hint)
        }
        let needingPassword = nodes.filter { $0.state == .noPassword }.map(\.name)
        if !needingPassword.isEmpty {
            let names = Language.current.names(needingPassword)
            throw needingPassword.count == 1
                ? CommandError(.authentication, localized: "\(names) requires a password, and none was given.\(hint)")
                : CommandError(.authentication, localized: "\(names) require a password, and none was given.\(hint)")
        }
        if nodes.contains(where: { $0.state == .noPermission }) {
            throw CommandError(
                .authentication,
                localized:
                    """
                    the ACL user lacks permissions: \(message)\n          Grant them on each node \
                    (replace NAME with the user): \(PermissionsAdvice.line(version: nil))
                    """
            )
        }
        let advice = startAdvice(for: nodes, arguments: arguments).map { "\n          " + $0 } ?? ""
        throw CommandError(
            .unreachable,
            nodes.isEmpty ? "no server was found. Specify one as HOST:PORT" : message + advice
        )
    }
}
