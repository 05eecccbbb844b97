import ArgumentParser
import ClusterModel
import Examination
import Localization
import RepairPlanning
import RuleFormat
import RuleLoading

/// A command for routine work, which plans one requested change and runs it with `--apply`.
protocol MaintenanceCommand: RepairCommand {
    var options: MaintenanceFlags { get }
    /// The positional arguments: the target, unless an option selects the cluster, and then the operands.
    var arguments: [String] { get }
    /// The operands as a usage error shows them, such as `["NAME", "VALUE"]`; `NAME,...` is a list of nodes.
    static var operandNames: [String] { get }
    /// Whether the members of earlier scans are examined too; outside a cluster, no server lists a stopped replica.
    static var needsEveryMember: Bool { get }

    /// Throws a usage error for operands that are wrong for any cluster.
    func validate(operands: [String]) throws

    /// Makes the scans collect what only this command needs.
    func prepare(_ scanner: inout ExaminationRun)

    /// The requested change; there is one operand for each of `operandNames`.
    func maintenance(for operands: [String], in examination: Examination) async throws -> Maintenance
}

extension MaintenanceCommand {
    static var exitStatusHelp: String {
        """
        Exit status: 0 done or nothing to do, 1 there is a plan, 3 the change was
        refused or a step failed.
        """
    }

    var apply: Bool { options.apply }
    var isPlainDryRun: Bool { !apply && options.planOut == nil }

    static var needsEveryMember: Bool { false }

    func validate() throws { try options.validate(with: flags) }

    func validate(operands: [String]) {}

    func prepare(_ scanner: inout ExaminationRun) {}

    func run() async throws {
        let (targets, operands) = try splitArguments()
        try validate(operands: operands)
        let book = try RuleBook(ruleFlags, language: options.planOut == nil ? flags.languageFlags.language : .english)
        let cluster = try ClusterOptions(targets, flags: self)
        var scanner = try await ExaminationRun(cluster, book: book, rules: ruleFlags)
        scanner.prepareForPlanning(applyingWith: apply ? options.confirmation : nil, flags: flags)
        let seeds = scanner.seeds(of: cluster)
        if Self.needsEveryMember { scanner.knownMembers = Set(ScanStore.neighbours(of: seeds)) }
        prepare(&scanner)
        var poll = Poll(limit: options.wait)
        while true {
            var run = ApplyRun(examining: scanner, flags: flags, confirmation: options.confirmation)
            let (plan, examination) = try await poll.plan(seeds, with: scanner) {
                let request = RepairRequest(maintenance: try await maintenance(for: operands, in: $0))
                return run.begin(request, in: $0, isDryRun: !apply)
            }
            do {
                return try await offer(plan, of: examination, to: run, savingTo: options.planOut)
            } catch let error as CommandError where error.isTemporary {
                guard await poll.waits(because: error.message) else { throw error }
            }
        }
    }

    /// Separates the targets from the operands, and throws a usage error if either is missing.
    private func splitArguments() throws -> (targets: [String], operands: [String]) {
        let targets = Array(arguments.dropLast(Self.operandNames.count))
        let name = Self.configuration.commandName ?? ""
        let usage = (["rcdoctor", name, "HOST:PORT"] + Self.operandNames).joined(separator: " ")
        guard arguments.count >= Self.operandNames.count, !targets.isEmpty || selectsCluster
        else { throw CommandError(.usage, localized: "an argument is missing. Use: \(usage)") }
        // In a list with spaces, all names but the last would be taken for targets.
        let isPod = containerFlags.isGiven && targets.contains { Endpoint($0) == nil && !isClusterName($0) }
        if Self.operandNames.last?.hasSuffix(",...") == true, isPod || targets.count > (connection.namesNode ? 0 : 1) {
            throw CommandError(.usage, localized: "there are too many arguments. Separate names with commas: \(usage)")
        }
        return (targets, Array(arguments.dropFirst(targets.count)))
    }
}

/// The options of every ``MaintenanceCommand``; the shared groups are not nested here, as ``ClusterFlags`` explains.
struct MaintenanceFlags: ParsableArguments {
    @Flag(help: "Apply the plan, after confirmation.")
    var apply = false

    @Flag(help: "Only show the plan. This is the default.")
    var dryRun = false

    @Flag(help: "Skip the confirmation, unless data is at risk.")
    var yes = false

    @Option(help: ArgumentHelp("Answer the confirmation prompt with this text.", valueName: "word"))
    var confirm: String?

    @Option(
        help: ArgumentHelp("Use --allow destructive to permit steps that may lose data.", valueName: "risk"),
        completion: .list(["destructive"])
    )
    var allow: Risk?

    @Option(help: ArgumentHelp("How long to wait until the change is safe, such as 90s or 10m.", valueName: "duration"))
    var wait: TimeSpan?

    @Option(help: ArgumentHelp("Save the plan, for rcdoctor fix --plan.", valueName: "file"), completion: .file())
    var planOut: String?

    var confirmation: ConfirmationPolicy {
        ConfirmationPolicy(assumesYes: yes, allowsDestructive: allow == .destructive, givenWord: confirm)
    }

    /// Throws a usage error for options that contradict each other or the report options.
    func validate(with flags: ReportFlags) throws {
        guard allow == nil || allow == .destructive else { throw ValidationError("--allow takes only 'destructive'") }
        let showing = [("--dry-run", dryRun), ("-o", flags.output.file != nil), ("--plan-out", planOut != nil)]
        if apply, let (option, _) = showing.first(where: \.1) {
            throw ValidationError("\(option) and --apply can't be combined")
        }
        if !apply, try flags.save != nil || !flags.files().isEmpty {
            throw ValidationError("--save and --report need --apply. For the current state, use rcdoctor scan")
        }
    }
}
