import ClusterModel

/// Command traits beyond ``ServerCommand``: which commands need special handling, and which are dangerous.
enum KnownCommands {
    /// Module command prefixes; any other word with a dot could be anything.
    static let modules: Set<String> = [
        "JSON", "FT", "BF", "CF", "CMS", "TOPK", "TDIGEST", "TS", "GRAPH", "AI", "RG", "TFUNCTION", "CL",
    ]

    /// Libraries try these on each new connection, and work without them; CLIENT stands for subcommands that no server
    /// of the catalogue has, such as MAINT_NOTIFICATIONS.
    static let optional: Set<String> = [
        "CLIENT", "CLIENT CAPA", "CLIENT NO-EVICT", "CLIENT NO-TOUCH", "CLIENT SETINFO", "COMMAND DOCS",
    ]

    /// Some libraries stop if they can't read a setting, and others use a default.
    static let probes: Set<String> = ["CONFIG", "CONFIG GET"]

    /// Whether a command only sets up, checks or ends a connection, so that its success does not show a working client.
    static func isPreliminary(_ name: String) -> Bool {
        ["AUTH", "CLIENT", "CLUSTER", "COMMAND", "ECHO", "HELLO", "PING", "QUIT", "READONLY", "SELECT"]
            .contains(name.prefix { $0 != " " })
    }

    /// The dangers that a capture reports; resharding and monitoring tools routinely send the other commands.
    private static let reportedDangers: Set<CommandDanger> = [
        .erasesNode, .controlsServer, .stallsClients, .blocksServer,
    ]

    /// Commands that change roles, settings, members, slots or users, or flush, pause or shut down a node.
    private static let actions: Set<String> = [
        "ACL DELUSER", "ACL LOAD", "ACL SETUSER", "BGREWRITEAOF", "BGSAVE", "CLIENT KILL", "CLIENT PAUSE",
        "CLUSTER ADDSLOTS", "CLUSTER ADDSLOTSRANGE", "CLUSTER BUMPEPOCH", "CLUSTER DELSLOTS", "CLUSTER DELSLOTSRANGE",
        "CLUSTER FAILOVER", "CLUSTER FLUSHSLOTS", "CLUSTER FORGET", "CLUSTER MEET", "CLUSTER REPLICATE",
        "CLUSTER RESET", "CLUSTER SET-CONFIG-EPOCH", "CLUSTER SETSLOT", "CONFIG SET", "DEBUG", "DEBUG RELOAD",
        "DEBUG SEGFAULT", "DEBUG SLEEP", "FAILOVER", "FLUSHALL", "FLUSHDB", "FUNCTION DELETE", "FUNCTION FLUSH",
        "MODULE UNLOAD", "REPLICAOF", "SAVE", "SCRIPT FLUSH", "SENTINEL FAILOVER", "SENTINEL MONITOR",
        "SENTINEL REMOVE", "SENTINEL RESET", "SENTINEL SET", "SHUTDOWN", "SLAVEOF", "SWAPDB",
    ]

    private static let special: [String: SpecialCommand] = [
        "SUBSCRIBE": .subscribe, "PSUBSCRIBE": .subscribe, "SSUBSCRIBE": .subscribe, "UNSUBSCRIBE": .unsubscribe,
        "PUNSUBSCRIBE": .unsubscribe, "SUNSUBSCRIBE": .unsubscribe, "MONITOR": .monitor, "MULTI": .multi,
        "EXEC": .exec, "DISCARD": .exec, "RESET": .reset, "HELLO": .hello, "AUTH": .auth, "CLIENT": .client,
        "CONFIG": .config, "ACL": .acl, "CLUSTER": .cluster, "PSYNC": .psync,
        "SYNC": .sync, "REPLCONF": .replconf, "BLPOP": .blocking, "BRPOP": .blocking, "BLMOVE": .blocking,
        "BRPOPLPUSH": .blocking, "BLMPOP": .blocking, "BZPOPMIN": .blocking, "BZPOPMAX": .blocking,
        "BZMPOP": .blocking, "WAIT": .wait, "WAITAOF": .blocking, "XREAD": .mayBlock, "XREADGROUP": .mayBlock,
        "MIGRATE": .migrate, "QUIT": .quit, "PUBLISH": .publish, "SPUBLISH": .publish,
        "SENTINEL": .sentinel, "EXPIREAT": .expireAt, "PEXPIREAT": .expireAt, "SELECT": .select, "INFO": .info,
    ]

    /// Servers hide these from COMMAND; PROXY is the header of a load balancer.
    private static let hidden = [
        "DEBUG SLEEP", "DEBUG SEGFAULT", "DEBUG RELOAD", "DEBUG OBJECT", "DEBUG JMAP", "SENTINEL FAILOVER", "PROXY",
    ].map(traits)

    static let all =
        ServerCommand.all.map { command in
            var traits = traits(command.name)
            traits.writes = command.writes
            traits.firstKeyIndex =
                switch command.firstKey {
                case .none: 0
                case .word where command.name == "MIGRATE": CommandTable.migratingKey
                case .word where command.name == "RESTORE-ASKING": CommandTable.importingKey
                case .word(let word): Int8(word)
                case .afterCount(let word): word == 1 ? CommandTable.keyAfterCount1 : CommandTable.keyAfterCount2
                case .afterStreams: CommandTable.keyAfterStreams
                }
            return traits
        } + hidden

    private static func traits(_ name: String) -> CommandTraits {
        var traits = CommandTraits(name: name)
        // Subcommands inherit their container's traits.
        traits.isAction = actions.contains(name)
        traits.special = special[String(name.prefix { $0 != " " })] ?? (traits.isAction ? .admin : .none)
        traits.isDangerous = CommandDanger(of: name).map(reportedDangers.contains) ?? false
        traits.isContainer = ServerCommand.containers[name] != nil || name == "DEBUG"
        return traits
    }
}
