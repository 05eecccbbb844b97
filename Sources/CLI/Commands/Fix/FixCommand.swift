import ArgumentParser
import ClusterModel
import Examination
import Foundation
import RepairExecution
import RepairPlanning
import RuleFormat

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

    @Flag(help: "Only show the plan. This is the default, except with --restore.")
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
        help: ArgumentHelp("Restore a backup, an RDB file or an AOF. Can be repeated.", valueName: "backup"),
        completion: .file()
    )
    var restore: [String] = []

    @Option(
        help: ArgumentHelp("With --restore: the server binary that loads an AOF.", valueName: "binary")
    )
    var server: String?

    @Option(help: ArgumentHelp("With --restore: restore only the keys of these slots.", valueName: "ranges"))
    var slots: SlotSet?

    @Option(
        parsing: .singleValue,
        help: ArgumentHelp("With --restore: restore only matching keys. Can be repeated.", valueName: "pattern")
    )
    var match: [String] = []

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

    /// The options that only some modes accept, in the order in which a conflict is reported.
    private var givenOptions: [FixOption] {
        FixOption.allCases.filter { option in
            switch option {
            case .undo: undo
            case .resume: resume
            case .restore: !restore.isEmpty
            case .planOut: planOut != nil
            case .plan: plan != nil
            case .apply: apply
            case .yes: yes
            case .allow: allow != nil
            case .confirm: confirm != nil
            case .only: only != nil
            case .gone: gone != nil
            case .keepBoth: keepBoth
            case .server: server != nil
            case .slots: slots != nil
            case .match: !match.isEmpty
            case .replace: replace
            case .prefix: prefix != nil
            }
        }
    }

    private var mode: any FixMode {
        if undo { return UndoMode(command: self) }
        if resume { return ResumeMode(command: self) }
        if !restore.isEmpty { return RestoreMode(command: self) }
        if let planOut { return PlanOutMode(command: self, path: planOut) }
        if let plan { return SavedPlanMode(command: self, path: plan) }
        return apply ? ApplyMode(command: self) : DryRunMode(command: self)
    }

    var isPlainDryRun: Bool { mode is DryRunMode }

    var confirmation: ConfirmationPolicy {
        ConfirmationPolicy(assumesYes: yes, allowsDestructive: allow == .destructive, givenWord: confirm)
    }

    var lostNodes: [String]? { gone?.split(separator: ",").map { $0.trimmingCharacters(in: .whitespaces) } }

    func validate() throws {
        guard allow == nil || allow == .destructive else { throw ValidationError("--allow takes only 'destructive'") }
        let mode = mode
        // With -o, the steps would not be on the screen when they are confirmed.
        let change = apply ? .apply : mode.option
        if let change, change.makesChanges, dryRun && change != .restore || outputFile != nil {
            throw ValidationError("\(outputFile == nil ? "--dry-run" : "-o") and \(change) can't be combined")
        }
        if let other = givenOptions.first(where: { $0 != mode.option && !mode.acceptedOptions.contains($0) }) {
            // A dry run rejects only the options of a restore.
            throw ValidationError(
                mode.option.map { "\(other) and \($0) can't be combined" } ?? "\(other) needs --restore"
            )
        }
        try mode.validate()
        _ = try NodeSelection.names(in: [gone, promote].compactMap(\.self))
        if promote != nil, gone == nil { throw ValidationError("--promote needs --gone") }
        if gone != nil, only != nil { throw ValidationError("--gone and --only can't be combined") }
        if wait != nil, !undo, !resume {
            throw ValidationError("--wait needs --undo or --resume, or a command such as drain")
        }
        if lostNodes?.isEmpty == true {
            throw ValidationError("--gone needs addresses, node IDs, hosts or pods, separated by commas")
        }
    }

    func run() async throws { try await mode.run() }
}

extension Risk: ExpressibleByArgument {}

extension SavedPlan {
    init(_ plan: RepairPlan, of examination: Examination) {
        self.init(plan: plan, cluster: ClusterIdentity(examination), tool: Version.text)
    }
}
