/// Normalizes setting values, so that a running server and its config file can be compared.
package enum SettingText {
    /// `1gb` is 1073741824, `YES` is yes, `AKE` is `EKA`; pass all of a setting's lines, in order.
    package static func normalized(_ values: [String], of name: String) -> String {
        switch name {
        case "save": return save(values)
        case "client-output-buffer-limit": return outputLimits(values)
        case "notify-keyspace-events": return events(values.last ?? "")
        default: return tokens(values.last ?? "").map(word).joined(separator: " ")
        }
    }

    package static func normalized(_ value: String, of name: String) -> String { normalized([value], of: name) }

    /// Whether two values of a running server's setting mean the same; a server rephrases what CONFIG SET gives it.
    package static func areEqual(_ one: String, _ other: String, of name: String) -> Bool {
        one == other || meaning(of: one, name: name) == meaning(of: other, name: name)
    }

    private static func meaning(of value: String, name: String) -> [String] {
        if name == "notify-keyspace-events" { return [events(value)] }
        if name == "latency-tracking-info-percentiles" {
            return tokens(value).map { Double($0)?.description ?? "\($0)" }
        }
        if SettingTable.isSet(name) { return Set(tokens(value).map(word)).sorted() }
        guard SettingTable.isCaseSensitive(name) else { return [normalized(value, of: name)] }
        let isSwitch = ["yes", "no"].contains(value.lowercased())
        return [isSwitch ? value.lowercased() : bytes(value).map(String.init) ?? value]
    }

    /// Returns the value that a running server would report: normalized, but names and paths keep their case.
    package static func runtimeValue(_ values: [String], of name: String) -> String {
        let written = values.last ?? ""
        return names.contains(name) || written.contains("/") ? written : normalized(values, of: name)
    }

    private static let names: Set<String> = [
        "masteruser", "dbfilename", "appendfilename", "appenddirname", "cluster-config-file",
        "cluster-announce-human-nodename", "syslog-ident",
    ]

    /// A value of a config file, without the part that this version applies but does not report.
    package static func reportedPart(of value: String, name: String, in version: ServerVersion) -> String {
        let omitsClass = name == "notify-keyspace-events" && ServerBug.omitsNewKeyEvents.affects(version)
        return omitsClass && events(value).contains("A") ? value.filter { $0 != "n" } : value
    }

    /// Whether the running value is expected to match the file; the server adjusts some settings itself.
    package static func isComparable(_ name: String) -> Bool { !incomparable.contains(name) }

    /// A limit of open files lowers maxclients, cluster mode sets databases, and paths are made absolute.
    private static let incomparable: Set<String> = [
        "maxclients", "databases", "dir", "bind", "include", "loadmodule", "user", "rename-command", "replicaof",
        "oom-score-adj-values", "cluster-databases", "pidfile", "logfile", "proc-title-template", "daemonize",
        "supervised", "latency-tracking-info-percentiles",
    ]

    private static func tokens(_ text: String) -> [Substring] { text.split(whereSeparator: \.isWhitespace) }

    private static func word(_ word: Substring) -> String {
        let text = word.lowercased()
        return bytes(text).map(String.init) ?? text
    }

    /// A number with a unit, as `memtoull` in `util.c` reads it; also one without.
    package static func bytes(_ text: String) -> Int? {
        let digits = text.prefix { $0.isASCII && $0.isNumber || $0 == "-" }
        guard let number = Int(digits), let factor = units[text.dropFirst(digits.count).lowercased()] else {
            return nil
        }
        let (product, overflow) = number.multipliedReportingOverflow(by: factor)
        return overflow ? nil : product
    }

    private static let units: [String: Int] = [
        "": 1, "b": 1, "k": 1000, "kb": 1 << 10, "m": 1_000_000, "mb": 1 << 20, "g": 1_000_000_000, "gb": 1 << 30,
    ]

    /// Pairs of seconds and changes; an empty argument clears those before it.
    private static func save(_ values: [String]) -> String {
        var pairs: [String] = []
        for value in values {
            let numbers = tokens(value).filter { $0 != "\"\"" && $0 != "''" }.map(String.init)
            if numbers.isEmpty { pairs = [] } else { pairs += numbers }
        }
        return pairs.joined(separator: " ")
    }

    /// Each class with its three limits; classes that are not named keep their defaults.
    private static func outputLimits(_ values: [String]) -> String {
        let configured = values.flatMap(OutputBufferLimit.list)
        let limits = OutputBufferLimit.defaults.map { limit in
            configured.last { $0.clientClass == limit.clientClass } ?? limit
        }
        return limits.map(\.text).joined(separator: " ")
    }

    /// Sorts the letters; `A` stands for the event classes that it includes in every version.
    private static func events(_ value: String) -> String {
        var letters = Set(value.filter { $0 != "\"" && $0 != "'" })
        if letters.contains("A") { letters.formUnion("g$lshzxet") }
        if letters.isSuperset(of: "g$lshzxet") { letters.insert("A") }
        if letters.contains("A") { letters.subtract("g$lshzxetdabrp") }
        return String(letters.sorted())
    }
}
