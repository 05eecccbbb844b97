import ArgumentParser
import ClusterModel
import ConfigFiles
import Examination
import Localization
import Nodes
import RuleLoading
import Samples

struct ScanCommand: ReportCommand, SourceFlags {
    static let configuration = CommandConfiguration(
        commandName: "scan",
        abstract: "Examine servers, their files, or pasted output (read-only).",
        discussion: """
              rcdoctor scan localhost                       a server, node or Sentinel
              rcdoctor scan 10.0.0.11:7000                  discovers the other nodes
              rcdoctor scan 127.0.0.1:9001-9006             nodes that have not joined yet
              rcdoctor scan -h 10.0.0.11 -p 7000 --askpass  redis-cli connection options
              rcdoctor scan ./redis-cluster                 config files and their nodes
              rcdoctor scan ./redis-cluster 127.0.0.1:9001  compares files with live nodes
              rcdoctor scan nodes.txt redis.log             pasted replies, logs, archives
              kubectl logs redis-0 | rcdoctor scan -        reads standard input
              rcdoctor scan 10.0.0.11:7000 --pcap FILE      nodes and captured traffic
              rcdoctor scan 10.0.0.11:7000 --ssh            nodes and their hosts
              rcdoctor scan --kubernetes -n cache           pods, through kubectl
              rcdoctor scan --docker shop                   a Compose project
              rcdoctor scan 10.0.0.11:7000 --save night.rcd
              rcdoctor scan night.rcd                       a saved snapshot, offline
              rcdoctor scan 10.0.0.11:7000 --format json

            The word scan is optional before an address. Scanning a directory also
            examines the local servers that run from it, unless you add --no-host.

            Exit status: 0 no errors, 1 errors (see --fail-on), 2 incomplete scan,
            66 unrecognized input, 69 no target reachable, 77 wrong password.
            """
    )

    @OptionGroup(title: "Connection") var connection: ConnectionFlags
    @OptionGroup var local: LocalFlags
    @OptionGroup(title: "Containers") var containerFlags: ContainerFlags
    @OptionGroup(title: "Hosts") var hostFlags: HostFlags
    @OptionGroup(title: "Traffic") var trafficFlags: TrafficFlags
    @OptionGroup(title: "Snapshot") var privacy: PrivacyFlags
    @OptionGroup(title: "Application") var client: ClientFlags
    @OptionGroup(title: "Report") var flags: ReportFlags
    @OptionGroup(title: "Rules") var ruleFlags: RuleFlags

    @Argument(
        help: ArgumentHelp("Nodes, files, directories, or - for standard input.", valueName: "target"),
        completion: .file()
    )
    var targets: [String] = []

    func run() async throws {
        let writesFiles = try !flags.files().isEmpty || flags.save != nil
        if privacy.anonymize, !writesFiles {
            throw CommandError(.usage, "--anonymize applies to files: add --save FILE.rcd or --report FORMAT=FILE")
        }
        let inputs = try await readInputsOrAnswerMessage()
        let book = try RuleBook(ruleFlags, language: flags.languageFlags.language)
        var sources = try await client.adding(to: self.sources(targets, inputs: inputs), flags: ruleFlags)
        sources.access.commandLine.scopeOptions.insert(contentsOf: ruleFlags.arguments, at: 0)
        let examination = try await examine(sources, book: book)
        let writer = ReportWriter(flags: flags)
        try await writer.write(examination, with: book, anonymize: privacy.anonymize)
        try writer.exit(examination.diagnosis)
    }

    /// Reads the files among the targets.
    ///
    /// If a target or the only file is an error message that `why` knows, the command answers like `why` and exits.
    private func readInputsOrAnswerMessage() async throws -> Inputs {
        let why = WhyRun(self, client: client, flags: flags, ruleFlags: ruleFlags)
        try await why.answerMessage(among: targets)
        let inputs = inputs(targets)
        if inputs.targets.count == 1, let text = inputs.unrecognizedText {
            let nodeTargets = targets.filter { !isPath($0) }
            try await why.answerIfKnown(text.reveal(), targets: nodeTargets)
        }
        return inputs
    }

    /// Examines the sources, including the servers that run from them if all targets are directories.
    ///
    /// Correct config files alone do not prove that a cluster is healthy. If those servers can't be examined, a
    /// note is printed and only the files are examined.
    private func examine(_ sources: Sources, book: RuleBook) async throws -> Examination {
        let runningServers = serversRunningFromTargets(of: sources)
        if !runningServers.isEmpty {
            do {
                let filesAndServers = try await self.sources(targets + runningServers)
                return try await ExaminationRun.examine(
                    client.adding(to: filesAndServers, flags: ruleFlags),
                    with: book
                )
            } catch let failure as CommandError where failure.status != .interrupted {
                let note = Language.current.localized(
                    "Servers are running from this directory, but only their files could be examined."
                )
                Output.error("rcdoctor: " + failure.message + FailedTargets.newLine + note)
            }
        }
        return try await ExaminationRun.examine(sources, with: book)
    }

    /// The addresses of the local servers that run from the targets; empty unless all targets are directories.
    private func serversRunningFromTargets(of sources: Sources) -> [String] {
        guard sources.seeds.isEmpty, !hostFlags.skipsLocalHost, let files = sources.files else { return [] }
        let directories = FileTargets(targets)?.directories ?? []
        let areAllDirectories = directories.count == targets.count
        guard areAllDirectories else { return [] }
        return files.runningServers(from: directories).map(\.description)
    }
}
