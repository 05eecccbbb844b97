import ClusterModel
import Testing

@Suite struct HostKindTests {
    @Test(
        "each spelling of loopback is recognized",
        arguments: [
            "127.0.0.1", "127.255.0.9", "127.1", "::1", "0:0:0:0:0:0:0:1", "::ffff:127.0.0.2", "::FFFF:7f00:1",
            "localhost", "LocalHost", "127.0.0.1%200",
        ]
    )
    func loopback(host: String) {
        #expect(HostKind(host) == .loopback)
    }

    @Test(
        "a host that only resembles loopback is a network host",
        arguments: [
            "127.example.com", "127.0.0.1.example.com", "127.0.0.1%a.example.com", "127.0.0.256", "128.0.0.1",
            "localhost.example.com", "::ffff:10.0.0.1", "2001:db8::1", "127.0.0.1 10.0.0.1",
        ]
    )
    func network(host: String) {
        #expect(HostKind(host) == .network)
    }

    @Test(
        "unspecified addresses and Unix sockets are local, but not loopback",
        arguments: ["", "0.0.0.0", "::", "/run/a.sock"]
    )
    func local(host: String) {
        let endpoint = Endpoint(host: host, port: 0)
        #expect(endpoint.isOnlyLocal)
        #expect(!endpoint.isLoopback)
    }
}
