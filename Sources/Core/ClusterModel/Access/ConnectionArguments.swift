/// The command-line arguments that reproduce the operator's connection, for use in suggested commands.
package struct ConnectionArguments: Sendable {
    /// An entry of clusters.yaml, whose name stands for its nodes and options.
    package struct NamedCluster: Sendable {
        package let name: String
        /// The options that the operator has added to the name, quoted for a shell.
        let options: [String]
        private var addresses: Set<String> = []

        package init(name: String, addresses: [Endpoint], options: [String]) {
            self.name = name
            self.options = options
            add(addresses)
        }

        /// Adds nodes that lead to the same cluster as the name does.
        package mutating func add(_ members: [Endpoint]) {
            addresses.formUnion(members.map { ShellWord.quoted($0.description) })
        }

        func contains(_ argument: String) -> Bool { addresses.contains(argument) }
    }

    /// The cluster, if the operator has used its name.
    package var cluster: NamedCluster?
    /// The options that redis-cli and rcdoctor share (TLS, user, `--askpass`), quoted for a shell.
    package var options: [String] = []
    /// Further options that only rcdoctor has.
    package var ownOptions: [String] = []
    /// Whether the options include `--kubernetes` or `--docker`, which select the cluster without a target.
    package var selectsContainers = false
    /// `--ssh`, `--via` and their options.
    package var hostOptions: [String] = []
    /// Whether `--ssh` or `--via` was given.
    package var hasRemoteShell: Bool { hostOptions.contains { $0.hasPrefix("--ssh") || $0 == "--via" } }
    /// Whether `--rewrite-unread-files` was given.
    package var rewritesUnreadFiles = false

    /// The option with which rcdoctor may be able to read more files of the servers; nil if there is none left.
    package var optionForMoreFiles: String? {
        if selectsContainers || hostOptions.contains("--sudo") { return nil }
        return hasRemoteShell ? "--sudo" : "--ssh"
    }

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
    private var allOptions: [String] { nodeOptions + hostOptions }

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

    // MARK: - Commands of rcdoctor

    /// The subcommands that take a single target, followed by nodes.
    private static let subcommandsWithNodes: Set = ["drain", "failover", "ok-to-stop", "persist"]

    /// The target for a command that is about no particular node; empty if a name or an option selects the cluster.
    package var targetPlaceholder: [String] { cluster == nil && !selectsContainers ? ["HOST:PORT"] : [] }

    /// A command line of rcdoctor that connects in the same way.
    ///
    /// - Parameters:
    ///   - subcommand: such as `fix`.
    ///   - arguments: quoted for a shell, and beginning with the targets; for `why`, the message precedes them.
    ///   - trailing: further arguments, which follow the connection options.
    package func command(_ subcommand: String, arguments: [String] = [], trailing: [String] = []) -> String {
        (["rcdoctor", subcommand] + self.arguments(of: subcommand, arguments) + trailing).joined(separator: " ")
    }

    /// Adds the connection options to the arguments of a subcommand, or else replaces the targets by the cluster's name.
    package func arguments(of subcommand: String, _ arguments: [String]) -> [String] {
        guard let options = options(for: subcommand) else { return arguments }
        let message = arguments.prefix(subcommand == "why" ? 1 : 0)
        let rest = arguments.dropFirst(message.count)
        let operands = rest.prefix { !$0.hasPrefix("-") }
        // The last operand of these subcommands is never a target.
        var candidates = subcommand == "backup" ? operands.dropLast() : operands
        if Self.subcommandsWithNodes.contains(subcommand) { candidates = operands.dropLast().prefix(1) }
        if let cluster {
            let targets = candidates.prefix(while: cluster.contains)
            // Any other target would examine something else than the name does.
            if !targets.isEmpty || candidates.isEmpty || selectsContainers {
                return message + [ShellWord.quoted(cluster.name)] + rest.dropFirst(targets.count) + cluster.options
            }
        }
        // With containers, ok-to-stop would take the target for one more node to stop.
        let omitsTarget = subcommand == "ok-to-stop" && selectsContainers
        return message + rest.dropFirst(omitsTarget ? candidates.count { Endpoint($0) != nil } : 0) + options
    }

    /// Those of `allOptions` that a subcommand needs; nil if it connects to no server.
    private func options(for subcommand: String) -> [String]? {
        switch subcommand {
        case "scan", "fix", "why", "watch", "upgrade", "ok-to-stop", "password", "mcp": allOptions
        case "drain", "spread", "failover", "set", "persist", "backup", "rebalance": allOptions
        case "get", "keys", "status": nodeOptions
        default: nil
        }
    }
}
