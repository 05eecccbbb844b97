import ClusterModel
import Derivations
import HostAccess
import Nodes
import ServerConnection

/// Actions, checks and handovers as lines for a POSIX shell.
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
    func client(_ node: String) -> String {
        var target = "-u redis://\(node)"
        if let endpoint = Endpoint(node), case .tcp(let outside) = connection.routes.address(of: endpoint) {
            target = "-h \(ShellWord.quoted(outside.host)) -p \(outside.port)"
        }
        // The prompt of --askpass would be lost in the pipes; the plan requires REDISCLI_AUTH instead.
        return (["redis-cli"] + connection.options.filter { $0 != "--askpass" } + [target]).joined(separator: " ")
    }

    func command(_ action: Action, on node: String) -> String {
        let arguments = action.argv.map { if case .text(let text) = $0 { ShellWord.quoted(text) } else { $0.shown } }
        return ([client(node)] + arguments).joined(separator: " ")
    }

    /// Runs an action and checks for OK, because redis-cli exits with 0 even after an error reply.
    func checked(_ action: Action, on node: String) -> Check {
        Check(
            command: "\(command(action, on: node)) | grep -q ^OK",
            failure: "\(node) rejected \(action.argv.prefix(2).shown)"
        )
    }

    /// - Parameter answer: a pattern for grep, as the shell takes it.
    func replyCheck(_ node: String, query: String, answer: String, otherwise failure: String) -> Check {
        Check(command: "\(client(node)) \(query) | grep -q \(answer)", failure: "\(node) \(failure)")
    }

    func isMaster(_ node: String) -> Check {
        replyCheck(node, query: "INFO replication", answer: "role:master", otherwise: "is not a master")
    }

    func isReplica(_ node: String) -> Check {
        replyCheck(node, query: "INFO replication", answer: "role:slave", otherwise: "is not a replica")
    }

    func isLinked(_ node: String) -> Check {
        replyCheck(
            node,
            query: "INFO replication",
            answer: "master_link_status:up",
            otherwise: "is not connected to a master"
        )
    }

    /// Repeats the checks until all hold, for at most `seconds`.
    func wait(for checks: [Check], seconds: Int, failure: String) -> Check {
        let condition = checks.map(\.command).joined(separator: " &&\n  ")
        return Check(
            command: "timeout \(seconds) sh -c "
                + ShellWord.quoted("until\n  \(condition)\ndo sleep 0.2; done 2>/dev/null"),
            failure: "\(failure) after \(seconds) s"
        )
    }

    func step(_ kind: UpgradeStep.Kind, node: String, reason: UpgradeStep.Reason, lines: [String], wait: Check)
        -> UpgradeStep
    {
        func subshell(_ lines: [String]) -> String {
            let all = [#"stop() { echo "$1: stop here, and run rcdoctor upgrade again" >&2; exit 1; }"#] + lines
            return "(\n  " + all.joined(separator: "\n").replacing("\n", with: "\n  ") + "\n)"
        }
        return UpgradeStep(
            kind: kind,
            node: node,
            reason: reason,
            run: subshell(lines),
            wait: "\(wait.command) || { echo \(ShellWord.quoted(wait.failure + ": stop here")) >&2; false; }",
            script: subshell(lines + [wait.line])
        )
    }

    /// A cluster failover with retries, since an election can fail while other nodes still consider the replica down.
    ///
    /// It requires the link to be up, or a master that was never written to could be replaced by an empty replica.
    func clusterHandover(to successor: String) -> String {
        """
        for try in $(seq 10); do
          \(isMaster(successor).command) && break
          \(isLinked(successor).command) &&
            \(command(.failover(.coordinated), on: successor))
          sleep 1
          \(isMaster(successor).command) || sleep 5
        done
        """
    }

    /// A failover by Sentinel that loses no write.
    ///
    /// SENTINEL FAILOVER alone loses about 11 s of writes to the old master. So writes are paused, the replicas catch
    /// up, and the old master becomes a replica before the pause ends. That takes well under a second.
    ///
    /// If the Sentinel rejects the command, the pause ends at once and the script retries. If the failover may have
    /// started, only a promotion ends the pause early.
    func sentinelHandover(from master: String, to replicas: [Endpoint], by sentinel: Copies.Sentinel) -> String {
        // A try takes about 20 ms, and the Sentinels' pings wait behind the pause.
        let tries = max(5, min(50, sentinel.downAfterMilliseconds / 100))
        let caughtUp = replicas.map { #"[ "$(\#(client($0.description)) ROLE | sed -n 5p)" -ge "$offset" ] &&"# }
        let follow = replicas.map {
            "\(isMaster($0.description).command) &&\n    old REPLICAOF \(ShellWord.quoted($0.host)) \($0.port) | grep -q ^OK && break"
        }
        return """
            old() { \(client(master)) "$@"; }
            sentinel() { timeout 5 \(client(sentinel.node)) "$@"; }
            pause() { old CLIENT PAUSE 30000 WRITE | grep -q ^OK; }
            # Pause writes, let the replicas catch up, and ask for the failover.
            for try in $(seq 30) last; do
              [ $try != last ] || stop "the failover did not start: $reply"
              sentinel PING | grep -q PONG || stop \(ShellWord.quoted("Sentinel \(sentinel.node) does not respond"))
              pause || stop \(ShellWord.quoted("\(master) failed to pause writes"))
              offset=$(old ROLE | sed -n 2p) reply='the replicas are lagging'
              for i in $(seq \(tries)); do
                \(caughtUp.joined(separator: "\n    "))
                  reply=$(sentinel SENTINEL FAILOVER \(ShellWord.quoted(sentinel.group)) || true) && break
                sleep 0.01
              done
              case $reply in OK | INPROG* | '') break ;; esac
              old CLIENT UNPAUSE
              sleep 1
            done
            # The old master must become a replica before writes are unpaused.
            for i in $(seq 500); do
              \(follow.joined(separator: "\n  "))
              pause && sleep 0.02
            done
            old INFO replication | grep -q role:slave ||
              stop \(ShellWord.quoted("\(master) was not demoted, and will accept writes again in 30 s"))
            old CLIENT UNPAUSE
            """
    }
}
