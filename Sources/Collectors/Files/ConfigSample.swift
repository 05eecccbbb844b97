import ClusterModel

/// The node that a config file describes.
struct ConfigSample: Sendable {
    let file: String
    let lines: ConfigLines
    let files: FileTree
    /// Name of the running node that was started with it; for files examined alone, the node that they describe.
    var runningNode: String?
    /// The machine, where the file does not name it.
    var machine: String?

    init(_ file: String, files: FileTree = FileTree()) {
        self.file = file
        self.files = files
        lines = ConfigLines(file, files: files)
    }

    var isReadable: Bool { lines.isReadable }
    var isComplete: Bool { lines.trouble == nil }
    var folder: String { FilePath.folder(of: file) }

    /// The effective line: the last one.
    func last(_ name: String) -> ConfigLines.Line? {
        let name = ConfigName.canonical(name)
        return lines.lines.last { ConfigName.canonical($0.directive.name) == name }
    }

    func text(_ name: String) -> String? { last(name)?.directive.value.text.flatMap { $0.isEmpty ? nil : $0 } }

    /// Nil where none is set.
    func secret(_ name: String) -> Secret? { last(name)?.directive.value.secret.flatMap { $0.isEmpty ? nil : $0 } }

    /// An earlier line in another file that the effective line overrides, usually through a trailing include.
    func overridden(_ name: String) -> ConfigLines.Line? {
        guard let counting = last(name) else { return nil }
        let name = ConfigName.canonical(name)
        return lines.lines.last {
            ConfigName.canonical($0.directive.name) == name && $0.file != counting.file
                && $0.directive.value != counting.directive.value
        }
    }

    private func number(_ name: String) -> Int? {
        text(name).flatMap { Int($0) }.flatMap { (0...65535).contains($0) ? $0 : nil }
    }

    func isYes(_ name: String) -> Bool { text(name)?.lowercased() == "yes" }

    /// Nil where a file that could not be read may say otherwise.
    var clusterEnabled: Bool? {
        if last("cluster-enabled") != nil { return isYes("cluster-enabled") }
        return isComplete ? false : nil
    }

    var plainPort: Int? { number("port") ?? (isComplete ? 6379 : nil) }
    var tlsPort: Int? { number("tls-port").flatMap { $0 == 0 ? nil : $0 } }

    /// Whether the server sets up TLS when it starts.
    var usesTLS: Bool { tlsPort != nil || isYes("tls-cluster") || isYes("tls-replication") }

    /// The port that the cluster knows it by.
    var port: Int? { isYes("tls-cluster") || plainPort == 0 ? tlsPort ?? plainPort : plainPort }

    /// The directive that the client port comes from.
    var portDirective: String { isYes("tls-cluster") || plainPort == 0 ? "tls-port" : "port" }

    var busPort: Int? {
        guard clusterEnabled == true else { return nil }
        if let own = number("cluster-port"), own != 0 { return own }
        return port.flatMap { $0 == 0 ? nil : $0 + 10_000 }
    }

    /// Names the machine: two files with one host are two nodes on one machine.
    ///
    /// The announced address may have been copied, so it is the last resort.
    var host: String {
        boundHost ?? machine ?? text("cluster-announce-ip") ?? boundAddresses.first { $0.hasPrefix("127.") }
            ?? "127.0.0.1"
    }

    /// The bind address that identifies its machine.
    var boundHost: String? { boundAddresses.first { !Self.everywhere.contains($0) && !Self.isLoopback($0) } }

    /// The address that it would announce, if set.
    var announced: Endpoint? {
        let ip = text("cluster-announce-ip"), port = number("cluster-announce-port").flatMap { $0 == 0 ? nil : $0 }
        guard ip != nil || port != nil else { return nil }
        return (port ?? self.port).map { Endpoint(host: ip ?? host, port: $0) }
    }

    /// Whether it can be reached from its own machine only.
    var isOnlyLocal: Bool { !boundAddresses.isEmpty && boundAddresses.allSatisfy(Self.isLoopback) }

    /// A TLS file that is in use, if it is on this machine: private keys are never fetched from another.
    func tlsFile(_ directive: String) -> [UInt8]? {
        guard !files.isRemote, usesTLS, let path = text(directive) else { return nil }
        return try? files.read(FilePath.absolute(path, in: dataFolder))
    }

    /// Whether it would be reachable at this address.
    func listens(at address: Endpoint) -> Bool {
        if text("cluster-announce-ip") == address.host { return true }
        let isBound =
            boundAddresses.isEmpty || boundAddresses.contains { Self.everywhere.contains($0) || $0 == address.host }
        return isBound && [plainPort, tlsPort].contains(address.port)
    }

    private var boundAddresses: [String] {
        (last("bind")?.directive.words ?? []).map { $0.hasPrefix("-") ? String($0.dropFirst()) : $0 }
            .filter { !$0.isEmpty }
    }

    private static let everywhere: Set<String> = ["*", "0.0.0.0", "::", "::*"]

    private static func isLoopback(_ address: String) -> Bool {
        address.hasPrefix("127.") || ["::1", "localhost"].contains(address)
    }

    /// Falls back to the file path if no port is set.
    var node: String { runningNode ?? describedNode }

    /// The node's name according to the file.
    var describedNode: String { isReadable ? port.map { Endpoint(host: host, port: $0).description } ?? file : file }

    /// The server's working directory when it opens its files.
    var dataFolder: String { FilePath.absolute(text("dir") ?? ".", in: lines.startFolder) }

    var nodesFile: String { text("cluster-config-file") ?? "nodes.conf" }

    /// Where a setting is defined, for evidence.
    func place(_ name: String) -> String { last(name).map { "\($0.file):\($0.directive.line)" } ?? file }
}
