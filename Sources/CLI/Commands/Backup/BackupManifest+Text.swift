import ClusterModel
import Diagnosis
import Examination
import Localization
import RepairExecution
import RepairPlanning
import Reports
import Rules
import Samples
import SavedData

extension BackupManifest {
    /// The files of the backup, what it guarantees, and the next step.
    func text(at path: String, of examination: Examination, style: TerminalStyle) -> String {
        let labels = examination.diagnosis.labels
        let heading = style.localized("file|master|saved from|slots|keys|size").split(separator: "|").map(String.init)
        let rows = shards.map { shard in
            [
                shard.file, labels[shard.master], labels[shard.source], shard.slots.count.grouped,
                shard.keys?.grouped ?? "?",
                Formatter.bytes(Int64(shard.bytes)),
            ]
        }
        let table = TextTable.lines([heading] + rows).map { "  \($0)\n" }.joined()
        let line = examination.sample.commandLine
        let targets = examination.targets.map(ShellWord.quoted)
        let restore = line.command("fix", arguments: targets + ["--restore", ShellWord.quoted(path)])
        func paragraph(_ text: String) -> String { TerminalText.paragraph(text, indent: 0, width: style.width) }

        var text = table + "\n"
        for shard in shards where shard.keys == nil {
            text += paragraph(
                style.localized(
                    """
                    \(shard.file) is NOT VERIFIED, because it has a format that this rcdoctor does not know. Keep the \
                    file: a server of the same version can load it.
                    """
                )
            )
        }
        if isComplete {
            text += paragraph(
                style.localized("The backup is complete. It has every write acknowledged before \(started).")
            )
        } else if !gaps.isEmpty {
            text += paragraph(style.localized("The backup is INCOMPLETE."))
            text += gaps.map { TerminalText.paragraph(labels.applied(to: $0), indent: 2, width: style.width) }.joined()
        }
        if shards.count > 1 {
            text += paragraph(
                style.localized(
                    "The shards were not saved at one point in time, so some may have later writes than others."
                )
            )
        }
        if isComplete { return text + "\n" + style.localized("To restore the keys:") + "\n    \(restore)\n" }
        guard !gaps.isEmpty else { return text }
        let next = NextStep(
            style.localized("Keep this backup, resolve the cause, and make another one. To look for the cause:"),
            command: line.command("scan", arguments: targets + line.scopeOptions)
        )
        return text + next.text(style, labels: labels)
    }
}
