import ClusterModel
import Diagnosis
import Examination
import Localization
import RepairPlanning
import Reports
import RuleFormat
import Rules
import Samples

extension Maintenance {
    /// What is printed once everything is as requested.
    ///
    /// - Parameter next: what has to be done first; it replaces the usual next step.
    func result(
        in examination: Examination,
        style: TerminalStyle,
        hasChanged: Bool = true,
        isDryRun: Bool = false,
        next: NextStep? = nil
    )
        -> String
    {
        if let next {
            // The result of a rebalance would end with a next step of its own.
            let hasSummary = if case .rebalance = self { false } else { !isHandover }
            let state = hasSummary ? result(in: examination, style: style) : ""
            return state + next.text(style, labels: examination.diagnosis.labels)
        }
        switch self {
        case .password(let request): return request.result(in: examination, style: style)
        case .set(let request):
            let setting = request.arguments.map(ShellWord.quoted).joined(separator: " ")
            return TerminalText.paragraph(
                request.node.map { style.localized("\($0) runs with \(setting).") }
                    ?? style.localized("All servers run with \(setting)."),
                indent: 0,
                width: style.width
            )
        case .persist(let selection):
            let names = style.language.names(examination.diagnosis.labels[selection.nodes])
            return TerminalText.paragraph(
                hasChanged
                    ? style.localized("The settings and users of \(names) are saved.")
                    : style.localized("There is no unsaved change on \(names)."),
                indent: 0,
                width: style.width
            )
        case .release(let selection):
            guard selection.nodes.contains(where: examination.leasedNodes.contains) else {
                return style.localized("There is no lease on \(style.language.names(selection.names)).\n")
            }
            return isDryRun ? style.localized("To end the lease, add --apply.\n") : ""
        case .rebalance(let request): return request.result(in: examination, style: style, hasChanged: hasChanged)
        case .undo(let request): return request.result(in: examination, style: style)
        case .drain, .drainForUpgrade, .spread, .failover, .failback:
            let unread = hasChanged ? [] : serversWithUnreadRoles(in: examination)
            guard !unread.isEmpty else { return roles(in: examination, style: style, hasChanged: hasChanged) }
            let doubt = style.localized(
                "rcdoctor can't verify that the roles are saved in the config files. Add --ssh to check the files."
            )
            return TerminalText.paragraph(doubt, indent: 0, width: style.width)
                + roles(in: examination, style: style, hasChanged: hasChanged)
        }
    }

    private func roles(in examination: Examination, style: TerminalStyle, hasChanged: Bool) -> String {
        if drainedNodes == nil, let nodes = namedNodes {
            let servers = examination.sample.nodes.filter { nodes.contains($0.name) && !$0.isSentinel }
            let lines = examination.diagnosis.labels[servers.map(\.name)].map {
                hasChanged
                    ? style.localized("\($0) is now a master.\n") : style.localized("\($0) is already a master.\n")
            }
            return lines.joined()
        }
        guard let selection = drainedNodes else { return placement(in: examination, style: style) }
        let line = examination.sample.commandLine
        let target = examination.targets.prefix(1)
        let next = NextStep(
            style.localized("Check that the nodes can be stopped:"),
            command: line.command(
                "ok-to-stop",
                arguments: (target + selection.names).map(ShellWord.quoted) + line.scopeOptions
            )
        )
        return style.localized("The drain of \(style.language.names(selection.names)) is complete.\n")
            + next.text(style, labels: examination.diagnosis.labels)
    }

    /// The result of `spread`, with the remaining findings whose advice recommends that command.
    private func placement(in examination: Examination, style: TerminalStyle) -> String {
        let heldBack = examination.notesOnMastersHeldBack(in: style.language)
        let notes = (heldBack + examination.leaseNotes(in: style.language)).map {
            TerminalText.paragraph(examination.diagnosis.labels.applied(to: $0), indent: 0, width: style.width)
        }
        guard examination.leasedNodes.isEmpty else {
            return style.localized("The masters are spread over the nodes that have no lease.\n") + notes.joined()
        }
        guard heldBack.isEmpty else {
            return style.localized("All servers are running and synced, but the masters are not spread evenly.\n")
                + notes.joined()
        }
        return notes.joined() + fullPlacement(in: examination, style: style)
    }

    private func fullPlacement(in examination: Examination, style: TerminalStyle) -> String {
        let remaining = examination.diagnosis.unmutedFindings.filter { finding in
            finding.rule.advice.contains { $0.kind == .rcdoctor && $0.arguments.first == "spread" }
        }
        guard !remaining.isEmpty else {
            return style.localized(
                "All servers are running and synced. The masters are spread over the hosts as evenly as possible.\n"
            )
        }
        let reason = style.localized(
            """
            All servers are running and synced. Failovers can't resolve the following problems, because a failover \
            only moves a master to one of its own replicas, and no eligible replica is in a better place.
            """
        )
        let line = examination.sample.commandLine
        let next = NextStep(
            style.localized("Add or move replicas to other hosts or zones. For the advice on each problem:"),
            command: line.command("scan", arguments: examination.targets.map(ShellWord.quoted) + line.scopeOptions)
        )
        return TerminalText.paragraph(reason, indent: 0, width: style.width) + "\n"
            + remaining.map { $0.summary(style) }.joined() + next.text(style, labels: examination.diagnosis.labels)
    }
}

extension UndoRequest {
    fileprivate func result(in examination: Examination, style: TerminalStyle) -> String {
        if password != nil { return style.localized("The password change was undone.\n") }
        if isIndivisible { return style.localized("The change was undone.\n") }
        let scan = examination.sample.commandLine.command("scan", arguments: examination.targets.map(ShellWord.quoted))
        let summary =
            !includesRecovery
            ? style.localized("The repair was undone, so the original problems may have returned. To check:")
            : style.localized("The other steps were undone, so some problems may have returned. To check:")
        return "\(summary)  \(scan)\n"
    }
}

extension PasswordRequest {
    fileprivate func result(in examination: Examination, style: TerminalStyle) -> String {
        let others = otherPasswordCount(in: examination)
        var text =
            others == 0
            ? style.localized("All servers accept only the new password for the user \"\(user)\".")
            : style.localized("All servers accept the new password for the user \"\(user)\".")
        if let others, others > 0 {
            text = style.language.sentences([text, style.localized("The user also has \(others, "other password").")])
        }
        text = TerminalText.paragraph(text, indent: 0, width: style.width)
        guard !retires, others != 0 else { return text }

        var retirement = self
        retirement.retires = true
        var advice = [style.localized("Switch all applications to the new password, then remove the old one:")]
        if let others, others > 1, oldPassword(in: examination) == nil {
            retirement.oldPasswordFile = "FILE"
            advice.insert(style.localized("Replace FILE with a file that holds the old password."), at: 0)
        }
        let line = examination.sample.commandLine
        let arguments = (examination.targets + retirement.arguments + ["--apply"]).map(ShellWord.quoted)
        let next = NextStep(
            style.language.sentences(advice),
            command: line.command("password", arguments: arguments + line.scopeOptions)
        )
        return text + next.text(style, labels: examination.diagnosis.labels)
    }
}
