import ClusterModel
import Deployment
import Diagnosis
import Examination
import Gate
import HostAccess
import Hosts
import Localization
import RuleFormat

/// Writes the actions of one instruction as shell commands for the operator's platform, server and connection.
struct CommandRenderer {
    private(set) var commands: [String] = []
    /// The commands that only check whether a server can be stopped, and so are never commented out.
    private(set) var checks: Set<String> = []
    private(set) var notes: [String] = []
    /// Whether a change has no command on this platform, so that the other commands must not run alone.
    private(set) var isIncomplete = false
    private let facts: AdviceFacts
    /// The passwords that earlier commands have set, by node.
    private var newPasswords: [NodeName?: String] = [:]
    private var variables: [String] = []

    private var language: Language { facts.language }
    private var connection: ConnectionArguments { facts.examination.commandLine }

    init(facts: AdviceFacts) { self.facts = facts }

    /// Consecutive actions on the same nodes are written node by node, and masters are stopped last.
    ///
    /// SENTINEL REMOVE is the exception, because a Sentinel that still monitors the old address would spread it again.
    mutating func write(_ actions: [Instruction.Action]) {
        var rest = actions[...]
        while let nodes = rest.first?.nodes {
            let onSameNodes = rest.prefix { $0.nodes == nodes }
            let removal = onSameNodes.firstIndex { $0.arguments.starts(with: ["SENTINEL", "REMOVE"]) }
            let batch = (removal.map { onSameNodes[...$0] } ?? onSameNodes).map { withPlaceholders($0) }
            rest = rest.dropFirst(batch.count)
            let isForAll = batch.allSatisfy { $0.serverAction != nil } && isWholeCluster(nodes)
            let isLast = { [facts] node in batch.contains(where: \.stopsServer) && facts.role(of: node) == .master }
            let ordered = nodes.filter { !isLast($0) } + nodes.filter(isLast)
            let targets: [NodeName?] = nodes.isEmpty || isForAll ? [nodes.first] : ordered
            for node in targets {
                for action in batch { write(action, on: node, isForAll: isForAll) }
                // A Sentinel needs that time to discover the others again (Sentinel documentation).
                if case .sentinelReset = batch.last?.serverAction, node != nodes.last { commands.append("sleep 30") }
            }
        }
        let names = variables.withoutDuplicates
        guard !names.isEmpty, !commands.isEmpty else { return }
        noteVariables(names)
        // Half of a sequence can do harm, such as SENTINEL REMOVE without the SENTINEL MONITOR that follows.
        guard actions.count(where: { !$0.changesNothing && $0.serverAction?.rewritesFile != true }) > 1 else { return }
        commands = commands.map { command in
            let missing = names.map(ShellLine.variable).filter { !command.contains($0) }
            return missing.isEmpty || command.hasPrefix("#") ? command : ": \(ShellLine.joining(missing)) && \(command)"
        }
    }

    /// Writes `rcdoctor set` for each pair of a name and a value.
    mutating func writeSetCommands(for settings: [[String]]) {
        for operands in settings {
            let arguments = (facts.examination.targets + operands + ["--apply"]).map { ShellLine.joining([$0]) }
            commands.append(connection.command("set", arguments: arguments + connection.scopeOptions))
        }
        let names = settings.joined().flatMap(ShellLine.variables).withoutDuplicates
        if !names.isEmpty { noteVariables(names) }
    }

    private mutating func noteVariables(_ names: [String]) {
        notes.append(language.localized("The command reads \(language.names(names)) from your shell."))
    }

    /// Where a placeholder that is pasted by mistake does no harm, its bare name reads better than a variable.
    private mutating func withPlaceholders(_ original: Instruction.Action) -> Instruction.Action {
        var action = original
        if action.kind == .set, facts.examination.kind == .files {
            action.kind = .config
            action.arguments = [action.arguments.map { $0.isEmpty ? "\"\"" : $0 }.joined(separator: " ")]
        }
        let names = action.arguments.flatMap(ShellLine.variables)
        variables += action.nodes.map(\.text).flatMap(ShellLine.variables) + (action.changesNothing ? [] : names)
        for name in names where action.changesNothing {
            let variable = ShellLine.variable(name)
            let written = action.kind == .shell ? ShellLine.joining([variable]) : variable
            action.arguments = action.arguments.map { $0.replacing(written, with: name) }
        }
        return action
    }

    /// Whether `redis-cli --cluster call` reaches exactly these nodes; it skips members that refuse connections.
    private func isWholeCluster(_ nodes: [NodeName]) -> Bool {
        nodes.count > 2 && nodes == facts.nodes.filter { facts[$0, "state"] != "refused" }
            && nodes.allSatisfy {
                facts[$0, "known_nodes"] == String(facts.nodes.count) && facts[$0, "fail_votes"] == "0"
            }
            && (facts.anyContainer != nil
                || !nodes.compactMap(facts.endpoint).contains(where: connection.routes.isRemapped))
    }

    private mutating func write(_ action: Instruction.Action, on node: NodeName?, isForAll: Bool) {
        let arguments = action.arguments
        let origin = facts.origin(of: node)
        let value = arguments.joined(separator: " ")
        if let service = facts[node, "service"], ![.run, .cli, .rcdoctor].contains(action.kind), action.place != .local
        {
            guard [.set, .config].contains(action.kind) else {
                return notes.append(
                    language.localized("This server is managed by \(service). Use the provider's console.")
                )
            }
            // A service derives the memory limit from the size of the node.
            let setting = arguments.first == "maxmemory" ? language.localized("a larger node size") : value
            return notes.append(language.localized("Change this in the settings of \(service): \(setting)"))
        }
        switch action.kind {
        case .run, .set:
            let call = isForAll ? ["--cluster", "call", node?.text ?? ""] : []
            writeClient(call + withPeerPorts(action.command, from: node), on: node)
            if case .set("requirepass", let password) = action.serverAction { newPasswords[node] = password.shown }
            if let origin, let change = action.serverAction { notes += origin.notes(on: change) }
        case .cli: writeClient(arguments, on: node)
        case .config:
            if !commands.contains("# " + value) { commands.append("# " + value) }
            // A Sentinel refuses to start with two monitor lines for one name.
            let replacement = language.localized(
                """
                While the Sentinel is stopped, replace its monitor line with this one, without the leading #. Also \
                delete its known-replica lines for this master.
                """
            )
            notes.append(value.hasPrefix("sentinel monitor ") ? replacement : configNote(for: node))
        case .server:
            guard let operation = action.operation else { return }
            if action.stopsServer { writeChecked(operation, on: node) } else { write(operation, on: node) }
        case .owner, .setAside: writeShell(action.fileCommand, on: node, in: .server)
        case .grepLog: writeLog(of: node, through: ["grep", "-E", "-e", value])
        case .firewall: writeFirewallRule(port: value, on: node)
        case .rcdoctor:
            let hasShell = connection.hasRemoteShell || origin != nil
            let rest = arguments.dropFirst().filter { $0 != "--ssh" || !hasShell }.map(ShellWord.quoted)
            var connection = self.connection
            // Advice names any member as the target, and each member leads to the whole cluster.
            connection.cluster?.add(facts.examination.deployment.clusterMembers.map(\.endpoint))
            let command = connection.command(arguments.first ?? "", arguments: rest)
            if commands.last != command { commands.append(command) }
        case .kubectl: append(((facts.container(of: node) ?? facts.anyContainer)?.tool ?? ["kubectl"]) + arguments)
        case .shell: writeShell(value, on: node, in: action.place, isReadOnly: action.isReadOnly)
        }
    }

    private mutating func append(_ arguments: [String]) { commands.append(ShellLine.joining(arguments)) }

    private mutating func variable(_ name: String) -> String {
        variables.append(name)
        return ShellLine.variable(name)
    }

    private func configNote(for node: NodeName?) -> String {
        let file = facts.origin(of: node)?.configSource ?? facts.value(.configFile, of: node) ?? ""
        return file.isEmpty || facts.examination.kind == .files
            ? language.localized("Add this to the server's configuration, without the leading #.")
            : language.localized("Add this to \(file), without the leading #.")
    }

    // MARK: - Server commands

    /// The client with its options, to be run in a container if the servers are in containers.
    func client(for node: NodeName?, namingNode: Bool = true, isForSentinel: Bool = false) -> String {
        let connection = isSentinel(node) || isForSentinel ? self.connection.forSentinels : self.connection
        var options = connection.options
        if let node, facts.details.capturedTLSServers.contains(node), !options.contains("--tls") {
            options.append("--tls")
        }
        var password = newPasswords[node].map { ShellLine.joining([$0]) }
        let container = facts.container(of: node) ?? facts.anyContainer
        if let container {
            // The container has its own certificates, and lacks the operator's environment.
            let user = options.drop { $0 != "--user" }.prefix(2)
            if container.clientOptions.count > 1 { options = container.clientOptions.map(ShellWord.quoted) + user }
            let authRequired = facts[node, "auth_required"] ?? facts[facts.running.first, "auth_required"]
            let isLocked = authRequired == "1"
            let needed = container.clientOptions.prefix(1) + (isLocked || password != nil ? ["--askpass"] : [])
            options = options + needed.filter { !options.contains($0) }
            password = nil
        } else if password == nil || options.contains("--user") {
            password =
                connection.passwordFile.map { "\"$(cat \($0))\"" }
                ?? connection.passwordVariable.flatMap { $0 == "REDISCLI_AUTH" ? nil : "\"$\($0)\"" }
        }
        if password != nil { options.removeAll { $0 == "--askpass" } }
        let target: [String] =
            switch facts.endpoint(of: node).map({ container == nil ? connection.routes.address(of: $0) : .tcp($0) }) {
            case .unixSocket(let path): ["-s", path]
            // redis-cli reads no IPv6 address from a URI, and ignores --user with one.
            case .tcp(let address) where !options.isEmpty || address.host.contains(":"):
                ["-h", address.host, "-p", String(address.port)]
            case .tcp(let address): ["-u", "redis://\(address)"]
            case nil where node.map { facts.running.contains($0) && HostKind($0.text) == .unixSocket } == true:
                ["-s", node?.text ?? ""]
            case nil:
                [
                    "-u",
                    "redis://" + (node.flatMap { $0.isShellVariable ? $0 : nil } ?? AdviceResolver.anyNode).text,
                ]
            }
        // Either client works with either server, so prefer the one that is installed.
        let installed = container == nil ? facts[node, "only_client"].map(ShellWord.quoted) : nil
        let words =
            [installed ?? "\(facts.flavour(of: node))-cli"] + options + (namingNode ? [ShellLine.joining(target)] : [])
        return (password.map { "REDISCLI_AUTH=\($0) " } ?? "") + words.joined(separator: " ")
    }

    private func isSentinel(_ node: NodeName?) -> Bool {
        facts.role(of: node) == .sentinel
            || facts.examination.deployment.lockedNodes.contains { $0.name == node && $0.isLockedSentinel }
    }

    private mutating func writeClient(_ arguments: [String], on node: NodeName?) {
        let container = facts.container(of: node).flatMap { $0.state == .running ? $0 : nil } ?? facts.anyContainer
        let exec = container.map { ShellLine.joining($0.execCommand(withTerminal: true)) + " " } ?? ""
        let client = client(
            for: node,
            namingNode: !arguments.contains("--cluster"),
            isForSentinel: arguments.first == "SENTINEL"
        )
        commands.append(exec + client + " " + ShellLine.joining(arguments))
    }

    /// Rules name a node by the port that was scanned, but a server may have to connect to its other port.
    private func withPeerPorts(_ command: [String], from sender: NodeName?) -> [String] {
        let addresses = zip(command, command.dropFirst()).compactMap { host, port in
            Int(port).map { Endpoint(host: host, port: $0) }
        }
        guard let address = addresses.first, let peer = facts.examination.deployment.running(NodeName(address)) else {
            return command
        }
        let purpose: PeerAddress.Purpose =
            switch command.first {
            case "CLUSTER": .membership
            case "MIGRATE": .migration
            default: .replication
            }
        let target = facts.examination.deployment.peerAddress(address, of: peer, for: sender, purpose: purpose)
        if case .meet(_, nil) = Action(command.map { .text($0) }) {
            return Action.meet(peer, at: target).argv.map(\.shown)
        }
        return command.replacing([address.host, String(address.port)], with: [target.host, String(target.port)])
    }

    // MARK: - Processes and logs

    /// Stops or restarts a server only after `ok-to-stop` has agreed.
    private mutating func writeChecked(_ operation: AdviceStep.Operation, on node: NodeName?) {
        let check = StopAdvice.checks(before: operation, on: node, facts: facts).joined(separator: " && ")
        let count = commands.count
        // Without a running server or a unit, nothing shows how the server is stopped.
        let isKnown = facts.examination.kind == .live || facts[node, "unit"] != nil || facts.anyContainer != nil
        if isKnown { write(operation, on: node) }
        if commands.count > count {
            commands[count] = check + " && " + commands[count]
        } else if !commands.contains(check) {
            commands.append(check)
            if !check.contains("--apply") { checks.insert(check) }
        }
    }

    private mutating func write(_ operation: AdviceStep.Operation, on node: NodeName?) {
        if let any = facts.anyContainer { return write(operation, in: facts.container(of: node), like: any) }
        let hasUnit = facts[node, "unit"] != nil
        switch operation {
        case .log, .previousLog: return writeLog(of: node, through: ["tail", "-n", "50"])
        case .resume: return writeOnHost(["kill", "-CONT", facts[node, "pid"] ?? variable("SERVER_PID")], of: node)
        case .stop where !hasUnit && node.map(facts.running.contains) == true:
            return writeClient(["SHUTDOWN"], on: node)
        case .status where !hasUnit: return writeOnHost(["pgrep", "-a", "\(facts.flavour(of: node))-se"], of: node)
        case .start:
            if let node,
                let start = Startup.startCommand(
                    of: node,
                    in: facts.examination,
                    copies: facts.examination.deployment.copies
                )
            {
                if let obstacle = Startup.objection(toBinaryOf: start, for: node, in: facts.examination) {
                    return notes.append(obstacle.text(in: language))
                }
                return writeShell(start.shellCommand, on: node, in: .server)
            }
            if !hasUnit, let file = facts.value(.configFile, of: node),
                let directory = facts[node, "start_folder"]
            {
                let start = StartCommand(
                    executable: "\(facts.flavour(of: node))-server",
                    config: file,
                    directory: directory
                )
                return writeShell(start.shellCommand, on: node, in: .server)
            }
        case .stop, .status, .restart: break
        }
        if !hasUnit, let node, facts.isOffline, facts.shellHost(of: node) == nil, !node.isShellVariable {
            // Nothing shows where the server runs, or what starts it.
            return
        }
        if !hasUnit {
            notes.append(
                language.localized("The server's systemd unit is not known. Without systemd, use your usual command.")
            )
        }
        // One variable for several servers of a host would restart a server that has not been checked.
        let sharesHost = facts.nodes.contains { $0 != node && $0.endpoint?.host == node?.endpoint?.host }
        let name = node?.endpoint.flatMap { sharesHost ? "UNIT_OF_\($0.port)" : nil } ?? "UNIT_NAME"
        writeOnHost(["systemctl", operation.rawValue, unit(of: node) ?? variable(name)], of: node)
    }

    /// The real unit, or the one of Debian's package if the server has the default port.
    private func unit(of node: NodeName?) -> String? {
        facts[node, "unit"]?.split(separator: "/").last.map(String.init)
            ?? [6379: "server", 26379: "sentinel"][node?.endpoint?.port ?? 0].map {
                "\(facts.flavour(of: node))-\($0)"
            }
    }

    private mutating func write(
        _ operation: AdviceStep.Operation,
        in container: ServerContainer?,
        like any: ServerContainer
    ) {
        guard let container else {
            isIncomplete = isIncomplete || operation == .stop
            return append(any.tool + (any.platform == .docker ? ["ps", "--all"] : ["get", "pods", "-o", "wide"]))
        }
        switch (operation, container.platform) {
        case (.previousLog, .kubernetes) where container.state == .running:
            append(container.logsCommand + ["--tail", "50", "--previous"])
        case (.log, _), (.previousLog, _): append(container.logsCommand + ["--tail", "50"])
        case (.resume, .docker) where container.state != .paused:
            append(container.tool + ["kill", "--signal", "CONT", container.name])
        case (_, .docker):
            let verbs: [AdviceStep.Operation: String] = [.resume: "unpause", .status: "inspect"]
            append(container.tool + [verbs[operation] ?? operation.rawValue, container.name])
        case (.restart, .kubernetes) where container.workload != nil:
            append(container.tool + ["delete", "pod", container.name])
        case (.stop, .kubernetes), (.restart, .kubernetes):
            isIncomplete = true
            notes.append(language.localized("kubectl can't do this for a single container. Change the pod's spec."))
        case (.resume, .kubernetes): append(container.execCommand() + ["sh", "-c", "kill -CONT 1 -1"])
        case (.start, .kubernetes), (.status, .kubernetes):
            append(container.tool + ["describe", "pod", container.name])
        }
    }

    private mutating func writeLog(of node: NodeName?, through filter: [String]) {
        if let container = facts.container(of: node) ?? facts.anyContainer {
            commands.append(ShellLine.joining(container.logsCommand) + " | " + ShellLine.joining(filter))
        } else if let file = facts[node, "logfile"], !file.isEmpty {
            writeOnHost(filter + [file.hasPrefix("/") ? file : "\(facts[node, "dir"] ?? ".")/\(file)"], of: node)
        } else if facts[node, "logfile"] == nil, facts[node, "unit"] == nil {
            writeOnHost(filter + ["LOG_FILE"], of: node)
        } else {
            let journal =
                ["journalctl"] + (unit(of: node).map { ["-u", $0] } ?? ["-t", "\(facts.flavour(of: node))-server"])
            writeShell(ShellLine.joining(journal) + " | " + ShellLine.joining(filter), on: node, in: .server)
        }
    }

    // MARK: - Hosts

    /// The cluster bus has no authentication, so a port is opened only to the hosts of the nodes.
    private mutating func writeFirewallRule(port: String, on node: NodeName?) {
        guard facts.anyContainer == nil else {
            return notes.append(
                language.localized("Check NetworkPolicies, the service mesh, and that the containers share a network.")
            )
        }
        let known = Set(facts.nodes.filter { $0 != node }.compactMap { facts.endpoint(of: $0)?.host }).sorted()
        let hosts = known.isEmpty ? [variable("NODE_ADDRESSES")] : known
        let list = hosts.joined(separator: ",")
        let isIPv6 = known.contains { $0.contains(":") }
        let chain = facts[node, "chain"] ?? "INPUT"
        let table = facts[node, "nft_table"]
        let rules: [[String]] =
            if chain.hasPrefix("ufw-") {
                hosts.map { ["ufw", "prepend", "allow", "proto", "tcp", "from", $0, "to", "any", "port", port] }
            } else if table == "inet firewalld" {
                hosts.map {
                    let source = "family=ipv\(isIPv6 ? 6 : 4) source address=\($0)"
                    return ["firewall-cmd", "--add-rich-rule=rule \(source) port port=\(port) protocol=tcp accept"]
                }
            } else if let table, chain != "INPUT" {
                [
                    [
                        "nft",
                        "insert rule \(table) \(chain) \(isIPv6 ? "ip6" : "ip") saddr { \(list) } tcp dport \(port) accept",
                    ]
                ]
            } else {
                [
                    [
                        isIPv6 ? "ip6tables" : "iptables", "-I", "INPUT", "-p", "tcp", "-s", list, "--dport", port,
                        "-j", "ACCEPT",
                    ]
                ]
            }
        for rule in rules { writeOnHost(rule, of: node) }
        if facts[node, "chain"] == nil {
            notes.append(
                language.localized("To get the command for nftables, firewalld or ufw, scan with --ssh as root.")
            )
        }
        notes.append(
            language.localized("Also add the rule to the saved firewall configuration, and to any security group.")
        )
    }

    private mutating func writeOnHost(_ arguments: [String], of node: NodeName?) {
        writeShell(ShellLine.joining(arguments), on: node, in: .host)
    }

    private mutating func writeShell(
        _ line: String,
        on node: NodeName?,
        in place: AdviceStep.Place,
        isReadOnly: Bool = false
    ) {
        let hosts = facts.examination.hosts
        let container = facts.container(of: node)
        switch (place, facts.anyContainer) {
        case (.local, _): commands.append(line)
        case (_, nil):
            let endpoint = facts.shellHost(of: node)
            let isHere =
                facts.examination.kind == .files
                || node.map(hosts.localNodes.contains) == true && !connection.hostOptions.contains("--via")
                || endpoint?.isOnlyLocal == true && !connection.hasRemoteShell
            let remote = endpoint.flatMap {
                facts.examination.suggestedShell.commandLine(
                    line,
                    on: $0,
                    routes: connection.routes,
                    joining: ShellLine.joining
                )
            }
            if !isHere, remote == nil { notes.append(language.localized("Run this on the server's host.")) }
            commands.append(isHere ? line : remote ?? line)
        case (.host, let any?) where any.platform == .kubernetes:
            let debug = [
                "debug", "node/\(container?.host ?? "NODE")", "-it", "--profile=sysadmin", "--image=busybox",
            ]
            append(any.tool + debug + ["--", "chroot", "/host", "sh", "-c", line])
        case (.host, _):
            notes.append(language.localized("Run this on the Docker host."))
            commands.append(line)
        case (.server, _):
            if let container, container.state == .running, let node, hosts.canAccessHost(of: node) {
                return append(container.execCommand() + ["sh", "-c", line])
            }
            if isReadOnly { return }
            isIncomplete = true
            notes.append(
                language.localized(
                    "No shell is available in the container. Run this in a container with the same volumes."
                )
            )
            commands.append(line)
        }
    }
}
