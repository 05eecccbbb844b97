import ArgumentParser
import ClusterModel
import Examination
import Foundation
import RepairExecution
import RepairPlanning
import RuleLoading

struct PasswordCommand: RepairCommand {
    static let configuration = CommandConfiguration(
        commandName: "password",
        abstract: "Set or rotate a password on all nodes, without downtime.",
        discussion: """
              rcdoctor password NODE --new-password-file FILE           dry run
              rcdoctor password NODE --new-password-file FILE --apply   add the password
              rcdoctor password NODE --new-password-file FILE --retire --apply
              rcdoctor password NODE --new-password-file FILE --for app
              rcdoctor password --resume --new-password-file FILE
              rcdoctor password --undo --new-password-file FILE

            The first run makes all servers accept both passwords, then switches the
            replicas and Sentinels to the new one. Update your applications next. A second
            run with --retire removes the old password. If the user has no password yet,
            the first run locks out the clients that lack the new one.

            All servers and Sentinels must be running. The Sentinels' own password is not
            changed. The journal holds no password, so --resume and --undo read the files
            again.

            Exit status: 0 done or nothing to do, 1 there is a plan, 3 the change was
            refused or a step failed.
            """
    )

    @OptionGroup(title: "Connection") var connection: ConnectionFlags
    @OptionGroup(title: "Containers") var containerFlags: ContainerFlags
    @OptionGroup(title: "Hosts") var hostFlags: HostFlags
    @OptionGroup(title: "Report") var flags: ReportFlags
    @OptionGroup(title: "Rules") var ruleFlags: RuleFlags

    @Argument(
        help: ArgumentHelp("Nodes or Sentinels. With --undo or --resume: the journal.", valueName: "target"),
        completion: .file()
    )
    var targets: [String] = []

    @Option(help: ArgumentHelp("Read the new password from this file.", valueName: "file"), completion: .file())
    var newPasswordFile: String

    @Option(
        help: ArgumentHelp(
            "The old password, if rcdoctor can't identify it for --retire or --undo.",
            valueName: "file"
        ),
        completion: .file()
    )
    var oldPasswordFile: String?

    @Option(
        name: .customLong("for"),
        help: ArgumentHelp("Change the password of this ACL user instead of the default user.", valueName: "user")
    )
    var changedUser: String?

    @Flag(help: "Remove the old password, once all applications use the new one.")
    var retire = false

    @Flag(help: "Apply the plan, after confirmation.")
    var apply = false

    @Flag(help: "Skip the confirmation.")
    var yes = false

    @Flag(help: "Resume an interrupted change, by default the last one.")
    var resume = false

    @Flag(help: "Undo a change, by default the last one.")
    var undo = false

    private var confirmation: ConfirmationPolicy { ConfirmationPolicy(assumesYes: yes) }

    private static let recordedArgumentsError = ValidationError(
        "--undo and --resume read the nodes, --for and --retire from the journal, so omit these arguments"
    )

    func validate() throws {
        if undo, resume { throw ValidationError("--undo and --resume can't be combined") }
        if undo || resume, retire || changedUser != nil {
            throw Self.recordedArgumentsError
        }
        let makesChanges = apply || undo || resume
        if outputFile != nil, makesChanges { throw ValidationError("-o is only for a dry run") }
    }

    func run() async throws {
        if undo || resume { return try await continueJournal() }
        var request = request(for: changedUser ?? "default", retires: retire)
        let cluster = try ClusterOptions(targets, flags: self)
        var scanner = try await scanner(cluster, for: request)
        let seeds = scanner.seeds(of: cluster)
        guard cluster.hasTarget else {
            throw CommandError(.usage, "specify a node: rcdoctor password HOST:PORT --new-password-file FILE")
        }
        // Outside a cluster, no server lists a stopped replica or Sentinel.
        scanner.knownMembers = Set(ScanStore.neighbours(of: seeds))
        let examination = try await scanner.examine(seeds)
        request.unsavedRuns = RepairHistory().unsavedRuns(for: request.user)
        var run = ApplyRun(examining: scanner, flags: flags, confirmation: confirmation)
        let change = run.begin(RepairRequest(maintenance: .password(request)), in: examination, isDryRun: !apply)
        let plan = try RepairSession.refusing { try change.plan(in: examination) }
        try await offer(plan, of: examination, to: run)
    }

    private func continueJournal() async throws {
        let arguments = try JournalArguments(targets, resumes: resume, flags: self, policy: confirmation)
        guard arguments.cluster.addresses.isEmpty || connection.namesNode else { throw Self.recordedArgumentsError }
        let journal = arguments.journal
        let state = try JournalFinder.reading { try JournalState(journal) }
        guard let recorded = state.request.maintenance?.passwordRequest else {
            throw CommandError(.usage, "\(journal.path) does not record a password change. Use rcdoctor fix instead.")
        }
        if resume, let file = recorded.oldFileNeededToResume, oldPasswordFile == nil {
            throw CommandError(.usage, "add --old-password-file \(ShellWord.quoted(file)) as in the first run.")
        }
        var request = request(for: recorded.user, retires: recorded.retires)
        request.unsavedRuns = recorded.unsavedRuns
        let scanner = try await scanner(arguments.cluster, for: request)
        var run = JournalRun(ApplyRun(examining: scanner, flags: flags, confirmation: confirmation), password: request)
        if undo { return try await run.undo(journal, on: []) }
        try await run.resume(journal)
    }

    private func request(for user: String, retires: Bool) -> PasswordRequest {
        PasswordRequest(
            user: user,
            newPasswordFile: URL(fileURLWithPath: newPasswordFile).path,
            oldPasswordFile: oldPasswordFile.map { URL(fileURLWithPath: $0).path },
            retires: retires
        )
    }

    private func scanner(_ cluster: ClusterOptions, for request: PasswordRequest) async throws -> ExaminationRun {
        let new = try Self.password(inFile: newPasswordFile, option: "--new-password-file")
        let old = try oldPasswordFile.map { try Self.password(inFile: $0, option: "--old-password-file") }
        guard new != old else {
            throw CommandError(.usage, "--new-password-file and --old-password-file contain the same password.")
        }
        let book = try RuleBook(ruleFlags, language: flags.languageFlags.language)
        var scanner = try await ExaminationRun(cluster, book: book, rules: ruleFlags)
        scanner.prepareForPlanning(applyingWith: apply || undo || resume ? confirmation : nil, flags: flags)
        scanner.access.addPasswords(new: new, old: old, of: request.user)
        return scanner
    }

    private static func password(inFile path: String, option: String) throws -> Secret {
        let password = try ConnectionFlags.password(inFile: path, option: option)
        guard !password.isEmpty, !password.reveal().utf8.contains(where: { $0 < UInt8(ascii: " ") }) else {
            throw CommandError(
                .usage,
                "\(path) must contain one line with the password, and no control characters (check \(option))"
            )
        }
        return password
    }
}
