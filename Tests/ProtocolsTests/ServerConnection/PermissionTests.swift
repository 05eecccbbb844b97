import ClusterModel
import RESP
import ServerConnection
import TestSupport
import Testing

@Suite struct PermissionTests {
    static let reads: [RESPCommand] = [
        RESPCommand("INFO", "everything"), RESPCommand("ping"), RESPCommand("cluster", "nodes"),
        RESPCommand("CLUSTER", "GETKEYSINSLOT", "5", "10"), RESPCommand("CONFIG", "GET", "*"), RESPCommand("COMMAND"),
        RESPCommand("ACL", "LOG"), RESPCommand("ACL", "LOG", "10"), RESPCommand("ACL", "DRYRUN", "u", "GET", "k"),
        RESPCommand("CLIENT", "SETNAME", "x"), RESPCommand("SLOWLOG", "GET", "128"), RESPCommand("HELLO", "3"),
        RESPCommand("AUTH", .secret("p")), RESPCommand("CLUSTER", "MIGRATION", "STATUS", "ALL"),
        RESPCommand("SCAN", "0"),
        RESPCommand("OBJECT", "ENCODING", "k"), RESPCommand("MEMORY", "USAGE", "k"), RESPCommand("READONLY"),
    ]

    static let writes: [RESPCommand] = [
        RESPCommand("SET", "k", "v"), RESPCommand("CONFIG", "SET", "a", "b"), RESPCommand("config", "rewrite"),
        RESPCommand("CONFIG"), RESPCommand("CONFIG", .secret("GET")), RESPCommand("CLUSTER", "FORGET", "id"),
        RESPCommand("CLUSTER", "BUMPEPOCH"), RESPCommand("CLUSTER", "MIGRATION", "IMPORT", "1"),
        RESPCommand("ACL", "LOG", "reset"), RESPCommand("CLIENT", "REPLY", "OFF"), RESPCommand("CLIENT", "KILL", "x"),
        RESPCommand("SLOWLOG", "RESET"), RESPCommand("LATENCY", "RESET"), RESPCommand("MEMORY", "PURGE"),
        RESPCommand("FUNCTION", "FLUSH"), RESPCommand("DEBUG", "SLEEP", "1"), RESPCommand("SHUTDOWN"),
        RESPCommand("SUBSCRIBE", "a"), RESPCommand("MONITOR"), RESPCommand("EVAL", "return 1", "0"), RESPCommand(""),
        RESPCommand("FLUSHALL"), RESPCommand("MIGRATE"), RESPCommand("NEWCOMMAND"), RESPCommand("BGSAVE"),
    ]

    @Test("read-only commands are permitted", arguments: reads)
    func read(command: RESPCommand) {
        #expect(Permission.observe.allows(command))
    }

    @Test("changing needs the executor's permission", arguments: writes)
    func write(command: RESPCommand) {
        #expect(!Permission.observe.allows(command))
        #expect(!Permission.trackHotKeys.allows(command))
        #expect(Permission.repair.allows(command))
    }

    @Test("HOTKEYS needs its own permission, and a tracking needs a duration")
    func hotKeys() {
        let bounded = RESPCommand("HOTKEYS", "START", "METRICS", "1", "CPU", "DURATION", "5")
        for command in [bounded, RESPCommand("HOTKEYS", "STOP"), RESPCommand("HOTKEYS", "RESET")] {
            #expect(!Permission.observe.allows(command))
            #expect(Permission.trackHotKeys.allows(command))
        }
        #expect(!Permission.trackHotKeys.allows(RESPCommand("HOTKEYS", "START", "METRICS", "1", "CPU")))
    }

    @Test("no command with the write flag is permitted")
    func reported() {
        for command in ServerCommand.all where command.writes {
            let argv = command.name.split(separator: " ").map(String.init)
            let call = RESPCommand(argv[0], arguments: argv.dropFirst().map { .text($0) } + ["key"])
            #expect(!Permission.observe.allows(call), "\(command.name)")
        }
    }
}
