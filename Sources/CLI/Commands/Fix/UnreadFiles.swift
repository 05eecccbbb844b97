import ClusterModel
import Diagnosis
import Examination
import Localization
import RepairExecution
import Rules
import Samples

/// What the operator is told about servers whose files rcdoctor can neither check nor keep private.
struct UnreadFiles {
    private let names: String
    private let connection: ConnectionArguments
    private let language = Language.current

    init(of nodes: [NodeName], in examination: Examination) {
        let labels = examination.diagnosis.labels[nodes]
        names = labels.count > 6 ? language.localized("\(labels.count, "node")") : language.names(labels)
        connection = examination.sample.commandLine
    }

    var risk: String {
        language.localized(
            """
            rcdoctor lacks access to the files of \(names). Rewriting a config or ACL file erases any edits that the \
            server has not loaded, and can make the file and its passwords readable by all users.
            """
        )
    }

    /// The risk, and the option that avoids it.
    var question: String {
        let remedy = connection.optionForMoreFiles.map {
            language.localized("With \($0), rcdoctor checks the files and keeps their modes.")
        }
        return language.sentences([risk, remedy ?? ""])
    }

    /// The next step after a change that is in effect on the running servers only.
    func saving(by command: (_ option: String) -> String) -> NextStep {
        let state = language.localized("The changes on \(names) are not saved, so a restart would revert them.")
        return nextStep(after: state, command: command)
    }

    /// The next step after a change that was refused.
    func repeating(by command: (_ option: String) -> String) -> NextStep {
        nextStep(after: language.localized("This change is safe only if it is saved at once."), command: command)
    }

    /// The next step if saving is the request itself, which is made for servers without host access.
    func consenting(by command: (_ option: String) -> String) -> NextStep { consentStep(after: "", command: command) }

    private func consentStep(after lead: String, command: (_ option: String) -> String) -> NextStep {
        let consent = RepairOptions.Name.rewriteUnreadFiles.rawValue
        let condition = language.localized("If you accept that, add \(consent):")
        return NextStep(language.sentences([lead, risk, condition]), command: command(consent))
    }

    private func nextStep(after lead: String, command: (_ option: String) -> String) -> NextStep {
        let consent = RepairOptions.Name.rewriteUnreadFiles.rawValue
        guard let access = connection.optionForMoreFiles else { return consentStep(after: lead, command: command) }
        let choice = language.localized("Add \(access) as below, or \(consent) if you accept that risk:")
        return NextStep(language.sentences([lead, risk, choice]), command: command(access))
    }
}
