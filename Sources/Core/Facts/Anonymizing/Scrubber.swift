import ClusterModel

/// Replaces what identifies a cluster and its owner in texts: addresses, host names, node IDs, users, paths.
///
/// Loopback and wildcard addresses stay: they identify nobody, and rules use them to detect that all nodes share one
/// host.
struct Scrubber {
    private(set) var pseudonyms: Pseudonyms
    private let vocabulary: Vocabulary

    init(_ pseudonyms: Pseudonyms, vocabulary: Vocabulary = Vocabulary()) {
        self.pseudonyms = pseudonyms
        self.vocabulary = vocabulary
    }

    mutating func host(_ host: String) -> String {
        if Self.isNonIdentifying(host) { return host }
        if Self.isIPv4(host) { return pseudonyms.pseudonym(of: host, kind: .ipv4) }
        return pseudonyms.pseudonym(of: host, kind: host.contains(":") ? .ipv6 : .host)
    }

    /// One or more space-separated addresses or hosts.
    mutating func addresses(_ text: String) -> String {
        if let shortID = NodeName(text).shortID, shortID.utf8.count == 8 {
            return NodeName(kind: .memberWithoutAddress(shortID: id(prefix: shortID))).text
        }
        return text.split(separator: " ", omittingEmptySubsequences: false).map { word in
            if word.hasPrefix("/") { return path(String(word)) }
            // A redirect may have a port without a host.
            if UInt16(word.trimmingPrefix(":")) != nil { return String(word) }
            if let endpoint = Endpoint(word) {
                return Endpoint(host: host(endpoint.host), port: endpoint.port).description
            }
            return Self.isID(word) ? id(String(word)) : host(String(word))
        }.joined(separator: " ")
    }

    mutating func id(_ id: String) -> String {
        // An all-zero replication ID is unset, or was never reported.
        id.allSatisfy { $0 == "0" } ? id : pseudonyms.pseudonym(of: id, kind: .id)
    }

    mutating func user(_ user: String) -> String {
        Self.usualUsers.contains(user) ? user : pseudonyms.pseudonym(of: user, kind: .user)
    }

    mutating func name(_ name: String) -> String {
        name.isEmpty || name == StatedFault.unnamedMaster ? name : pseudonyms.pseudonym(of: name, kind: .name)
    }

    /// Replaces every non-standard path component; equal components stay equal, and standard extensions are kept.
    mutating func path(_ path: String) -> String {
        path.split(separator: "/", omittingEmptySubsequences: false)
            .map { pathComponent(String($0)) }.joined(separator: "/")
    }

    private mutating func pathComponent(_ component: String) -> String {
        // A file on another host is written as HOST:/PATH.
        if component.hasSuffix(":") { return addresses(String(component.dropLast())) + ":" }
        if let colon = component.lastIndex(of: ":"), UInt(component[colon...].dropFirst()) != nil {
            let name = String(component[..<colon])
            return (isKnown(name, as: .host) ? host(name) : fileName(name)) + component[colon...]
        }
        return fileName(component)
    }

    private mutating func fileName(_ name: String) -> String {
        if Self.isIPv4(name) { return host(name) }
        if Self.isUsualFileName(name) { return name }
        let ending = Self.usualExtensions.first(where: name.hasSuffix) ?? ""
        return pseudonyms.pseudonym(of: String(name.dropLast(ending.count)), kind: .path) + ending
    }

    /// Patterns of keys or channels in ACL rules, `~app:* %R~x:*`: those that identify nobody are kept.
    mutating func patterns(_ text: String) -> String {
        text.split(separator: " ", omittingEmptySubsequences: false).map { word in
            guard let mark = word.firstIndex(where: { $0 == "~" || $0 == "&" }) else { return String(word) }
            let start = word.index(after: mark)
            let pattern = word[start...]
            return pattern == "*" || pattern.isEmpty ? String(word) : word[..<start] + name(String(pattern))
        }.joined(separator: " ")
    }

    /// Prose, of which only punctuation, numbers and the words of the vocabulary remain.
    mutating func text(_ text: String) -> String {
        let isSentinelEvent = text.hasPrefix("+") || text.hasPrefix("-")
        var result = ""
        var rest = text[...]
        while let first = rest.first {
            let isStart = result.last.map { !Self.isWordCharacter($0) } ?? true
            let word = rest.prefix(while: Self.isWordCharacter)
            if isStart, let address = colonAddress(startOf: rest) {
                result += host(String(address))
                rest = rest[address.endIndex...]
            } else if first == "/", isStart {
                let found = rest.prefix { !$0.isWhitespace && !"\"',;:|".contains($0) }
                result += path(String(found))
                rest = rest[found.endIndex...]
            } else if word.isEmpty {
                result.append(first)
                rest = rest.dropFirst()
            } else {
                rest = rest[word.endIndex...]
                let stop = word.hasSuffix(".") ? "." : ""
                let bare = String(word.dropLast(stop.count))
                let isQuoted = result.last == rest.first && (rest.first == "'" || rest.first == "\"")
                result += self.word(bare, before: rest, mayBeName: isSentinelEvent || isQuoted) + stop
            }
        }
        return result
    }

    /// - Parameter mayBeName: whether a known name is replaced even if the name is also an ordinary word.
    private mutating func word(_ word: String, before rest: Substring, mayBeName: Bool) -> String {
        if Self.isID(word) { return id(word) }
        if Self.isIPv4(word) { return host(word) }
        if Self.isQuantity(word) || Self.isNonIdentifying(word) { return word }
        if Self.usualExtensions.contains(where: word.hasSuffix), !isKnown(word, as: .host) { return fileName(word) }
        if Self.startsWithPort(rest) { return host(word) }
        if vocabulary.contains(word), !mayBeName { return word }

        let kinds: [Pseudonyms.Kind] = [.host, .name, .user, .path]
        if let kind = kinds.first(where: { isKnown(word, as: $0) }) {
            return pseudonyms.pseudonym(of: word, kind: kind)
        }
        let isOrdinary = word.split { $0 == "-" || $0 == "_" }.allSatisfy { vocabulary.contains($0) }
        return isOrdinary || Self.isDevice(word) ? word : name(word)
    }

    private func isKnown(_ name: some StringProtocol, as kind: Pseudonyms.Kind) -> Bool {
        pseudonyms.known(kind)[String(name)] != nil
    }

    private mutating func id(prefix: String) -> String {
        let whole = pseudonyms.known(.id).keys.first { $0.hasPrefix(prefix) }
        return String(id(whole ?? prefix).prefix(8))
    }

    // MARK: Classification

    private static let usualParts: Set<String> = [
        "", ".", "..", "etc", "var", "lib", "usr", "local", "bin", "sbin", "opt", "srv", "home", "root", "tmp", "run",
        "log",
        "logs", "data", "mnt", "dev", "null", "conf", "config", "redis", "valkey", "redis-server", "valkey-server",
        "redis-cluster", "nodes", "dump", "appendonly", "appendonlydir", "users", "redis-check-rdb", "kernel", "mm",
        "transparent_hugepage", "sys", "proc", "sentinel", "base", "incr", "live", "dmesg", "spool", "cron",
        "d", "crontab", "ssh", "authorized_keys", "lo",
    ]
    private static let usualExtensions = [
        ".conf", ".rdb", ".aof", ".manifest", ".acl", ".log", ".pid", ".sock", ".crt", ".key", ".pem", ".yaml", ".yml",
        ".sh", ".service", ".txt", ".pcap", ".pcapng", ".so", ".php",
    ]
    private static let usualUsers: Set<String> = ["", "default", "root", "redis", "valkey", "<secret>"]
    private static let units: Set<String> = ["", "b", "k", "kb", "m", "mb", "g", "gb", "t", "s", "ms", "us"]

    private static func isUsualFileName(_ name: String) -> Bool {
        let parts = name.split(separator: ".").map(String.init)
        let words = parts.filter { !$0.allSatisfy(\.isNumber) }
        let mayContainAddress = parts.count - words.count >= 4
        let hasOnlyUsualWords = words.allSatisfy { usualParts.contains($0) || usualExtensions.contains(".\($0)") }
        return hasOnlyUsualWords && !mayContainAddress || isDevice(name)
    }

    /// A name that the kernel assigns; rules compare the names of disks with those of their partitions.
    private static func isDevice(_ name: String) -> Bool {
        // The prefixes spare most names the much slower regular expression.
        guard ["sd", "vd", "xvd", "nvme", "dm-", "md", "loop", "eth"].contains(where: name.hasPrefix) else {
            return false
        }
        return name.wholeMatch(of: /(sd|vd|xvd)[a-z]\d*|nvme[\dnp]+|(dm-|md|loop|eth)\d+/) != nil
    }

    /// A number with an optional unit, a range, a version, or a part of a timestamp.
    private static func isQuantity(_ word: String) -> Bool {
        let number = word.prefix { $0.isNumber || ".-TZ".contains($0) }
        let mayContainAddress = number.split { $0 == "." || $0 == "-" }.count >= 4
        return !number.isEmpty && !mayContainAddress && units.contains(word[number.endIndex...].lowercased())
    }

    private static func startsWithPort(_ text: Substring) -> Bool {
        guard text.first == ":" else { return false }
        let digits = text.dropFirst().prefix { $0.isLetter || $0.isNumber }
        return digits.count >= 4 && UInt16(digits) != nil
    }

    private static func isNonIdentifying(_ host: String) -> Bool {
        ["?", "-", "live", "-::*", "-::1", Endpoint.misreadHost].contains(host)
            || [.loopback, .unspecified].contains(HostKind(host))
    }

    private static func isWordCharacter(_ character: Character) -> Bool {
        character.isLetter || character.isNumber || character == "." || character == "-" || character == "_"
    }

    private static func isID(_ text: some StringProtocol) -> Bool { NodeID(String(text)) != nil }

    /// An IPv6 or MAC address; servers append a port without brackets, which stays if the host is known.
    private func colonAddress(startOf text: Substring) -> Substring? {
        guard text.first != ":" else { return nil }
        let run = text.prefix(64).prefix { $0.isHexDigit || $0 == ":" || $0 == "." }
        if run.prefix(while: { $0 != ":" }).contains(".") { return nil }
        guard run.contains("::") || run.count(where: { $0 == ":" }) >= 5 else { return nil }
        let host = run[..<(run.lastIndex(of: ":") ?? run.endIndex)]
        return isKnown(host, as: .ipv6) && !isKnown(run, as: .ipv6) ? host : run
    }

    private static func isIPv4(_ text: String) -> Bool {
        let parts = text.split(separator: ".", omittingEmptySubsequences: false)
        return parts.count == 4 && parts.allSatisfy { UInt8($0) != nil }
    }
}
