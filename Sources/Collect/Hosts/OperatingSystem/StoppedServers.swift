import ClusterModel
import ConfigFiles
import Facts
import HostAccess
import Platform
import Samples

/// Finds the config files, logs, data and systemd units of stopped servers.
struct StoppedServers {
    let files: FileTree
    let known: KnownServers
    /// All nodes of the cluster.
    var peers: [NodeSample] = []
    /// Whether the host has a single node.
    var hasSingleNode = false

    func scan(for nodes: [NodeSample], on host: String) -> (system: SystemSample, files: FileSample) {
        var system = SystemSample()
        var found = FileSample()
        guard !nodes.isEmpty else { return (system, found) }
        let units = SupervisorReader(files: files).facts(host)
        let users = UserTable(files)
        let disks = DiskReader(files: files)
        for node in nodes {
            let search = ServerFileSearch(for: node, in: files, peers: peers)
            let remembered = known[node.name]
            let match = match(knownPath: remembered?.config, search: search, units: units)
            var config = match?.config
            config?.runningNode = node.name
            // A config file with an absolute dir is better evidence than the paths of other nodes.
            let hasAbsoluteDir = config?.text("dir")?.hasPrefix("/") == true
            let before = remembered ?? (hasAbsoluteDir ? nil : search.inferredLocations)
            let unit = units.first { $0.config == config?.file }
            var sample = config.map { FileSample($0) } ?? FileSample()
            if sample.logs.isEmpty, let path = before?.log {
                sample.logs = [LogSample(node: node.name, file: path, files: files)].filter { !$0.isMissing }
            }
            if let unit { sample.logs += [journal(node.name, unit: unit)].compactMap { $0 } }
            sample.collections = sample.collections.map(\.ignoringFailure)
            let directory = before?.directory ?? config.flatMap { $0.isReadable ? $0.dataDirectory : nil }
            // The unit's user matters for the next start, regardless of who ran the server last.
            let owner = config.flatMap(search.user)
            let user = unit.map { $0.user ?? "root" } ?? before?.user ?? owner.map { users.name(of: $0) ?? "\($0)" }
            let filesMissing =
                config.map { isMissing($0.file) || hasAbsoluteDir && search.lacksOwnNodesConf($0) }
                ?? directory.map {
                    !search.entries.isEmpty && isMissing("\($0)/nodes.conf") && files.names(in: $0).isEmpty
                }
            let mayStart = match?.isGuess == false && filesMissing == false
            if let user, let permissions = users.permissions(of: user), let config {
                system.missingPermissions += ServerPermissions(files: files, users: users).missing(
                    node.name,
                    user: user,
                    permissions: permissions,
                    config: config
                )
            }
            if let directory {
                system.disks += [
                    disks.fact(
                        node.name,
                        directory: directory,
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
                of: [node.endpoint.port, config?.busPort ?? search.entries.first?.busPort].compactMap(\.self),
                files: files
            )
            let executable = unit?.executable ?? before?.executable.map(Self.server)
            if executable == nil { system.replaceableBinaries[node.name] = search.replaceableBinary(for: owner) }
            system.stopped.append(
                StoppedServerFact(
                    node: node.name,
                    host: host,
                    configFile: config?.file,
                    logFile: sample.logs.first?.file,
                    directory: directory,
                    startDirectory: mayStart ? startDirectory(directory, config: config) : nil,
                    user: user,
                    executable: executable ?? search.binary(for: owner),
                    version: sample.logs.compactMap(\.version).first,
                    daemonize: config.map { $0.text("daemonize")?.lowercased() == "yes" },
                    appendonly: config.map { hasAOF($0, in: directory) },
                    pid: sample.logs.compactMap(\.processID).first ?? before?.pid,
                    silentSeconds: sample.logs.first.flatMap { files.modificationTime(of: $0.file) }.map(
                        files.clock.age
                    ),
                    unit: unit.map { FilePath.name(of: $0.source) },
                    unitState: service["ActiveState"],
                    unitResult: service["Result"],
                    unitEnabled: service["UnitFileState"],
                    configPort: config.flatMap { config in
                        guard config.isReadable else { return nil }
                        return config.listens(on: node.endpoint.port) ? node.endpoint.port : config.port
                    },
                    dropIn: unit?.dropIn,
                    takenPort: holder?.port,
                    takenBy: holder?.executable,
                    takenPID: holder?.pid,
                    takenFor: holder?.peer,
                    unsavedSettings: before?.unsavedSettings,
                    hasPassword: config?.hasPassword,
                    filesMissing: filesMissing,
                    isSentinel: config?.isSentinel
                )
            )
            found.add(sample)
        }
        system.kills = KernelLog(files: files).kills(host, servers: system.stopped)
        return (system, found)
    }

    /// The known file, else the result of the search, else the file of the only unit on a host without other nodes.
    private func match(knownPath: String?, search: ServerFileSearch, units: [SupervisorFact])
        -> ServerFileSearch.Match?
    {
        func file(_ path: String) -> ServerFileSearch.Match { .init(config: ConfigSample(path, files: files)) }
        // The unit's file may have been replaced, and name another port now.
        let onlyUnit = hasSingleNode && units.count == 1 ? units.first : nil
        guard let match = knownPath.map(file) ?? search.match(units: units) ?? onlyUnit.map({ file($0.config) }) else {
            return nil
        }
        return units.first { $0.ownConfig == match.config.file }.map { file($0.config) } ?? match
    }

    /// Whether the file is known to be missing; false if that can't be checked.
    private func isMissing(_ path: String) -> Bool {
        do {
            _ = try files.status(path)
            return false
        } catch {
            return error.isMissing
        }
    }

    /// Where the server was started: a relative `dir` is resolved from there.
    private func startDirectory(_ data: String?, config: ConfigSample?) -> String? {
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

    /// Whether it has an AOF: the setting alone restores nothing from an empty directory.
    private func hasAOF(_ config: ConfigSample, in directory: String?) -> Bool {
        guard config.text("appendonly")?.lowercased() == "yes", let directory else { return false }
        let names = ServerFileSearch.aofNames(in: config)
        return names.contains { files.modificationTime(of: FilePath.absolute($0, in: directory)) != nil }
    }

    /// Packages symlink the server to the RDB checker, which behaves according to the name it is invoked by.
    static func server(_ executable: String) -> String {
        executable.replacing("-check-rdb", with: "-server")
    }

    /// Output of the unit's last start, including errors from before the log was opened.
    private func journal(_ node: NodeName, unit: SupervisorFact) -> LogSample? {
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

/// The users of a host.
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
