package import Platform

/// A file or directory without which a server exits at startup.
package struct StartupPath: Sendable {
    package enum Access: Sendable {
        case read, write, execute, search

        package func isGranted(to process: ProcessPermissions, on file: FileStatus) -> Bool {
            switch self {
            case .read: process.mayRead(file)
            case .write: process.mayWrite(file)
            case .execute, .search: process.mayExecute(file)
            }
        }
    }

    /// What the server does if the path does not exist.
    package enum Absence: Sendable {
        case exits, continues
        /// It needs to write to the directory instead.
        case creates
    }

    /// The directive that names the path.
    package let setting: String
    package let path: String
    package let access: Access
    package let absence: Absence

    private static let tlsFiles = [
        "tls-cert-file", "tls-key-file", "tls-ca-cert-file", "tls-client-cert-file", "tls-client-key-file",
        "tls-dh-params-file", "tls-ca-cert-dir", "tls-alt-cert-file", "tls-alt-key-file",
    ]

    /// The paths of a server that starts with only its config file.
    package static func all(of config: ConfigSample, in files: FileTree) -> [StartupPath] {
        guard config.isReadable else { return [.configFile(config.file, access: .read)] }
        return all(configFile: config.file, isSentinel: config.isSentinel, data: DataDirectory(config), in: files) {
            config.text($0)
        }
    }

    /// - Parameter setting: returns the value of a directive; nil if it is unset or empty.
    static func all(
        configFile: String?,
        isSentinel: Bool,
        data: DataDirectory,
        in files: FileTree,
        setting: (String) -> String?
    ) -> [StartupPath] {
        var paths: [StartupPath] = []
        func add(_ name: String, _ access: Access, ifAbsent absence: Absence, at path: String? = nil) {
            guard let path = path ?? setting(name) else { return }
            let absolute = FilePath.absolute(path, in: data.directory)
            paths.append(StartupPath(setting: name, path: absolute, access: access, absence: absence))
        }
        func isYes(_ name: String) -> Bool { setting(name)?.lowercased() == "yes" }

        if let configFile {
            paths.append(.configFile(configFile, access: .read))
            if isSentinel { paths.append(.configFile(configFile, access: .write)) }
        }
        add("dir", .search, ifAbsent: .exits, at: data.directory)
        add("aclfile", .read, ifAbsent: .exits)
        // A device such as /dev/stdout is another file for each process.
        if setting("logfile")?.hasPrefix("/dev/") == false { add("logfile", .write, ifAbsent: .creates) }
        if let socket = setting("unixsocket").map({ FilePath.absolute($0, in: data.directory) }) {
            add("unixsocket", .write, ifAbsent: .exits, at: FilePath.directory(of: socket))
        }
        if (setting("tls-port") ?? "0") != "0" || isYes("tls-replication") || isYes("tls-cluster") {
            for name in tlsFiles { add(name, .read, ifAbsent: .exits) }
        }
        if isSentinel { return paths }

        if isYes("cluster-enabled") {
            add("cluster-config-file", .write, ifAbsent: .creates, at: setting("cluster-config-file") ?? "nodes.conf")
        }
        guard data.writesAOF == true else {
            add("dbfilename", .read, ifAbsent: .continues, at: data.rdb)
            return paths
        }
        if data.hasAOFDirectory == false {
            add("appendfilename", .write, ifAbsent: .creates, at: data.aof)
            return paths
        }
        add(
            "appenddirname",
            .write,
            ifAbsent: data.hasAOFDirectory == true ? .creates : .continues,
            at: data.aofDirectory
        )
        // Servers may share the directory.
        let parts = files.names(in: data.aofDirectory).filter { $0.hasPrefix(data.aofName + ".") }
            .map { FilePath.absolute($0, in: data.aofDirectory) }.sorted { ($0.count, $0) < ($1.count, $1) }
        for part in parts where part.hasSuffix(".rdb") || part.hasSuffix(".manifest") {
            add("appendfilename", .read, ifAbsent: .continues, at: part)
        }
        // The server appends only to the last incremental file.
        if let last = parts.last(where: { $0.hasSuffix(".incr.aof") }) {
            add("appendfilename", .write, ifAbsent: .continues, at: last)
        }
        return paths
    }

    private static func configFile(_ path: String, access: Access) -> StartupPath {
        StartupPath(setting: "config-file", path: path, access: access, absence: .exits)
    }
}
