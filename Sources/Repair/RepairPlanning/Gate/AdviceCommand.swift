import ClusterModel

/// A command line of advice, classified by its effect so that it can be evaluated and rewritten for containers.
enum AdviceCommand {
    /// Commands that redis-cli sends.
    case calls([ClientCall])
    /// `redis-cli --cluster`, with the words after that.
    case clusterTool([String])
    case rcdoctor
    case start
    /// A command that stops the server, or may do so.
    ///
    /// With `replacesContainers` it affects all servers, and only data on volumes survives.
    case restart(replacesContainers: Bool)
    case showLog(isPrevious: Bool)
    /// A command that shows why a server or its machine is down.
    case showState
    case other

    /// The words of a command line, without the remark or alternative that follows a wide gap.
    static func arguments(in line: String) -> [String] {
        ArgumentSplitter.arguments(in: String(line[..<(line.firstRange(of: "   ")?.lowerBound ?? line.endIndex)])) ?? []
    }

    init(_ argv: [String]) {
        let argv = Array(argv.drop { $0 == "sudo" })
        let parts = argv.split(whereSeparator: ["&&", "||", ";", "|", "or"].contains).compactMap(Self.init(service:))
        let calls = ClientCall.all(in: argv)
        if let restart = parts.first(where: { if case .restart = $0 { true } else { false } }) {
            self = restart
        } else if !calls.isEmpty {
            self = .calls(calls)
        } else if argv.starts(with: ["redis-cli", "--cluster"]) {
            self = .clusterTool(Array(argv.dropFirst(2)))
        } else {
            self = argv.first == "rcdoctor" ? .rcdoctor : parts.first ?? .other
        }
    }

    /// Classifies a service command, as a restart unless it is known to be harmless; nil for irrelevant commands.
    private init?(service argv: ArraySlice<String>) {
        let program = argv.first ?? ""
        // The values of these options come before the verb.
        let options = ["-n", "--namespace", "--context", "-f", "-p"]
        let arguments = zip(argv, argv.dropFirst()).filter { !options.contains($0) && !$1.hasPrefix("-") }.map(\.1)
        let verb = arguments.first { $0 != "compose" } ?? ""
        switch (program, verb) {
        case ("redis-server", _), ("valkey-server", _), ("systemctl", "start"), ("docker", "start"): self = .start
        case ("systemctl", "enable") where argv.contains("--now"): self = .start
        case ("tail", _) where !arguments.isEmpty, ("journalctl", _), ("kubectl", "logs"):
            self = .showLog(isPrevious: argv.contains("--previous"))
        case ("ping", _), ("kubectl", "describe"): self = .showState
        case ("systemctl", _):
            let isHarmless = ["status", "show", "cat", "edit", "enable", "daemon-reload", "thaw"].contains(verb)
            self = isHarmless ? .showState : .restart(replacesContainers: false)
        case ("kubectl", "edit") where ["configmap", "secret"].contains(where: arguments.contains): return nil
        case ("kubectl", _), ("docker", _), ("docker-compose", _), ("helm", _):
            // Advice scales a workload only up.
            if ["get", "logs", "inspect", "ps", "port", "top", "stats", "exec", "unpause", "scale"].contains(verb) {
                return nil
            }
            self = .restart(replacesContainers: program != "docker" || !["restart", "stop", "kill"].contains(verb))
        case ("kill", _), ("pkill", _), ("service", _), ("reboot", _):
            if argv.contains("-CONT") { return nil }
            self = .restart(replacesContainers: false)
        default: return nil
        }
    }
}
