import ClusterModel
import SampleCluster
import Testing

@testable import Nodes
@testable import Samples

@Suite struct AddressProbeTests {
    @Test("a host name is tried only if its own node announces it; an IP address always")
    func contradicted() throws {
        let (one, other) = (try SampleCluster.id(9001).text, try SampleCluster.id(9002).text)
        func probes(advertised host: String) throws -> [Bool] {
            var nodes = Array(try SampleCluster(replicas: false).samples.prefix(2))
            nodes[0].nodes = .parse("\(one) 127.0.0.1:9001@19001,a.example myself,master - 0 0 1 connected\n")
            nodes[1].nodes = .parse(
                """
                \(one) \(host):9001@19001 master - 0 0 1 connected
                \(other) 127.0.0.1:9002@19002 myself,master - 0 0 2 connected
                """
            )
            return AddressProbe.needed(in: LiveSample(nodes: nodes)).map(\.isContradicted)
        }
        #expect(try probes(advertised: "a.example") == [false])
        #expect(try probes(advertised: "10.0.0.7") == [false])
        #expect(try probes(advertised: "b.example") == [true])
    }
}
