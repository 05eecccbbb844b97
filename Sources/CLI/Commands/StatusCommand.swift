import ArgumentParser
import ClusterModel
import Examination
import HostAccess
import Hosts
import Nodes
import Reports
import Rules

struct StatusCommand: ResultCommand {
    static let configuration = CommandConfiguration(
        commandName: "status",
        abstract: "List the nodes: role, state, slots, memory, load and lag.",
        discussion: """
              rcdoctor status 10.0.0.11:7000          a cluster, a server or a Sentinel
              rcdoctor status orders                  a cluster named in clusters.yaml
              rcdoctor status --kubernetes -n cache
              rcdoctor status 10.0.0.11:7000 --json

            Abnormal values are marked with "!". A wider terminal shows more columns.
            No rules are evaluated: use rcdoctor scan to look for problems.

            Exit status: 0 the nodes were listed, whatever their state,
            69 no target reachable, 77 wrong password.
            """
    )

    @OptionGroup(title: "Connection") var connection: ConnectionFlags
    @OptionGroup(title: "Containers") var containerFlags: ContainerFlags
    @OptionGroup var output: OutputFlags<BasicFormat>
    @OptionGroup var languageFlags: LanguageFlags

    @Option(help: ArgumentHelp("Use colour: auto, always, never.", valueName: "when"))
    var color: ReportFlags.Color = .auto

    @Argument(help: ArgumentHelp("A node, or the name of a cluster.", valueName: "target"))
    var targets: [String] = []

    func run() async throws {
        var access = try connection.access(targets)
        let named = try connection.endpoints(targets)
        var seeds = try await containerFlags.configure(&access, named: named)
        if seeds.isEmpty, !containerFlags.isGiven { seeds = [ScanCommand.defaultTarget()] }
        let table = try await Self.table(seeds: seeds, access: access)
        switch output.format {
        case .json: Output.result(try JSONReport.data(table.statusJSON(toolVersion: Version.text)))
        case .terminal:
            let nodes = (containerFlags.isGiven ? named : seeds).map { $0.port == 0 ? $0.host : "\($0)" }
            let scan = access.commandLine.command("scan", arguments: nodes.map(Shell.path))
            Output.result(table.statusText(style: languageFlags.style(color: color), scanCommand: scan))
        }
    }

    /// Queries the nodes; throws `CommandError` if no node responds.
    static func table(seeds: [Endpoint], access: ClusterAccess) async throws -> NodeTable {
        var collector = LiveCollector(access: access)
        if access.containers == nil { collector.lostNodes.lastScan = ScanStore.addresses }
        var sample = await collector.overview(seeds)
        // A refused connection fails at once, so there is time to query the other nodes of the last scan.
        if access.containers == nil, sample.nodes.allSatisfy({ $0.state == .refused }) {
            sample = await collector.overview(seeds + ScanStore.neighbours(of: seeds).prefix(3))
        }
        RecentClusters.record(seeds, nodes: sample.nodes)
        let hasResult = sample.nodes.contains { $0.isExamined && $0.state != .unresponsive }
        try ExaminationRun.requireAnswer(sample.nodes, hasResult: hasResult, arguments: access.commandLine)
        var pods: [String: String] = [:]
        for node in sample.nodes { pods[node.name.text] = access.containers?.container(of: node)?.name }
        return NodeTable(sample, labels: NodeLabels(pods: pods))
    }
}
