import ClusterModel
import Examination
import Foundation
import Lab
import Localization
import Nodes
import Samples

/// The options of a command that connects to servers.
///
/// This is a protocol because each level of nested option groups makes parsing four times slower in a debug build.
protocol ClusterFlags: Sendable {
    var connection: ConnectionFlags { get }
    var containerFlags: ContainerFlags { get }
    var hostFlags: HostFlags { get }
}

extension ClusterFlags {
    /// Whether an option selects the cluster, so that the command needs no target.
    var selectsCluster: Bool { containerFlags.isGiven || connection.namesNode }

    /// Whether a target is the name of a cluster; see ``NamedCluster/isName(_:in:)``.
    func isClusterName(_ target: String) -> Bool { NamedCluster.isName(target, in: connection.clusters) }
}

/// How one cluster is reached: the targets and options of the command line, completed by an entry of clusters.yaml.
struct ClusterOptions: Sendable {
    var connection: ConnectionFlags
    var containers: ContainerFlags
    var hosts: HostFlags
    /// The entry of clusters.yaml, if a target is its name.
    let entry: NamedCluster?
    /// The addresses among the targets, or else the node that an option names.
    let addresses: [Endpoint]

    /// The first target that is a URI.
    private let uri: ServerURI?
    /// The options that a command needs besides the name of the entry, quoted for a shell.
    private var additionsToEntry: [String] = []

    /// The nodes of the entry, followed by the addresses.
    var namedNodes: [Endpoint] { ((entry?.seeds ?? []) + addresses).withoutDuplicates }

    var hasTarget: Bool { !namedNodes.isEmpty || containers.isGiven }
    var examinesHost: Bool { !hosts.skipsLocalHost }

    /// Resolves the targets, which are addresses and at most one name; options override the entry of that name.
    ///
    /// - Throws: `CommandError` for an invalid target or list of clusters, and for contradictory options.
    init(_ targets: [String], flags: some ClusterFlags) throws {
        let entry = try NamedCluster.find(targets, in: flags.connection.clusters)
        try self.init(entry, targets: targets.filter { $0 != entry?.name }, flags: flags, prefersEntry: false)
    }

    /// The default target: the only cluster of `--clusters`, else the practice cluster, else the server of this host.
    init(defaultFor flags: some ClusterFlags) throws {
        if let file = flags.connection.clusters {
            try self.init([NamedCluster.onlyName(in: file)], flags: flags)
            return
        }
        let lab = try? Lab.open(.standard())
        let running = lab?.endpoints.first { lab?.process($0.port) != nil }
        let endpoint = running ?? Target.defaultServer
        Output.progress("scanning \(endpoint)\(running == nil ? "" : ", the practice lab")")
        try self.init([endpoint.description], flags: flags)
    }

    /// One of several clusters of a list, for which the options are only defaults.
    init(listed entry: NamedCluster, flags: some ClusterFlags) throws {
        try self.init(entry, targets: [], flags: flags, prefersEntry: true)
    }

    private init(_ entry: NamedCluster?, targets: [String], flags: some ClusterFlags, prefersEntry: Bool) throws {
        let parsed = try Target.parse(targets)
        self.entry = entry
        connection = flags.connection
        containers = flags.containerFlags
        hosts = flags.hostFlags
        uri = parsed.lazy.compactMap(\.uri).first
        addresses = try parsed.isEmpty && entry == nil ? connection.node().map { [$0] } ?? [] : parsed.map(\.endpoint)
        if let entry { try adopt(entry, isPreferred: prefersEntry) }
        try containers.requireConsistency()
    }

    private mutating func adopt(_ entry: NamedCluster, isPreferred: Bool) throws {
        guard isPreferred || uri == nil && connection.uri == nil else {
            throw CommandError(.usage, "a URI can't be combined with the name \(entry.name). Use --user and --askpass.")
        }
        let skippedKeys = isPreferred ? [] : keysContradictingOptions(in: entry)
        if isPreferred, entry.values["password-file"] != nil {
            connection.password = nil
            connection.askpass = false
        }
        additionsToEntry = connection.clusters.map { ["--clusters", ShellWord.quoted(URL(filePath: $0).path)] } ?? []
        for key in ClusterKey.all {
            let given = key.values(self)
            let listed = skippedKeys.contains(key.name) ? [] : entry.values[key.name] ?? []
            let usesOnlyEntry = given.isEmpty || isPreferred && !listed.isEmpty && !key.isRepeatable
            if !usesOnlyEntry { additionsToEntry += key.arguments(in: self) }
            if usesOnlyEntry {
                key.assign(&self, listed)
            } else if key.isRepeatable {
                key.assign(&self, listed + given)
            }
        }
        if connection.hasTypedPassword { additionsToEntry.append("--askpass") }
        try connection.validate()
    }

    /// The keys of an entry that don't apply, because the command line has chosen something else.
    private func keysContradictingOptions(in entry: NamedCluster) -> Set<String> {
        func isOtherUser(_ user: String?, than key: String) -> Bool {
            user != nil && user != entry.values[key]?.first ?? "default"
        }
        var keys: Set<String> = []
        // The password in the list belongs to the user in the list.
        if isOtherUser(connection.user, than: "user") { keys.insert("password-file") }
        if isOtherUser(connection.sentinelUser, than: "sentinel-user") { keys.insert("sentinel-password-file") }
        if hosts.via != nil { keys.formUnion(["ssh", "ssh-user", "ssh-config"]) }
        if hosts.usesSSH { keys.insert("via") }
        if hosts.host == true { keys.insert("no-host") }
        if connection.ipv4 || connection.ipv6 { keys.formUnion(["ipv4", "ipv6"]) }
        return keys
    }

    /// Throws a usage error if the operator has named a cluster, and a journal or a saved plan belongs to another one.
    func requireEntry(toInclude recorded: [String], from path: String) throws {
        guard let entry else { return }
        if entry.seeds.isEmpty {
            // Containers change their addresses, so only files can be ruled out here; the node IDs are compared later.
            if recorded.allSatisfy({ Endpoint($0) != nil }) { return }
        } else {
            let members = (entry.seeds + ScanStore.neighbours(of: entry.seeds)).map(\.description)
            if recorded.contains(where: members.contains) { return }
        }
        throw CommandError(
            .usage,
            localized:
                """
                \(path) was created for \(recorded.joined(separator: " ")), which does not belong to the cluster \
                \(entry.name). Nothing was changed.
                """
        )
    }

    /// Reads the passwords and certificates; `typedPassword` is as for ``connect(typedPassword:)``.
    func readCredentials(typedPassword: Secret?) throws -> ClusterAccess {
        let password = try connection.hasTypedPassword ? typedPassword ?? connection.typedPassword() : nil
        return try connection.access(uri: uri, typed: password)
    }

    /// Reads the credentials, and finds the containers if a platform is selected.
    ///
    /// - Parameter typedPassword: the result of an earlier prompt, so that `--askpass` does not ask again.
    /// - Returns: as seeds, the containers of the platform, or else ``namedNodes``.
    func connect(typedPassword: Secret? = nil) async throws -> (seeds: [Endpoint], access: ClusterAccess) {
        var access = try readCredentials(typedPassword: typedPassword)
        let seeds = try await containers.configure(&access, named: namedNodes)
        try hosts.configure(&access)
        access.configuredSeeds = Set(entry?.seeds ?? []).subtracting(addresses)
        // Among containers, an address selects one of several clusters, which the name alone would not.
        if let entry, addresses.isEmpty || !containers.isGiven {
            access.commandLine.cluster = ConnectionArguments.NamedCluster(
                name: entry.name,
                addresses: entry.seeds + (containers.isGiven ? seeds : []),
                options: additionsToEntry
            )
        } else if !examinesHost {
            access.commandLine.scopeOptions = ["--no-host"]
        }
        return (seeds, access)
    }
}
