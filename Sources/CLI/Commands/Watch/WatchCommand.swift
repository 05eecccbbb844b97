import ArgumentParser
import Capture
import ClusterModel
import Deployment
import Examination
import Foundation
import History
import HostAccess
import Nodes
import Platform
import Reports
import RuleFormat
import RuleLoading
import Watch

struct WatchCommand: AsyncParsableCommand, ClusterFlags {
    static let configuration = CommandConfiguration(
        commandName: "watch",
        abstract: "Scan a cluster continuously and report problems and changes.",
        discussion: """
              rcdoctor watch 10.0.0.11:7000
              rcdoctor watch 10.0.0.11:7000 --listen 127.0.0.1:9188
              rcdoctor watch 10.0.0.11:7000 --alertmanager http://127.0.0.1:9093
              rcdoctor watch --clusters clusters.yaml --every 30s
              rcdoctor history            show the recorded events

            Prints a line when a problem or an outage begins or ends, and when a role,
            slot owner, member or setting changes. Piped output is JSON lines.
            Scans run more often while there is a problem. If a node stalls, is busy
            or grows quickly, rcdoctor measures its load to find the cause.

            With --clusters and no target, all clusters in the file are watched.
            -o appends the events to a file.

            Ctrl-C or SIGTERM stops it, with exit status 0.
            """
    )

    @Option(help: ArgumentHelp("Interval between scans, for example 10s or 1m.", valueName: "duration"))
    var every: TimeSpan = TimeSpan(seconds: 10)

    @OptionGroup var output: OutputFlags<BasicFormat>

    @Flag(help: "Do not record a history.")
    var noHistory = false

    @Option(
        help: ArgumentHelp(
            "Buffer traffic for this long, and save it when a critical problem begins (requires root or CAP_NET_RAW).",
            valueName: "duration"
        )
    )
    var capture: TimeSpan?

    @Flag(help: "Include key and client names in measurements and in the history.")
    var includeUserData = false

    @OptionGroup(title: "Serving") var serving: ServingFlags
    @OptionGroup(title: "Connection") var connection: ConnectionFlags
    @OptionGroup(title: "Containers") var containerFlags: ContainerFlags
    @OptionGroup(title: "Hosts") var hostFlags: HostFlags
    @OptionGroup(title: "Rules") var ruleFlags: RuleFlags
    @OptionGroup var languageFlags: LanguageFlags

    @Argument(help: ArgumentHelp("Nodes to start from, or the name of a cluster.", valueName: "target"))
    var targets: [String] = []

    func validate() throws {
        guard let capture else { return }
        if noHistory {
            throw ValidationError("--capture needs the history, where it stores the packets. Remove --no-history")
        }
        if capture.seconds < every.seconds {
            throw ValidationError(
                """
                --capture must be at least as long as --every, or the saved packets would miss the beginning of a \
                problem
                """
            )
        }
    }

    func run() async throws {
        guard let path = output.file else { return try await watch() }
        try ReportFile.requireReplaceable(path)
        let file: CInt
        do {
            file = try SafeFile.open(path, flags: O_WRONLY | O_CREAT | O_APPEND)
        } catch {
            throw CommandError(.internalError, "cannot append to \(path): \(SystemReason.of(error))")
        }
        defer { close(file) }
        try await Output.$streams.withValue((file, Output.streams.errors)) { try await watch() }
    }

    private func watch() async throws {
        let clusters = try await watchedClusters()
        let book = try RuleBook(ruleFlags, language: languageFlags.language)
        let symptoms = try SymptomBook(ruleFlags)
        let histories = try noHistory ? nil : HistoryCommand.directory(create: true)
        let style = languageFlags.style()
        let isJSON = (output.requestedFormat ?? (isatty(Output.streams.result) == 1 ? .terminal : .json)) == .json
        let screen = WatchScreen(style: style, isJSON: isJSON, isSingleCluster: clusters.count == 1)
        let site = try site(clusters, examiner: book.examiner)
        let server = try await server()
        let hook = serving.onChange.map { ChangeHook($0, reportFailure: Self.printWarning) }
        let jobs = try clusters.enumerated().map { index, cluster in
            let plan = try plan(cluster, book: book, symptoms: symptoms, style: style, histories: histories)
            let alerts = try serving.alertmanager.withoutDuplicates.map {
                try Alertmanager($0, cluster: cluster.name, reportFailure: Self.printWarning)
            }
            // Spread the clusters evenly over the scan interval.
            let delay = plan.every * index / clusters.count
            return Job(name: cluster.name, seeds: cluster.seeds, plan: plan, alerts: alerts, delay: delay)
        }

        let work = Task {
            await withDiscardingTaskGroup { group in
                if let server, let site { group.addTask { await server.run(site.response) } }
                for job in jobs { group.addTask { await job.run(screen, site: site, hook: hook) } }
            }
        }
        let interrupt = InterruptHandler { work.cancel() }
        await work.value
        interrupt.end()
        screen.end()
    }

    /// The watch of one cluster, with its reports and alerts.
    private struct Job {
        let name: String
        let seeds: [Endpoint]
        let plan: Watch.Plan
        let alerts: [Alertmanager]
        let delay: Duration

        func run(_ screen: WatchScreen, site: WatchSite?, hook: ChangeHook?) async {
            var watch = Watch(plan)
            var pause = delay
            var recordedMembers: [String]?
            // As a child task, a running hook ends with the watch.
            await withDiscardingTaskGroup { hooks in
                hooks.addTask { [outages = watch.outageEvents] in await announce(outages, on: screen, hook: hook) }
                while await plan.clock.wait(for: pause), let round = await watch.scan() {
                    let events = round.events.filter { $0.outage == nil }
                    if recordedMembers?.isEmpty != false {
                        let members = round.nodes?.nodes.flatMap { [$0.address, $0.listedID].compactMap(\.self) } ?? []
                        if members != recordedMembers { RecentClusters.record(seeds, members: members) }
                        recordedMembers = members
                    }
                    screen.show(events, of: name)
                    screen.showStatus(after: round, of: name)
                    site?.consume(round, of: name, history: watch.history)
                    for receiver in alerts { Task { await receiver.consume(round) } }
                    if let hook, !events.isEmpty { hooks.addTask { await hook.consume(events) } }
                    pause = round.pause
                }
            }
            if let failure = watch.end() { WatchCommand.printWarning(failure) }
        }

        private func announce(_ outages: AsyncStream<Event>, on screen: WatchScreen, hook: ChangeHook?) async {
            await withDiscardingTaskGroup { hooks in
                for await event in outages {
                    screen.show([event], of: name)
                    if let hook { hooks.addTask { await hook.consume([event]) } }
                }
            }
        }
    }

    private struct WatchedCluster {
        let name: String
        let options: ClusterOptions
        let seeds: [Endpoint]
        let access: ClusterAccess
    }

    private func watchedClusters() async throws -> [WatchedCluster] {
        let typedPassword = try connection.typedPassword()
        var clusters: [WatchedCluster] = []
        for options in try clusterOptions() {
            let (seeds, access) = try await options.connect(typedPassword: typedPassword)
            guard let firstSeed = seeds.first else {
                throw CommandError(.usage, "specify a node of the cluster: rcdoctor watch 127.0.0.1:9001")
            }
            let name = options.entry?.name ?? access.containers?.name ?? firstSeed.description
            clusters.append(WatchedCluster(name: name, options: options, seeds: seeds, access: access))
        }
        return clusters
    }

    /// The cluster of the targets, or else all clusters in the file of `--clusters`.
    private func clusterOptions() throws -> [ClusterOptions] {
        guard let file = connection.clusters, try NamedCluster.find(targets, in: file) == nil else {
            return [try ClusterOptions(targets, flags: self)]
        }
        guard targets.isEmpty, !containerFlags.isGiven else {
            throw CommandError(.usage, "use --clusters or nodes, not both")
        }
        return try NamedCluster.read(file).map { try ClusterOptions(listed: $0, flags: self) }
    }

    /// Returns a function that reads the credential files again, without a prompt and without warnings.
    ///
    /// Nil if a password comes from a pipe or a terminal, where a second read could block the watch.
    private func credentialReader(of cluster: WatchedCluster) -> (@Sendable () throws -> ClusterAccess)? {
        let options = cluster.options
        let files = [options.connection.passwordFile, options.connection.sentinelPasswordFile].compactMap(\.self)
        guard files.allSatisfy(FileTree().isFile) else { return nil }
        return { [password = cluster.access.password] in
            try Output.$streams.withValue((Output.streams.result, -1)) {
                try options.readCredentials(typedPassword: password)
            }
        }
    }

    private func plan(
        _ cluster: WatchedCluster,
        book: RuleBook,
        symptoms: SymptomBook,
        style: TerminalStyle,
        histories: HistoryDirectory?
    ) throws -> Watch.Plan {
        var access = cluster.access
        let every = Duration.milliseconds(Int(every.seconds * 1000))
        // A hung node must not stretch a scan beyond the interval, which would delay other events.
        if cluster.options.connection.requestedTimeout == nil, access.containers == nil {
            access.timeout = min(access.timeout, max(.seconds(1), every))
        }
        ProcessTuning.prepareSQLite(for: book)
        let run = ExaminationRun(access: access, book: book, examinesHost: cluster.options.examinesHost)
        var plan = Watch.Plan(
            sources: { run.sources(cluster.seeds) },
            examiner: book.examiner,
            symptoms: symptoms,
            report: { try Report($0) },
            every: every,
            style: style,
            histories: histories
        )
        plan.readCredentials = credentialReader(of: cluster)
        plan.includesUserData = includeUserData
        plan.packets = try capture.map { try packets(of: cluster, seconds: $0.seconds) }
        return plan
    }

    private func packets(of cluster: WatchedCluster, seconds: Double) throws -> PacketRing {
        do {
            return try PacketRing(
                interface: TrafficFlags.interface(to: cluster.seeds),
                seconds: seconds,
                ports: Set(cluster.seeds.flatMap { [$0.port, $0.port + NodePorts.busOffset] })
            )
        } catch {
            throw CommandError(.unreadableInput, "--capture: \(error)")
        }
    }

    private func site(_ clusters: [WatchedCluster], examiner: Examiner) throws -> WatchSite? {
        guard let address = try serving.address() else { return nil }
        return WatchSite(
            clusters: clusters.map(\.name),
            token: address.token,
            every: .milliseconds(Int(every.seconds * 1000)),
            language: languageFlags.language,
            reevaluate: { try Report(try await examiner.examine($0)) }
        )
    }

    private func server() async throws -> HTTPServer? {
        guard let (endpoint, _) = try serving.address() else { return nil }
        do {
            let server = try await HTTPServer(host: endpoint.host, port: endpoint.port)
            Output.error("live page: http://\(Endpoint(host: endpoint.host, port: server.port))/")
            return server
        } catch {
            throw CommandError(.usage, "--listen \(endpoint): \(error)")
        }
    }

    @Sendable private static func printWarning(_ message: String) { Output.error("rcdoctor: \(message)") }
}
