import ClusterModel
import Testing

@Suite struct SizeParsingTests {
    @Test("a server's units are decimal without the b, and ignore case")
    func server() {
        let sizes = ["5", "1k", "1KB", "2gb", "1x", "99999999999gb"].map(SettingText.bytes)
        #expect(sizes == [5, 1000, 1024, 2_147_483_648, nil, nil])
    }

    @Test("Docker and Kubernetes have different units")
    func containers() {
        #expect(["2Ki", "1M", "500m"].map(ResourceQuantity.value) == [2048, 1_000_000, 0.5])
        #expect(["2k", "1.5 MB", "7b", "1x"].map(ResourceQuantity.dockerBytes) == [2048, 1_572_864, 7, nil])
    }

    @Test("output buffer limits are parsed, without invalid and incomplete groups")
    func outputLimits() {
        let limits = OutputBufferLimit.list(in: "normal 0mb 0 0 other 1 1 1 SLAVE 2kb 1kb 60 pubsub 1")
        #expect(limits.map(\.clientClass) == [.normal, .replica])
        #expect(limits.map(\.hardBytes) == [0, 2048])
        #expect(limits.map(\.softBytes) == [0, 1024])
        #expect(limits.map(\.softSeconds) == [0, 60])
    }
}
