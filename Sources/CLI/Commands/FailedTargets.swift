import ClusterModel
import Facts
import Localization
import Reports
import Samples

/// The nodes of a scan that could examine none of them, and the error that explains what to do.
struct FailedTargets {
    /// Continues an error message on a new line, below the text after "rcdoctor: ".
    static let newLine = "\n          "

    let nodes: [NodeSample]
    let arguments: ConnectionArguments

    var error: CommandError {
        let message = Self.reasons(nodes)
        if InterruptHandler.wasInterrupted {
            return CommandError(.interrupted, localized: "interrupted before any node was examined. \(lines: message)")
        }
        if hasNode(in: .wrongPassword) { return CommandError(.authentication, message + Self.newLine + passwordHint) }
        if hasNode(in: .noPassword) { return missingPasswordError }
        if hasNode(in: .noPermission) {
            return CommandError(
                .authentication,
                localized:
                    """
                    the ACL user lacks permissions: \(lines: message)\n          Grant them on each node \
                    (replace NAME with the user): \(PermissionsAdvice.line(version: nil))
                    """
            )
        }
        if nodes.isEmpty { return CommandError(.unreachable, "no server was found. Specify one as HOST:PORT") }
        guard let startAdvice else { return CommandError(.unreachable, message) }
        return CommandError(.unreachable, message + Self.newLine + startAdvice)
    }

    /// One line for each node that says why it failed.
    static func reasons(_ nodes: [NodeSample]) -> String {
        nodes.map(reason).joined(separator: newLine)
    }

    /// Describes why a node failed and what to do; common reasons are localized, and other errors are quoted verbatim.
    private static func reason(_ node: NodeSample) -> String {
        let language = Language.current
        return switch node.state {
        case .refused where node.endpoint.port != 0:
            language.localized("\(node.name) refuses connections. Check the port, and that the server is running.")
        case .wrongPassword: language.localized("\(node.name) rejected the password: \(node.detail ?? "WRONGPASS")")
        // The original English errors have more detail, such as the duration of a timeout.
        case _ where language == .english: node.failure
        case .timedOut: language.localized("Connecting to \(node.name) timed out. Check the host and the firewall.")
        case .unreachable: language.localized("There is no route to \(node.name). Check the address and the network.")
        case .unresolvable:
            language.localized(
                "The hostname of \(node.name) does not resolve. Correct the name, or use the IP address."
            )
        default: node.failure
        }
    }

    private func hasNode(in state: NodeState) -> Bool { nodes.contains { $0.state == state } }

    private var missingPasswordError: CommandError {
        let lockedNodes = nodes.filter { $0.state == .noPassword }.map(\.name)
        let names = Language.current.names(lockedNodes)
        let hint = Self.newLine + passwordHint
        if lockedNodes.count == 1 {
            return CommandError(
                .authentication,
                localized: "\(names) requires a password, and none was given.\(lines: hint)"
            )
        }
        return CommandError(
            .authentication,
            localized: "\(names) require a password, and none was given.\(lines: hint)"
        )
    }

    private var passwordHint: String {
        let language = Language.current
        if nodes.contains(where: \.isLockedSentinel) {
            if let file = arguments.sentinelPasswordFile {
                return language.localized("Correct the password in \(file), or name its user with --sentinel-user.")
            }
            return language.localized("Pass the Sentinels' password with --sentinel-password-file FILE.")
        }
        if let file = arguments.passwordFile {
            return language.localized("Correct the password in \(file), or use --askpass.")
        }
        if hasNode(in: .wrongPassword) {
            return language.localized("Check the password (REDISCLI_AUTH or --askpass) and the user (--user).")
        }
        return language.localized("Set REDISCLI_AUTH, or use --askpass (and --user).")
    }

    /// How to start stopped servers; nil if a node fails in another way, or if `fix` has the needed options already.
    private var startAdvice: String? {
        guard nodes.allSatisfy({ $0.state == .refused }) else { return nil }
        let language = Language.current
        let seeds = nodes.filter(\.isSeed).map(\.name)
        let hasRemoteNode = nodes.contains { !$0.endpoint.isOnlyLocal }
        let lacksSSH = hasRemoteNode && !arguments.hasRemoteShell
        let configOptions = seeds.flatMap { seed in ["--server-config", ShellWord.quoted("\(seed)=FILE")] }
        let options = lacksSSH ? ["--ssh"] : configOptions

        if Program.subcommand == "fix" {
            let lacksConfigs = !arguments.hostOptions.contains("--server-config")
            guard lacksSSH || lacksConfigs else { return nil }
            return language.localized("To start stopped servers, add \(options.joined(separator: " "))")
        }
        let introduction =
            lacksSSH
            ? language.localized("If all servers are stopped, start them safely over SSH:")
            : language.localized("If all servers are stopped, start them safely. FILE is the server's config file:")
        let command = arguments.command("fix", arguments: seeds.map { ShellWord.quoted($0.text) } + options)
        return introduction + Self.newLine + "  " + command
    }
}
