import ClusterModel

/// The shell lines that back up, check and convert the files of one server during its restart.
///
/// A rollback converts the current files instead of restoring their backups, which would also restore former roles,
/// passwords and Sentinel epochs.
struct UpgradeFiles {
    private typealias Check = UpgradeShell.Check

    /// The settings that decide which data files a server writes and loads.
    static let dataSettings = ["dir", "dbfilename", "appendonly", "appenddirname", "appendfilename", "save"]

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

    /// Defines `save_config`, which makes the next start use the running settings.
    ///
    /// CONFIG REWRITE updates a line in place even if a later `include` overrides it, and of the `save` lines after an
    /// `include` only the last takes effect (Redis 7.2.11, Valkey 9.1.0). Such a file therefore gets the data settings
    /// once more at its end. The next rewrite removes these duplicates.
    var defineSaveConfig: [String] {
        guard let configFile else { return [] }
        let file = ShellWord.quoted(configFile)
        // Before 7.0, a line holds only one save point.
        let names = Self.dataSettings.filter {
            $0 != "save" || min(server.version.number, target.version.number) >= 70_000
        }
        let append = #"""
            for name in \#(names.joined(separator: " ")); do
              \#(shell.client(server.node)) CONFIG GET $name | awk -v name=$name 'NR == 1 && $0 != name {exit}
                NR == 2 {if (name == "save") print "save \"\""; print name " \"" $0 "\""}'
            done >>\#(file)
            """#
        let lines = [
            shell.checked(.rewriteConfig, on: server.node).line,
            "grep -qi '^[[:space:]]*include' \(file) || return 0",
            Check(command: append, failure: "cannot edit \(configFile)").line,
        ]
        return [UpgradeShell.function("save_config", lines: lines)]
    }

    /// Calls the function of `defineSaveConfig`.
    var saveConfig: [String] { configFile == nil ? [] : ["save_config"] }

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
        return defineEdits + [function] + checks
    }

    private var defineEdits: [String] {
        edits.isEmpty ? [] : ["edits=" + ShellWord.quoted(edits.joined(separator: "\n  "))]
    }

    /// Converts the files of the stopped server.
    var convert: [String] {
        let files = edits.isEmpty ? [] : [configFile, server.aclFile].compactMap(\.self)
        var lines = files.map { #"convert "$edits" \#(ShellWord.quoted($0))"# }
        if let file = server.nodesFile, !conversion.removedNodeFields.isEmpty {
            let fields = conversion.removedNodeFields.joined(separator: "|")
            lines.append("convert 's/,(\(fields))=[^, ]*//g' \(ShellWord.quoted(file))")
        }
        guard !lines.isEmpty else { return [] }
        // sed -i would replace a symbolic link with a file.
        return defineEdits + [#"convert() { sed -E -i "$1" "$(readlink -f "$2")" || stop "cannot edit $2"; }"#] + lines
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
}
