import Platform

/// A command that is neither a server nor a readable script.
struct ToolCommand {
    /// Tools that neither run their arguments nor change the content of a config file.
    private static let harmless: Set<PartialText> = [
        "echo", "printf", "test", ":", "mkdir", "chmod", "chown", "rm", "ls", "touch", "grep", "head", "tail", "wc",
        "diff", "dirname", "basename", "realpath", "readlink", "which", "type", "hash", "ps", "pgrep", "pkill", "pidof",
        "killall", "trap", "systemctl", "service", "journalctl", "update-rc.d", "apt", "apt-get", "apk", "yum", "dnf",
        "redis-cli", "valkey-cli",
    ]
    private static let containerTools: Set<PartialText> = ["docker", "podman", "docker-compose", "kubectl"]
    private static let fileTools: Set<PartialText> = ["cp", "mv", "ln", "install", "scp", "cat", "sed", "awk", "tee"]

    let executable: SourceText
    let arguments: [PartialText]

    var name: PartialText { executable.text.fileName }
    var isHarmless: Bool { Self.harmless.contains(name) || name == "command" && arguments.first == "-v" }

    /// Whether this is a client that changes the settings, the users or the master of a running server.
    var reconfiguresServer: Bool {
        guard name.hasSuffix("-cli") else { return false }
        let command = arguments.joined(separator: " ").map { $0.lowercased() }
        return ["config set", "acl setuser", "replicaof", "slaveof", "sentinel set"].contains(where: command.mentions)
    }

    /// Whether the tool may run a server, as `ssh`, `xargs` or `$REDIS` do.
    func mayStartServer(source: String, disk: FileTree) -> Bool {
        guard !isHarmless, !Self.fileTools.contains(name) else { return false }
        let text: PartialText = "\(source)\n\(arguments.joined(separator: " "))"
        if !name.isKnown || name == "eval" {
            let runsClient = source.prefix { $0 != " " }.lowercased().contains("cli")
            let script = disk.smallText(executable.place.file) ?? ""
            return !runsClient && (ScriptReader.servers + [".conf", "--port"]).contains(where: script.mentions)
        }
        // Containers are often named after the server.
        let onlyNamesContainer =
            Self.containerTools.contains(name) && (!arguments.contains("exec") || text.mentions("-cli"))
        return !onlyNamesContainer && ScriptReader.servers.contains(where: text.mentions)
    }
}
