import ClusterModel
import Diagnosis
import Examination
import Localization
import Nodes
import RepairPlanning
import Reports
import Rules

extension Maintenance {
    /// What `fix` prints once the roles are as requested.
    func result(in examination: Examination, style: TerminalStyle) -> String {
        guard case .drain(let selection) = self else {
            return style.localized(
                "All servers are running and synced. The masters are spread over the hosts as evenly as possible.\n"
            )
        }
        let line = examination.sample.commandLine
        let target = examination.diagnosis.labels.isEmpty ? examination.targets.prefix(1) : []
        let next = NextStep(
            style.localized("Check that the nodes can be stopped:"),
            command: line.command(
                "ok-to-stop",
                arguments: (target + selection.names).map(ShellWord.quoted) + line.scopeOptions
            )
        )
        return TerminalText.clean(
            style.localized("The drain of \(style.language.names(selection.names)) is complete.\n")
        )
            + next.text(style, labels: examination.diagnosis.labels)
    }
}
