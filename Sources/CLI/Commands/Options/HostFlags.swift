import ArgumentParser
import ClusterModel
import HostAccess
import Nodes
import Samples

/// Options for access to the nodes' hosts.
struct HostFlags: ParsableArguments {
    @Flag(
        help: """
            Also examine each node's host (logs, files, limits, kernel), using your SSH configuration and keys. A \
            scan does not install or change anything on the hosts.
            """
    )
    var ssh = false

    @Option(help: ArgumentHelp("SSH user name.", valueName: "user"))
    var sshUser: String?

    @Option(help: ArgumentHelp("An alternative ssh config file.", valueName: "file"), completion: .file())
    var sshConfig: String?

    @Option(
        help: ArgumentHelp(
            "Use this command instead of ssh to reach a host. {host} and {port} expand to the node's address.",
            valueName: "command"
        )
    )
    var via: String?

    @Flag(help: "Run commands on remote hosts as root, using passwordless sudo.")
    var sudo = false

    @Option(
        parsing: .singleValue,
        help: ArgumentHelp(
            "Path of a stopped server's config file on its host, if rcdoctor can't find it. Repeatable.",
            valueName: "host:port=path"
        )
    )
    var serverConfig: [String] = []

    @Flag(
        help: """
            Let a change rewrite config and ACL files that rcdoctor has not read. This erases edits that a server has \
            not loaded, and can make a file readable by all users. Prefer --ssh.
            """
    )
    var rewriteUnreadFiles = false

    @Flag(
        inversion: .prefixedNo,
        help: """
            The local host is examined if nodes run on it; --no-host skips it. With --host, a scan also checks the \
            installed server binaries.
            """
    )
    var host: Bool?

    /// Whether `--no-host` was given.
    var skipsLocalHost: Bool {
        get { host == false }
        set { if newValue { host = false } }
    }

    var usesSSH: Bool { ssh || sshUser != nil || sshConfig != nil }

    /// Adds host access, if requested.
    func configure(_ access: inout ClusterAccess) throws {
        if let hosts = try transport() {
            guard access.containers == nil else {
                throw CommandError(.usage, "use only one of --kubernetes, --docker, --ssh and --via")
            }
            access.hosts = hosts
            access.commandLine.hostOptions = arguments
        }
        for entry in serverConfig {
            let parts = entry.split(separator: "=", maxSplits: 1)
            guard parts.count == 2, let nodes = Target.endpoints(inList: parts[0]), parts[1].hasPrefix("/") else {
                throw CommandError(.usage, "--server-config expects HOST:PORT=PATH, with an absolute path")
            }
            for node in nodes { access.serverConfigs[node.description] = String(parts[1]) }
            access.commandLine.hostOptions += ["--server-config", ShellWord.quoted(entry)]
        }
        if rewriteUnreadFiles {
            access.commandLine.rewritesUnreadFiles = true
            access.commandLine.hostOptions.append("--rewrite-unread-files")
        }
        // A longer node timeout also applies to hosts.
        if let usual = access.hosts?.timeout { access.hosts?.timeout = max(usual, access.timeout) }
    }

    /// The given options, quoted for use in suggested commands.
    private var arguments: [String] {
        var arguments = ssh ? ["--ssh"] : []
        for (name, value) in [
            ("--ssh-user", sshUser), ("--ssh-config", sshConfig), ("--via", via),
        ] {
            if let value { arguments += [name, Shell.path(value)] }
        }
        return arguments + (sudo ? ["--sudo"] : [])
    }

    private func transport() throws -> HostAccess? {
        if let via {
            guard !usesSSH else {
                throw CommandError(.usage, "use --ssh or --via, not both")
            }
            guard let arguments = ArgumentSplitter.arguments(in: via), !arguments.isEmpty else {
                throw CommandError(
                    .usage,
                    "--via has unbalanced quotes. A valid example: --via 'docker exec -i redis-{port}'"
                )
            }
            return HostAccess(.command(arguments), usesSudo: sudo)
        }
        guard usesSSH else {
            if sudo { throw CommandError(.usage, "--sudo applies to remote hosts: add --ssh") }
            return nil
        }
        return HostAccess(.ssh(user: sshUser, config: sshConfig), usesSudo: sudo)
    }
}
