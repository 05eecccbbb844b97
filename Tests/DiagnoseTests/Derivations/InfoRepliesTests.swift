import ClusterModel
import Facts
import Nodes
import Samples
import Testing

@testable import Deployment
@testable import Derivations

@Suite struct InfoRepliesTests {
    /// The values of `hz`, given a sample of one node, and a table with rows of these nodes.
    private func values(withRowsOf nodes: [String]) throws -> [String?] {
        var sample = NodeSample(endpoint: Endpoint(host: "h", port: 1), seed: true, state: .answered)
        sample.info = InfoText("# Server\nhz:sample\n")
        let store = try FactStore()
        try store.add(nodes.map { InfoFact(node: NodeName($0), section: "server", field: "hz", value: "table") })
        return try store.read { try InfoReplies($0, samples: [sample]) }.all.map { $0.info["hz"] }
    }

    @Test("samples that account for all rows are used instead of the table")
    func complete() throws {
        #expect(try values(withRowsOf: ["h:1"]) == ["sample"])
    }

    @Test("the table is read if it has other rows too, such as pasted ones")
    func incomplete() throws {
        #expect(try values(withRowsOf: ["h:1", "h:2"]) == ["table", "table"])
    }
}
