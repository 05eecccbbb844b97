import ArgumentParser
import ClusterModel
import Nodes
import Reports
import Rules
import Samples

struct StatusCommand: ResultCommand, ClusterFlags {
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
    @OptionGroup(visibility: .hidden) var hostFlags: HostFlags
    @OptionGroup var output: OutputFlags<BasicFormat>
    @OptionGroup var languageFlags: LanguageFlags

    @Option(help: ArgumentHelp("Use colour: auto, always, never.", valueName: "when"))
    var color: ReportFlags.Color = .auto

    @Argument(help: ArgumentHelp("A node, or the name of a cluster.", valueName: "target"))
    var targets: [String] = []

    func run() async throws {
        var cluster = try ClusterOptions(targets, flags: self)
        if !cluster.hasTarget { cluster = try ClusterOptions(defaultFor: self) }
        let (seeds, access) = try await cluster.connect()
        let table = try await Self.table(seeds: seeds, access: access)
        switch output.format {
        case .json: Output.result(try JSONReport.data(table.statusJSON(toolVersion: Version.text)))
        case .terminal:
            let nodes = cluster.namedNodes.map { $0.port == 0 ? $0.host : "\($0)" }
            let scan = access.commandLine.command("scan", arguments: nodes.map(Shell.path))
            Output.result(table.statusText(style: languageFlags.style(color: color), scanCommand: scan))
        }
    }

    /// Queries the nodes; throws `CommandError` if no node responds.
    static func table(seeds: [Endpoint], access: ClusterAccess) async throws -> NodeTable {
        let sample = try await NodeSurvey.sample(seeds, access: access) { await $0.overview($1) }
        return NodeTable(sample, labels: NodeLabels(pods: access.containerNames(in: sample)))
    }
}
