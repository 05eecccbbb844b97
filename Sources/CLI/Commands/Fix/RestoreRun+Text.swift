import ClusterModel
import Examination
import Localization
import Nodes
import Platform
import RepairExecution
import RepairPlanning
import Samples
import UserText

extension RestoreRun {
    /// The command of this run for other files, without the options on conflicts and confirmation.
    func command(restoring locations: [String], to target: Examination?) -> String {
        let arguments =
            locations.flatMap { ["--restore", ShellWord.quoted($0)] }
            + SavedBackup.restoreOptions(executable: executable, slots: nil) + selectionOptions
        guard let target else { return access.commandLine.command("fix", arguments: ["HOST:PORT"] + arguments) }
        return (["rcdoctor fix"] + target.arguments(of: "fix") + arguments).joined(separator: " ")
    }

    var selectionOptions: [String] {
        SavedBackup.restoreOptions(executable: nil, slots: selection.slots)
            + selection.patterns.flatMap { ["--match", ShellWord.quoted($0)] }
    }

    /// The text of an error, which may end with a full stop.
    func clause(_ error: any Error) -> String { "\(error)".replacing(/\.$/, with: "") }

    private var conflictOptions: String {
        switch conflict {
        case .keep: ""
        case .replace: " --replace --allow destructive"
        case .prefixed(let prefix): " --prefix \(ShellWord.quoted(prefix))"
        }
    }

    func text(of choice: DatasetChoice, target: Examination?) -> String {
        let options = conflictOptions + (isDryRun ? " --dry-run" : "")
        let alternatives = choice.alternatives.map {
            "\($0.title)\n  \(command(restoring: $0.locations, to: target))\(options)"
        }
        return ([choice.description, language.localized("Nothing was changed.")] + alternatives).joined(separator: "\n")
    }

    func text(of stop: RestoreStop, path: String) -> String {
        let outcome = stop.outcome
        var sentences = [
            language.localized("the restore of \(path) has stopped: \(clause(stop))."),
            language.localized("It had written \(outcome.keys, "key")."),
        ]
        if outcome.libraries > 0 { sentences.append(libraryText(outcome)) }
        if outcome.unanswered > 0 {
            sentences.append(language.localized("The server has not confirmed \(outcome.unanswered.grouped) more."))
        }
        return language.sentences(sentences + [language.localized("To restore the rest, run the same command again.")])
    }

    private func libraryText(_ outcome: RestoreOutcome) -> String {
        language.localized("Function libraries loaded, counted on each master: \(outcome.libraries).")
    }

    func showComparison(of job: Job, namesFile: Bool) {
        let (plan, keys, libraries) = (job.plan, job.plan.keys, job.plan.libraries)
        let name = job.examination.targets.joined(separator: " ")
        if namesFile { Output.result(job.path.printable + ":\n") }
        if !selection.isEverything, keys.isEmpty, plan.prefixed + plan.expired == 0 {
            return Output.result(language.localized("No key in \(job.path) is selected.\n"))
        }
        Output.result(
            language.localized(
                """
                Keys in the backup, compared with \(name): \(keys.missing) missing, \(keys.equal) equal, \
                \(keys.different + plan.prefixed) different, \(plan.expired) expired.\n
                """
            )
        )
        guard !libraries.isEmpty else { return }
        Output.result(
            language.localized(
                """
                Function libraries, counted on each master: \(libraries.missing) missing, \(libraries.equal) equal, \
                \(libraries.different) different.\n
                """
            )
        )
    }

    func show(_ outcome: RestoreOutcome, of job: Job) {
        let count = outcome.keys
        Output.result(
            language.localized("\(count) \(count == 1 ? "key was" : "keys were") restored. \(job.path) is unchanged.\n")
        )
        if outcome.libraries > 0 { Output.result(libraryText(outcome) + "\n") }
        if outcome.skipped > 0 {
            Output.result(language.localized("Skipped \(outcome.skipped, "key") that changed after the comparison.\n"))
        }
        if conflict != .replace { showConflicts(of: job) }
    }

    /// Prints the ways to restore the keys that are skipped because their values differ.
    func showConflicts(of job: Job) {
        guard job.plan.different > 0 else { return }
        let command = "  " + command(restoring: [job.path], to: job.examination)
        let count = job.plan.different
        let heading =
            isDryRun
            ? language.localized(
                "A restore would skip \(count, "key") whose current value differs. To restore under a prefix:\n"
            )
            : language.localized(
                "Skipped \(count, "key") whose current value differs from the backup. To restore under a prefix:\n"
            )
        Output.result(
            heading + "\(command) --prefix \(unusedPrefix)\n"
                + language.localized("To back up and then overwrite the current values:\n")
                + "\(command) --replace --allow destructive\n"
        )
    }

    func showCommand(convertingOneOf paths: [String], for target: Examination?) {
        Output.result(
            language.localized(
                """
                Only a temporary server can read this backup, and a dry run starts none. The restore first \
                compares the keys with the target, and asks before it writes any:\n
                """
            )
        )
        Output.result("  \(command(restoring: paths, to: target))\(conflictOptions)\n")
    }

    func showCommand(afterDryRunOf jobs: [Job]) {
        let count = jobs.reduce(0) { $0 + $1.plan.writes }
        Output.result(language.localized("This was a dry run. To write \(count, "key"):\n"))
        for group in jobs.grouped(by: \.examination.targets) {
            Output.result("  \(command(restoring: group.map(\.path), to: group[0].examination))\(conflictOptions)\n")
        }
    }
}
