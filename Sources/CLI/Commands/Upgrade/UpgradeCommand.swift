import ArgumentParser
import ClusterModel
import Diagnosis
import Examination
import Hosts
import Nodes
import RepairPlanning
import Reports
import RuleFormat
import RuleLoading
import Samples

struct UpgradeCommand: ResultCommand, ClusterFlags {
    static let configuration = CommandConfiguration(
        commandName: "upgrade",
        abstract: "Plan an upgrade: incompatibilities, restart order and rollback.",
        discussion: """
              rcdoctor upgrade 10.0.0.11:7000 --to valkey-9.1
              rcdoctor upgrade 10.0.0.11:7000 --to redis-8.2.3 --ssh
              rcdoctor upgrade night.rcd --to valkey-9.1      from a snapshot

            Prints the steps for you to follow, and makes no changes. Between steps, run
            it again to see the remaining steps. With --ssh, it also reads the config
            files on remote hosts. To roll back, specify the old version with --to.

            Exit status: 0 ready to upgrade, 1 incompatibilities or existing problems,
            66 unreadable file, 69 no target reachable, 77 wrong password.
            """
    )

    @OptionGroup(title: "Connection") var connection: ConnectionFlags

    @Option(help: ArgumentHelp("The new version, such as valkey-9.1 or redis-8.2.3.", valueName: "version"))
    var to: String

    @Option(
        name: .customLong("program"),
        help: ArgumentHelp(
            "Path of the new server binary on the hosts, if it differs from the current path.",
            valueName: "path"
        )
    )
    var executable: String?

    @OptionGroup var output: OutputFlags<BasicFormat>

    @Flag(name: .shortAndLong, help: "Show all evidence.")
    var verbose = false

    @OptionGroup var languageFlags: LanguageFlags
    @OptionGroup(title: "Rules") var ruleFlags: RuleFlags
    @OptionGroup(title: "Containers") var containerFlags: ContainerFlags
    @OptionGroup(title: "Hosts") var hostFlags: HostFlags

    @Argument(help: ArgumentHelp("A node, or a snapshot.", valueName: "target"), completion: Completions.snapshot)
    var targets: [String] = []

    func run() async throws {
        guard let target = UpgradeTarget(to) else {
            throw CommandError(.usage, "--to \(to): expected a server and version, such as valkey-9.1 or redis-8.2.3")
        }
        var sources = try await sources()
        sources.upgrade = target
        let book = try RuleBook(ruleFlags, language: languageFlags.language)
        try book.requireAllBlockers()
        let examination = try await ExaminationRun.examine(sources, with: book)
        var report = try Report(examination)
        report.language = languageFlags.language
        let plan = UpgradePlanner.plan(to: target, executable: executable, in: examination)
        switch output.format {
        case .json: Output.result(try UpgradeJSON.data(report, plan: plan))
        case .terminal:
            // The next step of the scan is not printed, so the problems must show their advice.
            report.nextStep = nil
            let style = languageFlags.style()
            Output.result(UpgradeReport(report: report, plan: plan, style: style, verbose: verbose).text)
        }
        if plan.isBlocked || examination.diagnosis.unmutedFindings.contains(where: { $0.severity >= .error }) {
            throw ExitCode(ExitStatus.findings.rawValue)
        }
    }

    private func sources() async throws -> Sources {
        if !targets.contains(where: isClusterName), let snapshot = try SavedScan.load(from: targets) {
            return Sources(snapshot)
        }
        let cluster = try ClusterOptions(targets, flags: self)
        let (seeds, access) = try await cluster.connect()
        guard !seeds.isEmpty else {
            throw CommandError(.usage, "specify a node or a snapshot: rcdoctor upgrade 127.0.0.1:9001 --to \(to)")
        }
        var sources = Sources(seeds: seeds, access: access)
        sources.examinesHost = cluster.examinesHost
        sources.access.commandLine.scopeOptions.insert(contentsOf: ruleFlags.arguments, at: 0)
        sources.history.knownServers = ScanStore.knownServers
        // The steps use redis-cli or valkey-cli, whichever is installed.
        sources.tools = ToolCollector()
        return sources
    }
}
