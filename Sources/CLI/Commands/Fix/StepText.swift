import ClusterModel
import Foundation
import Gate
import Localization
import Platform
import RepairExecution
import RepairPlanning
import Reports
import Rules
import UserText

/// Formats repair steps and their progress for the terminal.
enum StepText {
    private static var language: Language { .current }

    /// The step's command, in which a password appears as `<password of HOST:PORT>`.
    static func command(_ step: RepairStep, labels: NodeLabels = NodeLabels()) -> String {
        shortened(step.command.map { word in word.namingSource { labels[$0] } })
    }

    /// Abbreviates a long command, such as the ADDSLOTS with thousands of slots that an old server needs.
    static func shortened(_ arguments: [CommandWord]) -> String {
        guard arguments.count > 12 else {
            return arguments.map { $0.shown.count > 60 ? SlotSet(text: $0.shown)?.shortened ?? $0.shown : $0.shown }
                .joined(separator: " ").printable
        }
        return Array(arguments.prefix(6)).shown.printable
            + " … (\(language.localized("\(arguments.count - 2, "argument")")))"
    }

    /// The command that undoes the steps, which includes the journal's path, or else only that path.
    ///
    /// - Parameter undo: nil if the steps can't be undone.
    static func journal(_ path: String, undo: String?) -> String {
        guard let undo else { return "\n  \(language.localized("journal"))    \(path.printable)\n\n" }
        return "\n  \(language.localized("undo"))       \(undo)\n\n"
    }

    private static func restoreCommand(for backup: SavedBackup, target: [String]) -> String {
        let arguments = target + ["--restore", ShellWord.quoted(backup.location)] + backup.restoreOptions
        return (["rcdoctor fix"] + arguments).joined(separator: " ")
    }

    /// The progress line for an event.
    ///
    /// - Parameters:
    ///   - earlierSteps: the number of steps that the journal had before this plan, whose steps are shown from 1.
    ///   - target: the command-line arguments that connect to this cluster.
    ///   - isVerbose: whether a completed step shows its duration and its first check.
    ///   - progress: how far the plan has come after a completed step.
    static func line(
        _ event: RepairExecutor.Event,
        after earlierSteps: Int = 0,
        unicode: Bool,
        target: [String] = [],
        labels: NodeLabels = NodeLabels(),
        isVerbose: Bool = false,
        progress: String? = nil
    ) -> String {
        func head(_ number: Int, mark: String, step: RepairStep) -> String {
            let shown = number - earlierSteps
            return "\(shown < 10 ? "  " : " ")\(shown)  \(mark) \(labels[step.node])   \(command(step, labels: labels))"
        }
        switch event {
        case .done(let number, let step, let elapsed, let checks):
            var text = head(number, mark: unicode ? "✓" : "ok", step: step) + (progress.map { "   \($0)" } ?? "")
            guard isVerbose else { return text + "\n" }
            text += "   \(Int(elapsed.milliseconds)) ms\n"
            for check in checks.prefix(1) { text += detail(labels.applied(to: "\(check)")) }
            return text
        case .dropped(let number, let step):
            return head(number, mark: "- ", step: step) + "   \(language.localized("no longer needed"))\n"
        case .replanned(let number, let step):
            return head(number, mark: "- ", step: step) + "   "
                + language.localized("skipped: the plan has changed\n")
        case .notSaved(let number, let step):
            return head(number, mark: "- ", step: step) + "   " + language.localized("skipped: not saved\n")
        case .saved(let number, let copy):
            let size =
                (copy.keys.map { language.localized("\($0, "key")") + ", " } ?? "")
                + Rules.Formatter.bytes(Int64(copy.bytes))
            let command = restoreCommand(for: copy, target: target)
            return "  \(number - earlierSteps)     \(labels[copy.node])   "
                + language.localized("backup saved (\(size))") + "\n       "
                + language.localized("to restore the keys:") + "\n         \(command)\n"
        case .progress(let number, let step, let message):
            return "  \(number - earlierSteps)     \(labels[step.node])   \(message)\n"
        case .needsOption: return ""
        case .shortfall(let shortfall):
            let lines = labels.applied(to: shortfall.text(in: language)).split(separator: "\n")
            return lines.map { detail(String($0).printable) }.joined()
        case .linkPending(let replica):
            let text = language.localized(
                "\(labels[replica]) has not synced yet. Don't fail over to it until INFO shows master_link_status:up."
            )
            return detail(text)
        case .failed(let number, let step, let reason, let wasRun):
            let state = wasRun ? language.localized("check failed") : language.localized("not done")
            return head(number, mark: unicode ? "✗" : "x", step: step) + "   \(state)\n"
                + detail(labels.applied(toError: reason.description))
        }
    }

    /// Indents a detail line; it is wrapped only on a terminal, so that logs can be searched with grep.
    private static func detail(_ text: String) -> String {
        guard isatty(Output.streams.result) == 1 else { return "       \(text)\n" }
        return TerminalText.paragraph(text, indent: 7, width: TerminalStyle.detect(Output.streams.result).width)
    }
}
