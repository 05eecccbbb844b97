import ClusterModel
import Foundation
import Platform

/// Lists the servers of a Docker engine with the operator's `docker` command.
struct Docker: Sendable {
    /// docker with the option for its context.
    let tool: [String]
    /// A Compose project or a container; nil for all.
    let project: String?

    /// The fields of `docker inspect` that rcdoctor reads.
    ///
    /// Source: Docker Engine API 1.41, ContainerInspect.
    struct Inspection: Decodable {
        struct Status: Decodable {
            struct Check: Decodable {
                let end, output: String?
                let exitCode: Int?
            }

            struct Health: Decodable {
                let status: String
                let log: [Check]?
            }

            let status: String
            let oomKilled: Bool?
            let exitCode, pid: Int?
            let error, startedAt, finishedAt: String?
            let health: Health?
        }

        struct Config: Decodable {
            let image, hostname: String?
            let env: [String]?
            let labels: [String: String]?
            let exposedPorts: [String: [String: String]]?
        }

        struct Limits: Decodable {
            let memory, nanoCpus, cpuQuota, cpuPeriod: Int?
            let networkMode: String?
        }

        struct Mount: Decodable {
            let type, source: String?
            let destination: String
            let rw: Bool?
        }

        struct Networks: Decodable {
            struct Binding: Decodable { let hostIp, hostPort: String? }

            struct Network: Decodable {
                let ipAddress, globalIPv6Address, gateway: String?
                let aliases: [String]?
            }

            let ports: [String: [Binding]?]?
            let networks: [String: Network]?
        }

        let id, name, path: String
        let args: [String]?
        let restartCount: Int?
        let state: Status
        let config: Config
        let hostConfig: Limits?
        let mounts: [Mount]?
        let networkSettings: Networks?
    }

    /// Converts Docker's capitalized JSON keys to lower camel case.
    private struct FieldName: CodingKey {
        let stringValue: String
        var intValue: Int? { nil }

        init(stringValue name: String) {
            let irregular = ["OOMKilled": "oomKilled", "IPAddress": "ipAddress", "RW": "rw"]
            stringValue = irregular[name] ?? name.prefix(1).lowercased() + name.dropFirst()
        }

        init?(intValue: Int) { nil }
    }

    func list() async throws(ContainerError) -> ContainerList {
        let ids = Self.lines(try await ContainerTool.output(of: tool + ["ps", "--all", "--quiet"]))
        guard !ids.isEmpty else { return ContainerList() }
        // The command fails if a container was removed meanwhile, but still prints the others.
        let result = try await ContainerTool.run(tool + ["inspect", "--type", "container"] + ids)
        guard !result.output.isEmpty else { throw ContainerTool.error("docker", result: result) }
        let objects = try Self.inspections(result.output)
        var list = ContainerList(containers: containers(in: objects))
        for object in objects {
            for address in (object.networkSettings?.networks ?? [:]).values.compactMap(\.ipAddress) {
                list.hostNames[address] = String(object.name.trimmingPrefix("/"))
            }
        }
        if list.containers.contains(where: { $0.restarts > 0 }) {
            let now = Int(Date.now.timeIntervalSince1970)
            let options = [
                "--since", "\(now - 86_400)", "--until", "\(now)", "--filter", "event=oom", "--filter", "event=die",
            ]
            let format = #"{{.Actor.ID}} {{.Time}} {{.Action}} {{index .Actor.Attributes "exitCode"}}"#
            do {
                let events = try await ContainerTool.output(of: tool + ["events"] + options + ["--format", format])
                Self.addEvents(Self.lines(events), to: &list.containers)
            } catch {
                list.gaps.append("\(error)")
            }
        }
        if let project {
            list.selected = Set(list.containers.filter { [$0.namespace, $0.name].contains(project) }.map(\.name))
        }
        return list
    }

    static func inspections(_ json: [UInt8]) throws(ContainerError) -> [Inspection] {
        let decoder = JSONDecoder()
        decoder.keyDecodingStrategy = .custom { FieldName(stringValue: $0.last?.stringValue ?? "") }
        return try ContainerTool.decode([Inspection].self, bytes: json, from: "docker", with: decoder)
    }

    func containers(in objects: [Inspection]) -> [ServerContainer] {
        let ownAddresses = FileTree().ownAddresses
        return objects.compactMap { object in
            let name = String(object.name.trimmingPrefix("/"))
            let compose = { (key: String) in object.config.labels?["com.docker.compose." + key] }
            let start = Self.start(of: object)
            let image = object.config.image ?? ""
            guard start.isServer(image: image, name: compose("service") ?? name), !start.isKeepAliveCommand,
                compose("oneoff") != "True"
            else {
                return nil
            }
            var container = ServerContainer(
                platform: .docker,
                name: name,
                namespace: compose("project") ?? "",
                tool: tool,
                container: name,
                start: start
            )
            container.workload = compose("service").map {
                .init(kind: "service", name: $0, file: compose("project.config_files"))
            }
            container.isSentinel = start.isSentinel(names: [compose("service") ?? name, image])
            let declared = (object.config.exposedPorts ?? [:]).keys.compactMap { Int($0.prefix { $0 != "/" }) }.sorted()
            container.port = start.port(declared: declared, isSentinel: container.isSentinel)
            container.instance = "\(object.id) \(object.state.startedAt ?? "")"
            container.restarts = object.restartCount ?? 0
            Self.addState(object.state, to: &container)
            Self.addNetworks(of: object, own: ownAddresses, to: &container)
            let limits = object.hostConfig
            container.memoryLimit = limits?.memory.flatMap { $0 > 0 ? $0 : nil }
            let period = limits?.cpuPeriod.flatMap { $0 > 0 ? $0 : nil } ?? 100_000
            container.cpuLimit = [
                (limits?.nanoCpus ?? 0) / 10_000_000, (limits?.cpuQuota ?? 0).times(100) / period,
            ].first { $0 > 0 }
            return container
        }
    }

    private static func lines(_ bytes: [UInt8]) -> [String] {
        String(decoding: bytes, as: UTF8.self).split(whereSeparator: \.isNewline).map(String.init)
    }

    private static func start(of object: Inspection) -> ContainerStart {
        var start = ContainerStart(command: ([object.path] + (object.args ?? [])).map { Secret($0) })
        for entry in object.config.env ?? [] {
            let name = entry.prefix { $0 != "=" }
            start.variables[String(name)] = .text(Secret(String(entry.dropFirst(name.count + 1))))
        }
        start.mounts = (object.mounts ?? []).map { mount in
            // A server replaces its config file by renaming, which fails if the file itself is mounted.
            let isLasting = mount.rw == true && mount.type != "tmpfs" && !mount.destination.hasSuffix(".conf")
            return .init(
                target: mount.destination,
                isLasting: isLasting,
                hostPath: mount.type == "bind" ? mount.source : nil
            )
        }
        return start
    }

    private static func addState(_ state: Inspection.Status, to container: inout ServerContainer) {
        let states: [String: ServerContainer.State] = ["running": .running, "paused": .paused, "restarting": .waiting]
        container.state = states[state.status] ?? .exited
        if let time = ContainerTool.date(state.finishedAt) {
            // A start resets the code and the flag.
            let code = container.state == .running ? nil : state.exitCode
            container.exit = .init(
                reason: state.oomKilled == true ? "OOMKilled" : code.map(reason),
                code: code,
                time: time
            )
        }
        if let error = state.error, !error.isEmpty, container.state != .running {
            container.waitingReason = "StartError"
            container.waitingDetail = error
        }
        guard let health = state.health, health.status != "starting", container.state == .running else { return }
        container.isReady = health.status == "healthy"
        if container.isReady == false, let check = health.log?.last {
            container.probe = .init(kind: "health", output: check.output ?? "", time: .now)
        }
    }

    /// The reason that Kubernetes would report for this exit code.
    private static func reason(_ code: Int) -> String { code == 0 ? "Completed" : "Error" }

    /// Whether its engine runs on this host, and in our network namespace.
    ///
    /// The engine's address is inconclusive: a Unix socket may be forwarded, or lead to a virtual machine.
    private static func isLocal(_ object: Inspection) -> Bool {
        let files = FileTree()
        /// The files below /proc/PID/net have one inode for each namespace, and unlike ns/net anybody may look at them.
        func network(of process: String) -> ino_t? {
            var status = stat()
            return stat("/proc/\(process)/net/dev", &status) == 0 ? status.st_ino : nil
        }
        guard let pid = object.state.pid,
            ["cgroup", "mountinfo"].contains(where: { files.text("/proc/\(pid)/\($0)")?.contains(object.id) == true }),
            let engine = files.fields("/proc/\(pid)/status")["PPid"], let own = network(of: "self")
        else { return false }
        return network(of: "\(engine)") == own
    }

    private static func addNetworks(of object: Inspection, own: Set<Substring>, to container: inout ServerContainer) {
        let named = (object.networkSettings?.networks ?? [:]).sorted { $0.key < $1.key }
        let networks = named.map(\.value)
        let names =
            networks.flatMap { $0.aliases ?? [] }
            + [container.name, container.workload?.name, object.config.hostname].compactMap(\.self)
        container.names = names + named.flatMap { network in names.map { "\($0).\(network.key)" } }
        guard [.running, .paused].contains(container.state) else { return }
        let isLocal = isLocal(object)
        if object.hostConfig?.networkMode == "host" {
            container.addresses = ["127.0.0.1"]
            container.names = []
            container.hasRoute = isLocal
            return
        }
        container.addresses = (networks.map(\.ipAddress) + networks.map(\.globalIPv6Address)).compactMap(\.self).filter
        { !$0.isEmpty }
        container.hasRoute = isLocal && networks.first?.gateway.map { own.contains($0[...]) } == true
        // Docker lists an exposed port that is not published with null.
        let published = object.networkSettings?.ports?.compactMapValues(\.self) ?? [:]
        let binding = published["\(container.port)/tcp"]?.first
        container.publishedPort = binding?.hostPort.flatMap { Int($0) }
        if isLocal, let port = container.publishedPort, ["0.0.0.0", "127.0.0.1"].contains(binding?.hostIp) {
            container.localPublishedEndpoint = Endpoint(host: "127.0.0.1", port: port)
        }
    }

    /// Why restarted containers exited; the engine keeps its last 256 events.
    ///
    /// - Parameter lines: ID, Unix time, action and exit code.
    static func addEvents(_ lines: [String], to containers: inout [ServerContainer]) {
        let events = lines.map { $0.split(separator: " ") }.filter { $0.count > 2 }
        for index in containers.indices where containers[index].exit?.reason != "OOMKilled" {
            let own = events.filter { containers[index].instance.hasPrefix($0[0]) }
            guard let end = own.last(where: { $0[2] == "die" }), let code = end.last.flatMap({ Int($0) }),
                let time = Int(end[1])
            else { continue }
            let isOutOfMemory =
                code == 137 && own.contains { $0[2] == "oom" && abs((Int($0[1]) ?? 0).minus(time)) <= 5 }
            let date = Date(timeIntervalSince1970: Double(time))
            containers[index].exit = .init(reason: isOutOfMemory ? "OOMKilled" : reason(code), code: code, time: date)
        }
    }
}
