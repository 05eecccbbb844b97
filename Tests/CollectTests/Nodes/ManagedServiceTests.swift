import ClusterModel
import Testing

@testable import Nodes

@Suite struct ManagedServiceTests {
    @Test(
        "a managed service is recognized by its host name or its replies",
        arguments: [
            ("my.abc.0001.euw1.cache.amazonaws.com", "", "Amazon ElastiCache"),
            ("x.redis.cache.windows.net", "", "Azure Cache for Redis"),
            ("10.0.0.1", "os:Amazon ElastiCache\r\n", "Amazon ElastiCache"),
            ("10.0.0.1", "os:Linux 6.1 x86_64\r\n", nil),
            ("db1", "", nil), ("mycache.amazonaws.com.example.org", "", nil),
        ]
    )
    func name(host: String, info: String, service: String?) {
        #expect(ManagedService.name(host, info: InfoText("# Server\r\n" + info)) == service)
    }
}
