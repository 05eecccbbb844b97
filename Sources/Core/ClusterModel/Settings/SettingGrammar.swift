import Glibc

/// The directives that have a syntax of their own, which `SettingTable` can't learn from error replies.
enum SettingGrammar: String, CustomStringConvertible {
    case bind, dir, include, loadmodule, logfile, replicaof, save, user
    case outputLimits = "client-output-buffer-limit"
    case oomScores = "oom-score-adj-values"
    case percentiles = "latency-tracking-info-percentiles"
    case rename = "rename-command"

    func accepts(_ directive: ConfigDirective) -> Bool {
        let arguments = directive.values
        let count = directive.argumentCount
        return switch self {
        case .bind: arguments.allSatisfy(Self.isAddress)
        case .dir: count == 1 && !arguments.isEmpty
        case .include, .logfile: count == 1
        case .loadmodule, .user: count > 0
        case .rename: count == 2
        case .replicaof:
            arguments.count == 2 && (UInt16(arguments[1]) != nil || arguments.joined().lowercased() == "noone")
        case .save:
            arguments.isEmpty
                || Self.groups(arguments, of: 2) {
                    guard let seconds = Int($0[0]), let changes = Int($0[1]) else { return false }
                    return seconds > 0 && changes >= 0
                }
        case .outputLimits:
            Self.groups(arguments, of: 4) { OutputBufferLimit($0) != nil }
        case .oomScores: arguments.count == 3 && arguments.allSatisfy { Int($0).map((-2000...2000).contains) ?? false }
        case .percentiles: arguments.allSatisfy { Double($0).map((0...100).contains) ?? false }
        }
    }

    /// Whether a valid line is written as before 7.0, with one group of values, and each value as its own argument.
    func hasOriginalForm(_ directive: ConfigDirective) -> Bool {
        switch self {
        case .dir, .include, .logfile, .loadmodule, .rename, .user: true
        case .save: directive.values.isEmpty || directive.argumentCount == 2
        case .outputLimits: directive.argumentCount == 4
        case .bind, .oomScores, .percentiles, .replicaof: directive.argumentCount == directive.values.count
        }
    }

    var description: String {
        switch self {
        case .bind: "addresses or host names without port or netmask, separated by spaces"
        case .dir, .include, .logfile: "one path, quoted if it contains spaces"
        case .loadmodule: "the path of a module"
        case .user: "a name and its rules"
        case .rename: "a command and its new name, or \"\" to disable it"
        case .replicaof: "a host and a port, separated by a space"
        case .save: "pairs of seconds and changes, or \"\""
        case .outputLimits: "a class (normal, replica or pubsub), two sizes and seconds"
        case .oomScores: "three numbers from -2000 to 2000"
        case .percentiles: "numbers from 0 to 100, separated by spaces"
        }
    }

    private static func groups(_ arguments: [String], of size: Int, areValid: ([String]) -> Bool) -> Bool {
        !arguments.isEmpty && arguments.count.isMultiple(of: size)
            && stride(from: 0, to: arguments.count, by: size).allSatisfy { areValid(Array(arguments[$0..<$0 + size])) }
    }

    /// A leading hyphen makes an address optional, and `%` names the interface of an IPv6 address.
    private static func isAddress(_ word: String) -> Bool {
        let text = String(word.trimmingPrefix("-").prefix { $0 != "%" })
        if ["", "*", "::*"].contains(text) { return true }
        var address = in6_addr()
        if text.contains(":") { return inet_pton(AF_INET6, text, &address) == 1 }
        if text.allSatisfy({ $0.isNumber || $0 == "." }) {
            return text.split(separator: ".").allSatisfy { UInt8($0) != nil }
        }
        return text.allSatisfy { $0.isLetter || $0.isNumber || ".-_".contains($0) }
    }
}
