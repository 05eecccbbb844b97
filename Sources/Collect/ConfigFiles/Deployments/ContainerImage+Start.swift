import ClusterModel

/// Simulates how the entrypoints of well-known images handle arguments and variables.
///
/// Sources: `docker-entrypoint.sh` of the official images, and the documented variables of Bitnami's.
extension ContainerImage {
    /// Variables that configure Bitnami's images, and that the official ones do not read.
    static let bitnamiVariables = ["PASSWORD", "REPLICATION_MODE", "MASTER_HOST"].flatMap {
        ["REDIS_\($0)", "VALKEY_\($0)"]
    }

    /// Prepends the server binary to a command that has only options or a config file.
    static func officialCommand(_ commandLine: [SourceText], at place: SourcePlace) -> [SourceText] {
        let first = commandLine.first?.text ?? "-"
        guard first.hasPrefix("-") || first.hasSuffix(".conf") else { return commandLine }
        return [SourceText("redis-server", at: commandLine.first?.place ?? place)] + commandLine
    }

    /// The server that a script of the image starts; nil for any other executable.
    func start(by commandLine: [SourceText], variables: Variables, files: DeployedFiles) -> ServerStart? {
        guard let executable = commandLine.first else { return nil }
        let script = executable.text.fileName
        var line = [SourceText("redis-server", at: executable.place)]
        func flags(_ names: String...) -> [SourceText] {
            names.compactMap { variables.values[$0] }.flatMap(\.words)
        }
        if family == .stack, ["entrypoint.sh", "redis-stack-server"].contains(script) {
            if files.mount(of: "/redis-stack.conf") != nil {
                line.append(SourceText("/redis-stack.conf", at: executable.place))
            }
            line += commandLine.dropFirst() + flags("REDIS_ARGS")
            return ServerStart(line, directory: "/data", files: files)
        }
        guard family == .bitnami, ["run.sh", "entrypoint.sh"].contains(script) else { return nil }
        line +=
            commandLine.dropFirst().drop { !$0.text.hasPrefix("--") } + flags("REDIS_EXTRA_FLAGS", "VALKEY_EXTRA_FLAGS")
        guard var start = ServerStart(line, directory: "/", files: files) else { return nil }
        start.isSentinel = name.hasSuffix("-sentinel")
        // A mounted file replaces some of these settings, in a way that differs between releases.
        let isOverridden = files.mounts.contains {
            $0.target.hasPrefix("/opt/bitnami") && $0.target.mentions("etc")
        }
        start.isComplete = start.isComplete && !isOverridden && !variables.isOpen
        if !isOverridden { start.defaults = bitnamiSettings(variables, at: executable.place) }
        return start
    }

    private func bitnamiSettings(_ variables: Variables, at place: SourcePlace) -> [SourceText] {
        let flavour = name.hasPrefix("valkey") ? "valkey" : "redis"
        func value(_ name: String) -> SourceText? {
            let names = [name, name.replacing("MASTER", with: "PRIMARY")].map { "\(flavour.uppercased())_\($0)" }
            let direct = names.lazy.compactMap { variables.values[$0] }.first { !$0.text.isEmpty }
            return direct ?? variables.values[names[0] + "_FILE"].map { SourceText(.unknown, at: $0.place) }
        }
        var lines: [SourceText] = []
        func set(_ directive: PartialText, name: String, standard: PartialText? = nil) {
            guard let text = value(name)?.text ?? standard else { return }
            lines.append(SourceText("\(directive) \(text.map(ServerStart.quoted))", at: value(name)?.place ?? place))
        }
        let master = value("MASTER_HOST")
        let address: PartialText = "\(master?.text ?? .unknown) \(value("MASTER_PORT_NUMBER")?.text ?? "6379")"
        if name.hasSuffix("-sentinel") {
            let group = value("MASTER_SET")?.text ?? (flavour == "redis" ? "mymaster" : "myprimary")
            set("port", name: "SENTINEL_PORT_NUMBER", standard: "26379")
            set("sentinel resolve-hostnames", name: "SENTINEL_RESOLVE_HOSTNAMES", standard: "yes")
            let quorum = value("SENTINEL_QUORUM")
            let monitor: PartialText = "sentinel monitor \(group) \(address) \(quorum?.text ?? "2")"
            lines.append(SourceText(monitor, at: (quorum ?? master)?.place ?? place))
            set("sentinel auth-pass \(group)", name: "MASTER_PASSWORD")
            set("requirepass", name: "SENTINEL_PASSWORD")
            return lines
        }
        lines.append(SourceText("dir /bitnami/\(flavour)/data", at: place))
        set("port", name: "PORT_NUMBER", standard: "6379")
        set("appendonly", name: "AOF_ENABLED", standard: "yes")
        set("requirepass", name: "PASSWORD")
        if value("PASSWORD") == nil { lines.append(SourceText("protected-mode no", at: place)) }
        if let other = value("ACLFILE") ?? value("TLS_ENABLED"), other.text != "no" {
            lines.append(SourceText(.unknown, at: other.place))
        }
        if name.hasSuffix("-cluster") {
            lines.append(SourceText("cluster-enabled yes", at: place))
            set("masterauth", name: "PASSWORD")
            for part in ["ip", "port", "bus-port", "hostname"] {
                set("cluster-announce-\(part)", name: "CLUSTER_ANNOUNCE_" + part.uppercased().replacing("-", with: "_"))
            }
        } else if let mode = value("REPLICATION_MODE") {
            if Role(reported: mode.text.rendered) == .replica {
                lines.append(SourceText("replicaof \(address)", at: master?.place ?? mode.place))
                set("masterauth", name: "MASTER_PASSWORD")
            } else {
                set("masterauth", name: "PASSWORD")
            }
        }
        return lines
    }
}
