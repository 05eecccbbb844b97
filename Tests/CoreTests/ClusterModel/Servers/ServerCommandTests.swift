import ClusterModel
import Testing

@Suite struct ServerCommandTests {
    @Test(
        "commands and subcommands are recognized in any letter case",
        arguments: [
            ("get key", "GET"), ("CLUSTER SETSLOT 1 STABLE", "CLUSTER SETSLOT"), ("cluster", "CLUSTER"),
            ("CLUSTER SETSLOTT", nil), ("GETT", nil), ("", nil),
        ]
    )
    func find(line: String, name: String?) {
        #expect(ServerCommand.find(line.split(separator: " ").map(String.init))?.name == name)
    }

    @Test("the first key is found where servers look for it")
    func keys() throws {
        let expected: [(String, ServerCommand.FirstKey)] = [
            ("PING", .none), ("SET", .word(1)), ("BITOP", .word(2)), ("MIGRATE", .word(3)), ("LMPOP", .afterCount(1)),
            ("EVAL", .afterCount(2)), ("XREAD", .afterStreams), ("SPUBLISH", .none),
        ]
        for (name, key) in expected { #expect(ServerCommand.find([name])?.firstKey == key, "\(name)") }
        #expect(ServerCommand.find(["OBJECT", "FREQ"])?.firstKey == .word(2))
    }

    @Test("there are all commands of a server, with arity and version")
    func all() throws {
        #expect(ServerCommand.all.count > 400)
        let shards = try #require(ServerCommand.find(["CLUSTER", "SHARDS"]))
        #expect(
            shards.since == "7.0" && shards.accepts(argumentCount: 2) && !shards.accepts(argumentCount: 3)
                && !shards.writes
        )
        let delete = try #require(ServerCommand.find(["DEL"]))
        #expect(delete.writes && delete.accepts(argumentCount: 7) && !delete.accepts(argumentCount: 1))
    }
}
