import ClusterModel

/// Anonymizes each cell according to the `TextContent` that its column declares.
struct CellScrubber {
    var scrubber: Scrubber

    /// Settings and INFO fields that hold hosts.
    private static let hostFields: Set<String> = [
        "bind", "bind-source-addr", "cluster-announce-ip", "cluster-announce-hostname", "replica-announce-ip",
        "cluster-announce-human-nodename", "master_host", "server_name", "cluster-announce-client-ipv4",
        "cluster-announce-client-ipv6", "slave-announce-ip", "replicaof", "slaveof",
    ]

    /// Settings and INFO fields that hold paths, or names for other software.
    private static let pathFields: Set<String> = [
        "aclfile", "appenddirname", "appendfilename", "cluster-config-file", "config_file", "dbfilename", "dir",
        "executable", "include", "logfile", "pidfile", "tls-ca-cert-dir", "tls-ca-cert-file", "tls-cert-file",
        "tls-client-cert-file", "tls-client-key-file", "tls-dh-params-file", "tls-key-file", "unixsocket",
        "availability-zone", "availability_zone", "syslog-ident", "unixsocketgroup",
    ]

    /// Settings and INFO fields whose values are neither ordinary words nor names.
    private static let publicFields: Set<String> = [
        "notify-keyspace-events", "tls-protocols", "mem_allocator", "multiplexing_api", "state", "status",
    ]

    /// Assigns pseudonyms to the names that a cell is declared to hold.
    mutating func learn(_ text: String, as content: TextContent, row: [String: String]) {
        let field = row["name"] ?? row["field"] ?? ""
        let isKnownField = Self.hostFields.contains(field) || Self.pathFields.contains(field)
        let holdsNames = content == .value ? isKnownField : content != .message
        if holdsNames { _ = scrub(text, as: content, row: row) }
    }

    /// - Parameter row: the texts of the cell's row, by column.
    mutating func scrub(_ text: String, as content: TextContent, row: [String: String] = [:]) -> String {
        switch content {
        case .public: return text
        case .address: return scrubber.addresses(text)
        case .path: return scrubber.path(text)
        case .userName: return scrubber.user(text)
        case .pattern: return scrubber.patterns(text)
        case .value: return value(text, named: row["name"] ?? row["field"] ?? "")
        case .message: return scrubber.text(text)
        case .opaque:
            // ACL LOG has one field for the key, channel or command that was denied.
            let isDeniedCommand = row["reason"] == "command" && row["object"] == text
            return isDeniedCommand ? text : scrubber.name(text)
        }
    }

    /// What a cell of a rule's result may have become; the columns of a result declare no content.
    func possibleReplacements(of text: String) -> Set<String> {
        let replacements = TextContent.allCases.compactMap { content -> String? in
            var trial = self
            let replacement = trial.scrub(text, as: content)
            let needsNewPseudonym = trial.scrubber.pseudonyms.count > scrubber.pseudonyms.count
            return needsNewPseudonym ? nil : replacement
        }
        return Set(replacements)
    }

    private mutating func value(_ value: String, named name: String) -> String {
        if name == "masteruser" { return scrubber.user(value) }
        if Self.publicFields.contains(name) { return value }
        if Self.pathFields.contains(name) { return scrubber.path(value) }
        if Self.hostFields.contains(name) { return scrubber.addresses(value) }
        guard value.contains("="), !KnownDirectives.contains(name) else { return scrubber.text(value) }
        return value.split(separator: ",", omittingEmptySubsequences: false)
            .map { infoPair($0, of: name) }.joined(separator: ",")
    }

    /// INFO lists statistics, replicas and the masters of a Sentinel as `key=value`.
    private mutating func infoPair(_ pair: Substring, of field: String) -> String {
        guard let sign = pair.firstIndex(of: "=") else { return scrubber.text(String(pair)) }
        let key = String(pair[..<sign])
        let value = String(pair[sign...].dropFirst())
        let replacement =
            switch key {
            case "ip": scrubber.addresses(value)
            // A Sentinel appends the port to an IPv6 address without brackets.
            case "address" where Endpoint(value) != nil: scrubber.addresses(value)
            case "name" where field.hasPrefix("master"): scrubber.name(value)
            default: Self.publicFields.contains(key) ? value : scrubber.text(value)
            }
        return "\(key)=\(replacement)"
    }
}
