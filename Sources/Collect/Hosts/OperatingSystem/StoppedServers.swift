import ClusterModel
import ConfigFiles
import Facts
import MachineAccess
import Nodes
import Platform

/// Finds the config files, logs, data and systemd units of stopped servers.
struct StoppedServers {
    let files: FileTree
    let known: KnownServers
    /// Running nodes on the machine: a stopped node's files are usually next to theirs.
    var neighbours: [NodeSample] = []
    /// Whether the machine has a single node.
    var hasSingleNode = false

    func scan(for nodes: [NodeSample], on machine: String) -> (host: HostSample, files: FileSample) {
        var host = HostSample()
        var found = FileSample()
        guard !nodes.isEmpty else { return (host, found) }
        let units = SupervisorReader(files: files).facts(machine)
        let users = UserTable(files)
        let disks = DiskReader(files: files)
        for node in nodes {
            let before = known[node.name] ?? inferPaths(of: node)
            let config = config(of: node, before: before, units: units)
            let unit = units.first { $0.config == config?.file }
            var sample = config.map { FileSample($0) } ?? FileSample()
            if sample.logs.isEmpty, let path = before?.log {
                sample.logs = [LogSample(node: node.name, file: path, files: files)].filter { !$0.isMissing }
            }
            if let unit { sample.logs += [journal(node.name, unit: unit)].compactMap { $0 } }
            sample.collections = sample.collections.map(\.ignoringFailure)
            let folder = before?.folder ?? config.flatMap { $0.isReadable ? $0.dataFolder : nil }
            // The unit's user matters for the next start, regardless of who ran the server last.
            let user = unit.map { $0.user ?? "root" } ?? before?.user
            if let user, let permissions = users.permissions(of: user), let config {
                host.missingPermissions += ServerPermissions(files: files, users: users).missing(
                    node.name,
                    user: user,
                    permissions: permissions,
                    config: config
                )
            }
            if let folder {
                host.disks += [
                    disks.fact(
                        node.name,
                        folder: folder,
                        files: files,
                        permissions: user.flatMap { users.permissions(of: $0) }
                    )
                ]
                .compactMap {
                    $0
                }
            }
            let service = unit.map { state(of: $0) } ?? [:]
            let holder = PortHolder(
                of: [node.endpoint.port, busPort(of: node, config: config)].compactMap(\.self),
                files: files
            )
            host.stopped.append(
                StoppedServerFact(
                    node: node.name,
                    machine: machine,
                    configFile: config?.file,
                    logFile: sample.logs.first?.file,
                    folder: folder,
                    startFolder: startFolder(folder, config: config),
                    user: user,
                    program: unit?.program ?? before?.program.map(Self.server),
                    version: sample.logs.compactMap(\.version).first,
                    daemonize: config.map { $0.text("daemonize")?.lowercased() == "yes" },
                    appendonly: config.map { hasAOF($0, in: folder) },
                    pid: sample.logs.compactMap(\.processID).first ?? before?.pid,
                    silentSeconds: sample.logs.first.flatMap { files.modificationTime(of: $0.file) }.map(
                        files.clock.age
                    ),
                    unit: unit.map { FilePath.name(of: $0.source) },
                    unitState: service["ActiveState"],
                    unitResult: service["Result"],
                    unitEnabled: service["UnitFileState"],
                    configPort: config.flatMap { $0.isReadable ? $0.port : nil },
                    dropIn: unit?.dropIn,
                    takenPort: holder?.port,
                    takenBy: holder?.program,
                    takenPID: holder?.pid,
                    takenFor: holder?.peer,
                    unsavedSettings: before?.unsavedSettings,
                    hasPassword: config?.hasPassword
                )
            )
            found.add(sample)
        }
        host.kills = KernelLog(files: files).kills(machine, servers: host.stopped)
        return (host, found)
    }

    /// Returns the bus port from the config or a neighbour's view; nil if neither shows a cluster node.
    private func busPort(of node: NodeSample, config: ConfigSample?) -> Int? {
        config?.busPort
            ?? neighbours.lazy.compactMap { $0.nodes?.nodes.first { $0.endpoint == node.endpoint }?.busPort }.first
    }

    /// The file that the server last reported, else the one with its port, else that of the only unit on a machine
    /// without other nodes.
    private func config(of node: NodeSample, before: NodeLocations?, units: [SupervisorFact]) -> ConfigSample? {
        var config: ConfigSample?
        if let path = before?.config, !path.isEmpty {
            config = ConfigSample(path, files: files)
        } else {
            config = (units.map(\.config) + configsOfNeighbours + ConfigFinder.usualConfigs(files)).lazy.map {
                ConfigSample($0, files: files)
            }
            .first { $0.isReadable && $0.port == node.endpoint.port }
            // It may have been replaced, and names another port now.
            if config == nil, hasSingleNode, units.count == 1 { config = ConfigSample(units[0].config, files: files) }
        }
        if let path = config?.file, let unit = units.first(where: { $0.ownConfig == path }) {
            config = ConfigSample(unit.config, files: files)
        }
        config?.runningNode = node.name
        return config
    }

    /// Config files in the folders beside those of the neighbours.
    private var configsOfNeighbours: [String] {
        guard !files.isRemote else { return [] }
        let folders = neighbours.compactMap { $0.info?["config_file"] }.filter { $0.hasPrefix("/") }
            .map { FilePath.folder(of: FilePath.folder(of: $0)) }
        // Not all of /etc or /home.
        return Set(folders.filter { $0.split(separator: "/").count > 1 }).sorted()
            .flatMap { ConfigFinder.files(below: $0, in: files) }
    }

    /// The paths of a neighbour with this node's port in place of its own, if they exist.
    private func inferPaths(of node: NodeSample) -> NodeLocations? {
        for other in neighbours {
            let port = "\(other.endpoint.port)"
            func place(_ path: String?) -> String? {
                guard let path, path.contains(port) else { return nil }
                let own = path.replacing(port, with: "\(node.endpoint.port)")
                return files.modificationTime(of: own) == nil ? nil : own
            }
            let folder = other.config?["dir"]?.text
            let log = other.config?["logfile"]?.text.flatMap { $0.isEmpty ? nil : $0 }
            var places = NodeLocations()
            places.folder = place(folder)
            places.log = place(log.map { FilePath.absolute($0, in: folder ?? "") })
            guard places.folder != nil || places.log != nil else { continue }
            places.config = place(other.info?["config_file"].map(FilePath.removingDotComponents))
            // For a program that the shell found on its PATH, INFO has its name in the working directory.
            places.program = other.info?["executable"].map { files.isFile($0) ? $0 : FilePath.name(of: $0) }
            return places
        }
        return nil
    }

    /// Where the server was started: a relative `dir` is resolved from there.
    private func startFolder(_ data: String?, config: ConfigSample?) -> String? {
        let dir = config?.text("dir") ?? "."
        guard let data = data ?? (dir.hasPrefix("/") ? dir : nil) else { return nil }
        // Without its nodes.conf, as on a disk that is not mounted, a node of a cluster would come back as a new node.
        let isNode = config?.text("cluster-enabled")?.lowercased() == "yes"
        let map = FilePath.absolute(config?.text("cluster-config-file") ?? "nodes.conf", in: data)
        if isNode, !files.isFile(map) { return nil }
        if dir.hasPrefix("/") { return "/" }
        let path = FilePath.absolute(dir, in: "")
        return data.hasSuffix(path) ? String(data.dropLast(path.count)) : nil
    }

    /// Whether it has an AOF: the setting alone restores nothing from an empty folder.
    private func hasAOF(_ config: ConfigSample, in folder: String?) -> Bool {
        guard config.text("appendonly")?.lowercased() == "yes", let folder else { return false }
        let names = [
            config.text("appenddirname") ?? "appendonlydir", config.text("appendfilename") ?? "appendonly.aof",
        ]
        return names.contains { files.modificationTime(of: FilePath.absolute($0, in: folder)) != nil }
    }

    /// Packages symlink the server to the RDB checker, which behaves according to the name it is invoked by.
    private static func server(_ program: String) -> String {
        program.replacing("-check-rdb", with: "-server")
    }

    /// Output of the unit's last start, including errors from before the log was opened.
    private func journal(_ node: String, unit: SupervisorFact) -> LogSample? {
        let arguments = ShellQuery.journalOptions(FilePath.name(of: unit.source))
        guard let text = files.output(of: "journalctl", arguments: arguments), !text.isEmpty else { return nil }
        let source = "journalctl -u \(FilePath.name(of: unit.source))"
        return LogSample(node: node, source: source, text: text, clock: files.clock)
    }

    private func state(of unit: SupervisorFact) -> [String: String] {
        let arguments = ["show", FilePath.name(of: unit.source), "-p", "ActiveState,Result,UnitFileState"]
        let lines = (files.output(of: "systemctl", arguments: arguments) ?? "").split(separator: "\n").map {
            $0.split(separator: "=")
        }
        return Dictionary(lines.filter { $0.count == 2 }.map { (String($0[0]), String($0[1])) }) { first, _ in first }
    }
}

/// The users of a machine.
struct UserTable {
    private var users: [(name: Substring, permissions: ProcessPermissions)] = []

    init(_ files: FileTree) {
        var groups: [Substring: Set<Int>] = [:]
        for line in (files.text("/etc/group") ?? "").split(separator: "\n") {
            let parts = line.split(separator: ":", omittingEmptySubsequences: false)
            guard parts.count == 4, let group = Int(parts[2]) else { continue }
            for user in parts[3].split(separator: ",") { groups[user, default: []].insert(group) }
        }
        for line in (files.text("/etc/passwd") ?? "").split(separator: "\n") {
            let parts = line.split(separator: ":", maxSplits: 4, omittingEmptySubsequences: false)
            guard parts.count > 3, let user = Int(parts[2]), let group = Int(parts[3]) else { continue }
            users.append((parts[0], ProcessPermissions(user: user, group: group, groups: groups[parts[0]] ?? [])))
        }
    }

    func permissions(of name: String) -> ProcessPermissions? { users.first { $0.name == name }?.permissions }

    func name(of user: Int) -> String? { users.first { $0.permissions.user == user }.map { String($0.name) } }
}
