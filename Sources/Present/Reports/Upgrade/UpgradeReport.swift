import ClusterModel
import Diagnosis
import RuleFormat
import Rules
package import Upgrade

/// What an upgrade breaks, how to roll back, and the order of restarts, for a person at a terminal.
package struct UpgradeReport {
    private let report: Report
    private let plan: UpgradePlan
    private let style: TerminalStyle
    private let verbose: Bool

    package init(_ report: Report, _ plan: UpgradePlan, style: TerminalStyle, verbose: Bool) {
        self.report = report
        self.plan = plan
        self.style = style
        self.verbose = verbose
    }

    package var text: String {
        let head = TerminalHead(report: report, style: style, verbose: false).line + "\n"
        guard !plan.from.isEmpty else {
            return head
                + line(style.either("All of them already run \(plan.target).", "它们都已经是 \(plan.target)。"), indent: 2)
        }
        var text = head + "  " + style.bold("\(old) \(style.arrow) \(plan.target)") + "\n"
        text += entry(style.either("first", "首先"), trouble)
        if report.diagnosis.cluster.service == nil { text += entry(style.either("rollback", "退路"), rollback) }
        text += plan.notes.map { entry(style.either("note", "注意"), $0) }.joined()
        for problem in report.diagnosis.problems where Self.isAboutUpgrades(problem) {
            text += "\n" + ProblemBlock(problem, report.fixes, style, verbose: verbose).text
        }
        if let service = report.diagnosis.cluster.service {
            return text + "\n"
                + line(
                    style.either(
                        "\(service) restarts the nodes itself: start the upgrade there.",
                        "\(service) 会自行重启节点：请在该服务中发起升级。"
                    ),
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
    private var trouble: String {
        let problems = report.diagnosis.problems.filter { !Self.isAboutUpgrades($0) && $0.severity >= .error }
        guard let worst = problems.first else { return "" }
        let more = problems.count > 1 ? style.language.andMoreLikeIt(problems.count - 1) : ""
        let words = worst.findings.first?.message ?? worst.rule.title
        return style.either("repair what is broken now: \(words)\(more)", "先修复现有的问题：\(words)\(more)")
    }

    private var rollback: String {
        guard plan.isPossible else { return "" }
        switch plan.rollback {
        case .sameOrder:
            return style.either(
                "the same steps with the old program. Servers with \(old) read the data of \(plan.target).",
                "\(old) 能读 \(plan.target) 的数据：用旧程序按同样的步骤进行。"
            )
        case .byReplication:
            return style.either(
                "servers with \(old) can't read files from \(plan.target), but can sync from new masters while repl-diskless-sync is yes and "
                    + "nothing new is used, such as expiry of hash fields. Move dump.rdb and the append-only files of a replica away before you start the old "
                    + "program there; then the same order.",
                "\(old) 读不了 \(plan.target) 的文件，但只要 repl-diskless-sync 为 yes，且没有用到新功能（例如哈希字段过期），旧版本的从节点仍能从新的主节点同步。"
                    + "在从节点上启动旧程序之前，先移走 dump.rdb 和 AOF 文件，然后按同样的顺序进行。"
            )
        case .backupOnly:
            return style.either(
                "none after the first failover: servers with \(old) can't load files or replicate from \(plan.target). Copy dump.rdb of each master "
                    + "after a BGSAVE, before you begin.",
                "第一次故障转移之后就没有退路：\(old) 既读不了 \(plan.target) 的文件，也不能从它同步。开始之前在每个主节点上执行 BGSAVE，并复制 dump.rdb。"
            )
        }
    }

    private var order: String {
        let (restarts, failovers) = (count(.restart), count(.failover))
        var text = line(
            style.either(
                "\(Formatter.plural(Int64(restarts), "restart")), \(Formatter.plural(Int64(failovers), "failover")). "
                    + "Install \(plan.target) first. Run each step on the machine of its node, and stop if a command fails.",
                "\(restarts) 次重启，\(failovers) 次故障转移。先安装 \(plan.target)。每一步都在对应节点的机器上执行；任何命令失败都请停止。"
            ),
            indent: 2
        )
        if plan.needsPassword {
            text += line(
                style.either("Put the password in REDISCLI_AUTH first.", "先把密码放入环境变量 REDISCLI_AUTH。"),
                indent: 2
            )
        }
        for (index, step) in plan.steps.enumerated() {
            let number = "\(index + 1)"
            let title = "\(style.bold(TerminalText.clean(step.node)))  \(TerminalText.clean(words(step.reason)))"
            text += "\n  " + number + String(repeating: " ", count: max(1, 4 - number.count)) + title + "\n"
            // Never wrapped, so that they can be copied.
            text += (step.run + [step.wait]).map { "      \(TerminalText.clean($0))\n" }.joined()
        }
        return text
    }

    private func count(_ kind: UpgradeStep.Kind) -> Int { plan.steps.count { $0.kind == kind } }

    private func words(_ reason: UpgradeStep.Reason) -> String {
        switch reason {
        case .replica(let master): style.either("replica of \(master)", "\(master) 的从节点")
        case .withoutSlots: style.either("master without slots", "没有槽的主节点")
        case .takesOver(let master): style.either("takes over from \(master)", "接替 \(master)")
        case .replaced:
            style.either("one of its replicas takes over, and clients must follow", "由它的一个从节点接替，客户端必须跟着切换")
        case .formerMaster: style.either("now a replica; it syncs in full", "现在是从节点；将进行全量同步")
        case .alone:
            style.either("no replica can take over: clients wait until it is back", "没有从节点能接替：恢复之前客户端只能等待")
        case .sentinel: "Sentinel"
        }
    }

    private func entry(_ label: String, _ text: String) -> String {
        text.isEmpty ? "" : TerminalText.entry(label, text, indent: 2, column: 10, width: style.width)
    }

    private func line(_ text: String, indent: Int) -> String {
        TerminalText.entry("", text, indent: indent - 1, column: 1, width: style.width)
    }
}
