import Diagnosis
import Facts

/// Builds the ACL SETUSER command that grants the permissions that a scan needs.
package enum PermissionsAdvice {
    private static let exact =
        "+ping +time +info +dbsize +config|get +cluster|nodes +cluster|info +cluster|myid +cluster|countkeysinslot"
    /// Before 7.0 permissions for individual subcommands of CLUSTER are not dependable.
    private static let coarse = "+ping +time +info +dbsize +config|get +cluster"
    /// Subcommands that every server has since 6.0.
    private static let since6 = """
        +acl|list +acl|log +acl|whoami +client|list +command|count +latency|latest \
        +module|list +slowlog|get +command|info +role +select
        """
    private static let since7 = "+cluster|links +cluster|shards +cluster|slots +function|list"
    /// Newer subcommands; a permission error proves that the server supports the subcommand.
    private static let newer: [CollectorName: String] = [
        .commandLog: "+commandlog|get", .slotStats: "+cluster|slot-stats",
        .slotMigrations: "+cluster|getslotmigrations",
    ]

    /// Nil if no node refused anything for lack of permission.
    static func line(_ diagnosis: Diagnosis) -> String? {
        let denials = Set(diagnosis.collection.compactMap(\.detail)).filter { $0.contains("NOPERM") }
        let refused = diagnosis.collection.filter { $0.detail.map(denials.contains) == true }
        guard !refused.isEmpty else { return nil }
        let extra = Set(refused.compactMap(permission)).sorted()
        return ([line(version: diagnosis.cluster.version)] + extra).joined(separator: " ")
    }

    /// What Valkey calls GETSLOTMIGRATIONS is a part of MIGRATION in Redis, and a server refuses permissions that it
    /// does not know.
    private static func permission(_ refusal: CollectionFact) -> String? {
        refusal.detail?.contains("'cluster|migration'") == true ? "+cluster|migration" : newer[refusal.collector]
    }

    /// - Parameter version: `Redis 7.0.15`; several are separated by commas.
    package static func line(version: String?) -> String {
        let permissions = version?.contains("Redis 6.") == true ? "\(coarse) \(since6)" : "\(exact) \(since6) \(since7)"
        return "ACL SETUSER NAME \(permissions)"
    }
}
