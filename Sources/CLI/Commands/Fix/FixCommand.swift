import ArgumentParser
import ClusterModel
import Diagnosis
import Examination
import Facts
import Foundation
import HostAccess
import Localization
import Nodes
import RepairExecution
import RepairPlanning
import Reports
import RuleFormat
import RuleLoading
import Rules

struct FixCommand: RepairCommand {
    static let configuration = CommandConfiguration(
        commandName: "fix",
        abstract: "Show the repair plan for a cluster, or apply it.",
        discussion: """
              rcdoctor fix                        dry run for the last scanned target
              rcdoctor fix 10.0.0.11:7000         dry run for this cluster
              rcdoctor fix --apply                apply the plan, after confirmation
              rcdoctor fix ./redis-cluster        plan edits to config files
              rcdoctor fix --ssh                  also start stopped servers over SSH
              rcdoctor fix --only RULE            one rule's repair, even if optional
              rcdoctor fix --gone NODE,NODE       restore service without these lost nodes
              rcdoctor fix --resume               resume an interrupted change
              rcdoctor fix --undo                 undo the last request
              rcdoctor fix --restore BACKUP       restore the keys from a backup
              rcdoctor fix --plan-out plan.json   save the plan for review
              rcdoctor fix --plan plan.json --apply   apply exactly the reviewed plan

            Only --apply, --resume, --undo and --restore make changes. For routine work, see
            rcdoctor failover, drain, spread and set.

            --yes confirms safe and disruptive steps. Steps that may lose data need
            --allow destructive, and are confirmed with the addresses of their nodes.
            --confirm takes yes for a safe plan, and the first target for a disruptive one.
            Both options need a target if you have examined several clusters recently.

            Exit status: 0 nothing to repair, 1 there is a plan or advice, 2 no step to run
            and the scan was incomplete. With --apply: 0 fully recovered, 1 problems remain,
            3 a step failed or was refused.
            """
    )

    @OptionGroup(title: "Connection") var connection: ConnectionFlags
    @OptionGroup(title: "Containers") var containerFlags: ContainerFlags
    @OptionGroup(title: "Hosts") var hostFlags: HostFlags
    @OptionGroup(title: "Report") var flags: ReportFlags
    @OptionGroup(title: "Rules") var ruleFlags: RuleFlags

    @Argument(
        help: ArgumentHelp(
            "Nodes, a directory of config files, or a snapshot. With --undo or --resume: the journal.",
            valueName: "target"
        ),
        completion: .file()
    )
    var targets: [String] = []

    @Flag(help: "Apply the plan, after confirmation.")
    var apply = false

    @Flag(help: "Only show the plan. This is the default.")
    var dryRun = false

    @Flag(help: "Skip the confirmation, except for destructive steps.")
    var yes = false

    @Option(
        help: ArgumentHelp(
            "Use --allow destructive to permit steps that may lose data.",
            valueName: "risk"
        ),
        completion: .list(["destructive"])
    )
    var allow: Risk?

    @Option(
        help: ArgumentHelp(
            "Answer the confirmation prompt with this text.",
            valueName: "word"
        )
    )
    var confirm: String?

    @Option(
        help: ArgumentHelp("Run only this rule's repair, even if it is optional.", valueName: "rule[=value]"),
        completion: Completions.rules
    )
    var only: String?

    @Option(
        help: ArgumentHelp(
            "Treat these nodes (addresses, IDs, hosts or pods) and their data as permanently lost.",
            valueName: "node,…"
        )
    )
    var gone: String?

    @Option(
        help: ArgumentHelp("With --gone: the replicas to promote, if rcdoctor can't choose.", valueName: "node,…")
    )
    var promote: String?

    @Option(help: ArgumentHelp("With --undo or --resume: how long to wait for a safe failover.", valueName: "duration"))
    var wait: TimeSpan?

    @Flag(help: "Undo a change, by default the last request.")
    var undo = false

    @Flag(help: "Resume an interrupted change, by default the last.")
    var resume = false

    @Flag(
        help:
            "If a slot migration left two versions of a key, keep both. The version that clients don't read is renamed."
    )
    var keepBoth = false

    @Option(
        parsing: .singleValue,
        help: ArgumentHelp("Restore the keys and functions from a backup. Can be repeated.", valueName: "backup"),
        completion: .file()
    )
    var restore: [String] = []

    @Option(
        help: ArgumentHelp("With --restore: the server binary that loads the backup of an AOF.", valueName: "binary")
    )
    var server: String?

    @Option(help: ArgumentHelp("With --restore: restore only the keys of these slots.", valueName: "ranges"))
    var slots: SlotSet?

    @Flag(help: "With --restore: overwrite keys whose values differ from the backup.")
    var replace = false

    @Option(help: ArgumentHelp("With --restore: restore conflicting keys under this prefix.", valueName: "text"))
    var prefix: String?

    @Option(help: ArgumentHelp("Write the plan to a file (dry run).", valueName: "file"), completion: .file())
    var planOut: String?

    @Option(
        help: ArgumentHelp("Use a saved plan. Fails if the cluster has changed.", valueName: "file"),
        completion: .file()
    )
    var plan: String?

    /// The modes of the command; each accepts only some of the options.
    private enum Mode: String {
        case show = "a dry run"
        case apply = "--apply"
        case write = "--plan-out"
        case saved = "--plan"
        case undo = "--undo"
        case resume = "--resume"
        case restore = "--restore"

        static let goals = ["--only", "--gone"]

        var options: [String] {
            let confirming = ["--apply", "--yes", "--allow", "--confirm"]
            return switch self {
            // A dry run ignores the confirming options, so that any command can be tried without --apply.
            case .show, .apply: confirming + Self.goals + ["--keep-both"]
            case .write: confirming.dropFirst() + Self.goals + ["--keep-both"]
            case .saved, .resume: confirming + ["--keep-both"]
            case .undo: ["--yes", "--allow", "--confirm", "--keep-both"]
            case .restore: confirming + ["--server", "--slots", "--replace", "--prefix"]
            }
        }
    }

    private var mode: Mode {
        let given: [(Mode, Bool)] = [
            (.undo, undo), (.resume, resume), (.restore, !restore.isEmpty), (.write, planOut != nil),
            (.saved, plan != nil), (.apply, apply),
        ]
        return given.first(where: \.1)?.0 ?? .show
    }

    var isPlainDryRun: Bool { mode == .show }

    private var confirmation: ConfirmationPolicy {
        // Scripts confirm an undo with this word whatever its risk, unless data may be lost.
        let confirmsUndo = undo && confirm == ConfirmationPolicy.plainWord
        return ConfirmationPolicy(
            assumesYes: yes || confirmsUndo,
            allowsDestructive: allow == .destructive,
            givenWord: confirmsUndo ? nil : confirm
        )
    }

    private var lostNodes: [String]? { gone?.split(separator: ",").map { $0.trimmingCharacters(in: .whitespaces) } }

    func validate() throws {
        guard allow == nil || allow == .destructive else { throw ValidationError("--allow takes only 'destructive'") }
        // With -o, the steps would not be on the screen when they are confirmed.
        if dryRun || outputFile != nil, apply || [.undo, .resume, .restore].contains(mode) {
            let change = apply ? "--apply" : mode.rawValue
            throw ValidationError("\(dryRun ? "--dry-run" : "-o") and \(change) can't be combined")
        }
        let given = [
            ("--resume", resume), ("--restore", !restore.isEmpty), ("--plan-out", planOut != nil),
            ("--plan", plan != nil),
            ("--apply", apply), ("--yes", yes), ("--allow", allow != nil), ("--confirm", confirm != nil),
            ("--only", only != nil), ("--gone", gone != nil), ("--keep-both", keepBoth),
            ("--server", server != nil), ("--slots", slots != nil), ("--replace", replace), ("--prefix", prefix != nil),
        ]
        for (option, isGiven) in given where isGiven && option != mode.rawValue && !mode.options.contains(option) {
            throw ValidationError(
                mode == .show ? "\(option) needs --restore" : "\(option) and \(mode.rawValue) can't be combined"
            )
        }
        if mode == .show, try flags.save != nil || !flags.files().isEmpty {
            throw ValidationError("--save and --report need --apply. For the current state, use rcdoctor scan")
        }
        if promote != nil, gone == nil { throw ValidationError("--promote needs --gone") }
        let goals = given.filter { $1 && Mode.goals.contains($0) }.map(\.0).sorted()
        if goals.count > 1 { throw ValidationError("\(goals[0]) and \(goals[1]) can't be combined") }
        if wait != nil, !undo, !resume {
            throw ValidationError("--wait needs --undo or --resume, or a command such as drain")
        }
        if lostNodes?.isEmpty == true {
            throw ValidationError("--gone needs addresses, node IDs, hosts or pods, separated by commas")
        }
        if replace, prefix != nil { throw ValidationError("--replace and --prefix can't be combined") }
        if prefix?.isEmpty == true { throw ValidationError("--prefix needs a value, such as restored:") }
    }

    func run() async throws {
        if undo || resume { return try await continueJournal() }
        if mode == .restore { return try await restoreBackups() }
        // A saved plan is later compared verbatim with a fresh one.
        let language = plan == nil && planOut == nil ? flags.languageFlags.language : .english
        let book = try RuleBook(ruleFlags, language: language)
        let only = try only.map { try Selection(parsing: $0) { try book.rule($0).id } }
        if plan == nil, let files = try fileTargets() {
            guard files.nodes.isEmpty else {
                throw CommandError(
                    .usage,
                    localized:
                        """
                        fix can't repair config files and a running cluster in one run. Run it once for \
                        \((files.directories + files.files).joined(separator: " ")) and once for \
                        \(files.nodes.joined(separator: " ")). Nothing was changed.
                        """
                )
            }
            guard planOut == nil, gone == nil else {
                throw CommandError(
                    .usage,
                    localized: "--plan-out and --gone are for running nodes, not for config files."
                )
            }
            let run = FileFixRun(flags: flags, book: book, targets: files)
            return try await run.run(apply: apply, only: only, confirmation: confirmation)
        }
        if plan == nil, !targets.contains(where: isClusterName),
            let snapshot = try SavedScan.load(from: targets, forRepair: true)
        {
            guard !apply, planOut == nil else {
                throw CommandError(
                    .usage,
                    localized:
                        """
                        \(targets[0]) is a snapshot. Only a running cluster can be \
                        repaired: rcdoctor fix HOST:PORT --apply. Nothing was changed.
                        """
                )
            }
            let examination = try await ExaminationRun.examine(Sources(snapshot), with: book)
            let request = try await self.request(only: only, in: examination)
            let plan = try RepairSession.refusing { try request.plan(in: examination) }
            try show(plan, of: examination, for: .snapshot, rules: book.rules)
            return try exit(leaving: plan, of: examination)
        }
        let cluster = try ClusterOptions(targets, flags: self)
        let saved = try plan.map { try savedPlan(at: $0, for: cluster) }
        var examining = try await ExaminationRun(cluster, book: book, rules: ruleFlags)
        examining.prepareForPlanning()
        var run = ApplyRun(examining: examining, flags: flags, confirmation: confirmation)
        run.options.keepsDuplicates = keepBoth
        let seeds = try saved.map { $0.targets.compactMap { Endpoint($0) } } ?? seeds(of: cluster, run: examining)
        var examination = try await examining.examine(seeds)
        if mode == .apply, only == nil, gone == nil, RepairLoop.shouldAwaitElection(in: examination) {
            Output.error(Language.current.localized("Waiting for the automatic failover."))
            examination = try await RepairLoop.awaitElections(after: examination, clock: examining.access.clock) {
                if InterruptHandler.wasInterrupted { throw ExitCode(ExitStatus.interrupted.rawValue) }
                return try await examining.examine(seeds)
            }
        }
        let requested = try await self.request(only: only, in: examination)
        let request = run.begin(saved?.plan.request ?? requested, in: examination, isDryRun: !apply)
        let fresh = try RepairSession.refusing { try request.plan(in: examination) }
        if let saved, let plan { try saved.requireMatch(with: fresh, in: examination, path: plan) }
        run.isReviewed = saved != nil
        try await offer(fresh, of: examination, to: run, savingTo: planOut)
    }

    private func savedPlan(at path: String, for cluster: ClusterOptions) throws -> SavedPlan {
        guard targets.allSatisfy({ $0 == cluster.entry?.name }) else {
            throw CommandError(.usage, "--plan reads the node addresses from a file. Do not specify nodes.")
        }
        let saved = try JournalFinder.reading { try SavedPlan(path: path) }
        try cluster.requireEntry(toInclude: saved.targets, from: path)
        return saved
    }

    private func continueJournal() async throws {
        let arguments = try JournalArguments(targets, resumes: resume, flags: self, policy: confirmation)
        let book = try RuleBook(ruleFlags, language: flags.languageFlags.language)
        var scanner = try await ExaminationRun(arguments.cluster, book: book, rules: ruleFlags)
        scanner.prepareForPlanning()
        var applying = ApplyRun(examining: scanner, flags: flags, confirmation: confirmation)
        applying.options.keepsDuplicates = keepBoth
        var run = JournalRun(applying, wait: wait)
        if resume { return try await run.resume(arguments.journal) }
        try await run.undo(arguments.journal, on: arguments.cluster.addresses)
    }

    private func restoreBackups() async throws {
        let cluster = try ClusterOptions(targets, flags: self)
        let run = RestoreRun(
            conflict: replace ? .replace : prefix.map { .prefixed(prefix: $0) } ?? .keep,
            slots: slots,
            executable: server,
            examining: try await ExaminationRun(cluster, book: RuleBook(), rules: ruleFlags),
            confirmation: confirmation
        )
        try await run.run(restore, to: cluster.namedNodes, style: ReportWriter(flags: flags).style)
    }

    private func request(only selection: Selection?, in examination: Examination) async throws -> RepairRequest {
        guard let lostNodes else { return RepairRequest(selection: selection) }
        let lost = try await RepairPlan.DeclaredLoss(
            resolving: lostNodes,
            promoting: promote?.split(separator: ",").map(String.init),
            in: examination
        )
        return RepairRequest(selection: selection, lost: lost)
    }

    /// Announces that the last scan supplies the targets; throws if the operator may have meant another cluster.
    private func adoptTargets(of scan: EarlierScan) throws {
        let cluster = ClusterIdentity(targets: scan.title.targets, members: scan.title.nodes)
        let argument = cluster.targets.map(ShellWord.quoted).joined(separator: " ")
        if apply { try RecentClusters.requireNoOther(than: cluster, selectedBy: argument, for: confirmation) }
        Output.progress(Language.current.localized("scanning again: ") + argument)
    }

    /// Config files, if the targets or the last scan refer to them.
    private func fileTargets() throws -> FileTargets? {
        if let files = FileTargets(targets, isClusterName: isClusterName) { return files }
        guard targets.isEmpty, !selectsCluster, let last = try ScanStore.newest(), last.isFileScan
        else {
            return nil
        }
        try adoptTargets(of: last)
        return try FileTargets(last)
    }

    private func seeds(of cluster: ClusterOptions, run: ExaminationRun) throws -> [Endpoint] {
        if cluster.hasTarget { return run.seeds(of: cluster) }
        let scan = try ScanStore.newest()
        if let scan, !scan.isLive {
            throw CommandError(
                .usage,
                localized: "the last scan read pasted text. Specify a running node: rcdoctor fix HOST:PORT"
            )
        }
        let last = try scan?.title.targets.map { try Target($0).endpoint } ?? []
        guard let scan, !last.isEmpty else {
            throw CommandError(
                .usage,
                localized: "there is no previous scan. Specify a node: rcdoctor fix 127.0.0.1:9001"
            )
        }
        try adoptTargets(of: scan)
        return last
    }
}

extension Risk: ExpressibleByArgument {}

extension SavedPlan {
    init(_ plan: RepairPlan, of examination: Examination) {
        self.init(plan: plan, cluster: ClusterIdentity(examination), tool: Version.text)
    }
}
