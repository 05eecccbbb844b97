import ClusterModel
import Repair
import Reports
import RuleFormat
import Rules

/// One step of a repair as a line.
enum StepText {
    static func command(_ step: RepairStep) -> String { shortened(step.run) }

    /// ADDSLOTS of an old server names thousands of slots; nobody reads them.
    static func shortened(_ words: [CommandWord]) -> String {
        guard words.count > 12 else { return words.shown }
        return Array(words.prefix(6)).shown + " … (\(words.count - 2) arguments)"
    }

    /// - Parameter target: the words that make rcdoctor connect to this cluster.
    static func line(_ event: RepairExecutor.Event, unicode: Bool, target: [String] = []) -> String {
        switch event {
        case .done(let number, let step, let milliseconds, let checks):
            var text =
                "  \(number)  \(unicode ? "✓" : "ok") \(step.node)   \(command(step))   \(Int(milliseconds)) ms\n"
            for check in checks.prefix(1) { text += "       \(check)\n" }
            return TerminalText.clean(text)
        case .dropped(let number, let step):
            return TerminalText.clean(
                "  \(number)  -  \(step.node)   \(command(step))   no longer needed\n"
            )
        case .replanned(let number, let step):
            return TerminalText.clean(
                "  \(number)  -  \(step.node)   \(command(step))   skipped: the plan has changed\n"
            )
        case .saved(let number, let copy):
            let size =
                (copy.keys.map { Formatter.plural(Int64($0), "key") + ", " } ?? "") + Formatter.bytes(Int64(copy.bytes))
            let server = copy.program.map { ["--server", ShellWord.quoted($0)] } ?? []
            let command = (["rcdoctor fix"] + target + ["--restore", ShellWord.quoted(copy.path)] + server).joined(
                separator: " "
            )
            return TerminalText.clean(
                "  \(number)     \(copy.node)   its copy is saved (\(size))\n"
                    + "       to bring its keys back\(copy.keys == nil ? ", on its machine" : ""):\n         \(command)\n"
            )
        case .progress(let number, let step, let words):
            return TerminalText.clean("  \(number)     \(step.node)   \(words)\n")
        case .failed(let number, let step, let reason, let wasRun):
            let state = wasRun ? "check failed" : "not done"
            return TerminalText.clean(
                "  \(number)  \(unicode ? "✗" : "x") \(step.node)   \(command(step))   \(state)\n       \(reason)\n"
            )
        }
    }
}
