import ClusterModel

/// The shell lines that carry the dataset of a master through its restart, when no replica can take over.
///
/// Writes are paused until the shutdown, so that the data files hold a snapshot and no commands of clients. An older
/// version exits at an unknown command in an AOF. Redis 7.2.11 also skips the transactions in an AOF if its default
/// user may not run their commands.
struct UpgradeDataset {
    private typealias Check = UpgradeShell.Check

    let files: UpgradeFiles
    /// The limit for an AOF rewrite.
    let timeout: Duration

    private var server: UpgradeServer { files.server }
    private var shell: UpgradeShell { files.shell }
    private var node: NodeName { server.node }

    /// Whether the dataset is written as an AOF of plain commands, which does not depend on the RDB version.
    var isExported: Bool { !server.hasDataFiles(readableBy: files.target.version) }
    private var loadsAOF: Bool { isExported || server.usesAOF }

    /// Pauses writes, and sets a trap that resumes them with the former settings if the step ends early.
    var pauseWrites: [String] {
        var checks = [persistence("aof_enabled:\(server.usesAOF ? 1 : 0)", otherwise: "has changed appendonly")]
        if isExported, !server.usesAOF, let unit = server.unit {
            let command = "! systemctl show -p ExecStart \(ShellWord.quoted(unit)) | grep -q -e --appendonly"
            checks.append(Check(command: command, failure: "move --appendonly from \(unit) to the config file"))
        }
        if loadsAOF { checks.append(waitForRewrite(requiring: [])) }
        let undo = formerSettings.map(\.command) + ["\(shell.client(node)) CLIENT UNPAUSE >/dev/null"]
        // The pause must outlast the rewrite and the shutdown.
        let pause = "CLIENT PAUSE \(2 * timeout.components.seconds * 1000) WRITE"
        return checks.map(\.line) + [
            UpgradeShell.function("undo", lines: ["set +e"] + undo + (isExported ? files.saveConfig : [])),
            "trap undo EXIT",
            "trap 'exit 1' HUP INT TERM",
            shell.replyCheck(node, query: pause, answer: "^OK", otherwise: "rejected CLIENT PAUSE").line,
        ]
    }

    /// Removes the trap of `pauseWrites` once the server has stopped.
    var removeTrap: [String] { ["trap - EXIT"] }

    /// Rewrites the AOF if the next start loads one, and sets `$expected` to its size, or else to the number of keys.
    var snapshot: [String] {
        guard loadsAOF else { return ["expected=$(\(sum(of: "db[0-9]+:keys", in: "keyspace")))"] }
        let rewrite =
            server.usesAOF
            ? shell.replyCheck(node, query: "BGREWRITEAOF", answer: "^Background", otherwise: "rejected BGREWRITEAOF")
            : set("appendonly", to: "yes")
        var lines = [rewrite.line, waitForRewrite(requiring: ["aof_last_bgrewrite_status:ok"]).line]
        if isExported { lines = [set("aof-use-rdb-preamble", to: "no").line] + lines + files.saveConfig }
        return lines + ["expected=$(\(loadedAmount))"]
    }

    /// Checks that the restarted server has loaded the snapshot; empty before 7.0, which does not report that.
    ///
    /// DBSIZE would not do, because keys expire and clients write as soon as the server is up.
    var verify: [String] {
        guard files.target.version.number >= 70_000 else { return [] }
        let failure = "has not loaded all its data; stop its clients, copy its data files, and read its log"
        // A block that is run by itself after an interruption has no $expected.
        let isComplete = Check(command: #"[ "$loaded" = "${expected:-$loaded}" ]"#, failure: "\(node) \(failure)")
        let lines = ["loaded=$(\(loadedAmount))", isComplete.line]
        return loadsAOF ? lines + [shell.hasRejectedNothing(node, otherwise: failure).line] : lines
    }

    /// Restores the settings that `snapshot` has changed, once the server has loaded its data.
    var restoreSettings: [String] {
        guard isExported else { return [] }
        let save = server.usesAOF || server.isVolatile ? [] : [shell.save(node)]
        return (save + formerSettings).map(\.line) + files.defineSaveConfig + files.saveConfig
    }

    private var formerSettings: [Check] {
        guard isExported else { return [] }
        return (server.usesAOF ? [] : [set("appendonly", to: "no")])
            + (server.usesRDBPreamble ? [set("aof-use-rdb-preamble", to: "yes")] : [])
    }

    private var loadedAmount: String {
        sum(of: loadsAOF ? "aof_base_size" : "rdb_last_load_keys_(loaded|expired)", in: "persistence")
    }

    /// A command that prints the sum of the INFO fields that match a pattern.
    private func sum(of pattern: String, in section: String) -> String {
        """
        \(shell.client(node)) INFO \(section) |
          awk 'sub(/^\(pattern)[:=]/, "") {n += $0} END {printf "%.0f", n}'
        """
    }

    private func waitForRewrite(requiring fields: [String]) -> Check {
        let failure = "has not written its AOF"
        let checks = (["aof_rewrite_scheduled:0", "aof_rewrite_in_progress:0"] + fields).map {
            persistence($0, otherwise: failure)
        }
        return shell.wait(for: checks, timeout: timeout, failure: "\(node) \(failure)")
    }

    private func persistence(_ field: String, otherwise failure: String) -> Check {
        shell.replyCheck(node, query: "INFO persistence", answer: field, otherwise: failure)
    }

    private func set(_ name: String, to value: String) -> Check {
        shell.checked(.set(name, .text(value)), on: node)
    }
}
