package import ClusterModel
package import Facts
package import Platform
package import Samples

/// A node running on the examined host, so that its files can be read in place.
package struct LocalNode: Sendable {
    let sample: NodeSample
    let process: HostProcessFact
    /// The file system as its server sees it.
    private let tree: FileTree
    private let host: FileTree
    private let permissions: ProcessPermissions?
    /// Where its standard output goes.
    private let output: String?

    package init(_ sample: NodeSample, process: HostProcessFact, host: FileTree) {
        self.sample = sample
        self.process = process
        tree = host.seen(by: process.pid)
        self.host = host
        output = host.link("/proc/\(process.pid)/fd/1")
        permissions = host.permissions(of: process.pid)
    }

    var name: NodeName { sample.name }

    private func setting(_ name: String) -> String? {
        sample.config?[name]?.text.flatMap { $0.isEmpty ? nil : $0 }
    }

    /// The base for relative paths: the server changes to `dir`.
    private var directory: String? { setting("dir") ?? process.workingDirectory }

    private func path(_ name: String?) -> String? {
        guard let name, let directory else { return nil }
        return FilePath.absolute(name, in: directory)
    }

    private var version: ServerVersion? { sample.info.flatMap { ServerVersion(info: $0) } }

    /// Without CONFIG GET, the config file names the data files.
    private func data(_ config: ConfigSample?) -> DataDirectory? {
        // A Sentinel saves nothing, and several may be started in one directory.
        guard !sample.isSentinel, let directory else { return nil }
        var data = config.map(DataDirectory.init) ?? DataDirectory(directory: directory)
        data.directory = directory
        data.rdbName = setting("dbfilename") ?? data.rdbName
        data.aofName = setting("appendfilename") ?? data.aofName
        data.aofDirectoryName = setting("appenddirname") ?? data.aofDirectoryName
        data.writesAOF = setting("appendonly").map { $0 == "yes" } ?? sample.info?["aof_enabled"].map { $0 == "1" }
        data.hasAOFDirectory = version.map { $0.number >= 70_000 }
        return data
    }

    /// Its files at the paths that it reports, falling back to the config file.
    ///
    /// - Parameter lines: nodes.conf lines shared by several nodes.
    package func files(_ config: ConfigSample?, sharing lines: SharedLines) -> FileSample {
        var files = FileSample()
        if let config { files.configs = [config] }
        if sample.nodes != nil, let nodesConf = nodesConf(config, lines: lines) { files.nodesConfs = [nodesConf] }
        files.logs = [log(config)].compactMap { $0 }
        if let path = path(sample.isSentinel ? config?.text("aclfile") : setting("aclfile")) {
            files.aclFiles = [ACLFileSample(node: name, file: path, files: tree, reader: ConfigReader(version))]
        } else if let config, config.last("user") != nil {
            files.aclFiles = [ACLFileSample(config)]
        }
        if let data = data(config) {
            // With a relative `dir` the data may be where the server was started before.
            let home = config?.dataDirectory ?? data.directory
            let stray = home == data.directory ? nil : FilePath.absolute(data.rdbName, in: home)
            files.dataFiles = [DataFileSample(node: name, data: data, stray: stray, files: tree)]
        }
        files.startupPaths = startupPaths(config)
        if let directory, let version {
            let audit = LineAudit(server: sample, version: version, config: config, files: tree, directory: directory)
            files.startupLines = audit.facts(aclFile: files.aclFiles.first)
        }
        files.collections =
            files.configs.map(\.collection) + files.nodesConfs.map(\.collection.ignoringFailure)
            + files.logs.map(\.collection.ignoringFailure) + files.aclFiles.map(\.collection.ignoringFailure)
            + files.dataFiles.map(\.collection.ignoringFailure)
        return files
    }

    /// Empty if the server has a config file that was not read.
    private func startupPaths(_ config: ConfigSample?) -> [StartupPathFact] {
        guard let permissions, let directory, config != nil || sample.info?["config_file"] == "" else { return [] }
        return StartupCheck(server: sample, config: config, files: tree, permissions: permissions, directory: directory)
            .facts {
                host.addresses(of: process.pid)
            } locales: {
                host.output(of: "locale", arguments: ["-a"])
            }
    }

    private func nodesConf(_ config: ConfigSample?, lines: SharedLines) -> NodesConfSample? {
        guard let path = path(setting("cluster-config-file") ?? config?.nodesFile ?? "nodes.conf") else { return nil }
        let origin = config?.file ?? "live"
        var conf = NodesConfSample(node: name, origin: origin, path: path, files: tree, sharing: lines)
        conf.writable = isWritable(path)
        return conf
    }

    /// Whether the server can rewrite a file: by renaming a new file since 7.0, and in place before.
    private func isWritable(_ path: String) -> Bool? {
        if tree.isDirectory(path) { return false }
        guard let version, let permissions else { return nil }
        let target = version.number >= 70_000 ? FilePath.directory(of: path) : path
        return (try? tree.status(target)).map(permissions.mayWrite)
    }

    /// The config file that the server reports.
    package func config(_ path: String) -> ConfigSample { ConfigSample(path, files: tree) }

    package func isSame(_ path: String, as config: ConfigSample) -> Bool {
        let identity = config.files.identity(config.start?.config?.rendered ?? config.file)
        if tree.identity(path) == identity { return true }
        // A server with its own mounts, as under systemd's PrivateTmp, still sees most files of the host.
        guard host.identity(path) == identity, let status = try? tree.status(path) else { return false }
        return (try? host.status(path)) == status
    }

    /// What `logfile` names, else the file into which its standard output goes; a Sentinel reports no settings.
    private func log(_ config: ConfigSample?) -> LogSample? {
        if let path = path(setting("logfile") ?? config?.text("logfile")) {
            return LogSample(node: name, file: path, files: tree)
        }
        guard let target = output, target.hasPrefix("/"), !target.hasPrefix("/dev/"), tree.isFile(target)
        else { return nil }
        return LogSample(node: name, file: target, files: tree)
    }
}
