import ArgumentParser
import ClusterModel
import Diagnosis
import Examination
import Localization
import Nodes
import RepairExecution
import RepairPlanning
import RuleFormat
import RuleLoading
import Rules
import Samples
import SavedData

struct BackupCommand: ResultCommand, ClusterFlags {
    static let configuration = CommandConfiguration(
        commandName: "backup",
        abstract: "Save an RDB file of each shard in a directory.",
        discussion: """
              rcdoctor backup 10.0.0.11:7000 backups/monday
              rcdoctor backup --kubernetes -n cache backups/monday
              rcdoctor fix 10.0.0.21:7000 --restore backups/monday   restore the keys

            Each file comes from a synced replica, or else from the master, by a full sync
            that makes the server fork. A complete backup has every write that was
            acknowledged before it began. The shards are not saved at one point in time.
            The directory must be new or empty. An ACL user needs +psync and +replconf.
            To verify a backup later, run rcdoctor scan DIRECTORY.

            Exit status: 0 the backup is complete, 2 keys may be missing from it or a
            file is not verified, 3 nothing was saved, 69 no target reachable,
            77 wrong password.
            """
    )

    @OptionGroup(title: "Connection") var connection: ConnectionFlags
    @OptionGroup(title: "Containers") var containerFlags: ContainerFlags
    @OptionGroup(title: "Hosts") var hostFlags: HostFlags
    @OptionGroup(title: "Rules") var ruleFlags: RuleFlags
    @OptionGroup var output: OutputFlags<BasicFormat>
    @OptionGroup var languageFlags: LanguageFlags

    @Argument(
        help: ArgumentHelp(
            "Any node (omit if an option selects the cluster), followed by the directory.",
            valueName: "target directory"
        ),
        completion: .directory
    )
    var arguments: [String] = []

    @Option(
        help: ArgumentHelp(
            "Use --allow destructive to permit a sync that overwrites or creates an RDB file, or evicts keys.",
            valueName: "risk"
        ),
        completion: .list(["destructive"])
    )
    var allow: Risk?

    func validate() throws {
        guard allow == nil || allow == .destructive else { throw ValidationError("--allow takes only 'destructive'") }
    }

    func run() async throws {
        let targets = Array(arguments.dropLast())
        // A forgotten directory must not turn the last target into one.
        guard let path = arguments.last, !path.isEmpty, path.contains("/") || Endpoint(path) == nil,
            !targets.isEmpty || selectsCluster
        else {
            let usage = "rcdoctor backup HOST:PORT DIRECTORY"
            throw CommandError(.usage, localized: "an argument is missing. Use: \(usage)")
        }
        // Either would become a local directory with a strange name.
        if path.contains(/^\w[\w+.-]*:\/\//) {
            throw CommandError(.usage, localized: "\(path) is a URL. Back up to a local directory, and upload that.")
        }
        if path.hasPrefix("~") {
            throw CommandError(.usage, localized: "the shell has not expanded the ~ in \(path). Use the full path.")
        }
        let cluster = try ClusterOptions(targets, flags: self)
        let book = try RuleBook(ruleFlags, language: languageFlags.language)
        let scanner = try await ExaminationRun(cluster, book: book, rules: ruleFlags)
        let examination = try await scanner.examine(scanner.seeds(of: cluster), isOnlyForPlan: true)
        if InterruptHandler.wasInterrupted { throw ExitCode(ExitStatus.interrupted.rawValue) }

        let plan = BackupPlan(examination, allowsHarm: allow == .destructive)
        let manifest = try await save(plan, of: examination, access: scanner.access, in: path)
        switch output.format {
        case .json: Output.result(try manifest.json())
        case .terminal: Output.result(manifest.text(at: path, of: examination, style: languageFlags.style()))
        }
        if plan.needsConsent { Output.error(consentHint) }
        if !manifest.isComplete { throw ExitCode(ExitStatus.incomplete.rawValue) }
    }

    private var consentHint: String {
        languageFlags.language.localized("To accept what the sync does to the server, add --allow destructive.")
    }

    /// Throws unless at least one shard was saved.
    private func save(_ plan: BackupPlan, of examination: Examination, access: ClusterAccess, in path: String)
        async throws -> BackupManifest
    {
        let directory = try RepairSession.mappingErrors { try BackupDirectory(claiming: path) }
        let line = ProgressLine()
        let backup = ClusterBackup(of: examination, access: access, to: directory, progress: line.show)
        let work = Task { await backup.run(plan, tool: Version.text) }
        let interrupt = InterruptHandler { work.cancel() }
        defer { interrupt.end() }
        let manifest = await work.value
        line.end()

        let language = languageFlags.language
        if InterruptHandler.wasInterrupted {
            directory.abandon()
            throw CommandError(.interrupted, localized: "the backup was interrupted, and its files were removed.")
        }
        guard !manifest.shards.isEmpty else {
            directory.abandon()
            let reasons = manifest.gaps.isEmpty ? [language.localized("No master responds.")] : manifest.gaps
            let hints = plan.needsConsent ? [consentHint] : []
            let text = examination.diagnosis.labels.applied(to: (reasons + hints).joined(separator: "\n"))
            throw CommandError(.fixFailed, localized: "nothing was backed up.\n\(lines: text)")
        }
        try RepairSession.mappingErrors { try directory.finish(with: manifest) }
        return manifest
    }
}
