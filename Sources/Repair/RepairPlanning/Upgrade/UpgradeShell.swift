import ClusterModel
import MachineAccess
import Nodes
import ServerConnection

/// Actions, waits and handovers as lines for a POSIX shell, each of which fails if it has not worked.
struct UpgradeShell {
    let connection: ConnectionWords

    /// `redis-cli` for a node, with the options that rcdoctor was given.
    func client(_ node: String) -> String {
        var target = "-u redis://\(node)"
        if let endpoint = Endpoint(node), case .tcp(let outside) = connection.routes.address(of: endpoint) {
            target = "-h \(ShellWord.quoted(outside.host)) -p \(outside.port)"
        }
        return (["redis-cli"] + connection.options + [target]).joined(separator: " ")
    }

    func command(_ action: Action, on node: String) -> String {
        let words = action.words.map { if case .text(let text) = $0 { ShellWord.quoted(text) } else { $0.shown } }
        return ([client(node)] + words).joined(separator: " ")
    }

    /// redis-cli exits with 0 after an error reply, too.
    func checked(_ action: Action, on node: String) -> String { "\(command(action, on: node)) | grep ^OK" }

    func shows(_ node: String, query: String, answer: String) -> String {
        "\(client(node)) \(query) | grep -q \(answer)"
    }

    /// Repeats `condition` until it holds; at the deadline it says what has not happened.
    func wait(until condition: String, seconds: Int, failure: String) -> String {
        let loop = ShellWord.quoted("until \(condition); do sleep 0.2; done 2>/dev/null")
        return
            "timeout \(seconds) sh -c \(loop) || ! echo \(ShellWord.quoted("\(failure) after \(seconds) s: stop here")) >&2"
    }

    /// A failover by Sentinel that loses no write.
    ///
    /// After SENTINEL FAILOVER alone, the old master takes writes for about 11 s, and they are lost. So writes are paused,
    /// the replicas catch up, and the old master follows the new one before the pause ends. That takes well under a second.
    ///
    /// If the Sentinel refuses, the pause ends at once and all begins again. Once it has agreed, only a promotion ends it.
    func sentinelHandover(from master: String, to replicas: [Endpoint], by sentinel: UpgradeSentinel) -> String {
        let old = client(master)
        // A try takes about 20 ms, and the Sentinels' pings wait behind the pause.
        let tries = max(5, min(50, sentinel.downAfter / 100))
        let caughtUp = replicas.map { "[ \"$(\(client($0.description)) ROLE | sed -n 5p)\" -ge $offset ]" }
        let follow = replicas.map { replica in
            "\(shows(replica.description, query: "ROLE", answer: "^master")) && \(checked(.follow(replica), on: master)) && break 2"
        }
        let script = [
            "for try in $(seq 30); do \(old) CLIENT PAUSE 30000 WRITE | grep -q OK || exit 1",
            "offset=$(\(old) ROLE | sed -n 2p)",
            "for i in $(seq \(tries)); do \(caughtUp.joined(separator: " && ")) && i=ready && break; sleep 0.01; done",
            "if [ $i = ready ] && \(checked(.sentinelFailover(sentinel.name), on: sentinel.node))",
            "then for i in $(seq 500); do \(follow.joined(separator: "; ")); sleep 0.02; done; break; fi",
            "\(old) CLIENT UNPAUSE; sleep 1; done",
            "\(old) CLIENT UNPAUSE",
            shows(master, query: "ROLE", answer: "^slave"),
        ]
        let failure = ShellWord.quoted(
            "\(master) was not replaced: see the log of Sentinel \(sentinel.node), and stop here"
        )
        return "sh -c \(ShellWord.quoted(script.joined(separator: "; "))) || ! echo \(failure) >&2"
    }
}
