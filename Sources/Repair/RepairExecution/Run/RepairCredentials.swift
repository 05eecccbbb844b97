import ClusterModel
import Deployment
import Examination
import HostAccess
import Nodes
import RESP

/// The users and passwords with which a repair authenticates, while its own steps may change the passwords.
struct RepairCredentials: Sendable {
    /// The passwords that the latest scan has read from the nodes.
    var vault: SecretVault
    private let access: ClusterAccess
    private let endpoints: [NodeName: Endpoint]
    /// The password that each node last accepted, or that this repair has set since; empty if the node requires none.
    private(set) var currentPasswords: [NodeName: Secret] = [:]

    init(access: ClusterAccess, examination: Examination, endpoints: [NodeName: Endpoint]) {
        self.access = access
        self.endpoints = endpoints
        vault = examination.vault
        for node in examination.deployment.queried { currentPasswords[node.name] = passwordAtScan(of: node) }
    }

    /// The known password that matches the node's user; empty if the node requires none, and nil if none matches.
    private func passwordAtScan(of node: Server) -> Secret? {
        let user = access.user(for: node.endpoint) ?? "default"
        if access.username == nil, node.isOpen(to: user) { return Secret("") }
        var candidates = [access.password(for: node.endpoint), vault[node.name, "requirepass"]].compactMap(\.self)
        candidates += access.fallbackPasswords
        return candidates.first { password in node.hasPassword(password, for: user) }
    }

    /// Records the password that a node has just accepted; an empty one means that the node requires none.
    mutating func record(_ password: Secret, for node: NodeName) { currentPasswords[node] = password }

    /// Records the new password if a successful command was CONFIG SET requirepass.
    ///
    /// Later connections would otherwise try the old password, which the server would log as an authentication failure.
    mutating func recordPassword(setBy command: RESPCommand, at node: NodeName) {
        let keywords = ["CONFIG", "SET", "REQUIREPASS"]
        let hasOneValue = command.argv.count == keywords.count + 1
        guard hasOneValue, keywords.indices.map(command.keyword) == keywords else { return }
        // requirepass is the password of the default user only.
        guard let endpoint = endpoints[node], access.username == nil else { return }
        let password = Secret(String(decoding: command.argv[keywords.count].bytes, as: UTF8.self))
        currentPasswords[node] = password
        if let containers = access.containers { containers.setPassword(password, at: endpoint) }
    }

    /// The user as which rcdoctor authenticates to a node; nil for the default user.
    func username(for node: NodeName) -> String? {
        guard let endpoint = endpoints[node] ?? node.endpoint else { return nil }
        return access.user(for: endpoint)
    }

    /// The passwords to try, in order.
    ///
    /// There are several, because the default user's password may differ from requirepass, and a repair changes both.
    func candidatePasswords(for node: NodeName) -> [Secret] {
        let isDefaultUser = username(for: node) == nil
        let requirepass = isDefaultUser ? vault[node, "requirepass"] : nil
        var candidates = [currentPasswords[node], givenPassword(for: node), requirepass].compactMap(\.self)
        candidates += access.fallbackPasswords
        // Without a password, a connection already belongs to the default user.
        if isDefaultUser { candidates.removeAll(where: \.isEmpty) }
        return candidates.withoutDuplicates
    }

    /// The arguments of MIGRATE with which another server authenticates to this node; empty if it needs none.
    func migrateArguments(for node: NodeName) -> [RESPCommand.Argument] {
        if let username = access.username, let password = givenPassword(for: node) {
            return ["AUTH2", .text(username), .secret(password.reveal(), named: "password")]
        }
        let requiresNoPassword = currentPasswords[node]?.isEmpty ?? false
        if requiresNoPassword { return [] }
        guard let password = currentPasswords[node] ?? givenPassword(for: node) else { return [] }
        return ["AUTH", .secret(password.reveal(), named: "password")]
    }

    /// The password that the operator has supplied for a node.
    private func givenPassword(for node: NodeName) -> Secret? {
        // A name that is not an address gets a placeholder, so that the password for all nodes applies.
        let endpoint = endpoints[node] ?? node.endpoint ?? Endpoint(host: node.text, port: 0)
        return access.password(for: endpoint)
    }
}
