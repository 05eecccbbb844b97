import ClusterModel
package import RESP

/// The commands that change nothing at the server, of all versions: an allow-list, so that new commands are refused.
///
/// What changes only this very connection (AUTH, READONLY, CLIENT SETNAME) counts as harmless; what changes how many
/// replies arrive (CLIENT REPLY, SUBSCRIBE, MONITOR) does not. Servers do not report whether a command changes anything
/// but keys, so this is a judgement, not a part of ``ServerCommand``.
package enum ReadOnlyCommands {
    package static func contains(_ command: RESPCommand) -> Bool {
        let name = command.name
        if plain.contains(name) { return true }
        // It writes a cached count to an existing HyperLogLog, so only unused key names are allowed.
        if name == "PFCOUNT" {
            return command.argv.count == 2 && command.keyword(at: 1)?.hasPrefix("RCDOCTOR:") == true
        }
        guard let subcommands = containers[name] else { return false }
        guard command.argv.count > 1 else { return name == "COMMAND" }
        guard let subcommand = command.keyword(at: 1), subcommands.contains(subcommand) else { return false }
        switch (name, subcommand) {
        case ("ACL", "LOG"): return command.argv.count == 2 || command.keyword(at: 2) != "RESET"
        case ("CLUSTER", "MIGRATION"): return command.keyword(at: 2) == "STATUS"
        case ("SENTINEL", "CONFIG"): return command.keyword(at: 2) == "GET"
        default: return true
        }
    }

    /// How a command is named in an error: without arguments.
    static func title(_ command: RESPCommand) -> String {
        let isContainer = command.name == "DEBUG" || ServerCommand.containers[command.name] != nil
        guard isContainer, let subcommand = command.keyword(at: 1) else { return command.name }
        return "\(command.name) \(subcommand)"
    }

    private static let plain: Set<String> = [
        "ASKING", "AUTH", "DBSIZE", "ECHO", "EXEC", "EXISTS", "HELLO", "INFO", "LASTSAVE", "MULTI", "PING", "PTTL",
        "QUIT", "READONLY", "READWRITE", "RESET", "ROLE", "SCAN", "SELECT", "TIME", "TTL", "TYPE", "XLEN", "XPENDING",
        "ARCOUNT", "HLEN", "LINDEX", "LLEN", "SCARD", "ZCARD",
    ]

    private static let containers: [String: Set<String>] = [
        "ACL": ["CAT", "DRYRUN", "GETUSER", "HELP", "LIST", "LOG", "USERS", "WHOAMI"],
        "CLIENT": [
            "CAPA", "GETNAME", "GETREDIR", "HELP", "ID", "INFO", "LIST", "NO-EVICT", "NO-TOUCH", "SETINFO", "SETNAME",
            "TRACKINGINFO",
        ],
        "CLUSTER": [
            "COUNT-FAILURE-REPORTS", "COUNTKEYSINSLOT", "GETKEYSINSLOT", "GETSLOTMIGRATIONS", "HELP", "INFO",
            "KEYSLOT", "LINKS", "MIGRATION", "MYID", "MYSHARDID", "NODES", "REPLICAS", "SHARDS", "SLAVES",
            "SLOT-STATS", "SLOTS",
        ],
        "COMMAND": ["COUNT", "DOCS", "GETKEYS", "GETKEYSANDFLAGS", "HELP", "INFO", "LIST"],
        "COMMANDLOG": ["GET", "HELP", "LEN"],
        "CONFIG": ["GET", "HELP"],
        "FUNCTION": ["HELP", "LIST", "STATS"],
        "LATENCY": ["DOCTOR", "GRAPH", "HELP", "HISTOGRAM", "HISTORY", "LATEST"],
        "MEMORY": ["DOCTOR", "HELP", "MALLOC-STATS", "STATS", "USAGE"],
        "MODULE": ["HELP", "LIST"],
        "OBJECT": ["ENCODING", "FREQ", "HELP", "IDLETIME", "REFCOUNT"],
        "PUBSUB": ["CHANNELS", "HELP", "NUMPAT", "NUMSUB", "SHARDCHANNELS", "SHARDNUMSUB"],
        "SENTINEL": [
            "CKQUORUM", "CONFIG", "GET-MASTER-ADDR-BY-NAME", "HELP", "MASTER", "MASTERS", "MYID", "PENDING-SCRIPTS",
            "REPLICAS", "SENTINELS", "SLAVES",
        ],
        "SCRIPT": ["EXISTS"],
        "SLOWLOG": ["GET", "HELP", "LEN"],
        "XINFO": ["CONSUMERS", "GROUPS", "STREAM"],
    ]
}
