import ClusterModel
import Derivations
import HostAccess
import Nodes
import ServerConnection

/// Actions and checks as lines for a POSIX shell.
///
/// Each step is a subshell that exits at its first failure, so it does not depend on `set -e`.
struct UpgradeShell {
    /// A command, and what its failure means.
    struct Check {
        let command: String
        let failure: String

        /// Ends the step unless the command succeeds.
        var line: String {
            let stop = "stop \(ShellWord.quoted(failure))"
            return command + (command.count + stop.count < 90 ? " || " : " ||\n  ") + stop
        }
    }

    let connection: ConnectionArguments

    /// `redis-cli` for a node, with the options that rcdoctor was given.
    func client(_ node: NodeName) -> String {
        var target = "-u redis://\(node)"
        if let endpoint = node.endpoint, case .tcp(let outside) = connection.routes.address(of: endpoint) {
            target = "-h \(ShellWord.quoted(outside.host)) -p \(outside.port)"
        }
        // The prompt of --askpass would be lost in the pipes; the plan requires REDISCLI_AUTH instead.
        return (["redis-cli"] + connection.options.filter { $0 != "--askpass" } + [target]).joined(separator: " ")
    }

    func command(_ action: Action, on node: NodeName) -> String {
        let arguments = action.argv.map { if case .text(let text) = $0 { ShellWord.quoted(text) } else { $0.shown } }
        return ([client(node)] + arguments).joined(separator: " ")
    }

    /// Runs an action and checks for OK, because redis-cli exits with 0 even after an error reply.
    func checked(_ action: Action, on node: NodeName) -> Check {
        Check(
            command: "\(command(action, on: node)) | grep -q ^OK",
            failure: "\(node) rejected \(action.argv.prefix(2).shown)"
        )
    }

    /// - Parameter answer: a pattern for grep, as the shell takes it.
    func replyCheck(_ node: NodeName, query: String, answer: String, otherwise failure: String) -> Check {
        Check(command: "\(client(node)) \(query) | grep -q \(answer)", failure: "\(node) \(failure)")
    }

    /// The opposite of `replyCheck`; it also succeeds if the node does not respond.
    func absenceCheck(_ node: NodeName, query: String, answer: String, otherwise failure: String) -> Check {
        let presence = replyCheck(node, query: query, answer: answer, otherwise: failure)
        return Check(command: "! " + presence.command, failure: presence.failure)
    }

    /// Checks that no command from the node's master or AOF has failed.
    func hasRejectedNothing(_ node: NodeName, otherwise failure: String) -> Check {
        absenceCheck(node, query: "INFO stats", answer: "'unexpected_error_replies:[1-9]'", otherwise: failure)
    }

    func isStopped(_ node: NodeName) -> Check {
        Check(command: "! \(client(node)) PING >/dev/null 2>&1", failure: "\(node) is still running")
    }

    func save(_ node: NodeName) -> Check {
        replyCheck(node, query: "SAVE", answer: "^OK", otherwise: "can't save its data")
    }

    func isMaster(_ node: NodeName) -> Check {
        replyCheck(node, query: "INFO replication", answer: "role:master", otherwise: "is not a master")
    }

    func isReplica(_ node: NodeName) -> Check {
        replyCheck(node, query: "INFO replication", answer: "role:slave", otherwise: "is not a replica")
    }

    func isLinked(_ node: NodeName) -> Check {
        replyCheck(
            node,
            query: "INFO replication",
            answer: "master_link_status:up",
            otherwise: "is not connected to a master"
        )
    }

    /// Repeats the checks until all hold, for at most `timeout`.
    func wait(for checks: [Check], timeout: Duration, failure: String) -> Check {
        let seconds = timeout.components.seconds
        let condition = checks.map(\.command).joined(separator: " &&\n  ")
        return Check(
            command: "timeout \(seconds) sh -c "
                + ShellWord.quoted("until\n  \(condition)\ndo sleep 0.2; done 2>/dev/null"),
            failure: "\(failure) after \(seconds) s"
        )
    }

    static func function(_ name: String, lines: [String]) -> String { "\(name)() {\n\(indented(lines))\n}" }

    /// Wraps the lines that follow a shutdown in a block that also runs by itself; they must define all that they use.
    static func resumable(_ lines: [String], whileDown node: NodeName) -> [String] {
        [
            "# If this step ends while \(node) is down, continue with this block in parentheses:",
            subshell(lines),
            "[ $? = 0 ] || exit 1",
        ]
    }

    private static func subshell(_ lines: [String]) -> String {
        let stop = #"stop() { echo "$1: stop here, and run rcdoctor upgrade again" >&2; exit 1; }"#
        return "(\n\(indented([stop] + lines))\n)"
    }

    private static func indented(_ lines: [String]) -> String {
        "  " + lines.joined(separator: "\n").replacing("\n", with: "\n  ")
    }

    func step(_ kind: UpgradeStep.Kind, node: NodeName, reason: UpgradeStep.Reason, lines: [String], wait: Check)
        -> UpgradeStep
    {
        UpgradeStep(
            kind: kind,
            node: node,
            reason: reason,
            run: Self.subshell(lines),
            wait: "\(wait.command) || { echo \(ShellWord.quoted(wait.failure + ": stop here")) >&2; false; }",
            script: Self.subshell(lines + [wait.line])
        )
    }

    /// Runs a subcommand of rcdoctor with the options of the current run.
    func rcdoctor(_ subcommand: String, arguments: [String], otherwise failure: String) -> Check {
        let words = arguments.map(ShellWord.quoted) + connection.scopeOptions
        return Check(command: connection.command(subcommand, arguments: words), failure: failure)
    }
}
