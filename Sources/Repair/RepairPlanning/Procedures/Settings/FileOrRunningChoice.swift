import Deployment
import Diagnosis
import Examination
import Gate
import Localization

/// The two repairs for a server that runs with less persistence, or with more users, than its file has.
///
/// Nothing shows which side is intended: a user may have been added at runtime, or deleted from the file.
struct FileOrRunningChoice {
    private let save: RepairStep
    private let server: Server
    private let protections: [ConfigEdits.Protection]
    private let finding: Finding
    private let examination: Examination
    private var deployment: Deployment { examination.deployment }

    /// Nil if saving the running configuration gives up no protection.
    init?(saving save: RepairStep, files: ConfigEdits, for finding: Finding, in examination: Examination) {
        protections = files.protections(in: save.action.savedFile, on: save.node)
        guard !protections.isEmpty, let server = examination.deployment.running(save.node) else { return nil }
        self.save = save
        self.server = server
        self.finding = finding
        self.examination = examination
    }

    var options: [RepairOption] {
        let language = examination.language
        let entries = language.names(protections.map(\.entry.description))
        let keepRunning = language.localized("save the running configuration of \(server.name), including \(entries)")
        let users = protections.compactMap(\.entry.userName)
        let followFile =
            users.count == protections.count
            ? language.localized("delete the users that the file of \(server.name) lacks (\(language.names(users)))")
            : language.localized("make \(server.name) match its file (\(entries))")
        return [
            RepairOption(value: "running", title: keepRunning, steps: [save]),
            RepairOption(value: "file", title: followFile, steps: stepsToMatchFile ?? []),
        ]
    }

    /// Nil if a password is needed, or if replicas or Sentinels depend on a user that would be deleted.
    private var stepsToMatchFile: [RepairStep]? {
        let requiredUsers =
            ["default"] + deployment.servers.compactMap(\.replicationUser)
            + deployment.copies.sentinels.compactMap(examination.user)
        var changes: [SettingChange] = []
        var deletions: [RepairStep] = []
        for protection in protections {
            switch protection.entry {
            case .setting(let name):
                guard let value = protection.written, let change = SettingChange(of: name, on: server, to: value) else {
                    return nil
                }
                changes.append(change)
            case .user(let name, _):
                guard !requiredUsers.contains(name) else { return nil }
                let title = "delete the user and close its connections, which can't be undone"
                deletions.append(RepairStep(finding, on: server.name, title: title, action: .deleteUser(name)))
            }
        }
        let settings = SettingSteps(for: finding, title: "use the value from the config file").steps(for: changes)
        return settings.filter { !$0.action.rewritesFile } + deletions
    }
}
