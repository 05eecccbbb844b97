package import ClusterModel
import Deployment
package import Diagnosis
package import Examination
import Localization

extension Examination {
    /// Whether some writes are known to exist only in a backup.
    package var needsRestore: Bool { backups.contains(where: \.needsRestore) }

    /// The recommendation to restore the writes that exist only in backups; nil if there are none.
    ///
    /// One command restores all backups that need the same options as the oldest one.
    package var restoreStep: NextStep? {
        guard let oldest = backups.first(where: \.needsRestore) else { return nil }
        let restored = backups.filter { $0.needsRestore && $0.options == oldest.options }
        let nodes = language.names(restored.map(\.node).withoutDuplicates)
        var text = language.localized(
            """
            Some writes that \(nodes) had received are missing on the master, but are in a backup. The following \
            command restores the missing keys, and replaces no current value. It also brings back any keys that \
            clients have deleted since:
            """
        )
        if let prefix = oldest.prefixForSkippedKeys {
            text = language.localized(
                """
                The backup of \(nodes) has values that differ from the current ones, and that the restore has skipped. \
                If you don't need them, delete the backup. Otherwise, restore them under the prefix \"\(prefix)\", \
                and merge them in your application:
                """
            )
        }
        let command = commandLine.command(
            "fix",
            arguments: targets.map(ShellWord.quoted),
            trailing: restored.flatMap { ["--restore", ShellWord.quoted($0.location)] } + oldest.options
        )
        return NextStep(text, command: command)
    }

    /// Whether a full sync of this replica has begun, or its master has accepted one.
    package func hasAcceptedSync(of replica: NodeName) -> Bool {
        let copy = deployment.copies[replica]
        return copy.process?.isSyncing == true || deployment.running(copy.master)?.hasWaitingReplica == true
    }

    /// Whether each key has one master that serves it, which a restore requires.
    var canRestore: Bool { !hasOutage && deployment.masters.allSatisfy { $0.view?.myself?.openSlots.isEmpty != false } }

    /// The step, preceded by the names of the backups that have to be restored after it.
    func namingBackups(in step: NextStep) -> NextStep {
        let later = backups.filter { $0.needsRestore && step.command?.contains(ShellWord.quoted($0.location)) != true }
        guard !later.isEmpty else { return step }
        let locations = later.map(\.location).joined(separator: ", ")
        let reminder = language.localized(
            "Some writes are in a backup (\(locations)). After this step, scan again for the command that restores them."
        )
        var step = step
        step.quotedAdvice += step.advice
        step.text = language.sentences([reminder, step.text])
        return step
    }
}
