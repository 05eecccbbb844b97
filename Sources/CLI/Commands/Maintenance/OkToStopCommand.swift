import ArgumentParser
import ClusterModel
import Diagnosis
import Examination
import Foundation
import Gate
import HostAccess
import Localization
import Nodes
import RepairExecution
import RepairPlanning
import Reports
import RuleLoading
import Rules

struct OkToStopCommand: ResultCommand, ClusterFlags {
    static let configuration = CommandConfiguration(
        commandName: "ok-to-stop",
        abstract: "Check whether nodes, hosts or pods can safely be stopped together.",
        discussion: """
              rcdoctor ok-to-stop 10.0.0.11:7000 10.0.0.12:7001    one node
              rcdoctor ok-to-stop 10.0.0.11:7000 db2 --ssh         all nodes of a host
              rcdoctor ok-to-stop --kubernetes -n cache redis-2    a pod

            The answer is yes if all slots stay served without a failover, the
            Sentinel quorum and min-replicas-to-write still hold, no data exists only
            on these nodes, and nothing is known to prevent their restart. If
            rcdoctor can't tell, the answer is no. The check is read-only. To move the
            master roles away first, use rcdoctor drain. Other nodes that a drain has
            cleared count as stopped.

            Exit status: 0 yes, 1 no, 64 a name matches no node,
            69 no target reachable, 77 wrong password.
            """
    )

    @OptionGroup(title: "Connection") var connection: ConnectionFlags

    @Option(
        help: ArgumentHelp(
            "How long to wait for the nodes to become safe to stop, such as 90s or 10m.",
            valueName: "duration"
        )
    )
    var wait: TimeSpan?

    @Flag(
        inversion: .prefixedNo,
        help: "Check that the nodes can restart (default). Disable with --no-restart-check."
    )
    var restartCheck = true

    @OptionGroup var output: OutputFlags<BasicFormat>
    @OptionGroup var languageFlags: LanguageFlags
    @OptionGroup(title: "Rules") var ruleFlags: RuleFlags
    @OptionGroup(title: "Containers") var containerFlags: ContainerFlags
    @OptionGroup(title: "Hosts") var hostFlags: HostFlags

    @Argument(
        help: ArgumentHelp(
            "Any node of the cluster (omit if an option selects the cluster), followed by what to stop.",
            valueName: "target"
        )
    )
    var targets: [String] = []

    func run() async throws {
        let first = Array(targets.prefix(1))
        let hasTarget =
            !selectsCluster || targets.count > 1 && first.contains(where: isClusterName)
        let names = targets.dropFirst(hasTarget ? 1 : 0)
        guard !names.isEmpty else {
            throw CommandError(
                .usage,
                localized:
                    "specify a cluster address and the nodes to stop: rcdoctor ok-to-stop HOST:PORT NODE|HOST|POD"
            )
        }
        let cluster = try ClusterOptions(hasTarget ? first : [], flags: self)
        let book = try RuleBook(ruleFlags, language: languageFlags.language)
        var scanner = try await ExaminationRun(cluster, book: book, rules: ruleFlags)
        scanner.readsLeases = true
        let seeds = scanner.access.containers?.seeds ?? cluster.namedNodes
        var poll = Poll(limit: wait)
        while true {
            let examination = try await poll.examine(seeds, with: scanner)
            let selection = try await NodeSelection(arguments: Array(names), in: examination)
            let saved = await SaveMarks.savedParts(of: selection.nodes, in: examination, access: scanner.access)
            let check = StopAnswer(selection, willRestart: restartCheck, saved: saved, in: examination)
            if let reason = check.reasons.first,
                await poll.waits(
                    because: examination.diagnosis.labels.applied(to: reason.text(in: languageFlags.language))
                )
            {
                continue
            }
            switch output.format {
            case .json: Output.result(try JSONReport.data(json(check)))
            case .terminal: Output.result(text(check, labels: examination.diagnosis.labels))
            }
            guard check.isSafe else { throw ExitCode(ExitStatus.findings.rawValue) }
            return
        }
    }

    private func text(_ check: StopAnswer, labels: NodeLabels) -> String {
        let style = languageFlags.style()
        func entries(_ label: String, texts: [String]) -> String {
            texts.map {
                TerminalText.entry(label, text: labels.applied(to: $0), indent: 2, column: 8, width: style.width)
            }
            .joined()
        }
        let names = style.language.names(check.selection.names)
        let nodes = style.language.names(labels[check.selection.nodes])
        let answer =
            check.isSafe
            ? style.localized("Yes, \(names) can be stopped now.") : style.localized("No, do not stop \(names) now.")
        return TerminalText.paragraph(answer, indent: 0, width: style.width)
            + entries(style.localized("nodes\(hint: "label")"), texts: nodes == names ? [] : [nodes])
            + entries(
                style.localized("reason\(hint: "label")"),
                texts: check.reasons.map { $0.text(in: style.language) }
            )
            + entries(style.localized("note\(hint: "label")"), texts: check.notes)
            + (check.next?.text(style, labels: labels) ?? "")
    }

    private func json(_ check: StopAnswer) -> JSONValue {
        let next = check.next.map { step -> JSONValue in
            ["precondition": .string(step.text), "command": step.command.map(JSONValue.string) ?? .null]
        }
        return [
            "schema": 1, "ok": .bool(check.isSafe), "nodes": .strings(check.selection.nodes.map(\.text)),
            "reasons": .strings(check.reasons.map { $0.text(in: languageFlags.language) }),
            "notes": .strings(check.notes), "next": next ?? .null,
        ]
    }
}
