import ClusterModel
import Testing

@Suite struct NodeNameTests {
    @Test(
        "each kind of name is parsed from its stored text, and printed as that text",
        arguments: [
            ("10.0.0.1:7000", NodeName.Kind.address(Endpoint(host: "10.0.0.1", port: 7000))),
            ("node 8d8963ad", .memberWithoutAddress(shortID: "8d8963ad")),
            ("$node", .shellVariable("$node")),
            ("/run/redis.sock", .other("/run/redis.sock")),
        ]
    )
    func kinds(text: String, kind: NodeName.Kind) {
        #expect(NodeName(text).kind == kind)
        #expect(NodeName(kind: kind).text == text)
    }

    @Test(
        "each placeholder is recognized in a host name",
        arguments: [PlaceholderHost.unnamed, .member(shortID: "8d8963ad"), .serverOfLog("a"), .pastedBlock(2)]
    )
    func placeholders(host: PlaceholderHost) {
        #expect(PlaceholderHost.matches(host.text))
    }

    @Test("a real host with a similar name is not a placeholder", arguments: ["node-1", "block-a", "my-server-of-x"])
    func realHosts(host: String) {
        #expect(!PlaceholderHost.matches(host))
    }
}
