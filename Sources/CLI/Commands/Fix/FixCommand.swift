import ArgumentParser
import ClusterModel
import Diagnosis
import Examination
import Facts
import Foundation
import Localization
import Nodes
import RepairExecution
import RepairPlanning
import Reports
import RuleFormat
import RuleLoading
import Rules

struct FixCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "fix",
        abstract: "Show the repair plan for a cluster, or carry it out.",
        discussion: """
              rcdoctor fix                        the plan for what was scanned last
              rcdoctor fix 10.0.0.11:7000         the plan for this cluster
              rcdoctor fix --apply                apply it, after confirmation
              rcdoctor fix ./redis-cluster        edits of config files, with backups
              rcdoctor fix --ssh                  also starts servers, on their machines
              rcdoctor fix --only RULE            the part that repairs one finding
              rcdoctor fix --resume               resume an interrupted repair
              rcdoctor fix --undo                 undo the last repair
              rcdoctor fix --restore COPY         bring back the keys of a saved copy
              rcdoctor fix --plan-out plan.json   save the plan, have it reviewed,
              rcdoctor fix --plan plan.json --apply   and apply exactly that

            Only --apply, --resume, --undo and --restore change anything. Each step
            is guarded before it runs, checked after it, and written to a journal,
            from which it can be undone.

            --yes answers the question for safe and disruptive steps. Steps that may
            lose data also need --allow destructive and the names of the nodes that
            they run on. Scripts can use --confirm WORD: yes for a safe plan, the
            cluster's first address for a disruptive one. A plan that has become
            riskier is then refused.

            Exit status: 0 nothing to repair, 1 there is a plan or advice, 2 nothing
            to repair in what could be examined. With --apply: 0 healthy afterwards,
            1 something is left for you, 3 a step failed or was refused.
            """
    )

    @OptionGroup(title: "Connection") var connection: ConnectionFlags
    @OptionGroup(title: "Machines") var machineFlags: MachineFlags
    @OptionGroup(title: "Report") var flags: ReportFlags
    @OptionGroup(title: "Rules") var ruleFlags: RuleFlags

    @Argument(
        help: ArgumentHelp(
            "Nodes, a folder of config files, or a snapshot. With --undo or --resume: the journal.",
            valueName: "target"
        ),
        completion: .file()
    )
    var targets: [String] = []

    @Flag(
        inversion: .prefixedNo,
        help: "Examine this machine if nodes run on it (the default), or leave it out: --no-host."
    )
    var host = true

    @Flag(help: "Apply the plan, after confirmation.")
    var apply = false

    @Flag(help: "Answer yes. Not enough for destructive steps.")
    var yes = false

    @Option(
        help: ArgumentHelp(
            "Allow steps that may lose data: destructive.",
            valueName: "risk"
        ),
        completion: .list(["destructive"])
    )
    var allow: Risk?

    @Option(help: ArgumentHelp("Confirm the plan in a script, see above.", valueName: "word"))
    var confirm: String?

    @Option(help: ArgumentHelp("Repair only what this rule found.", valueName: "rule"), completion: Completions.rules)
    var only: String?

    @Flag(help: "Undo a repair, by default the last one.")
    var undo = false

    @Flag(help: "Resume an interrupted repair, by default the last one.")
    var resume = false

    @Option(
        help: ArgumentHelp("Write the keys of a saved copy to the masters; keys that exist stay.", valueName: "copy"),
        completion: .file()
    )
    var restore: String?

    @Option(help: ArgumentHelp("With --restore: the server that loads saved data files.", valueName: "program"))
    var server = "redis-server"

    @Option(help: ArgumentHelp("Write the plan to a file. Changes nothing.", valueName: "file"), completion: .file())
    var planOut: String?

    @Option(
        help: ArgumentHelp("Use this plan, unless the cluster has changed since.", valueName: "file"),
        completion: .file()
    )
    var plan: String?

    func validate() throws {
        guard allow == nil || allow == .destructive else { throw ValidationError("--allow takes only 'destructive'") }
        let modes = [
            apply && !resume ? "--apply" : nil, undo ? "--undo" : nil, resume ? "--resume" : nil,
            restore.map { _ in "--restore" },
        ].compactMap(
            \.self
        )
        guard modes.count <= 1 else { throw ValidationError("\(modes.joined(separator: " and ")) can't be combined") }
        if planOut != nil, apply || undo || resume || plan != nil {
            throw ValidationError(
                "--plan-out only writes the plan; it excludes --apply, --undo, --resume and --plan"
            )
        }
        guard plan == nil || (!undo && !resume && only == nil && targets.isEmpty) else {
            throw ValidationError("the plan in --plan FILE has its own targets and rule; combine it only with --apply")
        }
    }

    func run() async throws {
        let confirmation = PlanConfirmation(yes: yes, allowDestructive: allow == .destructive, confirm: confirm)
        if undo {
            return try await UndoRun(access: try await access([]), confirmation: confirmation).run(targets.first)
        }
        if let restore { return try await restoreBackup(restore) }
        // A saved plan is later compared verbatim with a fresh one.
        let language = plan == nil && planOut == nil ? flags.words.language : .english
        let book = try RuleBook(ruleFlags, language: language)
        let only = try only.map { try book.rule($0).id }
        if !resume, plan == nil, let files = try fileTargets() {
            guard files.nodes.isEmpty else {
                throw Failure(
                    .usage,
                    "fix repairs either files of stopped nodes or a running cluster. Run it twice: for "
                        + "\((files.folders + files.files).joined(separator: " ")), and for "
                        + "\(files.nodes.joined(separator: " ")). Nothing was changed.",
                    "fix 每次只能修复已停止节点的文件，或者运行中的集群。请对文件和节点分别运行一次。未做任何改动。"
                )
            }
            let run = FileFixRun(flags: flags, book: book, targets: files)
            return try await run.run(apply: apply, only: only, confirmation: confirmation)
        }
        if !resume, plan == nil, let snapshot = try SavedScan.named(by: targets, forRepair: true) {
            guard !apply, planOut == nil else {
                throw Failure(
                    .usage,
                    "\(targets[0]) is a snapshot of a cluster, and only a running one can be repaired: "
                        + "rcdoctor fix HOST:PORT --apply. Nothing was changed.",
                    "\(targets[0]) 是集群的快照，只有运行中的集群才能修复：rcdoctor fix HOST:PORT --apply。未做任何改动。"
                )
            }
            return try await showPlan(of: snapshot, book, only)
        }
        let examining = ExaminationRun(
            access: try await access(resume ? [] : targets),
            book: book,
            examinesHost: host
        )
        var run = ApplyRun(examining: examining, flags: flags, confirmation: confirmation)
        if resume { return try await run.resume(try ResumeRun.journalToResume(targets.first)) }
        let saved = try plan.map(Self.saved)
        let examination = try await examining.examine(saved.map { $0.targets.compactMap { Endpoint($0) } } ?? seeds())
        // These may differ from the given targets, if those are down.
        let seeds = try examination.targets.map { try Target($0).endpoint }
        let makePlan = { @Sendable [only = saved?.only ?? only] (examination: Examination) in
            RepairPlanner.plan(examination).chosen(only)
        }
        let plan = makePlan(examination)
        // A plan from a file was approved as it is.
        if saved == nil { run.next = makePlan }
        if let objection = saved?.objection(plan) {
            throw Failure(
                .fixFailed,
                "the facts behind this plan have changed: \(objection). Make a new one with --plan-out. Nothing was changed.",
                "此计划所依据的事实已经改变：\(objection)。请用 --plan-out 重新生成。未做任何改动。"
            )
        }
        Self.remindOfJournal(examination)
        let style = ReportWriter(flags: flags).style
        let isComplete = examination.diagnosis.isComplete
        let words = PlanText(
            plan,
            targets: examination.targets,
            style: style,
            for: apply ? .apply : .offer,
            isComplete: isComplete,
            rules: book.rules,
            options: machineFlags.words + examining.access.commandLine.options + examining.access.commandLine.ownOptions
        )
        Output.result(words.text)
        if let planOut { try write(plan, examination.targets, to: planOut) }
        guard !plan.isEmpty else {
            if !isComplete { throw ExitCode(ExitStatus.incomplete.rawValue) }
            return
        }
        guard apply else { throw ExitCode(ExitStatus.findings.rawValue) }
        try await run.apply(plan, examination, seeds)
    }

    private func restoreBackup(_ path: String) async throws {
        let access = try await access(targets)
        let examination = try await ExaminationRun(access: access).rescan(seeds())
        var restore = CopyRestore(access: access, examination: examination)
        var summary: String {
            Language.current.either(
                Rules.Formatter.plural(Int64(restore.restored), "key was|keys were")
                    + " restored; \(restore.kept) existed already and kept their values.",
                "已恢复 \(restore.restored) 个键；\(restore.kept) 个键已经存在，其值保持不变。"
            )
        }
        do {
            try await restore.run(path, program: server)
        } catch let error as JournalError {
            throw Failure(.unreadableInput, "\(error) \(summary)")
        } catch {
            throw Failure(.fixFailed, "\(path): \(error). \(summary)")
        }
        Output.result(Language.current.either("\(summary) \(path) is unchanged.\n", "\(summary)\(path) 未被改动。\n"))
    }

    private func access(_ targets: [String]) async throws -> ClusterAccess {
        var access = try connection.access(targets)
        try await machineFlags.open(&access)
        return access
    }

    /// What a repair of the cluster would have been when the snapshot was taken.
    private func showPlan(of snapshot: Snapshot, _ book: RuleBook, _ only: String?) async throws {
        let examination = try await ExaminationRun.examine(Sources(snapshot), book)
        let plan = RepairPlanner.plan(examination).chosen(only)
        let isComplete = examination.diagnosis.isComplete
        let words = PlanText(
            plan,
            targets: examination.targets,
            style: ReportWriter(flags: flags).style,
            for: .snapshot,
            isComplete: isComplete,
            rules: book.rules
        )
        Output.result(words.text)
        if !plan.isEmpty { throw ExitCode(ExitStatus.findings.rawValue) }
        if !isComplete { throw ExitCode(ExitStatus.incomplete.rawValue) }
    }

    private static func saved(_ path: String) throws -> SavedPlan {
        do {
            return try SavedPlan(path: path)
        } catch {
            throw Failure(.unreadableInput, "\(error)")
        }
    }

    private func write(_ plan: RepairPlan, _ targets: [String], to path: String) throws {
        try ReportFile.requireReplaceable(path)
        do {
            try SavedPlan(plan: plan, targets: targets, only: only, tool: Version.text).write(to: path)
        } catch {
            throw Failure(.unreadableInput, "\(error)")
        }
        let lead = Language.current.either("written to \(path); run it:", "已写入 \(path)；执行：")
        Output.result("  \(lead)  rcdoctor fix --plan \(path) --apply\n")
    }

    private static func remindOfJournal(_ examination: Examination) {
        let ids = examination.sample.nodes.compactMap(\.id?.text)
        guard let journal = ResumeRun.unfinished(examination.targets, ids) else { return }
        Output.error(
            Language.current.either(
                "rcdoctor: an earlier repair of this cluster was interrupted. Resume it: rcdoctor fix --resume \(journal.path)"
                    + "\n          or undo it: rcdoctor fix --undo \(journal.path)",
                "rcdoctor: 此集群上一次修复被中断。继续：rcdoctor fix --resume \(journal.path)"
                    + "\n          或撤回：rcdoctor fix --undo \(journal.path)"
            )
        )
    }

    private static var again: String { Language.current.either("examining again: ", "再次检查：") }

    /// Config files, if the targets or the last scan refer to them.
    private func fileTargets() throws -> FileTargets? {
        if let files = FileTargets(targets) { return files }
        guard targets.isEmpty, try connection.endpoints([]).isEmpty, let last = try ScanStore.newest(), last.isOfFiles
        else {
            return nil
        }
        Output.progress(Self.again + last.title.targets.joined(separator: " "))
        return try FileTargets(last)
    }

    private func seeds() throws -> [Endpoint] {
        let given = try connection.endpoints(targets)
        if !given.isEmpty { return given }
        let scan = try ScanStore.newest()
        if let scan, !scan.isLive {
            throw Failure(
                .usage,
                "the last scan was of pasted text. Name a running node: rcdoctor fix HOST:PORT",
                "上次扫描的是粘贴的文本。请指定运行中的节点：rcdoctor fix HOST:PORT"
            )
        }
        let last = try scan?.title.targets.map { try Target($0).endpoint } ?? []
        guard !last.isEmpty else {
            throw Failure(
                .usage,
                "there is no last scan. Name a node: rcdoctor fix 127.0.0.1:9001",
                "还没有扫描记录。请指定节点：rcdoctor fix 127.0.0.1:9001"
            )
        }
        Output.progress(Self.again + last.map(\.description).joined(separator: " "))
        return last
    }
}

extension Risk: ExpressibleByArgument {}
