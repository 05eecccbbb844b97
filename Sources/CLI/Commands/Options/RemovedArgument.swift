/// An option or subcommand of version 1 that no longer exists.
struct RemovedArgument {
    /// The subcommands that precede the argument.
    let command: [String]
    let name: String
    /// What to do instead.
    let advice: String

    private static let all = [
        Self(command: ["fix"], name: "--drain", advice: "Use: rcdoctor drain HOST:PORT NAME,..."),
        Self(command: ["fix"], name: "--for-upgrade", advice: "Use: rcdoctor drain HOST:PORT NAME --for-upgrade"),
        Self(command: ["fix"], name: "--spread", advice: "Use: rcdoctor spread HOST:PORT"),
        Self(command: ["lab", "up"], name: "--hosts", advice: developmentTool("hosts up")),
        Self(command: ["lab", "break"], name: "--host", advice: developmentTool("hosts break")),
        Self(command: ["rules"], name: "mutate", advice: developmentTool("mutate")),
        Self(command: ["rules", "check"], name: "--nodes", advice: "Omit the option. " + developmentTool("rule-cost")),
    ]

    /// Throws a usage error if the command line contains a removed argument.
    static func requireNone(in arguments: [String]) throws {
        guard let removed = all.first(where: { $0.occurs(in: arguments) }) else { return }
        let usage = (removed.command + [removed.name]).joined(separator: " ")
        throw CommandError(.usage, "'\(usage)' has been removed. \(removed.advice)")
    }

    private func occurs(in arguments: [String]) -> Bool {
        arguments.starts(with: command) && arguments.contains { $0 == name || $0.hasPrefix(name + "=") }
    }

    private static func developmentTool(_ subcommand: String) -> String {
        "The feature is now 'rcdoctor-dev \(subcommand)'. To build that tool, run 'make dev-tool' in rcdoctor's source directory."
    }
}
