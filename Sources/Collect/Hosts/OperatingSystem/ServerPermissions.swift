import ClusterModel
import ConfigFiles
import Facts
import Platform

/// Whether a stopped server's user can read and write the files needed at startup.
///
/// If not, the server exits, usually before it can log why.
struct ServerPermissions {
    let files: FileTree
    let users: UserTable

    func missing(
        _ node: NodeName,
        user: String,
        permissions: ProcessPermissions,
        config: ConfigSample
    ) -> [MissingPermissionFact] {
        func fact(_ path: String, permission: String, status: FileStatus) -> MissingPermissionFact {
            let owner = users.name(of: status.user) ?? "\(status.user)"
            return MissingPermissionFact(node: node, user: user, path: path, permission: permission, owner: owner)
        }
        var facts: [MissingPermissionFact] = []
        for path in pathsToRead(config) {
            if let status = try? files.status(path), !permissions.mayRead(status) {
                facts.append(fact(path, permission: "read", status: status))
            }
        }
        for path in pathsToWrite(config) {
            if let status = try? files.status(path) {
                if !permissions.mayWrite(status) { facts.append(fact(path, permission: "write", status: status)) }
            } else if let status = try? files.status(FilePath.directory(of: path)), !permissions.mayWrite(status) {
                facts.append(fact(FilePath.directory(of: path), permission: "write", status: status))
            }
        }
        return facts
    }

    private func pathsToRead(_ config: ConfigSample) -> [String] {
        guard config.isReadable else { return [config.file] }
        let data = DataDirectory(config)
        var paths = [config.file]
        if let users = config.text("aclfile") { paths.append(FilePath.absolute(users, in: data.directory)) }
        guard data.writesAOF == true else { return paths + [data.rdb] }
        for name in files.names(in: data.aofDirectory).sorted()
        where name.hasSuffix(".rdb") || name.hasSuffix(".manifest") {
            paths.append(FilePath.absolute(name, in: data.aofDirectory))
        }
        return paths
    }

    private func pathsToWrite(_ config: ConfigSample) -> [String] {
        guard config.isReadable else { return [] }
        let data = DataDirectory(config)
        var paths = [config.text("logfile")].compactMap { $0 }.filter { !$0.isEmpty }
        if config.clusterEnabled == true { paths.append(config.nodesFile) }
        if data.writesAOF == true {
            // The server appends only to the last incremental file.
            let parts = files.names(in: data.aofDirectory).sorted().filter { $0.hasSuffix(".incr.aof") }
            if let last = parts.last { paths.append(FilePath.absolute(last, in: data.aofDirectory)) }
            if files.isDirectory(data.aofDirectory) { paths.append(data.aofDirectory) }
        }
        return paths.map { FilePath.absolute($0, in: data.directory) }
    }
}
