import ClusterModel
import Testing

@Suite struct RoleTests {
    @Test("each name that servers use is parsed")
    func names() {
        let roles = ["master", "primary", "slave", "replica", "sentinel", "myself"].map { Role(reported: $0) }
        #expect(roles == [.master, .master, .replica, .replica, .sentinel, nil])
    }
}
