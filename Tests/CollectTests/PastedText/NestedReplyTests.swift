import RESP
import Testing

@testable import ConfigFiles

@Suite struct NestedReplyTests {
    @Test(
        "a list is known by its shape, and split into its records",
        arguments: [
            (
                "SLOWLOG",
                ["7", "1760000900", "912", "GET", "1760000000", "10.0.0.9:5", "", "6", "1760000800", "5", "PING"], 2
            ),
            ("LATENCY LATEST", ["command", "1760000900", "250", "900", "fork", "1760000800", "20", "20"], 2),
            ("ACL LOG", ["count", "3", "reason", "auth", "age-seconds", "4.1", "count", "1", "age-seconds", "9"], 2),
            ("ACL LIST", ["user default on nopass ~* &* +@all"], 1),
            ("MODULE LIST", ["name", "bf", "ver", "20612", "args", "name", "search", "ver", "21005", "args"], 2),
            ("CLUSTER LINKS", ["direction", "to", "node", "ab", "create-time", "1760000900000"], 1),
        ]
    )
    func shapes(_ command: String, values: [String], records: Int) throws {
        let found = try #require(NestedReply.of(values))
        #expect(found.command == command && found.reply.array?.count == records)
    }

    @Test("CLUSTER SLOTS is none of them")
    func slots() { #expect(NestedReply.of(["0", "5460", "10.0.0.1", "7000"]) == nil) }
}
