import ArgumentParser
import ClusterModel
import ConfigFiles
import Examination
import Localization
import Nodes
import RuleFormat
import RuleLoading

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
        guard try !flags.files().isEmpty || flags.save != nil || !privacy.anonymize else {
            throw CommandError(.usage, "--anonymize applies to files: add --save FILE.rcd or --report FORMAT=FILE")
        }
        let why = WhyRun(self, client: client, flags: flags, ruleFlags: ruleFlags)
        try await why.answerMessage(among: targets)
        let inputs = inputs(targets)
        if inputs.targets.count == 1, let text = inputs.unrecognizedText {
            try await why.answerIfKnown(text.reveal(), targets: targets.filter { !isPath($0) })
        }
        let book = try RuleBook(ruleFlags, language: flags.languageFlags.language)
        var sources = try await client.adding(to: self.sources(targets, inputs: inputs), flags: ruleFlags)
        sources.access.commandLine.scopeOptions = ruleFlags.arguments + (host == false ? ["--no-host"] : [])
        let examination = try await examine(sources, book: book)
        let reports = ReportWriter(flags: flags)
        try await reports.write(examination, with: book, anonymize: privacy.anonymize)
        try reports.exit(examination.diagnosis)
    }

    /// Examines the sources, including the servers that run from them if all targets are directories.
    ///
    /// Correct config files alone do not prove that a cluster is healthy.
    private func examine(_ sources: Sources, book: RuleBook) async throws -> Examination {
        let directories = FileTargets(targets)?.directories ?? []
        let isOfDirectories = sources.seeds.isEmpty && host != false && directories.count == targets.count
        let running =
            (isOfDirectories ? sources.files?.runningServers(from: directories) : nil)?.map(\.description) ?? []
        guard !running.isEmpty else { return try await ExaminationRun.examine(sources, with: book) }
        do {
            let both = try await client.adding(to: self.sources(targets + running), flags: ruleFlags)
            return try await ExaminationRun.examine(both, with: book)
        } catch let failure as CommandError where failure.status != .interrupted {
            let note = Language.current.localized(
                "Servers are running from this directory, but only their files could be examined."
            )
            Output.error("rcdoctor: \(failure.message)\n          \(note)")
            return try await ExaminationRun.examine(sources, with: book)
        }
    }
}
