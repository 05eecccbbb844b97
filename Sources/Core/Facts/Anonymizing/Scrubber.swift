import ClusterModel

/// Replaces what identifies a cluster and its owner in texts: addresses, host names, node IDs, users, paths.
///
/// Loopback and wildcard addresses stay: they identify nobody, and rules use them to detect that all nodes share one
/// host.
struct Scrubber {
    private(set) var pseudonyms: Pseudonyms
    /// Host names and IPv6 addresses found in address columns; other texts are searched for them.
    private var hosts: Set<String> = []

    init(_ pseudonyms: Pseudonyms) {
        self.pseudonyms = pseudonyms
    }

    /// Records a host before any text is scrubbed.
    mutating func learn(_ host: String) {
        guard !Self.isNonIdentifying(host), !Self.isIPv4(host) else { return }
        hosts.insert(host)
    }

    mutating func host(_ host: String) -> String {
        if Self.isNonIdentifying(host) { return host }
        if Self.isIPv4(host) { return pseudonyms.pseudonym(of: host, kind: .ipv4) }
        return pseudonyms.pseudonym(of: host, kind: host.contains(":") ? .ipv6 : .host)
    }

    /// One or more space-separated addresses or hosts.
    mutating func addresses(_ text: String) -> String {
        if let short = Self.shortID(in: text) { return "node \(id(prefix: short))" }
        return text.split(separator: " ", omittingEmptySubsequences: false).map { word in
            if word.hasPrefix("/") { return path(String(word)) }
            if UInt16(word) != nil { return String(word) }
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
        user.isEmpty || user == "default" ? user : pseudonyms.pseudonym(of: user, kind: .user)
    }

    mutating func name(_ name: String) -> String { name.isEmpty ? name : pseudonyms.pseudonym(of: name, kind: .name) }

    /// Replaces every non-standard path component; equal components stay equal, and extensions are kept.
    mutating func path(_ path: String) -> String {
        path.split(separator: "/", omittingEmptySubsequences: false).map { part in
            if Self.usualParts.contains(String(part)) || part.allSatisfy(\.isNumber) { return String(part) }
            if Self.isIPv4(String(part)) { return host(String(part)) }
            // A file on another host is written as HOST:/PATH.
            if part.hasSuffix(":") { return addresses(String(part.dropLast())) + ":" }
            let dot = part.lastIndex(of: ".") ?? part.endIndex
            let stem = part[..<dot]
            let ending = part[dot...]
            if stem.isEmpty { return String(part) }
            let isUsual = Self.usualParts.contains(String(stem)) || stem.allSatisfy { $0.isNumber || $0 == "." }
            return (isUsual ? String(stem) : pseudonyms.pseudonym(of: String(stem), kind: .path)) + ending
        }.joined(separator: "/")
    }

    /// Space-separated names; `{placeholders}` stay.
    mutating func paths(_ text: String) -> String {
        text.split(separator: " ", omittingEmptySubsequences: false)
            .map { $0.hasPrefix("{") ? String($0) : path(String($0)) }.joined(separator: " ")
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

    /// Anything else: IDs, addresses, known hosts, and paths wherever they appear.
    mutating func text(_ text: String) -> String {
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
                result += self.word(String(word), before: rest[word.endIndex...])
                rest = rest[word.endIndex...]
            }
        }
        for host in hosts where host.contains(":") && result.contains(host) {
            result = result.replacing(host, with: self.host(host))
        }
        return result
    }

    private mutating func word(_ word: String, before rest: Substring) -> String {
        if Self.isID(word) { return id(word) }
        let stop = word.hasSuffix(".") ? "." : ""
        let bare = String(word.dropLast(stop.count))
        if Self.isIPv4(bare) { return host(bare) + stop }
        if let dot = bare.lastIndex(of: "."), pseudonyms.known(.path)[String(bare[..<dot])] != nil {
            return path(bare) + stop
        }
        // A host name can be an ordinary word: treat it as a host if a port follows, or if it can't be a word.
        let isHostReference = bare.contains { $0 == "." || $0 == "-" || $0.isNumber } || rest.hasPrefix(":")
        return hosts.contains(bare) && isHostReference ? host(bare) + stop : word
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
        "transparent_hugepage", "sys", "proc",
    ]

    private static func isNonIdentifying(_ host: String) -> Bool {
        ["?", "-", "live", "-::*", "-::1", Endpoint.misreadHost].contains(host)
            || [.loopback, .unspecified].contains(HostKind(host))
    }

    private static func isWordCharacter(_ character: Character) -> Bool {
        character.isLetter || character.isNumber || character == "." || character == "-" || character == "_"
    }

    private static func isID(_ text: some StringProtocol) -> Bool { NodeID(String(text)) != nil }

    private static func shortID(in text: String) -> String? {
        guard text.hasPrefix("node "), text.utf8.count == 13 else { return nil }
        return String(text.dropFirst(5))
    }

    /// An IPv6 or MAC address; servers append a port without brackets, which stays if the host is known.
    private func colonAddress(startOf text: Substring) -> Substring? {
        guard text.first != ":" else { return nil }
        let run = text.prefix(64).prefix { $0.isHexDigit || $0 == ":" || $0 == "." }
        if run.prefix(while: { $0 != ":" }).contains(".") { return nil }
        guard run.contains("::") || run.count(where: { $0 == ":" }) >= 5 else { return nil }
        let host = run[..<(run.lastIndex(of: ":") ?? run.endIndex)]
        return hosts.contains(String(host)) && !hosts.contains(String(run)) ? host : run
    }

    private static func isIPv4(_ text: String) -> Bool {
        let parts = text.split(separator: ".", omittingEmptySubsequences: false)
        return parts.count == 4 && parts.allSatisfy { UInt8($0) != nil }
    }
}
