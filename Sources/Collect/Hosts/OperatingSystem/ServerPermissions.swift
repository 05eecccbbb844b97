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
        StartupPath.all(of: config, in: files).filter { $0.access != .search }.compactMap { need in
            var path = need.path
            if need.absence == .creates, (try? files.status(path)) == nil { path = FilePath.directory(of: path) }
            guard let status = try? files.status(path), !need.access.isGranted(to: permissions, on: status) else {
                return nil
            }
            return MissingPermissionFact(
                node: node,
                user: user,
                path: path,
                permission: need.access == .read ? "read" : "write",
                owner: users.name(of: status.user) ?? "\(status.user)"
            )
        }
    }
}
