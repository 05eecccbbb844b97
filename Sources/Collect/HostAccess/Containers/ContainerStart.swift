import ClusterModel
import Foundation

/// What a container is started with: where the settings of its server come from.
package struct ContainerStart: Sendable, Equatable {
    /// A ConfigMap or a Secret.
    package struct Source: Sendable, Hashable {
        /// ConfigMap or Secret.
        package let kind: String
        package let name: String

        package var isSecret: Bool { kind == "Secret" }
    }

    enum Variable: Equatable {
        case text(Secret)
        case entry(Source, key: String)
    }

    package struct Mount: Sendable, Equatable {
        let target: String
        /// Whether a server can replace a file below it, and finds that file again in a new container.
        package var isLasting = false
        package var source: Source?
        /// For a source: the key of each file that is not named after it; "" stands for a mount of one file.
        var keys: [String: String] = [:]
        /// The file or directory of the Docker host.
        package var hostPath: String?
        /// The name of the volume in its pod.
        var volume: String?
        /// The name of the PersistentVolumeClaim.
        package var claim: String?

        /// The key of a file in `source`, or its path below the mount.
        package func key(of path: String) -> String {
            let rest = String(path.dropFirst(target.count).drop { $0 == "/" })
            return keys[rest] ?? rest
        }
    }

    /// The executable and its arguments; without the entrypoint of the image if the platform does not show it.
    var command: [Secret] = []
    /// The field of the pod's container spec to which arguments can be appended: `args` or `command`.
    package var argumentList: String?
    var variables: [String: Variable] = [:]
    /// The sources whose entries all become environment variables (`envFrom`).
    var variableSources: [Source] = []
    var mounts: [Mount] = []

    private static let servers: Set = ["redis-server", "valkey-server", "redis-sentinel", "valkey-sentinel"]

    /// The arguments of the server; nil if a script or an image that is not known may add others.
    private var arguments: [String]? {
        var remaining = command.map { $0.reveal() }[...]
        // The entrypoint of the official images passes them on.
        if remaining.first?.hasSuffix("docker-entrypoint.sh") == true { remaining.removeFirst() }
        guard let first = remaining.first else { return nil }
        if Self.servers.contains(Self.name(ofFile: first)) { return Array(remaining.dropFirst()) }
        return first.hasPrefix("--") || first.hasSuffix(".conf") ? Array(remaining) : nil
    }

    /// The names of the settings in the server's arguments; nil if the arguments are not known.
    package var settingNames: [String]? {
        arguments?.filter { $0.hasPrefix("--") && KnownDirectives.contains(String($0.dropFirst(2))) }
            .map { ConfigName.canonical(String($0.dropFirst(2))) }
    }

    /// The words of the command, those of a script included.
    private var tokens: [String] {
        arguments == nil
            ? command.flatMap { $0.reveal().split(whereSeparator: \.isWhitespace).map(String.init) }
            : command.map { $0.reveal() }
    }

    var namesServer: Bool { tokens.contains { Self.servers.contains(Self.name(ofFile: $0)) } }
    var namesClient: Bool { tokens.contains { ["redis-cli", "valkey-cli"].contains(Self.name(ofFile: $0)) } }
    package var configFile: String? { tokens.first { $0.hasPrefix("/") && $0.hasSuffix(".conf") } }

    /// - Parameter names: the container and image names, used only if the command is inconclusive.
    func isSentinel(names: [String]) -> Bool {
        tokens.contains { ["--sentinel", "redis-sentinel", "valkey-sentinel"].contains(Self.name(ofFile: $0)) }
            || !namesServer && names.contains { $0.contains("sentinel") }
    }

    /// The word after the last `--name`, as it is written.
    func value(of name: String) -> String? {
        let tokens = tokens
        return tokens.lastIndex(of: "--" + name).flatMap { $0 + 1 < tokens.count ? tokens[$0 + 1] : nil }
    }

    /// The variable from which a setting takes its whole value.
    package func variable(of name: String) -> String? {
        guard let match = value(of: name)?.wholeMatch(of: /"?\$(?:\((\w+)\)|\{(\w+)\}|(\w+))"?/) else {
            return nil
        }
        let variable = String(match.1 ?? match.2 ?? match.3 ?? "")
        // Without a shell or a definition, nothing expands the reference, so it is a literal value.
        return arguments == nil || variables[variable] != nil || !variableSources.isEmpty ? variable : nil
    }

    /// The value of a setting, if the command contains it as a literal.
    func literal(of name: String) -> String? {
        guard let value = value(of: name), variable(of: name) == nil else { return nil }
        guard arguments == nil else { return value }
        return value.contains { "$`".contains($0) } ? nil : value.trimmingCharacters(in: ["\"", "'"])
    }

    /// The innermost mount that holds a path.
    package func mount(of path: String) -> Mount? {
        mounts.filter { (path + "/").hasPrefix($0.target + "/") }.max { $0.target.count < $1.target.count }
    }

    /// Whether a container runs a server, by its image and its command.
    func isServer(image: String, name: String) -> Bool {
        if namesServer { return true }
        let image = Self.name(ofFile: image).prefix { $0 != ":" && $0 != "@" }
        let isImage = image.wholeMatch(of: /(redis|valkey)(-(cluster|sentinel|stack|stack-server|bundle|\d.*))?/) != nil
        // A job that forms the cluster, and a sidecar, use the same image.
        let isHelper = namesClient && !name.contains("sentinel") && !["redis", "valkey"].contains(name)
        return isImage && !isHelper && !name.contains("exporter") && !name.contains("metrics")
    }

    /// Whether the command only keeps the container alive, as for a client that people exec into.
    var isKeepAliveCommand: Bool {
        let executables = tokens.map(Self.name(ofFile:)).drop { $0.hasSuffix("entrypoint.sh") }
        let script = executables.drop { ["sh", "bash", "-c", "-ec", "--", "exec"].contains($0) }
        // A script may wait for something, and then start a server.
        return !executables.isEmpty
            && (script.isEmpty
                || ["sleep", "tail"].contains(script.first) && script.count <= 3
                    && !script.joined().contains { ";&".contains($0) })
    }

    /// The client port: from the command, a variable of Bitnami's images, or the ports that the container declares.
    func port(declared: [Int], isSentinel: Bool) -> Int {
        // Nodes list each other by TLS port if they connect to each other over TLS.
        let usesTLS = ["tls-replication", "tls-cluster"].contains { literal(of: $0) == "yes" }
        let given = (usesTLS ? ["tls-port", "port"] : ["port", "tls-port"]).map {
            literal(of: $0) ?? variable(of: $0).flatMap(text(of:))
        }
        let named = ["REDIS", "VALKEY"].map { text(of: "\($0)\(isSentinel ? "_SENTINEL" : "")_PORT_NUMBER") }
        if let port = (given + named).compactMap({ $0.flatMap { Int($0) } }).first(where: { $0 > 0 }) { return port }
        let usual = isSentinel ? 26_379 : 6379
        // The images declare 6379 whatever their server listens on.
        let others = declared.filter { $0 != 6379 }
        let withBus = others.first { declared.contains($0 + 10_000) }
        return withBus ?? (declared.contains(usual) ? usual : others.min() ?? usual)
    }

    /// The value of the first variable whose name matches, if it is defined as a literal.
    func text(matching pattern: some RegexComponent) -> String? {
        variables.keys.sorted().first { $0.contains(pattern) }.flatMap(text(of:))
    }

    /// Whether a variable comes from a Secret or a ConfigMap, or may do so by `envFrom`.
    func mayComeFromSource(_ variable: String) -> Bool {
        variables[variable] == nil ? !variableSources.isEmpty : text(of: variable) == nil
    }

    /// The Secrets and ConfigMaps that it refers to.
    var sources: Set<Source> {
        let entries = variables.values.compactMap { if case .entry(let source, _) = $0 { source } else { nil } }
        return Set(entries + variableSources + mounts.compactMap(\.source))
    }

    func text(of variable: String) -> String? {
        if case .text(let value) = variables[variable] { value.reveal() } else { nil }
    }

    private static func name(ofFile path: String) -> String { String(path.split(separator: "/").last ?? "") }
}
