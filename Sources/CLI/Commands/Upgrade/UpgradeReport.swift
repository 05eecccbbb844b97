import ClusterModel
import Diagnosis
import Localization
import RepairPlanning
import Reports
import RuleFormat
import Rules

/// What an upgrade breaks, how to roll back, and the order of restarts, for a person at a terminal.
struct UpgradeReport {
    let report: Report
    let plan: UpgradePlan
    let style: TerminalStyle
    let verbose: Bool

    var text: String {
        let head = TerminalHead(report: report, style: style, verbose: false).line + "\n"
        guard !plan.from.isEmpty else {
            return head
                + line(style.localized("All of them already run \(plan.target)."), indent: 2)
        }
        var text = head + "  " + style.bold("\(old) \(style.arrow) \(plan.target)") + "\n"
        text += entry(style.localized("first"), text: openProblems)
        if report.diagnosis.cluster.service == nil { text += entry(style.localized("rollback"), text: rollback) }
        text += plan.notes.map { entry(style.localized("note\(hint: "label")"), text: report.labels.applied(to: $0)) }
            .joined()
        for problem in report.diagnosis.problems where Self.isAboutUpgrades(problem) {
            text += "\n" + ProblemBlock(problem, in: report, style: style, verbose: verbose).text
        }
        if let service = report.diagnosis.cluster.service {
            return text + "\n"
                + line(
                    style.localized("\(service) restarts the nodes itself: start the upgrade there."),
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

    /// What has to be repaired before anything is restarted.
    private var openProblems: String {
        let problems = report.diagnosis.problems.filter { !Self.isAboutUpgrades($0) && $0.severity >= .error }
        guard let worst = problems.first else { return "" }
        let more = problems.count > 1 ? style.language.andMoreLikeIt(problems.count - 1) : ""
        let summary = worst.findings.first?.message ?? worst.rule.title
        return style.localized("repair what is broken now: \(summary)\(more)")
    }

    private var rollback: String {
        guard plan.isPossible else { return "" }
        switch plan.rollback {
        case .sameOrder:
            return style.localized(
                "the same steps with the old program. Servers with \(old) read the data of \(plan.target)."
            )
        case .byReplication:
            return style.localized(
                """
                servers with \(old) can't read files from \(plan.target), but can sync from new masters while \
                repl-diskless-sync is yes and nothing new is used, such as expiry of hash fields. Move dump.rdb \
                and the append-only files of a replica away before you start the old program there; then the \
                same order.
                """
            )
        case .backupOnly:
            return style.localized(
                """
                none after the first failover: servers with \(old) can't load files or replicate from \
                \(plan.target). Copy dump.rdb of each master after a BGSAVE, before you begin.
                """
            )
        }
    }

    private var order: String {
        let (restarts, failovers) = (count(.restart), count(.failover))
        let inContainers = !report.labels.isEmpty
        let lead =
            inContainers
            ? style.localized(
                """
                \(restarts, "restart"), \(failovers, "failover"). Replace each container with one of \(plan.target), in \
                this order (a StatefulSet needs the update strategy OnDelete), and wait until it has synced. A container \
                loses what is not on a volume. Addresses change, so ask for this plan again before a failover, and run \
                its script in one of the containers.
                """
            )
            : style.localized(
                """
                \(restarts, "restart"), \(failovers, "failover"). Install \(plan.target) first. \
                Run each step on the machine of its node, and stop if a command fails.
                """
            )
        var text = line(lead, indent: 2)
        if plan.needsPassword {
            text += line(
                style.localized("Put the password in REDISCLI_AUTH first."),
                indent: 2
            )
        }
        for (index, step) in plan.steps.enumerated() {
            let number = "\(index + 1)"
            let title =
                "\(style.bold(TerminalText.clean(report.labels[step.node])))  \(TerminalText.clean(describe(step.reason)))"
            text += "\n  " + number + String(repeating: " ", count: max(1, 4 - number.count)) + title + "\n"
            // A container that is shut down starts again with its old image.
            if inContainers, step.kind == .restart { continue }
            // Never wrapped, so that they can be copied.
            text += step.script.split(separator: "\n").map { "      \(TerminalText.clean(String($0)))\n" }.joined()
        }
        return text
    }

    private func count(_ kind: UpgradeStep.Kind) -> Int { plan.steps.count { $0.kind == kind } }

    private func describe(_ reason: UpgradeStep.Reason) -> String {
        switch reason {
        case .replica(let master): style.localized("replica of \(report.labels[master])")
        case .withoutSlots: style.localized("master without slots")
        case .takesOver(let master): style.localized("takes over from \(report.labels[master])")
        case .replaced:
            style.localized("one of its replicas takes over, and clients must follow")
        case .formerMaster: style.localized("now a replica; it syncs in full")
        case .alone:
            style.localized("no replica can take over: clients wait until it is back")
        case .sentinel: "Sentinel"
        }
    }

    private func entry(_ label: String, text: String) -> String {
        text.isEmpty ? "" : TerminalText.entry(label, text: text, indent: 2, column: 10, width: style.width)
    }

    private func line(_ text: String, indent: Int) -> String {
        TerminalText.entry("", text: text, indent: indent - 1, column: 1, width: style.width)
    }
}
