import ArgumentParser
import ClusterModel
import Localization
import Nodes
import Reports
import Rules
import Samples
import UserText

struct GetCommand: ResultCommand, ClusterFlags {
    static let configuration = CommandConfiguration(
        commandName: "get",
        abstract: "Show settings on all nodes, grouped by value.",
        discussion: """
              rcdoctor get 10.0.0.11:7000 maxmemory
              rcdoctor get 10.0.0.11:7000 'repl-*'          a pattern, as for CONFIG GET
              rcdoctor get 10.0.0.11:7000 save,appendonly   several settings

            Shows the values that the servers run with. Passwords are hidden, but are
            grouped like any other value. To change a setting, use rcdoctor set.

            Exit status: 0 all nodes were read, 2 some nodes could not be read,
            64 no setting matches, 69 no target reachable, 77 wrong password.
            """
    )

    @OptionGroup(title: "Connection") var connection: ConnectionFlags
    @OptionGroup(title: "Containers") var containerFlags: ContainerFlags
    @OptionGroup(visibility: .hidden) var hostFlags: HostFlags
    @OptionGroup var output: OutputFlags<BasicFormat>
    @OptionGroup var languageFlags: LanguageFlags

    @Argument(
        help: ArgumentHelp(
            "Any node (omit if an option selects the cluster), followed by the names or patterns of settings.",
            valueName: "target pattern,..."
        )
    )
    var arguments: [String] = []

    func run() async throws {
        let (targets, patterns) = try splitArguments()
        let (seeds, access) = try await ClusterOptions(targets, flags: self).connect()
        let sample = try await NodeSurvey.sample(seeds, access: access) { await $0.survey($1) }
        let labels = NodeLabels(pods: access.containerNames(in: sample))
        let settings = SettingComparison(sample.nodes, matching: patterns, labels: labels)
        if let pattern = settings.unmatchedPatterns.first {
            let hint = didYouMean(pattern, among: settings.allNames).map { "Did you mean '\($0)'?" }
            throw CommandError(
                .usage,
                "no setting matches '\(pattern)'. \(hint ?? "The pattern '*' lists all settings.")"
            )
        }
        switch output.format {
        case .json: Output.result(try JSONReport.data(settings.json))
        case .terminal: Output.result(settings.text(style: languageFlags.style()))
        }
        if !settings.isComplete { throw ExitCode(ExitStatus.incomplete.rawValue) }
    }

    private func splitArguments() throws -> (targets: [String], patterns: [String]) {
        let usage = "rcdoctor get HOST:PORT PATTERN,..."
        let targets = Array(arguments.dropLast())
        let patterns = arguments.last?.split(separator: ",").map(String.init) ?? []
        guard !patterns.isEmpty, !targets.isEmpty || selectsCluster else {
            throw CommandError(.usage, localized: "an argument is missing. Use: \(usage)")
        }
        // CONFIG GET takes several names, and a shell expands an unquoted pattern to file names.
        guard !targets.dropFirst().contains(where: { Endpoint($0) == nil && Int($0) == nil }) else {
            throw CommandError(.usage, "there are too many arguments. Use commas, and quote patterns: \(usage)")
        }
        return (targets, patterns)
    }
}
