import Gate
import Localization

/// Why an undo leaves a change in place; each case has the step that would revert the change.
enum UndoObstacle: Refusal {
    case oldPasswordUnknown(RepairStep)
    case settingChanged(RepairStep)

    func text(in language: Language) -> String {
        switch self {
        case .oldPasswordUnknown(let step):
            language.localized(
                """
                The old password is not in the journal. Set it manually on \(step.node): \(step.command.shown), then \
                CONFIG REWRITE
                """
            )
        case .settingChanged(let step):
            language.localized(
                """
                The setting has been changed since the step ran on \(step.node). To restore the original value \
                anyway, run \(step.command.shown) there.
                """
            )
        }
    }
}
