import ClusterModel
import Deployment
import Diagnosis
import Examination
import Hosts
import Localization
import RuleFormat

extension Examination {
    /// The scan that also reads the logs and hosts of a symptom's nodes; nil if the cause is known, or they were read.
    ///
    /// It takes seconds and changes nothing, so it comes before any advice that tries one of several causes.
    func evidenceStep(for findings: [Finding]) -> NextStep? {
        let commandLine = commandLine
        guard let rule = findings.first?.rule, findings.allSatisfy(\.isUnexplained),
            commandLine.optionForMoreFiles == "--ssh", hosts.allContainers.isEmpty
        else { return nil }
        let unread = findings.compactMap(\.nodes.first).withoutDuplicates.filter { node in
            node.endpoint?.isOnlyLocal == false && !hosts.canAccessHost(of: node)
                && deployment.running(node)?.managedService == nil
        }
        guard !unread.isEmpty else { return nil }
        let text = language.localized(
            """
            The cause of \(rule.id) is not known. The log and the host of \(language.shortList(of: unread.map(\.text))) \
            can tell the possible causes apart. Read them over SSH:
            """
        )
        let arguments = targets.map(ShellWord.quoted) + commandLine.scopeOptions + ["--ssh"]
        var step = NextStep(text, command: commandLine.command("scan", arguments: arguments))
        step.findings = findings.map(\.id)
        return step
    }
}
