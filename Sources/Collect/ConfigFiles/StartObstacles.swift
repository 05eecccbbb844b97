import ClusterModel
import Platform
import ServerConnection

/// What prevents a server from starting even though each config line is valid on its own.
///
/// `scripts/compare-server-starts` compares these checks with real servers.
struct StartObstacles {
    private let config: ConfigSample
    private(set) var problems: [ConfigProblem] = []

    init(_ config: ConfigSample) {
        self.config = config
        guard config.isReadable else { return }
        checkMode()
        checkRelease()
        checkListeners()
        checkUsers()
        checkRenames()
        checkModules()
        checkPaths()
        checkDefaultNames()
        checkMounts()
        checkImagePaths()
        if config.usesTLS { checkTLS() }
    }

    private mutating func checkMode() {
        if config.start?.isSentinel == false, config.start?.isCertain == true, config.isComplete,
            config.clusterEnabled != true
        {
            note(
                "sentinel",
                text: "sentinel directives require starting the server with redis-sentinel or --sentinel"
            )
        }
        guard config.clusterEnabled == true else { return }
        if let master = config.text("replicaof"), master.lowercased() != "no one" {
            note("replicaof", text: "replicaof is not allowed in cluster mode, where roles are stored in nodes.conf")
        }
        note("sentinel", text: "sentinel directives are not allowed in the config file of a cluster node")
    }

    /// What other releases accept, but not the one that will read the file.
    private mutating func checkRelease() {
        guard case .known(let version) = config.reader else { return }
        for line in config.lines.lines where !line.isAssumed && !line.hasUnknownSecret {
            // A patch release or a fork may accept more than the release that was measured.
            guard config.runningSettings?[line.name] != line.directive.value,
                let expected = SettingTable.expectation(of: line.directive, in: version)
            else { continue }
            let release = "\(version.flavour) \(version.major).\(version.minor)"
            note(line, text: "in \(release), \(line.directive.name) takes \(expected)", kind: "bad-value")
        }
        if let line = config.lines.patternInclude, version.number < 70_000 {
            note(line, text: "wildcards in include require Redis 7.0 or later", kind: "bad-value")
        }
        // A running node may have these settings on its command line, which the simulation of a restart considers.
        if config.clusterEnabled == true, config.isComplete, config.runningVersion == nil,
            ClusterBusProtection.preventsStart(of: version, value: config.text)
        {
            let remedy = "or '\(ClusterBusProtection.waiver)' if only trusted hosts reach its cluster bus port"
            note("cluster-enabled", text: "this cluster node needs 'tls-cluster yes', \(remedy)")
        }
    }

    private mutating func checkListeners() {
        guard config.isComplete else { return }
        if config.tlsPort != nil, config.tlsPort == config.plainPort {
            note("tls-port", text: "tls-port and port are the same. To accept only TLS, set port 0")
        }
        if config.plainPort == 0, config.tlsPort == nil, config.text("unixsocket") == nil {
            note("port", text: "port is 0 and neither tls-port nor unixsocket is set, so the server can't listen")
        }
        let bound = config.last("bind")?.directive.values.filter { !$0.contains(":") && !$0.hasPrefix("-") } ?? []
        if Set(bound).count < bound.count || bound.count > 1 && bound.contains(where: ["*", "0.0.0.0"].contains) {
            note("bind", text: "bind has overlapping addresses, so the server fails with 'Address already in use'")
        }
    }

    private mutating func checkUsers() {
        if config.text("aclfile") != nil { note("user", text: "user directives can't be combined with aclfile") }
        var names: Set<Substring> = []
        // More words than arguments: a password with spaces.
        for (line, arguments) in secretLines("user") where arguments.count == line.directive.argumentCount {
            if let mistake = ACLSyntax.firstError(in: "user " + arguments.joined(separator: " ")) {
                note(line, text: "the user definition has \(mistake.text)", kind: "bad-value", flaw: mistake.flaw)
            } else if !names.insert(arguments[0]).inserted {
                note(line, text: "the user is already defined on an earlier line, which is an error in 7.0 and later")
            }
        }
    }

    private mutating func checkModules() {
        var paths: Set<String?> = []
        for line in config.all("loadmodule") where !line.isAssumed && !paths.insert(line.shownValue).inserted {
            note(line, text: "an earlier line has loaded this module already")
        }
    }

    /// New names are secret, so they are never quoted.
    private mutating func checkRenames() {
        var exists: [String: Bool] = [:]
        for (line, arguments) in secretLines("rename-command") {
            // The second name is empty where the command is disabled.
            let names = arguments.map { $0.uppercased() }
            func isCommand(_ name: String) -> Bool { exists[name] ?? (ServerCommand.find([name]) != nil) }
            if exists[names[0]] == false {
                note(line, text: "rename-command refers to a command that an earlier line has already renamed")
            } else if !isCommand(names[0]) {
                let flaw = LineFlaw(of: names[0], among: ServerCommand.all.map(\.name))
                note(line, text: "rename-command refers to an unknown command", kind: "bad-value", flaw: flaw)
            } else if names.count > 2, names.last == "" {
                note(line, text: "rename-command can't rename a subcommand", kind: "bad-value")
            } else if names.count == 2, names[1] != names[0], isCommand(names[1]) {
                note(line, text: "the new name in rename-command is already in use")
            }
            exists[names[0]] = false
            if names.count == 2, !names[1].isEmpty { exists[names[1]] = true }
        }
    }

    private mutating func checkTLS() {
        let reason =
            config.tlsPort != nil ? "tls-port" : config.isYes("tls-cluster") ? "tls-cluster" : "tls-replication"
        if config.isComplete {
            let verifies =
                config.text("tls-auth-clients")?.lowercased() != "no" || config.isYes("tls-cluster")
                || config.isYes("tls-replication")
            if config.text("tls-cert-file") == nil || config.text("tls-key-file") == nil {
                note(reason, text: "\(reason) requires tls-cert-file and tls-key-file")
            } else if verifies, config.text("tls-ca-cert-file") == nil, config.text("tls-ca-cert-dir") == nil {
                note(
                    reason,
                    text:
                        "tls-ca-cert-file is not set, but tls-cluster, tls-replication and tls-auth-clients require it"
                )
            }
        }
        let protocols = config.text("tls-protocols")?.lowercased().split(separator: " ") ?? []
        if !Set(protocols).isSubset(of: ["tlsv1", "tlsv1.1", "tlsv1.2", "tlsv1.3"]) {
            note("tls-protocols", text: "tls-protocols takes names such as \"TLSv1.2 TLSv1.3\"", kind: "bad-value")
        }
        for name in ["tls-cert-file", "tls-client-cert-file", "tls-ca-cert-file"] {
            guard let file = config.tlsFile(name), !file.contains("CERTIFICATE-----".utf8) else { continue }
            note(name, text: "\(name) is not a certificate in PEM format", kind: "bad-value")
        }
        checkKey("tls-key-file", of: "tls-cert-file")
        checkKey("tls-client-key-file", of: "tls-client-cert-file")
    }

    private mutating func checkKey(_ name: String, of certificateName: String) {
        guard let key = config.tlsFile(name), let certificate = config.tlsFile(certificateName) else { return }
        let text = String(decoding: key, as: UTF8.self)
        if !text.contains("PRIVATE KEY-----") {
            note(name, text: "\(name) is not a private key in PEM format", kind: "bad-value")
        } else if text.contains("ENCRYPTED"), config.isComplete, config.secret("\(name)-pass") == nil {
            note(name, text: "the key in \(name) has a passphrase, and \(name)-pass is not set")
        } else if TLSFiles.matches(certificate: certificate, key: key) == false {
            note(name, text: "the key in \(name) does not match the certificate in \(certificateName)")
        }
    }

    /// Files and directories that must exist.
    ///
    /// The file may be a copy from another host, so nothing is reported unless their parent directory exists.
    private mutating func checkPaths() {
        let data = config.dataDirectory
        if config.files.isFile(data) {
            return note("dir", text: "\(data) is a file, not a directory")
        }
        let isInConfigFile = config.last("dir")?.file != config.start?.place.file
        if config.text("dir")?.hasPrefix("~") == true, isInConfigFile, !config.files.isDirectory(data) {
            return note("dir", text: "the server does not expand ~ in the path of its directory")
        }
        guard exists(data) else {
            if config.text("dir")?.hasPrefix("/") == true, exists(FilePath.directory(of: data)) {
                note("dir", text: "the directory \(data) does not exist", kind: "missing-path")
            }
            return
        }
        let client = config.text("tls-client-cert-file") == nil ? [] : ["client-cert", "client-key"]
        let tls = (["cert", "key", "ca-cert", "dh-params"] + client).map { "tls-\($0)-file" }
        let read = ["aclfile", "loadmodule"] + (config.usesTLS ? tls : [])
        var owners = [config.file: "the config file"]
        let written = ["logfile", "unixsocket", "dbfilename"]
        if let pidFile = config.text("pidfile") { owners[FilePath.absolute(pidFile, in: data)] = "pidfile" }
        for name in read + written + (config.clusterEnabled == true ? ["cluster-config-file"] : []) {
            let directive = config.last(name)?.directive
            guard let value = name == "loadmodule" ? directive?.shownValue : directive?.arguments.first, !value.isEmpty
            else { continue }
            let path = FilePath.absolute(value, in: data)
            // One PEM file may hold key and certificates.
            if !tls.contains(name), !path.hasPrefix("/dev/"), let other = owners.updateValue(name, forKey: path) {
                note(name, text: "\(name) and \(other) are the same file, \(path)")
            } else if config.files.isDirectory(path) {
                note(name, text: "\(name) \(path) is a directory, not a file")
            } else if read.contains(name), !exists(path) {
                note(name, text: "the file \(path) does not exist", kind: "missing-path")
            } else if value.contains("/"), !exists(FilePath.directory(of: path)) {
                note(
                    name,
                    text: "\(name) is in the directory \(FilePath.directory(of: path)), which does not exist",
                    kind: "missing-path"
                )
            }
        }
    }

    /// Docker creates a directory where it is told to mount a file that does not exist.
    private mutating func checkDefaultNames() {
        let defaults = [
            (config.clusterEnabled == true, "cluster-config-file", "nodes.conf"),
            (!config.isYes("appendonly"), "dbfilename", "dump.rdb"),
        ]
        for (isRead, name, value) in defaults where isRead && config.isComplete && config.last(name) == nil {
            let path = FilePath.absolute(value, in: config.dataDirectory)
            guard config.files.isDirectory(path), let line = config.last("dir") ?? config.lines.lines.first else {
                continue
            }
            note(line, text: "\(path) is a directory, not a file")
        }
    }

    /// A cluster node opens its nodes.conf for writing when it starts, and a Sentinel checks its config file.
    private mutating func checkMounts() {
        guard let start = config.start, start.isCertain else { return }
        func isReadOnly(_ path: String) -> Bool { start.files.mount(of: path)?.isReadOnly == true }
        if start.isSentinel, let path = start.config?.known, isReadOnly(path) {
            let text =
                """
                a Sentinel must write to \(path), which is on a read-only mount. Start the Sentinel with a \
                writable copy
                """
            note(start, text: text)
        } else if start.isSentinel, start.config == nil, start.isComplete, start.container?.image.family != .bitnami {
            note(start, text: "a Sentinel needs a config file to save its state. Pass one as the first argument")
        } else if config.clusterEnabled == true, config.isComplete, config.isNodesPathKnown,
            isReadOnly(config.nodesPath)
        {
            note(
                ["cluster-config-file", "dir"].first { config.last($0) != nil } ?? "cluster-enabled",
                text: "a cluster node must write to \(config.nodesPath), which is on a read-only mount"
            )
        }
    }

    /// The official images lack the directories of Linux packages, such as /var/lib/redis and /var/log/redis.
    private mutating func checkImagePaths() {
        guard let start = config.start, let container = start.container, container.image.family == .official,
            container.build == nil, container.startsServerDirectly, config.isComplete
        else { return }
        let provided = start.files.mounts.map(\.target) + [start.directory]
        let directories = [
            ("dir", config.dataDirectory), ("logfile", config.path(of: "logfile").map(FilePath.directory)),
        ]
        for case (let name, let directory?) in directories
        where directory.starts(with: #//(var|opt|etc)/.*(redis|valkey|sentinel)/#)
            && start.files.mount(of: directory) == nil
            && provided.allSatisfy({ $0.isKnown && !FilePath.isWithin($0.rendered, of: directory) })
        {
            return note(
                name,
                text: "the directory \(directory) is neither in the image nor mounted",
                kind: "missing-path"
            )
        }
    }

    /// Whether a path exists; true also if it is inaccessible or outside the examined files.
    private func exists(_ path: String) -> Bool {
        do throws(FileError) {
            _ = try config.files.status(path)
            return true
        } catch {
            return !error.isMissing || error.mayExistElsewhere
        }
    }

    private func secretLines(_ name: String) -> [(line: ConfigLines.Line, arguments: [Substring])] {
        config.lines.lines.filter { $0.directive.name == name }.compactMap { line in
            let arguments = line.directive.value.secret?.reveal().split(
                separator: " ",
                omittingEmptySubsequences: false
            )
            return arguments.map { (line, $0) }
        }
    }

    private mutating func note(_ start: ServerStart, text: String) {
        problems.append(
            ConfigProblem(file: start.place.file, line: start.place.line, kind: "conflict", text: text)
        )
    }

    /// Does nothing if the file has no such directive.
    private mutating func note(_ directive: String, text: String, kind: String = "conflict") {
        if let line = config.last(directive) { note(line, text: text, kind: kind) }
    }

    private mutating func note(
        _ line: ConfigLines.Line,
        text: String,
        kind: String = "conflict",
        flaw: LineFlaw = .invalid
    ) {
        problems.append(ConfigProblem(file: line.file, line: line.number, kind: kind, text: text, flaw: flaw))
    }
}
