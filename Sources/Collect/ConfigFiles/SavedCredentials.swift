package import ClusterModel

/// The passwords that a running server or Sentinel would load from its files at its next start.
package struct SavedCredentials: Sendable {
    private let config: ConfigSample
    private let users: [ACLRules]

    /// Nil unless the node's config file, its included files and its aclfile were all read.
    package init?(of node: NodeName, in files: FileSample) {
        let aclFile = files.aclFiles.first { $0.node == node }
        guard let config = files.configs.first(where: { $0.runningNode == node }), config.isComplete,
            aclFile?.failure == nil
        else { return nil }
        self.config = config
        users = config.usersAtStartup(defined: aclFile?.rules ?? [])
    }

    /// The value of masteruser; nil if it is not set.
    package var masterUser: String? { config.text("masteruser") }

    /// The value of requirepass or masterauth; empty if it is not set.
    package func password(_ setting: String) -> Secret { config.secret(setting) ?? Secret("") }

    /// The hashes of a user's passwords.
    package func passwordHashes(of user: String) -> Set<Secret> { users.last { $0.user == user }?.hashes ?? [] }

    /// The auth-user and auth-pass of a Sentinel; nil if the file does not monitor that group.
    package func sentinelCredentials(for group: String) -> (user: String?, password: Secret?)? {
        guard let monitor = config.sentinel?.monitors.first(where: { $0.name.known == group }) else { return nil }
        return (monitor.user?.rendered, monitor.password.map { Secret($0.rendered) })
    }

    /// The included file that has the effective line of a setting; CONFIG REWRITE never changes such a file.
    package func includedFile(setting name: String) -> String? {
        config.last(name).flatMap { $0.file == config.file ? nil : $0.file }
    }

    /// An included file that defines an ACL user.
    package var includedUsersFile: String? {
        config.lines.lines.first { $0.directive.name == "user" && $0.file != config.file }?.file
    }
}
