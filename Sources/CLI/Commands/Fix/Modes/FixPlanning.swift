import ClusterModel
import Examination
import Localization
import RepairExecution
import RepairPlanning
import RuleFormat
import RuleLoading

/// The steps that the modes which make a new plan have in common.
struct FixPlanning {
    /// Running nodes that have been examined.
    struct Scan {
        let applying: ApplyRun
        let seeds: [Endpoint]
        var examination: Examination

        var run: ExaminationRun { applying.scanner }
    }

    private let command: FixCommand
    private let book: RuleBook
    private let selection: Selection?

    init(_ command: FixCommand, language: Language) throws {
        let book = try RuleBook(command.ruleFlags, language: language)
        self.command = command
        self.book = book
        selection = try command.only.map { try Selection(parsing: $0) { try book.rule($0).id } }
    }

    func repair(_ files: FileTargets) async throws {
        guard command.gone == nil else { throw FixSubject.filesError }
        try book.requireAllBlockers()
        let run = FileFixRun(flags: command.flags, book: book, targets: files)
        try await run.run(apply: command.apply, only: selection, confirmation: command.confirmation)
    }

    func showPlan(for snapshot: Snapshot) async throws {
        let examination = try await ExaminationRun.examine(Sources(snapshot), with: book)
        let request = try await request(in: examination)
        let plan = try RepairSession.refusing { try request.plan(in: examination) }
        try command.show(plan, of: examination, for: .snapshot, rules: book.rules)
        try command.exit(leaving: plan, of: examination)
    }

    func examineNodes() async throws -> Scan {
        let cluster = try ClusterOptions(command.targets, flags: command)
        var run = try await ApplyRun(command, cluster: cluster, book: book)
        run.scanner.prepare(for: RepairRequest(selection: selection))
        let seeds = try cluster.hasTarget ? run.scanner.seeds(of: cluster) : FixSubject.lastSeeds(for: command)
        return Scan(applying: run, seeds: seeds, examination: try await run.scanner.examine(seeds))
    }

    /// Shows the plan, saves it if there is a path, and runs it with `--apply`.
    func offerPlan(for scan: Scan, savingTo path: String? = nil) async throws {
        var run = scan.applying
        let examination = scan.examination
        let request = run.begin(try await request(in: examination), in: examination, isDryRun: !command.apply)
        let plan = try RepairSession.refusing { try request.plan(in: examination) }
        try await command.offer(plan, of: examination, to: run, savingTo: path)
    }

    private func request(in examination: Examination) async throws -> RepairRequest {
        guard let lostNodes = command.lostNodes else { return RepairRequest(selection: selection) }
        let lost = try await RepairPlan.DeclaredLoss(
            resolving: lostNodes,
            promoting: command.promote?.split(separator: ",").map(String.init),
            in: examination
        )
        return RepairRequest(selection: selection, lost: lost)
    }
}

extension ApplyRun {
    /// Connects to a cluster with the options of `fix`.
    init(_ command: FixCommand, cluster: ClusterOptions, book: RuleBook) async throws {
        var examining = try await ExaminationRun(cluster, book: book, rules: command.ruleFlags)
        // A saved plan must equal the new one, so both rest on the same comparisons.
        let applies = (command.apply || command.resume || command.undo) && command.plan == nil
        examining.prepareForPlanning(applyingWith: applies ? command.confirmation : nil, flags: command.flags)
        self.init(examining: examining, flags: command.flags, confirmation: command.confirmation)
        options.keepsDuplicates = command.keepBoth
    }
}

extension JournalRun {
    init(_ command: FixCommand, cluster: ClusterOptions) async throws {
        let book = try RuleBook(command.ruleFlags, language: command.flags.languageFlags.language)
        self.init(try await ApplyRun(command, cluster: cluster, book: book), wait: command.wait)
    }
}
