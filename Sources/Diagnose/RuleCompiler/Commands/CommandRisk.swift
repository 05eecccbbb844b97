import ClusterModel
import RuleFormat

extension ServerCommand {
    /// The risk of running the command manually; `argv` is the complete command.
    func risk(_ argv: [String]) -> Risk {
        if Self.destructive.contains(name) { return .destructive }
        if name == "CONFIG SET", argv.count > 2, Self.disruptiveDirectives.contains(argv[2].lowercased()) {
            return .disruptive
        }
        return writes || Self.disruptive.contains(name) ? .disruptive : .safe
    }

    /// The closest name to an unknown command, for "did you mean".
    static func nearest(_ argv: [String]) -> String? {
        guard let first = argv.first?.uppercased() else { return nil }
        if let contained = containers[first], argv.count > 1 {
            return didYouMean(argv[1].uppercased(), among: contained).map { "\(first) \($0)" }
        }
        return didYouMean(first, among: all.map(\.name).filter { !$0.contains(" ") })
    }

    /// Commands that irreversibly remove data, users or a node's cluster state.
    private static let destructive: Set<String> = [
        "ACL DELUSER", "CLUSTER FLUSHSLOT", "CLUSTER RESET", "DEL", "FLUSHALL", "FLUSHDB", "FUNCTION DELETE",
        "FUNCTION FLUSH", "GETDEL", "MIGRATE", "RENAME", "RESTORE", "RESTORE-ASKING", "SWAPDB", "UNLINK",
    ]

    /// These affect clients or other nodes, though they write no key.
    private static let disruptive: Set<String> = [
        "ACL LOAD", "ACL SETUSER", "CLIENT KILL", "CLIENT PAUSE", "CLIENT UNBLOCK", "CLUSTER ADDSLOTS",
        "CLUSTER ADDSLOTSRANGE", "CLUSTER CANCELSLOTMIGRATIONS", "CLUSTER DELSLOTS", "CLUSTER DELSLOTSRANGE",
        "CLUSTER FAILOVER", "CLUSTER FLUSHSLOTS", "CLUSTER FORGET", "CLUSTER MIGRATESLOTS", "CLUSTER MIGRATION",
        "CLUSTER REPLICATE", "CLUSTER SET-CONFIG-EPOCH", "CLUSTER SETSLOT", "CLUSTER SYNCSLOTS", "DEBUG", "EVAL",
        "EVALSHA", "EXEC", "FAILOVER", "FCALL", "FUNCTION KILL", "MODULE LOAD",
        "MODULE LOADEX", "MODULE UNLOAD", "MONITOR", "PSYNC", "REPLCONF", "REPLICAOF", "SCRIPT DEBUG", "SCRIPT FLUSH",
        "SCRIPT KILL", "SHUTDOWN", "SLAVEOF", "SYNC",
    ]

    /// Directives whose change drops connections or locks clients out.
    private static let disruptiveDirectives: Set<String> = [
        "bind", "cluster-port", "maxclients", "port", "protected-mode", "requirepass", "tls-port",
    ]
}
