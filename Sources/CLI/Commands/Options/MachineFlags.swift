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

    @Flag(
        help:
            "The nodes are Kubernetes pods: inspect them with kubectl exec, and ask kubectl about their restarts."
    )
    var kubernetes = false

    @Option(name: [.customShort("n"), .long], help: ArgumentHelp("Namespace of the pods.", valueName: "name"))
    var namespace: String?

    @Option(name: [.customShort("l"), .long], help: ArgumentHelp("Labels of the pods.", valueName: "selector"))
    var selector: String?

    /// Adds machine access, if requested.
    func open(_ access: inout ClusterAccess) async throws {
        access.machines = try await transport()
        // A longer node timeout also applies to machines.
        if access.timeout > .seconds(5) { access.machines?.timeout = access.timeout }
    }

    /// The options as they were given, to be typed again.
    var words: [String] {
        var words = ssh ? ["--ssh"] : []
        if kubernetes { words.append("--kubernetes") }
        for (name, value) in [
            ("--ssh-user", sshUser), ("--ssh-config", sshConfig), ("--via", via), ("-n", namespace), ("-l", selector),
        ] {
            if let value { words += [name, Shell.path(value)] }
        }
        return words + (sudo ? ["--sudo"] : [])
    }

    private func transport() async throws -> MachineAccess? {
        guard kubernetes else {
            guard namespace == nil, selector == nil else {
                throw Failure(.usage, "-n and -l select pods: add --kubernetes")
            }
            return try directTransport()
        }
        guard !ssh, sshUser == nil, sshConfig == nil, via == nil else {
            throw Failure(.usage, "give only one of --kubernetes, --ssh and --via")
        }
        do {
            return MachineAccess(.pods(try await Pods(namespace: namespace, selector: selector)), usesSudo: sudo)
        } catch {
            throw Failure(.unreachable, "\(error)")
        }
    }

    private func directTransport() throws -> MachineAccess? {
        if let via {
            guard !ssh, sshUser == nil, sshConfig == nil else { throw Failure(.usage, "give --ssh or --via, not both") }
            guard let words = ArgumentSplitter.words(via), !words.isEmpty else {
                throw Failure(.usage, "--via: its quotes don't match. For example: --via 'docker exec -i redis-{port}'")
            }
            return MachineAccess(.command(words), usesSudo: sudo)
        }
        guard ssh || sshUser != nil || sshConfig != nil else {
            if sudo { throw Failure(.usage, "--sudo applies to other machines: add --ssh") }
            return nil
        }
        return MachineAccess(.ssh(user: sshUser, config: sshConfig), usesSudo: sudo)
    }
}
