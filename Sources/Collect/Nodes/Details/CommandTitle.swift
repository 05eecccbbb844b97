import ClusterModel

/// The name of a logged command, without its arguments.
enum CommandTitle {
    /// Commands whose second word is a subcommand.
    private static let containers: Set<String> = [
        "acl", "client", "cluster", "command", "commandlog", "config", "debug", "function", "latency", "memory",
        "module", "object", "pubsub", "script", "slowlog", "xgroup", "xinfo",
    ]

    static func of(_ argv: [String]) -> String {
        guard let name = argv.first?.lowercased() else { return "" }
        guard containers.contains(name), argv.count > 1 else { return name }
        return "\(name)|\(argv[1].lowercased())"
    }

    /// Returns `CLIENT LIST` for `client|list`.
    static func displayed(_ name: String) -> String { name.uppercased().replacing("|", with: " ") }

    /// Returns the number of arguments of a logged command, including its name.
    ///
    /// If it was truncated, the last word tells how many more there were (`slowlogCreateEntry` in `src/slowlog.c`).
    static func count(_ argv: [String]) -> Int {
        guard let last = argv.last, last.hasPrefix("... ("), last.hasSuffix(" more arguments)"),
            let more = Int(last.dropFirst(5).prefix(while: \.isNumber))
        else { return argv.count }
        return more.plus(argv.count - 1)
    }
}
