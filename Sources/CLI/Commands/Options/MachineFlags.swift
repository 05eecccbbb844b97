import ArgumentParser
import ClusterModel
import MachineAccess
import Nodes

/// Options for access to the nodes' machines.
struct MachineFlags: ParsableArguments {
    @Flag(
        help: """
            Look at each node's machine, too: log, files, limits, kernel. With your own ssh configuration and keys; \
            installs and changes nothing there.
            """
    )
    var ssh = false

    @Option(help: ArgumentHelp("Log in as this user.", valueName: "user"))
    var sshUser: String?

    @Option(help: ArgumentHelp("An alternative ssh config file.", valueName: "file"), completion: .file())
    var sshConfig: String?

    @Option(
        help: ArgumentHelp(
            "Instead of ssh: a program that starts the sh it is given, with {host} and {port} of the node.",
            valueName: "command"
        )
    )
    var via: String?

    @Flag(help: "Run as root, using passwordless sudo.")
    var sudo = false

    @Option(
        parsing: .singleValue,
        help: ArgumentHelp(
            "The config file of a stopped server, on its host, if rcdoctor does not find it. May be repeated.",
            valueName: "host:port=path"
        )
    )
    var serverConfig: [String] = []

    /// Adds machine access, if requested.
    func configure(_ access: inout ClusterAccess) throws {
        if let machines = try transport() {
            guard access.containers == nil else {
                throw CommandError(.usage, "give only one of --kubernetes, --docker, --ssh and --via")
            }
            access.machines = machines
            access.commandLine.shell = machines
            access.commandLine.machineOptions = arguments
        }
        for entry in serverConfig {
            let parts = entry.split(separator: "=", maxSplits: 1)
            guard parts.count == 2, let node = Endpoint(parts[0]), parts[1].hasPrefix("/") else {
                throw CommandError(.usage, "--server-config expects HOST:PORT=PATH, with an absolute path")
            }
            access.serverConfigs[node.description] = String(parts[1])
            access.commandLine.machineOptions += ["--server-config", ShellWord.quoted(entry)]
        }
        // A longer node timeout also applies to machines.
        if let usual = access.machines?.timeout { access.machines?.timeout = max(usual, access.timeout) }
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

    private func transport() throws -> MachineAccess? {
        if let via {
            guard !ssh, sshUser == nil, sshConfig == nil else {
                throw CommandError(.usage, "give --ssh or --via, not both")
            }
            guard let arguments = ArgumentSplitter.arguments(in: via), !arguments.isEmpty else {
                throw CommandError(
                    .usage,
                    "--via: its quotes don't match. For example: --via 'docker exec -i redis-{port}'"
                )
            }
            return MachineAccess(.command(arguments), usesSudo: sudo)
        }
        guard ssh || sshUser != nil || sshConfig != nil else {
            if sudo { throw CommandError(.usage, "--sudo applies to other machines: add --ssh") }
            return nil
        }
        return MachineAccess(.ssh(user: sshUser, config: sshConfig), usesSudo: sudo)
    }
}
