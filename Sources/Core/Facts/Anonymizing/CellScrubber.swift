import ClusterModel

/// Knows what each column holds, so that names are replaced but states and kinds are kept.
struct CellScrubber {
    var scrubber: Scrubber

    private static let addresses: Set<String> = [
        "node", "host", "observer", "subject", "peer", "target", "endpoint", "hostname", "client_host", "address",
        "replica", "master", "machine", "targets", "nodes", "client", "server", "sender", "reporter", "other_node",
        "destination", "announced_ip", "server_host", "target_host", "other", "pod", "namespace", "sentinel", "twin",
        "gateway", "addresses", "proxy_host", "workload", "closed_address", "secret_name", "service_name",
    ]
    private static let ids: Set<String> = [
        "id", "subject_id", "peer_id", "master_id", "my_id", "shard_id", "answers_id", "new_id",
        "sender_id", "reporter_id", "other_id", "node_id",
    ]
    private static let paths: Set<String> = [
        "file", "path", "real_path", "config", "folder", "data_folder", "nodes_file", "config_file", "working_folder",
        "executable", "notification_script", "reconfiguration_script", "log_file", "start_folder", "largest_file",
        "unmounted", "drop_in", "deployment", "data_path", "nodes_path", "unused_volume", "unread_config",
        "start_file",
    ]
    /// Settings and INFO fields that hold hosts.
    private static let hostFields: Set<String> = [
        "bind", "bind-source-addr", "cluster-announce-ip", "cluster-announce-hostname", "replica-announce-ip",
        "cluster-announce-human-nodename", "master_host", "server_name", "cluster-announce-client-ipv4",
        "cluster-announce-client-ipv6", "slave-announce-ip", "replicaof", "slaveof",
    ]

    /// Settings with user-chosen values: relative file names, and names for other software.
    private static let freeTextFields: Set<String> = [
        "aclfile", "appenddirname", "appendfilename", "availability-zone", "availability_zone", "cluster-config-file",
        "dbfilename", "dir", "include", "logfile", "pidfile", "proc-title-template", "syslog-ident", "tls-ca-cert-dir",
        "tls-ca-cert-file", "tls-cert-file", "tls-client-cert-file", "tls-client-key-file", "tls-dh-params-file",
        "tls-key-file", "unixsocket", "unixsocketgroup",
    ]

    /// Records a row's hosts and files, which other texts may mention.
    mutating func learn(_ row: [String: String]) {
        for (column, text) in row where Self.addresses.contains(column) {
            for word in text.split(separator: " ") where !word.hasPrefix("/") {
                scrubber.learn(Endpoint(word)?.host ?? String(word))
            }
        }
        if let value = row["value"], let name = row["name"] ?? row["field"], Self.hostFields.contains(name) {
            for word in value.split(separator: " ") where UInt16(word) == nil { scrubber.learn(String(word)) }
        }
        if let value = row["value"], let name = row["name"] ?? row["field"], Self.freeTextFields.contains(name) {
            _ = scrubber.paths(value)
        }
    }

    mutating func scrub(_ text: String, column: String, of table: String, row: [String: String]) -> String {
        switch column {
        case "source" where table == "bus_message": return scrubber.addresses(text)
        case "replid", "asked_replid": return text.count == 40 ? scrubber.id(text) : text
        case "key" where ["traffic_key", "slow_request"].contains(table): return scrubber.name(text)
        case "origin", "source":
            return text.hasPrefix("/") || Endpoint(text) != nil ? scrubber.addresses(text) : scrubber.text(text)
        case "user": return table == "host_process" ? text : scrubber.user(text)
        case "common_name": return scrubber.user(text)
        case "name": return ["client", "function_library"].contains(table) ? scrubber.name(text) : text
        // The kernel log names a disk without /dev.
        case "device" where text.wholeMatch(of: /\/dev\/[a-z0-9-]+/) != nil: return text
        case "secret_key": return scrubber.name(text)
        case "object": return row["reason"] == "command" ? text : scrubber.name(text)
        case "keys", "channels": return scrubber.patterns(text)
        case "value": return value(text, named: row["name"] ?? row["field"] ?? "")
        case let column where Self.addresses.contains(column): return scrubber.addresses(text)
        case let column where Self.ids.contains(column): return scrubber.addresses(text)
        case let column where Self.paths.contains(column): return scrubber.path(text)
        // Any other column may mention an address or a path, too.
        default: return scrubber.text(text)
        }
    }

    /// A cell of a rule's result, whose columns may be called anything.
    mutating func scrubResult(_ text: String, column: String) -> String {
        let isKnown = [Self.addresses, Self.ids, Self.paths].contains { $0.contains(column) }
        if isKnown || NodeName(text).shortID != nil {
            return scrub(text, column: isKnown ? column : "node", of: "", row: [:])
        }
        return scrubber.text(text)
    }

    private mutating func value(_ value: String, named name: String) -> String {
        if name == "masteruser" { return scrubber.user(value) }
        if Self.paths.contains(name) { return scrubber.path(value) }
        if Self.hostFields.contains(name) { return scrubber.addresses(value) }
        if Self.freeTextFields.contains(name) { return scrubber.paths(value) }
        // INFO lists replicas, and the masters of a Sentinel, as pairs.
        guard value.contains("ip=") || value.contains("address=") else { return scrubber.text(value) }
        return value.split(separator: ",", omittingEmptySubsequences: false).map { pair in
            guard let key = ["ip=", "address="].first(where: { pair.hasPrefix($0) }) else {
                return scrubber.text(String(pair))
            }
            let address = String(pair.dropFirst(key.count))
            // A Sentinel appends the port to an IPv6 address without brackets.
            let isBare = key == "address=" && Endpoint(address) == nil
            return key + (isBare ? scrubber.text(address) : scrubber.addresses(address))
        }.joined(separator: ",")
    }
}
