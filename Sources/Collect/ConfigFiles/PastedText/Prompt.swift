package import ClusterModel

/// The server that produced a piece of output, as far as prompts and line prefixes identify it.
///
/// Names have only letters, digits and `._-:`, since they end up in commands that people copy.
package struct Speaker: Sendable, Hashable {
    /// The pod, container or host in which the command ran.
    package var label: String?
    package var host: String?
    package var port: Int?

    package init() {}

    /// The address, if it means the same on every host.
    package var endpoint: Endpoint? {
        host.map { Endpoint(host: $0, port: port ?? 6379) }.flatMap { $0.isOnlyLocal ? nil : $0 }
    }
}

/// A command that somebody typed: at a shell, or at the prompt of redis-cli.
///
/// Only the target server and the command name are kept; the rest may hold a password.
struct Prompt {
    private(set) var speaker = Speaker()
    /// The first two words of the server command, in lower case.
    private(set) var command = ""
    /// The argument of SENTINEL GET-MASTER-ADDR-BY-NAME.
    private(set) var masterName: String?
    /// The output went through `grep` or the like.
    private(set) var isFiltered = false
    /// Whether the command prints a file, or some of its lines.
    private(set) var printsFile = false
    /// Whether the command prints only some settings of a file; `grep -v` is assumed to remove comments.
    private(set) var selectsLines = false
    /// Whether the label of the speaker is the name of a Kubernetes pod.
    private(set) var isInPod = false

    private static let kubernetesTools = ["kubectl", "k", "oc"]

    private static let commands: Set<String> = [
        "cluster", "config", "sentinel", "role", "info", "slowlog", "memory", "latency", "acl", "module",
    ]

    /// Nil if the line is not a command.
    ///
    /// - Parameter previous: the preceding prompt, which identifies where an interactive redis-cli runs.
    init?(_ line: PastedLine, after previous: Prompt?) {
        // The prompt of bash in a container whose user has no passwd entry is `I have no name!@POD:/$`.
        let start = line.text.hasPrefix("I have no name!@") ? 3 : 0
        let tokens = line.tokens.dropFirst(start).prefix(40).map { token in
            token.utf8.contains(where: "\"'".utf8.contains) ? token.filter { !"\"'".contains($0) } : String(token)
        }
        guard let first = tokens.first else { return nil }
        if let end = first.firstIndex(of: ">"), let address = Self.address(first[..<end]) {
            (speaker.host, speaker.port) = address
            speaker.label = previous?.speaker.label
            readCommand([String(first[end...].dropFirst())].filter { !$0.isEmpty } + tokens.dropFirst())
            return
        }
        let shellHost = Self.shellHost(tokens)
        let client = tokens.firstIndex { $0.hasSuffix("-cli") || $0.hasSuffix("-cli.exe") }
        let container = Self.container(tokens[..<(client ?? tokens.endIndex)])
        guard shellHost != nil || client != nil || container != nil || first == "$" else { return nil }
        speaker.label = container ?? shellHost
        isFiltered =
            zip(tokens, tokens.dropFirst()).contains { $0.hasSuffix("|") && $1 != "sort" }
            || tokens.contains { $0.contains("|grep") }
        isInPod = start > 0 || container != nil && tokens.prefix(5).contains(where: Self.kubernetesTools.contains)
        let searches = tokens.count { $0.hasSuffix("grep") }
        let exclusions = tokens.count { $0.hasPrefix("-") && $0.count <= 4 && $0.contains("v") || $0.hasPrefix("^[^#") }
        selectsLines = searches > exclusions || tokens.contains(where: ["head", "tail", "sed", "awk"].contains)
        printsFile = client == nil && (selectsLines || searches > 0 || tokens.contains("cat"))
        if let client { readClient(tokens[client...].dropFirst()) }
    }

    private mutating func readClient(_ tokens: ArraySlice<String>) {
        for (option, value) in zip(tokens, tokens.dropFirst()) {
            switch option {
            case "-h": speaker.host = Endpoint.unmaskedHost(value)
            case "-p": speaker.port = Int(value).flatMap { Endpoint.validPorts.contains($0) ? $0 : nil }
            case "-u":
                let place = value.split(separator: "@").last?.replacing(/^\w+:\/\//, with: "").prefix { $0 != "/" }
                if let address = place.flatMap(Self.address) { (speaker.host, speaker.port) = address }
            default: break
            }
        }
        if speaker.port == nil, speaker.host != nil { speaker.port = 6379 }
        readCommand(Array(tokens.drop { !Self.commands.contains($0.lowercased()) }))
    }

    private mutating func readCommand(_ tokens: [String]) {
        guard let name = tokens.first?.lowercased(), Self.commands.contains(name) else { return }
        command = tokens.prefix(name == "role" ? 1 : 2).joined(separator: " ").lowercased()
        if command.hasSuffix("-addr-by-name") { masterName = tokens.dropFirst(2).first.flatMap(Endpoint.plainHost) }
    }

    /// `10.0.0.1:6379`, also with the `[1]` of a database.
    private static func address(_ text: Substring) -> (host: String?, port: Int?)? {
        let bare = text.hasSuffix("]") ? text[..<(text.lastIndex(of: "[") ?? text.endIndex)] : text
        return Endpoint(bare).map { (Endpoint.unmaskedHost($0.host), $0.port) }
    }

    /// The host in `[ops@box1 ~]$` or `ops@box1:/data#`.
    private static func shellHost(_ tokens: [String]) -> String? {
        guard let first = tokens.first, let sign = first.firstIndex(of: "@"), !first.contains("://"),
            tokens.prefix(3).contains(where: { $0.contains("$") || $0.contains("#") || $0 == "%" })
        else { return nil }
        return Endpoint.plainHost(first[sign...].dropFirst().prefix { !":]$#".contains($0) })
    }

    /// The pod or container in `kubectl exec -it NAME` or `docker logs NAME`.
    private static func container(_ tokens: ArraySlice<String>) -> String? {
        let tools = kubernetesTools + ["docker", "podman", "docker-compose"]
        guard let tool = tokens.prefix(5).firstIndex(where: tools.contains),
            let verb = tokens[tool...].firstIndex(where: { $0 == "exec" || $0 == "logs" })
        else { return nil }
        let withValue = ["-n", "--namespace", "-c", "--container", "--tail", "--since", "-e", "-u", "--context"]
        let name = zip(tokens[verb...], tokens[verb...].dropFirst()).first {
            !withValue.contains($0) && !$1.hasPrefix("-")
        }
        return name?.1.split(separator: "/").last.flatMap(Endpoint.plainHost)
    }
}
