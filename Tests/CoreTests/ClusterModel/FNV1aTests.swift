import ClusterModel
import Testing

@Suite struct FNV1aTests {
    @Test("the hash matches the published test vectors")
    func vectors() {
        #expect(FNV1a.hash("") == 0xCBF2_9CE4_8422_2325)
        #expect(FNV1a.hash("foobar") == 0x8594_4171_F739_67E8)
    }
}
