import ClusterModel
import ServerConnection
import TestSupport
import Testing

@Suite(.scheduled) struct CertificateHostsTests {
    @Test("names match in any case, a wildcard stands for one label, and addresses match in any spelling")
    func covers() {
        let hosts = CertificateHosts(names: ["DB.example", "*.redis.example", "10.0.0.1", "fd00::1"])
        for host in ["db.Example", "a.redis.example", "10.0.0.1", "fd00:0::1"] {
            #expect(hosts.covers(host), "\(host)")
        }
        for host in ["redis.example", "a.b.redis.example", "10.0.0.11", "db"] {
            #expect(!hosts.covers(host), "\(host)")
        }
    }
}
