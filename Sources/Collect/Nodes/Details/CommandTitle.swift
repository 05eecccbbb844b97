import ClusterModel

/// The name of a logged command, without its arguments.
enum CommandTitle {
    /// Commands whose second word is a subcommand.
    private static let containers: Set<String> = [
        "acl", "client", "cluster", "command", "commandlog", "config", "debug", "function", "latency", "memory",
        "module", "object", "pubsub", "script", "slowlog", "xgroup", "xinfo",
    ]

    static func of(_ words: [String]) -> String {
        guard let name = words.first?.lowercased() else { return "" }
        guard containers.contains(name), words.count > 1 else { return name }
        return "\(name)|\(words[1].lowercased())"
    }

    /// Returns the number of arguments of a logged command, including its name.
    ///
    /// If it was truncated, the last word tells how many more there were (`slowlogCreateEntry` in `src/slowlog.c`).
    static func count(_ words: [String]) -> Int {
        guard let last = words.last, last.hasPrefix("... ("), last.hasSuffix(" more arguments)"),
            let more = Int(last.dropFirst(5).prefix(while: \.isNumber))
        else { return words.count }
        return more.plus(words.count - 1)
    }
}
