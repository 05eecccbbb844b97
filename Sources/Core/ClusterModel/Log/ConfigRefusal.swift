/// The error that a server prints when it rejects its config file: line number, directive and reason.
///
/// Any part of the line may be a password, so only known words are kept. Source: `loadServerConfigFromString` in
/// `config.c`.
struct ConfigRefusal: Sendable {
    private var line: Int?
    private var directive: String?
    private var reason: String?
    private var expectsReason = false

    private static let sentinelOptions = [
        "monitor", "down-after-milliseconds", "failover-timeout", "parallel-syncs", "notification-script", "auth-pass",
        "client-reconfig-script", "auth-user", "known-replica", "known-slave", "known-sentinel", "announce-ip",
        "announce-port", "resolve-hostnames", "announce-hostnames", "sentinel-user", "sentinel-pass", "myid",
    ]

    private static let reasons = [
        "Bad directive or wrong number of arguments", "wrong number of arguments", "Unbalanced quotes",
        "Unrecognized sentinel configuration statement", "sentinel directive while not in sentinel mode",
        "Can't resolve instance hostname", "Can't resolve master instance hostname",
        "No such master with specified name",
        "Duplicate master name", "Duplicated master name", "Duplicate hostname and port", "Invalid port",
        "replicaof directive not allowed in cluster mode", "slaveof directive not allowed in cluster mode",
        "Can't open the log file: Permission denied", "Can't open the log file: No such file or directory",
        "Can't open the log file", "No such file or directory", "Permission denied", "Invalid save parameters",
        "argument must be 'yes' or 'no'", "argument must be a memory value", "argument must be between",
        "argument couldn't be parsed into an integer", "argument(s) must be one of", "Error in user declaration",
    ]

    /// Reads a line without a prefix; false if it is not part of such an error.
    mutating func consume(_ text: String) -> Bool {
        if text.hasPrefix("Reading the configuration file, at line ") {
            self = ConfigRefusal()
            line = text.split(separator: " ").last.flatMap { Int($0) }
        } else if text.hasPrefix(">>> '") {
            let tokens = text.dropFirst(5).split { $0 == " " || $0 == "'" }.prefix(2).map { $0.lowercased() }
            let isSentinel = tokens.first == "sentinel" && tokens.last.map(Self.sentinelOptions.contains) == true
            directive =
                isSentinel
                ? tokens.joined(separator: " ") : tokens.first.flatMap { KnownDirectives.contains($0) ? $0 : nil }
            reason = nil
            expectsReason = true
        } else if expectsReason {
            reason = Self.reasons.first(where: text.hasPrefix)
            expectsReason = false
            return reason != nil
        } else {
            return false
        }
        return true
    }

    /// A description without secrets; nil until a known directive or reason has been read.
    var message: String? {
        guard directive != nil || reason != nil else { return nil }
        return "the server rejected " + (line.map { "config line \($0)" } ?? "the config line")
            + (directive.map { " with \($0)" } ?? "") + (reason.map { ": \($0)" } ?? "")
    }
}
