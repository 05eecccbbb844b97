import ClusterModel

/// The shell lines that back up, check and convert the files of one server during its restart.
///
/// A rollback converts the current files instead of restoring their backups, which would also restore former roles,
/// passwords and Sentinel epochs.
struct UpgradeFiles {
    private typealias Check = UpgradeShell.Check

    let server: UpgradeServer
    let target: UpgradeTarget
    let shell: UpgradeShell

    private var conversion: FileConversion { FileConversion(from: server.version, to: target.version) }
    private var configFile: String? { server.configFile.isEmpty ? nil : server.configFile }

    // MARK: - Config files

    /// Copies the config file, the ACL file and nodes.conf with their permissions; a repeated step keeps the copies.
    var backUp: [String] {
        let files = [configFile, server.aclFile, server.nodesFile].compactMap(\.self)
        guard !files.isEmpty else { return [] }
        let backup = "\"$1\(target.backupSuffix)\""
        return [#"back_up() { [ -e \#(backup) ] || cp -p "$1" \#(backup) || stop "cannot copy $1"; }"#]
            + files.map { "back_up \(ShellWord.quoted($0))" }
    }

    /// The sed commands for the config file and the ACL file.
    private var edits: [String] {
        var edits = conversion.renamedDirectives.map { "s/^\($0.name) /\($0.formerName) /" }
        if server.role == .sentinel, conversion.renamesSentinelOption {
            edits.append("s/^sentinel primary-reboot-/sentinel master-reboot-/")
        }
        if conversion.removesAllDatabasesRule { edits.append("/^user /s/ alldbs//g") }
        return edits
    }

    /// Defines `$edits`, and lets the target binary parse the converted files while the server is still running.
    ///
    /// Servers have no option that only checks a file. They exit at the first invalid line, before they open a port or
    /// a data file, so a file is valid if the error names a line that was appended to it. The error is not printed,
    /// because it may quote a password. `sentinel` lines and the commands of users are only checked at a later stage.
    ///
    /// - Parameter executable: the target binary, as a word for the shell.
    func check(with executable: String) -> [String] {
        let reader = edits.isEmpty ? "cat" : #"sed "$edits""#
        func check(_ file: String, filter: String) -> String {
            Check(
                command: "\(reader) \(ShellWord.quoted(file))\(filter) | loads",
                failure: "\(target) cannot load \(file)"
            ).line
        }
        let checks = [
            configFile.map {
                check($0, filter: server.role == .sentinel ? " | sed 's/^[[:space:]]*sentinel/#/I'" : "")
            },
            // Quotes are ordinary characters in an ACL file, but not in a config file.
            server.aclFile.map { check($0, filter: #" | tr "\"'" __"#) },
        ].compactMap(\.self)
        guard !checks.isEmpty else { return [] }
        let function = """
            loads() { { cat; echo; echo end-of-file; } | \(executable) - 2>&1 |
              awk '/at line/ {n = $NF} /end-of-file/ {ok = 1} END {if (n && !ok) print "error in line " n; exit !ok}'; }
            """
        let definition = edits.isEmpty ? [] : ["edits=" + ShellWord.quoted(edits.joined(separator: "\n  "))]
        return definition + [function] + checks
    }

    /// Converts the files of the stopped server; `check(with:)` must precede these lines.
    var convert: [String] {
        let files = edits.isEmpty ? [] : [configFile, server.aclFile].compactMap(\.self)
        var lines = files.map { #"convert "$edits" \#(ShellWord.quoted($0))"# }
        if let file = server.nodesFile, !conversion.removedNodeFields.isEmpty {
            let fields = conversion.removedNodeFields.joined(separator: "|")
            lines.append("convert 's/,(\(fields))=[^, ]*//g' \(ShellWord.quoted(file))")
        }
        guard !lines.isEmpty else { return [] }
        // sed -i would replace a symbolic link with a file.
        return [#"convert() { sed -E -i "$1" "$(readlink -f "$2")" || stop "cannot edit $2"; }"#] + lines
    }

    // MARK: - Data files

    /// Renames the RDB file of the stopped server, which holds the replication ID, and optionally the AOF directory.
    func moveData(includingAOF: Bool) -> [String] {
        guard let rdbFile = server.rdbFile else {
            return ["# move the RDB file\(includingAOF ? " and the AOF directory" : "") elsewhere"]
        }
        let lines = move(rdbFile, variable: "rdb", failure: "cannot move the RDB file")
        guard includingAOF, let directory = server.aofDirectory else { return lines }
        return lines + move(directory, variable: "aof", failure: "cannot move the AOF directory")
    }

    private func move(_ path: String, variable: String, failure: String) -> [String] {
        [
            "\(variable)=\(ShellWord.quoted(path))",
            #"saved="$\#(variable).before-upgrade""#,
            // A repeated step must not replace the only file that the old version can read.
            #"[ ! -e "$saved" ] || saved="$saved.$(date +%s)""#,
            Check(command: #"[ ! -e "$\#(variable)" ] || mv "$\#(variable)" "$saved""#, failure: failure).line,
        ]
    }

    /// Makes the server write its dataset as an AOF of plain commands, which does not depend on the RDB version.
    ///
    /// Writes that arrive until the shutdown are appended. Measured from Valkey 9.1.0 to Redis 7.2.11.
    func exportAsCommands(timeout: Duration) -> [String] {
        let node = server.node
        let rewrite =
            server.usesAOF
            ? shell.replyCheck(node, query: "BGREWRITEAOF", answer: "^Background", otherwise: "rejected BGREWRITEAOF")
            : set("appendonly", to: "yes")
        let isComplete = ["aof_rewrite_scheduled:0", "aof_rewrite_in_progress:0", "aof_last_bgrewrite_status:ok"].map {
            shell.replyCheck(node, query: "INFO persistence", answer: $0, otherwise: "has not written its AOF")
        }
        let wait = shell.wait(for: isComplete, timeout: timeout, failure: "\(node) has not written its AOF")
        return ([set("aof-use-rdb-preamble", to: "no"), rewrite, wait] + saveSettings).map(\.line)
    }

    /// Restores the settings that `exportAsCommands(timeout:)` has changed, once the server has loaded its data.
    var restorePersistence: [String] {
        var checks = server.usesRDBPreamble ? [set("aof-use-rdb-preamble", to: "yes")] : []
        if !server.usesAOF {
            if !server.isVolatile { checks.append(shell.save(server.node)) }
            checks.append(set("appendonly", to: "no"))
        }
        return (checks + saveSettings).map(\.line)
    }

    private var saveSettings: [Check] { configFile == nil ? [] : [shell.checked(.rewriteConfig, on: server.node)] }

    private func set(_ name: String, to value: String) -> Check {
        shell.checked(.set(name, .text(value)), on: server.node)
    }
}
