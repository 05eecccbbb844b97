/// The edits with which one version can load the files that another version has rewritten.
///
/// CONFIG REWRITE, ACL SAVE and Sentinel write the newest spelling of each setting, whatever the file contained before.
/// Measured with Valkey 9.1.0 against Redis 7.2.11 and Valkey 9.0.3. Only versions from 7.2 on are covered, because
/// older ones can't read the data of their successors anyway.
package struct FileConversion: Sendable {
    /// The former name of each directive that a rewrite renames; all versions accept the former names.
    package static let formerNames = ConfigName.valkeyAliases.merging([
        "aof-rewrite-cpulist": "aof_rewrite_cpulist", "bgsave-cpulist": "bgsave_cpulist",
        "bio-cpulist": "bio_cpulist", "server-cpulist": "server_cpulist",
    ]) { name, _ in name }

    /// The first Valkey version that knows each optional field of an address in nodes.conf.
    private static let nodeFieldVersions = [
        "client-ipv4": 80_000, "client-ipv6": 80_000, "client-tcp-port": 90_000, "client-tls-port": 90_000,
        "availability-zone": 90_100,
    ]

    /// The directives that must get their former names back, sorted by name.
    package let renamedDirectives: [(name: String, formerName: String)]
    /// Whether `sentinel primary-reboot-down-after-period` must get its former name back.
    package let renamesSentinelOption: Bool
    /// Whether `alldbs` must be removed from users; Valkey 9.1.0 writes that rule even without an ACL file.
    package let removesAllDatabasesRule: Bool
    /// Whether cluster-bus-port-protected-mode must be removed.
    package let removesBusProtection: Bool
    /// The fields that must be removed from nodes.conf, sorted.
    package let removedNodeFields: [String]

    package init(from writer: ServerVersion, to reader: ServerVersion) {
        func isLost(valkeySince number: Int) -> Bool {
            writer.isValkey(atLeast: number) && !reader.isValkey(atLeast: number)
        }
        renamedDirectives = Self.formerNames
            .filter { DirectiveAge.isSupported($0.key, in: writer) && !DirectiveAge.isSupported($0.key, in: reader) }
            .sorted { $0.key < $1.key }
            .map { (name: $0.key, formerName: $0.value) }
        renamesSentinelOption = isLost(valkeySince: 80_000)
        removesAllDatabasesRule = writer.hasDatabasePermissions && !reader.hasDatabasePermissions
        removesBusProtection = ClusterBusProtection.exists(in: writer) && !ClusterBusProtection.exists(in: reader)
        removedNodeFields = Self.nodeFieldVersions.filter { isLost(valkeySince: $0.value) }.keys.sorted()
    }

    /// Whether the reader may reject a config or ACL file that is not converted.
    package var isNeeded: Bool { !renamedDirectives.isEmpty || removesAllDatabasesRule || removesBusProtection }
}
