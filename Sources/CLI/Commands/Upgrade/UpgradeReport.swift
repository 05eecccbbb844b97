import ClusterModel
import Diagnosis
import Localization
import RepairPlanning
import Reports
import RuleFormat
import Rules
import UserText

/// What an upgrade breaks, how to roll back, and the order of restarts, for a person at a terminal.
struct UpgradeReport {
    let report: Report
    let plan: UpgradePlan
    let style: TerminalStyle
    let verbose: Bool

    var text: String {
        let head = TerminalHead(report: report, style: style, verbose: false).line + "\n"
        guard !plan.from.isEmpty else {
            if plan.isBlocked { return head + notes }
            return head + line(style.localized("All nodes already run \(plan.target)."), indent: 2)
        }
        var text = head + "  " + style.bold("\(old) \(style.arrow) \(plan.target)") + "\n"
        text += entry(style.localized("problem"), text: openProblems)
        if report.diagnosis.cluster.service == nil, !plan.preparation.isEmpty {
            text += rollbackEntry
            text += entry(style.localized("note\(hint: "label")"), text: rewrittenFilesWarning)
        }
        text += notes
        for problem in report.diagnosis.problems where Self.isAboutUpgrades(problem) {
            text += "\n" + ProblemBlock(problem, in: report, style: style, verbose: verbose).text
        }
        if let service = report.diagnosis.cluster.service {
            return text + "\n"
                + line(
                    style.localized("\(service) manages node restarts. Start the upgrade through that service."),
                    indent: 2
                )
        }
        return text + (plan.steps.isEmpty ? "" : "\n" + order)
    }

    /// An upgrade is also the time to update the clients.
    private static func isAboutUpgrades(_ problem: Problem) -> Bool {
        problem.rule.topics.contains("upgrade")
    }

    private var old: String { plan.from.map(\.description).joined(separator: ", ") }

    private var notes: String {
        let label = style.localized("note\(hint: "label")")
        return plan.notes.map { note in entry(label, text: report.labels.applied(to: note)) }.joined()
    }

    /// What has to be repaired before anything is restarted.
    private var openProblems: String {
        let problems = report.diagnosis.problems.filter { !Self.isAboutUpgrades($0) && $0.severity >= .error }
        guard let worst = problems.first else { return "" }
        let more = problems.count > 1 ? style.language.andMoreLikeIt(problems.count - 1) : ""
        let summary = worst.findings.first?.message ?? worst.rule.title
        return style.localized("\(summary)\(more). Repair this before you upgrade.")
    }

    /// Empty if the plan is a rollback itself, and can simply be reversed.
    private var rollbackEntry: String {
        if plan.rollback == .sameOrder, plan.from.allSatisfy({ plan.target.version < $0 }) { return "" }
        // Never wrapped, so that it can be copied.
        let command = plan.rollbackCommand.map { "              \($0.printable)\n" } ?? ""
        return entry(style.localized("rollback"), text: rollback) + command
    }

    private var rewrittenFilesWarning: String {
        let rejecting = plan.from.filter { FileConversion(from: plan.target.version, to: $0).isNeeded }
        guard let version = rejecting.first else { return "" }
        return style.localized(
            """
            \(version.description) may not start with files that \(plan.target) has rewritten, so replacing the binary \
            is not enough for a rollback. CONFIG REWRITE, ACL SAVE and Sentinel all rewrite files.
            """
        )
    }

    private var rollback: String {
        switch plan.rollback {
        case .sameOrder:
            return style.localized(
                """
                keeps all keys, because \(old) can read data written by \(plan.target). Stop using new commands, \
                then run this command, which prints the steps:
                """
            )
        case .byReplication:
            return style.localized(
                """
                keeps all keys, but only while the upgraded masters are running. \(old) must sync from those masters, \
                because it can't read the data files of \(plan.target). A rollback is not possible while you use a new \
                feature, such as hash field TTLs or the 'server' object in Lua. This command prints the steps:
                """
            )
        case .backupOnly:
            return style.localized(
                """
                not possible once a master is upgraded, because \(old) can't read data from \(plan.target). \
                Restoring a backup loses all later writes.
                """
            )
        }
    }

    private var order: String {
        var text = line(introduction, indent: 2) + "\n"
        text += section(0, title: style.localized("Prepare each host"), instructions: plan.preparation)
        for (number, step) in zip(1..., plan.steps) {
            let title = describe(step.reason, on: report.labels[step.node])
            text += section(number, title: title, instructions: step.instructions)
        }
        return text
    }

    private var introduction: String {
        let rules = style.localized(
            """
            The upgrade takes \(count(.restart), "restart") and \(count(.failover), "failover"). Save this plan, and \
            stop at any error or refusal. After each restart, wait until INFO on that server shows the new version, \
            loading:0 and, on a replica, master_link_status:up.
            """
        )
        guard !report.labels.isEmpty else { return rules }
        let containers = style.localized(
            """
            To change a binary, replace the container's image. A StatefulSet needs the update strategy OnDelete, and \
            an init container to move files. Data that is not on a volume is lost. Generate this plan again before \
            each failover, because a restart can change a container's address.
            """
        )
        return style.language.sentences([rules, containers])
    }

    private func section(_ number: Int, title: String, instructions: [UpgradeInstruction]) -> String {
        let padding = String(repeating: " ", count: max(1, 4 - String(number).count))
        var text = "  \(number)\(padding)\(style.bold(title.printable))\n"
        for instruction in instructions {
            if let sentence = instruction.text { text += line(sentence, indent: 6) }
            // Never wrapped, so that they can be copied.
            for command in instruction.commands { text += "        \(command.printable)\n" }
        }
        return text
    }

    private func count(_ kind: UpgradeStep.Kind) -> Int { plan.steps.count { $0.kind == kind } }

    private func describe(_ reason: UpgradeStep.Reason, on node: String) -> String {
        switch reason {
        case .replica(let master):
            style.localized("Restart \(node), a replica of \(report.labels[master?.text ?? "?"])")
        case .withoutSlots: style.localized("Restart \(node), a master without slots")
        case .takesOver(let master): style.localized("Promote \(node) in place of \(report.labels[master])")
        case .replacedInCluster: style.localized("Fail over \(node) to a replica")
        case .replaced:
            style.localized("Fail over \(node) to a replica (clients must switch to the new master)")
        case .formerMaster: style.localized("Restart the former master \(node) (it will need a full sync)")
        case .alone:
            style.localized("Restart the master \(node), with downtime because no replica can replace it")
        case .sentinel: style.localized("Restart the Sentinel \(node)")
        }
    }

    private func entry(_ label: String, text: String) -> String {
        text.isEmpty ? "" : TerminalText.entry(label, text: text, indent: 2, column: 10, width: style.width)
    }

    private func line(_ text: String, indent: Int) -> String {
        TerminalText.entry("", text: text, indent: indent - 1, column: 1, width: style.width)
    }
}
