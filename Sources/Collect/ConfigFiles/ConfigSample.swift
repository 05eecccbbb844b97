package import ClusterModel
import Facts
package import Platform

/// The node that a config file describes.
package struct ConfigSample: Sendable {
    /// The config file's path; for a server without its own file, the file that starts it and its name there.
    package var file: String
    package var lines: ConfigLines
    let files: FileTree
    /// Name of the running node that was started with it; for files examined alone, the node that they describe.
    package var runningNode: NodeName?
    /// The host, where the file does not name it.
    var assignedHost: String?
    /// How the server is started, according to a compose file, manifest, script or unit.
    private(set) var start: ServerStart?
    /// Equal for servers that belong together.
    package var deployment: String?
    /// Whether the server is grouped by directory layout rather than by its start script.
    var joinsLayout = false
    /// Whether the server was moved to a neighboring deployment because its master seems to be there.
    var isDeploymentAssumed = false
    /// The kinds of servers in its group that may not be examined, so that no server of that kind can be called missing.
    var unexaminedPeers: Set<PeerKind> = []
    /// A suffix, from 2, that distinguishes servers with the same address in different deployments.
    var duplicateNumber: Int?
    var release: ServerRelease?
    /// The version of the running server that was started with the file.
    package var runningVersion: ServerVersion?
    /// The settings of that server.
    package var runningSettings: ConfigReply?
    /// Whether the file is known to come from another host.
    var isForeign = false
    /// The nodes.conf beside the config file, in a copy that lacks the directory that `dir` names.
    var copiedNodesConf: String?
    /// Lines, as file:line, whose problems are already reported for another server.
    var reportedElsewhere: Set<String> = []

    package init(_ file: String, files: FileTree = FileTree(), masking: ConfigLines.Masking = .none) {
        self.file = file
        self.files = files
        lines = ConfigLines(file, files: files, masking: masking)
    }

    init(_ start: ServerStart) {
        self.start = start
        file = start.place.description
        files = FileTree(start.files)
        lines = ConfigLines(start)
        deployment = start.deployment
        // Shaped like a path, so that it is anonymized like one.
        let name = start.container?.name ?? start.config?.fileName.known ?? "server"
        let sanitized = name.replacing(".conf", with: "").map { $0.isLetter || $0.isNumber || $0 == "_" ? $0 : "-" }
        file = "\(start.place.file)/[\(String(sanitized))\(port.map { "@\($0)" } ?? "")]"
    }

    /// The node that wrote a nodes.conf, of which nothing else is known.
    init(nodesConf path: String, disk: FileTree) {
        let own = NodesConfSample(node: NodeName(path), origin: path, path: path, files: disk).members.first(
            where: \.isSelf
        )
        let address = own?.address.flatMap { Endpoint($0) }
        let place = SourcePlace(file: path, line: 1)
        var start = ServerStart(at: place, directory: "/", files: DeployedFiles(disk: disk, root: path))
        let settings = ["cluster-enabled yes", "cluster-config-file \(ServerStart.quoted(path))"]
        start.options = (settings + ["port \(address?.port ?? 6379)"]).map { SourceText(known: $0, at: place) }
        start.isComplete = false
        self.init(start)
        assignedHost = address?.host
        isForeign = true
    }

    /// Applies what pasted text shows about the file: its host, and whether lines or values were left out.
    mutating func setOrigin(_ block: PastedFile) {
        assignedHost = block.speaker.label
        guard block.isExcerpt || block.hasMasks && lines.isPartial else { return }
        lines.markAsExcerpt()
        // The default port is only a part of the name, and must not conflict with that of another excerpt.
        if assignedHost == nil, last("port") == nil { assignedHost = FilePath.name(of: directory) }
    }

    /// Whether a nodes.conf is all that is known of the node.
    var isOnlyNodesConf: Bool { start?.place.file == nodesFile }

    var hasUnexaminedPeers: Bool { !unexaminedPeers.isEmpty }
    var hasUnexaminedDataServers: Bool { unexaminedPeers.contains(.dataServer) }

    var reader: ConfigReader { runningVersion.map(ConfigReader.init) ?? release?.reader ?? .unknown }

    package var isReadable: Bool { lines.isReadable }
    var isComplete: Bool { lines.failure == nil && !lines.isPartial }
    var directory: String { start?.directory.rendered ?? FilePath.directory(of: file) }

    /// The effective line: the last one.
    func last(_ name: String) -> ConfigLines.Line? {
        lines.effectiveLines[ConfigName.canonical(name)]
    }

    /// All lines of a directive that may be repeated.
    func all(_ name: String) -> [ConfigLines.Line] { lines.lines.filter { $0.name == name } }

    /// Returns the effective value of a setting; nil if it is unset, empty or secret.
    package func text(_ name: String) -> String? { last(name)?.shownValue.flatMap { $0.isEmpty ? nil : $0 } }

    /// Whether its default user needs a password, or may need one by an aclfile.
    package var hasPassword: Bool {
        let users = lines.lines.filter { $0.name == "user" }
        let rules = users.compactMap { $0.directive.value.secret?.reveal().split(separator: " ") }
        let isLocked = rules.contains { $0.first == "default" && !$0.contains("nopass") }
        return secret("requirepass") != nil || isLocked || text("aclfile") != nil
    }

    /// The users that the files define, and the default user if they don't define that one.
    ///
    /// A `user default` line overrides requirepass, and so does any aclfile (Redis 6.2.6 to 8.8.0, Valkey 9.1.0).
    func usersAtStartup(defined users: [ACLRules]) -> [ACLRules] {
        guard !users.contains(where: { $0.user == "default" }) else { return users }
        let password = text("aclfile") == nil ? secret("requirepass") : nil
        let access = password.map { ACLRules.hash(of: $0).reveal() } ?? "nopass"
        return users + [ACLRules(user: "default", rules: ["on", access, "~*", "&*", "+@all"])]
    }

    /// Whether the server would send a password to a master.
    package var hasMasterPassword: Bool { secret("masterauth") != nil }

    /// Nil where none is set.
    func secret(_ name: String) -> Secret? { last(name)?.directive.value.secret.flatMap { $0.isEmpty ? nil : $0 } }

    /// An earlier line in another file that the effective line overrides, usually through a trailing include.
    func overridden(_ name: String) -> ConfigLines.Line? {
        guard let effective = last(name) else { return nil }
        let name = ConfigName.canonical(name)
        return lines.lines.last {
            $0.name == name && $0.file != effective.file
                && $0.directive.value != effective.directive.value
        }
    }

    func number(_ name: String) -> Int? {
        text(name).flatMap { Int($0) }.flatMap { (0...65535).contains($0) ? $0 : nil }
    }

    func isYes(_ name: String) -> Bool { text(name)?.lowercased() == "yes" }

    /// Whether cluster mode is on; nil for a Sentinel, or if an unread file could enable it.
    package var clusterEnabled: Bool? {
        if isSentinel { return nil }
        if last("cluster-enabled") != nil { return isYes("cluster-enabled") }
        return isComplete ? false : nil
    }

    var plainPort: Int? { number("port") ?? (isComplete || lines.isExcerpt ? defaultPort : nil) }
    private var defaultPort: Int { isSentinel ? 26379 : 6379 }
    var tlsPort: Int? { number("tls-port").flatMap { $0 == 0 ? nil : $0 } }

    /// Whether the server sets up TLS when it starts.
    var usesTLS: Bool { tlsPort != nil || isYes("tls-cluster") || isYes("tls-replication") }

    /// The port that identifies the node in the cluster.
    package var port: Int? { isYes("tls-cluster") || plainPort == 0 ? tlsPort ?? plainPort : plainPort }

    /// The directive that the client port comes from.
    var portDirective: String { isYes("tls-cluster") || plainPort == 0 ? "tls-port" : "port" }

    package var busPort: Int? {
        guard clusterEnabled == true else { return nil }
        return NodePorts { $0 == "port" ? plainPort.map { String($0) } : text($0) }.bus
    }

    /// Whether this is its plain-text port or its TLS port.
    package func listens(on port: Int) -> Bool { [plainPort, tlsPort].contains(port) }

    /// Identifies the host, so that nodes on the same host can be grouped.
    ///
    /// The announced address may have been copied, so it is the last resort.
    var host: String {
        if let container, !container.usesHostNetwork { return container.sharesNetworkOf ?? container.name }
        return boundHost ?? assignedHost ?? text("cluster-announce-ip") ?? lines.bind.ipv4Loopback ?? "127.0.0.1"
    }

    /// The bind address that identifies its host.
    var boundHost: String? { lines.bind.network }

    /// Whether `bind` names some of these addresses, and besides them only loopback addresses.
    package func isBoundOnly(to hosts: Set<String>) -> Bool {
        let addresses = boundAddresses.filter { HostKind($0) != .loopback }
        return !addresses.isEmpty && hosts.isSuperset(of: addresses)
    }

    /// Whether the server is reachable only from its own host.
    package var isOnlyLocal: Bool { lines.bind.setting.isOnlyLoopback }

    /// A TLS file that is in use, if it is on this host: private keys are never fetched from another.
    func tlsFile(_ directive: String) -> [UInt8]? {
        guard !files.isRemote, usesTLS, let path = text(directive) else { return nil }
        return try? files.read(FilePath.absolute(path, in: dataDirectory))
    }

    /// Whether it would be reachable at this address.
    func listens(at address: Endpoint) -> Bool {
        // A container's IP address is unknown until it starts.
        if text("cluster-announce-ip") == address.host || hasOwnNetwork { return true }
        let isBound =
            boundAddresses.isEmpty
            || boundAddresses.contains { HostKind($0) == .unspecified || $0 == address.host }
        return isBound && listens(on: address.port)
    }

    var boundAddresses: [String] { lines.bind.setting.addresses }

    /// Falls back to the file path if no port is set.
    package var node: NodeName { runningNode ?? describedNode }

    /// The node's name according to the file.
    package var describedNode: NodeName {
        guard isReadable, let port else { return NodeName(file) }
        return NodeName(Endpoint(host: host + (duplicateNumber.map { "#\($0)" } ?? ""), port: port))
    }

    /// The server's working directory when it opens its files.
    package var dataDirectory: String { FilePath.absolute(text("dir") ?? ".", in: lines.startDirectory) }

    /// Whether the data directory is only a guess: the directory of the config file, or a default of an image.
    var isDataDirectoryAssumed: Bool {
        let isAbsolute = text("dir")?.hasPrefix("/") == true
        guard let start else { return deployment != nil && !isAbsolute }
        guard isAbsolute else { return !start.directory.isKnown || container == nil && !start.isCertain }
        return start.defaults.contains { $0.text == "dir \(dataDirectory)" }
    }

    /// False if the path of nodes.conf depends on a working directory that is known only at startup.
    var isNodesPathKnown: Bool {
        guard let start, copiedNodesConf == nil else { return true }
        return start.directory.isKnown || nodesFile.hasPrefix("/") || text("dir")?.hasPrefix("/") == true
    }

    package var nodesFile: String { text("cluster-config-file") ?? "nodes.conf" }

    /// The file and line of a setting; the line is nil for a default value.
    func location(of name: String) -> (file: String, line: Int?) {
        let line = last(name)
        return (line?.file ?? file, line?.number)
    }

    /// Where a setting is defined, for evidence.
    func place(_ name: String) -> String { last(name).map { "\($0.file):\($0.number)" } ?? file }
}
