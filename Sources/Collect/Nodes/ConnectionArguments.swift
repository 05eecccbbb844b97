package import HostAccess

/// The command-line arguments that reproduce the operator's connection, for use in suggested commands.
package struct ConnectionArguments: Sendable {
    /// The options that redis-cli and rcdoctor share (TLS, user, `--askpass`), quoted for a shell.
    package var options: [String] = []
    /// Further options that only rcdoctor has.
    package var ownOptions: [String] = []
    /// `--ssh`, `--via` and their options, which `rcdoctor keys` does not take.
    package var hostOptions: [String] = []
    /// How suggested commands reach the host of a node.
    package var shell = HostAccess(.ssh(user: nil, config: nil))
    /// Whether `--ssh` or `--via` was given.
    package var hasRemoteShell: Bool { hostOptions.contains { $0.hasPrefix("--ssh") || $0 == "--via" } }
    /// The options that select rules, findings and hosts; a suggested repair needs them to plan the same steps.
    package var scopeOptions: [String] = []
    /// The environment variable that held the password, if one did.
    package var passwordVariable: String?
    /// The file that held the password, quoted for a shell; redis-cli has no such option, and gets `--askpass`.
    package var passwordFile: String?
    /// The file that held the Sentinels' password, quoted for a shell.
    package var sentinelPasswordFile: String?
    /// The user for the Sentinels, quoted for a shell; nil for the default user.
    package var sentinelUser: String?
    package var routes = Routes()

    package init() {}

    /// The options with which rcdoctor reaches the same nodes and hosts again.
    package var allOptions: [String] { nodeOptions + hostOptions }

    private var nodeOptions: [String] {
        guard let passwordFile else { return options + ownOptions }
        return options.filter { $0 != "--askpass" } + ["--password-file", passwordFile] + ownOptions
    }

    /// The arguments with which redis-cli connects to a Sentinel.
    package var forSentinels: ConnectionArguments {
        guard let sentinelPasswordFile else { return self }
        var arguments = self
        // The credentials follow the TLS options.
        arguments.options = Array(options.prefix { $0 != "--user" && $0 != "--askpass" })
        arguments.options += (sentinelUser.map { ["--user", $0] } ?? []) + ["--askpass"]
        arguments.passwordFile = sentinelPasswordFile
        return arguments
    }

    /// Those of `allOptions` that a subcommand takes; none if it connects to no server.
    package func options(for subcommand: String) -> [String] {
        switch subcommand {
        case "scan", "fix", "why", "watch", "upgrade", "ok-to-stop", "password", "mcp": allOptions
        case "drain", "spread", "failover", "set": allOptions
        case "keys", "status": nodeOptions
        default: []
        }
    }

    /// A command line of rcdoctor that connects in the same way; `arguments` must be quoted for a shell.
    package func command(_ subcommand: String, arguments: [String] = []) -> String {
        (["rcdoctor", subcommand] + arguments + options(for: subcommand)).joined(separator: " ")
    }
}
